/** A promise that its maker settles. Nobody has to wait for it: a store reports its failure once, elsewhere. */
export class Completion {
  resolve!: () => void;
  reject!: (error: Error) => void;
  readonly promise = new Promise<void>((resolve, reject) => {
    this.resolve = resolve;
    this.reject = reject;
  });

  constructor() {
    this.promise.catch(() => undefined);
  }
}

/** A binary heap of events in virtual time. Events with the same time run in insertion order. */

interface Event {
  readonly atMs: number;
  readonly order: number;
  /** Undefined once it is canceled. */
  run: (() => void) | undefined;
}

export class EventQueue {
  /** Heap invariant: the event at `i` never precedes its parent at `(i - 1) >> 1`. */
  readonly #heap: Event[] = [];
  #nowMs = 0;
  #order = 0;

  get nowMs(): number {
    return this.#nowMs;
  }

  /** Schedules an event. `atMs` must not be in the past. Returns a function that cancels it. */
  at(atMs: number, run: () => void): () => void {
    const event: Event = { atMs, order: this.#order++, run };
    const heap = this.#heap;
    let place = heap.length;
    while (place > 0) {
      const parent = (place - 1) >> 1;
      if (!isBefore(event, heap[parent]!)) break;
      heap[place] = heap[parent]!;
      place = parent;
    }
    heap[place] = event;
    return () => void (event.run = undefined);
  }

  /** Advances time to the next event and runs it. If none is due by `endMs`, advances to `endMs` and returns false. */
  runOne(endMs: number): boolean {
    while (this.#heap.length > 0 && this.#heap[0]!.run === undefined) this.#removeFirst();
    const next = this.#heap[0];
    if (next === undefined || next.atMs > endMs) {
      this.#nowMs = Math.max(this.#nowMs, endMs);
      return false;
    }
    this.#removeFirst();
    this.#nowMs = next.atMs;
    next.run!();
    return true;
  }

  runUntil(endMs: number): void {
    while (this.runOne(endMs));
  }

  #removeFirst(): void {
    const heap = this.#heap;
    const last = heap.pop()!;
    if (heap.length === 0) return;
    let place = 0;
    for (;;) {
      let child = 2 * place + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++;
      if (!isBefore(heap[child]!, last)) break;
      heap[place] = heap[child]!;
      place = child;
    }
    heap[place] = last;
  }
}

function isBefore(a: Event, b: Event): boolean {
  return a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order);
}

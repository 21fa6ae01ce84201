import { expect, it, onTestFinished, vi } from "vitest";
import { FileQueue } from "../../../storage/objects/file-queue.js";

it("a process that exits while a file system call hangs kills itself, but not once the call has returned", async () => {
  vi.useFakeTimers();
  const kill = vi.spyOn(process, "kill").mockReturnValue(true);
  onTestFinished(() => {
    vi.useRealTimers();
    kill.mockRestore();
  });
  const others = process.listeners("exit");
  const added = () => process.listeners("exit").filter((listener) => !others.includes(listener));
  let respond!: () => void;
  const hung = new Promise<void>((resolve) => (respond = resolve));
  const call = new FileQueue().run("the folder", new AbortController().signal, () => hung);
  expect(added()).toEqual([]);

  await vi.advanceTimersByTimeAsync(5_000);
  for (const listener of added()) listener(0);
  respond();
  await call;
  await vi.advanceTimersByTimeAsync(5_000);
  expect(kill.mock.calls).toEqual([[process.pid, "SIGKILL"]]);
  expect(added()).toEqual([]);
});

/**
 * Preloaded into a node of any build. Whoever connects to the Unix socket `HEAP_PROBE_SOCKET` gets the bytes that the main
 * thread has allocated on V8's heap so far, in decimal. The contents of large buffers lie outside of that heap.
 * The probe works only during garbage collections, for some microseconds each.
 */
import { createServer } from "node:net";
import { GCProfiler, getHeapStatistics } from "node:v8";
import { isMainThread } from "node:worker_threads";

if (isMainThread) {
  const profiler = new GCProfiler();
  let freedBytes = 0;
  profiler.start();
  createServer((socket) => {
    const usedBytes = getHeapStatistics().used_heap_size;
    const { statistics } = profiler.stop();
    profiler.start();
    for (const { beforeGC, afterGC } of statistics)
      freedBytes += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize;
    socket.end(String(usedBytes + freedBytes));
  })
    .listen(process.env["HEAP_PROBE_SOCKET"])
    .unref();
}

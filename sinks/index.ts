/** The exports used by `covey sink`. */
export { Bucket } from "./bucket.js";
export { Folder } from "./folder.js";
export { JsonLines, type ObjectStore } from "./json-lines.js";
export { runSink, type RunningSink } from "./run-sink.js";
export { SearchIndex } from "./search-index.js";
export type { Sink, SinkSource } from "./sink.js";
export type { SinkStats } from "./sink-worker.js";
export { Webhook } from "./webhook.js";

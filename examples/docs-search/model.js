/** A small embedding model that runs on the CPU. The first run downloads it from Hugging Face (23 MB). */
import { pipeline } from "@huggingface/transformers";

export const DIMENSIONS = 384;

const model = await pipeline("feature-extraction", "Xenova/all-MiniLM-L6-v2", {
  dtype: "q8",
  // Leave the other cores to the local cluster.
  session_options: { intraOpNumThreads: 1 },
});

/** Returns a vector for each text. Texts with a similar meaning get vectors with a similar direction. */
export async function embed(texts) {
  return (await model(texts, { pooling: "mean" })).tolist();
}

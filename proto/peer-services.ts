/** Service definitions for calls between nodes. They are separate from `services.ts`, which the client's package includes. */
import { covey } from "./generated/peer.js";
import { unaryMethod } from "./services.js";

const { CompareStoresRequest, CompareStoresResponse } = covey.peer.v1;

/** The covey.peer.v1.Stores service. The Peer service has its own frame codec in node/peer. */
export const storesService = {
  Compare: unaryMethod("/covey.peer.v1.Stores/Compare", CompareStoresRequest, CompareStoresResponse),
};

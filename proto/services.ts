/**
 * The services of the contracts, in the form that `@grpc/grpc-js` takes on both ends: paths, and how each message
 * becomes bytes. A test compares every method with the .proto files.
 */
import { covey, NumberReader } from "./generated/covey.js";
import type { Writer } from "protobufjs/minimal.js";

/** A message class of the generated code. */
interface MessageType<Message> {
  encode(message: Message): Writer;
  decode(bytes: Uint8Array | NumberReader): Message;
}

export interface Method<Request, Response> {
  readonly path: string;
  readonly requestStream: boolean;
  readonly responseStream: boolean;
  requestSerialize(message: Request): Buffer;
  requestDeserialize(bytes: Buffer): Request;
  responseSerialize(message: Response): Buffer;
  responseDeserialize(bytes: Buffer): Response;
}

/** Decoding costs by fields, not by bytes, and comes before authorization (W8). A field takes at least two bytes. */
const FIELDS_MAX = 1_000_000;

/** V8 hashes strings from this length on by their length alone, so as names they take quadratic time (W8). */
export const LONG_NAME_LENGTH = 16_384;
/** In one request. An item has room for 24. */
export const LONG_NAMES_MAX = 128;

/** The most calls in one frame of a pipeline (W8). */
export const FRAME_CALLS_MAX = 4_096;

class BoundedReader extends NumberReader {
  #fields = 0;
  #longNames = 0;

  override mapKey(): string {
    const name = super.mapKey();
    if (name.length >= LONG_NAME_LENGTH && ++this.#longNames > LONG_NAMES_MAX)
      throw new RangeError(`the request has more than ${LONG_NAMES_MAX} very long names`);
    return name;
  }

  override tag(): number {
    if (++this.#fields > FIELDS_MAX) throw new RangeError(`the request has more than ${FIELDS_MAX} fields`);
    return super.tag();
  }
}

/** One request, one response. */
function unaryMethod<Request, Response>(
  path: string,
  request: MessageType<Request>,
  response: MessageType<Response>,
): Method<Request, Response> {
  return {
    path,
    requestStream: false,
    responseStream: false,
    requestSerialize: (message) => request.encode(message).finish() as Buffer,
    requestDeserialize: (bytes) =>
      request.decode(bytes.length > 2 * FIELDS_MAX ? new BoundedReader(bytes) : bytes),
    responseSerialize: (message) => response.encode(message).finish() as Buffer,
    responseDeserialize: (bytes) => response.decode(bytes),
  };
}

const { v1 } = covey;
type Messages = typeof v1;
type Properties<Name> = Name extends keyof Messages
  ? Messages[Name] extends { encode(message: infer Message): Writer }
    ? Message
    : never
  : never;

/** Unary methods by name. Their messages are named after them: `PutItemRequest` and `PutItemResponse`. */
type Methods<Name extends string> = {
  readonly [N in Name]: Method<Properties<`${N}Request`>, Properties<`${N}Response`>>;
};

function methodsOf<Name extends string>(service: string, names: readonly Name[]): Methods<Name> {
  const messages = v1 as unknown as Record<string, MessageType<unknown>>;
  const methods = names.map((name) => [
    name,
    unaryMethod(`/covey.v1.${service}/${name}`, messages[`${name}Request`]!, messages[`${name}Response`]!),
  ]);
  return Object.fromEntries(methods) as Methods<Name>;
}

/** covey.v1.Database without its streams: every method is named after the operation that it runs. */
export const databaseMethods = methodsOf("Database", [
  "CreateTable",
  "DescribeTable",
  "ListTables",
  "UpdateTable",
  "DeleteTable",
  "PutItem",
  "GetItem",
  "UpdateItem",
  "DeleteItem",
  "Query",
  "Scan",
  "BatchGetItem",
  "BatchWriteItem",
  "TransactGetItems",
  "TransactWriteItems",
  "ExecuteStatement",
  "BatchExecuteStatement",
  "ExecuteTransaction",
  "TagResource",
  "UntagResource",
  "PutResourcePolicy",
  "GetResourcePolicy",
  "DeleteResourcePolicy",
  "ListTagsOfResource",
  "UpdateTimeToLive",
  "DescribeTimeToLive",
  "ListStreams",
  "DescribeStream",
  "GetShardIterator",
  "GetRecords",
]);

export type UnaryOperation = keyof typeof databaseMethods;

export const pipelineMethod = {
  ...unaryMethod("/covey.v1.Database/Pipeline", v1.PipelineRequest, v1.PipelineResponse),
  requestStream: true,
  responseStream: true,
};

export const followStreamMethod = {
  ...unaryMethod("/covey.v1.Database/FollowStream", v1.FollowStreamRequest, v1.FollowStreamResponse),
  responseStream: true,
};

export const databaseService = {
  ...databaseMethods,
  Pipeline: pipelineMethod,
  FollowStream: followStreamMethod,
};

export const clusterService = methodsOf("Cluster", ["GetTopology", "GetStatus"]);

const { CompareStoresRequest, CompareStoresResponse } = covey.peer.v1;

/** covey.peer.v1.Stores. The Peer service beside it has frames of its own (node/peer). */
export const storesService = {
  Compare: unaryMethod("/covey.peer.v1.Stores/Compare", CompareStoresRequest, CompareStoresResponse),
};

/** The service in the scope of a call's signature (A6). No other port accepts it. */
export const SIGNING_SERVICE = "covey-grpc";

/** The trailing metadata of a failed unary call: an encoded covey.v1.Error. */
export const ERROR_METADATA = "covey-error-bin";

/** The metadata of a unary call that names a write over its retries (R11). */
export const OPERATION_ID_METADATA = "covey-operation-id";

/**
 * The largest message that either end takes, in bytes. A DynamoDB answer holds at most 16 MB of items; written as JSON,
 * with binaries in base64, it takes at most about twice that.
 */
export const MESSAGE_BYTES_MAX = 32 * 1024 * 1024;

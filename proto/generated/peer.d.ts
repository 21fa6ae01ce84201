/* eslint-disable */
// Made by `npm run proto` from the .proto files. Do not edit.
import * as $protobuf from "protobufjs/minimal.js";

/** Namespace covey. */
export namespace covey {

    /** Namespace peer. */
    namespace peer {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a CompareStoresRequest.
             * @deprecated Use covey.peer.v1.CompareStoresRequest.$Properties instead.
             */
            interface ICompareStoresRequest extends covey.peer.v1.CompareStoresRequest.$Properties {
            }

            /** Represents a CompareStoresRequest. */
            class CompareStoresRequest {

                /**
                 * Constructs a new CompareStoresRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.CompareStoresRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** The caller's store id. */
                storeId: string;

                /** The node that the caller expects to reach. */
                targetNodeId: string;

                /**
                 * Creates a new CompareStoresRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CompareStoresRequest instance
                 */
                static create(properties: covey.peer.v1.CompareStoresRequest.$Shape): covey.peer.v1.CompareStoresRequest & covey.peer.v1.CompareStoresRequest.$Shape;
                static create(properties?: covey.peer.v1.CompareStoresRequest.$Properties): covey.peer.v1.CompareStoresRequest;

                /**
                 * Encodes the specified CompareStoresRequest message. Does not implicitly {@link covey.peer.v1.CompareStoresRequest.verify|verify} messages.
                 * @param message CompareStoresRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.CompareStoresRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CompareStoresRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.CompareStoresRequest & covey.peer.v1.CompareStoresRequest.$Shape} CompareStoresRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.CompareStoresRequest & covey.peer.v1.CompareStoresRequest.$Shape;
            }

            namespace CompareStoresRequest {

                /** Properties of a CompareStoresRequest. */
                interface $Properties {

                    /** The caller's store id. */
                    storeId?: (string|null);

                    /** The node that the caller expects to reach. */
                    targetNodeId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CompareStoresRequest. */
                type $Shape = covey.peer.v1.CompareStoresRequest.$Properties;
            }

            /**
             * Properties of a CompareStoresResponse.
             * @deprecated Use covey.peer.v1.CompareStoresResponse.$Properties instead.
             */
            interface ICompareStoresResponse extends covey.peer.v1.CompareStoresResponse.$Properties {
            }

            /**
             * The call fails with FAILED_PRECONDITION if the node has not opened its store yet, and with NOT_FOUND if it is not the
             * target node.
             */
            class CompareStoresResponse {

                /**
                 * Constructs a new CompareStoresResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.CompareStoresResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CompareStoresResponse own. */
                own?: (covey.peer.v1.StoreState.$Properties|null);

                /** The latest known state of the caller's store. Absent if none is known. */
                yours?: (covey.peer.v1.StoreState.$Properties|null);

                /**
                 * Creates a new CompareStoresResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CompareStoresResponse instance
                 */
                static create(properties: covey.peer.v1.CompareStoresResponse.$Shape): covey.peer.v1.CompareStoresResponse & covey.peer.v1.CompareStoresResponse.$Shape;
                static create(properties?: covey.peer.v1.CompareStoresResponse.$Properties): covey.peer.v1.CompareStoresResponse;

                /**
                 * Encodes the specified CompareStoresResponse message. Does not implicitly {@link covey.peer.v1.CompareStoresResponse.verify|verify} messages.
                 * @param message CompareStoresResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.CompareStoresResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CompareStoresResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.CompareStoresResponse & covey.peer.v1.CompareStoresResponse.$Shape} CompareStoresResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.CompareStoresResponse & covey.peer.v1.CompareStoresResponse.$Shape;
            }

            namespace CompareStoresResponse {

                /** Properties of a CompareStoresResponse. */
                interface $Properties {

                    /** CompareStoresResponse own */
                    own?: (covey.peer.v1.StoreState.$Properties|null);

                    /** The latest known state of the caller's store. Absent if none is known. */
                    yours?: (covey.peer.v1.StoreState.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CompareStoresResponse. */
                type $Shape = covey.peer.v1.CompareStoresResponse.$Properties;
            }

            /**
             * Properties of a StoreState.
             * @deprecated Use covey.peer.v1.StoreState.$Properties instead.
             */
            interface IStoreState extends covey.peer.v1.StoreState.$Properties {
            }

            /** Represents a StoreState. */
            class StoreState {

                /**
                 * Constructs a new StoreState.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.StoreState.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** StoreState storeId. */
                storeId: string;

                /** The store generation. Increases each time the store is opened, and about once a second while it is being written. */
                generation: number;

                /** StoreState bootCount. */
                bootCount: number;

                /** Identifies the node start during which the store had this generation. */
                startId: string;

                /** The generation that the store had when this start opened it. Set only for the sender's own store. */
                startGeneration: number;

                /**
                 * Creates a new StoreState instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns StoreState instance
                 */
                static create(properties: covey.peer.v1.StoreState.$Shape): covey.peer.v1.StoreState & covey.peer.v1.StoreState.$Shape;
                static create(properties?: covey.peer.v1.StoreState.$Properties): covey.peer.v1.StoreState;

                /**
                 * Encodes the specified StoreState message. Does not implicitly {@link covey.peer.v1.StoreState.verify|verify} messages.
                 * @param message StoreState message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.StoreState.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a StoreState message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.StoreState & covey.peer.v1.StoreState.$Shape} StoreState
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.StoreState & covey.peer.v1.StoreState.$Shape;
            }

            namespace StoreState {

                /** Properties of a StoreState. */
                interface $Properties {

                    /** StoreState storeId */
                    storeId?: (string|null);

                    /** The store generation. Increases each time the store is opened, and about once a second while it is being written. */
                    generation?: (number|null);

                    /** StoreState bootCount */
                    bootCount?: (number|null);

                    /** Identifies the node start during which the store had this generation. */
                    startId?: (string|null);

                    /** The generation that the store had when this start opened it. Set only for the sender's own store. */
                    startGeneration?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a StoreState. */
                type $Shape = covey.peer.v1.StoreState.$Properties;
            }

            /**
             * Properties of a Frame.
             * @deprecated Use covey.peer.v1.Frame.$Properties instead.
             */
            interface IFrame extends covey.peer.v1.Frame.$Properties {
            }

            /** Represents a Frame. */
            class Frame {

                /**
                 * Constructs a new Frame.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Frame.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Sent in a stream's first frame, and again when the sender learns its cluster id. */
                hello?: (covey.peer.v1.Hello.$Properties|null);

                /** The sender's final message on this stream. */
                goodbye?: (covey.peer.v1.Goodbye.$Properties|null);

                /**
                 * Sent with every fourth heartbeat, and echoed back as `pong`. 0 means no ping. The other heartbeats are empty
                 * frames.
                 */
                ping: number;

                /** Frame pong. */
                pong: number;

                /** Asks the opener to open a Bulk stream because the sender has bulk data to send. */
                bulkWanted: boolean;

                /** In send order. */
                records: covey.peer.v1.Record.$Properties[];

                /**
                 * Creates a new Frame instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Frame instance
                 */
                static create(properties: covey.peer.v1.Frame.$Shape): covey.peer.v1.Frame & covey.peer.v1.Frame.$Shape;
                static create(properties?: covey.peer.v1.Frame.$Properties): covey.peer.v1.Frame;

                /**
                 * Encodes the specified Frame message. Does not implicitly {@link covey.peer.v1.Frame.verify|verify} messages.
                 * @param message Frame message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Frame.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Frame message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Frame & covey.peer.v1.Frame.$Shape} Frame
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Frame & covey.peer.v1.Frame.$Shape;
            }

            namespace Frame {

                /** Properties of a Frame. */
                interface $Properties {

                    /** Sent in a stream's first frame, and again when the sender learns its cluster id. */
                    hello?: (covey.peer.v1.Hello.$Properties|null);

                    /** The sender's final message on this stream. */
                    goodbye?: (covey.peer.v1.Goodbye.$Properties|null);

                    /**
                     * Sent with every fourth heartbeat, and echoed back as `pong`. 0 means no ping. The other heartbeats are empty
                     * frames.
                     */
                    ping?: (number|null);

                    /** Frame pong */
                    pong?: (number|null);

                    /** Asks the opener to open a Bulk stream because the sender has bulk data to send. */
                    bulkWanted?: (boolean|null);

                    /** In send order. */
                    records?: (covey.peer.v1.Record.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Frame. */
                type $Shape = {
                  hello?: covey.peer.v1.Hello.$Shape|null;
                  goodbye?: covey.peer.v1.Goodbye.$Shape|null;
                  ping?: number|null;
                  pong?: number|null;
                  bulkWanted?: boolean|null;
                  records?: covey.peer.v1.Record.$Shape[]|null;
                  $unknowns?: Uint8Array[];
                };
            }

            /**
             * Properties of a Hello.
             * @deprecated Use covey.peer.v1.Hello.$Properties instead.
             */
            interface IHello extends covey.peer.v1.Hello.$Properties {
            }

            /** Identifies the sender and the peer that it expects. */
            class Hello {

                /**
                 * Constructs a new Hello.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Hello.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** The version of this handshake. It stays the same across releases. The stream is closed if the versions differ. */
                protocolVersion: number;

                /** Empty until the sender joins a cluster. Unless both ends name the same cluster, only Control messages are accepted. */
                clusterId: string;

                /** Hello nodeId. */
                nodeId: string;

                /** Identifies the sender's data directory. */
                storeId: string;

                /** How many times the sender's process has started. */
                bootCount: number;

                /**
                 * Counts the streams of this kind that the sender has opened to this peer since it started. If there are two streams,
                 * the one with the greater (boot_count, attempt) wins.
                 */
                attempt: number;

                /** The node and store that the sender expects to reach. An empty store id matches any store. */
                targetNodeId: string;

                /** Hello targetStoreId. */
                targetStoreId: string;

                /**
                 * Required if the node id is a key fingerprint; a Hello from such a node is rejected without it. Holds the public key
                 * (32 bytes) and an Ed25519 signature (64 bytes). The signed data is "covey peer greeting", a zero byte, and the JSON
                 * list of cluster_id, node_id, store_id, boot_count, attempt and target_node_id.
                 */
                proof: Uint8Array;

                /**
                 * The cluster versions that the sender can use: from the one that its cluster is at, to the newest that its build
                 * supports. Two members close the stream if their ranges do not overlap (S27).
                 */
                clusterVersionMin: number;

                /** Hello clusterVersionMax. */
                clusterVersionMax: number;

                /** See StoreState. The receiver closes the stream if it has seen a later generation from an earlier start. */
                startId: string;

                /** Hello startGeneration. */
                startGeneration: number;

                /**
                 * With TLS, the sender's newest certificate (DER) for the key that it used in the handshake. A node resends its Hello
                 * when it gets a new certificate, so that the stream stays open after the old one expires.
                 */
                certificate: Uint8Array;

                /**
                 * Creates a new Hello instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Hello instance
                 */
                static create(properties: covey.peer.v1.Hello.$Shape): covey.peer.v1.Hello & covey.peer.v1.Hello.$Shape;
                static create(properties?: covey.peer.v1.Hello.$Properties): covey.peer.v1.Hello;

                /**
                 * Encodes the specified Hello message. Does not implicitly {@link covey.peer.v1.Hello.verify|verify} messages.
                 * @param message Hello message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Hello.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Hello message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Hello & covey.peer.v1.Hello.$Shape} Hello
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Hello & covey.peer.v1.Hello.$Shape;
            }

            namespace Hello {

                /** Properties of a Hello. */
                interface $Properties {

                    /** The version of this handshake. It stays the same across releases. The stream is closed if the versions differ. */
                    protocolVersion?: (number|null);

                    /** Empty until the sender joins a cluster. Unless both ends name the same cluster, only Control messages are accepted. */
                    clusterId?: (string|null);

                    /** Hello nodeId */
                    nodeId?: (string|null);

                    /** Identifies the sender's data directory. */
                    storeId?: (string|null);

                    /** How many times the sender's process has started. */
                    bootCount?: (number|null);

                    /**
                     * Counts the streams of this kind that the sender has opened to this peer since it started. If there are two streams,
                     * the one with the greater (boot_count, attempt) wins.
                     */
                    attempt?: (number|null);

                    /** The node and store that the sender expects to reach. An empty store id matches any store. */
                    targetNodeId?: (string|null);

                    /** Hello targetStoreId */
                    targetStoreId?: (string|null);

                    /**
                     * Required if the node id is a key fingerprint; a Hello from such a node is rejected without it. Holds the public key
                     * (32 bytes) and an Ed25519 signature (64 bytes). The signed data is "covey peer greeting", a zero byte, and the JSON
                     * list of cluster_id, node_id, store_id, boot_count, attempt and target_node_id.
                     */
                    proof?: (Uint8Array|null);

                    /**
                     * The cluster versions that the sender can use: from the one that its cluster is at, to the newest that its build
                     * supports. Two members close the stream if their ranges do not overlap (S27).
                     */
                    clusterVersionMin?: (number|null);

                    /** Hello clusterVersionMax */
                    clusterVersionMax?: (number|null);

                    /** See StoreState. The receiver closes the stream if it has seen a later generation from an earlier start. */
                    startId?: (string|null);

                    /** Hello startGeneration */
                    startGeneration?: (number|null);

                    /**
                     * With TLS, the sender's newest certificate (DER) for the key that it used in the handshake. A node resends its Hello
                     * when it gets a new certificate, so that the stream stays open after the old one expires.
                     */
                    certificate?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Hello. */
                type $Shape = covey.peer.v1.Hello.$Properties;
            }

            /**
             * Properties of a Goodbye.
             * @deprecated Use covey.peer.v1.Goodbye.$Properties instead.
             */
            interface IGoodbye extends covey.peer.v1.Goodbye.$Properties {
            }

            /** Represents a Goodbye. */
            class Goodbye {

                /**
                 * Constructs a new Goodbye.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Goodbye.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Goodbye reason. */
                reason: covey.peer.v1.Goodbye.Reason;

                /** Human-readable explanation. */
                detail: string;

                /**
                 * Creates a new Goodbye instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Goodbye instance
                 */
                static create(properties: covey.peer.v1.Goodbye.$Shape): covey.peer.v1.Goodbye & covey.peer.v1.Goodbye.$Shape;
                static create(properties?: covey.peer.v1.Goodbye.$Properties): covey.peer.v1.Goodbye;

                /**
                 * Encodes the specified Goodbye message. Does not implicitly {@link covey.peer.v1.Goodbye.verify|verify} messages.
                 * @param message Goodbye message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Goodbye.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Goodbye message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Goodbye & covey.peer.v1.Goodbye.$Shape} Goodbye
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Goodbye & covey.peer.v1.Goodbye.$Shape;
            }

            namespace Goodbye {

                /** Properties of a Goodbye. */
                interface $Properties {

                    /** Goodbye reason */
                    reason?: (covey.peer.v1.Goodbye.Reason|null);

                    /** Human-readable explanation. */
                    detail?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Goodbye. */
                type $Shape = covey.peer.v1.Goodbye.$Properties;

                /** Reason enum. */
                enum Reason {

                    /** REASON_UNSPECIFIED value */
                    REASON_UNSPECIFIED = 0,

                    /** The sender is shutting down. */
                    STOPPING = 1,

                    /** PROTOCOL_VERSION value */
                    PROTOCOL_VERSION = 2,

                    /** FOREIGN_CLUSTER value */
                    FOREIGN_CLUSTER = 3,

                    /** The receiver is not the node that the opener expects, or the node with the greater id opened the stream. */
                    WRONG_NODE = 4,

                    /** The store id is not the expected one. */
                    WRONG_STORE = 5,

                    /** The data directory was replaced or removed, and is permanently rejected. */
                    FENCED_STORE = 6,

                    /** The acceptor does not know the opener, at least not yet. */
                    UNKNOWN_NODE = 7,

                    /** A newer stream of the same kind between the same nodes is in use. */
                    REPLACED = 8,

                    /** The sender received data that violates this protocol. */
                    PROTOCOL_ERROR = 9,

                    /** The sender's queue overflowed, and the queued messages were lost. */
                    OVERFLOW = 10,

                    /** The sender has received nothing for too long. */
                    SILENT = 11,

                    /** The sender no longer needs a link to this peer, or the peer's address has changed. */
                    RELEASED = 12,

                    /** The sender has seen a later generation of the receiver's store. */
                    OUTDATED_STORE = 13,

                    /** The receiver's TLS certificate is missing, untrusted, or does not match the node and store in its Hello. */
                    CERTIFICATE = 14
                }
            }

            /**
             * Properties of a Record.
             * @deprecated Use covey.peer.v1.Record.$Properties instead.
             */
            interface IRecord extends covey.peer.v1.Record.$Properties {
            }

            /** Represents a Record. */
            class Record {

                /**
                 * Constructs a new Record.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Record.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Record accept. */
                accept?: (covey.peer.v1.Accept.$Properties|null);

                /** Record accepted. */
                accepted?: (covey.peer.v1.Accepted.$Properties|null);

                /** Record acceptRefused. */
                acceptRefused?: (covey.peer.v1.AcceptRefused.$Properties|null);

                /** Record confirm. */
                confirm?: (covey.peer.v1.Confirm.$Properties|null);

                /** Record confirmed. */
                confirmed?: (covey.peer.v1.Confirmed.$Properties|null);

                /** Record forward. */
                forward?: (covey.peer.v1.Forward.$Properties|null);

                /** Record forwardReply. */
                forwardReply?: (covey.peer.v1.ForwardReply.$Properties|null);

                /** Record digest. */
                digest?: (covey.peer.v1.Digest.$Properties|null);

                /** Record preVote. */
                preVote?: (covey.peer.v1.PreVote.$Properties|null);

                /** Record preVoteReply. */
                preVoteReply?: (covey.peer.v1.PreVoteReply.$Properties|null);

                /** Record prepare. */
                prepare?: (covey.peer.v1.Prepare.$Properties|null);

                /** Record promised. */
                promised?: (covey.peer.v1.Promised.$Properties|null);

                /** Record fetch. */
                fetch?: (covey.peer.v1.Fetch.$Properties|null);

                /** Record fetched. */
                fetched?: (covey.peer.v1.Fetched.$Properties|null);

                /** Record takeOver. */
                takeOver?: (covey.peer.v1.TakeOver.$Properties|null);

                /** Record catchUp. */
                catchUp?: (covey.peer.v1.CatchUp.$Properties|null);

                /** Record caughtUp. */
                caughtUp?: (covey.peer.v1.CaughtUp.$Properties|null);

                /** Record transferRequest. */
                transferRequest?: (covey.peer.v1.TransferRequest.$Properties|null);

                /** Record transferChunk. */
                transferChunk?: (covey.peer.v1.TransferChunk.$Properties|null);

                /** Record control. */
                control?: (covey.peer.v1.Control.$Properties|null);

                /** Record scrubRequest. */
                scrubRequest?: (covey.peer.v1.ScrubRequest.$Properties|null);

                /** Record scrubReply. */
                scrubReply?: (covey.peer.v1.ScrubReply.$Properties|null);

                /** Record scrubRowsRequest. */
                scrubRowsRequest?: (covey.peer.v1.ScrubRowsRequest.$Properties|null);

                /** Record scrubRows. */
                scrubRows?: (covey.peer.v1.ScrubRows.$Properties|null);

                /** Record scrubHeal. */
                scrubHeal?: (covey.peer.v1.ScrubHeal.$Properties|null);

                /** Record quorumRead. */
                quorumRead?: (covey.peer.v1.QuorumRead.$Properties|null);

                /** Record quorumReadReply. */
                quorumReadReply?: (covey.peer.v1.QuorumReadReply.$Properties|null);

                /** Record hintRequest. */
                hintRequest?: (covey.peer.v1.HintRequest.$Properties|null);

                /** Record hints. */
                hints?: (covey.peer.v1.Hints.$Properties|null);

                /** Record hintOffer. */
                hintOffer?: (covey.peer.v1.HintOffer.$Properties|null);

                /** Record commitRequest. */
                commitRequest?: (covey.peer.v1.CommitRequest.$Properties|null);

                /** Record commitReply. */
                commitReply?: (covey.peer.v1.CommitReply.$Properties|null);

                /** Record message. */
                message?: ("accept"|"accepted"|"acceptRefused"|"confirm"|"confirmed"|"forward"|"forwardReply"|"digest"|"preVote"|"preVoteReply"|"prepare"|"promised"|"fetch"|"fetched"|"takeOver"|"catchUp"|"caughtUp"|"transferRequest"|"transferChunk"|"control"|"scrubRequest"|"scrubReply"|"scrubRowsRequest"|"scrubRows"|"scrubHeal"|"quorumRead"|"quorumReadReply"|"hintRequest"|"hints"|"hintOffer"|"commitRequest"|"commitReply");

                /**
                 * Creates a new Record instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Record instance
                 */
                static create(properties: covey.peer.v1.Record.$Shape): covey.peer.v1.Record & covey.peer.v1.Record.$Shape;
                static create(properties?: covey.peer.v1.Record.$Properties): covey.peer.v1.Record;

                /**
                 * Encodes the specified Record message. Does not implicitly {@link covey.peer.v1.Record.verify|verify} messages.
                 * @param message Record message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Record.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Record message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Record & covey.peer.v1.Record.$Shape} Record
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Record & covey.peer.v1.Record.$Shape;
            }

            namespace Record {

                /** Properties of a Record. */
                interface $Properties {

                    /** Record accept */
                    accept?: (covey.peer.v1.Accept.$Properties|null);

                    /** Record accepted */
                    accepted?: (covey.peer.v1.Accepted.$Properties|null);

                    /** Record acceptRefused */
                    acceptRefused?: (covey.peer.v1.AcceptRefused.$Properties|null);

                    /** Record confirm */
                    confirm?: (covey.peer.v1.Confirm.$Properties|null);

                    /** Record confirmed */
                    confirmed?: (covey.peer.v1.Confirmed.$Properties|null);

                    /** Record forward */
                    forward?: (covey.peer.v1.Forward.$Properties|null);

                    /** Record forwardReply */
                    forwardReply?: (covey.peer.v1.ForwardReply.$Properties|null);

                    /** Record digest */
                    digest?: (covey.peer.v1.Digest.$Properties|null);

                    /** Record preVote */
                    preVote?: (covey.peer.v1.PreVote.$Properties|null);

                    /** Record preVoteReply */
                    preVoteReply?: (covey.peer.v1.PreVoteReply.$Properties|null);

                    /** Record prepare */
                    prepare?: (covey.peer.v1.Prepare.$Properties|null);

                    /** Record promised */
                    promised?: (covey.peer.v1.Promised.$Properties|null);

                    /** Record fetch */
                    fetch?: (covey.peer.v1.Fetch.$Properties|null);

                    /** Record fetched */
                    fetched?: (covey.peer.v1.Fetched.$Properties|null);

                    /** Record takeOver */
                    takeOver?: (covey.peer.v1.TakeOver.$Properties|null);

                    /** Record catchUp */
                    catchUp?: (covey.peer.v1.CatchUp.$Properties|null);

                    /** Record caughtUp */
                    caughtUp?: (covey.peer.v1.CaughtUp.$Properties|null);

                    /** Record transferRequest */
                    transferRequest?: (covey.peer.v1.TransferRequest.$Properties|null);

                    /** Record transferChunk */
                    transferChunk?: (covey.peer.v1.TransferChunk.$Properties|null);

                    /** Record control */
                    control?: (covey.peer.v1.Control.$Properties|null);

                    /** Record scrubRequest */
                    scrubRequest?: (covey.peer.v1.ScrubRequest.$Properties|null);

                    /** Record scrubReply */
                    scrubReply?: (covey.peer.v1.ScrubReply.$Properties|null);

                    /** Record scrubRowsRequest */
                    scrubRowsRequest?: (covey.peer.v1.ScrubRowsRequest.$Properties|null);

                    /** Record scrubRows */
                    scrubRows?: (covey.peer.v1.ScrubRows.$Properties|null);

                    /** Record scrubHeal */
                    scrubHeal?: (covey.peer.v1.ScrubHeal.$Properties|null);

                    /** Record quorumRead */
                    quorumRead?: (covey.peer.v1.QuorumRead.$Properties|null);

                    /** Record quorumReadReply */
                    quorumReadReply?: (covey.peer.v1.QuorumReadReply.$Properties|null);

                    /** Record hintRequest */
                    hintRequest?: (covey.peer.v1.HintRequest.$Properties|null);

                    /** Record hints */
                    hints?: (covey.peer.v1.Hints.$Properties|null);

                    /** Record hintOffer */
                    hintOffer?: (covey.peer.v1.HintOffer.$Properties|null);

                    /** Record commitRequest */
                    commitRequest?: (covey.peer.v1.CommitRequest.$Properties|null);

                    /** Record commitReply */
                    commitReply?: (covey.peer.v1.CommitReply.$Properties|null);

                    /** Record message */
                    message?: ("accept"|"accepted"|"acceptRefused"|"confirm"|"confirmed"|"forward"|"forwardReply"|"digest"|"preVote"|"preVoteReply"|"prepare"|"promised"|"fetch"|"fetched"|"takeOver"|"catchUp"|"caughtUp"|"transferRequest"|"transferChunk"|"control"|"scrubRequest"|"scrubReply"|"scrubRowsRequest"|"scrubRows"|"scrubHeal"|"quorumRead"|"quorumReadReply"|"hintRequest"|"hints"|"hintOffer"|"commitRequest"|"commitReply");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a Record. */
                type $Shape = {
                  accept?: covey.peer.v1.Accept.$Shape|null;
                  accepted?: covey.peer.v1.Accepted.$Shape|null;
                  acceptRefused?: covey.peer.v1.AcceptRefused.$Shape|null;
                  confirm?: covey.peer.v1.Confirm.$Shape|null;
                  confirmed?: covey.peer.v1.Confirmed.$Shape|null;
                  forward?: covey.peer.v1.Forward.$Shape|null;
                  forwardReply?: covey.peer.v1.ForwardReply.$Shape|null;
                  digest?: covey.peer.v1.Digest.$Shape|null;
                  preVote?: covey.peer.v1.PreVote.$Shape|null;
                  preVoteReply?: covey.peer.v1.PreVoteReply.$Shape|null;
                  prepare?: covey.peer.v1.Prepare.$Shape|null;
                  promised?: covey.peer.v1.Promised.$Shape|null;
                  fetch?: covey.peer.v1.Fetch.$Shape|null;
                  fetched?: covey.peer.v1.Fetched.$Shape|null;
                  takeOver?: covey.peer.v1.TakeOver.$Shape|null;
                  catchUp?: covey.peer.v1.CatchUp.$Shape|null;
                  caughtUp?: covey.peer.v1.CaughtUp.$Shape|null;
                  transferRequest?: covey.peer.v1.TransferRequest.$Shape|null;
                  transferChunk?: covey.peer.v1.TransferChunk.$Shape|null;
                  control?: covey.peer.v1.Control.$Shape|null;
                  scrubRequest?: covey.peer.v1.ScrubRequest.$Shape|null;
                  scrubReply?: covey.peer.v1.ScrubReply.$Shape|null;
                  scrubRowsRequest?: covey.peer.v1.ScrubRowsRequest.$Shape|null;
                  scrubRows?: covey.peer.v1.ScrubRows.$Shape|null;
                  scrubHeal?: covey.peer.v1.ScrubHeal.$Shape|null;
                  quorumRead?: covey.peer.v1.QuorumRead.$Shape|null;
                  quorumReadReply?: covey.peer.v1.QuorumReadReply.$Shape|null;
                  hintRequest?: covey.peer.v1.HintRequest.$Shape|null;
                  hints?: covey.peer.v1.Hints.$Shape|null;
                  hintOffer?: covey.peer.v1.HintOffer.$Shape|null;
                  commitRequest?: covey.peer.v1.CommitRequest.$Shape|null;
                  commitReply?: covey.peer.v1.CommitReply.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ message?: undefined; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "accept"; accept: covey.peer.v1.Accept.$Shape; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "accepted"; accept?: null; accepted: covey.peer.v1.Accepted.$Shape; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "acceptRefused"; accept?: null; accepted?: null; acceptRefused: covey.peer.v1.AcceptRefused.$Shape; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "confirm"; accept?: null; accepted?: null; acceptRefused?: null; confirm: covey.peer.v1.Confirm.$Shape; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "confirmed"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed: covey.peer.v1.Confirmed.$Shape; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "forward"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward: covey.peer.v1.Forward.$Shape; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "forwardReply"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply: covey.peer.v1.ForwardReply.$Shape; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "digest"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest: covey.peer.v1.Digest.$Shape; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "preVote"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote: covey.peer.v1.PreVote.$Shape; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "preVoteReply"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply: covey.peer.v1.PreVoteReply.$Shape; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "prepare"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare: covey.peer.v1.Prepare.$Shape; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "promised"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised: covey.peer.v1.Promised.$Shape; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "fetch"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch: covey.peer.v1.Fetch.$Shape; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "fetched"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched: covey.peer.v1.Fetched.$Shape; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "takeOver"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver: covey.peer.v1.TakeOver.$Shape; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "catchUp"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp: covey.peer.v1.CatchUp.$Shape; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "caughtUp"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp: covey.peer.v1.CaughtUp.$Shape; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "transferRequest"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest: covey.peer.v1.TransferRequest.$Shape; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "transferChunk"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk: covey.peer.v1.TransferChunk.$Shape; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "control"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control: covey.peer.v1.Control.$Shape; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "scrubRequest"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest: covey.peer.v1.ScrubRequest.$Shape; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "scrubReply"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply: covey.peer.v1.ScrubReply.$Shape; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "scrubRowsRequest"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest: covey.peer.v1.ScrubRowsRequest.$Shape; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "scrubRows"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows: covey.peer.v1.ScrubRows.$Shape; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "scrubHeal"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal: covey.peer.v1.ScrubHeal.$Shape; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "quorumRead"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead: covey.peer.v1.QuorumRead.$Shape; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "quorumReadReply"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply: covey.peer.v1.QuorumReadReply.$Shape; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "hintRequest"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest: covey.peer.v1.HintRequest.$Shape; hints?: null; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "hints"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints: covey.peer.v1.Hints.$Shape; hintOffer?: null; commitRequest?: null; commitReply?: null }|{ message?: "hintOffer"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer: covey.peer.v1.HintOffer.$Shape; commitRequest?: null; commitReply?: null }|{ message?: "commitRequest"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest: covey.peer.v1.CommitRequest.$Shape; commitReply?: null }|{ message?: "commitReply"; accept?: null; accepted?: null; acceptRefused?: null; confirm?: null; confirmed?: null; forward?: null; forwardReply?: null; digest?: null; preVote?: null; preVoteReply?: null; prepare?: null; promised?: null; fetch?: null; fetched?: null; takeOver?: null; catchUp?: null; caughtUp?: null; transferRequest?: null; transferChunk?: null; control?: null; scrubRequest?: null; scrubReply?: null; scrubRowsRequest?: null; scrubRows?: null; scrubHeal?: null; quorumRead?: null; quorumReadReply?: null; hintRequest?: null; hints?: null; hintOffer?: null; commitRequest?: null; commitReply: covey.peer.v1.CommitReply.$Shape })
                );
            }

            /**
             * Properties of a Ballot.
             * @deprecated Use covey.peer.v1.Ballot.$Properties instead.
             */
            interface IBallot extends covey.peer.v1.Ballot.$Properties {
            }

            /** The all-zero ballot is lower than any ballot that a node can create. */
            class Ballot {

                /**
                 * Constructs a new Ballot.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Ballot.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Ballot round. */
                round: number;

                /** Ballot nodeId. */
                nodeId: string;

                /** Ballot boot. */
                boot: number;

                /**
                 * Creates a new Ballot instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Ballot instance
                 */
                static create(properties: covey.peer.v1.Ballot.$Shape): covey.peer.v1.Ballot & covey.peer.v1.Ballot.$Shape;
                static create(properties?: covey.peer.v1.Ballot.$Properties): covey.peer.v1.Ballot;

                /**
                 * Encodes the specified Ballot message. Does not implicitly {@link covey.peer.v1.Ballot.verify|verify} messages.
                 * @param message Ballot message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Ballot.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Ballot message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Ballot & covey.peer.v1.Ballot.$Shape} Ballot
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Ballot & covey.peer.v1.Ballot.$Shape;
            }

            namespace Ballot {

                /** Properties of a Ballot. */
                interface $Properties {

                    /** Ballot round */
                    round?: (number|null);

                    /** Ballot nodeId */
                    nodeId?: (string|null);

                    /** Ballot boot */
                    boot?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Ballot. */
                type $Shape = covey.peer.v1.Ballot.$Properties;
            }

            /**
             * Properties of a LogEntry.
             * @deprecated Use covey.peer.v1.LogEntry.$Properties instead.
             */
            interface ILogEntry extends covey.peer.v1.LogEntry.$Properties {
            }

            /** Represents a LogEntry. */
            class LogEntry {

                /**
                 * Constructs a new LogEntry.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.LogEntry.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LogEntry index. */
                index: number;

                /** If absent, this is the previous entry's ballot, or the message's ballot for the first entry. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** LogEntry bytes. */
                bytes: Uint8Array;

                /**
                 * Creates a new LogEntry instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LogEntry instance
                 */
                static create(properties: covey.peer.v1.LogEntry.$Shape): covey.peer.v1.LogEntry & covey.peer.v1.LogEntry.$Shape;
                static create(properties?: covey.peer.v1.LogEntry.$Properties): covey.peer.v1.LogEntry;

                /**
                 * Encodes the specified LogEntry message. Does not implicitly {@link covey.peer.v1.LogEntry.verify|verify} messages.
                 * @param message LogEntry message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.LogEntry.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LogEntry message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.LogEntry & covey.peer.v1.LogEntry.$Shape} LogEntry
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.LogEntry & covey.peer.v1.LogEntry.$Shape;
            }

            namespace LogEntry {

                /** Properties of a LogEntry. */
                interface $Properties {

                    /** LogEntry index */
                    index?: (number|null);

                    /** If absent, this is the previous entry's ballot, or the message's ballot for the first entry. */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** LogEntry bytes */
                    bytes?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LogEntry. */
                type $Shape = covey.peer.v1.LogEntry.$Properties;
            }

            /**
             * Properties of a PreVote.
             * @deprecated Use covey.peer.v1.PreVote.$Properties instead.
             */
            interface IPreVote extends covey.peer.v1.PreVote.$Properties {
            }

            /** Represents a PreVote. */
            class PreVote {

                /**
                 * Constructs a new PreVote.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.PreVote.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PreVote partition. */
                partition: number;

                /** PreVote epoch. */
                epoch: number;

                /** PreVote ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /**
                 * Creates a new PreVote instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PreVote instance
                 */
                static create(properties: covey.peer.v1.PreVote.$Shape): covey.peer.v1.PreVote & covey.peer.v1.PreVote.$Shape;
                static create(properties?: covey.peer.v1.PreVote.$Properties): covey.peer.v1.PreVote;

                /**
                 * Encodes the specified PreVote message. Does not implicitly {@link covey.peer.v1.PreVote.verify|verify} messages.
                 * @param message PreVote message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.PreVote.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PreVote message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.PreVote & covey.peer.v1.PreVote.$Shape} PreVote
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.PreVote & covey.peer.v1.PreVote.$Shape;
            }

            namespace PreVote {

                /** Properties of a PreVote. */
                interface $Properties {

                    /** PreVote partition */
                    partition?: (number|null);

                    /** PreVote epoch */
                    epoch?: (number|null);

                    /** PreVote ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PreVote. */
                type $Shape = covey.peer.v1.PreVote.$Properties;
            }

            /**
             * Properties of a PreVoteReply.
             * @deprecated Use covey.peer.v1.PreVoteReply.$Properties instead.
             */
            interface IPreVoteReply extends covey.peer.v1.PreVoteReply.$Properties {
            }

            /** Represents a PreVoteReply. */
            class PreVoteReply {

                /**
                 * Constructs a new PreVoteReply.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.PreVoteReply.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PreVoteReply partition. */
                partition: number;

                /** PreVoteReply epoch. */
                epoch: number;

                /** PreVoteReply ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** PreVoteReply granted. */
                granted: boolean;

                /** PreVoteReply promised. */
                promised?: (covey.peer.v1.Ballot.$Properties|null);

                /**
                 * Creates a new PreVoteReply instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PreVoteReply instance
                 */
                static create(properties: covey.peer.v1.PreVoteReply.$Shape): covey.peer.v1.PreVoteReply & covey.peer.v1.PreVoteReply.$Shape;
                static create(properties?: covey.peer.v1.PreVoteReply.$Properties): covey.peer.v1.PreVoteReply;

                /**
                 * Encodes the specified PreVoteReply message. Does not implicitly {@link covey.peer.v1.PreVoteReply.verify|verify} messages.
                 * @param message PreVoteReply message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.PreVoteReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PreVoteReply message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.PreVoteReply & covey.peer.v1.PreVoteReply.$Shape} PreVoteReply
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.PreVoteReply & covey.peer.v1.PreVoteReply.$Shape;
            }

            namespace PreVoteReply {

                /** Properties of a PreVoteReply. */
                interface $Properties {

                    /** PreVoteReply partition */
                    partition?: (number|null);

                    /** PreVoteReply epoch */
                    epoch?: (number|null);

                    /** PreVoteReply ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** PreVoteReply granted */
                    granted?: (boolean|null);

                    /** PreVoteReply promised */
                    promised?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PreVoteReply. */
                type $Shape = covey.peer.v1.PreVoteReply.$Properties;
            }

            /**
             * Properties of a Prepare.
             * @deprecated Use covey.peer.v1.Prepare.$Properties instead.
             */
            interface IPrepare extends covey.peer.v1.Prepare.$Properties {
            }

            /** Represents a Prepare. */
            class Prepare {

                /**
                 * Constructs a new Prepare.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Prepare.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Prepare partition. */
                partition: number;

                /** Prepare epoch. */
                epoch: number;

                /** Prepare ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** The end of the candidate's log. */
                lastBallot?: (covey.peer.v1.Ballot.$Properties|null);

                /** Prepare lastIndex. */
                lastIndex: number;

                /**
                 * Creates a new Prepare instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Prepare instance
                 */
                static create(properties: covey.peer.v1.Prepare.$Shape): covey.peer.v1.Prepare & covey.peer.v1.Prepare.$Shape;
                static create(properties?: covey.peer.v1.Prepare.$Properties): covey.peer.v1.Prepare;

                /**
                 * Encodes the specified Prepare message. Does not implicitly {@link covey.peer.v1.Prepare.verify|verify} messages.
                 * @param message Prepare message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Prepare.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Prepare message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Prepare & covey.peer.v1.Prepare.$Shape} Prepare
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Prepare & covey.peer.v1.Prepare.$Shape;
            }

            namespace Prepare {

                /** Properties of a Prepare. */
                interface $Properties {

                    /** Prepare partition */
                    partition?: (number|null);

                    /** Prepare epoch */
                    epoch?: (number|null);

                    /** Prepare ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** The end of the candidate's log. */
                    lastBallot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Prepare lastIndex */
                    lastIndex?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Prepare. */
                type $Shape = covey.peer.v1.Prepare.$Properties;
            }

            /**
             * Properties of a Promised.
             * @deprecated Use covey.peer.v1.Promised.$Properties instead.
             */
            interface IPromised extends covey.peer.v1.Promised.$Properties {
            }

            /** Represents a Promised. */
            class Promised {

                /**
                 * Constructs a new Promised.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Promised.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Promised partition. */
                partition: number;

                /** Promised epoch. */
                epoch: number;

                /** Promised ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** Promised granted. */
                granted: boolean;

                /** Promised promised. */
                promised?: (covey.peer.v1.Ballot.$Properties|null);

                /** Promised lastBallot. */
                lastBallot?: (covey.peer.v1.Ballot.$Properties|null);

                /** Promised lastIndex. */
                lastIndex: number;

                /** Promised commitIndex. */
                commitIndex: number;

                /**
                 * Creates a new Promised instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Promised instance
                 */
                static create(properties: covey.peer.v1.Promised.$Shape): covey.peer.v1.Promised & covey.peer.v1.Promised.$Shape;
                static create(properties?: covey.peer.v1.Promised.$Properties): covey.peer.v1.Promised;

                /**
                 * Encodes the specified Promised message. Does not implicitly {@link covey.peer.v1.Promised.verify|verify} messages.
                 * @param message Promised message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Promised.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Promised message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Promised & covey.peer.v1.Promised.$Shape} Promised
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Promised & covey.peer.v1.Promised.$Shape;
            }

            namespace Promised {

                /** Properties of a Promised. */
                interface $Properties {

                    /** Promised partition */
                    partition?: (number|null);

                    /** Promised epoch */
                    epoch?: (number|null);

                    /** Promised ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Promised granted */
                    granted?: (boolean|null);

                    /** Promised promised */
                    promised?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Promised lastBallot */
                    lastBallot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Promised lastIndex */
                    lastIndex?: (number|null);

                    /** Promised commitIndex */
                    commitIndex?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Promised. */
                type $Shape = covey.peer.v1.Promised.$Properties;
            }

            /**
             * Properties of a Fetch.
             * @deprecated Use covey.peer.v1.Fetch.$Properties instead.
             */
            interface IFetch extends covey.peer.v1.Fetch.$Properties {
            }

            /** Represents a Fetch. */
            class Fetch {

                /**
                 * Constructs a new Fetch.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Fetch.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Fetch partition. */
                partition: number;

                /** Fetch epoch. */
                epoch: number;

                /** Fetch ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** Fetch fromIndex. */
                fromIndex: number;

                /**
                 * Creates a new Fetch instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Fetch instance
                 */
                static create(properties: covey.peer.v1.Fetch.$Shape): covey.peer.v1.Fetch & covey.peer.v1.Fetch.$Shape;
                static create(properties?: covey.peer.v1.Fetch.$Properties): covey.peer.v1.Fetch;

                /**
                 * Encodes the specified Fetch message. Does not implicitly {@link covey.peer.v1.Fetch.verify|verify} messages.
                 * @param message Fetch message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Fetch.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Fetch message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Fetch & covey.peer.v1.Fetch.$Shape} Fetch
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Fetch & covey.peer.v1.Fetch.$Shape;
            }

            namespace Fetch {

                /** Properties of a Fetch. */
                interface $Properties {

                    /** Fetch partition */
                    partition?: (number|null);

                    /** Fetch epoch */
                    epoch?: (number|null);

                    /** Fetch ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Fetch fromIndex */
                    fromIndex?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Fetch. */
                type $Shape = covey.peer.v1.Fetch.$Properties;
            }

            /**
             * Properties of a Fetched.
             * @deprecated Use covey.peer.v1.Fetched.$Properties instead.
             */
            interface IFetched extends covey.peer.v1.Fetched.$Properties {
            }

            /** Represents a Fetched. */
            class Fetched {

                /**
                 * Constructs a new Fetched.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Fetched.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Fetched partition. */
                partition: number;

                /** Fetched epoch. */
                epoch: number;

                /** Fetched ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** Fetched entries. */
                entries: covey.peer.v1.LogEntry.$Properties[];

                /** Fetched lastIndex. */
                lastIndex: number;

                /** Fetched trimmed. */
                trimmed: boolean;

                /**
                 * Creates a new Fetched instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Fetched instance
                 */
                static create(properties: covey.peer.v1.Fetched.$Shape): covey.peer.v1.Fetched & covey.peer.v1.Fetched.$Shape;
                static create(properties?: covey.peer.v1.Fetched.$Properties): covey.peer.v1.Fetched;

                /**
                 * Encodes the specified Fetched message. Does not implicitly {@link covey.peer.v1.Fetched.verify|verify} messages.
                 * @param message Fetched message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Fetched.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Fetched message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Fetched & covey.peer.v1.Fetched.$Shape} Fetched
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Fetched & covey.peer.v1.Fetched.$Shape;
            }

            namespace Fetched {

                /** Properties of a Fetched. */
                interface $Properties {

                    /** Fetched partition */
                    partition?: (number|null);

                    /** Fetched epoch */
                    epoch?: (number|null);

                    /** Fetched ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Fetched entries */
                    entries?: (covey.peer.v1.LogEntry.$Properties[]|null);

                    /** Fetched lastIndex */
                    lastIndex?: (number|null);

                    /** Fetched trimmed */
                    trimmed?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Fetched. */
                type $Shape = covey.peer.v1.Fetched.$Properties;
            }

            /**
             * Properties of an Accept.
             * @deprecated Use covey.peer.v1.Accept.$Properties instead.
             */
            interface IAccept extends covey.peer.v1.Accept.$Properties {
            }

            /** Represents an Accept. */
            class Accept {

                /**
                 * Constructs a new Accept.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Accept.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Accept partition. */
                partition: number;

                /** Accept epoch. */
                epoch: number;

                /** Accept ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** Accept previousIndex. */
                previousIndex: number;

                /** Accept previousBallot. */
                previousBallot?: (covey.peer.v1.Ballot.$Properties|null);

                /** Accept commitIndex. */
                commitIndex: number;

                /** Accept entries. */
                entries: covey.peer.v1.LogEntry.$Properties[];

                /** Every replica's log is known to match the leader's up to this index. */
                matchIndex: number;

                /** One line per entry whose request is traced, holding an id and a W3C traceparent. */
                traces: string;

                /**
                 * Creates a new Accept instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Accept instance
                 */
                static create(properties: covey.peer.v1.Accept.$Shape): covey.peer.v1.Accept & covey.peer.v1.Accept.$Shape;
                static create(properties?: covey.peer.v1.Accept.$Properties): covey.peer.v1.Accept;

                /**
                 * Encodes the specified Accept message. Does not implicitly {@link covey.peer.v1.Accept.verify|verify} messages.
                 * @param message Accept message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Accept.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Accept message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Accept & covey.peer.v1.Accept.$Shape} Accept
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Accept & covey.peer.v1.Accept.$Shape;
            }

            namespace Accept {

                /** Properties of an Accept. */
                interface $Properties {

                    /** Accept partition */
                    partition?: (number|null);

                    /** Accept epoch */
                    epoch?: (number|null);

                    /** Accept ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Accept previousIndex */
                    previousIndex?: (number|null);

                    /** Accept previousBallot */
                    previousBallot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Accept commitIndex */
                    commitIndex?: (number|null);

                    /** Accept entries */
                    entries?: (covey.peer.v1.LogEntry.$Properties[]|null);

                    /** Every replica's log is known to match the leader's up to this index. */
                    matchIndex?: (number|null);

                    /** One line per entry whose request is traced, holding an id and a W3C traceparent. */
                    traces?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Accept. */
                type $Shape = covey.peer.v1.Accept.$Properties;
            }

            /**
             * Properties of an Accepted.
             * @deprecated Use covey.peer.v1.Accepted.$Properties instead.
             */
            interface IAccepted extends covey.peer.v1.Accepted.$Properties {
            }

            /** Represents an Accepted. */
            class Accepted {

                /**
                 * Constructs a new Accepted.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Accepted.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Accepted partition. */
                partition: number;

                /** Accepted epoch. */
                epoch: number;

                /** Accepted ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** Accepted matchIndex. */
                matchIndex: number;

                /**
                 * Creates a new Accepted instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Accepted instance
                 */
                static create(properties: covey.peer.v1.Accepted.$Shape): covey.peer.v1.Accepted & covey.peer.v1.Accepted.$Shape;
                static create(properties?: covey.peer.v1.Accepted.$Properties): covey.peer.v1.Accepted;

                /**
                 * Encodes the specified Accepted message. Does not implicitly {@link covey.peer.v1.Accepted.verify|verify} messages.
                 * @param message Accepted message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Accepted.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Accepted message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Accepted & covey.peer.v1.Accepted.$Shape} Accepted
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Accepted & covey.peer.v1.Accepted.$Shape;
            }

            namespace Accepted {

                /** Properties of an Accepted. */
                interface $Properties {

                    /** Accepted partition */
                    partition?: (number|null);

                    /** Accepted epoch */
                    epoch?: (number|null);

                    /** Accepted ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Accepted matchIndex */
                    matchIndex?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Accepted. */
                type $Shape = covey.peer.v1.Accepted.$Properties;
            }

            /**
             * Properties of an AcceptRefused.
             * @deprecated Use covey.peer.v1.AcceptRefused.$Properties instead.
             */
            interface IAcceptRefused extends covey.peer.v1.AcceptRefused.$Properties {
            }

            /** Represents an AcceptRefused. */
            class AcceptRefused {

                /**
                 * Constructs a new AcceptRefused.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.AcceptRefused.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AcceptRefused partition. */
                partition: number;

                /** AcceptRefused epoch. */
                epoch: number;

                /** AcceptRefused ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** AcceptRefused promised. */
                promised?: (covey.peer.v1.Ballot.$Properties|null);

                /** AcceptRefused nextIndex. */
                nextIndex: number;

                /**
                 * Creates a new AcceptRefused instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AcceptRefused instance
                 */
                static create(properties: covey.peer.v1.AcceptRefused.$Shape): covey.peer.v1.AcceptRefused & covey.peer.v1.AcceptRefused.$Shape;
                static create(properties?: covey.peer.v1.AcceptRefused.$Properties): covey.peer.v1.AcceptRefused;

                /**
                 * Encodes the specified AcceptRefused message. Does not implicitly {@link covey.peer.v1.AcceptRefused.verify|verify} messages.
                 * @param message AcceptRefused message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.AcceptRefused.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AcceptRefused message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.AcceptRefused & covey.peer.v1.AcceptRefused.$Shape} AcceptRefused
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.AcceptRefused & covey.peer.v1.AcceptRefused.$Shape;
            }

            namespace AcceptRefused {

                /** Properties of an AcceptRefused. */
                interface $Properties {

                    /** AcceptRefused partition */
                    partition?: (number|null);

                    /** AcceptRefused epoch */
                    epoch?: (number|null);

                    /** AcceptRefused ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** AcceptRefused promised */
                    promised?: (covey.peer.v1.Ballot.$Properties|null);

                    /** AcceptRefused nextIndex */
                    nextIndex?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AcceptRefused. */
                type $Shape = covey.peer.v1.AcceptRefused.$Properties;
            }

            /**
             * Properties of a Confirm.
             * @deprecated Use covey.peer.v1.Confirm.$Properties instead.
             */
            interface IConfirm extends covey.peer.v1.Confirm.$Properties {
            }

            /** Represents a Confirm. */
            class Confirm {

                /**
                 * Constructs a new Confirm.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Confirm.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Confirm partition. */
                partition: number;

                /** Confirm epoch. */
                epoch: number;

                /** Confirm ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** Confirm round. */
                round: number;

                /** Confirm commitIndex. */
                commitIndex: number;

                /**
                 * Creates a new Confirm instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Confirm instance
                 */
                static create(properties: covey.peer.v1.Confirm.$Shape): covey.peer.v1.Confirm & covey.peer.v1.Confirm.$Shape;
                static create(properties?: covey.peer.v1.Confirm.$Properties): covey.peer.v1.Confirm;

                /**
                 * Encodes the specified Confirm message. Does not implicitly {@link covey.peer.v1.Confirm.verify|verify} messages.
                 * @param message Confirm message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Confirm.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Confirm message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Confirm & covey.peer.v1.Confirm.$Shape} Confirm
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Confirm & covey.peer.v1.Confirm.$Shape;
            }

            namespace Confirm {

                /** Properties of a Confirm. */
                interface $Properties {

                    /** Confirm partition */
                    partition?: (number|null);

                    /** Confirm epoch */
                    epoch?: (number|null);

                    /** Confirm ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Confirm round */
                    round?: (number|null);

                    /** Confirm commitIndex */
                    commitIndex?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Confirm. */
                type $Shape = covey.peer.v1.Confirm.$Properties;
            }

            /**
             * Properties of a Confirmed.
             * @deprecated Use covey.peer.v1.Confirmed.$Properties instead.
             */
            interface IConfirmed extends covey.peer.v1.Confirmed.$Properties {
            }

            /** Represents a Confirmed. */
            class Confirmed {

                /**
                 * Constructs a new Confirmed.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Confirmed.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Confirmed partition. */
                partition: number;

                /** Confirmed epoch. */
                epoch: number;

                /** Confirmed ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** Confirmed round. */
                round: number;

                /**
                 * Creates a new Confirmed instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Confirmed instance
                 */
                static create(properties: covey.peer.v1.Confirmed.$Shape): covey.peer.v1.Confirmed & covey.peer.v1.Confirmed.$Shape;
                static create(properties?: covey.peer.v1.Confirmed.$Properties): covey.peer.v1.Confirmed;

                /**
                 * Encodes the specified Confirmed message. Does not implicitly {@link covey.peer.v1.Confirmed.verify|verify} messages.
                 * @param message Confirmed message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Confirmed.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Confirmed message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Confirmed & covey.peer.v1.Confirmed.$Shape} Confirmed
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Confirmed & covey.peer.v1.Confirmed.$Shape;
            }

            namespace Confirmed {

                /** Properties of a Confirmed. */
                interface $Properties {

                    /** Confirmed partition */
                    partition?: (number|null);

                    /** Confirmed epoch */
                    epoch?: (number|null);

                    /** Confirmed ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Confirmed round */
                    round?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Confirmed. */
                type $Shape = covey.peer.v1.Confirmed.$Properties;
            }

            /**
             * Properties of a CommitRequest.
             * @deprecated Use covey.peer.v1.CommitRequest.$Properties instead.
             */
            interface ICommitRequest extends covey.peer.v1.CommitRequest.$Properties {
            }

            /** Asks for the commit index on behalf of a waiting eventual read. */
            class CommitRequest {

                /**
                 * Constructs a new CommitRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.CommitRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CommitRequest partition. */
                partition: number;

                /** CommitRequest epoch. */
                epoch: number;

                /** Request id, echoed in the reply. */
                round: number;

                /**
                 * Creates a new CommitRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CommitRequest instance
                 */
                static create(properties: covey.peer.v1.CommitRequest.$Shape): covey.peer.v1.CommitRequest & covey.peer.v1.CommitRequest.$Shape;
                static create(properties?: covey.peer.v1.CommitRequest.$Properties): covey.peer.v1.CommitRequest;

                /**
                 * Encodes the specified CommitRequest message. Does not implicitly {@link covey.peer.v1.CommitRequest.verify|verify} messages.
                 * @param message CommitRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.CommitRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CommitRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.CommitRequest & covey.peer.v1.CommitRequest.$Shape} CommitRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.CommitRequest & covey.peer.v1.CommitRequest.$Shape;
            }

            namespace CommitRequest {

                /** Properties of a CommitRequest. */
                interface $Properties {

                    /** CommitRequest partition */
                    partition?: (number|null);

                    /** CommitRequest epoch */
                    epoch?: (number|null);

                    /** Request id, echoed in the reply. */
                    round?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CommitRequest. */
                type $Shape = covey.peer.v1.CommitRequest.$Properties;
            }

            /**
             * Properties of a CommitReply.
             * @deprecated Use covey.peer.v1.CommitReply.$Properties instead.
             */
            interface ICommitReply extends covey.peer.v1.CommitReply.$Properties {
            }

            /** Represents a CommitReply. */
            class CommitReply {

                /**
                 * Constructs a new CommitReply.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.CommitReply.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CommitReply partition. */
                partition: number;

                /** CommitReply epoch. */
                epoch: number;

                /** CommitReply ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /** CommitReply commitIndex. */
                commitIndex: number;

                /** CommitReply round. */
                round: number;

                /**
                 * Creates a new CommitReply instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CommitReply instance
                 */
                static create(properties: covey.peer.v1.CommitReply.$Shape): covey.peer.v1.CommitReply & covey.peer.v1.CommitReply.$Shape;
                static create(properties?: covey.peer.v1.CommitReply.$Properties): covey.peer.v1.CommitReply;

                /**
                 * Encodes the specified CommitReply message. Does not implicitly {@link covey.peer.v1.CommitReply.verify|verify} messages.
                 * @param message CommitReply message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.CommitReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CommitReply message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.CommitReply & covey.peer.v1.CommitReply.$Shape} CommitReply
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.CommitReply & covey.peer.v1.CommitReply.$Shape;
            }

            namespace CommitReply {

                /** Properties of a CommitReply. */
                interface $Properties {

                    /** CommitReply partition */
                    partition?: (number|null);

                    /** CommitReply epoch */
                    epoch?: (number|null);

                    /** CommitReply ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** CommitReply commitIndex */
                    commitIndex?: (number|null);

                    /** CommitReply round */
                    round?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CommitReply. */
                type $Shape = covey.peer.v1.CommitReply.$Properties;
            }

            /**
             * Properties of a TakeOver.
             * @deprecated Use covey.peer.v1.TakeOver.$Properties instead.
             */
            interface ITakeOver extends covey.peer.v1.TakeOver.$Properties {
            }

            /** Represents a TakeOver. */
            class TakeOver {

                /**
                 * Constructs a new TakeOver.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.TakeOver.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TakeOver partition. */
                partition: number;

                /** TakeOver epoch. */
                epoch: number;

                /** TakeOver ballot. */
                ballot?: (covey.peer.v1.Ballot.$Properties|null);

                /**
                 * Creates a new TakeOver instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TakeOver instance
                 */
                static create(properties: covey.peer.v1.TakeOver.$Shape): covey.peer.v1.TakeOver & covey.peer.v1.TakeOver.$Shape;
                static create(properties?: covey.peer.v1.TakeOver.$Properties): covey.peer.v1.TakeOver;

                /**
                 * Encodes the specified TakeOver message. Does not implicitly {@link covey.peer.v1.TakeOver.verify|verify} messages.
                 * @param message TakeOver message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.TakeOver.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TakeOver message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.TakeOver & covey.peer.v1.TakeOver.$Shape} TakeOver
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.TakeOver & covey.peer.v1.TakeOver.$Shape;
            }

            namespace TakeOver {

                /** Properties of a TakeOver. */
                interface $Properties {

                    /** TakeOver partition */
                    partition?: (number|null);

                    /** TakeOver epoch */
                    epoch?: (number|null);

                    /** TakeOver ballot */
                    ballot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TakeOver. */
                type $Shape = covey.peer.v1.TakeOver.$Properties;
            }

            /**
             * Properties of a CatchUp.
             * @deprecated Use covey.peer.v1.CatchUp.$Properties instead.
             */
            interface ICatchUp extends covey.peer.v1.CatchUp.$Properties {
            }

            /** Represents a CatchUp. */
            class CatchUp {

                /**
                 * Constructs a new CatchUp.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.CatchUp.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CatchUp partition. */
                partition: number;

                /** CatchUp epoch. */
                epoch: number;

                /** CatchUp fromIndex. */
                fromIndex: number;

                /**
                 * Creates a new CatchUp instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CatchUp instance
                 */
                static create(properties: covey.peer.v1.CatchUp.$Shape): covey.peer.v1.CatchUp & covey.peer.v1.CatchUp.$Shape;
                static create(properties?: covey.peer.v1.CatchUp.$Properties): covey.peer.v1.CatchUp;

                /**
                 * Encodes the specified CatchUp message. Does not implicitly {@link covey.peer.v1.CatchUp.verify|verify} messages.
                 * @param message CatchUp message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.CatchUp.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CatchUp message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.CatchUp & covey.peer.v1.CatchUp.$Shape} CatchUp
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.CatchUp & covey.peer.v1.CatchUp.$Shape;
            }

            namespace CatchUp {

                /** Properties of a CatchUp. */
                interface $Properties {

                    /** CatchUp partition */
                    partition?: (number|null);

                    /** CatchUp epoch */
                    epoch?: (number|null);

                    /** CatchUp fromIndex */
                    fromIndex?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CatchUp. */
                type $Shape = covey.peer.v1.CatchUp.$Properties;
            }

            /**
             * Properties of a CaughtUp.
             * @deprecated Use covey.peer.v1.CaughtUp.$Properties instead.
             */
            interface ICaughtUp extends covey.peer.v1.CaughtUp.$Properties {
            }

            /** Represents a CaughtUp. */
            class CaughtUp {

                /**
                 * Constructs a new CaughtUp.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.CaughtUp.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CaughtUp partition. */
                partition: number;

                /** CaughtUp epoch. */
                epoch: number;

                /** The first entry always includes its ballot. */
                entries: covey.peer.v1.LogEntry.$Properties[];

                /** CaughtUp commitIndex. */
                commitIndex: number;

                /** CaughtUp trimmed. */
                trimmed: boolean;

                /**
                 * Creates a new CaughtUp instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CaughtUp instance
                 */
                static create(properties: covey.peer.v1.CaughtUp.$Shape): covey.peer.v1.CaughtUp & covey.peer.v1.CaughtUp.$Shape;
                static create(properties?: covey.peer.v1.CaughtUp.$Properties): covey.peer.v1.CaughtUp;

                /**
                 * Encodes the specified CaughtUp message. Does not implicitly {@link covey.peer.v1.CaughtUp.verify|verify} messages.
                 * @param message CaughtUp message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.CaughtUp.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CaughtUp message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.CaughtUp & covey.peer.v1.CaughtUp.$Shape} CaughtUp
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.CaughtUp & covey.peer.v1.CaughtUp.$Shape;
            }

            namespace CaughtUp {

                /** Properties of a CaughtUp. */
                interface $Properties {

                    /** CaughtUp partition */
                    partition?: (number|null);

                    /** CaughtUp epoch */
                    epoch?: (number|null);

                    /** The first entry always includes its ballot. */
                    entries?: (covey.peer.v1.LogEntry.$Properties[]|null);

                    /** CaughtUp commitIndex */
                    commitIndex?: (number|null);

                    /** CaughtUp trimmed */
                    trimmed?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CaughtUp. */
                type $Shape = covey.peer.v1.CaughtUp.$Properties;
            }

            /**
             * Properties of a TransferRequest.
             * @deprecated Use covey.peer.v1.TransferRequest.$Properties instead.
             */
            interface ITransferRequest extends covey.peer.v1.TransferRequest.$Properties {
            }

            /** Represents a TransferRequest. */
            class TransferRequest {

                /**
                 * Constructs a new TransferRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.TransferRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TransferRequest partition. */
                partition: number;

                /** TransferRequest epoch. */
                epoch: number;

                /** TransferRequest transferId. */
                transferId: number;

                /** If absent, starts at the first key. */
                afterKey?: (Uint8Array|null);

                /**
                 * Creates a new TransferRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TransferRequest instance
                 */
                static create(properties: covey.peer.v1.TransferRequest.$Shape): covey.peer.v1.TransferRequest & covey.peer.v1.TransferRequest.$Shape;
                static create(properties?: covey.peer.v1.TransferRequest.$Properties): covey.peer.v1.TransferRequest;

                /**
                 * Encodes the specified TransferRequest message. Does not implicitly {@link covey.peer.v1.TransferRequest.verify|verify} messages.
                 * @param message TransferRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.TransferRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TransferRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.TransferRequest & covey.peer.v1.TransferRequest.$Shape} TransferRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.TransferRequest & covey.peer.v1.TransferRequest.$Shape;
            }

            namespace TransferRequest {

                /** Properties of a TransferRequest. */
                interface $Properties {

                    /** TransferRequest partition */
                    partition?: (number|null);

                    /** TransferRequest epoch */
                    epoch?: (number|null);

                    /** TransferRequest transferId */
                    transferId?: (number|null);

                    /** If absent, starts at the first key. */
                    afterKey?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TransferRequest. */
                type $Shape = covey.peer.v1.TransferRequest.$Properties;
            }

            /**
             * Properties of a TransferChunk.
             * @deprecated Use covey.peer.v1.TransferChunk.$Properties instead.
             */
            interface ITransferChunk extends covey.peer.v1.TransferChunk.$Properties {
            }

            /** Represents a TransferChunk. */
            class TransferChunk {

                /**
                 * Constructs a new TransferChunk.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.TransferChunk.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TransferChunk partition. */
                partition: number;

                /** TransferChunk epoch. */
                epoch: number;

                /** TransferChunk transferId. */
                transferId: number;

                /** TransferChunk rows. */
                rows: covey.peer.v1.TransferChunk.Row.$Properties[];

                /** CRC-32 of all keys and values in order. */
                checksum: number;

                /** TransferChunk appliedIndex. */
                appliedIndex: number;

                /** TransferChunk appliedBallot. */
                appliedBallot?: (covey.peer.v1.Ballot.$Properties|null);

                /** TransferChunk last. */
                last: boolean;

                /** TransferChunk refused. */
                refused: boolean;

                /** The transfer has taken so long that it no longer yields to clients. */
                overdue: boolean;

                /**
                 * Creates a new TransferChunk instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TransferChunk instance
                 */
                static create(properties: covey.peer.v1.TransferChunk.$Shape): covey.peer.v1.TransferChunk & covey.peer.v1.TransferChunk.$Shape;
                static create(properties?: covey.peer.v1.TransferChunk.$Properties): covey.peer.v1.TransferChunk;

                /**
                 * Encodes the specified TransferChunk message. Does not implicitly {@link covey.peer.v1.TransferChunk.verify|verify} messages.
                 * @param message TransferChunk message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.TransferChunk.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TransferChunk message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.TransferChunk & covey.peer.v1.TransferChunk.$Shape} TransferChunk
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.TransferChunk & covey.peer.v1.TransferChunk.$Shape;
            }

            namespace TransferChunk {

                /** Properties of a TransferChunk. */
                interface $Properties {

                    /** TransferChunk partition */
                    partition?: (number|null);

                    /** TransferChunk epoch */
                    epoch?: (number|null);

                    /** TransferChunk transferId */
                    transferId?: (number|null);

                    /** TransferChunk rows */
                    rows?: (covey.peer.v1.TransferChunk.Row.$Properties[]|null);

                    /** CRC-32 of all keys and values in order. */
                    checksum?: (number|null);

                    /** TransferChunk appliedIndex */
                    appliedIndex?: (number|null);

                    /** TransferChunk appliedBallot */
                    appliedBallot?: (covey.peer.v1.Ballot.$Properties|null);

                    /** TransferChunk last */
                    last?: (boolean|null);

                    /** TransferChunk refused */
                    refused?: (boolean|null);

                    /** The transfer has taken so long that it no longer yields to clients. */
                    overdue?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TransferChunk. */
                type $Shape = covey.peer.v1.TransferChunk.$Properties;

                /**
                 * Properties of a Row.
                 * @deprecated Use covey.peer.v1.TransferChunk.Row.$Properties instead.
                 */
                interface IRow extends covey.peer.v1.TransferChunk.Row.$Properties {
                }

                /** Represents a Row. */
                class Row {

                    /**
                     * Constructs a new Row.
                     * @param [properties] Properties to set
                     */
                    constructor(properties?: covey.peer.v1.TransferChunk.Row.$Properties);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];

                    /** Row key. */
                    key: Uint8Array;

                    /** Row value. */
                    value: Uint8Array;

                    /**
                     * Creates a new Row instance using the specified properties.
                     * @param [properties] Properties to set
                     * @returns Row instance
                     */
                    static create(properties: covey.peer.v1.TransferChunk.Row.$Shape): covey.peer.v1.TransferChunk.Row & covey.peer.v1.TransferChunk.Row.$Shape;
                    static create(properties?: covey.peer.v1.TransferChunk.Row.$Properties): covey.peer.v1.TransferChunk.Row;

                    /**
                     * Encodes the specified Row message. Does not implicitly {@link covey.peer.v1.TransferChunk.Row.verify|verify} messages.
                     * @param message Row message or plain object to encode
                     * @param [writer] Writer to encode to
                     * @returns Writer
                     */
                    static encode(message: covey.peer.v1.TransferChunk.Row.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                    /**
                     * Decodes a Row message from the specified reader or buffer.
                     * @param reader Reader or buffer to decode from
                     * @param [length] Message length if known beforehand
                     * @returns {covey.peer.v1.TransferChunk.Row & covey.peer.v1.TransferChunk.Row.$Shape} Row
                     * @throws {Error} If the payload is not a reader or valid buffer
                     * @throws {$protobuf.util.ProtocolError} If required fields are missing
                     */
                    static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.TransferChunk.Row & covey.peer.v1.TransferChunk.Row.$Shape;
                }

                namespace Row {

                    /** Properties of a Row. */
                    interface $Properties {

                        /** Row key */
                        key?: (Uint8Array|null);

                        /** Row value */
                        value?: (Uint8Array|null);

                        /** Unknown fields preserved while decoding when enabled */
                        $unknowns?: Uint8Array[];
                    }

                    /** Shape of a Row. */
                    type $Shape = covey.peer.v1.TransferChunk.Row.$Properties;
                }
            }

            /**
             * Properties of a ScrubRequest.
             * @deprecated Use covey.peer.v1.ScrubRequest.$Properties instead.
             */
            interface IScrubRequest extends covey.peer.v1.ScrubRequest.$Properties {
            }

            /** Represents a ScrubRequest. */
            class ScrubRequest {

                /**
                 * Constructs a new ScrubRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.ScrubRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ScrubRequest partition. */
                partition: number;

                /** ScrubRequest epoch. */
                epoch: number;

                /** ScrubRequest scrubId. */
                scrubId: number;

                /** ScrubRequest appliedIndex. */
                appliedIndex: number;

                /**
                 * Creates a new ScrubRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ScrubRequest instance
                 */
                static create(properties: covey.peer.v1.ScrubRequest.$Shape): covey.peer.v1.ScrubRequest & covey.peer.v1.ScrubRequest.$Shape;
                static create(properties?: covey.peer.v1.ScrubRequest.$Properties): covey.peer.v1.ScrubRequest;

                /**
                 * Encodes the specified ScrubRequest message. Does not implicitly {@link covey.peer.v1.ScrubRequest.verify|verify} messages.
                 * @param message ScrubRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.ScrubRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ScrubRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.ScrubRequest & covey.peer.v1.ScrubRequest.$Shape} ScrubRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.ScrubRequest & covey.peer.v1.ScrubRequest.$Shape;
            }

            namespace ScrubRequest {

                /** Properties of a ScrubRequest. */
                interface $Properties {

                    /** ScrubRequest partition */
                    partition?: (number|null);

                    /** ScrubRequest epoch */
                    epoch?: (number|null);

                    /** ScrubRequest scrubId */
                    scrubId?: (number|null);

                    /** ScrubRequest appliedIndex */
                    appliedIndex?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ScrubRequest. */
                type $Shape = covey.peer.v1.ScrubRequest.$Properties;
            }

            /**
             * Properties of a ScrubReply.
             * @deprecated Use covey.peer.v1.ScrubReply.$Properties instead.
             */
            interface IScrubReply extends covey.peer.v1.ScrubReply.$Properties {
            }

            /** Represents a ScrubReply. */
            class ScrubReply {

                /**
                 * Constructs a new ScrubReply.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.ScrubReply.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ScrubReply partition. */
                partition: number;

                /** ScrubReply epoch. */
                epoch: number;

                /** ScrubReply scrubId. */
                scrubId: number;

                /** ScrubReply appliedIndex. */
                appliedIndex: number;

                /** 1,024 leaves of 8 bytes each. Empty if the sender has no tree at the requested index. */
                tree: Uint8Array;

                /** ScrubReply rowCount. */
                rowCount: number;

                /**
                 * Creates a new ScrubReply instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ScrubReply instance
                 */
                static create(properties: covey.peer.v1.ScrubReply.$Shape): covey.peer.v1.ScrubReply & covey.peer.v1.ScrubReply.$Shape;
                static create(properties?: covey.peer.v1.ScrubReply.$Properties): covey.peer.v1.ScrubReply;

                /**
                 * Encodes the specified ScrubReply message. Does not implicitly {@link covey.peer.v1.ScrubReply.verify|verify} messages.
                 * @param message ScrubReply message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.ScrubReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ScrubReply message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.ScrubReply & covey.peer.v1.ScrubReply.$Shape} ScrubReply
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.ScrubReply & covey.peer.v1.ScrubReply.$Shape;
            }

            namespace ScrubReply {

                /** Properties of a ScrubReply. */
                interface $Properties {

                    /** ScrubReply partition */
                    partition?: (number|null);

                    /** ScrubReply epoch */
                    epoch?: (number|null);

                    /** ScrubReply scrubId */
                    scrubId?: (number|null);

                    /** ScrubReply appliedIndex */
                    appliedIndex?: (number|null);

                    /** 1,024 leaves of 8 bytes each. Empty if the sender has no tree at the requested index. */
                    tree?: (Uint8Array|null);

                    /** ScrubReply rowCount */
                    rowCount?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ScrubReply. */
                type $Shape = covey.peer.v1.ScrubReply.$Properties;
            }

            /**
             * Properties of a ScrubRowsRequest.
             * @deprecated Use covey.peer.v1.ScrubRowsRequest.$Properties instead.
             */
            interface IScrubRowsRequest extends covey.peer.v1.ScrubRowsRequest.$Properties {
            }

            /** Represents a ScrubRowsRequest. */
            class ScrubRowsRequest {

                /**
                 * Constructs a new ScrubRowsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.ScrubRowsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ScrubRowsRequest partition. */
                partition: number;

                /** ScrubRowsRequest epoch. */
                epoch: number;

                /** ScrubRowsRequest scrubId. */
                scrubId: number;

                /** If absent, starts at the first key. */
                afterKey?: (Uint8Array|null);

                /** Bitmap of leaves. Leaf 0 is the lowest bit of the first byte. */
                leaves: Uint8Array;

                /**
                 * Creates a new ScrubRowsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ScrubRowsRequest instance
                 */
                static create(properties: covey.peer.v1.ScrubRowsRequest.$Shape): covey.peer.v1.ScrubRowsRequest & covey.peer.v1.ScrubRowsRequest.$Shape;
                static create(properties?: covey.peer.v1.ScrubRowsRequest.$Properties): covey.peer.v1.ScrubRowsRequest;

                /**
                 * Encodes the specified ScrubRowsRequest message. Does not implicitly {@link covey.peer.v1.ScrubRowsRequest.verify|verify} messages.
                 * @param message ScrubRowsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.ScrubRowsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ScrubRowsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.ScrubRowsRequest & covey.peer.v1.ScrubRowsRequest.$Shape} ScrubRowsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.ScrubRowsRequest & covey.peer.v1.ScrubRowsRequest.$Shape;
            }

            namespace ScrubRowsRequest {

                /** Properties of a ScrubRowsRequest. */
                interface $Properties {

                    /** ScrubRowsRequest partition */
                    partition?: (number|null);

                    /** ScrubRowsRequest epoch */
                    epoch?: (number|null);

                    /** ScrubRowsRequest scrubId */
                    scrubId?: (number|null);

                    /** If absent, starts at the first key. */
                    afterKey?: (Uint8Array|null);

                    /** Bitmap of leaves. Leaf 0 is the lowest bit of the first byte. */
                    leaves?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ScrubRowsRequest. */
                type $Shape = covey.peer.v1.ScrubRowsRequest.$Properties;
            }

            /**
             * Properties of a ScrubRows.
             * @deprecated Use covey.peer.v1.ScrubRows.$Properties instead.
             */
            interface IScrubRows extends covey.peer.v1.ScrubRows.$Properties {
            }

            /** Represents a ScrubRows. */
            class ScrubRows {

                /**
                 * Constructs a new ScrubRows.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.ScrubRows.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ScrubRows partition. */
                partition: number;

                /** ScrubRows epoch. */
                epoch: number;

                /** ScrubRows scrubId. */
                scrubId: number;

                /** ScrubRows afterKey. */
                afterKey?: (Uint8Array|null);

                /** ScrubRows rows. */
                rows: covey.peer.v1.TransferChunk.Row.$Properties[];

                /** ScrubRows last. */
                last: boolean;

                /** ScrubRows refused. */
                refused: boolean;

                /**
                 * Creates a new ScrubRows instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ScrubRows instance
                 */
                static create(properties: covey.peer.v1.ScrubRows.$Shape): covey.peer.v1.ScrubRows & covey.peer.v1.ScrubRows.$Shape;
                static create(properties?: covey.peer.v1.ScrubRows.$Properties): covey.peer.v1.ScrubRows;

                /**
                 * Encodes the specified ScrubRows message. Does not implicitly {@link covey.peer.v1.ScrubRows.verify|verify} messages.
                 * @param message ScrubRows message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.ScrubRows.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ScrubRows message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.ScrubRows & covey.peer.v1.ScrubRows.$Shape} ScrubRows
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.ScrubRows & covey.peer.v1.ScrubRows.$Shape;
            }

            namespace ScrubRows {

                /** Properties of a ScrubRows. */
                interface $Properties {

                    /** ScrubRows partition */
                    partition?: (number|null);

                    /** ScrubRows epoch */
                    epoch?: (number|null);

                    /** ScrubRows scrubId */
                    scrubId?: (number|null);

                    /** ScrubRows afterKey */
                    afterKey?: (Uint8Array|null);

                    /** ScrubRows rows */
                    rows?: (covey.peer.v1.TransferChunk.Row.$Properties[]|null);

                    /** ScrubRows last */
                    last?: (boolean|null);

                    /** ScrubRows refused */
                    refused?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ScrubRows. */
                type $Shape = covey.peer.v1.ScrubRows.$Properties;
            }

            /**
             * Properties of a ScrubHeal.
             * @deprecated Use covey.peer.v1.ScrubHeal.$Properties instead.
             */
            interface IScrubHeal extends covey.peer.v1.ScrubHeal.$Properties {
            }

            /** Represents a ScrubHeal. */
            class ScrubHeal {

                /**
                 * Constructs a new ScrubHeal.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.ScrubHeal.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ScrubHeal partition. */
                partition: number;

                /** ScrubHeal epoch. */
                epoch: number;

                /** ScrubHeal scrubId. */
                scrubId: number;

                /** An empty value means that the row must be deleted. */
                rows: covey.peer.v1.TransferChunk.Row.$Properties[];

                /** ScrubHeal last. */
                last: boolean;

                /** ScrubHeal quarantine. */
                quarantine: boolean;

                /**
                 * Creates a new ScrubHeal instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ScrubHeal instance
                 */
                static create(properties: covey.peer.v1.ScrubHeal.$Shape): covey.peer.v1.ScrubHeal & covey.peer.v1.ScrubHeal.$Shape;
                static create(properties?: covey.peer.v1.ScrubHeal.$Properties): covey.peer.v1.ScrubHeal;

                /**
                 * Encodes the specified ScrubHeal message. Does not implicitly {@link covey.peer.v1.ScrubHeal.verify|verify} messages.
                 * @param message ScrubHeal message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.ScrubHeal.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ScrubHeal message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.ScrubHeal & covey.peer.v1.ScrubHeal.$Shape} ScrubHeal
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.ScrubHeal & covey.peer.v1.ScrubHeal.$Shape;
            }

            namespace ScrubHeal {

                /** Properties of a ScrubHeal. */
                interface $Properties {

                    /** ScrubHeal partition */
                    partition?: (number|null);

                    /** ScrubHeal epoch */
                    epoch?: (number|null);

                    /** ScrubHeal scrubId */
                    scrubId?: (number|null);

                    /** An empty value means that the row must be deleted. */
                    rows?: (covey.peer.v1.TransferChunk.Row.$Properties[]|null);

                    /** ScrubHeal last */
                    last?: (boolean|null);

                    /** ScrubHeal quarantine */
                    quarantine?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ScrubHeal. */
                type $Shape = covey.peer.v1.ScrubHeal.$Properties;
            }

            /**
             * Properties of a QuorumRead.
             * @deprecated Use covey.peer.v1.QuorumRead.$Properties instead.
             */
            interface IQuorumRead extends covey.peer.v1.QuorumRead.$Properties {
            }

            /** Represents a QuorumRead. */
            class QuorumRead {

                /**
                 * Constructs a new QuorumRead.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.QuorumRead.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** QuorumRead partition. */
                partition: number;

                /** QuorumRead epoch. */
                epoch: number;

                /** QuorumRead requestId. */
                requestId: number;

                /** QuorumRead payload. */
                payload: Uint8Array;

                /**
                 * Creates a new QuorumRead instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns QuorumRead instance
                 */
                static create(properties: covey.peer.v1.QuorumRead.$Shape): covey.peer.v1.QuorumRead & covey.peer.v1.QuorumRead.$Shape;
                static create(properties?: covey.peer.v1.QuorumRead.$Properties): covey.peer.v1.QuorumRead;

                /**
                 * Encodes the specified QuorumRead message. Does not implicitly {@link covey.peer.v1.QuorumRead.verify|verify} messages.
                 * @param message QuorumRead message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.QuorumRead.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a QuorumRead message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.QuorumRead & covey.peer.v1.QuorumRead.$Shape} QuorumRead
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.QuorumRead & covey.peer.v1.QuorumRead.$Shape;
            }

            namespace QuorumRead {

                /** Properties of a QuorumRead. */
                interface $Properties {

                    /** QuorumRead partition */
                    partition?: (number|null);

                    /** QuorumRead epoch */
                    epoch?: (number|null);

                    /** QuorumRead requestId */
                    requestId?: (number|null);

                    /** QuorumRead payload */
                    payload?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a QuorumRead. */
                type $Shape = covey.peer.v1.QuorumRead.$Properties;
            }

            /**
             * Properties of a QuorumReadReply.
             * @deprecated Use covey.peer.v1.QuorumReadReply.$Properties instead.
             */
            interface IQuorumReadReply extends covey.peer.v1.QuorumReadReply.$Properties {
            }

            /** Represents a QuorumReadReply. */
            class QuorumReadReply {

                /**
                 * Constructs a new QuorumReadReply.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.QuorumReadReply.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** QuorumReadReply partition. */
                partition: number;

                /** QuorumReadReply epoch. */
                epoch: number;

                /** QuorumReadReply requestId. */
                requestId: number;

                /** QuorumReadReply appliedIndex. */
                appliedIndex: number;

                /** QuorumReadReply lastIndex. */
                lastIndex: number;

                /** QuorumReadReply result. */
                result: Uint8Array;

                /**
                 * Creates a new QuorumReadReply instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns QuorumReadReply instance
                 */
                static create(properties: covey.peer.v1.QuorumReadReply.$Shape): covey.peer.v1.QuorumReadReply & covey.peer.v1.QuorumReadReply.$Shape;
                static create(properties?: covey.peer.v1.QuorumReadReply.$Properties): covey.peer.v1.QuorumReadReply;

                /**
                 * Encodes the specified QuorumReadReply message. Does not implicitly {@link covey.peer.v1.QuorumReadReply.verify|verify} messages.
                 * @param message QuorumReadReply message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.QuorumReadReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a QuorumReadReply message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.QuorumReadReply & covey.peer.v1.QuorumReadReply.$Shape} QuorumReadReply
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.QuorumReadReply & covey.peer.v1.QuorumReadReply.$Shape;
            }

            namespace QuorumReadReply {

                /** Properties of a QuorumReadReply. */
                interface $Properties {

                    /** QuorumReadReply partition */
                    partition?: (number|null);

                    /** QuorumReadReply epoch */
                    epoch?: (number|null);

                    /** QuorumReadReply requestId */
                    requestId?: (number|null);

                    /** QuorumReadReply appliedIndex */
                    appliedIndex?: (number|null);

                    /** QuorumReadReply lastIndex */
                    lastIndex?: (number|null);

                    /** QuorumReadReply result */
                    result?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a QuorumReadReply. */
                type $Shape = covey.peer.v1.QuorumReadReply.$Properties;
            }

            /**
             * Properties of a HintRequest.
             * @deprecated Use covey.peer.v1.HintRequest.$Properties instead.
             */
            interface IHintRequest extends covey.peer.v1.HintRequest.$Properties {
            }

            /** Represents a HintRequest. */
            class HintRequest {

                /**
                 * Constructs a new HintRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.HintRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** HintRequest partition. */
                partition: number;

                /** HintRequest epoch. */
                epoch: number;

                /** HintRequest fromIndex. */
                fromIndex: number;

                /** The node whose replica is unavailable. */
                target: string;

                /**
                 * Creates a new HintRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns HintRequest instance
                 */
                static create(properties: covey.peer.v1.HintRequest.$Shape): covey.peer.v1.HintRequest & covey.peer.v1.HintRequest.$Shape;
                static create(properties?: covey.peer.v1.HintRequest.$Properties): covey.peer.v1.HintRequest;

                /**
                 * Encodes the specified HintRequest message. Does not implicitly {@link covey.peer.v1.HintRequest.verify|verify} messages.
                 * @param message HintRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.HintRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a HintRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.HintRequest & covey.peer.v1.HintRequest.$Shape} HintRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.HintRequest & covey.peer.v1.HintRequest.$Shape;
            }

            namespace HintRequest {

                /** Properties of a HintRequest. */
                interface $Properties {

                    /** HintRequest partition */
                    partition?: (number|null);

                    /** HintRequest epoch */
                    epoch?: (number|null);

                    /** HintRequest fromIndex */
                    fromIndex?: (number|null);

                    /** The node whose replica is unavailable. */
                    target?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a HintRequest. */
                type $Shape = covey.peer.v1.HintRequest.$Properties;
            }

            /**
             * Properties of a Hints.
             * @deprecated Use covey.peer.v1.Hints.$Properties instead.
             */
            interface IHints extends covey.peer.v1.Hints.$Properties {
            }

            /** Represents a Hints. */
            class Hints {

                /**
                 * Constructs a new Hints.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Hints.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Hints partition. */
                partition: number;

                /** Hints epoch. */
                epoch: number;

                /** The first entry always includes its ballot. */
                entries: covey.peer.v1.LogEntry.$Properties[];

                /** Hints commitIndex. */
                commitIndex: number;

                /** Hints fromIndex. */
                fromIndex: number;

                /** Hints target. */
                target: string;

                /**
                 * Creates a new Hints instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Hints instance
                 */
                static create(properties: covey.peer.v1.Hints.$Shape): covey.peer.v1.Hints & covey.peer.v1.Hints.$Shape;
                static create(properties?: covey.peer.v1.Hints.$Properties): covey.peer.v1.Hints;

                /**
                 * Encodes the specified Hints message. Does not implicitly {@link covey.peer.v1.Hints.verify|verify} messages.
                 * @param message Hints message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Hints.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Hints message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Hints & covey.peer.v1.Hints.$Shape} Hints
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Hints & covey.peer.v1.Hints.$Shape;
            }

            namespace Hints {

                /** Properties of a Hints. */
                interface $Properties {

                    /** Hints partition */
                    partition?: (number|null);

                    /** Hints epoch */
                    epoch?: (number|null);

                    /** The first entry always includes its ballot. */
                    entries?: (covey.peer.v1.LogEntry.$Properties[]|null);

                    /** Hints commitIndex */
                    commitIndex?: (number|null);

                    /** Hints fromIndex */
                    fromIndex?: (number|null);

                    /** Hints target */
                    target?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Hints. */
                type $Shape = covey.peer.v1.Hints.$Properties;
            }

            /**
             * Properties of a HintOffer.
             * @deprecated Use covey.peer.v1.HintOffer.$Properties instead.
             */
            interface IHintOffer extends covey.peer.v1.HintOffer.$Properties {
            }

            /** Represents a HintOffer. */
            class HintOffer {

                /**
                 * Constructs a new HintOffer.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.HintOffer.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** HintOffer partition. */
                partition: number;

                /** HintOffer epoch. */
                epoch: number;

                /** HintOffer fromIndex. */
                fromIndex: number;

                /** HintOffer lastIndex. */
                lastIndex: number;

                /**
                 * Creates a new HintOffer instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns HintOffer instance
                 */
                static create(properties: covey.peer.v1.HintOffer.$Shape): covey.peer.v1.HintOffer & covey.peer.v1.HintOffer.$Shape;
                static create(properties?: covey.peer.v1.HintOffer.$Properties): covey.peer.v1.HintOffer;

                /**
                 * Encodes the specified HintOffer message. Does not implicitly {@link covey.peer.v1.HintOffer.verify|verify} messages.
                 * @param message HintOffer message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.HintOffer.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a HintOffer message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.HintOffer & covey.peer.v1.HintOffer.$Shape} HintOffer
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.HintOffer & covey.peer.v1.HintOffer.$Shape;
            }

            namespace HintOffer {

                /** Properties of a HintOffer. */
                interface $Properties {

                    /** HintOffer partition */
                    partition?: (number|null);

                    /** HintOffer epoch */
                    epoch?: (number|null);

                    /** HintOffer fromIndex */
                    fromIndex?: (number|null);

                    /** HintOffer lastIndex */
                    lastIndex?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a HintOffer. */
                type $Shape = covey.peer.v1.HintOffer.$Properties;
            }

            /**
             * Properties of a Digest.
             * @deprecated Use covey.peer.v1.Digest.$Properties instead.
             */
            interface IDigest extends covey.peer.v1.Digest.$Properties {
            }

            /** Represents a Digest. */
            class Digest {

                /**
                 * Constructs a new Digest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Digest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Digest partitions. */
                partitions: covey.peer.v1.Digest.Position.$Properties[];

                /** The sender's wall clock, in milliseconds since the Unix epoch. */
                wallMs: number;

                /**
                 * Creates a new Digest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Digest instance
                 */
                static create(properties: covey.peer.v1.Digest.$Shape): covey.peer.v1.Digest & covey.peer.v1.Digest.$Shape;
                static create(properties?: covey.peer.v1.Digest.$Properties): covey.peer.v1.Digest;

                /**
                 * Encodes the specified Digest message. Does not implicitly {@link covey.peer.v1.Digest.verify|verify} messages.
                 * @param message Digest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Digest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Digest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Digest & covey.peer.v1.Digest.$Shape} Digest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Digest & covey.peer.v1.Digest.$Shape;
            }

            namespace Digest {

                /** Properties of a Digest. */
                interface $Properties {

                    /** Digest partitions */
                    partitions?: (covey.peer.v1.Digest.Position.$Properties[]|null);

                    /** The sender's wall clock, in milliseconds since the Unix epoch. */
                    wallMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Digest. */
                type $Shape = covey.peer.v1.Digest.$Properties;

                /**
                 * Properties of a Position.
                 * @deprecated Use covey.peer.v1.Digest.Position.$Properties instead.
                 */
                interface IPosition extends covey.peer.v1.Digest.Position.$Properties {
                }

                /** Represents a Position. */
                class Position {

                    /**
                     * Constructs a new Position.
                     * @param [properties] Properties to set
                     */
                    constructor(properties?: covey.peer.v1.Digest.Position.$Properties);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];

                    /** Position partition. */
                    partition: number;

                    /** Position epoch. */
                    epoch: number;

                    /** Position commitIndex. */
                    commitIndex: number;

                    /** Position appliedIndex. */
                    appliedIndex: number;

                    /** The ballot of the entry at commit_index. */
                    commitBallot?: (covey.peer.v1.Ballot.$Properties|null);

                    /**
                     * Creates a new Position instance using the specified properties.
                     * @param [properties] Properties to set
                     * @returns Position instance
                     */
                    static create(properties: covey.peer.v1.Digest.Position.$Shape): covey.peer.v1.Digest.Position & covey.peer.v1.Digest.Position.$Shape;
                    static create(properties?: covey.peer.v1.Digest.Position.$Properties): covey.peer.v1.Digest.Position;

                    /**
                     * Encodes the specified Position message. Does not implicitly {@link covey.peer.v1.Digest.Position.verify|verify} messages.
                     * @param message Position message or plain object to encode
                     * @param [writer] Writer to encode to
                     * @returns Writer
                     */
                    static encode(message: covey.peer.v1.Digest.Position.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                    /**
                     * Decodes a Position message from the specified reader or buffer.
                     * @param reader Reader or buffer to decode from
                     * @param [length] Message length if known beforehand
                     * @returns {covey.peer.v1.Digest.Position & covey.peer.v1.Digest.Position.$Shape} Position
                     * @throws {Error} If the payload is not a reader or valid buffer
                     * @throws {$protobuf.util.ProtocolError} If required fields are missing
                     */
                    static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Digest.Position & covey.peer.v1.Digest.Position.$Shape;
                }

                namespace Position {

                    /** Properties of a Position. */
                    interface $Properties {

                        /** Position partition */
                        partition?: (number|null);

                        /** Position epoch */
                        epoch?: (number|null);

                        /** Position commitIndex */
                        commitIndex?: (number|null);

                        /** Position appliedIndex */
                        appliedIndex?: (number|null);

                        /** The ballot of the entry at commit_index. */
                        commitBallot?: (covey.peer.v1.Ballot.$Properties|null);

                        /** Unknown fields preserved while decoding when enabled */
                        $unknowns?: Uint8Array[];
                    }

                    /** Shape of a Position. */
                    type $Shape = covey.peer.v1.Digest.Position.$Properties;
                }
            }

            /**
             * Properties of a Forward.
             * @deprecated Use covey.peer.v1.Forward.$Properties instead.
             */
            interface IForward extends covey.peer.v1.Forward.$Properties {
            }

            /** Represents a Forward. */
            class Forward {

                /**
                 * Constructs a new Forward.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Forward.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Forward requestId. */
                requestId: number;

                /** Forward partition. */
                partition: number;

                /** Forward operation. */
                operation: covey.peer.v1.Forward.Operation;

                /** Forward consistency. */
                consistency: covey.peer.v1.Forward.Consistency;

                /** Forward payload. */
                payload: Uint8Array;

                /** Empty if the request has no operation id. */
                operationId: string;

                /** Time left until the request's deadline at send time, rounded up. */
                timeoutMs: number;

                /** Forward hopsLeft. */
                hopsLeft: number;

                /** An earlier attempt at the same operation may still be in flight. */
                retry: boolean;

                /** How long the client may have been retrying the operation at send time, rounded up. */
                ageMs: number;

                /** An eventual read must reflect all entries up to this index. */
                afterIndex: number;

                /** An id and a W3C traceparent. Empty if the request is not traced. */
                trace: string;

                /**
                 * Creates a new Forward instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Forward instance
                 */
                static create(properties: covey.peer.v1.Forward.$Shape): covey.peer.v1.Forward & covey.peer.v1.Forward.$Shape;
                static create(properties?: covey.peer.v1.Forward.$Properties): covey.peer.v1.Forward;

                /**
                 * Encodes the specified Forward message. Does not implicitly {@link covey.peer.v1.Forward.verify|verify} messages.
                 * @param message Forward message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Forward.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Forward message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Forward & covey.peer.v1.Forward.$Shape} Forward
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Forward & covey.peer.v1.Forward.$Shape;
            }

            namespace Forward {

                /** Properties of a Forward. */
                interface $Properties {

                    /** Forward requestId */
                    requestId?: (number|null);

                    /** Forward partition */
                    partition?: (number|null);

                    /** Forward operation */
                    operation?: (covey.peer.v1.Forward.Operation|null);

                    /** Forward consistency */
                    consistency?: (covey.peer.v1.Forward.Consistency|null);

                    /** Forward payload */
                    payload?: (Uint8Array|null);

                    /** Empty if the request has no operation id. */
                    operationId?: (string|null);

                    /** Time left until the request's deadline at send time, rounded up. */
                    timeoutMs?: (number|null);

                    /** Forward hopsLeft */
                    hopsLeft?: (number|null);

                    /** An earlier attempt at the same operation may still be in flight. */
                    retry?: (boolean|null);

                    /** How long the client may have been retrying the operation at send time, rounded up. */
                    ageMs?: (number|null);

                    /** An eventual read must reflect all entries up to this index. */
                    afterIndex?: (number|null);

                    /** An id and a W3C traceparent. Empty if the request is not traced. */
                    trace?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Forward. */
                type $Shape = covey.peer.v1.Forward.$Properties;

                /** Operation enum. */
                enum Operation {

                    /** OPERATION_UNSPECIFIED value */
                    OPERATION_UNSPECIFIED = 0,

                    /** WRITE value */
                    WRITE = 1,

                    /** READ value */
                    READ = 2
                }

                /** Consistency enum. */
                enum Consistency {

                    /** CONSISTENCY_UNSPECIFIED value */
                    CONSISTENCY_UNSPECIFIED = 0,

                    /** STRONG value */
                    STRONG = 1,

                    /** EVENTUAL value */
                    EVENTUAL = 2
                }
            }

            /**
             * Properties of a ForwardReply.
             * @deprecated Use covey.peer.v1.ForwardReply.$Properties instead.
             */
            interface IForwardReply extends covey.peer.v1.ForwardReply.$Properties {
            }

            /** Represents a ForwardReply. */
            class ForwardReply {

                /**
                 * Constructs a new ForwardReply.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.ForwardReply.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ForwardReply requestId. */
                requestId: number;

                /** ForwardReply partition. */
                partition: number;

                /** ForwardReply result. */
                result?: (Uint8Array|null);

                /** ForwardReply error. */
                error?: (covey.peer.v1.ForwardReply.Failure.$Properties|null);

                /** Empty if the leader is unknown. */
                leader: string;

                /** The log index of a write's entry. */
                index: number;

                /**
                 * Creates a new ForwardReply instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ForwardReply instance
                 */
                static create(properties: covey.peer.v1.ForwardReply.$Shape): covey.peer.v1.ForwardReply & covey.peer.v1.ForwardReply.$Shape;
                static create(properties?: covey.peer.v1.ForwardReply.$Properties): covey.peer.v1.ForwardReply;

                /**
                 * Encodes the specified ForwardReply message. Does not implicitly {@link covey.peer.v1.ForwardReply.verify|verify} messages.
                 * @param message ForwardReply message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.ForwardReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ForwardReply message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.ForwardReply & covey.peer.v1.ForwardReply.$Shape} ForwardReply
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.ForwardReply & covey.peer.v1.ForwardReply.$Shape;
            }

            namespace ForwardReply {

                /** Properties of a ForwardReply. */
                interface $Properties {

                    /** ForwardReply requestId */
                    requestId?: (number|null);

                    /** ForwardReply partition */
                    partition?: (number|null);

                    /** ForwardReply result */
                    result?: (Uint8Array|null);

                    /** ForwardReply error */
                    error?: (covey.peer.v1.ForwardReply.Failure.$Properties|null);

                    /** Empty if the leader is unknown. */
                    leader?: (string|null);

                    /** The log index of a write's entry. */
                    index?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ForwardReply. */
                type $Shape = covey.peer.v1.ForwardReply.$Properties;

                /**
                 * Properties of a Failure.
                 * @deprecated Use covey.peer.v1.ForwardReply.Failure.$Properties instead.
                 */
                interface IFailure extends covey.peer.v1.ForwardReply.Failure.$Properties {
                }

                /** Represents a Failure. */
                class Failure {

                    /**
                     * Constructs a new Failure.
                     * @param [properties] Properties to set
                     */
                    constructor(properties?: covey.peer.v1.ForwardReply.Failure.$Properties);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];

                    /** A stable error code from core/errors.ts. An unknown one is read as InternalServerError. */
                    code: string;

                    /** Failure message. */
                    message: string;

                    /** Failure outcome. */
                    outcome: covey.peer.v1.ForwardReply.Failure.Outcome;

                    /** Failure retryable. */
                    retryable: boolean;

                    /**
                     * Creates a new Failure instance using the specified properties.
                     * @param [properties] Properties to set
                     * @returns Failure instance
                     */
                    static create(properties: covey.peer.v1.ForwardReply.Failure.$Shape): covey.peer.v1.ForwardReply.Failure & covey.peer.v1.ForwardReply.Failure.$Shape;
                    static create(properties?: covey.peer.v1.ForwardReply.Failure.$Properties): covey.peer.v1.ForwardReply.Failure;

                    /**
                     * Encodes the specified Failure message. Does not implicitly {@link covey.peer.v1.ForwardReply.Failure.verify|verify} messages.
                     * @param message Failure message or plain object to encode
                     * @param [writer] Writer to encode to
                     * @returns Writer
                     */
                    static encode(message: covey.peer.v1.ForwardReply.Failure.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                    /**
                     * Decodes a Failure message from the specified reader or buffer.
                     * @param reader Reader or buffer to decode from
                     * @param [length] Message length if known beforehand
                     * @returns {covey.peer.v1.ForwardReply.Failure & covey.peer.v1.ForwardReply.Failure.$Shape} Failure
                     * @throws {Error} If the payload is not a reader or valid buffer
                     * @throws {$protobuf.util.ProtocolError} If required fields are missing
                     */
                    static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.ForwardReply.Failure & covey.peer.v1.ForwardReply.Failure.$Shape;
                }

                namespace Failure {

                    /** Properties of a Failure. */
                    interface $Properties {

                        /** A stable error code from core/errors.ts. An unknown one is read as InternalServerError. */
                        code?: (string|null);

                        /** Failure message */
                        message?: (string|null);

                        /** Failure outcome */
                        outcome?: (covey.peer.v1.ForwardReply.Failure.Outcome|null);

                        /** Failure retryable */
                        retryable?: (boolean|null);

                        /** Unknown fields preserved while decoding when enabled */
                        $unknowns?: Uint8Array[];
                    }

                    /** Shape of a Failure. */
                    type $Shape = covey.peer.v1.ForwardReply.Failure.$Properties;

                    /** Outcome enum. */
                    enum Outcome {

                        /** OUTCOME_UNSPECIFIED value */
                        OUTCOME_UNSPECIFIED = 0,

                        /** NONE value */
                        NONE = 1,

                        /** UNKNOWN value */
                        UNKNOWN = 2
                    }
                }
            }

            /**
             * Properties of a Control.
             * @deprecated Use covey.peer.v1.Control.$Properties instead.
             */
            interface IControl extends covey.peer.v1.Control.$Properties {
            }

            /** Carries topology and bootstrap documents. The topic's handler decodes the bytes. */
            class Control {

                /**
                 * Constructs a new Control.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: covey.peer.v1.Control.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Control topic. */
                topic: string;

                /** Control bytes. */
                bytes: Uint8Array;

                /**
                 * Creates a new Control instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Control instance
                 */
                static create(properties: covey.peer.v1.Control.$Shape): covey.peer.v1.Control & covey.peer.v1.Control.$Shape;
                static create(properties?: covey.peer.v1.Control.$Properties): covey.peer.v1.Control;

                /**
                 * Encodes the specified Control message. Does not implicitly {@link covey.peer.v1.Control.verify|verify} messages.
                 * @param message Control message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: covey.peer.v1.Control.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Control message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {covey.peer.v1.Control & covey.peer.v1.Control.$Shape} Control
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): covey.peer.v1.Control & covey.peer.v1.Control.$Shape;
            }

            namespace Control {

                /** Properties of a Control. */
                interface $Properties {

                    /** Control topic */
                    topic?: (string|null);

                    /** Control bytes */
                    bytes?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Control. */
                type $Shape = covey.peer.v1.Control.$Properties;
            }
        }
    }
}

/**
 * Decides which shards a FollowStream call reads, from where, and when. A split closes a shard and opens two children
 * (L12), which wait for their parent, so that each item's changes stay in order. It does no I/O.
 */
import type { covey } from "../../proto/generated/covey.js";

/** A shard as DescribeStream lists it. */
export interface ListedShard {
  readonly ShardId: string;
  readonly ParentShardId?: string;
  readonly SequenceNumberRange?: { readonly EndingSequenceNumber?: string };
}

export interface ShardStart {
  readonly shardId: string;
  readonly position: string | undefined;
  /** Without a position, whether to skip the records that the shard already has. */
  readonly fromLatest: boolean;
}

export class ShardQueue {
  /** True at first, and whenever a finished shard may have children that were not listed yet. */
  needsListing = true;
  readonly #positions = new Map<string, string>();
  /** Empty if the call follows all shards. */
  readonly #wanted: ReadonlySet<string>;
  readonly #fromLatest: boolean;
  /** For each known shard: itself if it is followed, or else its nearest ancestor that is. */
  readonly #nearestFollowed = new Map<string, string | undefined>();
  /** The shards that have not started, each with the ancestor that must be finished first. */
  readonly #waiting = new Map<string, string | undefined>();
  readonly #finished = new Set<string>();
  /** The shards that were closed when they were listed. Their children were in the same listing. */
  readonly #listedAsClosed = new Set<string>();

  constructor({ positions, shardIds, fromLatest }: covey.v1.FollowStreamRequest.$Properties) {
    for (const { shardId, position } of positions ?? [])
      if (position) this.#positions.set(shardId!, position);
    this.#wanted = new Set(shardIds);
    this.#fromLatest = fromLatest === true;
  }

  /** Returns the shards that the request needs and the listing lacks: those it names, and parents that it was reading. */
  unlisted(listed: readonly ListedShard[]): string[] {
    const ids = new Set(listed.map(({ ShardId }) => ShardId));
    const begun = listed
      .flatMap(({ ParentShardId }) => ParentShardId ?? [])
      .filter((id) => this.#positions.has(id));
    return [...(this.#wanted.size > 0 ? this.#wanted : new Set(begun))].filter((id) => !ids.has(id));
  }

  /** Queues the new shards of a listing, and the `unlisted` ones. */
  add(listed: readonly ListedShard[]): void {
    this.needsListing = false;
    // The id of a parent sorts before those of its children.
    const shards = [...listed, ...this.unlisted(listed).map((ShardId): ListedShard => ({ ShardId }))].sort(
      (a, b) => (a.ShardId < b.ShardId ? -1 : 1),
    );
    const parents = new Set(shards.map(({ ParentShardId }) => ParentShardId));
    /** The ancestors of shards that have a position. The client is past them. */
    const passed = new Set<string | undefined>();
    for (const { ShardId: id, ParentShardId } of shards.toReversed())
      if (this.#positions.has(id) || passed.has(id)) passed.add(ParentShardId);

    for (const { ShardId: id, ParentShardId = "", SequenceNumberRange } of shards) {
      if (SequenceNumberRange?.EndingSequenceNumber !== undefined) this.#listedAsClosed.add(id);
      if (this.#nearestFollowed.has(id)) continue;
      const ancestor = this.#nearestFollowed.get(ParentShardId);
      const hasSplit = this.#listedAsClosed.has(id) && parents.has(id);
      const isHistory = passed.has(id) || (this.#fromLatest && ancestor === undefined && hasSplit);
      const isFollowed = this.#wanted.size > 0 ? this.#wanted.has(id) : this.#positions.has(id) || !isHistory;
      this.#nearestFollowed.set(id, isFollowed ? id : ancestor);
      if (isFollowed) this.#waiting.set(id, ancestor);
    }
  }

  /** Removes and returns the shards that need not wait any longer. */
  takeReady(): ShardStart[] {
    const ready = [...this.#waiting].filter(
      ([, ancestor]) => ancestor === undefined || this.#finished.has(ancestor),
    );
    for (const [shardId] of ready) this.#waiting.delete(shardId);
    return ready.map(([shardId, ancestor]) => ({
      shardId,
      position: this.#positions.get(shardId),
      fromLatest: this.#fromLatest && ancestor === undefined,
    }));
  }

  /** Records that the shard's last page has been sent. */
  finish(shardId: string): void {
    this.#finished.add(shardId);
    this.needsListing ||= this.#wanted.size === 0 && !this.#listedAsClosed.has(shardId);
  }
}

/** Lambda's calls for event source mappings and their tags. */
import type { OtherCall } from "./http-api.js";

const MAPPINGS = "/2015-03-31/event-source-mappings";
const TAGS = "/2017-03-31/tags";

export interface Mapping extends Readonly<Record<string, unknown>> {
  readonly UUID: string;
  readonly EventSourceMappingArn: string;
  readonly EventSourceArn: string;
  readonly FunctionArn: string;
  readonly State: string;
}

/** Its calls reject as `send` does. */
export class MappingsApi {
  readonly #send: (call: OtherCall) => Promise<object>;

  constructor(send: (call: OtherCall) => Promise<object>) {
    this.#send = send;
  }

  create(input: object): Promise<Mapping> {
    return this.#call("CreateEventSourceMapping", "POST", MAPPINGS, input);
  }

  /** Returns all mappings, or those of one stream. */
  async list(EventSourceArn?: string): Promise<Mapping[]> {
    const all: Mapping[] = [];
    let Marker: string | undefined;
    do {
      const query = new URLSearchParams({
        ...(EventSourceArn && { EventSourceArn }),
        ...(Marker && { Marker }),
      });
      const page = await this.#call<{ EventSourceMappings: Mapping[]; NextMarker?: string }>(
        "ListEventSourceMappings",
        "GET",
        `${MAPPINGS}?${query.toString()}`,
      );
      all.push(...page.EventSourceMappings);
      Marker = page.NextMarker;
    } while (Marker !== undefined);
    return all;
  }

  async update(id: string, input: object): Promise<void> {
    await this.#call("UpdateEventSourceMapping", "PUT", `${MAPPINGS}/${encodeURIComponent(id)}`, input);
  }

  async delete(id: string): Promise<void> {
    await this.#call("DeleteEventSourceMapping", "DELETE", `${MAPPINGS}/${encodeURIComponent(id)}`);
  }

  async tagsOf(arn: string): Promise<Record<string, string>> {
    return (await this.#call<{ Tags: Record<string, string> }>("ListTags", "GET", tagsPath(arn))).Tags;
  }

  async tag(arn: string, Tags: Readonly<Record<string, string>>): Promise<void> {
    await this.#call("TagResource", "POST", tagsPath(arn), { Tags });
  }

  async untag(arn: string, key: string): Promise<void> {
    await this.#call("UntagResource", "DELETE", `${tagsPath(arn)}?tagKeys=${encodeURIComponent(key)}`);
  }

  async #call<Output>(name: string, method: string, path: string, input?: object): Promise<Output> {
    return (await this.#send({ name, lambda: { method, path }, ...(input && { input }) })) as Output;
  }
}

function tagsPath(arn: string): string {
  return `${TAGS}/${encodeURIComponent(arn)}`;
}

/**
 * The tracing interface for the layers below `node`. Those layers open named spans, and `node` decides how to record
 * them. Most requests are not traced and pay only for an `undefined` check.
 */
export interface RequestTrace {
  /** Starts a span for one part of the work. */
  begin(part: string, attributes?: TraceAttributes): TracePart;
  /**
   * Trace context to send to another node, which passes it to `ContinueTrace`. At most 120 ASCII characters, with no
   * line breaks.
   */
  readonly text: string;
}

export interface TracePart extends RequestTrace {
  /** Ends the span. Call it once, and pass `problem` if the work failed. */
  end(problem?: string): void;
}

export type TraceAttributes = Readonly<Record<string, string | number>>;

/** Continues a trace started on another node. Returns undefined if tracing is off on this node. */
export type ContinueTrace = (text: string) => RequestTrace | undefined;

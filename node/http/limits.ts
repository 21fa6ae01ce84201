/** Limits of the DynamoDB endpoint. Each is documented under the setting of the same name. */
export interface HttpLimits {
  readonly requestBytesMax: number;
  readonly requestsInFlightMax: number;
  readonly requestTimeoutMs: number;
  readonly httpConnectionsMax: number;
  readonly httpHeadersTimeoutMs: number;
  readonly httpReceiveTimeoutMs: number;
  readonly httpSendTimeoutMs: number;
  readonly httpKeepAliveTimeoutMs: number;
  /** 0 disables compression. */
  readonly httpGzipBytesMin: number;
  readonly shutdownGraceMs: number;
}

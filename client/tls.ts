/** TLS for the client's connections. */
import { TLS_SETTINGS } from "../core/connections/tls-settings.js";
import { CallCredentials, ChannelCredentials, experimental } from "@grpc/grpc-js";
import { once } from "node:events";
import { isIP } from "node:net";
import { connect } from "node:tls";

export interface TlsOptions {
  /**
   * The authorities to trust, as PEM: what `covey ca` prints. A function is called for each new connection, so that it can
   * follow a rotation. Default: those that Node.js trusts, including `NODE_EXTRA_CA_CERTS`.
   */
  readonly ca?: string | (() => string | undefined) | undefined;
  /** The name that every node's certificate must have. Default: the host of the node's address. */
  readonly serverName?: string | undefined;
}

export function channelCredentialsOf(tls: boolean | TlsOptions = false): ChannelCredentials {
  if (tls === false) return ChannelCredentials.createInsecure();
  return new TlsCredentials(tls === true ? {} : tls);
}

/** gRPC's own credentials fix the authorities for the life of a channel, and send IP addresses as server names, which TLS forbids. */
class TlsCredentials extends ChannelCredentials {
  readonly #options: TlsOptions;

  constructor(options: TlsOptions) {
    super();
    this.#options = options;
  }

  override _isSecure(): boolean {
    return true;
  }

  override _equals(other: ChannelCredentials): boolean {
    return other === this;
  }

  override _createSecureConnector({ path }: experimental.GrpcUri): experimental.SecureConnector {
    const { ca, serverName: host = experimental.splitHostPort(path)?.host ?? path } = this.#options;
    return {
      connect: async (plain) => {
        const socket = connect({
          ...TLS_SETTINGS,
          socket: plain,
          host,
          ...(isIP(host) === 0 && { servername: host }),
          ca: typeof ca === "function" ? ca() : ca,
          ALPNProtocols: ["h2"],
        });
        socket.on("error", () => socket.destroy());
        await once(socket, "secureConnect");
        return { socket, secure: true };
      },
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => CallCredentials.createEmpty(),
      destroy: () => undefined,
    };
  }
}

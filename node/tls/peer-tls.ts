/** Mutual TLS between nodes: each end must hold a certificate for the node and store that it claims to be (C2). */
import { Client, credentials, type ChannelOptions } from "@grpc/grpc-js";
import { X509Certificate } from "node:crypto";
import { createSecureContext, type PeerCertificate, type SecureContext } from "node:tls";
import { ANY_NODE_NAME } from "../../access/tls/authority.js";
import type { ExpectedNode, NodeCertificates } from "../../access/tls/node-certificates.js";

/** A gRPC call, at either end. */
interface Call {
  getAuthContext(): { readonly sslPeerCertificate?: PeerCertificate | undefined } | null;
}

interface PeerTlsOptions {
  readonly secureContext: SecureContext;
  readonly servername: string;
  readonly rejectUnauthorized: true;
  readonly checkServerIdentity: (host: string, certificate: PeerCertificate) => Error | undefined;
}

/** A channel that sends nothing unless that node answers, whatever its host name. Without `certificates`: plaintext. */
export function dialPeer(
  peer: ExpectedNode & { readonly address: string },
  certificates: NodeCertificates | undefined,
  options: ChannelOptions,
): Client {
  if (certificates === undefined) return new Client(peer.address, credentials.createInsecure(), options);
  const { secureContext, checkServerIdentity, servername } = peerTlsOptions(peer, certificates);
  const mutual = credentials.createFromSecureContext(secureContext, { checkServerIdentity });
  return new Client(peer.address, mutual, { ...options, "grpc.ssl_target_name_override": servername });
}

/** For a connection that fails unless that node answers, whatever its host name. */
export function peerTlsOptions(peer: ExpectedNode, certificates: NodeCertificates): PeerTlsOptions {
  return {
    secureContext: createSecureContext({ ...certificates.current.pem, minVersion: "TLSv1.3" }),
    servername: ANY_NODE_NAME,
    rejectUnauthorized: true,
    checkServerIdentity: (_host, { raw }) => {
      const problem = certificates.problemWith(new X509Certificate(raw), peer);
      return problem === undefined ? undefined : new Error(problem);
    },
  };
}

/** What identifies the other end of a call: the certificate of the handshake, or a later one for the same key (C5). */
export class PeerIdentity {
  readonly #call: Call;
  readonly #certificates: NodeCertificates;
  #accepted: X509Certificate | undefined;
  /** Kept even if it is not trusted yet: the peer may have learned of a new secret first. */
  #offered: X509Certificate | undefined;

  constructor(call: Call, certificates: NodeCertificates) {
    this.#call = call;
    this.#certificates = certificates;
  }

  /** Takes the peer's newest certificate, as DER. False if it is malformed, or not for the key of this connection. */
  offer(der: Uint8Array): boolean {
    try {
      const offered = new X509Certificate(der);
      if (this.#certificate()?.publicKey.equals(offered.publicKey) !== true) return false;
      this.#offered = offered;
      return true;
    } catch {
      return false;
    }
  }

  /** Why the other end does not count as that node now; undefined if it does. */
  problem(expected: ExpectedNode): string | undefined {
    if (
      this.#offered !== undefined &&
      this.#certificates.problemWith(this.#offered, expected) === undefined
    ) {
      this.#accepted = this.#offered;
      this.#offered = undefined;
    }
    const certificate = this.#certificate();
    if (certificate === undefined) return "the peer has no certificate of this cluster";
    return this.#certificates.problemWith(certificate, expected);
  }

  /** gRPC reports only a certificate that the handshake has verified. */
  #certificate(): X509Certificate | undefined {
    if (this.#accepted !== undefined) return this.#accepted;
    const raw = this.#call.getAuthContext()?.sslPeerCertificate?.raw;
    return (this.#accepted = raw && new X509Certificate(raw));
  }
}

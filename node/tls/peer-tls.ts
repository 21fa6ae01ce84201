/** Mutual TLS between nodes. Each end must present a certificate for the node id and store id that it claims (C2). */
import { X509Certificate } from "node:crypto";
import { createSecureContext, type PeerCertificate, type SecureContext } from "node:tls";
import { ANY_NODE_NAME } from "../../access/tls/authority.js";
import type { ExpectedNode, NodeCertificates } from "../../access/tls/node-certificates.js";

/** Either end of a gRPC call. */
interface Call {
  getAuthContext(): { readonly sslPeerCertificate?: PeerCertificate | undefined } | null;
}

interface PeerTlsOptions {
  readonly secureContext: SecureContext;
  readonly servername: string;
  readonly rejectUnauthorized: true;
  readonly checkServerIdentity: (host: string, certificate: PeerCertificate) => Error | undefined;
}

/** Returns TLS options that accept only the expected node's certificate, regardless of host name. */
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

/** Identifies the other end of a call by its handshake certificate, or by a newer certificate for the same key (C5). */
export class PeerIdentity {
  readonly #call: Call;
  readonly #certificates: NodeCertificates;
  #accepted: X509Certificate | undefined;
  /**
   * The peer's newest certificate. It is kept even if it is not trusted yet, because the peer may have loaded a new
   * cluster secret before this node did.
   */
  #offered: X509Certificate | undefined;

  constructor(call: Call, certificates: NodeCertificates) {
    this.#call = call;
    this.#certificates = certificates;
  }

  /**
   * Records the peer's newest certificate, given as DER. Returns false if it is malformed or does not match this
   * connection's key.
   */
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

  /** Returns the reason why the peer cannot currently be trusted as the expected node, or undefined if it can. */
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

  /**
   * Returns the peer's accepted certificate, which is initially the one from the handshake. The call provides that one only
   * if the handshake verified it.
   */
  #certificate(): X509Certificate | undefined {
    if (this.#accepted !== undefined) return this.#accepted;
    const raw = this.#call.getAuthContext()?.sslPeerCertificate?.raw;
    return (this.#accepted = raw && new X509Certificate(raw));
  }
}

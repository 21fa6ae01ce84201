/** Issues this node's own certificate (C1) and validates those of other nodes (C2). */
import { createPrivateKey, generateKeyPairSync, type KeyObject, type X509Certificate } from "node:crypto";
import type { Clock } from "../../core/clock.js";
import type { NodeId, StoreId } from "../../core/ids.js";
import type { ClusterSecret } from "../secret/cluster-secret.js";
import type { ClusterSecrets } from "../secret/cluster-secrets.js";
import { ANY_NODE_NAME, authorityOf, type Authority } from "./authority.js";
import { leafCertificate } from "./certificate.js";

const DAY_MS = 24 * 3_600_000;
const VALID_MS = 90 * DAY_MS;
const RENEW_AFTER_MS = 60 * DAY_MS;
/** Certificates are backdated in case a verifier's clock is behind. */
const BACKDATED_MS = DAY_MS;
const NODE_URI = /(?:^|, )URI:covey:node\/([^/,]+)\/([^/,]+)$/;

export interface NodeCertificatesOptions {
  readonly secrets: ClusterSecrets;
  readonly clock: Pick<Clock, "wallMs">;
  readonly nodeId: NodeId;
  readonly storeId: StoreId;
  /** Names and addresses that clients use to reach the node. Loopback is added automatically. */
  readonly hosts: readonly string[];
}

export interface IssuedCertificate {
  readonly certificate: X509Certificate;
  /** In the format that `node:tls` expects. `ca` contains all trusted authorities. */
  readonly pem: { readonly cert: string; readonly key: string; readonly ca: string };
}

/** The node that a certificate must identify. Omitted fields match anything. */
export interface ExpectedNode {
  readonly nodeId?: NodeId | undefined;
  readonly storeId?: StoreId | undefined;
}

interface State extends IssuedCertificate {
  readonly secrets: readonly ClusterSecret[];
  readonly authorities: readonly Authority[];
  readonly issuedMs: number;
  /** Certificates already verified against these authorities. */
  readonly verified: WeakSet<X509Certificate>;
}

export class NodeCertificates {
  readonly #options: NodeCertificatesOptions;
  /**
   * The key stays the same for the life of the process, so a reissued certificate is also valid for connections that
   * are already open (C5).
   */
  readonly #privateKey = newPrivateKey();
  #state: State;

  constructor(options: NodeCertificatesOptions) {
    this.#options = options;
    this.#state = this.#issue();
  }

  /**
   * The node's current certificate. Returns the same object until the secrets change or the certificate is due for
   * renewal.
   */
  get current(): IssuedCertificate {
    return this.#freshState();
  }

  /**
   * Checks that the certificate is currently valid for the expected node. Returns a message describing the problem, or
   * undefined if there is none.
   */
  problemWith(certificate: X509Certificate, expected: ExpectedNode): string | undefined {
    const name = describeCertificate(certificate);
    if (!this.#isTrusted(certificate)) return `${name} was not issued by an authority of this cluster`;
    if (this.#options.clock.wallMs() > Date.parse(certificate.validTo)) return `${name} has expired`;
    const [, nodeId, storeId] = NODE_URI.exec(certificate.subjectAltName ?? "") ?? [];
    if (nodeId === undefined) return `${name} does not name a node`;
    if (nodeId !== (expected.nodeId ?? nodeId)) return `${name} is not for node ${expected.nodeId}`;
    if (storeId !== (expected.storeId ?? storeId)) return `${name} is not for store ${expected.storeId}`;
    return undefined;
  }

  #isTrusted(certificate: X509Certificate): boolean {
    const { authorities, verified } = this.#freshState();
    if (verified.has(certificate)) return true;
    const isSigned = authorities.some(
      ({ certificate: root }) => certificate.issuer === root.subject && certificate.verify(root.publicKey),
    );
    if (isSigned) verified.add(certificate);
    return isSigned;
  }

  #freshState(): State {
    const { secrets, clock } = this.#options;
    const ageMs = clock.wallMs() - this.#state.issuedMs;
    // Also reissue if the issue time is far in the future, which happens after a fast clock is corrected.
    const isDue = ageMs >= RENEW_AFTER_MS || ageMs < -BACKDATED_MS / 2;
    if (isDue || secrets.all !== this.#state.secrets) this.#state = this.#issue();
    return this.#state;
  }

  #issue(): State {
    const { secrets, clock, nodeId, storeId, hosts } = this.#options;
    const authorities = secrets.all.map(authorityOf);
    const issuedMs = clock.wallMs();
    const holder = {
      name: `Covey node ${nodeId}`,
      privateKey: this.#privateKey,
      hosts: [...new Set([...hosts, "localhost", "127.0.0.1", "::1", ANY_NODE_NAME])],
      uri: `covey:node/${nodeId}/${storeId}`,
    };
    const validity = { fromMs: issuedMs - BACKDATED_MS, untilMs: issuedMs + VALID_MS };
    const certificate = leafCertificate(holder, authorities[0]!, validity);
    const pem = {
      cert: certificate.toString(),
      key: this.#privateKey.export({ type: "pkcs8", format: "pem" }).toString(),
      ca: authorities.map((authority) => authority.certificate.toString()).join(""),
    };
    return { certificate, pem, secrets: secrets.all, authorities, issuedMs, verified: new WeakSet() };
  }
}

/** Describes a certificate for logging. The names are truncated because the peer controls them. */
export function describeCertificate({ subject = "", issuer = "" }: X509Certificate): string {
  return `the certificate "${subject.slice(0, 200)}" issued by "${issuer.slice(0, 200)}"`;
}

function newPrivateKey(): KeyObject {
  const { privateKey } = generateKeyPairSync("ec", {
    namedCurve: "P-256",
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });
  return createPrivateKey(privateKey);
}

/**
 * The certificate authority derived from a cluster secret. Every node with the secret derives the same name and key, so
 * nodes trust each other's certificates without exchanging anything.
 */
import { createECDH, createPrivateKey, X509Certificate, type KeyObject } from "node:crypto";
import type { ClusterSecret } from "../secret/cluster-secret.js";
import { rootCertificate, type Party } from "./certificate.js";

/**
 * A host name included in every node certificate. A client that requests it through SNI gets the node's certificate
 * instead of the operator's, and can verify that the node belongs to the cluster whatever its address. No public CA
 * issues names under `.invalid`.
 */
export const ANY_NODE_NAME = "node.covey.invalid";

const NAME_PREFIX = "Covey authority ";
const P256_ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
/** The authority has no expiry date (RFC 5280, 4.1.2.5). It is retired by dropping its secret. */
const ALWAYS = { fromMs: Date.UTC(2020, 0), untilMs: Date.UTC(9999, 11, 31, 23, 59, 59) };
const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

export interface Authority extends Party {
  readonly certificate: X509Certificate;
}

export function authorityOf(secret: ClusterSecret): Authority {
  const party = { name: NAME_PREFIX + secret.fingerprint, privateKey: privateKeyOf(secret.key("authority")) };
  return { ...party, certificate: rootCertificate(party, ALWAYS) };
}

/**
 * Returns the CA certificates that clients must trust, as PEM (C4). The bytes differ between calls, but the results are
 * interchangeable.
 */
export function authorityCertificates(secrets: readonly ClusterSecret[]): string {
  return secrets.map((secret) => authorityOf(secret).certificate.toString()).join("");
}

/**
 * Returns true if `pem` contains only cluster CA certificates, as produced by `authorityCertificates`. Throws if a
 * certificate is malformed.
 */
export function isClusterBundle(pem: string): boolean {
  const isOurs = (one: string): boolean => new X509Certificate(one).subject.startsWith(`CN=${NAME_PREFIX}`);
  return pem.match(PEM_CERTIFICATE)?.every(isOurs) ?? false;
}

function privateKeyOf(seed: Buffer): KeyObject {
  const scalar = (BigInt(`0x${seed.toString("hex")}`) % (P256_ORDER - 1n)) + 1n;
  const d = Buffer.from(scalar.toString(16).padStart(64, "0"), "hex");
  const curve = createECDH("prime256v1");
  curve.setPrivateKey(d);
  // A format byte followed by the two coordinates.
  const point = curve.getPublicKey();
  const [x, y] = [point.toString("base64url", 1, 33), point.toString("base64url", 33)];
  return createPrivateKey({
    format: "jwk",
    key: { kty: "EC", crv: "P-256", d: d.toString("base64url"), x, y },
  });
}

/**
 * Builds X.509 certificates for P-256 keys, with the extensions that strict verifiers require.
 *
 * Source: RFC 5280, section 4.
 */
import { createHash, createPublicKey, randomBytes, sign, X509Certificate, type KeyObject } from "node:crypto";
import { isIP } from "node:net";
import * as der from "./der.js";

const OID = {
  commonName: "2.5.4.3",
  subjectKeyId: "2.5.29.14",
  keyUsage: "2.5.29.15",
  alternativeNames: "2.5.29.17",
  basicConstraints: "2.5.29.19",
  authorityKeyId: "2.5.29.35",
  extendedKeyUsage: "2.5.29.37",
  serverAuth: "1.3.6.1.5.5.7.3.1",
  clientAuth: "1.3.6.1.5.5.7.3.2",
  ecdsaWithSha256: "1.2.840.10045.4.3.2",
} as const;
const NAME_TAG = { dns: 2, uri: 6, address: 7 } as const;
const VERSION_3 = der.explicit(0, der.integer(Buffer.of(2)));
const ALGORITHM = der.sequence(der.objectId(OID.ecdsaWithSha256));
const USAGE_DIGITAL_SIGNATURE = der.bitString(Buffer.of(0x80), 7);
const USAGE_SIGN_CERTIFICATES = der.bitString(Buffer.of(0x04), 2);
/**
 * Only host names that match this pattern are included, because some verifiers reject the whole certificate if one name
 * is invalid.
 */
const DNS_NAME = /^(\*\.)?([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.(?!$)|$))+$/i;

export interface Party {
  /** The common name: at most 64 characters. */
  readonly name: string;
  readonly privateKey: KeyObject;
}

export interface Validity {
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface Holder extends Party {
  /** IP addresses and host names, which may start with `*.`. Invalid entries are skipped. */
  readonly hosts: readonly string[];
  readonly uri: string;
}

/** Builds a self-signed CA certificate that can issue leaf certificates only. */
export function rootCertificate(authority: Party, validity: Validity): X509Certificate {
  return certificate(authority, authority, validity, [
    criticalExtension(OID.basicConstraints, der.sequence(der.TRUE, der.integer(Buffer.of(0)))),
    criticalExtension(OID.keyUsage, USAGE_SIGN_CERTIFICATES),
  ]);
}

/** Builds a certificate that is valid for both TLS clients and servers. */
export function leafCertificate(holder: Holder, issuer: Party, validity: Validity): X509Certificate {
  const names = [...holder.hosts.flatMap(hostName), der.implicit(NAME_TAG.uri, Buffer.from(holder.uri))];
  return certificate(holder, issuer, validity, [
    criticalExtension(OID.basicConstraints, der.sequence()),
    criticalExtension(OID.keyUsage, USAGE_DIGITAL_SIGNATURE),
    extension(OID.extendedKeyUsage, der.sequence(der.objectId(OID.serverAuth), der.objectId(OID.clientAuth))),
    extension(OID.alternativeNames, der.sequence(...names)),
  ]);
}

function certificate(
  subject: Party,
  issuer: Party,
  validity: Validity,
  extensions: readonly Buffer[],
): X509Certificate {
  const keyIds = [
    extension(OID.subjectKeyId, der.octetString(keyIdOf(subject))),
    extension(OID.authorityKeyId, der.sequence(der.implicit(0, keyIdOf(issuer)))),
  ];
  // The first byte keeps the number positive.
  const serialNumber = Buffer.concat([Buffer.of(1), randomBytes(15)]);
  const body = der.sequence(
    VERSION_3,
    der.integer(serialNumber),
    ALGORITHM,
    distinguishedName(issuer),
    der.sequence(der.time(validity.fromMs), der.time(validity.untilMs)),
    distinguishedName(subject),
    publicKeyOf(subject),
    der.explicit(3, der.sequence(...extensions, ...keyIds)),
  );
  return new X509Certificate(
    der.sequence(body, ALGORITHM, der.bitString(sign("sha256", body, issuer.privateKey))),
  );
}

function distinguishedName({ name }: Party): Buffer {
  return der.sequence(der.setOf(der.sequence(der.objectId(OID.commonName), der.utf8String(name))));
}

function publicKeyOf({ privateKey }: Party): Buffer {
  return createPublicKey(privateKey).export({ type: "spki", format: "der" });
}

function keyIdOf(party: Party): Buffer {
  return createHash("sha256").update(publicKeyOf(party)).digest().subarray(0, 20);
}

function extension(id: string, value: Buffer): Buffer {
  return der.sequence(der.objectId(id), der.octetString(value));
}

function criticalExtension(id: string, value: Buffer): Buffer {
  return der.sequence(der.objectId(id), der.TRUE, der.octetString(value));
}

function hostName(host: string): Buffer[] {
  if (isIP(host) === 0) return DNS_NAME.test(host) ? [der.implicit(NAME_TAG.dns, Buffer.from(host))] : [];
  const bytes = isIP(host) === 4 ? Buffer.from(host.split(".").map(Number)) : ipv6Bytes(host);
  // Skip the wildcard addresses 0.0.0.0 and ::.
  return bytes.some((byte) => byte !== 0) ? [der.implicit(NAME_TAG.address, bytes)] : [];
}

function ipv6Bytes(address: string): Buffer {
  // Strip the zone id, which `URL` rejects, then let `URL` convert any embedded IPv4 address to hex.
  const canonical = new URL(`http://[${address.replace(/%.*/, "")}]`).hostname.slice(1, -1);
  const hexOf = (groups: string): string =>
    groups
      .split(":")
      .map((group) => group.padStart(4, "0"))
      .join("");
  const [head = "", tail = ""] = canonical.split("::").map(hexOf);
  return Buffer.from(head + tail.padStart(32 - head.length, "0"), "hex");
}

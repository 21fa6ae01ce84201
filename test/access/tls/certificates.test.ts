import { spawnSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { writeFileSync } from "node:fs";
import { expect, it } from "vitest";
import { ClusterSecret } from "../../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../../access/secret/cluster-secrets.js";
import { authorityCertificates, authorityOf } from "../../../access/tls/authority.js";
import { leafCertificate } from "../../../access/tls/certificate.js";
import { needs } from "../../harness/requirements.js";
import { certificatesOf, DAY_MS, temporaryFile } from "../../node/tls/fixture.js";

const secrets = new ClusterSecrets([new ClusterSecret()]);

it.each(["sslserver", "sslclient"])(
  "a node's TLS certificate passes OpenSSL's strict verification for the purpose %s, even on a clock that is hours behind",
  needs("openssl"),
  (purpose) => {
    const input = certificatesOf("a", secrets).current.pem.cert;
    const ca = temporaryFile("ca.pem");
    const time = String(Math.floor((Date.now() - DAY_MS / 2) / 1_000));
    const verify = (trusted: ClusterSecret[]): number | null => {
      writeFileSync(ca, authorityCertificates(trusted));
      const args = [
        "verify",
        "-x509_strict",
        "-check_ss_sig",
        "-purpose",
        purpose,
        "-attime",
        time,
        "-CAfile",
        ca,
      ];
      return spawnSync("openssl", args, { input }).status;
    };
    expect(verify([new ClusterSecret(), secrets.first])).toBe(0);
    expect(verify([new ClusterSecret()])).toBe(2);
  },
);

it("a node's certificate lists its valid host names and loopback addresses, and omits invalid names (C1)", () => {
  const hosts = [
    "*.db.svc",
    "10.1.2.3",
    "fe80::1:2%eth0",
    "::ffff:1.2.3.4",
    "*",
    "0.0.0.0",
    "::",
    "a b",
    "a_b",
    "a.",
  ];
  expect(certificatesOf("a", secrets, { hosts }).current.certificate.subjectAltName?.split(", ")).toEqual([
    "DNS:*.db.svc",
    "IP Address:10.1.2.3",
    "IP Address:FE80:0:0:0:0:0:1:2",
    "IP Address:0:0:0:0:0:FFFF:102:304",
    "DNS:localhost",
    "IP Address:127.0.0.1",
    "IP Address:0:0:0:0:0:0:0:1",
    "DNS:node.covey.invalid",
    "URI:covey:node/a/store-of-a",
  ]);
});

it("a 90-day certificate is renewed after 60 days, or when the clock is set back (C1)", () => {
  let day = 0;
  // Start in December 2049, so that the test covers the different date format that certificates use from 2050 on.
  const clock = { wallMs: () => Date.UTC(2049, 11) + day * DAY_MS };
  const certificates = certificatesOf("a", secrets, { clock });
  const first = certificates.current.certificate;
  day = 59;
  expect(certificates.current.certificate).toBe(first);
  day = 60;
  const second = certificates.current.certificate;
  day = 90;
  expect(certificates.problemWith(first, {})).toBeUndefined();
  day = 91;
  expect(certificates.problemWith(first, {})).toMatch(/has expired/);
  expect(certificates.problemWith(second, {})).toBeUndefined();
  day = 0;
  expect(certificates.current.certificate.validFrom).toBe(first.validFrom);
});

it("refuses a forged certificate that names the cluster's CA as issuer but is signed with another key", () => {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const forged = leafCertificate(
    { name: "forged", privateKey, hosts: [], uri: "covey:node/a/store-of-a" },
    { name: authorityOf(secrets.first).name, privateKey },
    { fromMs: 0, untilMs: Date.now() + DAY_MS },
  );
  expect(certificatesOf("b", secrets).problemWith(forged, {})).toMatch(
    /CN=forged.* not issued by an authority/,
  );
});

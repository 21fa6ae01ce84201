/**
 * TLS settings for connections with nodes, Kubernetes and sink receivers. They require forward secrecy and
 * authenticated encryption, which rules out CBC (C6).
 */
export const TLS_SETTINGS = {
  minVersion: "TLSv1.2",
  ciphers:
    "TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256:TLS_AES_128_GCM_SHA256:ECDHE+AESGCM:ECDHE+CHACHA20",
} as const;

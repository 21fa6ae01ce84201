/**
 * Types for the parts of sodium-native 5 that Covey uses, because `@types/sodium-native` only covers version 2. Each
 * function takes its output buffer as the first argument.
 */
declare module "sodium-native" {
  const sodium: {
    randombytes_buf(output: Uint8Array): void;
    /** Keyed BLAKE2b. The length of `output`, 16 to 64 bytes, is a parameter of the hash. */
    crypto_generichash(output: Uint8Array, input: Uint8Array, key: Uint8Array): void;
    /** SipHash-2-4: 8 bytes of output, 16 bytes of key. */
    crypto_shorthash(output: Uint8Array, input: Uint8Array, key: Uint8Array): void;
    crypto_stream_xchacha20_xor(
      output: Uint8Array,
      input: Uint8Array,
      nonce: Uint8Array,
      key: Uint8Array,
    ): void;
    crypto_aead_xchacha20poly1305_ietf_encrypt(
      ciphertextAndTag: Uint8Array,
      plain: Uint8Array,
      associatedData: Uint8Array,
      unused: null,
      nonce: Uint8Array,
      key: Uint8Array,
    ): number;
    /** Throws if the authentication tag does not match. */
    crypto_aead_xchacha20poly1305_ietf_decrypt(
      plain: Uint8Array,
      unused: null,
      ciphertextAndTag: Uint8Array,
      associatedData: Uint8Array,
      nonce: Uint8Array,
      key: Uint8Array,
    ): number;
  };
  export default sodium;
}

/** The 32-bit FNV-1a hash of a text in UTF-8. It's for generated names and stable ordering, not for security. */
export const fnv1a = (text: string): number =>
  new TextEncoder().encode(text).reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193) >>> 0, 0x811c9dc5);

/** Recognizes gzip files without loading the compression code. */

const MESSAGES = {
  header: 'not in gzip format',
  truncated: 'unexpected end of file',
  corrupt: 'invalid compressed data--format violated',
} as const;

export class GzipError extends Error {
  constructor(
    readonly kind: keyof typeof MESSAGES,
    options?: ErrorOptions,
  ) {
    super(MESSAGES[kind], options);
  }
}

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

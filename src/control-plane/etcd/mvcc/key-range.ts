/** Key ranges in etcd requests: a single key, [key, rangeEnd), or all keys from `key` on if rangeEnd is '\0'. */

/** The keys from `from` up to but not including `end`. If `end` is undefined, there's no upper bound. */
export interface KeyRange {
  readonly from: string;
  readonly end: string | undefined;
  /** Whether it is one key rather than a range. */
  readonly isSingle: boolean;
}

export function keyRange(key: string, rangeEnd: string | undefined): KeyRange {
  if (rangeEnd === undefined || rangeEnd === '') return { from: key, end: undefined, isSingle: true };
  return { from: key, end: rangeEnd === '\0' ? undefined : rangeEnd, isSingle: false };
}

export function rangeHas(range: KeyRange, key: string): boolean {
  if (range.isSingle) return key === range.from;
  return key >= range.from && (range.end === undefined || key < range.end);
}

const BEYOND_ASCII = /[\u0080-\uffff]/;

/** Bytes of a text in UTF-8, which is how etcd counts sizes. */
export function utf8Length(text: string): number {
  if (!BEYOND_ASCII.test(text)) return text.length;
  let bytes = text.length;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    // Binary data is kept in strings, where U+DC80 to U+DCFF each encode one byte that isn't valid UTF-8.
    if (unit < 0x80 || (unit >= 0xdc80 && unit <= 0xdcff)) continue;
    bytes += unit < 0x800 ? 1 : 2;
    // A surrogate pair takes four bytes in total, so skip its second half.
    if (unit >= 0xd800 && unit < 0xdc00) at++;
  }
  return bytes;
}

/**
 * Whether a text takes more than `bytes` in UTF-8. It skips counting for short texts, since a UTF-16 code unit takes at most three bytes.
 */
export const isLongerThan = (text: string, bytes: number): boolean => text.length * 3 > bytes && utf8Length(text) > bytes;

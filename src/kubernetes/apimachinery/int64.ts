// Go's int64, stored as a number up to 2^53 and as a bigint beyond. Each value has one representation, so `===`, `<` and `>` work. `+`
// doesn't, so use `addInt64`.
import { int64Of, type Int64 } from '#stdlib';

export type { Int64 };

const least = -(2n ** 63n);
const greatest = 2n ** 63n - 1n;

/** Parses a decimal integer like strconv.ParseInt. Returns undefined if it's invalid or exceeds 64 bits. */
export function maybeParseInt64(text: string | undefined): Int64 | undefined {
  if (text === undefined || !/^[-+]?\d+$/.test(text)) return undefined;
  const value = BigInt(text.startsWith('+') ? text.slice(1) : text);
  return value < least || value > greatest ? undefined : int64Of(value);
}

/** Adds exactly, and wraps around on overflow as Go does. */
export function addInt64(a: Int64, b: Int64): Int64 {
  return int64Of(BigInt.asIntN(64, BigInt(a) + BigInt(b)));
}

export function maxInt64(from: Int64, ...values: readonly Int64[]): Int64 {
  return values.reduce((greater, value) => (value > greater ? value : greater), from);
}

export function compareInt64(a: Int64, b: Int64): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Converts to the nearest double, for arithmetic on seconds and sizes where the last digits don't matter. */
export function asDouble(value: Int64): number {
  return Number(value);
}

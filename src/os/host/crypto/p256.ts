/**
 * Arithmetic on the curve P-256, y² = x³ - 3x + b (FIPS 186-5). Like RSA's, it isn't constant-time, because a simulated cluster's keys are
 * in the page's memory anyway. That makes it several times faster than a library's, which matters because each pod needs a signed token.
 */
import { memoize } from '#stdlib';
import { inverse, modulo } from './big-numbers.ts';

export interface Point {
  readonly x: bigint;
  readonly y: bigint;
}

/** The point (x / z², y / z³), in Jacobian coordinates, which need no division. Coordinates may be negative. */
interface Jacobian extends Point {
  readonly z: bigint;
}

const P = 0xffffffff00000001000000000000000000000000ffffffffffffffffffffffffn;
const B = 0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604bn;
/** The number of points on the curve. */
export const ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
const BASE: Point = {
  x: 0x6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296n,
  y: 0x4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5n,
};
const INFINITY: Jacobian = { x: 1n, y: 1n, z: 0n };

/** `multiplyBase` writes a factor's 256 bits in this many rows and columns, and adds one point for each column. */
const ROWS = 8;
const COLUMNS = 32;

export const isOnCurve = ({ x, y }: Point): boolean => x < P && y < P && (x * x * x - 3n * x + B - y * y) % P === 0n;

function double({ x, y, z }: Jacobian): Jacobian {
  const zz = (z * z) % P;
  const yy = (y * y) % P;
  const slope = (3n * (x - zz) * (x + zz)) % P;
  const scaledX = (4n * x * yy) % P;
  const nextX = (slope * slope - 2n * scaledX) % P;
  return { x: nextX, y: (slope * (scaledX - nextX) - 8n * yy * yy) % P, z: (2n * y * z) % P };
}

function add(sum: Jacobian, point: Point): Jacobian {
  const { x, y, z } = sum;
  if (z === 0n) return { x: point.x, y: point.y, z: 1n };
  const zz = (z * z) % P;
  const run = (point.x * zz - x) % P;
  const rise = (point.y * zz * z - y) % P;
  if (run === 0n) return rise === 0n ? double(sum) : INFINITY;
  const runSquared = (run * run) % P;
  const runCubed = (runSquared * run) % P;
  const scaledX = (x * runSquared) % P;
  const nextX = (rise * rise - runCubed - 2n * scaledX) % P;
  return { x: nextX, y: (rise * (scaledX - nextX) - y * runCubed) % P, z: (z * run) % P };
}

function pointOf({ x, y, z }: Jacobian, inverseZ = inverse(z, P)): Point {
  const scale = (inverseZ * inverseZ) % P;
  return { x: modulo(x * scale, P), y: modulo(y * scale * inverseZ, P) };
}

/** Converts many points with one inversion, that of the product of all their z. */
function pointsOf(all: readonly Jacobian[]): Point[] {
  const products = [1n];
  for (const { z } of all) products.push((products.at(-1)! * z) % P);
  let inverseProduct = inverse(products.pop()!, P);
  const points = all.toReversed().map((each) => {
    const point = pointOf(each, (inverseProduct * products.pop()!) % P);
    inverseProduct = (inverseProduct * each.z) % P;
    return point;
  });
  return points.reverse();
}

/**
 * The multiple of the base point that each column of bits stands for, from 1 to 255. It's computed on first use, because most resumed
 * machines sign nothing.
 */
const columnPoints = memoize<void, readonly Point[]>(() => {
  const sums = [INFINITY];
  let rowPoint = BASE;
  for (let row = 0; row < ROWS; row++) {
    sums.push(...sums.map((sum) => add(sum, rowPoint)));
    let next = add(INFINITY, rowPoint);
    for (let column = 0; column < COLUMNS; column++) next = double(next);
    rowPoint = pointOf(next);
  }
  return pointsOf(sums.slice(1));
});

const bitsOf = (factor: bigint): string => factor.toString(2).padStart(ROWS * COLUMNS, '0');

/** Multiplies the base point by a factor from 1 to `ORDER` - 1, with the comb method. */
export function multiplyBase(factor: bigint): Point {
  const points = columnPoints();
  const bits = bitsOf(factor);
  let sum = INFINITY;
  for (let column = 0; column < COLUMNS; column++) {
    let value = 0;
    for (let row = 0; row < ROWS; row++) value = 2 * value + Number(bits[row * COLUMNS + column]);
    sum = double(sum);
    if (value > 0) sum = add(sum, points[value - 1]!);
  }
  return pointOf(sum);
}

/** Adds a multiple of the base point to a multiple of `point`. Returns undefined for the point at infinity. */
export function addMultiples(baseFactor: bigint, point: Point, factor: bigint): Point | undefined {
  const baseBits = bitsOf(baseFactor);
  const bits = bitsOf(factor);
  let sum = INFINITY;
  for (let at = 0; at < bits.length; at++) {
    sum = double(sum);
    if (baseBits[at] === '1') sum = add(sum, BASE);
    if (bits[at] === '1') sum = add(sum, point);
  }
  return sum.z === 0n ? undefined : pointOf(sum);
}

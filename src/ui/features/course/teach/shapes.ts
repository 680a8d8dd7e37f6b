/** Type guards for data that was read from a file. They allow unknown fields, because later versions add some. */
import { isObject } from '#stdlib';

export type Shape<T> = (value: unknown) => value is T;
/** The type that a type guard checks for. */
export type Shaped<S> = S extends Shape<infer T> ? T : never;

export const isText = (value: unknown): value is string => typeof value === 'string';
export const isFlag = (value: unknown): value is boolean => typeof value === 'boolean';
/** A finite number that isn't negative. */
export const isAmount = (value: unknown): value is number => Number.isFinite(value) && (value as number) >= 0;

export const optional =
  <T>(shape: Shape<T>): Shape<T | undefined | null> =>
  (value): value is T | undefined | null =>
    value === undefined || value === null || shape(value);

export const listOf =
  <T>(shape: Shape<T>): Shape<readonly T[]> =>
  (value): value is readonly T[] =>
    Array.isArray(value) && value.every(shape);

export function objectWith<Fields extends Record<string, Shape<unknown>>>(
  fields: Fields,
): Shape<{ readonly [Name in keyof Fields]: Shaped<Fields[Name]> }> {
  const entries = Object.entries(fields);
  return (value): value is never => isObject(value) && entries.every(([name, shape]) => shape(value[name]));
}

export const recordOf =
  <T>(shape: Shape<T>): Shape<Readonly<Record<string, T>>> =>
  (value): value is Record<string, T> =>
    isObject(value) && Object.values(value).every(shape);

/** Changes fields by path, such as `spec/template/spec/containers/image`. A path that crosses a list applies to every element. */
import type { JsonObject } from '#apimachinery';
import { isObject } from '#stdlib';
import { CommandError } from '../errors.ts';
import { fill, valueIn } from './dotted-path.ts';

/** Selects types of object. A kind, group or version that is undefined or empty matches any. */
export interface TypeSpec {
  readonly kind?: string;
  readonly group?: string;
  readonly version?: string;
}

/** A field path, and the types of object that it applies to. */
export interface FieldSpec extends TypeSpec {
  readonly path: string;
  /** Whether to create missing maps along the path. */
  readonly create?: boolean;
}

/** Splits a path. `\/` is a literal slash. */
export function partsOf(path: string): string[] {
  return path
    .replace(/\\\//g, '\0')
    .split('/')
    .map((part) => part.replaceAll('\0', '/'));
}

/** Replaces each value at a path with the result of `change`, unless that's undefined. A part that ends in `[]` is a list, which is never created. */
export function changeField(
  object: unknown,
  parts: readonly string[],
  create: boolean,
  change: (value: unknown, holder: JsonObject) => unknown,
): void {
  if (Array.isArray(object)) {
    for (const item of object) changeField(item, parts, create, change);
    return;
  }
  if (object === null) return;
  if (!isObject(object)) throw new CommandError('expected sequence or mapping node');
  const [part, ...rest] = parts as [string, ...string[]];
  const name = part.replace(/\[\]$/, '');
  const slot = { holder: object, key: name };
  if (valueIn(slot) === undefined || valueIn(slot) === null) {
    if (!create || name !== part) return;
    if (rest.length > 0) fill(slot, {});
  }
  if (rest.length > 0) return changeField(valueIn(slot), rest, create, change);
  const changed = change(valueIn(slot), object);
  if (changed !== undefined) fill(slot, changed);
}

/** Whether a spec applies to the object's type. */
export function isSpecFor(spec: TypeSpec, object: JsonObject): boolean {
  const [group = '', version = ''] = /^(?:(.*)\/)?(.*)$/.exec(String(object['apiVersion'] ?? ''))!.slice(1);
  return (
    (!spec.kind || spec.kind === object['kind']) && (!spec.group || spec.group === group) && (!spec.version || spec.version === version)
  );
}

// Inspects a JSON value as if it had a given Go type. Types use the notation in types.ts.
import { quoteGo } from '#stdlib';
import { goFields, isStruct } from './types.ts';

type Fields = Readonly<Record<string, unknown>>;

export const isMap = (type: string): boolean => type === 'm' || type === 'R';
export const isCollection = (type: string): boolean => type.startsWith('[]') || isMap(type);
const canBeNil = (type: string): boolean => type.startsWith('*') || isCollection(type);

/** Returns a struct's field by its JSON name. The name '' means an embedded struct, whose fields are in `object` itself. */
export function fieldValue(object: unknown, json: string): unknown {
  return json === '' ? object : (object as Fields | undefined)?.[json];
}

/** Whether a value is its type's Go zero value. */
export function isZero(type: string, value: unknown): boolean {
  if (value === undefined || value === null) return true;
  if (canBeNil(type)) return false;
  if (isStruct(type)) return goFields(type).every((field) => isZero(field.type, fieldValue(value, field.json)));
  return value === '' || value === 0 || value === false;
}

/** A JSON value with its Go type. `label` is a prefix such as `Name: ` for a struct field or map entry, and empty otherwise. */
export interface Member {
  readonly label: string;
  readonly type: string;
  readonly value: unknown;
}

export const isNil = ({ type, value }: Member): boolean => (value === undefined || value === null) && canBeNil(type);
export const dereference = (pointer: Member): Member => ({ ...pointer, type: pointer.type.slice(1) });

export function entryOf({ type, value }: Member, key: string): Member | undefined {
  const map = value as Fields;
  if (!Object.hasOwn(map, key)) return undefined;
  return { label: `${type === 'R' ? 's' : ''}${quoteGo(key)}: `, type: type === 'R' ? 'q' : 's', value: map[key] };
}

/** Returns a slice's elements, a map's sorted entries or a struct's fields. The value must not be nil. */
export function membersOf(parent: Member): Member[] {
  const { type, value } = parent;
  if (type.startsWith('[]')) return (value as unknown[]).map((element) => ({ label: '', type: type.slice(2), value: element }));
  if (isStruct(type))
    return goFields(type).map((field) => ({ label: `${field.name}: `, type: field.type, value: fieldValue(value, field.json) }));
  const keys = Object.keys(value as Fields).sort();
  return keys.map((key) => entryOf(parent, key)!);
}

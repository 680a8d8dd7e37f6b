// In newer releases, validation errors print values and diffs as the JSON of Kubernetes' internal Go types. Those types have no JSON tags,
// so every field appears, under its Go name.
import { marshalJson } from '#apimachinery';
import { unifiedDiff } from '#stdlib';
import { fieldValue } from './values.ts';
import { goFields, hasLayout } from './types.ts';

const ZEROS: Readonly<Record<string, unknown>> = { s: '', b: false, i: 0, i32: 0, I: 0, q: '0' };

function entriesOf(struct: string, value: unknown): [string, unknown][] {
  return goFields(struct, true).flatMap(({ name, type, json }): [string, unknown][] => {
    const field = fieldValue(value, json);
    // Types from meta/v1 do have JSON tags, so use the JSON names and omit unset fields.
    if (struct.startsWith('v1.')) return field === undefined || field === null ? [] : [[json, internalValue(type, field)]];
    return json === '' || name === 'ObjectMeta' ? entriesOf(type, field) : [[name, internalValue(type, field)]];
  });
}

/** Converts a value to the JSON of its internal Go type. A struct that types.ts doesn't describe keeps its public API form. */
function internalValue(type: string, value: unknown): unknown {
  if (hasLayout(type)) return Object.fromEntries(entriesOf(type, value));
  if (value === undefined || value === null) return ZEROS[type.split('!')[0]!] ?? null;
  if (type.startsWith('*')) return internalValue(type.slice(1), value);
  if (Array.isArray(value) && value.length === 0) return null;
  if (type.startsWith('[]')) return (value as unknown[]).map((item) => internalValue(type.slice(2), item));
  return type === 'm' || type === 'R' ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
}

export const goJson = (type: string, value: unknown, indent?: number): string => marshalJson(internalValue(type, value), indent);

/** Returns a unified diff of two values' JSON, without the `---` and `+++` header lines. */
export function jsonDifference(type: string, before: unknown, after: unknown): string {
  return unifiedDiff(`${goJson(type, before, 1)}\n`, `${goJson(type, after, 1)}\n`, { from: '', to: '' }).replace(/^[^@]*/, '');
}

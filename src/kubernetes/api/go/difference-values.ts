// Formats the old or the new side of a diff as a Go literal. Deeply nested values are abbreviated more.
import { quantityValue } from '#apimachinery';
import { quoteGo } from '#stdlib';
import { fittedBraces, MARGINS, OMITTED, type Item } from './difference-layout.ts';
import { goTypeName, isStruct } from './types.ts';
import { isCollection, isNil, isZero, membersOf, dereference, type Member } from './values.ts';

/** The output limits for each nesting level below a changed value. */
const LEVELS = [
  { members: 16, characters: 256, showsAmount: true },
  { members: 8, characters: 128, showsAmount: true },
  { members: 4, characters: 64, showsAmount: false },
  { members: 0, characters: 32, showsAmount: false },
] as const;
const UNCHANGED_LEVEL = 2;

type Limits = (typeof LEVELS)[number];

function formatString(text: string, { characters }: Limits): string {
  const shown = text.length > characters + OMITTED.length ? text.slice(0, characters) : text;
  const quoted = quoteGo(shown);
  return (quoted.includes('\\') && !/[`\n\r\t]/.test(shown) ? `\`${shown}\`` : quoted) + (shown === text ? '' : OMITTED);
}

/** Returns the Go struct fields of a Quantity or an IntOrString, which are plain scalars in JSON. */
function hiddenFields({ type, value }: Member, limits: Limits): Record<string, string> {
  const text = String(value ?? 0);
  if (type === 'I') return typeof value === 'string' ? { Type: '1', StrVal: formatString(text, limits) } : { IntVal: text };
  return {
    i: limits.showsAmount ? `{value: ${quantityValue(text)}}` : `{${OMITTED}}`,
    s: formatString(text, limits),
    Format: text.endsWith('i') ? '"BinarySI"' : /e/i.test(text) ? '"DecimalExponent"' : '"DecimalSI"',
  };
}

/**
 * Formats a member as an item in the diff. `margin` marks it as old, new or unchanged. `level` is the depth below the changed value: 0 for
 * that value itself, and negative for the values that contain it.
 */
export function formatMember(member: Member, margin: string, level: number, showsType: boolean): Item {
  const { label, type, value } = member;
  const isUnchanged = margin === MARGINS.both;
  const limits = LEVELS[isUnchanged ? UNCHANGED_LEVEL : Math.max(0, level)]!;
  const item = (text: string): Item => ({ margin, label, text });
  const literal = (items: Item[]): Item => item((showsType && !isUnchanged ? goTypeName(type) : '') + fittedBraces(items, margin));

  if (isNil(member)) return item('nil');
  if (type.startsWith('*')) return item(`&${formatMember(dereference(member), margin, level, showsType).text}`);
  if (type === 'b') return item(String(value ?? false));
  if (type === 'i' || type === 'i32') return item(String(value ?? 0));
  if (type === 'q' || type === 'I')
    return literal(Object.entries(hiddenFields(member, limits)).map(([name, text]) => ({ margin, label: `${name}: `, text })));
  const hasFields = isStruct(type);
  if (!hasFields && !isCollection(type)) return item(formatString(String(value ?? ''), limits));

  const members = membersOf(member).filter((inner) => !hasFields || !isZero(inner.type, inner.value));
  const items = members.slice(0, limits.members).map((inner) => formatMember(inner, margin, level + 1, hasFields));
  if (items.length < members.length) items.push({ margin, label: '', text: OMITTED });
  return literal(items);
}

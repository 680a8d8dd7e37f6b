// Prints what changed between two Go values, as Kubernetes 1.33 does when it refuses an update to a pod's or claim's spec.
// It approximates the real output: slices are matched only by their common beginning and ending.
import { compareQuantity, deepEqual, parseQuantity } from '#apimachinery';
import { MARGINS, OMITTED, stackedBraces, type Item } from './difference-layout.ts';
import { formatMember } from './difference-values.ts';
import { goTypeName, isStruct } from './types.ts';
import { entryOf, isCollection, isMap, isNil, isZero, membersOf, dereference, type Member } from './values.ts';

/** The number of unchanged members to show on each side of a changed one. */
const NEIGHBORS = 2;

type Pair = readonly [before: Member | undefined, after: Member | undefined];

/**
 * How to show a changed value. With `depth`, the old and new values are both printed whole, and the change is that many levels inside them.
 * With `text`, the value is printed once, with its changed members marked.
 */
type Change = { readonly depth: number } | { readonly text: string };

const REPLACED: Change = { depth: 0 };

const zip = (before: readonly Member[], after: readonly Member[]): Pair[] =>
  Array.from({ length: Math.max(before.length, after.length) }, (_, at) => [before[at], after[at]]);

/** Pairs up the old and new members: map entries by key, and others by position. A suffix that two slices share is aligned from the end. */
function pairMembers(before: Member, after: Member): Pair[] {
  if (isMap(before.type)) {
    const keys = Object.keys({ ...(before.value as object), ...(after.value as object) });
    return keys.sort().map((key) => [entryOf(before, key), entryOf(after, key)]);
  }
  const [old, now] = [membersOf(before), membersOf(after)];
  if (old.length === now.length) return zip(old, now);
  const shorter = Math.min(old.length, now.length);
  const isSameAt = (at: number): boolean => deepEqual(old.at(at)!.value, now.at(at)!.value);
  let [head, tail] = [0, 0];
  while (head < shorter && isSameAt(head)) head++;
  while (head + tail < shorter && isSameAt(-1 - tail)) tail++;
  const ending = zip(old.splice(old.length - tail), now.splice(now.length - tail));
  return zip(old, now).concat(ending);
}

function isSameScalar(type: string, before: unknown, after: unknown): boolean {
  if (isZero(type, before) && isZero(type, after)) return true;
  const [old, now] = [before, after].map((value) =>
    type === 'q' && value !== undefined && value !== null ? parseQuantity(String(value)) : undefined,
  );
  return old && now ? compareQuantity(old, now) === 0 : before === after;
}

/** Compares an old and a new member. Returns how to show the change, or undefined if there is none. */
function changeOf([before, after]: Pair, showsType: boolean): Change | undefined {
  if (!before || !after || isNil(before) !== isNil(after)) return REPLACED;
  if (isNil(before) || before.value === after.value) return undefined;
  const { type } = before;
  if (type.startsWith('*')) {
    const change = changeOf([dereference(before), dereference(after)], showsType);
    return change && 'text' in change ? { text: `&${change.text}` } : change;
  }
  if (!isStruct(type) && !isCollection(type)) return isSameScalar(type, before.value, after.value) ? undefined : REPLACED;
  const pairs = pairMembers(before, after);
  const changes = pairs.map((pair) => changeOf(pair, isStruct(type)));
  const first = changes.find((change) => change !== undefined);
  if (!first) return undefined;
  // If a value's only member was replaced, show the whole value as replaced.
  if (pairs.length === 1 && 'depth' in first) return { depth: first.depth + 1 };
  return { text: (showsType ? goTypeName(type) : '') + listMembers(type, pairs, changes) };
}

function itemsOf([before, after]: Pair, change: Change | undefined, showsType: boolean): Item[] {
  if (!change) return [formatMember(before!, MARGINS.both, 0, false)];
  if ('text' in change) return [{ margin: MARGINS.both, label: before!.label, text: change.text }];
  const side = (member: Member | undefined, margin: string): Item[] =>
    member ? [formatMember(member, margin, -change.depth, showsType)] : [];
  return [...side(before, MARGINS.before), ...side(after, MARGINS.after)];
}

/** Lists the changed members and their neighbors in braces, and counts the others. */
function listMembers(type: string, pairs: readonly Pair[], changes: readonly (Change | undefined)[]): string {
  const noun = isStruct(type) ? 'fields' : isMap(type) ? 'entries' : 'elements';
  const isDistant = changes.map((_, at) => !changes.slice(Math.max(0, at - NEIGHBORS), at + NEIGHBORS + 1).some(Boolean));
  let distantCount = 0;
  const items = pairs.flatMap((pair, at) => {
    distantCount = isDistant[at] ? distantCount + 1 : 0;
    if (isDistant[at] && isDistant[at + 1]) return [];
    if (distantCount > 1) return [{ margin: MARGINS.both, label: '', text: `${OMITTED} // ${distantCount} identical ${noun}` }];
    return itemsOf(pair, changes[at], isStruct(type));
  });
  return stackedBraces(items, MARGINS.both);
}

/** Compares two JSON values as the Go struct `type`. */
export function goDifference(type: string, before: unknown, after: unknown): string {
  const pairs = pairMembers({ label: '', type, value: before }, { label: '', type, value: after });
  const changes = pairs.map((pair) => changeOf(pair, true));
  return `${MARGINS.both}${goTypeName(type)}${listMembers(type, pairs, changes)}\n`;
}

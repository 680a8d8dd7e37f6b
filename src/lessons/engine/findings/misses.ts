/**
 * Finds the comparisons ("misses") that keep a CEL expression from being true. If the expression searches a list, they're those of the item
 * that comes closest to matching.
 */
import { deepEqual, type CelExpression } from '#apimachinery';
import { editDistance } from '#stdlib';
import { ANY_ITEM, fieldAt } from './field-path.ts';
import { isWhole, type Place, type Scope } from './scope.ts';

export type Relation = '==' | '<' | '<=' | '>' | '>=' | 'in' | 'contains' | 'startsWith' | 'endsWith' | 'matches' | 'has' | 'exists';

export interface Miss extends Place {
  readonly relation: Relation;
  /** Whether the comparison is true although the check needs it to be false. */
  readonly isNegated: boolean;
  readonly found?: unknown;
  readonly expected?: unknown;
  /** The field that the expected value comes from, if it isn't a constant. */
  readonly origin?: Place | undefined;
  /** Set if the field should refer to an object of this resource, but no object has that name. */
  readonly refersTo?: string;
  /** Whether the comparison is on the size of a list. */
  readonly isCount?: boolean;
  /** If the expected item doesn't exist, the comparisons that identify it, such as those on its name and namespace. */
  readonly keys?: readonly Miss[];
}

/**
 * A list item that may be the one that a check looks for. `keys` are its failed comparisons on identifying fields, such as the name, and
 * `others` are the rest.
 */
export interface Candidate extends Place {
  readonly keys: readonly Miss[];
  readonly others: readonly Miss[];
  /** Whether the expression selects the item by name or label. If not, the item may have nothing to do with the learner's work. */
  readonly isSelected: boolean;
}

/** A CEL macro call such as `list.exists(name, test)`. */
interface Search {
  readonly list: CelExpression;
  readonly name: string;
  readonly test: CelExpression;
}

/** The fields that identify an item, as opposed to describing its expected state. */
const KEYS =
  /^(?:metadata\.(?:name|namespace|uid|labels\..*service-name)|spec\.scaleTargetRef\.name|name|type|key|resource|verb|user|method|command|machine)$/;
const LABELS = /(?:labels|nodeSelector|spec\.selector)\./i;
const REFERENCE = /(?:Refs?\.name|(?:claim|Class|Account|secret)Name)$/;
const SELECTS = /(?:^|\.)(?:name|uid|labels)\b/;
/** The longest list of strings to display. Longer ones, such as a component's flags, are left out. */
const LISTED_MAX = 8;
const KEY_COST = 100;
/** How many of a list's newest items are ranked, which limits the work on a long list. Only the best of those are then compared in full. */
const ITEMS_MAX = 600;
const COMPARED_MAX = 12;
/** The variables that are internal to lessons, whose values would mean nothing to a learner. */
export const INTERNAL_SOURCES = ['spans', 'ticked', 'seconds', 'since', 'seed', 'before', 'looks', 'gone'];
const MIRRORED: Readonly<Record<string, Relation>> = { '==': '==', '<': '>', '<=': '>=', '>': '<', '>=': '<=', in: 'contains' };
const TEXT_TESTS = ['contains', 'startsWith', 'endsWith', 'matches'];

function searchIn(node: CelExpression | undefined, ...macros: string[]): Search | undefined {
  if (node?.type !== 'call' || !node.of || !macros.includes(node.name)) return undefined;
  const [variable, test, more] = node.parameters;
  return variable?.type === 'name' && test && !more ? { list: node.of, name: variable.name, test } : undefined;
}

/** Returns the filter that a value comes from, as in `pods.filter(…)[0].spec`. */
const filterBehind = (node: CelExpression | undefined): Search | undefined =>
  searchIn(node, 'filter') ?? (node && 'of' in node ? filterBehind(node.of) : undefined);

/** Measures how far the found value is from the expected one, from 0 for equal strings to 1 for a missing value. */
function distanceOf({ found, expected }: Miss): number {
  if (found === undefined) return 1;
  if (typeof found !== 'string' || typeof expected !== 'string') return 0.5;
  const [one, other] = [found.slice(0, 60), expected.slice(0, 60)];
  return (0.9 * editDistance(one, other)) / Math.max(one.length, other.length, 1);
}

const costOf = (misses: readonly Miss[]): number => misses.reduce((sum, miss) => sum + 1 + distanceOf(miss), 0);
const cheapest = <T>(all: readonly T[], cost: (each: T) => number): T | undefined =>
  all.map((each) => [each, cost(each)] as const).sort((a, b) => a[1] - b[1])[0]?.[0];

function isKeyOf(item: Place | undefined, miss: Miss): boolean {
  if (!item || miss.item !== item.item || miss.source !== item.source || !miss.field.startsWith(item.field)) return false;
  return KEYS.test(miss.field.slice(item.field.length).replace(/^\./, ''));
}

const conditionsOf = (node: CelExpression): CelExpression[] =>
  node.type === 'operator' && node.operator === '&&' ? node.operands.flatMap(conditionsOf) : [node];

/** Returns the list items that pass the most conditions before failing one. Ties go to the newest item. */
function mostPromising(scopes: readonly Scope[], test: CelExpression): Scope[] {
  const conditions = conditionsOf(test);
  const ranked = scopes.map((scope) => ({ scope, rank: conditions.findIndex((each) => scope.value(each) !== true) }));
  const best = new Set(
    ranked
      .reverse()
      .sort((a, b) => b.rank - a.rank)
      .slice(0, COMPARED_MAX)
      .map(({ scope }) => scope),
  );
  return scopes.filter((scope) => best.has(scope));
}

/** If no string in a list resembles the expected one, rewrites `miss` to show the whole list instead of its closest item. */
function inWholeList(miss: Miss, list: Place | undefined, items: unknown): Miss {
  const { field, found, relation, isNegated } = miss;
  if (!list?.item || field !== list.field || typeof found !== 'string' || isNegated || !Array.isArray(items) || distanceOf(miss) < 0.3)
    return miss;
  return { ...miss, ...list, relation: relation === '==' ? 'contains' : relation, found: items.length > LISTED_MAX ? undefined : items };
}

const hasFields = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** Narrows a comparison of two structures, such as a spec and its earlier copy, to the first field in which they differ. */
function firstDifference(miss: Miss): Miss {
  const { found, expected, field, path } = miss;
  const areLists = Array.isArray(found) && Array.isArray(expected) && found.length === expected.length;
  if (!areLists && !(hasFields(found) && hasFields(expected)))
    return expected === undefined ? { ...miss, relation: 'has', isNegated: true } : miss;
  const key = Object.keys({ ...expected, ...found }).find((each) => !deepEqual(fieldAt(found, [each]), fieldAt(expected, [each])));
  if (key === undefined) return miss;
  const place = areLists ? { path: [...path, Number(key)] } : { path: [...path, key], field: `${field}.${key}` };
  return firstDifference({ ...miss, ...place, found: fieldAt(found, [key]), expected: fieldAt(expected, [key]) });
}

export class MissFinder {
  /** With `isFinal`, the work is being graded, so a difference from `before` is worth reporting. During a lesson, it may be a step on the way. */
  constructor(
    private readonly mayBeMeant: (candidate: Candidate) => boolean,
    private readonly isFinal = false,
  ) {}

  /** Returns the comparisons that keep `node` from evaluating to `wanted`, or an empty list if it does. */
  missesOf(node: CelExpression, scope: Scope, wanted = true): Miss[] {
    if (wanted && node.type === 'operator' && node.operator === '&&') return node.operands.flatMap((each) => this.missesOf(each, scope));
    if (scope.value(node) === wanted) return [];
    if (node.type === 'operator') return this.#inOperator(node.operator, node.operands, scope, wanted);
    if (node.type !== 'call') return this.#compare(node, '==', wanted, scope, true);
    const search = searchIn(node, 'all', 'exists', 'exists_one', 'existsOne');
    if (search) return (node.name === 'all') === wanted ? this.#offender(search, scope, wanted) : this.#nearest(search, scope, wanted);
    const [first] = node.parameters;
    if (node.name === 'has' && first) return this.#compare(first, 'has', undefined, scope, wanted);
    if (!node.of || !first || !TEXT_TESTS.includes(node.name)) return this.#compare(node.of ?? node, 'matches', undefined, scope, wanted);
    if (scope.place(first)?.source === 'printed') return this.#compare(first, 'matches', undefined, scope, wanted);
    return this.#compare(node.of, node.name as Relation, scope.value(first), scope, wanted);
  }

  #inOperator(operator: string, operands: readonly CelExpression[], scope: Scope, wanted: boolean): Miss[] {
    const [left, right, third] = operands as [CelExpression, CelExpression, CelExpression];
    if (operator === '!') return this.missesOf(left, scope, !wanted);
    if (operator === '!=') return this.#inOperator('==', operands, scope, !wanted);
    if (operator === '?:') return this.missesOf(scope.value(left) === true ? right : third, scope, wanted);
    if (operator === '&&' || operator === '||') {
      const sides = operands.map((each) => this.missesOf(each, scope, wanted)).filter(({ length }) => length > 0);
      if ((operator === '&&') === wanted) return sides.flat();
      // In `!(a && b)` and `!a || b`, `a` only selects the items, so report `b`, which is the real requirement.
      if (!wanted) return sides.at(-1) ?? [];
      // Report the `||` alternative that is closest to passing. Prefer those about the same kind of object as the first alternative,
      // because the others usually allow for solutions that the step doesn't teach.
      const cost = ([miss]: Miss[]): number =>
        distanceOf(miss!) + (miss!.isNegated ? KEY_COST : 0) + Number(miss!.source !== sides[0]![0]!.source);
      return cheapest(sides, cost) ?? [];
    }
    if (!MIRRORED[operator]) return [];
    if (left.type === 'call' && left.name === 'compareTo' && left.of)
      return this.#inOperator(operator, [left.of, ...left.parameters], scope, wanted);
    const isMirrored =
      (scope.place(left)?.source ?? 'before') === 'before' ||
      (scope.place(right)?.source === 'printed' && scope.place(left)?.source !== 'printed');
    const [actual, other] = isMirrored ? [right, left] : [left, right];
    const misses = this.#compare(actual, isMirrored ? MIRRORED[operator] : (operator as Relation), scope.value(other), scope, wanted);
    const origin = scope.place(other);
    const isEdit = ({ relation, isNegated, expected, field }: Miss): boolean =>
      origin?.source === 'before' && relation === '==' && !isNegated && expected !== undefined && field !== '';
    return misses.map((miss) => ({ origin, ...(isEdit(miss) ? firstDifference(miss) : miss) }));
  }

  #compare(node: CelExpression, relation: Relation, expected: unknown, scope: Scope, wanted: boolean): Miss[] {
    const [place, found] = [scope.place(node), scope.value(node)];
    if (!place) return [];
    // For a missing label, show the labels that are there, so that the learner can spot a misspelled key.
    if (
      found === undefined &&
      relation === '==' &&
      (node.type === 'field' || node.type === 'index') &&
      LABELS.test(place.field) &&
      !KEYS.test(place.field)
    ) {
      const key = node.type === 'field' ? node.name : String(scope.value(node.key));
      return this.#compare(node.of, 'contains', { [key]: expected }, scope, wanted);
    }
    const isCount = node.type === 'call' && node.name === 'size';
    const filter = filterBehind(node);
    const lacksItems = isCount ? wanted && (relation === '>' || Number(found) < Number(expected)) : found === undefined && !place.item;
    const nearest = filter && lacksItems ? this.#nearest(filter, scope, true) : [];
    // If some items match, reporting their count is more useful than reporting a missing item.
    const isMoreUseful =
      nearest[0] && (!found || (nearest[0].relation !== 'exists' && !KEYS.test(nearest[0].field) && !nearest[0].path.includes(ANY_ITEM)));
    return isMoreUseful ? nearest : [{ ...place, relation, isNegated: !wanted, found, expected, isCount }];
  }

  #itemScopes({ list, name }: Search, scope: Scope): Scope[] {
    // Evaluate a list literal item by item, because evaluating it as a whole fails if any of its fields is unset.
    const range = list.type === 'list' ? list.items.map((each) => scope.value(each)) : (scope.value(list) ?? []);
    const items: readonly unknown[] = Array.isArray(range) ? range : Object.keys(range);
    return items.slice(-ITEMS_MAX).map((item, at) => scope.with(name, list, item, at));
  }

  #judge({ name, test }: Search, scope: Scope, wanted: boolean): { place: Place | undefined; keys: Miss[]; others: Miss[] } {
    const place = scope.place({ type: 'name', name, at: 0 });
    const misses = this.missesOf(test, scope, wanted);
    return { place, keys: misses.filter((miss) => isKeyOf(place, miss)), others: misses.filter((miss) => !isKeyOf(place, miss)) };
  }

  /** Explains a failed "all items" test by the first item that fails it. */
  #offender(search: Search, scope: Scope, wanted: boolean): Miss[] {
    const offender = this.#itemScopes(search, scope).find((each) => each.value(search.test) !== wanted);
    if (!offender) return this.#compare(search.list, 'has', undefined, scope, true);
    const { place, keys, others } = this.#judge(search, offender, wanted);
    // An object's owner only says what it is. The learner can't change that, so the obstacle is that the object exists.
    const isUnwanted = wanted
      ? others.length > 0 && others.every(({ field }) => field.startsWith('metadata.ownerReferences'))
      : others.length === 0;
    return isUnwanted && place?.field === '' ? [{ ...place, relation: 'exists', isNegated: true }] : [...others, ...keys];
  }

  /** Explains a failed search in `before` by how the present differs from the earlier object that the search selects. */
  #changes(search: Search, scope: Scope, wanted: boolean): Miss[] | undefined {
    if (!this.isFinal) return undefined;
    const all = mostPromising(this.#itemScopes(search, scope), search.test).map((each) => this.missesOf(search.test, each, wanted));
    return cheapest(
      all.filter((misses) => misses.length > 0 && misses.every(({ source }) => source !== 'before')),
      (misses) => costOf(misses) + KEY_COST * misses.filter(({ field }) => KEYS.test(field)).length,
    );
  }

  /** Explains a failed "any item" test by the item that comes closest to passing. Ties go to the newest item. */
  #nearest(search: Search, scope: Scope, wanted: boolean): Miss[] {
    const list = scope.place(search.list);
    const isTop = list !== undefined && isWhole(list);
    if (list && INTERNAL_SOURCES.includes(list.source))
      return (list.source === 'before' && this.#changes(search, scope, wanted)) || [{ ...list, relation: 'exists', isNegated: false }];
    const scopes = mostPromising(this.#itemScopes(search, scope), search.test);
    const filter = filterBehind(search.list);
    if (scopes.length === 0 && filter && !list?.item) return this.#nearest(filter, scope, true);
    const judged = scopes.map((each) => this.#judge(search, each, wanted)).filter(({ keys, others }) => keys.length + others.length > 0);
    const { keys, others } = this.#judge(search, scope.with(search.name, search.list, {}, 0), wanted);
    // If the expected name comes from a reference in another object, report that reference as the mistake, because the learner wrote it.
    const isName = ({ field }: Miss): boolean => field === 'metadata.name';
    const { origin, expected: found } = keys.find(isName) ?? {};
    if (isTop && origin && REFERENCE.test(origin.field) && judged.every((each) => each.keys.some(isName)))
      return [{ ...origin, relation: '==', isNegated: false, found, refersTo: list.source }];
    const selectors = [...keys, ...others].filter(({ field, isNegated }) => SELECTS.test(field) && !isNegated);
    const isSelected = (misses: readonly Miss[]): boolean =>
      filter !== undefined || selectors.some(({ field }) => !misses.some((miss) => miss.field.startsWith(field)));
    const meant = judged.filter((each) =>
      isTop
        ? this.mayBeMeant({ ...each, ...(each.place ?? list), isSelected: isSelected([...each.keys, ...each.others]) })
        : each.keys.length === 0,
    );
    const nearest = cheapest(meant.reverse(), (each) => KEY_COST * costOf(each.keys) + costOf(each.others));
    // If several etcdctl calls used a wrong key, explain the latest, which is the one that the learner is looking at.
    const best = list?.source === 'etcdctl' && nearest?.keys.length ? meant[0] : nearest;
    if (best) return [...best.keys, ...best.others].map((miss) => inWholeList(miss, list, scope.value(search.list)));
    // An item with the right identity exists, so leave out the identifying `keys`, which would make the text say that it's missing.
    if (isTop && judged.some((each) => each.keys.length === 0)) return [{ ...list, relation: 'exists', isNegated: false }];
    if (isTop) return [{ ...list, relation: 'exists', isNegated: false, keys }];
    // If even an empty item passes the test, as with optional fields, explain the last real item instead.
    if (keys.length + others.length === 0) return judged.at(-1)?.keys ?? [];
    const [first, ...rest] = [...keys, ...others];
    const present = judged.map((each) => each.keys[0]!.found);
    return first ? [{ ...first, field: first.field.replace('..', '.'), found: present.length > 0 ? present : undefined }, ...rest] : [];
  }
}

// Label selectors (k8s.io/apimachinery labels): the text form of kubectl -l and the LabelSelector form of specs.
import type { Requirement, SelectorOperator } from './selector-requirement.ts';
import { parseSelectorText } from './selector-text.ts';

export interface LabelSelector {
  matchLabels?: { [key: string]: string };
  matchExpressions?: LabelSelectorRequirement[];
}
export interface LabelSelectorRequirement {
  key: string;
  operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist' | (string & {});
  values?: string[];
}
export interface Selector {
  readonly requirements: readonly Requirement[];
  /** Whether labels satisfy every requirement. */
  matches(labels: Readonly<Record<string, string>> | undefined): boolean;
  /** True when it selects everything. */
  readonly isEmpty: boolean;
  /** Canonical text form: "app=web,tier in (a,b)". */
  toString(): string;
}

const integerPattern = /^[+-]?\d+$/;

function satisfies(requirement: Requirement, labels: Readonly<Record<string, string>>): boolean {
  const value = Object.hasOwn(labels, requirement.key) ? labels[requirement.key] : undefined;
  switch (requirement.operator) {
    case 'in':
    case '=':
    case '==':
      return value !== undefined && requirement.values.includes(value);
    case 'notin':
    case '!=':
      return value === undefined || !requirement.values.includes(value);
    case 'exists':
      return value !== undefined;
    case '!':
      return value === undefined;
    case 'gt':
    case 'lt': {
      const bound = requirement.values[0];
      if (value === undefined || bound === undefined || !integerPattern.test(value)) return false;
      return requirement.operator === 'gt' ? BigInt(value) > BigInt(bound) : BigInt(value) < BigInt(bound);
    }
  }
}

function formatRequirement({ key, operator, values }: Requirement): string {
  switch (operator) {
    case 'in':
    case 'notin':
      return `${key} ${operator} (${values.join(',')})`;
    case 'exists':
      return key;
    case '!':
      return `!${key}`;
    case 'gt':
      return `${key}>${values[0] ?? ''}`;
    case 'lt':
      return `${key}<${values[0] ?? ''}`;
    default:
      return `${key}${operator}${values[0] ?? ''}`;
  }
}

function selectorOf(list: readonly Requirement[]): Selector {
  const requirements = [...list].sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
  return {
    requirements,
    isEmpty: requirements.length === 0,
    matches: (labels) => requirements.every((requirement) => satisfies(requirement, labels ?? {})),
    toString: () => requirements.map(formatRequirement).join(','),
  };
}

/** Parses a label selector such as `app=web`. Throws an Error with Kubernetes' message ("unable to parse requirement: …"). */
export function parseSelector(text: string): Selector {
  return selectorOf(parseSelectorText(text));
}

/** Compiles a LabelSelector. Undefined selects nothing, and {} selects everything. Throws for an unknown operator. */
export function selectorFromLabelSelector(selector: LabelSelector | undefined | null): Selector {
  if (!selector) return nothing();
  const list: Requirement[] = Object.entries(selector.matchLabels ?? {}).map(([key, value]) => ({ key, operator: '=', values: [value] }));
  for (const { key, operator, values } of selector.matchExpressions ?? []) {
    const found = { In: 'in', NotIn: 'notin', Exists: 'exists', DoesNotExist: '!' }[operator as 'In'] as SelectorOperator | undefined;
    if (!found) throw new Error(`"${operator}" is not a valid label selector operator`);
    list.push({ key, operator: found, values: [...(values ?? [])].sort() });
  }
  return selectorOf(list);
}

/** Builds a selector from exact key-value pairs, such as a Service's `spec.selector`. */
export function selectorFromMap(labels: Readonly<Record<string, string>>): Selector {
  return selectorOf(Object.entries(labels).map(([key, value]) => ({ key, operator: '=', values: [value] })));
}

/** The LabelSelector as kubectl prints it ("app=web,env in (a,b)", "<none>" when empty). */
export function formatLabelSelector(selector: LabelSelector | undefined | null): string {
  if (!selector) return '<none>';
  return selectorFromLabelSelector(selector).toString() || '<none>';
}

/** Selects nothing. */
export function nothing(): Selector {
  return { requirements: [], isEmpty: false, matches: () => false, toString: () => '' };
}

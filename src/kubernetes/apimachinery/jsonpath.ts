// kubectl's JSONPath templates: {.items[*].metadata.name}, {range}…{end}, filters, recursion, slices, unions.
import { isObject } from '#stdlib';
import { parseTemplate, type Node, type TemplateNode } from './jsonpath-parser.ts';
import { formatSortedJson } from './json.ts';

export interface JsonPath {
  /** Renders the template with `data`. A missing key throws kubectl's "x is not found", unless `allowMissingKeys` is set. */
  execute(data: unknown, options?: JsonPathOptions): string;
  /** Returns the values that each top-level {…} matches, in order. Literal text between them counts as a value. */
  find(data: unknown, options?: JsonPathOptions): unknown[][];
}
export interface JsonPathOptions {
  allowMissingKeys?: boolean;
  /** Formats a scalar result, or a value in an error message. By default, results are plain text and values in errors are JSON. */
  format?: (value: unknown) => string;
}

/** The most intermediate values that evaluating one template may produce. Each `..` and each union multiplies them. */
const VALUES_MAX = 5_000_000;

class Evaluator {
  private found = 0;
  constructor(private readonly options: JsonPathOptions) {}

  /** Returns one list of results for each {…} or literal text. A range repeats its body for each value. */
  template(nodes: readonly TemplateNode[], current: unknown): unknown[][] {
    const results: unknown[][] = [];
    for (const node of nodes) {
      if (node.type === 'fault') throw new Error(node.message);
      if (node.type === 'text') results.push([node.text]);
      else if (node.type === 'range') {
        const values = this.path(node.path, [current]);
        // Evaluate an empty range's body once anyway and discard the output, so that its errors are reported.
        if (values.length === 0) this.template(node.body, undefined);
        for (const value of values) for (const result of this.template(node.body, value)) results.push(result);
      } else results.push(this.path(node.path, [current]));
    }
    return results;
  }

  path(nodes: readonly Node[], start: readonly unknown[]): unknown[] {
    let values = [...start];
    for (const node of nodes) values = this.counted(this.step(node, values));
    return values;
  }

  private counted(values: unknown[]): unknown[] {
    this.found += values.length;
    if (this.found > VALUES_MAX) throw new Error(`the template finds more than ${VALUES_MAX} values`);
    return values;
  }

  private step(node: Node, values: readonly unknown[]): unknown[] {
    switch (node.type) {
      case 'fault':
        throw new Error(node.message);
      case 'current':
        return [...values];
      case 'literal':
        return [node.value];
      case 'field':
        return this.field(node.name, values);
      case 'wildcard':
        return values.flatMap((value) => (Array.isArray(value) ? (value as unknown[]) : isObject(value) ? Object.values(value) : []));
      case 'recursive':
        return values.flatMap((value) => this.counted(descendants(value)));
      case 'slice': {
        const found: unknown[] = [];
        for (const value of values) {
          const items = this.slice(node, value);
          // As in kubectl, stop at the first list for which the slice selects nothing, and ignore the lists after it.
          if (items.length === 0 && Array.isArray(value)) break;
          for (const item of items) found.push(item);
        }
        return found;
      }
      case 'union': {
        const found: unknown[] = [];
        for (const member of node.members) for (const value of this.path(member, values)) found.push(value);
        return found;
      }
      case 'filter':
        return values.flatMap((value) => {
          if (Array.isArray(value)) return (value as unknown[]).filter((item) => this.isMatch(node, item));
          throw new Error(`${(this.options.format ?? formatSortedJson)(value)} is not array or slice and cannot be filtered`);
        });
    }
  }

  private field(name: string, values: readonly unknown[]): unknown[] {
    const found = values.flatMap((value) =>
      isObject(value) && Object.hasOwn(value, name) && value[name] !== undefined ? [value[name]] : [],
    );
    if (values.length > 0 && !found.length && !this.options.allowMissingKeys) throw new Error(`${name} is not found`);
    return found;
  }

  /** A single index is treated as a one-element slice. Negative indexes count from the end. */
  private slice(node: Extract<Node, { type: 'slice' }>, value: unknown): unknown[] {
    if (value === null || value === undefined) return [];
    if (!Array.isArray(value)) throw new Error(`${goTypeOf(value)} is not array or slice`);
    const list = value as unknown[];
    const { length } = list;
    const fromBack = (index: number): number => (index < 0 ? index + length : index);
    const start = node.from ?? 0;
    const from = fromBack(start);
    const until = node.single ? (start + 1 <= 0 ? start + 1 + length : start + 1) : fromBack(node.to ?? length);
    if (from === until) return [];
    const refuse = (index: number): never => {
      throw new Error(`array index out of bounds: index ${index}, length ${length}`);
    };
    if (from < 0 || from >= length) refuse(from);
    if (until < 0 || until > length) refuse(until - 1);
    if (from > until) throw new Error(`starting index ${from} is greater than ending index ${until}`);
    const step = node.step ?? 1;
    if (step <= 0) throw new Error('step must be > 0');
    const items = list.slice(from, until);
    return step === 1 ? items : items.filter((_, index) => index % step === 0);
  }

  private isMatch(node: Extract<Node, { type: 'filter' }>, item: unknown): boolean {
    if (node.operator === 'exists') return new Evaluator({ allowMissingKeys: true }).path(node.left, [item]).length > 0;
    const left = this.path(node.left, [item]);
    const right = left.length > 0 ? this.path(node.right, [item]) : [];
    if (!right.length) return false;
    if (left.length > 1 || right.length > 1) throw new Error('can only compare one element at a time');
    return compare(left[0], right[0], node.operator);
  }
}

function goTypeOf(value: unknown): string {
  if (typeof value === 'bigint' || Number.isInteger(value)) return 'int64';
  const names: Record<string, string> = { number: 'float64', boolean: 'bool', string: 'string' };
  return names[typeof value] ?? 'map[string]interface {}';
}

/** Applies a filter's comparison operator. Both values must have the same type, so the number 80 can't be compared with "80". */
function compare(left: unknown, right: unknown, operator: string): boolean {
  const [a, b] = [left, right] as [number, number];
  if (!/^([=!]=|[<>]=?)$/.test(operator)) throw new Error(`unrecognized filter operator ${operator}`);
  if (typeof left === 'object' || typeof right === 'object') throw new Error('invalid type for comparison');
  if (goTypeOf(left) !== goTypeOf(right)) throw new Error('incompatible types for comparison');
  return operator === '!=' ? a !== b : operator.includes(a < b ? '<' : a > b ? '>' : '=');
}

/** Returns the value and all nested objects and lists, for the `..` operator. */
function descendants(value: unknown): unknown[] {
  if (typeof value !== 'object' || value === null) return [];
  return [value, ...Object.values(value).flatMap(descendants)];
}

/** Formats a result: scalars as plain text, and objects and lists as JSON with sorted keys. */
function printed(value: unknown, format: JsonPathOptions['format'] = String): string {
  return typeof value === 'object' || value === undefined ? formatSortedJson(value) : format(value);
}

/** Reads a template. Throws an Error with kubectl's text ("unclosed action" …). */
export function parseJsonPath(template: string): JsonPath {
  const nodes = parseTemplate(template);
  const find = (data: unknown, options: JsonPathOptions = {}): unknown[][] => new Evaluator(options).template(nodes, data);
  return {
    find,
    execute: (data, options) =>
      find(data, options)
        .map((values) => values.map((value) => printed(value, options?.format)).join(' '))
        .join(''),
  };
}

/**
 * Expands the short forms that custom-columns and --sort-by accept, such as "metadata.name", to "{.metadata.name}". Throws with kubectl's
 * message.
 */
export function relaxedJsonPath(expression: string): string {
  if (expression === '') return '';
  const match = /^(?:\{\.?([^{}]+)\}|\.?([^{}]+))$/.exec(expression);
  if (!match) throw new Error(`unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'`);
  return `{.${match[1] ?? match[2] ?? ''}}`;
}

/** Validates a value against a JSON Schema of draft 4 to 2020-12. A dynamic reference is treated as an ordinary one. */
import { isObject } from '#stdlib';
import type { Values } from '../../chart/chart.ts';
import { HelmError } from '../../command.ts';
import { getKey } from '../tables.ts';
import { assertionProblems, basicProblem } from './assertions.ts';
import type { SchemaDocument } from './document.ts';
import { grouped, pointerTo, quote, quoteAll, ungrouped, type Problem } from './problems.ts';

/** The limit on validation steps, because a few references inside `anyOf` can cause exponential work. */
const STEPS_MAX = 1_000_000;
const DEPTH_MAX = 600;

/** The state of one validation step, which applies one schema to one value. */
interface ValidationStep {
  readonly schema: Values;
  readonly value: unknown;
  readonly at: string;
  readonly problems: Problem[];
  /** The keys or indexes that some keyword has evaluated. `unevaluatedProperties` and `unevaluatedItems` apply to the rest. */
  readonly evaluated: Set<string | number>;
  /** The enclosing step, if this schema was reached from another schema for the same value, as through `$ref` or `allOf`. */
  readonly outer: ValidationStep | undefined;
}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const tableOf = (value: unknown): Values => (isObject(value) ? value : {});

class Validator {
  #steps = 0;
  #depth = 0;

  constructor(private readonly document: SchemaDocument) {}

  check(schema: unknown, value: unknown, at: string, outer?: ValidationStep): readonly Problem[] {
    if (!isObject(schema)) return schema === false ? [{ at, message: 'false schema' }] : [];
    for (let each = outer; each; each = each.outer) if (each.schema === schema) return [{ at, message: 'reference cycle' }];
    if (++this.#steps > STEPS_MAX || ++this.#depth > DEPTH_MAX) throw new HelmError('the schema is too complex for the lab to check');
    const step: ValidationStep = { schema, value, at, problems: [], evaluated: new Set(), outer };
    this.#apply(step);
    this.#depth--;
    if (step.problems.length === 0) for (const key of step.evaluated) outer?.evaluated.add(key);
    return step.problems;
  }

  #apply(step: ValidationStep): void {
    const { document } = this;
    const { schema, value, at, problems } = step;
    const isOnlyReference = document.isOnlyReference(schema);
    const basic = isOnlyReference ? undefined : basicProblem(schema, value, document.draft);
    if (basic !== undefined) return void problems.push({ at, message: basic });
    for (const target of document.targetsOf(schema))
      for (const problem of grouped(at, ungrouped(this.#checkSameValue(step, target)))) problems.push({ ...problem, isGroup: false });
    if (isOnlyReference) return;
    for (const message of assertionProblems(document, schema, value)) problems.push({ at, message });
    if (isObject(value)) this.#properties(step, value);
    if (Array.isArray(value)) this.#items(step, value);
    this.#combinations(step);
    const rest = schema[Array.isArray(value) ? 'unevaluatedItems' : 'unevaluatedProperties'];
    if (document.draft < 2019 || rest === undefined) return;
    for (const [key, item] of Array.isArray(value) ? value.entries() : Object.entries(tableOf(value)))
      if (!step.evaluated.has(key)) this.#checkMember(step, rest, key, item);
  }

  /** Applies another schema to the same value. Returns at most one problem. */
  #checkSameValue(step: ValidationStep, schema: unknown): readonly Problem[] {
    return grouped(step.at, this.check(schema, step.value, step.at, step));
  }

  #checkMember(step: ValidationStep, schema: unknown, key: string | number, item: unknown): void {
    const at = pointerTo(step.at, key);
    step.evaluated.add(key);
    step.problems.push(...grouped(at, this.check(schema, item, at)));
  }

  #properties(step: ValidationStep, table: Values): void {
    const { schema, at, problems } = step;
    const { properties, patternProperties, additionalProperties, propertyNames, dependencies, dependentSchemas } = schema;
    const refused: string[] = [];
    for (const [key, item] of Object.entries(table)) {
      const byPattern = Object.entries(tableOf(patternProperties)).filter(([pattern]) => this.document.matches(pattern, key));
      const rules = [getKey(tableOf(properties), key), ...byPattern.map(([, rule]) => rule)].filter((rule) => rule !== undefined);
      if (rules.length === 0 && additionalProperties === false) refused.push(key);
      else if (rules.length === 0 && additionalProperties !== undefined) rules.push(additionalProperties);
      for (const rule of rules) this.#checkMember(step, rule, key, item);
      const causes = this.document.draft >= 6 ? this.check(propertyNames, key, '') : [];
      if (causes.length > 0) problems.push({ at: '', message: `invalid propertyName ${quote(key)}`, causes });
      for (const dependent of [dependencies, this.document.draft >= 2019 && dependentSchemas])
        problems.push(...this.#checkSameValue(step, getKey(tableOf(dependent), key)));
    }
    if (refused.length > 0) problems.push({ at, message: `additional properties ${quoteAll(refused)} not allowed` });
  }

  #items(step: ValidationStep, list: readonly unknown[]): void {
    const { items, prefixItems, additionalItems, contains } = step.schema;
    const isTuple = Array.isArray(items);
    const leading = listOf(this.document.draft >= 2020 ? prefixItems : items);
    const rest = isTuple ? additionalItems : items;
    const isRestRefused = isTuple && rest === false;
    for (const [index, item] of list.entries()) {
      if (index < leading.length) this.#checkMember(step, leading[index], index, item);
      else if (rest !== undefined && !isRestRefused) this.#checkMember(step, rest, index, item);
    }
    if (isRestRefused && list.length > leading.length)
      step.problems.push({ at: step.at, message: `last ${list.length - leading.length} additionalItem(s) not allowed` });
    if (contains !== undefined && this.document.draft >= 6) this.#contains(step, list);
  }

  #contains({ schema, at, problems, evaluated }: ValidationStep, list: readonly unknown[]): void {
    const results = list.map((item, index) => grouped(pointerTo(at, index), this.check(schema['contains'], item, pointerTo(at, index))));
    const matched = [...results.keys()].filter((index) => results[index]!.length === 0);
    if (this.document.draft >= 2020) for (const index of matched) evaluated.add(index);
    const { minContains: min, maxContains: max } = this.document.draft >= 2019 ? schema : ({} as Values);
    const outcome = matched.length === 0 ? 'none matched' : `matched ${matched.length} items at ${matched.join(' ')}`;
    const rule = `items required to match contains schema, but ${outcome}`;
    if (matched.length < (typeof min === 'number' ? min : 1))
      problems.push({
        at,
        message: typeof min === 'number' ? `min ${min} ${rule}` : 'no items match contains schema',
        causes: results.flat(),
      });
    if (typeof max === 'number' && matched.length > max) problems.push({ at, message: `max ${max} ${rule}` });
  }

  #combinations(step: ValidationStep): void {
    const { schema, at, problems } = step;
    const resultsOf = (keyword: string): (readonly Problem[])[] => listOf(schema[keyword]).map((each) => this.#checkSameValue(step, each));
    const passes = (keyword: string): boolean => this.#checkSameValue(step, schema[keyword]).length === 0;
    if (schema['not'] !== undefined && passes('not')) problems.push({ at, message: "'not' failed" });
    const allOf = resultsOf('allOf').flat();
    if (allOf.length > 0) problems.push({ at, message: "'allOf' failed", causes: allOf });
    const anyOf = resultsOf('anyOf');
    if (anyOf.length > 0 && anyOf.every((result) => result.length > 0))
      problems.push({ at, message: "'anyOf' failed", causes: anyOf.flat() });
    const oneOf = resultsOf('oneOf');
    const matched = [...oneOf.keys()].filter((index) => oneOf[index]!.length === 0);
    if (matched.length > 1) problems.push({ at, message: `'oneOf' failed, subschemas ${matched[0]}, ${matched[1]} matched` });
    if (oneOf.length > 0 && matched.length === 0) problems.push({ at, message: "'oneOf' failed, none matched", causes: oneOf.flat() });
    if (schema['if'] !== undefined && this.document.draft >= 7)
      problems.push(...this.#checkSameValue(step, schema[passes('if') ? 'then' : 'else']));
  }
}

/** Validates a value, which must not contain bigints, and returns its problems. Throws HelmError if that takes too many steps. */
export const validate = (document: SchemaDocument, value: unknown): readonly Problem[] =>
  ungrouped(new Validator(document).check(document.root, value, ''));

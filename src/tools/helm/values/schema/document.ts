/** A JSON Schema with its references resolved and its patterns compiled. */
import { NO_INTERNET } from '#shell';
import { isObject, PatternError, quoteGo, type Pattern, type Regexps } from '#stdlib';
import type { Values } from '../../chart/chart.ts';
import { HelmError } from '../../command.ts';
import { getKey } from '../tables.ts';

/** The URL that Helm gives to values.schema.json. */
export const SCHEMA_URL = 'file:///values.schema.json';

const SCHEMA_KEYWORDS = `additionalProperties additionalItems unevaluatedProperties unevaluatedItems propertyNames contains not if then else
  items prefixItems allOf anyOf oneOf`.split(/\s+/);
const SCHEMA_MAP_KEYWORDS = ['properties', 'patternProperties', 'dependencies', 'dependentSchemas'];
const REFERENCE_KEYWORDS = ['$ref', '$recursiveRef', '$dynamicRef'];

/** Returns the schemas directly inside a schema. */
function subschemas(schema: Values, mapKeywords: readonly string[]): Values[] {
  const inMaps = mapKeywords.flatMap((keyword) => (isObject(schema[keyword]) ? Object.values(schema[keyword]) : []));
  return [...SCHEMA_KEYWORDS.flatMap((keyword) => schema[keyword]), ...inMaps].filter(isObject);
}

function loadFailure(url: string): HelmError {
  const reason = /^https?:/.test(url)
    ? `HTTP request failed for ${url}: ${NO_INTERNET}. Add --skip-schema-validation to continue without the schema`
    : 'the lab only follows references within values.schema.json';
  return new HelmError(`failing loading ${quoteGo(url)}: ${reason}`);
}

/** Returns the draft that a URL names: 4, 6, 7, 2019 or 2020. */
function draftAt(url: string): number | undefined {
  const found = /^(?:https?:\/\/)?json-schema\.org\/(?:draft-0([467])\/|draft\/(2019)-09\/|draft\/2020-12\/)?schema#?$/.exec(url);
  return found ? Number(found[1] ?? found[2] ?? 2020) : undefined;
}

/** Returns the draft of a schema. The default is the latest one. Throws HelmError. */
export function draftOf(root: unknown): number {
  const url = isObject(root) ? root['$schema'] : undefined;
  if (typeof url !== 'string') return 2020;
  const draft = draftAt(url);
  if (draft === undefined) throw loadFailure(url.replace(/#.*/, ''));
  return draft;
}

/** Splits a reference into an absolute URL and a fragment. */
function resolveUrl(base: string, reference: string): [url: string, fragment: string] {
  const [path = '', fragment = ''] = reference.split(/#(.*)/s);
  try {
    return [path === '' ? base : new URL(path, base).href, decodeURIComponent(fragment)];
  } catch (error) {
    if (!(error instanceof TypeError || error instanceof URIError)) throw error;
    throw new HelmError(`error in parsing ${quoteGo(reference)}: invalid URL`);
  }
}

/** A schema that is ready to validate values. The constructor throws HelmError if a reference or a pattern is broken. */
export class SchemaDocument {
  /** The schemas that have a URL, from `$id` or from an anchor. */
  readonly #named = new Map<string, unknown>();
  readonly #bases = new Map<Values, string>();
  readonly #targets = new Map<Values, unknown[]>();
  readonly #patterns = new Map<string, Pattern>();

  constructor(
    readonly root: unknown,
    readonly draft: number,
    private readonly regexps: Regexps,
  ) {
    this.#named.set(SCHEMA_URL, root);
    if (!isObject(root)) return;
    this.#index(root, SCHEMA_URL);
    // Resolve references only in the schemas that are reachable from the root, because an unused definition is allowed to be broken.
    const reachable = new Set([root]);
    for (const schema of reachable) for (const next of this.#link(schema)) reachable.add(next);
  }

  /** Returns the schemas that a schema's references lead to. */
  targetsOf(schema: Values): readonly unknown[] {
    return this.#targets.get(schema) ?? [];
  }

  /** Whether a text matches a pattern of this schema. */
  matches(pattern: string, text: string): boolean {
    return this.#compile(pattern).test(text);
  }

  /** Whether only a schema's `$ref` applies. Before draft 2019, the keywords next to a `$ref` are ignored. */
  isOnlyReference(schema: Values): boolean {
    return this.draft < 2019 && typeof schema['$ref'] === 'string';
  }

  #index(schema: Values, outerBase: string): void {
    const id = this.isOnlyReference(schema) ? undefined : schema[this.draft === 4 ? 'id' : '$id'];
    const [base, fragment] = typeof id === 'string' ? resolveUrl(outerBase, id) : [outerBase, ''];
    if (base !== outerBase) this.#named.set(base, schema);
    for (const anchor of [fragment, schema['$anchor'], schema['$dynamicAnchor']])
      if (typeof anchor === 'string' && anchor !== '') this.#named.set(`${base}#${anchor}`, schema);
    this.#bases.set(schema, base);
    for (const inner of subschemas(schema, [...SCHEMA_MAP_KEYWORDS, 'definitions', '$defs'])) this.#index(inner, base);
  }

  #link(schema: Values): Values[] {
    const references = REFERENCE_KEYWORDS.map((keyword) => schema[keyword]).filter((reference) => typeof reference === 'string');
    const targets = references.map((reference) => this.#resolve(this.#bases.get(schema)!, reference));
    this.#targets.set(schema, targets);
    if (this.isOnlyReference(schema)) return targets.filter(isObject);
    const { pattern, patternProperties } = schema;
    if (typeof pattern === 'string') this.#compile(pattern);
    if (isObject(patternProperties)) for (const source of Object.keys(patternProperties)) this.#compile(source);
    return [...targets.filter(isObject), ...subschemas(schema, SCHEMA_MAP_KEYWORDS)];
  }

  #resolve(base: string, reference: string): unknown {
    const [url, fragment] = resolveUrl(base, reference);
    // Treat a reference to a standard metaschema as `true`, the schema that accepts every value.
    if (draftAt(url) !== undefined && !this.#named.has(url)) return true;
    if (!this.#named.has(url)) throw loadFailure(url);
    const full = quoteGo(`${url}#${fragment}`);
    if (fragment !== '' && !fragment.startsWith('/')) {
      if (this.#named.has(`${url}#${fragment}`)) return this.#named.get(`${url}#${fragment}`);
      throw new HelmError(`anchor in ${full} not found in schema ${quoteGo(url)}`);
    }
    let target = this.#named.get(url);
    for (const token of fragment.split('/').slice(1)) {
      const key = token.replaceAll('~1', '/').replaceAll('~0', '~');
      target = typeof target === 'object' && target !== null ? getKey(target as Values, key) : undefined;
    }
    if (target === undefined) throw new HelmError(`json-pointer in ${full} not found`);
    if (isObject(target) && !this.#bases.has(target)) this.#index(target, url);
    return target;
  }

  #compile(source: string): Pattern {
    try {
      const pattern = this.#patterns.get(source) ?? this.regexps.compile(source, { dialect: 'go' });
      this.#patterns.set(source, pattern);
      return pattern;
    } catch (error) {
      if (!(error instanceof PatternError)) throw error;
      throw new HelmError(`invalid regex ${quoteGo(source)} at ${quoteGo(SCHEMA_URL)}: ${error.message}`);
    }
  }
}

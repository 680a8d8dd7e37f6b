/** Converts a parsed YAML document to JSON values as sigs.k8s.io/yaml does: `yes` is true, `08:30` and dates are text, and keys are strings. */
import { isAlias, isMap, isNode, isScalar, Scalar, type Alias, type Node, type Pair } from 'yaml';
import { Base64Error, decodeBase64Text } from '../base64.ts';
import { int64Of, type Int64 } from '../int64.ts';
import { NESTING_MAX } from '../nesting.ts';
import { YamlError } from './error.ts';
import type { ParsedYaml } from './parse.ts';

const TRUE = /^(?:y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/;
const FALSE = /^(?:n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/;
const NULL = /^(?:~|null|Null|NULL)?$/;
const INFINITE = /^([-+]?)\.(?:inf|Inf|INF)$/;
const NOT_A_NUMBER = /^\.(?:nan|NaN|NAN)$/;
const FLOAT = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/;

const fail = (message: string): never => {
  throw new YamlError(message);
};

/** No int64 is longer than this, even in binary. */
const DIGITS_MAX = 100;

/** Go's int64; what is beyond it is a float. */
const isLongEnough = (value: bigint): boolean => value >= -(2n ** 63n) && value < 2n ** 63n;

/** The number a text is; undefined for any other text. */
function numberOf(text: string): Int64 | undefined {
  if (!/^[-+.\d]/.test(text)) return undefined;
  const digits = text.replaceAll('_', '');
  const [, sign = '', rest = ''] = /^([-+]?)(.*)$/s.exec(digits)!;
  const whole = /^0[0-7]+$/.test(rest) ? `0o${rest.slice(1)}` : rest;
  if (whole.length <= DIGITS_MAX && /^(?:0[xX][\da-fA-F]+|0[oO][0-7]+|0[bB][01]+|0|[1-9]\d*)$/.test(whole)) {
    const value = BigInt(whole) * (sign === '-' ? -1n : 1n);
    if (isLongEnough(value)) return int64Of(value);
  }
  if (!FLOAT.test(digits)) return undefined;
  const value = Number(digits);
  return Number.isFinite(value) ? (value === 0 ? 0 : value) : undefined;
}

/** A plain scalar. Throws a YamlError for what JSON cannot hold. */
function plainValue(text: string): unknown {
  if (NULL.test(text)) return null;
  if (TRUE.test(text)) return true;
  if (FALSE.test(text)) return false;
  const infinite = INFINITE.exec(text);
  if (infinite) return fail(`json: unsupported value: ${infinite[1] === '-' ? '-' : '+'}Inf`);
  if (NOT_A_NUMBER.test(text)) return fail('json: unsupported value: NaN');
  return numberOf(text) ?? text;
}

function binaryValue(text: string): string {
  try {
    return decodeBase64Text(text.replace(/\s/g, ''));
  } catch (error) {
    if (!(error instanceof Base64Error)) throw error;
    return fail('yaml: !!binary value contains invalid base64 data');
  }
}

/** Throws a YamlError for what JSON cannot hold. */
export function scalarValue(node: Scalar): unknown {
  const text = String(node.value ?? '');
  const isPlain = node.type === undefined || node.type === Scalar.PLAIN;
  switch (node.tag) {
    case undefined:
      return isPlain ? plainValue(text) : text;
    case 'tag:yaml.org,2002:null':
      return NULL.test(text) ? null : fail(`yaml: cannot decode !!str \`${text}\` as a !!null`);
    case 'tag:yaml.org,2002:int':
    case 'tag:yaml.org,2002:float':
    case 'tag:yaml.org,2002:bool': {
      const value = plainValue(text);
      const wanted = node.tag.endsWith('bool') ? 'boolean' : 'number';
      return typeof value === wanted || (typeof value === 'bigint' && wanted === 'number')
        ? value
        : fail(`yaml: cannot decode !!str \`${text}\` as a !!${node.tag.slice('tag:yaml.org,2002:'.length)}`);
    }
    case 'tag:yaml.org,2002:binary':
      return binaryValue(text);
    default:
      return text;
  }
}

/** A value as %#v of Go prints it, where it stands as a key. */
function goKey(value: unknown): string {
  if (value === null) return 'interface {}(nil)';
  if (Array.isArray(value)) return `[]interface {}{${value.map(goKey).join(', ')}}`;
  if (typeof value !== 'object') return typeof value === 'string' ? JSON.stringify(value) : String(value);
  const pairs = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}:${goKey(item)}`);
  return `map[interface {}]interface {}{${pairs.join(', ')}}`;
}

/** The value of a document, and a message for each key that appears twice in its map. */
export interface YamlValue {
  readonly value: unknown;
  readonly duplicates: readonly string[];
}

/** Go refuses a document of more than 1,000 nodes if more than 99 % of them come from aliases. */
const ALIASED_SHARE_MAX = 0.99;
const NODES_UNCHECKED = 1_000;
/** Go lowers that share for larger documents. The lab caps the copied nodes, and the copied text too, which Go doesn't count. */
const ALIASED_NODES_MAX = 400_000;
const ALIASED_CHARACTERS_MAX = 16 * 1024 * 1024;

/** Reads the nodes of one document. Each alias becomes a copy, so the result is a tree. */
class Reader {
  readonly duplicates: string[] = [];
  readonly #parsed: ParsedYaml;
  /** The latest node for each anchor name, and the node that each alias meant where it was written. */
  readonly #anchors = new Map<string, Node>();
  readonly #targets = new Map<Alias, Node>();
  /** The collections that are being read, from the root down. */
  readonly #open = new Set<Node>();
  #aliasDepth = 0;
  #nodes = 0;
  #aliasedNodes = 0;
  #aliasedCharacters = 0;

  constructor(parsed: ParsedYaml) {
    this.#parsed = parsed;
  }

  value(node: unknown): unknown {
    if (!isNode(node)) return null;
    this.#count(node);
    if (isAlias(node)) return this.#alias(node);
    if (node.anchor && this.#aliasDepth === 0) this.#anchors.set(node.anchor, node);
    if (isScalar(node)) return scalarValue(node);
    if (this.#open.add(node).size > NESTING_MAX) fail(`yaml: exceeded max depth of ${NESTING_MAX}`);
    const value = isMap(node) ? this.#mapping(node.items) : node.items.map((item) => this.value(item));
    this.#open.delete(node);
    return value;
  }

  #count(node: Node): void {
    this.#nodes++;
    if (this.#aliasDepth === 0) return;
    this.#aliasedNodes++;
    if (isScalar(node)) this.#aliasedCharacters += String(node.value).length;
    const isMostlyAliases = this.#nodes > NODES_UNCHECKED && this.#aliasedNodes / this.#nodes > ALIASED_SHARE_MAX;
    if (isMostlyAliases || this.#aliasedNodes > ALIASED_NODES_MAX || this.#aliasedCharacters > ALIASED_CHARACTERS_MAX)
      fail('yaml: document contains excessive aliasing');
  }

  #alias(alias: Alias): unknown {
    const target = this.#targets.get(alias) ?? this.#anchors.get(alias.source) ?? fail(`yaml: unknown anchor '${alias.source}' referenced`);
    if (this.#open.has(target)) fail(`yaml: anchor '${alias.source}' value contains itself`);
    this.#targets.set(alias, target);
    this.#aliasDepth++;
    const value = this.value(target);
    this.#aliasDepth--;
    return value;
  }

  #key(pair: Pair): string {
    const value = this.value(pair.key);
    if (typeof value === 'object' && value !== null) return fail(`yaml: invalid map key: ${goKey(value)}`);
    if (value === null) return fail(`unsupported map key of type: %!s(<nil>), key: <nil>, value: ${goKey(this.value(pair.value))}`);
    return String(value as string);
  }

  #mapping(pairs: readonly Pair[]): Record<string, unknown> {
    const own = new Map<string, unknown>();
    const merged = new Map<string, unknown>();
    for (const pair of pairs) {
      if (isScalar(pair.key) && pair.key.value === '<<' && pair.key.type === Scalar.PLAIN) {
        this.#merge(this.value(pair.value), merged);
        continue;
      }
      const key = this.#key(pair);
      if (own.has(key) && this.#aliasDepth === 0) {
        const { line } = this.#parsed.lines.linePos((pair.key as Node).range?.[0] ?? 0);
        this.duplicates.push(`line ${line}: key ${JSON.stringify(key)} already set in map`);
      }
      own.set(key, this.value(pair.value));
    }
    // Unlike an assignment, this keeps `__proto__` as an ordinary key.
    return Object.fromEntries([...merged, ...own]);
  }

  #merge(sources: unknown, into: Map<string, unknown>): void {
    for (const source of Array.isArray(sources) ? (sources as unknown[]).toReversed() : [sources]) {
      if (typeof source !== 'object' || source === null || Array.isArray(source))
        return fail('yaml: map merge requires map or sequence of maps as the value');
      for (const [key, value] of Object.entries(source)) into.set(key, value);
    }
  }
}

/** Returns the value of a document that has no syntax errors. Throws a YamlError for anything that can't become JSON. */
export function documentValue(parsed: ParsedYaml): YamlValue {
  const reader = new Reader(parsed);
  return { value: reader.value(parsed.document.contents), duplicates: reader.duplicates };
}

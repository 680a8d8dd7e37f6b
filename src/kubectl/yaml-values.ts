/** What a YAML document means to Kubernetes: YAML 1.1 as sigs.k8s.io/yaml turns it into JSON (yes is true, 08:30 and dates are text, keys are texts). */
import { int64Of, type Int64 } from '#apimachinery';
import { isAlias, isMap, isScalar, isSeq, Scalar, type Document, type Node, type Pair } from 'yaml';
import { decodeBase64Text } from '#stdlib';

const TRUE = /^(?:y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/;
const FALSE = /^(?:n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/;
const NULL = /^(?:~|null|Null|NULL)?$/;
const INFINITE = /^([-+]?)\.(?:inf|Inf|INF)$/;
const NOT_A_NUMBER = /^\.(?:nan|NaN|NAN)$/;
const FLOAT = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/;

const fail = (message: string): never => {
  throw new Error(message);
};

/** Go's int64; what is beyond it is a float. */
const isLongEnough = (value: bigint): boolean => value >= -(2n ** 63n) && value < 2n ** 63n;

/** The number a text is; undefined for any other text. */
function numberOf(text: string): Int64 | undefined {
  if (!/^[-+.\d]/.test(text)) return undefined;
  const digits = text.replaceAll('_', '');
  const [, sign = '', rest = ''] = /^([-+]?)(.*)$/s.exec(digits)!;
  const whole = /^0[0-7]+$/.test(rest) ? `0o${rest.slice(1)}` : rest;
  if (/^(?:0[xX][\da-fA-F]+|0[oO][0-7]+|0[bB][01]+|0|[1-9]\d*)$/.test(whole)) {
    const value = BigInt(whole) * (sign === '-' ? -1n : 1n);
    if (isLongEnough(value)) return int64Of(value);
  }
  if (!FLOAT.test(digits)) return undefined;
  const value = Number(digits);
  return Number.isFinite(value) ? (value === 0 ? 0 : value) : undefined;
}

/** A plain scalar. Throws an Error for what JSON cannot hold. */
function plainValue(text: string): unknown {
  if (NULL.test(text)) return null;
  if (TRUE.test(text)) return true;
  if (FALSE.test(text)) return false;
  const infinite = INFINITE.exec(text);
  if (infinite) return fail(`json: unsupported value: ${infinite[1] === '-' ? '-' : '+'}Inf`);
  if (NOT_A_NUMBER.test(text)) return fail('json: unsupported value: NaN');
  return numberOf(text) ?? text;
}

function scalarValue(node: Scalar): unknown {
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
      return typeof value === wanted
        ? value
        : fail(`yaml: cannot decode !!str \`${text}\` as a !!${node.tag.slice('tag:yaml.org,2002:'.length)}`);
    }
    case 'tag:yaml.org,2002:binary':
      return decodeBase64Text(text.replace(/\s/g, ''));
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

/** Turns the nodes of one document into values; aliases are looked up in it. */
class Reader {
  constructor(private readonly document: Document.Parsed) {}

  value(node: unknown): unknown {
    if (isAlias(node)) return this.value(node.resolve(this.document) ?? fail(`yaml: unknown anchor '${node.source}' referenced`));
    if (isMap(node)) return this.mapping(node.items as Pair[]);
    if (isSeq(node)) return node.items.map((item) => this.value(item));
    return isScalar(node) ? scalarValue(node) : null;
  }

  private key(pair: Pair): string {
    const value = this.value(pair.key);
    if (typeof value === 'object' && value !== null) return fail(`yaml: invalid map key: ${goKey(value)}`);
    if (value === null) return fail(`unsupported map key of type: %!s(<nil>), key: <nil>, value: ${goKey(this.value(pair.value))}`);
    return String(value as string);
  }

  private mapping(pairs: readonly Pair[]): Record<string, unknown> {
    const own: Record<string, unknown> = {};
    const merged: Record<string, unknown> = {};
    for (const pair of pairs) {
      const isMerge = isScalar(pair.key) && pair.key.value === '<<' && pair.key.type === Scalar.PLAIN;
      if (!isMerge) {
        own[this.key(pair)] = this.value(pair.value);
        continue;
      }
      const sources = this.value(pair.value);
      for (const source of Array.isArray(sources) ? [...(sources as unknown[])].reverse() : [sources]) {
        if (typeof source !== 'object' || source === null) fail('yaml: map merge requires map or sequence of maps as the value');
        Object.assign(merged, source);
      }
    }
    return { ...merged, ...own };
  }
}

/** The value of a document without syntax errors. Throws an Error with Go's text for what cannot be JSON. */
export const valueOfDocument = (document: Document.Parsed): unknown => new Reader(document).value(document.contents as Node | null);

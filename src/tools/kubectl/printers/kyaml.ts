/**
 * `-o kyaml` prints YAML in flow style, with every string in quotes. It keeps the key order of Go's JSON: maps are sorted, and
 * structs keep the order of their fields. That order comes from the API's schemas, so kubectl loads this file only on demand.
 */
import { layoutOf, schemaNamed, type SchemaNode } from '#api';
import { fixedOrder, keysInOrder, parseGroupVersion, type KeyOrder, type KubeObject } from '#apimachinery';

/** Matches the commands that use Go structs in the real kubectl, and so print fields in struct order. Other commands sort their keys. */
const TYPED_COMMANDS =
  /^kubectl (?:create \w|(?:run|expose|autoscale|set|rollout|taint|auth|events|config|cluster-info|api-resources)\b)|kuberc/;

/**
 * The field order for kinds that aren't API resources, such as a kubeconfig. Each kind has one list, which also orders its nested structs.
 */
const CLIENT_FIELDS: Readonly<Record<string, string>> = {
  Config: `kind command args env apiVersion preferences clusters users contexts current-context name cluster user context namespace server
    tls-server-name insecure-skip-tls-verify certificate-authority certificate-authority-data proxy-url client-certificate
    client-certificate-data client-key client-key-data token tokenFile as as-uid as-groups username password auth-provider exec`,
  Preference: 'kind apiVersion defaults aliases credentialPluginPolicy name command prependArgs appendArgs options',
};

const fieldsOf = (struct: string): string[] =>
  layoutOf(struct).flatMap(({ field, isEmbedded }) => (isEmbedded ? fieldsOf(field) : [field]));

function structOrder(node: SchemaNode | undefined): KeyOrder {
  if (node?.items) return structOrder(node.items);
  const fields = fieldsOf(node?.structName ?? '');
  return {
    fields: fields.length === 0 || fields.includes('kind') || fields.includes('apiVersion') ? fields : ['kind', 'apiVersion', ...fields],
    below: (key) => structOrder(node?.values ?? node?.field(key)),
  };
}

function typedOrder(apiVersion: string, kind: string): KeyOrder {
  if (kind.endsWith('List')) {
    const items = kind === 'APIResourceList' ? fixedOrder(fieldsOf('apis.meta.v1.APIResource')) : typedOrder(apiVersion, kind.slice(0, -4));
    return { fields: ['kind', 'apiVersion', 'metadata'], below: () => items };
  }
  const { group, version } = parseGroupVersion(apiVersion);
  const schema = `${group.split('.')[0] || 'core'}.${version}.${kind}`;
  return layoutOf(schema).length > 0 ? structOrder(schemaNamed(schema)) : fixedOrder(CLIENT_FIELDS[kind]?.split(/\s+/) ?? []);
}

const NEEDS_ESCAPE = /["\\]|[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/gu;
/** The characters that have a short YAML escape, and their escape letters at the same indexes. */
const [NAMED_CHARACTERS, ESCAPE_LETTERS] = ['"\\\x07\b\f\n\r\t\v\0\x1b\x85\xa0\u2028\u2029', '"\\abfnrtv0eN_LP'];

function escapeCharacter(character: string): string {
  const code = character.codePointAt(0)!;
  const [prefix, width] = code < 0x80 ? ['x', 2] : code < 0x10000 ? ['u', 4] : ['U', 8];
  return `\\${ESCAPE_LETTERS[NAMED_CHARACTERS.indexOf(character)] ?? prefix + code.toString(16).padStart(width, '0')}`;
}

/** Quotes a string. A multiline string is split at its newlines, and a backslash preserves any whitespace at the start of a line. */
function stringText(text: string, indent: string): string {
  const escape = (part: string): string => part.replace(NEEDS_ESCAPE, (one) => (one === '\t' ? one : escapeCharacter(one)));
  if (!text.includes('\n')) return `"${escape(text)}"`;
  const lines = text.split(/(?<=\n)/).map((line) => `${indent}${/^(?!\n)\p{White_Space}/u.test(line) ? '\\' : ' '}${escape(line)}\\\n`);
  return `"\\\n${lines.join('')}${indent}"`;
}

const PLAIN_KEY = /^(?![-./])[\p{L}\p{N}_./-]+(?<![-./])$/u;
const KEYWORD_OR_DATE = /^(?:null|true|false|yes|no|on|off|[tfyn]|\d{4}-(?:0?[1-9]|1[0-2])-(?:0?[1-9]|[12]\d|3[01]))$/i;

/** Formats a key, and quotes it if a YAML parser could read it as anything but a string. */
function keyText(key: string): string {
  const digits = key.replaceAll('_', '');
  const isNumber = /^(?:inf|infinity|nan)$/i.test(digits) || (digits !== '' && Number.isFinite(Number(digits)));
  return PLAIN_KEY.test(key) && !KEYWORD_OR_DATE.test(key) && !isNumber ? key : `"${key.replace(NEEDS_ESCAPE, escapeCharacter)}"`;
}

const isCollection = (value: unknown): value is Readonly<Record<string, unknown>> => typeof value === 'object' && value !== null;

function valueText(value: unknown, order: KeyOrder, indent: string): string {
  const inner = `${indent}  `;
  const block = (lines: readonly string[]): string =>
    lines.length ? `\n${lines.map((line) => `${inner}${line},\n`).join('')}${indent}` : '';
  if (typeof value === 'string') return stringText(value, inner);
  if (!isCollection(value)) return String(value);
  if (Array.isArray(value)) {
    if (!value.some((item) => !isCollection(item))) return `[${value.map((item) => valueText(item, order, indent)).join(', ')}]`;
    return `[${block(value.map((item) => valueText(item, order, inner)))}]`;
  }
  const keys = keysInOrder(value, order).filter((key) => value[key] !== undefined);
  return `{${block(keys.map((key) => `${keyText(key)}: ${valueText(value[key], order.below(key), inner)}`))}}`;
}

/** Returns the order in which a command, such as `kubectl create job`, prints an object's keys in KYAML and JSON. */
export const keyOrderOf = (commandPath: string, { apiVersion, kind }: KubeObject): KeyOrder =>
  TYPED_COMMANDS.test(commandPath) ? typedOrder(apiVersion, kind) : fixedOrder([]);

export const kyamlWriter =
  (commandPath: string) =>
  (object: KubeObject): string =>
    `---\n${valueText(object, keyOrderOf(commandPath, object), '')}\n`;

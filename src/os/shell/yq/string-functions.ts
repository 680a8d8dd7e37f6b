/** yq's functions that read or produce text: regular expressions, encodings, environment variables and files. */
import { byteLength, type Match, type Pattern } from '#stdlib';
import { demandLength } from '../input.ts';
import { step } from '../jq/evaluate.ts';
import { captured } from '../jq/regular.ts';
import { split, timeOf } from './arithmetic.ts';
import {
  computed,
  computedWith,
  countOf,
  each,
  eachWith,
  eachWithOptional,
  itemsOf,
  once,
  twoArguments,
  type Functions,
} from './define-function.ts';
import { query, textOf, type Scope, type YqFunction } from './evaluate.ts';
import { decode, encode } from './formats.ts';
import {
  collection,
  fromValue,
  isNull,
  isNumber,
  numberOf,
  pathText,
  placed,
  plainTag,
  scalar,
  typeOf,
  unsupported,
  YqError,
  type Node,
} from './node.ts';
import { isBinary, type Expression } from './syntax.ts';

function stringOf(node: Node, verb: string): string {
  if (typeOf(node) === '!!str') return node.value;
  if (verb !== 'match' && verb !== 'substitute') throw new YqError(`cannot ${verb} ${node.tag}, can only operate on strings. `);
  throw new YqError(
    `cannot ${verb} with ${node.tag}, can only ${verb} strings. Hint: Most often you'll want to use '|=' over '=' for this operation`,
  );
}

const parameter = (node: Node | undefined, scope: Scope, argument: Expression): string =>
  query(argument, node ? [node] : [], scope)[0]?.value ?? '';

const restyled = (node: Node, text: string): Node => placed({ ...scalar(text, node.tag), style: node.style }, node);

function search(node: Node, scope: Scope, argument: Expression): { readonly names: Pattern['names']; readonly matches: readonly Match[] } {
  const [source, flags = ''] = (isBinary(argument, ';') ? [argument.left, argument.right] : [argument]).map((part) =>
    parameter(node, scope, part),
  );
  if (flags.includes('i'))
    throw new YqError(`'i' is not a valid option for match. To ignore case, use an expression like match("(?i)cat")`);
  if (/[^g]/.test(flags)) throw new YqError(`unrecognised match params '${flags}'`);
  const pattern = scope.regexps.compile(source!, { dialect: 'go' });
  const matches: Match[] = [];
  for (const match of pattern.findAll(stringOf(node, 'match'))) {
    step(scope, match.groups.length + (match.start >> 10));
    matches.push(match);
    if (!flags) break;
  }
  return { names: pattern.names, matches };
}

function describeMatch(text: string, names: Pattern['names'], { groups, offsets }: Match): Node {
  const [whole, ...captures] = groups.map((group, at) => ({
    string: group ?? null,
    offset: group === undefined ? -1 : byteLength(text.slice(0, offsets[2 * at])),
    length: byteLength(group ?? ''),
    ...(names[at] && { name: names[at] }),
  }));
  return fromValue({ ...whole, captures });
}

function substitute(node: Node, scope: Scope, argument: Expression): Node {
  const { left, right } = twoArguments('sub', argument);
  const pattern = scope.regexps.compile(parameter(node, scope, left), { dialect: 'go' });
  const template = parameter(node, scope, right);
  let length = 0;
  const expand = ({ groups }: Match): string => {
    const text = template.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (_, braced?: string, bare?: string) => {
      const name = braced ?? bare;
      return name === undefined ? '$' : (groups[/^\d+$/.test(name) ? Number(name) : pattern.names.indexOf(name)] ?? '');
    });
    demandLength((length += text.length));
    return text;
  };
  return restyled(node, pattern.replace(stringOf(node, 'substitute'), expand));
}

const variable = ({ env }: Scope, name: string): string | undefined => (Object.hasOwn(env, name) ? env[name] : undefined);

/** The option `nu` refuses unset variables, and `ne` empty ones. */
function expandVariables(text: string, scope: Scope, options: string): string {
  return text.replace(
    /\$(?:\$|(\w+)|\{(\w+)(:?[-=+])?([^{}]*)\})/g,
    (whole, bare?: string, braced?: string, operator?: string, word = '') => {
      const name = bare ?? braced;
      if (name === undefined) return '$';
      const value = variable(scope, name);
      const isSet = operator?.startsWith(':') ? Boolean(value) : value !== undefined;
      if (operator && isSet === operator.endsWith('+')) return expandVariables(word as string, scope, options);
      if (!operator && word) throw unsupported(`${whole} in envsubst`);
      if (value === undefined && options.includes('nu')) throw new YqError(`variable \${${name}} not set`);
      if (value === '' && options.includes('ne')) throw new YqError(`variable \${${name}} set but empty`);
      return value ?? '';
    },
  );
}

const encoder = (format: string, defaultIndent: number): YqFunction =>
  eachWithOptional((node, scope, argument) => {
    const indent = Math.max(0, countOf(argument, defaultIndent));
    const text =
      (format === 'yaml' ? (node.header ?? '') : '') + encode(scope, node, format, { indent, unwrapsScalars: format !== 'json' });
    return placed(scalar(indent === 0 || node.lacksFinalNewline ? text.replace(/\n$/, '') : text), node);
  });

function decodeFirst(text: string, format: string, scope: Scope): Node {
  step(scope, text.length >> (format === 'yaml' ? 2 : 8));
  const [node = scalar('', '!!null')] = decode(text, format);
  return Object.assign(node, { lacksFinalNewline: !text.endsWith('\n') });
}

const decoder = (format: string): YqFunction => each((node, scope) => placed(decodeFirst(node.value, format, scope), node));

const loader = (read: (text: string) => Iterable<Node>): YqFunction =>
  eachWith((node, scope, argument) => {
    const name = parameter(node, scope, argument);
    if (!name) throw new YqError('filename expression returned nil');
    const text = scope.readFile(name);
    step(scope, text.length >> 3);
    const documents = [...read(text)];
    return documents.length > 1 ? collection('seq', documents) : (documents[0] ?? scalar('', '!!null'));
  });

const timestamp = (wallMs: number): Node => scalar(new Date(wallMs).toISOString().replace(/\.\d+/, ''), '!!timestamp');

export const STRING_FUNCTIONS: Functions = {
  'upcase ascii_upcase': each((node) => restyled(node, stringOf(node, 'change case with').toUpperCase())),
  'downcase ascii_downcase': each((node) => restyled(node, stringOf(node, 'change case with').toLowerCase())),
  trim: each((node) => restyled(node, stringOf(node, 'trim').trim())),
  split: eachWith((node, scope, separator) => {
    if (isNull(node)) return [];
    if (typeOf(node) !== '!!str') throw new YqError(`cannot split ${node.tag}, can only split strings`);
    return placed(split(scope, node.value, parameter(node, scope, separator)), node);
  }),
  join: computedWith((node, scope, argument) => {
    const texts = itemsOf(node, `cannot join with ${node.tag}, can only join arrays of scalars`).map((item) =>
      isNull(item) ? '' : item.value,
    );
    const separator = parameter(node, scope, argument);
    demandLength(texts.reduce((sum, text) => sum + text.length + separator.length, 0));
    return texts.join(separator);
  }),
  to_string: each((node, scope) => (node.tag === '!!str' ? node : placed({ ...scalar(textOf(node, scope)), style: 'double' }, node))),
  to_number: each((node) => {
    const number = scalar(node.value, plainTag(node.value));
    if (isNumber(number)) return placed(number, node);
    throw new YqError(
      `cannot convert node ${node.kind === 'scalar' ? `value [${node.value}] ` : ''}at path ${pathText(node)} of tag ${node.tag} to number`,
    );
  }),
  sub: eachWith(substitute),
  test: computedWith((node, scope, argument) => search(node, scope, argument).matches.length > 0),
  match: eachWith((node, scope, argument) => {
    const { names, matches } = search(node, scope, argument);
    return matches.map((match) => placed(describeMatch(node.value, names, match), node));
  }),
  capture: eachWith((node, scope, argument) => {
    const { names, matches } = search(node, scope, argument);
    return matches.map((match) => placed(fromValue(captured(names, match)), node));
  }),
  'to_yaml @yaml': encoder('yaml', 2),
  to_json: encoder('json', 2),
  '@json': encoder('json', 0),
  'to_props @props': encoder('props', 2),
  'to_csv @csv': encoder('csv', 0),
  'to_tsv @tsv': encoder('tsv', 0),
  '@base64': encoder('base64', 0),
  '@uri': encoder('uri', 0),
  '@sh': computed((node) =>
    stringOf(node, 'encode')
      .split("'")
      .map((part) => part.replace(/[^\w@%+=:,./-][^]*/, "'$&'"))
      .join("\\'"),
  ),
  'from_yaml @yamld from_json @jsond': decoder('yaml'),
  '@base64d': decoder('base64'),
  '@urid': decoder('uri'),
  strenv: once((_, scope, name) => [scalar(variable(scope, parameter(undefined, scope, name)) ?? '')]),
  env: once((_, scope, argument) => {
    const name = parameter(undefined, scope, argument);
    const value = variable(scope, name);
    if (!value) throw new YqError(`value for env variable '${name}' not provided in env()`);
    return [decodeFirst(value, 'yaml', scope)];
  }),
  envsubst: eachWithOptional((node, scope, options) =>
    placed(scalar(expandVariables(stringOf(node, 'substitute'), scope, options ? parameter(node, scope, options) : '')), node),
  ),
  load: loader((text) => decode(text, 'yaml', false)),
  'load_str str_load': loader((text) => [scalar(text)]),
  load_base64: loader((text) => decode(text, 'base64')),
  now: each((_, { wallMs }) => timestamp(wallMs)),
  from_unix: each((node) => {
    const wallMs = isNumber(node) ? new Date(numberOf(node) * 1000).getTime() : NaN;
    if (Number.isNaN(wallMs)) throw new YqError(`from_unix only works on numbers, found ${node.tag} instead`);
    return placed(timestamp(wallMs), node);
  }),
  to_unix: computed((node) => {
    if (Number.isNaN(timeOf(node))) throw new YqError(`could not parse datetime of [${pathText(node)}]`);
    return Math.floor(timeOf(node) / 1000);
  }),
};

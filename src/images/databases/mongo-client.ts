/** The mongosh and mongo clients. A statement must be a chain of calls with literal arguments. It's parsed, and never run as JavaScript. */
import type { Process, Program } from '#host';
import type { OptionSpec } from '#shell';
import { promptPassword, runStatementLoop, optionNames, partsOfUri, readCommandLine, reportIgnored, scriptAt } from './command-line.ts';
import { MONGO_SUPPORTED, projected, sorted, valueAt, type Json } from './mongo-collection.ts';
import { printError, isoTime, print } from './software.ts';
import { Tokens, unescaped } from './tokens.ts';
import { clientOf, isUnreachable, DatabaseError, databaseErrorOf, unsupported } from './wire.ts';

/** A method call on a database or collection, with the caller's credentials. */
export interface MongoRequest {
  readonly login: readonly Json[];
  readonly database: string;
  readonly collection: string | undefined;
  readonly method: string;
  readonly args: readonly Json[];
}

interface Shell {
  readonly process: Process;
  database: string;
  login: readonly Json[];
  exitCode?: number;
  call(method: string, args?: readonly Json[], database?: string, collection?: string): Promise<Json>;
}

const ABOUT = 'SIMULATED: it knows the common methods of a collection, and no other JavaScript.';
const HONORED = 'u p f host port eval nodb norc quiet disableImplicitSessions';
/** How many arguments the lab supports for each method. In MongoDB, one more holds options, which the lab ignores with a warning. */
const ARGUMENT_COUNTS: ReadonlyMap<string, number> = new Map([
  ...optionNames('insert insertOne insertMany count countDocuments createCollection createUser').map((name) => [name, 1] as const),
  ['find', 2],
  ['findOne', 2],
]);

/** mongosh's options. Those about display, TLS and the API version are accepted with a warning, and have no effect. */
const OPTIONS: OptionSpec = {
  flags: 'h',
  values: 'upf',
  long: { username: 'u', password: 'p', file: 'f', help: 'h' },
  longFlags: optionNames('version nodb'),
  longValues: optionNames(`host port eval apiVersion authenticationDatabase authenticationMechanism sslCAFile sslPEMKeyFile tlsCAFile
    tlsCertificateKeyFile tlsCertificateKeyFilePassword tlsDisabledProtocols`),
  longOptionalValues: optionNames(`apiDeprecationErrors apiStrict disableImplicitSessions ipv6 json norc quiet retryWrites shell ssl
    sslAllowInvalidCertificates sslAllowInvalidHostnames tls tlsAllowInvalidCertificates tlsAllowInvalidHostnames verbose`),
};

/** Adds an empty value after a `--password` that has none, which means "prompt for the password". */
const withEmptyPassword = (argv: readonly string[]): string[] =>
  argv.flatMap((word, at) =>
    /^(-p|--password)$/.test(word) && /^(--|$)/.test(argv[at + 1] ?? '') && argv[at + 1] !== '' ? [word, ''] : [word],
  );

const LINE_WIDTH = 72;
const tokenPattern = (): RegExp => /\/\/.*|\/\*[^]*?\*\/|'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?|[\w$]+|\|\||===?|\S/g;

/** A value as mongosh prints it inside a document. */
function inspect(value: Json, indent = ''): string {
  if (typeof value !== 'object' || !value) return typeof value === 'string' ? `'${value}'` : String(value);
  const [id, date] = [valueAt(value, '$oid'), valueAt(value, '$date')];
  if (id || date) return `${id ? 'ObjectId' : 'ISODate'}(${inspect(id ?? date)})`;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const inner = `${indent}  `;
  const items = Object.entries(value).map(
    ([name, each]) => `${open === '[' ? '' : /^[a-z_]\w*$/i.test(name) ? `${name}: ` : `'${name}': `}${inspect(each, inner)}`,
  );
  const line = items.join(', ');
  if (inner.length + line.length < LINE_WIDTH - items.length) return line ? `${open} ${line} ${close}` : `${open}${close}`;
  return `${open}\n${inner}${items.join(`,\n${inner}`)}\n${indent}${close}`;
}

const shown = (value: Json | undefined): string => (typeof value === 'string' ? value : inspect(value ?? null));

function readLiteral(tokens: Tokens, process: Process): Json {
  const literal = (): Json => readLiteral(tokens, process);
  const field = (): [string, Json] => {
    const name = tokens.next().replace(/^["']|["']$/g, '');
    tokens.need(':');
    return [name, literal()];
  };
  if (tokens.take('[')) return tokens.list(literal, ']');
  if (tokens.take('{')) return Object.fromEntries(tokens.list(field, '}'));
  if (tokens.take('new date (', 'isodate (')) return { $date: tokens.list(literal, ')')[0] ?? isoTime(process) };
  if (tokens.take('objectid (')) return { $oid: tokens.list(literal, ')')[0] ?? tokens.fail() };
  if (tokens.take('process . env .')) return valueAt(process.env, tokens.next());
  if (/^["']./.test(tokens.peek())) return unescaped(tokens.next().slice(1, -1));
  return /^-?\d/.test(tokens.peek()) ? Number(tokens.next()) : (JSON.parse(tokens.need('true', 'false', 'null')) as Json);
}

/** Parses the call chain after `db`, and returns a function that executes it. */
function readChain(tokens: Tokens, shell: Shell): () => Promise<Json> {
  const links: { name: string; args?: Json[] }[] = [];
  while (tokens.take('.'))
    links.push({ name: tokens.next(), ...(tokens.take('(') && { args: tokens.list(() => readLiteral(tokens, shell.process), ')') }) });
  const argumentOf = (name: string): string | undefined => (links[0]?.name === name ? shown(links.shift()!.args?.[0]) : undefined);
  const database = argumentOf('getSiblingDB') ?? shell.database;
  const collection = argumentOf('getCollection') ?? (links[0]?.args ? undefined : links.shift()?.name);
  const method = links.shift();
  return async () => {
    if (!method || method.name === 'getName') return collection ? `${database}.${collection}` : database;
    if (!method.args) return tokens.fail(0);
    const isCursor = method.name === 'find';
    const stray = links.find(
      ({ name, args }) => args && !['count', 'pretty', 'toArray', ...(isCursor ? ['sort', 'skip', 'limit'] : [])].includes(name),
    );
    if (stray) throw unsupported(stray.name, MONGO_SUPPORTED);
    const ignored = method.args[ARGUMENT_COUNTS.get(method.name) ?? method.args.length];
    if (ignored) await printError(shell.process, `SIMULATED: the lab ignores the options ${JSON.stringify(ignored)} of ${method.name}.`);
    let value = await shell.call(method.name, method.args, database, collection);
    if (method.name === 'auth') shell.login = method.args;
    if (method.name === 'find') {
      // A cursor always sorts, then skips, then limits, regardless of the order of the calls.
      const [order, skip, limit] = ['sort', 'skip', 'limit'].map((name) => links.find((link) => link.name === name)?.args?.[0]);
      value = sorted(value as Json[], order)
        .slice(Number(skip) || 0)
        .slice(0, Number(limit) || undefined)
        .map((each) => projected(each, method.args?.[1]));
    }
    for (const { name, args } of links) if (!args || name === 'count') value = valueAt(value, args ? 'length' : name);
    return value;
  };
}

function readValue(tokens: Tokens, shell: Shell): () => Promise<Json> {
  const operand = (): (() => Promise<Json>) => {
    if (tokens.take('db')) return readChain(tokens, shell);
    const literal = readLiteral(tokens, shell.process);
    return () => Promise.resolve(literal);
  };
  let whole = operand();
  for (;;) {
    const [left, sign] = [whole, tokens.take('||', '==', '===', '?')];
    if (!sign) return whole;
    const right = operand();
    const other = sign === '?' && tokens.need(':') && operand();
    whole = async () =>
      other ? ((await left()) ? right() : other()) : sign === '||' ? (await left()) || right() : (await left()) === (await right());
  }
}

/** Returns a statement's result, or undefined if there's nothing to print. */
async function evaluate(statement: string, shell: Shell): Promise<Json | undefined> {
  const [, used] = /^use[ (]+['"]?([\w-]+)['") ;]*(?:$|\n|\/\/)/.exec(statement) ?? [];
  if (used) return `switched to db ${(shell.database = used)}`;
  const tokens = new Tokens(statement, tokenPattern(), MONGO_SUPPORTED);
  if (!tokens.peek()) return undefined;
  if (tokens.take('show dbs', 'show databases')) return shell.call('showDatabases');
  if (tokens.take('show collections', 'show tables')) return ((await shell.call('getCollectionNames')) as string[]).join('\n');
  const frame = tokens.take('db =', 'print (', 'printjson (', 'quit (');
  const compute = readValue(tokens, shell);
  if (frame?.endsWith('(')) tokens.need(')');
  if (tokens.peek()) tokens.fail();
  const value = await compute();
  if (frame === 'db =') shell.database = shown(value);
  else if (frame === 'quit (') shell.exitCode = Number(value) || 0;
  else if (frame) await print(shell.process, shown(value));
  return frame ? undefined : value;
}

function lengthOfFirst(text: string): number {
  let depth = 0;
  for (const { 0: word, index } of text.matchAll(tokenPattern())) {
    depth += Number('([{'.includes(word)) - Number(')]}'.includes(word));
    if (word === ';' && depth <= 0) return index + 1;
  }
  return depth > 0 ? 0 : text.length;
}

/** The mongosh command: `mongosh [ADDRESS | DATABASE] [--host HOST] [-u USER -p PASSWORD] [--eval STATEMENTS] [FILE.js]`. */
export const mongosh: Program = async (process) => {
  const flags = readCommandLine({ name: process.name, argv: withEmptyPassword(process.argv) }, OPTIONS);
  if (flags.has('h')) return print(process, `$ ${process.name} [options] [db address] [file names (ending in .js)]`, ABOUT);
  if (flags.has('version')) return print(process, `${process.env['MONGO_VERSION']}`).then(() => printError(process, ABOUT, 0));
  await reportIgnored(process, flags, HONORED);
  const [given = '', extra] = flags.operands.filter((word) => !word.endsWith('.js'));
  if (extra !== undefined) throw unsupported(extra, 'one address, and files that end in .js');
  const uri = partsOfUri(/[:/.]/.test(given) ? given : `${flags.value('host') ?? ''}/${given}`);
  const [host, port] = [uri.host ?? '127.0.0.1', Number(uri.port ?? flags.value('port')) || 27017];
  const user = flags.value('u') ?? uri.user;
  const client = clientOf<MongoRequest, Json>(process, 'mongo', host, port);
  const shell: Shell = {
    process,
    database: uri.database ?? 'test',
    login: user ? [user, flags.value('p') || uri.password || (await promptPassword(process, 'Enter password: '))] : [],
    async call(method, args = [], database, collection) {
      if (flags.has('nodb')) throw new DatabaseError('usage', 'MongoshInvalidInputError: [SHAPI-10004] No connected database');
      const answer = await client.call({ login: shell.login, database: database ?? shell.database, collection, method, args });
      if (!(answer instanceof DatabaseError)) return answer;
      const { kind, message } = answer;
      const cause =
        kind === 'name'
          ? `getaddrinfo ENOTFOUND ${host}`
          : `connect ${kind === 'refused' ? 'ECONNREFUSED' : kind === 'lost' ? 'ECONNRESET' : 'ETIMEDOUT'} ${host}:${port}`;
      throw new DatabaseError(kind, isUnreachable(answer) ? `MongoNetworkError: ${cause}` : `MongoServerError: ${message}`);
    },
  };
  const version = flags.has('nodb') ? '' : shown(await shell.call('version'));
  const scripts = [
    ...flags.values('eval'),
    ...[...flags.values('f'), ...flags.operands.filter((word) => word.endsWith('.js'))].map((name) => scriptAt(process, name)),
  ];
  if (!scripts.length && process.stdin.terminal)
    await print(process, `Connecting to:\t\tmongodb://${host}:${port}/`, `Using MongoDB:\t\t${version}`, '');
  const results: (Json | undefined)[] = [];
  const showLast = async (): Promise<void> => {
    const last = results.pop();
    if (last !== undefined) await print(process, shown(last));
  };
  const run = async (statement: string): Promise<boolean> => {
    try {
      results[0] = await evaluate(statement, shell);
      if (!scripts.length) await showLast();
    } catch (error) {
      if (scripts.length) throw error;
      await printError(process, databaseErrorOf(error).message);
    }
    return shell.exitCode === undefined;
  };
  await runStatementLoop(
    process,
    { help: ABOUT, prompt: (isContinued) => (isContinued ? '... ' : `${shell.database}> `), lengthOfFirst, run },
    scripts.length ? scripts.join('\n') : undefined,
  );
  if (flags.has('eval')) await showLast();
  return shell.exitCode ?? 0;
};

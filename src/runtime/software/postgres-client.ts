/** psql, pg_isready, createdb and dropdb. What the real ones send through the socket goes over the loopback. */
import type { Process, Program } from '#host';
import { askPassword, converse, flagsOf, partsOfUri, scriptAt } from './command-line.ts';
import { complain, print, textOf } from './software.ts';
import { lengthOfStatement } from './sql-expression.ts';
import { gridOf, type SqlRequest } from './sql-server.ts';
import type { Outcome } from './sql-table.ts';
import { clientOf, isAway, Refusal } from './wire.ts';

const VALUED = 'h host p port U username d dbname c command f file v set F P';
const READY_TIMEOUT_MS = 3_000;

function targetOf(process: Process, valued: string, timeoutMs?: number) {
  const { env } = process;
  const flags = flagsOf(process.argv, valued);
  const given = flags.get('d', 'dbname') ?? flags.operands[0] ?? '';
  const uri = partsOfUri(given.includes('://') ? given : given.includes('=') ? '' : `/${given}`);
  const keyword = (name: string): string | undefined => [...given.matchAll(/\b(\w+)=(\S+)/g)].find(([, key]) => key === name)?.[2];
  const host = uri.host ?? keyword('host') ?? flags.get('h', 'host') ?? env['PGHOST'] ?? '/var/run/postgresql';
  const port = Number(uri.port ?? keyword('port') ?? flags.get('p', 'port') ?? env['PGPORT']) || 5432;
  const accounts = [...textOf(process, '/etc/passwd').matchAll(/^([^:\n]+):x:(\d+):/gm)];
  const login = accounts.find(([, , uid]) => Number(uid) === process.credentials.uid)?.[1] ?? 'postgres';
  const user = uri.user ?? keyword('user') ?? flags.get('U', 'username') ?? flags.operands[1] ?? env['PGUSER'] ?? login;
  const session: SqlRequest = {
    user,
    password: uri.password ?? keyword('password') ?? env['PGPASSWORD'] ?? '',
    database: uri.database ?? keyword('dbname') ?? env['PGDATABASE'] ?? user,
  };
  const client = clientOf<SqlRequest, Outcome>(process, 'postgres', host.startsWith('/') ? '127.0.0.1' : host, port, timeoutMs);
  return { flags, host, port, session, query: (sql: string) => client.call({ ...session, sql }) };
}

/** Why the user is not let in; undefined where they are. */
async function logIn(process: Process, { flags, host, port, session, query }: ReturnType<typeof targetOf>): Promise<string | undefined> {
  let entry = await query('');
  if (entry instanceof Refusal && entry.kind === 'password' && !session.password && process.terminal && !flags.has('w', 'no-password')) {
    session.password = await askPassword(process, `Password for user ${session.user}: `);
    entry = await query('');
  }
  if (!(entry instanceof Refusal)) return undefined;
  if (entry.kind === 'name') return `could not translate host name "${host}" to address: ${entry.message}`;
  const failed = `connection to server ${host.startsWith('/') ? `on socket "${host}/.s.PGSQL.${port}"` : `at "${host}", port ${port}`} failed:`;
  if (isAway(entry)) return `${failed} ${entry.message}\n\tIs the server running on that host and accepting TCP/IP connections?`;
  return `${failed} ${entry.kind === 'password' && !session.password ? 'fe_sendauth: no password supplied' : `FATAL:  ${entry.message}`}`;
}

/** With a separator the columns are not aligned. */
function tableOf(outcome: Outcome, isBare: boolean, separator: string | undefined): string[] {
  const { head, cells, widths, padded } = gridOf(outcome, ['', 'f', 't']);
  const count = `(${cells.length} row${cells.length === 1 ? '' : 's'})`;
  if (separator !== undefined) return (isBare ? cells : [head, ...cells, [count]]).map((row) => row.join(separator));
  const centred = (text: string, width: number): string => text.padStart(Math.floor((width + text.length) / 2)).padEnd(width);
  const rule = widths.map((width) => '-'.repeat(width + 2)).join('+');
  const body = padded.map((row) => ` ${row.join(' | ')}`.trimEnd());
  const title = outcome.title ? [centred(outcome.title, rule.length).trimEnd()] : [];
  return isBare
    ? [...body, '']
    : [...title, ` ${head.map((name, at) => centred(name, widths[at]!)).join(' | ')} `, rule, ...body, count, ''];
}

/** psql [-h HOST] [-U USER] [-d DATABASE] [-tA] [-c STATEMENTS | -f FILE | -l]. */
export const psql: Program = async (process) => {
  const target = targetOf(process, VALUED);
  const { flags, session, query } = target;
  if (flags.has('V', 'version')) return print(process, `psql (PostgreSQL) ${process.env['PG_VERSION']}`);
  if (flags.has('l', 'list')) session.database = 'postgres';
  const problem = await logIn(process, target);
  if (problem) return complain(process, `${process.name}: error: ${problem}`, 2);
  const commands = flags.has('l', 'list') ? ['\\l'] : flags.all('c', 'command');
  const scripts = [...commands, ...flags.all('f', 'file').map((name) => (name === '-' ? undefined : scriptAt(process, name)))];
  const failureCode = commands.length ? 1 : flags.all('v', 'set').some((each) => /^ON_ERROR_STOP=(1|on)/.test(each)) ? 3 : 0;
  let code = 0;
  const run = async (statement: string): Promise<boolean> => {
    const outcome = await query(statement);
    if (outcome instanceof Refusal) {
      code = await (isAway(outcome)
        ? complain(process, 'server closed the connection unexpectedly', 2)
        : complain(process, `ERROR:  ${outcome.message}`, failureCode));
      return code === 0;
    }
    session.database = outcome.database ?? session.database;
    if (outcome.warning) await complain(process, outcome.warning);
    const said = outcome.database ? `You are now connected to database "${outcome.database}" as user "${session.user}".` : outcome.tag;
    const lines = outcome.rows
      ? tableOf(outcome, flags.has('t', 'tuples-only'), flags.has('A', 'no-align') ? (flags.get('F') ?? '|') : undefined)
      : [];
    if (said && !flags.has('q', 'quiet')) lines.push(said);
    if (lines.length) await print(process, lines.join('\n'));
    return true;
  };
  const prompt = (isContinued: boolean): string => `${session.database}${isContinued ? '-' : '='}# `;
  if (!scripts.length && process.terminal)
    await print(
      process,
      `psql (${process.env['PG_VERSION']})`,
      'SIMULATED: it knows a small part of SQL, and \\l \\c \\d \\dt \\du \\q.',
      '',
    );
  for (const script of scripts.length ? scripts : [undefined])
    await converse(process, { prompt, run, lengthOfFirst: (text) => lengthOfStatement(text, true) }, script);
  return code;
};

/** createdb and dropdb. */
export const databaseTool =
  (verb: string): Program =>
  (process) => {
    const [name] = flagsOf(process.argv, `${VALUED} O E`).operands;
    if (!name) return complain(process, `${process.name}: error: missing required argument database name`);
    return psql({ ...process, argv: [...process.argv, '-qdpostgres', '-c', `${verb} database "${name}"`] });
  };

/** pg_isready: 0 where a server answers, be it with a refusal; else 2. */
export const pgIsReady: Program = async (process) => {
  const { flags, host, port, query } = targetOf(process, `${VALUED} t timeout`, READY_TIMEOUT_MS);
  const entry = await query('');
  const isSilent = entry instanceof Refusal && isAway(entry);
  if (!flags.has('q', 'quiet')) await print(process, `${host}:${port} - ${isSilent ? 'no response' : 'accepting connections'}`);
  return isSilent ? 2 : 0;
};

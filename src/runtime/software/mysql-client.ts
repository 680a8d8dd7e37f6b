/** mysql, mysqladmin and MariaDB's healthcheck.sh. The server's socket file holds its port, and leads there over the loopback. */
import type { Process, Program } from '#host';
import { askPassword, converse, flagsOf } from './command-line.ts';
import { complain, print, textOf } from './software.ts';
import { lengthOfStatement } from './sql-expression.ts';
import { gridOf, type SqlRequest } from './sql-server.ts';
import type { Outcome } from './sql-table.ts';
import { clientOf, isAway, Refusal, unknown } from './wire.ts';

export const MYSQL_SOCKET = '/var/run/mysqld/mysqld.sock';

async function logIn(process: Process, hasDatabase: boolean) {
  const { env } = process;
  const flags = flagsOf(process.argv, 'h host u user P port e execute D database S socket protocol', 'p');
  const host = flags.get('h', 'host') ?? env['MYSQL_HOST'] ?? 'localhost';
  const port = Number(flags.get('P', 'port') ?? (host === 'localhost' && textOf(process, MYSQL_SOCKET))) || 3306;
  const given = flags.get('p', 'password');
  if (given && !env['MARIADB_VERSION'])
    await complain(process, `${process.name}: [Warning] Using a password on the command line interface can be insecure.`);
  const session: SqlRequest = {
    user: flags.get('u', 'user') ?? 'root',
    password: given === '' ? await askPassword(process, 'Enter password: ') : (given ?? env['MYSQL_PWD'] ?? ''),
    database: hasDatabase ? (flags.get('D', 'database') ?? flags.operands[0]) : undefined,
  };
  const client = clientOf<SqlRequest, Outcome>(process, 'mysql', host, port);
  const wordsOf = ({ kind, message }: Refusal): readonly [code: string, text: string] => {
    if (kind === 'name') return ['2005 (HY000)', `Unknown MySQL server host '${host}' (-2)`];
    if (kind === 'lost') return ['2013 (HY000)', 'Lost connection to MySQL server during query'];
    if (kind !== 'refused' && kind !== 'timeout')
      return [kind === 'unknown' ? '1064 (42000)' : kind === 'file' ? '1026 (HY000)' : kind, message];
    if (host === 'localhost') return ['2002 (HY000)', `Can't connect to local MySQL server through socket '${MYSQL_SOCKET}' (2)`];
    return ['2003 (HY000)', `Can't connect to MySQL server on '${host}:${port}' (${kind === 'refused' ? 111 : 110})`];
  };
  return { flags, host, session, wordsOf, query: (sql: string) => client.call({ ...session, sql }) };
}

function rowLines(outcome: Outcome, form: 'table' | 'tabs' | 'vertical', hasHead: boolean): string[] {
  const { head, cells, widths, padded } = gridOf(outcome, ['NULL', '0', '1']);
  if (!cells.length) return [];
  if (form === 'tabs') return [...(hasHead ? [head] : []), ...cells].map((row) => row.join('\t'));
  if (form === 'vertical') {
    const [stars, width] = ['*'.repeat(27), Math.max(...head.map(({ length }) => length))];
    return cells.flatMap((row, count) => [
      `${stars} ${count + 1}. row ${stars}`,
      ...row.map((cell, at) => `${head[at]!.padStart(width)}: ${cell}`),
    ]);
  }
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const line = (row: readonly string[]): string => `| ${row.join(' | ')} |`;
  return [rule, ...(hasHead ? [line(head.map((name, at) => name.padEnd(widths[at]!))), rule] : []), ...padded.map(line), rule];
}

function summaryOf({ rows, count = 0, database }: Outcome): string {
  const counted = (length: number): string => `${length} row${length === 1 ? '' : 's'}`;
  if (database) return 'Database changed';
  return `${rows ? (rows.length ? `${counted(rows.length)} in set` : 'Empty set') : `Query OK, ${counted(count)} affected`} (0.00 sec)\n`;
}

/** mysql [-h HOST] [-u USER] [-pPASSWORD] [-e STATEMENTS] [DATABASE]: tables on a terminal, tabs in a pipe. */
export const mysqlClient: Program = async (process) => {
  const { flags, session, query, wordsOf } = await logIn(process, true);
  const mariadb = process.env['MARIADB_VERSION'];
  if (flags.has('V', 'version'))
    return print(process, `${process.name}  Ver ${mariadb ?? process.env['MYSQL_VERSION']} for Linux on x86_64 (simulated)`);
  const entry = await query('');
  if (entry instanceof Refusal) return complain(process, `ERROR ${wordsOf(entry).join(': ')}`);
  const script = flags.get('e', 'execute');
  const isInteractive = script === undefined && process.terminal !== undefined;
  const form = flags.has('t', 'table') || (process.terminal && !flags.has('B', 'batch', 's', 'silent')) ? 'table' : 'tabs';
  let code = 0;
  const run = async (statement: string, line: number): Promise<boolean> => {
    const outcome = await query(statement.replace(/\\G$/, ''));
    if (outcome instanceof Refusal) {
      code = await complain(process, `ERROR ${wordsOf(outcome).join(isInteractive ? ': ' : ` at line ${line}: `)}`);
      return isInteractive || flags.has('f', 'force');
    }
    session.database = outcome.database ?? session.database;
    if (outcome.warning) await complain(process, outcome.warning);
    const lines = rowLines(outcome, statement.endsWith('\\G') ? 'vertical' : form, !flags.has('N', 'skip-column-names'));
    if (isInteractive) lines.push(summaryOf(outcome));
    if (lines.length) await print(process, lines.join('\n'));
    return true;
  };
  const prompt = (isContinued: boolean): string =>
    isContinued ? '    -> ' : mariadb ? `MariaDB [${session.database ?? '(none)'}]> ` : 'mysql> ';
  if (isInteractive)
    await print(
      process,
      `Welcome to the ${mariadb ? 'MariaDB' : 'MySQL'} monitor.  Commands end with ;.`,
      'SIMULATED: it knows a small part of SQL.',
      '',
    );
  await converse(process, { prompt, run, lengthOfFirst: (text) => lengthOfStatement(text, false) }, script);
  return isInteractive ? print(process, 'Bye') : code;
};

/** mysqladmin ping | status. A server that denies access is alive all the same, so ping ends with 0. */
export const mysqlAdmin: Program = async (process) => {
  const { flags, host, query, wordsOf } = await logIn(process, false);
  const [verb = ''] = flags.operands;
  if (verb !== 'ping' && verb !== 'status') throw unknown(verb, 'ping and status');
  const outcome = await query('show status');
  if (!(outcome instanceof Refusal)) return print(process, verb === 'ping' ? 'mysqld is alive' : `Uptime: ${outcome.rows?.[0]?.[1]}`);
  if (!flags.has('s', 'silent'))
    await complain(process, `${process.name}: connect to server at '${host}' failed\nerror: '${wordsOf(outcome)[1]}'`);
  return verb === 'ping' && !isAway(outcome) ? 0 : 1;
};

/** healthcheck.sh: whatever test is named, it asks whether the server answers. */
export const healthcheck: Program = async (process) => {
  const outcome = await (await logIn({ ...process, argv: ['-hlocalhost'] }, false)).query('');
  return outcome instanceof Refusal && isAway(outcome) ? complain(process, 'healthcheck connect failed') : 0;
};

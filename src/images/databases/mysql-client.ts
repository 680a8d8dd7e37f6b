/** mysql, mysqladmin and MariaDB's healthcheck.sh. The server's Unix socket is simulated by a file that holds its loopback port. */
import type { Process, Program } from '#host';
import type { GivenOptions, OptionSpec } from '#shell';
import { promptPassword, runStatementLoop, optionNames, readCommandLine, reportIgnored } from './command-line.ts';
import { printError, print, textOf } from './software.ts';
import { lengthOfStatement } from './sql-expression.ts';
import { gridOf, type SqlRequest } from './sql-server.ts';
import type { Outcome } from './sql-table.ts';
import { clientOf, isUnreachable, DatabaseError, unsupported } from './wire.ts';

export const MYSQL_SOCKET = '/var/run/mysqld/mysqld.sock';

const ABOUT = 'SIMULATED: it knows a small part of SQL.';
const HONORED = 'A B D E N P U b e f h n p r s t u init-command raw unbuffered';

/** The mysql client's options. Those about display, TLS and buffers are accepted with a warning, and have no effect. */
const OPTIONS: OptionSpec = {
  flags: 'ABCEGHILNTUVXbcfinqrstvw?',
  values: 'huPeDS',
  optionalValues: 'p',
  long: {
    batch: 'B',
    database: 'D',
    execute: 'e',
    force: 'f',
    help: '?',
    host: 'h',
    'i-am-a-dummy': 'U',
    password: 'p',
    port: 'P',
    'safe-updates': 'U',
    silent: 's',
    'skip-column-names': 'N',
    socket: 'S',
    table: 't',
    user: 'u',
    version: 'V',
    vertical: 'E',
  },
  longValues: optionNames(`character-sets-dir compression-algorithms connect-timeout default-auth default-character-set defaults-extra-file
    defaults-file defaults-group-suffix histignore init-command login-path max-allowed-packet max-join-size net-buffer-length plugin-dir
    prompt protocol select-limit server-public-key-path ssl-ca ssl-capath ssl-cert ssl-cipher ssl-key ssl-mode tee tls-version`),
  longOptionalValues: optionNames(`abort-source-on-error auto-rehash auto-vertical-output binary-as-hex binary-mode column-names
    column-type-info comments compress connect-expired-password debug-check debug-info enable-cleartext-plugin get-server-public-key html
    ignore-spaces line-numbers local-infile named-commands no-auto-rehash no-beep no-defaults pager quick raw reconnect show-warnings
    sigint-ignore ssl ssl-verify-server-cert unbuffered verbose wait xml`),
};

/**
 * Parses the options. Names may use underscores, and `--skip-NAME` and `--disable-NAME` are accepted for features that the lab lacks
 * anyway.
 */
function readMysqlOptions({ name, argv }: Process, allowUnknown: boolean): GivenOptions {
  const words = argv.map((word) => word.replace(/^--[\w-]+(?==|$)/, (option) => option.replaceAll('_', '-')));
  const longFlags = OPTIONS.longOptionalValues!.flatMap((option) => [`skip-${option}`, `disable-${option}`]);
  return readCommandLine({ name, argv: words }, { ...OPTIONS, longFlags, allowUnknown });
}

async function logIn(process: Process, flags: GivenOptions, hasDatabase: boolean) {
  const { env } = process;
  const host = flags.value('h') ?? env['MYSQL_HOST'] ?? 'localhost';
  const port = Number(flags.value('P') ?? (host === 'localhost' && textOf(process, MYSQL_SOCKET))) || 3306;
  const given = flags.value('p');
  if (given && !env['MARIADB_VERSION'])
    await printError(process, `${process.name}: [Warning] Using a password on the command line interface can be insecure.`);
  const session: SqlRequest = {
    user: flags.value('u') ?? 'root',
    password: given === '' ? await promptPassword(process, 'Enter password: ') : (given ?? env['MYSQL_PWD'] ?? ''),
    database: hasDatabase ? (flags.value('D') ?? flags.operands[0]) : undefined,
    state: { safeUpdates: flags.has('U') },
  };
  const client = clientOf<SqlRequest, Outcome>(process, 'mysql', host, port);
  const errorOf = ({ kind, message }: DatabaseError): readonly [code: string, text: string] => {
    if (kind === 'name') return ['2005 (HY000)', `Unknown MySQL server host '${host}' (-2)`];
    if (kind === 'lost') return ['2013 (HY000)', 'Lost connection to MySQL server during query'];
    if (kind !== 'refused' && kind !== 'timeout')
      return [kind === 'unknown' ? '1064 (42000)' : kind === 'file' ? '1026 (HY000)' : kind, message];
    if (host === 'localhost') return ['2002 (HY000)', `Can't connect to local MySQL server through socket '${MYSQL_SOCKET}' (2)`];
    return ['2003 (HY000)', `Can't connect to MySQL server on '${host}:${port}' (${kind === 'refused' ? 111 : 110})`];
  };
  return { host, session, errorOf, query: (sql: string) => client.call({ ...session, sql }) };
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

/**
 * `mysql [-h HOST] [-u USER] [-pPASSWORD] [-e STATEMENTS] [DATABASE]`. It prints tables on a terminal, and tab-separated rows in a pipe.
 */
export const mysqlClient: Program = async (process) => {
  const flags = readMysqlOptions(process, false);
  const usage = `Usage: ${process.name} [OPTIONS] [database]`;
  if (flags.last('?', 'I')) return print(process, usage, ABOUT);
  if (flags.operands.length > 1) return printError(process, usage);
  const { session, query, errorOf } = await logIn(process, flags, true);
  const mariadb = process.env['MARIADB_VERSION'];
  if (flags.has('V'))
    return print(process, `${process.name}  Ver ${mariadb ?? process.env['MYSQL_VERSION']} for Linux on x86_64 (simulated)`).then(() =>
      printError(process, ABOUT, 0),
    );
  await reportIgnored(process, flags, HONORED);
  for (const statement of ['', ...flags.values('init-command')]) {
    const entry = await query(statement);
    if (entry instanceof DatabaseError) return printError(process, `ERROR ${errorOf(entry).join(': ')}`);
    session.state = entry.state ?? {};
  }
  const script = flags.value('e');
  const isInteractive = script === undefined && process.stdin.terminal !== undefined;
  const form = flags.has('t') || (process.stdin.terminal && process.stdout.terminal && !flags.last('B', 's')) ? 'table' : 'tabs';
  let code = 0;
  const run = async (statement: string, line: number): Promise<boolean> => {
    const outcome = await query(statement.replace(/\\G$/, ''));
    if (outcome instanceof DatabaseError) {
      code = await printError(process, `ERROR ${errorOf(outcome).join(isInteractive ? ': ' : ` at line ${line}: `)}`);
      return isInteractive || flags.has('f');
    }
    session.database = outcome.database ?? session.database;
    session.state = outcome.state ?? {};
    if (outcome.warning) await printError(process, outcome.warning);
    const lines = rowLines(outcome, statement.endsWith('\\G') || flags.has('E') ? 'vertical' : form, !flags.has('N'));
    if (isInteractive) lines.push(summaryOf(outcome));
    if (lines.length) await print(process, lines.join('\n'));
    return true;
  };
  const prompt = (isContinued: boolean): string =>
    isContinued ? '    -> ' : mariadb ? `MariaDB [${session.database ?? '(none)'}]> ` : 'mysql> ';
  if (isInteractive) await print(process, `Welcome to the ${mariadb ? 'MariaDB' : 'MySQL'} monitor.  Commands end with ;.`, '');
  await runStatementLoop(process, { help: ABOUT, prompt, run, lengthOfFirst: (text) => lengthOfStatement(text, false) }, script);
  return isInteractive ? print(process, 'Bye') : code;
};

/** mysqladmin supports `ping` and `status`. A server that denies access is still alive, so `ping` then exits with 0. */
export const mysqlAdmin: Program = async (process) => {
  // Both commands are read-only, so it's safe to ignore the many options that probes pass.
  const flags = readMysqlOptions(process, true);
  const { host, query, errorOf } = await logIn(process, flags, false);
  const [verb = ''] = flags.operands;
  if (verb !== 'ping' && verb !== 'status') throw unsupported(verb, 'ping and status');
  const outcome = await query('show status');
  if (!(outcome instanceof DatabaseError)) return print(process, verb === 'ping' ? 'mysqld is alive' : `Uptime: ${outcome.rows?.[0]?.[1]}`);
  if (!flags.has('s')) await printError(process, `${process.name}: connect to server at '${host}' failed\nerror: '${errorOf(outcome)[1]}'`);
  return verb === 'ping' && !isUnreachable(outcome) ? 0 : 1;
};

/** healthcheck.sh ignores its arguments, and only checks that the server responds. */
export const healthcheck: Program = async (process) => {
  const outcome = await (await logIn(process, readMysqlOptions({ ...process, argv: ['-hlocalhost'] }, false), false)).query('');
  return outcome instanceof DatabaseError && isUnreachable(outcome) ? printError(process, 'healthcheck connect failed') : 0;
};

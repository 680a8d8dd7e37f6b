/** Small programs: true, false, echo, printf, pwd, yes, sync, tty, sleep, basename, dirname, hostname, uname and test. */
import { KERNEL_PARAMETERS, readHosts, readIfFile, sleepOnce } from '#host';
import type { Process, Program } from '#host';
import { applet, MisuseError, UsageError } from '../applet.ts';
import { createPace } from '../pace.ts';
import { baseName, directoryName, resolvePath } from '../paths.ts';
import { quoteForShell } from '../parameter.ts';
import { echoText, formatPrintf } from '../printf.ts';
import { secondsOf } from './running.ts';
import { evaluateTest, TestSyntaxError } from '../test-expression.ts';
import { checkOperands } from './text/arguments.ts';
import { lineEndOf } from './text/inputs.ts';

export const trueProgram: Program = () => Promise.resolve(0);
export const falseProgram: Program = () => Promise.resolve(1);

export const echo: Program = async (process) => {
  await process.stdout.write(echoText(process.argv));
  return 0;
};

export const printf: Program = async (process) => {
  const [format, ...args] = process.argv;
  if (format === undefined) {
    await process.stderr.write("printf: missing operand\nTry 'printf --help' for more information.\n");
    return 1;
  }
  const result = formatPrintf(format, args, quoteForShell);
  await process.stdout.write(result.text);
  for (const error of result.errors) await process.stderr.write(`printf: ${error}\n`);
  return result.errors.length ? 1 : 0;
};

export const pwd: Program = async (process) => {
  await process.stdout.write(`${process.cwd}\n`);
  return 0;
};

const YES_BYTES = 4096;
const UNITS_PER_BLOCK = 4;

export const yes: Program = async (process) => {
  const line = `${process.argv.join(' ') || 'y'}\n`;
  const block = line.repeat(1 + Math.floor(YES_BYTES / line.length));
  const pace = createPace(process);
  for (;;) {
    await process.stdout.write(block);
    await pace.spend(UNITS_PER_BLOCK);
  }
};

export const sync = applet({ flags: 'df' }, async (process) => {
  process.diskDevice.adoptDirty();
  await process.files.sync();
  return 0;
});

export const tty = applet({ flags: 's' }, async (process, options) => {
  if (!options.has('s')) await process.stdout.write(process.stdin.terminal ? '/dev/pts/0\n' : 'not a tty\n');
  return process.stdin.terminal ? 0 : 1;
});

/** sleep takes durations in seconds or with a suffix (s, m, h, d), or `infinity`. */
export const sleep = applet({}, async (process, options) => {
  if (options.operands.length === 0) throw new MisuseError(process.isBusybox ? '' : 'missing operand');
  let totalMs = 0;
  for (const operand of options.operands) {
    const seconds = secondsOf(operand);
    if (seconds === undefined)
      throw process.isBusybox ? new UsageError(`invalid number '${operand}'`) : new MisuseError(`invalid time interval '${operand}'`);
    totalMs += seconds * 1000;
  }
  process.progress?.mark('continuous');
  await sleepOnce(process, totalMs);
  return 0;
});

const BASENAME = { flags: 'a', values: 's', stopAtOperand: true };

export const basename = applet(
  { ...BASENAME, flags: 'az', long: { multiple: 'a', suffix: 's', zero: 'z' }, busybox: BASENAME },
  async (process, options) => {
    const isMany = options.has('a') || options.has('s');
    checkOperands(process, options, 1, isMany ? Infinity : 2);
    const suffix = isMany ? options.value('s') : options.operands[1];
    for (const name of options.operands.slice(0, isMany ? undefined : 1).map(baseName))
      await process.stdout.write(
        (suffix && name !== suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name) + lineEndOf(options),
      );
    return 0;
  },
);

export const dirname = applet({ flags: 'z', long: { zero: 'z' }, busybox: { allowUnknown: true } }, async (process, options) => {
  // BusyBox's dirname has no options, and takes exactly one word.
  const operands = process.isBusybox ? process.argv.slice(process.argv[0] === '--' ? 1 : 0) : options.operands;
  if (process.isBusybox && operands.length > 1) throw Object.assign(new MisuseError(''), { isGnuOnly: true });
  checkOperands(process, { ...options, operands }, 1);
  for (const operand of operands)
    await process.stdout.write(
      (process.isBusybox && operand === '//' ? operand : directoryName(operand)) + (process.isBusybox ? '\n' : lineEndOf(options)),
    );
  return 0;
});

function setHostname({ files, kernel, peers }: Process, name: string): void {
  if (!kernel || peers) throw new UsageError('you must be root to change the host name');
  if (!/^[a-z\d][a-z\d.-]{0,63}$/i.test(name)) throw new UsageError('the specified hostname is invalid');
  files.write(KERNEL_PARAMETERS.hostname, `${name}\n`);
}

/** Returns the name in the file of `hostname -F`. With -b, the machine keeps its name if the file is missing or has none. */
function hostnameInFile({ files, cwd, hostname: current }: Process, file: string, isOptional: boolean): string {
  const path = resolvePath(cwd, file);
  if (!files.stat(path) && !isOptional) throw new UsageError('No such file or directory');
  const line = /^[^#\n].*/m.exec(readIfFile(files, path) ?? '')?.[0];
  return line?.trim() ?? (isOptional ? current : '');
}

/** Returns what hostname prints for an option, or undefined if it prints nothing. */
function hostnameAnswer({ files, network, hostname: own }: Process, option: string | undefined): string | undefined {
  const hosts = readHosts(files);
  // The first name on a line of /etc/hosts is the fully qualified one, and the others are aliases.
  const [full = own, ...others] = hosts.flatMap(([, ...names]) => (names.includes(own) ? names : []));
  switch (option) {
    case 'a':
      return others.filter((name) => name !== full).join(' ');
    case 'A':
      return network.addresses.flatMap((address) => hosts.find(([first]) => first === address)?.[1]?.concat(' ') ?? []).join('');
    case 'd':
      return /\.(.*)/.exec(full)?.[1];
    case 'f':
      return full;
    case 'i':
    case 'I':
      return network.addresses.join(' ');
    case 's':
      return own.split('.')[0];
    case 'V':
      return 'hostname 3.23';
    default:
      return own;
  }
}

const HOSTNAME_OPTIONS = { fqdn: 'f', long: 'f', short: 's', domain: 'd', 'ip-address': 'i', 'all-ip-addresses': 'I', file: 'F' };

/** hostname prints the host's names or addresses. With an operand or -F, it sets the name until the next boot. The lab has no NIS. */
export const hostname = applet(
  {
    flags: 'aAbdfiIsyV',
    values: 'F',
    long: { ...HOSTNAME_OPTIONS, alias: 'a', 'all-fqdns': 'A', boot: 'b', yp: 'y', nis: 'y', version: 'V' },
    busybox: { flags: 'fsdiI', values: 'F', long: HOSTNAME_OPTIONS },
  },
  async (process, options) => {
    const file = options.value('F');
    const option = options.last(...'aAdfiIsyV')?.name;
    const name = file === undefined ? options.operands[0] : hostnameInFile(process, file, options.has('b'));
    if (option === 'y' && name !== undefined) throw new UsageError("the lab doesn't simulate NIS domains");
    if (option === 'y') return process.stdout.write('hostname: Local domain name not set\n').then(() => 1);
    if (name !== undefined) {
      setHostname(process, name);
      return 0;
    }
    const answer = hostnameAnswer(process, option);
    if (answer !== undefined) await process.stdout.write(`${answer}\n`);
    return 0;
  },
);

export const uname = applet(
  {
    flags: 'asnrvmpio',
    long: { all: 'a', 'kernel-name': 's', nodename: 'n', 'kernel-release': 'r', machine: 'm', 'operating-system': 'o' },
  },
  async (process, options) => {
    const parts: readonly [string, string][] = [
      ['s', 'Linux'],
      ['n', process.hostname],
      ['r', '6.8.0-60-generic'],
      ['v', '#63-Ubuntu SMP PREEMPT_DYNAMIC'],
      ['m', 'x86_64'],
      ['p', 'unknown'],
      ['i', 'unknown'],
      ['o', 'GNU/Linux'],
    ];
    const wanted = parts
      .filter(([letter, text]) => (options.has('a') && text !== 'unknown') || options.has(letter))
      .map(([, text]) => text);
    await process.stdout.write(`${(wanted.length ? wanted : ['Linux']).join(' ')}\n`);
    return 0;
  },
);

export const test: Program = async (process) => {
  const words = process.name === '[' ? process.argv.slice(0, -1) : process.argv;
  try {
    return evaluateTest(words, process) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof TestSyntaxError)) throw error;
    await process.stderr.write(`${process.name}: ${error.message}\n`);
    return 2;
  }
};

/** tput, clear and reset print an xterm's escape sequences. The lab has no terminfo database, and so no other terminal type. */
import { DEFAULT_TERMINAL_MODE, type Process, type Program } from '#host';
import { applet, UsageError } from '../../applet.ts';

/** The escape sequence for each capability. `%1` and `%2` stand for a parameter, and `%+1` and `%+2` for a parameter plus one. */
const SEQUENCES: Readonly<Record<string, string>> = {
  bel: '\x07',
  blink: '\x1b[5m',
  bold: '\x1b[1m',
  civis: '\x1b[?25l',
  clear: '\x1b[H\x1b[2J\x1b[3J',
  cnorm: '\x1b[?12l\x1b[?25h',
  cr: '\r',
  cub: '\x1b[%1D',
  cub1: '\b',
  cud: '\x1b[%1B',
  cud1: '\n',
  cuf: '\x1b[%1C',
  cuf1: '\x1b[C',
  cup: '\x1b[%+1;%+2H',
  cuu: '\x1b[%1A',
  cuu1: '\x1b[A',
  dim: '\x1b[2m',
  dl1: '\x1b[M',
  ech: '\x1b[%1X',
  ed: '\x1b[J',
  el: '\x1b[K',
  el1: '\x1b[1K',
  home: '\x1b[H',
  hpa: '\x1b[%+1G',
  il1: '\x1b[L',
  init: '\x1b[!p\x1b[4l\x1b>',
  invis: '\x1b[8m',
  op: '\x1b[39;49m',
  rc: '\x1b8',
  reset: '\x1bc\x1b[!p\x1b[4l\x1b>',
  rev: '\x1b[7m',
  ritm: '\x1b[23m',
  rmam: '\x1b[?7l',
  rmcup: '\x1b[?1049l\x1b[23;0;0t',
  rmso: '\x1b[27m',
  rmul: '\x1b[24m',
  sc: '\x1b7',
  sgr0: '\x1b(B\x1b[m',
  sitm: '\x1b[3m',
  smam: '\x1b[?7h',
  smcup: '\x1b[?1049h\x1b[22;0;0t',
  smso: '\x1b[7m',
  smul: '\x1b[4m',
  vpa: '\x1b[%+1d',
};

const color = (base: number, index: number): string =>
  `\x1b[${index < 8 ? base + index : index < 16 ? base + 52 + index : `${base + 8};5;${index}`}m`;

function capability({ terminal, env }: Process, type: string, name: string, parameters: readonly number[]): string {
  if (name === 'cols') return `${Number(env['COLUMNS']) || (terminal?.columns ?? 80)}\n`;
  if (name === 'lines') return `${Number(env['LINES']) || (terminal?.rows ?? 24)}\n`;
  if (name === 'colors') return type.endsWith('256color') ? '256\n' : '8\n';
  if (name === 'setaf' || name === 'setab') return color(name === 'setaf' ? 30 : 40, parameters[0] ?? 0);
  if (name === 'reset') terminal?.setMode(DEFAULT_TERMINAL_MODE);
  if (!Object.hasOwn(SEQUENCES, name)) throw new UsageError(`unknown terminfo capability '${name}'`, 4);
  return SEQUENCES[name]!.replace(/%(\+?)(\d)/g, (_, plus: string, index: string) =>
    String((parameters[Number(index) - 1] ?? 0) + plus.length),
  );
}

export const tput = applet({ values: 'T' }, async (process, options) => {
  const type = options.value('T') ?? process.env['TERM'];
  if (!type) throw new UsageError('No value for $TERM and no -T specified', 2);
  if (!type.startsWith('xterm')) throw new UsageError(`unknown terminal "${type}"`, 3);
  const words = [...options.operands];
  if (words.length === 0) return process.stderr.write('Usage: tput [options] [command]\n').then(() => 2);
  while (words.length > 0) {
    const name = words.shift()!;
    const parameters: number[] = [];
    while (/^\d+$/.test(words[0] ?? '')) parameters.push(Number(words.shift()));
    await process.stdout.write(capability(process, type, name, parameters));
  }
  return 0;
});

export const clear: Program = (process) => process.stdout.write(SEQUENCES['clear']!).then(() => 0);

export const reset = applet({}, async (process) => {
  if (!process.terminal) throw new UsageError('terminal attributes: No such device or address');
  await process.terminal.output.write(capability(process, 'xterm', 'reset', []));
  return 0;
});

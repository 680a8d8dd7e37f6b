/** stty shows and changes a terminal's mode and size. It refuses to change a setting that the lab's terminal doesn't have. */
import { caretNotation, DEFAULT_TERMINAL_MODE, type Program, type Terminal, type TerminalMode } from '#host';
import { applet, MisuseError, UsageError, type Tool } from '../../applet.ts';

type Setting = keyof TerminalMode;

const SETTINGS = Object.keys(DEFAULT_TERMINAL_MODE) as readonly Setting[];
const KEYS = 'intr quit erase kill eof eol eol2 swtch start stop susp rprnt werase lnext discard'.split(' ');
/** The flag lines of `stty -a`. A flag that isn't part of the mode always has the value shown here. */
const FLAG_LINES = [
  '-parenb -parodd -cmspar cs8 -hupcl -cstopb cread -clocal -crtscts',
  '-ignbrk -brkint -ignpar -parmrk -inpck -istrip -inlcr -igncr icrnl -ixon -ixoff -iuclc -ixany -imaxbel iutf8',
  'opost -olcuc -ocrnl onlcr -onocr -onlret -ofill -ofdel nl0 cr0 tab0 bs0 vt0 ff0',
  'isig icanon iexten echo echoe echok -echonl -noflsh -xcase -tostop -echoprt echoctl echoke -flusho -extproc',
].map((line) => line.split(' '));

const isSetting = (name: string): name is Setting => Object.hasOwn(DEFAULT_TERMINAL_MODE, name);
const cooked = (isOn: boolean): Partial<TerminalMode> => ({ icanon: isOn, isig: isOn, icrnl: isOn, opost: isOn });

function wrapped(words: readonly string[], columns: number): string {
  const lines: string[] = [];
  for (const word of words) {
    if (lines.length > 0 && lines.at(-1)!.length + word.length <= columns) lines[lines.length - 1] += ` ${word}`;
    else lines.push(word);
  }
  return lines.map((line) => `${line}\n`).join('');
}

/** Formats the terminal's settings. Without `showsAll`, it lists only what differs from `stty sane`. */
function describe({ mode, rows, columns }: Terminal, showsAll: boolean): string {
  const isShown = (name: string): boolean =>
    showsAll || (isSetting(name) ? mode[name] !== DEFAULT_TERMINAL_MODE[name] : ['-brkint', '-imaxbel'].includes(name));
  const keys = KEYS.filter(isShown).map(
    (name) => `${name} = ${isSetting(name) && mode[name] ? caretNotation(String(mode[name])) : '<undef>'};`,
  );
  return [
    ['speed 38400 baud;', ...(showsAll ? [`rows ${rows}; columns ${columns};`] : []), 'line = 0;'],
    [...keys, ...(showsAll || !mode.icanon ? ['min = 1; time = 0;'] : [])],
    ...FLAG_LINES.map((flags) => flags.filter(isShown).map((name) => (isSetting(name) && !mode[name] ? `-${name}` : name))),
  ]
    .map((words) => wrapped(words, columns))
    .join('');
}

const saveMode = (mode: TerminalMode): string =>
  SETTINGS.map((name) => mode[name])
    .map((value) => (typeof value === 'string' ? value.charCodeAt(0) || 0 : Number(value)).toString(16))
    .join(':');

function parseSavedMode(word: string): Partial<TerminalMode> | undefined {
  const codes = word.split(':').map((code) => parseInt(code, 16));
  if (codes.length !== SETTINGS.length || codes.some(Number.isNaN)) return undefined;
  const valueOf = (name: string, code: number): string | boolean =>
    KEYS.includes(name) ? (code ? String.fromCharCode(code) : '') : code > 0;
  return Object.fromEntries(SETTINGS.map((name, index) => [name, valueOf(name, codes[index]!)]));
}

function parseInteger(text: string): number {
  if (!/^\d+$/.test(text)) throw new UsageError(`invalid integer argument: ‘${text}’`);
  return Number(text);
}

function parseKey(text: string): string {
  if (text === 'undef' || text === '^-') return '';
  if (text.length <= 1) return text;
  return String.fromCharCode(text.startsWith('^') ? text.toUpperCase().charCodeAt(1) ^ 0x40 : parseInteger(text));
}

function parseSetting(word: string, argument: () => string): Partial<TerminalMode> {
  const [isOn, name] = [!word.startsWith('-'), word.replace(/^-/, '')];
  const unsupported = new UsageError(`the lab's terminal can't change ‘${name}’`);
  if (word === 'sane') return DEFAULT_TERMINAL_MODE;
  if (name === 'raw' || name === 'cooked') return cooked(isOn === (name === 'cooked'));
  if (name === 'cbreak') return { icanon: !isOn };
  if (word === 'min' || word === 'time') {
    if (parseInteger(argument()) !== Number(word === 'min')) throw unsupported;
    return {};
  }
  if (KEYS.includes(word)) {
    const key = parseKey(argument());
    if (!isSetting(word) && key) throw unsupported;
    return isSetting(word) ? { [word]: key } : {};
  }
  if (isSetting(name) && !KEYS.includes(name)) return { [name]: isOn };
  if (FLAG_LINES.flat().includes(word)) return {};
  if (FLAG_LINES.flat().includes(isOn ? `-${name}` : name)) throw unsupported;
  const saved = parseSavedMode(word);
  if (!saved) throw new MisuseError(`invalid argument ‘${word}’`);
  return saved;
}

async function run(process: Tool, words: string[]): Promise<number> {
  const device = words.includes('-F') ? words.splice(words.indexOf('-F'), 2)[1] : undefined;
  const terminal = device === undefined ? process.stdin.terminal : ['/dev/tty', '/dev/pts/0'].includes(device) && process.terminal;
  if (!terminal) throw new UsageError(`${device ?? "'standard input'"}: Inappropriate ioctl for device`);
  const size = { rows: terminal.rows, columns: terminal.columns };
  const changes = {};
  let output = words.length === 0 ? describe(terminal, false) : '';
  while (words.length > 0) {
    const word = words.shift()!;
    const argument = (): string => {
      if (words.length === 0) throw new MisuseError(`missing argument to ‘${word}’`);
      return words.shift()!;
    };
    if (word === '-a' || word === '--all') output += describe(terminal, true);
    else if (word === '-g' || word === '--save') output += `${saveMode(terminal.mode)}\n`;
    else if (word === 'size') output += `${size.rows} ${size.columns}\n`;
    else if (word === 'speed') output += '38400\n';
    else if (['rows', 'cols', 'columns'].includes(word)) size[word === 'rows' ? 'rows' : 'columns'] = parseInteger(argument());
    else Object.assign(changes, parseSetting(word, argument));
  }
  terminal.setMode(changes);
  terminal.resize(size);
  await process.stdout.write(output);
  return 0;
}

/** The stty program. It bypasses the option parser, because settings such as `-echo` look like options. */
export const stty: Program = (process) =>
  applet({}, (tool) => run(tool, [...process.argv]))({ ...process, argv: process.argv.filter((word) => word === '--help') });

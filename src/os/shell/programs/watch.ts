/** watch runs a command repeatedly and shows the first screen of its output. */
import type { ByteWriter, Child, Program } from '#host';
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../applet.ts';
import { prepareLaunch, spawnChild } from '../launch.ts';
import type { OptionSpec } from '../options.ts';
import type { Programs } from '../program.ts';
import { withScreen, type Row, type Screen, type Span } from '../terminal/screen.ts';
import { withoutColors, wrapLine } from '../terminal/wrap.ts';

const SECONDS_MIN = 0.1;
/** The most of a command's output that watch keeps, since it shows only one screen. */
const OUTPUT_LENGTH_MAX = 1024 ** 2;
const COMMAND_FAILED = 8;
const SPEC: OptionSpec = {
  flags: 'tdegxbc',
  values: 'n',
  stopAtOperand: true,
  long: { interval: 'n', 'no-title': 't', differences: 'd', errexit: 'e', chgexit: 'g', exec: 'x', beep: 'b', color: 'c' },
  longOptionalValues: ['differences'],
};

class Watch {
  /** The command's latest output, and the one that `-d` compares it with. */
  #output: string | undefined;
  #baseline: string | undefined;
  #child: Child | undefined;
  #isOver = false;

  constructor(
    private readonly process: Tool,
    private readonly options: GivenOptions,
    private readonly seconds: number,
    private readonly launch: Parameters<typeof spawnChild>[1],
  ) {}

  /** Runs without full-screen mode, for BusyBox or when there's no terminal. It just clears the screen before each output. */
  print(): Promise<number> {
    const { stdout } = this.process;
    return this.#repeat(() => stdout.write(`\x1b[H\x1b[2J${[...this.#title(stdout.terminal?.columns ?? 80), this.#output].join('\n')}`));
  }

  async show(screen: Screen): Promise<number> {
    let hasFailed = false;
    const draw = (): Promise<void> => {
      const rows = this.#rows(screen);
      if (hasFailed) rows[screen.rows - 1] = 'command exit with a non-zero status, press a key to exit';
      return screen.draw(rows, { row: screen.rows - 1, column: screen.columns - 1 });
    };
    const readKeys = async (): Promise<number> => {
      for (;;) {
        const key = await screen.drawAndRead(draw);
        if (hasFailed) return COMMAND_FAILED;
        if (key === undefined || key === 'ctrl-c') return 0;
        if (key === 'ctrl-z') await screen.stop();
      }
    };
    const quit = readKeys();
    const status = await Promise.race([quit, this.#repeat(draw)]);
    this.#isOver = true;
    this.#child?.killGroup('INT');
    hasFailed = status === COMMAND_FAILED;
    return hasFailed ? draw().then(() => quit) : status;
  }

  async #repeat(show: () => Promise<void>): Promise<number> {
    const { process, options } = this;
    for (; !this.#isOver; await process.clock.sleep(this.seconds * 1000)) {
      const { text, code } = await this.#runOnce();
      if (this.#isOver) break;
      this.#baseline = (options.value('d') ? this.#baseline : this.#output) ?? text;
      this.#output = text;
      await show();
      if (code !== 0 && options.has('b')) await process.stdout.write('\x07');
      if (code !== 0 && options.has('e')) return COMMAND_FAILED;
      if (text !== this.#baseline && options.has('g')) break;
    }
    return 0;
  }

  async #runOnce(): Promise<{ text: string; code: number }> {
    let text = '';
    const decoder = new TextDecoder();
    const collect: ByteWriter = {
      write(chunk) {
        if (text.length < OUTPUT_LENGTH_MAX) text += typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true });
        return Promise.resolve();
      },
      close: () => undefined,
    };
    this.#child = spawnChild({ ...this.process, stderr: collect }, this.launch, { stdin: undefined, stdout: collect, isOneOfMany: true });
    const { code } = await this.#child.exit;
    return { text, code };
  }

  #title(columns: number): string[] {
    if (this.options.has('t')) return [];
    const { clock, hostname } = this.process;
    const time = new Date(clock.wallMs()).toUTCString().replace(/^(\w+), (\d+) (\w+) (\d+) (.*) GMT$/, '$1 $3 $2 $5 $4');
    const left = `Every ${this.seconds.toFixed(1)}s: ${this.options.operands.join(' ').replace(/\p{Cc}/gu, ' ')}`;
    const right = `  ${hostname}: ${time}`;
    const room = Math.max(3, columns - right.length);
    return [(left.length > room ? `${left.slice(0, room - 3)}...` : left.padEnd(room)) + right, ''];
  }

  #rows({ columns, rows: height }: Screen): Row[] {
    const layOut = (text = ''): Span[][] => {
      const rows: Span[][] = [];
      for (const line of (this.options.has('c') ? text : withoutColors(text)).split(/\r?\n/, height))
        for (const row of wrapLine(line, columns, true)) if (rows.push(row) >= height) return rows;
      return rows;
    };
    const before = this.options.has('d') ? layOut(this.#baseline) : undefined;
    const marked = (row: Span[], at: number): Span[] =>
      row.map((cell, column) =>
        before && (before[at]?.[column]?.text ?? ' ') !== cell.text ? { text: cell.text, isInverse: true } : cell,
      );
    return [...this.#title(columns), ...layOut(this.#output).map(marked)];
  }
}

export const watch = (programs: Programs): Program =>
  applet(SPEC, async (process, options) => {
    const seconds = Math.max(SECONDS_MIN, Number(options.value('n') ?? 2));
    if (Number.isNaN(seconds)) throw new UsageError(`failed to parse argument: '${options.value('n')!}'`);
    const line = options.operands.join(' ');
    if (line === '') throw new MisuseError('');
    const [name = '', ...argv] = options.has('x') ? options.operands : ['sh', '-c', line];
    const launch = prepareLaunch(name, argv, programs, { files: process.files, cwd: process.cwd, path: process.env['PATH'] });
    if (!launch?.program) throw new UsageError(`unable to execute '${name}': ${launch?.reason ?? 'No such file or directory'}`, 127);
    const watcher = new Watch(process, options, seconds, launch);
    const status = process.stdout.terminal && !process.isBusybox ? await withScreen(process, (screen) => watcher.show(screen)) : undefined;
    return status ?? watcher.print();
  });

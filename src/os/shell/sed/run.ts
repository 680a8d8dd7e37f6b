/** Runs a parsed sed script on each input line, with the pattern space, the hold space, branches and address ranges. */
import { UsageError } from '../applet.ts';
import { checkItemCount, checkTextLength } from '../input.ts';
import { unitsOf, type Pace } from '../pace.ts';
import { toByteString } from '../record-reader.ts';
import type { ScriptFiles, SedInput, SedOutput } from './streams.ts';
import type { Address, Command, Pattern } from './syntax.ts';

interface Settings {
  readonly isQuiet: boolean;
  readonly isBusybox: boolean;
  /** The line terminator: a newline, or NUL under -z. */
  readonly separator: string;
  readonly files: ScriptFiles;
  readonly pace: Pace;
}

const WIDTH = 70;

/** Formats text for the `l` command: special characters are escaped, and long lines are wrapped. */
function unambiguous(text: string, width = WIDTH): string {
  const names: Readonly<Record<string, string>> = {
    '\\': '\\\\',
    '\x07': '\\a',
    '\b': '\\b',
    '\f': '\\f',
    '\n': '\\n',
    '\r': '\\r',
    '\t': '\\t',
    '\v': '\\v',
  };
  const units = Array.from(toByteString(text), (character) => {
    const byte = character.charCodeAt(0);
    return names[character] ?? (byte >= 32 && byte < 127 ? character : `\\${byte.toString(8).padStart(3, '0')}`);
  });
  let [result, line] = ['', ''];
  for (const unit of units) {
    if (width > 0 && line.length + unit.length >= width) {
      result += `${line}\\\n`;
      line = '';
    }
    line += unit;
  }
  return `${result}${line}$`;
}

/** Executes a script, and holds the state that lasts from one line to the next, such as the hold space and the active ranges. */
export class SedRun {
  private lineNumber = 0;
  private pattern = '';
  private hold = '';
  private lastPattern: Pattern;
  /** The commands whose address range is active, each with its last line number if that's known. */
  private readonly open = new Map<Command, number>();
  private after: string[] = [];
  private hasSubstituted = false;
  /**
   * Whether the pattern space and the hold space each end in a newline. In GNU sed, a missing final newline moves with the text when it's
   * copied between the two.
   */
  private isEnded = { pattern: true, hold: true };
  /**
   * The commands whose range begins at a line number and has already started. Such a range starts only once, and starts on a later line if
   * the command was skipped on that exact line.
   */
  private readonly started = new Set<Command>();
  private input!: SedInput;
  private output!: SedOutput;
  /** The exit code that `q` or `Q` has set. */
  exitCode: number | undefined;

  constructor(
    private readonly commands: readonly Command[],
    private readonly settings: Settings,
  ) {}

  private expression(pattern: Pattern): NonNullable<Pattern> {
    this.lastPattern = pattern ?? this.lastPattern;
    if (!this.lastPattern)
      throw new UsageError(this.settings.isBusybox ? 'no previous regexp' : '-e expression #1, char 0: no previous regular expression');
    return this.lastPattern;
  }

  private async fits(address: Address): Promise<boolean> {
    switch (address.kind) {
      case 'line':
        return address.line === this.lineNumber;
      case 'last':
        return this.input.isLast();
      case 'pattern':
        return this.expression(address.pattern).test(this.pattern);
      case 'step':
        return address.step > 0
          ? this.lineNumber >= address.first && (this.lineNumber - address.first) % address.step === 0
          : this.lineNumber === address.first;
      case 'more':
        return false;
    }
  }

  /** Returns the last line of a range that starts on the current line, or Infinity if its end isn't given as a number. */
  private endLine(to: Address): number {
    if (to.kind === 'line') return to.line;
    if (to.kind === 'more') return this.lineNumber + to.count;
    return to.kind === 'step' && to.step > 0 ? (Math.floor(this.lineNumber / to.step) + 1) * to.step : Infinity;
  }

  private async selects(command: Command): Promise<boolean> {
    const { from, to } = command;
    if (!from) return true;
    if (!to) return this.fits(from);
    const end = this.open.get(command);
    if (end !== undefined) {
      if (end !== Infinity ? this.lineNumber >= end : await this.fits(to)) this.open.delete(command);
      return this.lineNumber <= end || to.kind !== 'line';
    }
    // A range such as `0,/x/` can end on the very first line.
    const isFromZero = from.kind === 'line' && from.line === 0 && this.lineNumber === 1;
    if (from.kind === 'line' ? this.started.has(command) || this.lineNumber < from.line : !(await this.fits(from))) return false;
    this.started.add(command);
    const last = this.endLine(to);
    if (from.kind === 'line' && this.lineNumber > Math.max(from.line, last)) return false;
    if (last > this.lineNumber && !((isFromZero || to.kind === 'last') && (await this.fits(to)))) this.open.set(command, last);
    return true;
  }

  private substitute(command: Command): boolean {
    const expression = this.expression(command.pattern);
    let count = 0;
    this.pattern = expression.replace(
      this.pattern,
      ({ groups }) => (++count < command.nth ? groups[0]! : replaced(command, groups)),
      command.isGlobal ? Infinity : command.nth,
    );
    const changed = count >= command.nth;
    this.hasSubstituted ||= changed;
    return changed;
  }

  private async flush(): Promise<void> {
    const texts = this.after;
    this.after = [];
    for (const text of texts) await this.output.write(text);
  }

  private print(output = this.output): Promise<void> {
    return output.writeLine(this.pattern, this.isEnded.pattern);
  }

  private printFirstLine(output: SedOutput): Promise<void> {
    const end = this.pattern.indexOf(this.settings.separator);
    return end < 0 ? this.print(output) : output.writeLine(this.pattern.slice(0, end));
  }

  /**
   * Writes the output that `a` and `r` have queued, and then sets the pattern space to `kept` plus the next line. Returns false at the end
   * of the input.
   */
  private async read(kept = ''): Promise<boolean> {
    await this.flush();
    const line = await this.input.read();
    if (!line) return false;
    this.lineNumber++;
    this.pattern = kept + line.text;
    this.isEnded.pattern = line.isEnded;
    this.hasSubstituted = false;
    return true;
  }

  /** Runs g, G, h, H or x. */
  private move(letter: string): void {
    const { separator, isBusybox } = this.settings;
    const pattern = 'hH'.includes(letter) ? 'pattern' : 'hold';
    const hold = 'gG'.includes(letter) ? 'hold' : 'pattern';
    if (letter === 'G') this.pattern += separator + this.hold;
    else if (letter === 'H') this.hold += separator + this.pattern;
    else [this.pattern, this.hold] = [this[pattern], this[hold]];
    if (isBusybox) this.isEnded.pattern ||= 'Gx'.includes(letter);
    else this.isEnded = { pattern: this.isEnded[pattern], hold: this.isEnded[hold] };
  }

  /** Runs a command that writes or changes text. Returns false for any other. */
  private async edit(command: Command): Promise<boolean> {
    const { letter, text, file } = command;
    const { files, separator, pace, isBusybox } = this.settings;
    const { output } = this;
    if (letter === 's' || letter === 'y') await pace.spend(unitsOf(this.pattern.length));
    if (letter === 's') {
      if (!this.substitute(command)) return true;
      if (command.isPrinted) await this.print();
      if (file !== undefined) await this.print(files.output(file));
    } else if (letter === 'y')
      this.pattern = Array.from(this.pattern, (character) => command.mapping!.get(character) ?? character).join('');
    else if (letter === 'p') await (isBusybox ? output.writeLine(this.pattern) : this.print());
    else if (letter === 'P') await (isBusybox ? output.writeLine(this.pattern.split(separator, 1)[0]!) : this.printFirstLine(output));
    else if (letter === '=') await output.writeLine(String(this.lineNumber));
    else if (letter === 'l') await output.writeLine(unambiguous(this.pattern, command.number));
    else if (letter === 'F') await output.writeLine(this.input.fileName);
    else if (letter === 'i') await output.write(text.replace(/\n$/, separator));
    else if (letter === 'a') this.after.push(text);
    else if (letter === 'r' || letter === 'R') {
      const content = await (letter === 'r' ? files.readAll(text) : files.readLine(text));
      if (isBusybox ? content : content !== undefined) this.after.push(content!);
    } else if (letter === 'w') await this.print(files.output(file!));
    else if (letter === 'W') await this.printFirstLine(files.output(file!));
    else if ('gGhHx'.includes(letter)) this.move(letter);
    else if (letter === 'z') this.pattern = '';
    else return false;
    return true;
  }

  /** Runs the script on the pattern space, and returns whether to print it. */
  private async cycle(): Promise<'print' | 'discard'> {
    const { separator, pace, isQuiet } = this.settings;
    for (let at = 0; at < this.commands.length; at++) {
      checkTextLength(Math.max(this.pattern.length, this.hold.length));
      checkItemCount(this.after.length);
      await pace.spend();
      const command = this.commands[at]!;
      const { letter } = command;
      if (letter === '}' || letter === ':') continue;
      if ((await this.selects(command)) === command.isNegated) {
        if (letter === '{') at = command.end;
        continue;
      }
      if (await this.edit(command)) continue;
      // For a range, `c` prints its text only once, at the range's last line.
      if (letter === 'c' && !this.open.has(command)) await this.output.write(command.text.replace(/\n$/, separator));
      if (letter === 'c' || letter === 'd') return 'discard';
      if (letter === 'D') {
        const end = this.pattern.indexOf(separator);
        if (end < 0) return 'discard';
        this.pattern = this.pattern.slice(end + 1);
        at = -1;
      } else if (letter === 'n' || letter === 'N') {
        if (await this.input.isLast()) return 'print';
        if (letter === 'n' && !isQuiet) await this.print();
        await this.read(letter === 'n' ? '' : this.pattern + separator);
      } else if (letter === 'q' || letter === 'Q') {
        this.exitCode = (command.number ?? 0) % 256;
        if (letter === 'Q') this.after = [];
        else if (!this.settings.isBusybox) this.after.push('');
        return letter === 'q' ? 'print' : 'discard';
      } else if (letter === 'b') at = command.end;
      else if (letter === 't' || letter === 'T') {
        if (this.hasSubstituted === (letter === 't')) at = command.end;
        this.hasSubstituted = false;
      }
    }
    return 'print';
  }

  /** Runs until the end of the input or a `q`. With -i or -s, it's called once for each file. */
  async run(input: SedInput, output: SedOutput): Promise<void> {
    [this.input, this.output, this.lineNumber, this.exitCode] = [input, output, 0, undefined];
    if (!this.settings.isBusybox) {
      this.hold = '';
      this.open.clear();
    }
    this.started.clear();
    this.settings.files.rewind();
    while (this.exitCode === undefined && (await this.read())) {
      if ((await this.cycle()) === 'print' && !this.settings.isQuiet) await this.print();
    }
    await this.flush();
  }
}

/** Builds the replacement text for one match of `s`. */
function replaced({ replacement = [] }: Command, groups: readonly (string | undefined)[]): string {
  let result = '';
  let whole: 'U' | 'L' | '' = '';
  let next: 'u' | 'l' | '' = '';
  for (const part of replacement) {
    if ('letters' in part) {
      if (part.letters === 'u' || part.letters === 'l') next = part.letters;
      else whole = part.letters === 'E' ? '' : part.letters;
      continue;
    }
    let text = 'group' in part ? (groups[part.group] ?? '') : part.text;
    if (whole) text = whole === 'U' ? text.replace(/[^ß]+/g, (letters) => letters.toUpperCase()) : text.toLowerCase();
    if (next && text) {
      text = (next === 'u' ? text[0]!.toUpperCase() : text[0]!.toLowerCase()) + text.slice(1);
      next = '';
    }
    result += text;
  }
  return result;
}

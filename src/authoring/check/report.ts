/** Prints findings as `file:line: level: message` while the check runs, and a summary at its end. */
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { problemLine } from '../folder/course-error.ts';
import { cureLines, type Settings } from './cure.ts';
import { lineOf, type Finding, type OnFinding } from './finding.ts';
import { emptyVerdict, oneLine, tallyOf, verdictText, type Verdict } from './verdict.ts';

export type Print = (text: string) => void;

export interface FileReport {
  readonly add: OnFinding;
  /** Counts a command, and prints it with `--verbose`. */
  command(at: Finding['at'], text: string, output: string): void;
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Strips escape sequences and control characters, so that a command's output can't control the author's terminal. */
const plain = (text: string): string => stripVTControlCharacters(text).replace(/[^\P{Cc}\n\t]/gu, '');

export class Report {
  readonly #counts = { error: 0, lacks: 0, warning: 0, skipped: 0, result: 0, note: 0 };
  readonly #seen = new Set<string>();
  readonly played = { page: 0, scenario: 0, lesson: 0, task: 0, figure: 0 };
  /** One for each page, scenario or figure, in the order of play. */
  readonly verdicts: Verdict[] = [];
  /** The verdicts that follow from a file's findings alone, by path. */
  readonly #byFindings = new Map<string, Verdict>();
  #commands = 0;

  constructor(
    private readonly folder: string,
    private readonly isVerbose: boolean,
    private readonly print: Print,
  ) {}

  get hasErrors(): boolean {
    return this.#counts.error > 0;
  }

  /** Whether there's anything that `--strict` fails for. */
  get hasWarnings(): boolean {
    return this.#counts.warning > 0;
  }

  get summary(): string {
    const { error, lacks, warning, skipped } = this.#counts;
    const files = Object.entries(this.played).flatMap(([kind, count]) => (count > 0 ? counted(count, kind) : []));
    const found = [
      counted(error, 'error'),
      `${counted(lacks, 'thing')} that the lab lacks`,
      counted(warning, 'warning'),
      `${skipped} skipped`,
    ];
    return `Checked ${files.join(', ') || 'the course'} with ${counted(this.#commands, 'command')}: ${found.join(', ')}.`;
  }

  /** Prints a line for each page, and the settings that would help. */
  printVerdicts(settings: Settings): void {
    if (this.verdicts.length === 0) return;
    this.print(`\n${tallyOf(this.verdicts)}`);
    for (const verdict of this.verdicts) this.print(plain(`${join(this.folder, verdict.path)}: ${verdictText(verdict)}`));
    const cures = this.verdicts.flatMap((verdict) => verdict.cures);
    const lines = cureLines(cures, settings);
    if (lines.length > 0) this.print(plain(`\n# Add to course.yaml, and supply the values and files that it names:\n${lines.join('\n')}`));
    this.print('');
  }

  /** Gives a file a verdict that follows from its findings: an error stops it, and anything else is a remark. */
  judgeByFindings(path: string): void {
    const verdict = emptyVerdict(path);
    this.verdicts.push(verdict);
    this.#byFindings.set(path, verdict);
  }

  #addToVerdict(path: string, level: Finding['level'], line: number, message: string): void {
    const verdict = this.#byFindings.get(path);
    if (!verdict || level === 'note') return;
    const remark = { line, message: oneLine(message) };
    if (level === 'error') verdict.stops.push({ ...remark, level });
    else verdict.remarks.push(remark);
  }

  /** Returns the report for one file. A repeated finding, for example from another variant of a lesson, is printed only once. */
  forFile(path: string, text = '', variant?: string): FileReport {
    const file = join(this.folder, path);
    const lineAt = (at: Finding['at']): number => (typeof at === 'number' ? at : lineOf(text, at));
    const print = (at: Finding['at'], message: string): void => {
      this.print(problemLine({ file, line: lineAt(at), message: plain(message).trimEnd().replaceAll('\n', '\n    ') }));
    };
    return {
      add: ({ level, at, message }) => {
        const key = JSON.stringify([path, level === 'lacks' || lineAt(at), level === 'note' && variant, message]);
        if (this.#seen.has(key)) return;
        this.#seen.add(key);
        this.#counts[level]++;
        this.#addToVerdict(path, level, lineAt(at), message);
        if (level !== 'note' || this.isVerbose) print(at, `${level}: ${variant ? `(variant ${variant}) ` : ''}${message}`);
      },
      command: (at, command, output) => {
        this.#commands++;
        if (this.isVerbose) print(at, `$ ${command.trimEnd().replaceAll('\n', '\n> ')}\n${output}`);
      },
    };
  }
}

/** Numbers the current step's marks (highlights in command output), finds them in the output, and passes them to the terminals. */
import { untrack } from 'svelte';
import { commandsIn, lineText, marksOf, type Inline, type Lesson, type Mark, type Step, type Template } from '#lessons';
import { learnTexts } from '#texts/en/learn.ts';
import { terminalTexts } from '#texts/en/terminal.ts';
import { announce } from '../../../components/announce.ts';
import type { Views } from '../../../state/context.ts';
import type { ShellCommand } from '../../../state/terminals/command-tracker.svelte.ts';
import { markedText, type MarkMatch, type TerminalMark } from '../../../state/terminals/terminal-mark.ts';
import { SPOKEN_LINES_MAX } from '../../workbench/terminal/spoken-output.ts';
import type { CommandRuns, StepCommand } from './command-runs.svelte.ts';
import { MarkSearch } from './mark-search.ts';

/** A screen reader gets this many characters on each side of the marked words. */
const CONTEXT_MAX = 200;

export interface StepMark extends TerminalMark {
  /** The key of the command whose output is marked. */
  readonly key: string;
  readonly sentence: readonly Inline[];
}

interface ShownStep {
  readonly lesson: Lesson;
  readonly step: Step | undefined;
  readonly at: number;
  readonly commands: readonly StepCommand[];
  readonly runs: CommandRuns;
  readonly hidesRest: boolean;
  readonly isOutputInText: boolean;
  readonly isOffPath: boolean;
  text(template: Template, step: number): string;
  wholeText(template: Template, step: number): string | undefined;
  readonly actions: { showOutput(): void };
}

export class StepMarks {
  readonly #view: ShownStep;
  /** For each run of a command, the searches in its output, indexed by the mark's number. */
  readonly #searches = new WeakMap<ShellCommand, MarkSearch[]>();
  /** Whether the learner was following the step's instructions when each run began. */
  readonly #wasOffPath = new WeakMap<ShellCommand, boolean>();
  /** For each run, the numbers of the marks that have been announced. */
  readonly #announced = new WeakMap<ShellCommand, readonly number[]>();
  /** The marks whose text has appeared in the output. */
  readonly found: readonly StepMark[];
  /** The mark that was scrolled to last. `isGone` means that the terminal no longer has its line. */
  selection = $state.raw<{ readonly mark: StepMark; readonly isChosen: boolean; readonly isGone: boolean }>();

  /** Create it during component initialization. Its effects end with the component. */
  constructor({ terminals }: Views, view: ShownStep) {
    this.#view = view;
    const all = $derived(this.#list());
    this.found = $derived(all.filter(({ found }) => found.length > 0));
    $effect(() => terminals.showMarks(all));
    $effect(() => () => terminals.showMarks([]));
    const latest = $derived(this.of(view.runs.latest));
    const run = $derived(view.runs.runOf(view.runs.latest));
    const firstNumber = $derived(latest[0]?.number);
    const count = $derived(latest.length);
    $effect(() => {
      void [run?.isRunning, firstNumber];
      untrack(() => (latest[0] ? this.#reveal(latest[0], false) : (this.selection = undefined)));
    });
    $effect(() => {
      void [run, count];
      untrack(() => run && this.#announceNew(run, latest));
    });
  }

  of(key: string | undefined): StepMark[] {
    return this.found.filter((mark) => mark.key === key);
  }

  get current(): StepMark | undefined {
    const { number, command } = this.selection?.mark ?? {};
    return this.found.find((mark) => mark.number === number && mark.command === command);
  }

  /**
   * Whether to hide a command's marks because their explanations may be false. That's the case if the command failed, or ran at the wrong
   * time, or while the learner wasn't following the step's instructions.
   */
  #isWithheld(key: string): boolean {
    const { runs, isOffPath } = this.#view;
    const run = runs.runOf(key);
    if (!run) return false;
    if (!this.#wasOffPath.has(run)) this.#wasOffPath.set(run, isOffPath);
    return runs.flawOf(key) !== undefined || (this.#wasOffPath.get(run)! && isOffPath);
  }

  #list(): StepMark[] {
    const { commands, step, lesson, runs, hidesRest } = this.#view;
    const inReadingOrder = commandsIn([...lesson.introduction, ...(step?.text ?? []), ...(step?.why ?? [])]);
    const place = (block: (typeof inReadingOrder)[number]): number => inReadingOrder.indexOf(block) + 1 || inReadingOrder.length + 1;
    return commands
      .toSorted((a, b) => place(a.block) - place(b.block))
      .flatMap((command) => marksOf(command.block.output).map((mark) => ({ ...command, mark })))
      .map(({ key, awaits, mark }, at) => {
        const isHidden = this.#isWithheld(key) || (hidesRest && awaits === 'guess');
        return this.#search(mark, at + 1, key, isHidden ? undefined : runs.runOf(key));
      });
  }

  #search(mark: Mark, number: number, key: string, command: ShellCommand | undefined): StepMark {
    const fill = (template: Template): string | undefined => this.#view.wholeText(template, this.#view.at);
    if (command && !this.#searches.has(command)) this.#searches.set(command, []);
    const found = command ? (this.#searches.get(command)![number] ??= new MarkSearch(mark)).update(command, fill) : [];
    const result: StepMark = {
      number,
      key,
      command,
      found,
      sentence: mark.says,
      heading: mark.below?.trim().replace(/:$/, ''),
      description: found[0] ? this.#describe(number, mark, found[0]) : '',
      select: () => this.#reveal(result, true),
    };
    return result;
  }

  #explain(number: number, says: readonly Inline[], words: MarkMatch): string {
    const sentence = lineText(says, (template) => this.#view.text(template, this.#view.at)).replaceAll('`', '');
    return `${terminalTexts().marks.name(number, markedText(words))}. ${sentence}`;
  }

  #describe(number: number, { says }: Mark, words: MarkMatch): string {
    const line = words.text.slice(Math.max(0, words.start - CONTEXT_MAX), words.start + CONTEXT_MAX).trim();
    return `${this.#explain(number, says, words)} ${learnTexts().marks.line(line)}`;
  }

  /** Announces each mark once. It leaves out the mark's line if that's among those that the terminal speaks. */
  #announceNew(run: ShellCommand, marks: readonly StepMark[]): void {
    const earlier = this.#announced.get(run) ?? [];
    const fresh = marks.filter(({ number }) => !earlier.includes(number));
    this.#announced.set(run, [...earlier, ...fresh.map(({ number }) => number)]);
    for (const { number, sentence, found, description } of fresh)
      announce(found[0]!.line < SPOKEN_LINES_MAX ? this.#explain(number, sentence, found[0]!) : description);
  }

  #reveal(mark: StepMark, isChosen: boolean): void {
    const view = this.#view;
    const isThere = view.runs.shellOf(mark.key)?.revealMark(mark, isChosen) === true || view.isOutputInText;
    this.selection = { mark, isChosen, isGone: isChosen && !isThere };
    if (!isChosen) return;
    if (isThere) view.actions.showOutput();
    announce(isThere ? mark.description : `${mark.description} ${learnTexts().marks.gone}`);
  }
}

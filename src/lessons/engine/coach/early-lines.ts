/** Tracks step commands that the learner ran before their `ready` condition held. Only typing allows that, because the Run button waits. */
import { commandsIn } from '../file/commands.ts';
import type { Command, Step } from '../file/lesson.ts';
import type { GivenCall } from './plan.ts';
import type { EarlyLine } from './record.ts';
import type { TypedLine } from './typed-line.ts';

/** Finds the last of a step's `commands` that a line has run. */
function commandOf(
  line: TypedLine,
  commands: readonly (Command | undefined)[],
): { call: GivenCall | undefined; command: Command | undefined } {
  const call = line.matched.findLast(({ isPiped }) => !isPiped);
  return { call, command: commands.find((_, at) => call?.id.startsWith(`#${at}.`)) };
}

export class EarlyLines {
  #lines: readonly EarlyLine[] = [];
  /**
   * The step's commands that weren't ready when the running line started, at their positions in the step. The other entries are undefined.
   */
  #unready: (Command | undefined)[] = [];

  constructor(private readonly isReady: (command: Command) => boolean) {}

  get lines(): readonly EarlyLine[] {
    return this.#lines;
  }

  /** Adds a line from the log, which ran too early in `step`. */
  restore(line: TypedLine, step: Step, readyMs: number | undefined): void {
    const { call, command } = commandOf(line, commandsIn(step.text, false));
    if (call && command) this.#lines = [...this.#lines, { line, call, command, ...(readyMs !== undefined && { readyMs }) }];
  }

  forget(): void {
    this.#lines = [];
  }

  noteStart(step: Step | undefined): void {
    this.#unready = commandsIn(step?.text ?? [], false).map((command) => (this.isReady(command) ? undefined : command));
  }

  /**
   * Records the line if it ran too early. `ran` has the IDs of the step's commands that had already run. Repeating such a command doesn't
   * count as too early, because its `ready` condition may have been true the first time and false since.
   */
  noteEnd(line: TypedLine, ran: ReadonlySet<string>): void {
    const { call, command } = commandOf(line, this.#unready);
    this.#unready = [];
    if (!call || line.nearMiss || line.skipped.length > 0) return;
    const isOpen = !ran.has(call.id) || this.#lines.some((each) => each.call.id === call.id);
    this.#lines = this.#lines.filter((each) => each.line.step === line.step && each.call.line !== call.line);
    if (command && isOpen) this.#lines = [...this.#lines, { line, call, command }];
  }

  /** Records the time for each line whose `ready` condition has begun to hold, and returns the lines of `step`. */
  update(step: number, nowMs: number): readonly EarlyLine[] {
    const hasBecomeReady = ({ line, command, readyMs }: EarlyLine): boolean =>
      line.step === step && readyMs === undefined && this.isReady(command);
    this.#lines = this.#lines.map((each) => (hasBecomeReady(each) ? { ...each, readyMs: nowMs } : each));
    return this.#lines.filter(({ line }) => line.step === step);
  }
}

/** Tracks step commands that the learner ran before their `ready` condition held. Only typing allows that, because the Run button waits. */
import { commandsIn } from '../file/commands.ts';
import type { Command, Step } from '../file/lesson.ts';
import type { Advice } from './advice.ts';
import { effectsOf, type TypedLine } from './command-advice.ts';
import { fixFor } from './fixes.ts';
import type { GivenCall } from './plan.ts';

/** How long to wait, in lab time, before mentioning a command that ran too early but succeeded. The checks may pass anyway. */
const SETTLE_MS = 4_000;

interface EarlyLine {
  readonly line: TypedLine;
  readonly call: GivenCall;
  readonly command: Command;
  readyMs?: number;
}

export class EarlyLines {
  #lines: EarlyLine[] = [];
  /**
   * The step's commands that weren't ready when the running line started, at their positions in the step. The other entries are undefined.
   */
  #unready: (Command | undefined)[] = [];

  constructor(private readonly isReady: (command: Command) => boolean) {}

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
    const call = line.matched.findLast(({ isPiped }) => !isPiped);
    const command = this.#unready.find((_, at) => call?.id.startsWith(`#${at}.`));
    this.#unready = [];
    if (!call || line.nearMiss || line.skipped.length > 0) return;
    const isOpen = !ran.has(call.id) || this.#lines.some((each) => each.call.id === call.id);
    this.#lines = this.#lines.filter((each) => each.line.step === line.step && each.call.line !== call.line);
    if (command && isOpen) this.#lines.push({ line, call, command });
  }

  /** Returns advice on a command that ran too early. One that succeeded is mentioned only if the step is stuck. */
  adviceIn(step: number, nowMs: number, isStuck: () => boolean): Advice | undefined {
    const lines = this.#lines.filter(({ line }) => line.step === step);
    for (const each of lines) if (this.isReady(each.command)) each.readyMs ??= nowMs;
    const early = lines.find(({ line, readyMs = nowMs }) => line.hasFailed || (nowMs - readyMs >= SETTLE_MS && isStuck()));
    if (!early) return undefined;
    const { line, call, command, readyMs } = early;
    const advice = { kind: 'early', command: call.line } as const;
    if (readyMs === undefined) return { ...advice, waiting: command.output!.ready!.says, fix: { do: 'nothing' } };
    // If the early command already changed something, running it again wouldn't work, so advise a reset.
    if (!line.hasFailed && effectsOf(line).length > 0) return { ...advice, fix: { do: 'reset', step } };
    return { ...advice, fix: fixFor([call], { created: [], misapplied: new Set(), spoiled: new Set(), namespace: '' }) };
  }
}

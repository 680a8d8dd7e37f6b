/**
 * Asks the machines for changes that haven't taken effect, such as a configuration file that a running program hasn't read. It keeps
 * nothing that they can't tell it again, so its findings survive a reload.
 */
import type { Lab, management } from '#lab';
import { ignoreFailure } from '#stdlib';
import { WORKSTATION, type Call } from '../command-lines/calls.ts';
import { valuesOf } from '../command-lines/terms.ts';

/** The machines are asked once the learner has paused for this much real time, because the next command may be the missing one. */
const PAUSE_MS = 3_000;
/** While a change is pending, they're asked again at this interval of real time, because a unit can also restart by itself. */
const AGAIN_MS = 1_000;
const FILE_BYTES_MAX = 100_000;
const UNANSWERED = "a machine that is down or being restored can't be asked, and has no pending change to show";

/** A change on `machine` that hasn't taken effect. For `not-copied`, `source` is the edited file on the workstation, and `path` its copy. */
export type PendingChange = { readonly machine: string; readonly path: string } & (
  | (Pick<management.UnitProblem, 'unit' | 'program'> & { readonly is: Exclude<management.UnitProblem['is'], 'refused-manifest'> })
  | { readonly is: 'not-copied'; readonly source: string }
);

interface Copy {
  readonly source: string;
  readonly machine: string;
  readonly target: string;
}

/** Returns the files that a call of `scp` copies from the workstation to a machine. */
export function copiesOf({ program, host, terms }: Call): Copy[] {
  const words = program === 'scp' && host === WORKSTATION ? valuesOf(terms, 'argument') : [];
  const [, machine, target] = /^(?:\w+@)?([\w.-]+):(\/.*)/.exec(words.at(-1) ?? '') ?? [];
  return machine && target ? words.slice(0, -1).flatMap((source) => (source.includes(':') ? [] : { source, machine, target })) : [];
}

export class PendingChanges {
  /** The changes that were made during the open step. */
  found: readonly PendingChange[] = [];
  /** Whether nothing has been changed since `found` was read. */
  isCurrent = false;
  #version = 0;
  #isAsking = false;
  #askedMs = -Infinity;

  /** `knownCalls` lists the calls that may have copied a file to a machine. `onAnswer` is called when there's something to show or hide. */
  constructor(
    private readonly lab: Lab,
    private readonly knownCalls: () => readonly Call[],
    private readonly onAnswer: () => void,
  ) {}

  expire(): void {
    this.isCurrent = false;
    this.#version++;
  }

  forget(): void {
    this.found = [];
    this.expire();
  }

  /** Asks the machines if that's due. `stepMs` is the lab time since the step began. */
  update(realNowMs: number, idleMs: number, stepMs: number): void {
    const isDue = this.found.length > 0 ? !this.isCurrent || realNowMs - this.#askedMs >= AGAIN_MS : !this.isCurrent && idleMs >= PAUSE_MS;
    if (!isDue || this.#isAsking) return;
    this.#isAsking = true;
    this.#askedMs = realNowMs;
    const version = this.#version;
    void ignoreFailure(this.#ask(stepMs), UNANSWERED).then((found = []) => {
      this.#isAsking = false;
      if (version !== this.#version) return;
      const isNews = found.length + this.found.length > 0;
      this.found = found;
      this.isCurrent = true;
      if (isNews) this.onAnswer();
    });
  }

  async #ask(stepMs: number): Promise<PendingChange[]> {
    const machines = await this.lab.machines.list();
    const names = machines.filter(({ name, state }) => state === 'running' && name !== WORKSTATION).map(({ name }) => name);
    const copies = this.knownCalls()
      .flatMap(copiesOf)
      .filter(({ machine }) => names.includes(machine));
    const sources = [...new Set(copies.map(({ source }) => source))];
    const answers = [
      ...sources.map((source) => this.#uncopied(source, copies, stepMs)),
      ...names.map((machine) => this.#ofUnits(machine, stepMs)),
    ];
    return (await Promise.all(answers.map((answer) => ignoreFailure(answer, UNANSWERED)))).flatMap((changes) => changes ?? []);
  }

  async #ofUnits(machine: string, stepMs: number): Promise<PendingChange[]> {
    const problems = (await this.lab.machines.inspect(machine, 'units')) as management.UnitProblem[] | undefined;
    // The kubelet has read a manifest that it refuses, so that change isn't pending.
    return (problems ?? []).flatMap(({ ageMs, is, ...problem }) =>
      ageMs < stepMs && is !== 'refused-manifest' ? { ...problem, is, machine } : [],
    );
  }

  /** Reports a file that was edited during the step, if all its copies are older and differ from it. */
  async #uncopied(source: string, copies: readonly Copy[], stepMs: number): Promise<PendingChange[]> {
    const { files, machines, time } = this.lab;
    const entry = await files.stat(source);
    if (entry?.type !== 'file' || entry.size > FILE_BYTES_MAX) return [];
    const ageMs = time.now - entry.modifiedMs;
    if (ageMs >= stepMs) return [];
    const text = await files.readText(source);
    const outdated: PendingChange[] = [];
    for (const { machine, target } of copies.filter((copy) => copy.source === source)) {
      const question: management.CopyQuestion = { target, name: entry.name, text };
      const copy = (await machines.inspect(machine, 'units/copy', question)) as management.CopyState | undefined;
      if (copy && (copy.isSame || copy.ageMs < ageMs)) return [];
      if (copy) outdated.push({ is: 'not-copied', machine, path: copy.path, source });
    }
    return outdated.slice(-1);
  }
}

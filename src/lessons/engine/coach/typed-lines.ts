/** Records the lines that the learner types. A mistyped command stays on the record until it has been corrected or cleaned up. */
import { hasTerm, onlyReads, type Call } from '../command-lines/calls.ts';
import { isFlag } from '../command-lines/compare.ts';
import { valuesOf } from '../command-lines/terms.ts';
import { COMPONENT_USERS } from '../inspections.ts';
import type { RequestRecord } from '../requests.ts';
import type { Advice, Effect, FinishedCommand } from './advice.ts';
import { hasOtherTarget, type Leftovers } from './fixes.ts';
import { LineRequests } from './line-requests.ts';
import { loggedLineOf, type LoggedLine, type TypedLog } from './logged-lines.ts';
import { isMeantToFail, type Plan } from './plan.ts';
import type { EarlyLine, TypedRecord } from './record.ts';
import { adviceOnCommands } from './rule-list.ts';
import { misreadingOf } from './rules/misreading.ts';
import { isMisspelling } from './similarity/differences.ts';
import { effectsOf, hasArgument, hasTakenEffect, spoils, writes, type Circumstances, type TypedLine } from './typed-line.ts';
import { isInterrupted, namesOf, verdictOf } from './verdict.ts';

/** How many typed lines are remembered. */
const LINES_MAX = 30;

const isSameObject = (a: Effect, b: Effect): boolean => a.resource === b.resource && a.name === b.name && a.namespace === b.namespace;

/**
 * Whether to keep a line's advice after its step passes. A step can pass despite a typo or a missing flag, and its text may then not match
 * the result.
 */
function outlastsStep({ nearMiss, nearDue, hasFailed, unknown, plan }: TypedLine): boolean {
  // If the expected command only reads or is meant to fail, the step's text describes its output, which the failed line didn't show.
  if (hasFailed) return nearMiss !== undefined && (onlyReads(nearMiss.expected) || isMeantToFail(nearMiss.expected, plan));
  if (unknown.some((call) => misreadingOf(call, plan))) return true;
  if (nearDue) return nearDue.typed.terms.every(({ key, value }) => valuesOf(nearDue.expected.terms, key).includes(value));
  if (!nearMiss || (nearMiss.isUncertain && !nearMiss.differences.some(isMisspelling))) return false;
  const { typed, expected, differences } = nearMiss;
  const hasOwnFlag = typed.terms.some((term) => isFlag(term) && !hasTerm(expected, term.key));
  const isPlain = !hasOwnFlag && differences.every(({ key }) => key === 'text' || (isFlag({ key }) && key !== '--patch'));
  return onlyReads(typed) || isPlain || differences.some(isMisspelling);
}

export class TypedLines {
  /** The namespace of the learner's context. */
  namespace = 'default';
  /** The IDs of the step's commands that the learner has run, by step. */
  #ran = new Map<number, Set<string>>();
  #firstStep: TypedLog['firstStep'] = 0;
  #count = 0;
  #lines: TypedRecord['lines'] = [];
  #recent: TypedRecord['recent'] = [];
  #refusals = new Map<string, number>();
  #restart: TypedRecord['restart'];
  #requests = new LineRequests();
  /** The last record and the advice on it, until something happens. The coach asks far more often than the learner types. */
  #cached: { readonly step: number; readonly record: TypedRecord; readonly advice: Advice | undefined } | undefined;

  recordOf(step: number): TypedRecord {
    return this.#read(step).record;
  }

  adviceIn(step: number): Advice | undefined {
    return this.#read(step).advice;
  }

  #read(step: number): { readonly record: TypedRecord; readonly advice: Advice | undefined } {
    if (this.#cached?.step === step) return this.#cached;
    const record: TypedRecord = {
      lines: this.#lines,
      recent: this.#recent.filter((line) => line.step === step),
      ran: new Set(this.ranIn(step)),
      hasOwnSolution: this.hasOwnSolutionIn(step),
      leftovers: this.#leftoversIn(step),
      refusals: new Map(this.#refusals),
      restart: this.#restart,
    };
    this.#cached = { step, record, advice: adviceOnCommands(record) };
    return this.#cached;
  }

  /**
   * Returns the object that the learner last created or changed in a step, unless that was with one of the step's commands, mistyped or
   * not.
   */
  changedIn(step: number): Effect | undefined {
    const line = this.#lines.findLast(({ hasFailed }) => !hasFailed);
    return line?.step === step && line.matched.length === 0 && !line.nearMiss
      ? effectsOf(line).find(({ did }) => did !== 'deleted')
      : undefined;
  }

  /** The objects that mistyped commands have created, and that haven't been deleted or corrected since. */
  get leftovers(): Effect[] {
    return this.#lines.reduce<Effect[]>((left, line) => {
      const effects = effectsOf(line);
      const kept = left.filter((old) => !effects.some((each) => isSameObject(each, old) && (each.did !== 'changed' || !line.nearMiss)));
      return line.nearMiss || line.doubt ? [...kept, ...effects.filter(({ did }) => did === 'created')] : kept;
    }, []);
  }

  ranIn(step: number): ReadonlySet<string> {
    return this.#ran.get(step) ?? new Set();
  }

  /** Forgets which commands of a step have run, because it begins again. */
  begin(step: number): void {
    this.#ran.delete(step);
    this.#cached = undefined;
  }

  /** Whether the learner has changed something that may have replaced one of the step's commands. */
  hasOwnSolutionIn(step: number): boolean {
    const replaces = (call: Call): boolean => !onlyReads(call) && call.verb !== 'delete' && call.verb !== 'update';
    return this.#lines.some(
      (line) =>
        line.step === step &&
        !line.hasFailed &&
        !line.nearMiss &&
        line.calls.filter(replaces).length > line.matched.filter(replaces).length,
    );
  }

  log(early: readonly EarlyLine[]): TypedLog {
    const numberOf = ({ circumstances }: TypedLine): number => circumstances.number;
    // A recent line comes last, because only that copy knows whether its step has passed.
    const all = new Map([...this.#lines, ...early.map(({ line }) => line), ...this.#recent].map((line) => [numberOf(line), line]));
    const lines = [...all.values()]
      .sort((a, b) => numberOf(a) - numberOf(b))
      .map((line) => {
        const timing = early.find((each) => numberOf(each.line) === numberOf(line));
        return loggedLineOf(line, this.#recent.includes(line), timing && { readyMs: timing.readyMs });
      });
    const ran = [...this.#ran].map(([step, ids]) => [step, [...ids]] as const);
    return { lines, ran, firstStep: this.#firstStep, namespace: this.namespace, restart: this.#restart };
  }

  /** Replaces the record by analyzing the log's lines again. Returns them in the log's order. */
  restore({ lines, ran, firstStep, namespace, restart }: TypedLog, planOf: (line: LoggedLine) => Plan): TypedLine[] {
    this.#lines = [];
    const restored = lines.map((logged) => {
      const { line, exitCode, output, login, number, ran, canTellSkipped, namespace } = logged;
      this.#requests = new LineRequests();
      for (const request of logged.requests) this.#requests.add(request);
      return this.#add({ line, exitCode, output, login }, logged.step, planOf(logged), { number, ran, canTellSkipped, namespace });
    });
    this.#recent = restored.flatMap((line, at) => (lines[at]!.isRecent ? { ...line, hasPassed: lines[at]!.hasPassed } : [])).reverse();
    this.#ran = new Map(ran.map(([step, ids]) => [step, new Set(ids)]));
    this.#count = (lines.at(-1)?.number ?? -1) + 1;
    [this.#firstStep, this.namespace, this.#restart] = [firstStep, namespace, restart];
    this.#requests = new LineRequests();
    this.#refusals.clear();
    this.#cached = undefined;
    return restored;
  }

  /**
   * Drops the current advice, but remembers which commands have run. `passed` is the index of a step that has just passed. Advice on that
   * step is kept if it still explains the result (see `outlastsStep`).
   */
  forget(passed?: number): void {
    const kept = this.#recent.filter((line) => line.step === passed && outlastsStep(line));
    this.#recent = kept.map((line) => ({ ...line, hasPassed: true }));
    this.#restart = undefined;
    this.#cached = undefined;
    this.#refusals.clear();
  }

  noteStart(): void {
    this.#requests.noteStart();
  }

  noteRequest(request: RequestRecord): void {
    const { verb, resource, name, namespace, code, user, agent } = request;
    if (agent !== 'kubectl' || COMPONENT_USERS.test(user) || (/^(?:get|list|watch)$/.test(verb) && code !== 404)) return;
    const pod = `${namespace}/${name}`;
    if (resource === 'pods/eviction' && code === 429) this.#refusals.set(pod, (this.#refusals.get(pod) ?? 0) + 1);
    else if (resource === 'pods/eviction') this.#refusals.delete(pod);
    if (code < 300 || code === 404) this.#requests.add(request);
    this.#cached = undefined;
  }

  /** Analyzes and records a finished line. `hasOwnFault` means that the learner may have used the Faults panel instead of a command. */
  noteEnd(command: FinishedCommand, step: number, plan: Plan, hasOwnFault = false): TypedLine {
    return this.#add(command, step, plan, {
      number: this.#count++,
      ran: [...this.ranIn(step)],
      canTellSkipped: !hasOwnFault && step >= this.#firstStep && !this.hasOwnSolutionIn(step),
      namespace: this.namespace,
    });
  }

  #add(command: FinishedCommand, step: number, plan: Plan, circumstances: Circumstances): TypedLine {
    const ran = new Set(circumstances.ran);
    this.#ran.set(step, ran);
    const done = this.#lines.filter(({ hasFailed }) => !hasFailed);
    const strayCalls = done.flatMap(({ nearMiss, doubt = nearMiss, unknown }) =>
      doubt && hasOtherTarget(doubt) ? doubt.typed : unknown.filter(({ verb }) => /^(?:run|create|expose|apply)$/.test(verb)),
    );
    const earlier = this.#lines.flatMap((line) =>
      !line.hasFailed ? line.calls : line.nearMiss && hasTakenEffect(line, line.nearMiss) ? [line.nearMiss.typed] : [],
    );
    const verdict = verdictOf(command, plan, { ...circumstances, ran, strayCalls, earlier });
    const line = { ...verdict, command, step, plan, circumstances, candidates: this.#requests.noteEnd(command, verdict.calls) };
    if (!line.hasFailed && !(isInterrupted(command) && writes(line))) this.#noteSuccess(line, ran);
    else {
      // Mark the calls before the failed one as run, because they probably succeeded.
      const failedAt = line.nearMiss ? line.calls.indexOf(line.nearMiss.typed) : line.calls.findLastIndex(({ isPiped }) => !isPiped);
      for (const { id } of line.matched.slice(0, Math.max(0, failedAt))) ran.add(id);
    }
    if (writes(line)) this.#lines = [...this.#lines.slice(1 - LINES_MAX), line];
    const isLogout = line.calls.every(({ program }) => /^(?:exit|logout|ssh|clear)$/.test(program));
    const stays = (old: TypedLine): boolean => {
      if (old.step !== step) return false;
      // The terminal shows no error for a selector that matched nothing, so that advice stays until the learner tries again.
      if (!old.nearMiss && writes(old) && old.command.output.startsWith('No resources found'))
        return line.calls[0]?.verb !== old.calls[0]?.verb;
      if (!old.nearMiss) return !writes(line) && writes(old) && (!old.hasFailed || old.skipped.length > 0 || old.doubt !== undefined);
      if (line.hasFailed && spoils(old)) return true;
      const { id } = old.nearMiss.expected;
      if (line.matched.some((call) => call.id === id) || line.nearMiss?.expected.id === id) return false;
      // Keep the advice on the mistake, unless this line is a change of the learner's own that may have cleaned it up.
      return isLogout || (!onlyReads(old.nearMiss.expected) && (line.hasFailed || line.unknown.every(onlyReads)));
    };
    this.#recent = [line, ...this.#recent.filter(stays).slice(0, 2)];
    this.#cached = undefined;
    return line;
  }

  #noteSuccess(line: TypedLine, ran: Set<string>): void {
    // Mark the matched calls as run, except the later stages of a mistyped pipeline, which have to run again.
    for (const { id, isPiped } of line.matched) if (!line.nearMiss || !isPiped) ran.add(id);
    if (writes(line)) this.#refusals.clear();
    for (const call of line.calls) {
      const { verb, host, program, terms } = call;
      if (verb === 'config set-context' && hasTerm(call, '--namespace')) this.namespace = valuesOf(terms, '--namespace')[0] || 'default';
      if (program === 'apt-get' && verb === 'install' && hasArgument(call, 'kubelet')) this.#restart = { machine: host, isOverdue: false };
      else if (host === this.#restart?.machine) {
        if (program === 'reboot' || program === 'service' || (/^(?:restart|stop)$/.test(verb) && hasArgument(call, 'kubelet')))
          this.#restart = undefined;
      } else if (this.#restart && program === 'kubectl') this.#restart = { ...this.#restart, isOverdue: true };
    }
    // If the learner deletes an object, the command that created it has to run again.
    for (const deletion of line.unknown.filter(({ verb }) => verb === 'delete'))
      for (const call of line.plan.given) {
        const isSame = (key: string): boolean => String(valuesOf(call.terms, key)) === String(valuesOf(deletion.terms, key));
        const isDeleted = isSame('kind') && isSame('--namespace') && namesOf(deletion).includes(namesOf(call)[0] ?? '');
        if (isDeleted && !line.matched.includes(call)) ran.delete(call.id);
      }
  }

  #leftoversIn(step: number): Leftovers {
    const misapplied = new Set<string>();
    for (const { nearMiss, matched, calls } of this.#lines.filter((line) => line.step === step && !line.hasFailed)) {
      if (calls.some(({ verb }) => verb === 'uninstall')) misapplied.clear();
      for (const { id } of matched) misapplied.delete(id);
      if (nearMiss && !hasOtherTarget(nearMiss)) misapplied.add(nearMiss.expected.id);
    }
    const spoiled = this.#lines.flatMap((line) => (line.step === step && spoils(line) ? line.nearMiss!.expected.id : []));
    return { created: this.leftovers, misapplied, spoiled: new Set(spoiled), namespace: this.namespace };
  }
}

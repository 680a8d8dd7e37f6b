/** Tracks the lines that the learner types, and keeps the advice on a mistyped command until it has been corrected or cleaned up. */
import { hasTerm, onlyReads, WORKSTATION, type Call } from '../command-lines/calls.ts';
import { isFlag, sourceOf } from '../command-lines/compare.ts';
import { valuesOf } from '../command-lines/terms.ts';
import { COMPONENT_USERS } from '../inspections.ts';
import type { RequestRecord } from '../requests.ts';
import type { Advice, Effect, FinishedCommand } from './advice.ts';
import { adviceOn, effectsOf, fallbackOn, hasTakenEffect, type TypedLine } from './command-advice.ts';
import { hasOtherTarget, isRepairable, type Leftovers } from './fixes.ts';
import { isMisspelling } from './near-miss.ts';
import { misreadingOf, note } from './notes.ts';
import { isMeantToFail, type Plan } from './plan.ts';
import { filesWrittenBy, hasRun, isInterrupted, namesOf, verdictOf } from './verdict.ts';

/** How many typed lines are remembered, and how many API requests per line. */
const LINES_MAX = 30;
const REQUESTS_MAX = 100;
/**
 * How many times an eviction must be refused before the coach mentions it. A drain retries every five seconds, and one refusal is normal
 * while a replacement pod starts.
 */
const REFUSALS_MIN = 2;

const isSameObject = (a: Effect, b: Effect): boolean => a.resource === b.resource && a.name === b.name && a.namespace === b.namespace;
const writes = ({ calls }: TypedLine): boolean => !calls.every(onlyReads);
const spoils = (line: TypedLine): boolean => !!line.nearMiss && hasTakenEffect(line, line.nearMiss) && !isRepairable(line.nearMiss);
const hasArgument = ({ terms }: Call, name: string): boolean => valuesOf(terms, 'argument').some((each) => each.split('=')[0] === name);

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
  /** The recent lines that aren't read-only. */
  #lines: TypedLine[] = [];
  /** The lines that advice can be about, newest first: the last line, and earlier ones whose mistakes are still uncorrected. */
  #recent: TypedLine[] = [];
  #advice: Advice | undefined;
  #requests: RequestRecord[] = [];
  #hasStarted = false;
  /** How often each pod's eviction has been refused, by `namespace/name`. */
  #refusals = new Map<string, number>();
  /** The machine whose kubelet package was upgraded but not restarted. The restart is overdue once the learner moves on to kubectl. */
  #restart: { readonly machine: string; readonly isOverdue: boolean } | undefined;

  adviceIn(step: number): Advice | undefined {
    const fix = { do: 'nothing' } as const;
    const [pod] = [...this.#refusals].find(([, count]) => count >= REFUSALS_MIN) ?? [];
    if (pod) return { kind: 'blocked', pod, fix };
    if (this.#recent[0]?.step !== step) return undefined;
    return this.#advice ?? (this.#restart?.isOverdue ? { kind: 'not-restarted', machine: this.#restart.machine, fix } : undefined);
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

  ranIn(step: number): Set<string> {
    if (!this.#ran.has(step)) this.#ran.set(step, new Set());
    return this.#ran.get(step)!;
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

  restore(step: number, ran: ReadonlySet<string>, namespace: string): void {
    [this.#ran, this.namespace] = [new Map([[step, new Set(ran)]]), namespace];
    this.#lines = this.#lines.filter((line) => line.step < step);
    this.forget();
  }

  /**
   * Drops the current advice, but remembers which commands have run. `passed` is the index of a step that has just passed. Advice on that
   * step is kept if it still explains the result (see `outlastsStep`).
   */
  forget(passed?: number): void {
    const kept = this.#recent.filter((line) => line.step === passed && outlastsStep(line));
    [this.#recent, this.#restart] = [kept.map((line) => ({ ...line, hasPassed: true })), undefined];
    this.#advise();
    this.#refusals.clear();
  }

  noteStart(): void {
    [this.#requests, this.#hasStarted] = [[], true];
  }

  noteRequest(request: RequestRecord): void {
    const { verb, resource, name, namespace, code, user, agent } = request;
    if (agent !== 'kubectl' || COMPONENT_USERS.test(user) || (/^(?:get|list|watch)$/.test(verb) && code !== 404)) return;
    const pod = `${namespace}/${name}`;
    if (resource === 'pods/eviction' && code === 429) this.#refusals.set(pod, (this.#refusals.get(pod) ?? 0) + 1);
    else if (resource === 'pods/eviction') this.#refusals.delete(pod);
    if (this.#requests.length >= REQUESTS_MAX) return;
    this.#requests.push(request);
    if (this.#recent[0]?.requests === this.#requests) this.#advise();
  }

  /** Analyzes and records a finished line. `hasOwnFault` means that the learner may have used the Faults panel instead of a command. */
  noteEnd(command: FinishedCommand, step: number, plan: Plan, hasOwnFault = false): TypedLine {
    const ran = this.ranIn(step);
    const done = this.#lines.filter(({ hasFailed }) => !hasFailed);
    const strayCalls = done.flatMap(({ nearMiss, doubt = nearMiss, unknown }) =>
      doubt && hasOtherTarget(doubt) ? doubt.typed : unknown.filter(({ verb }) => /^(?:run|create|expose|apply)$/.test(verb)),
    );
    const earlier = this.#lines.flatMap((line) =>
      !line.hasFailed ? line.calls : line.nearMiss && hasTakenEffect(line, line.nearMiss) ? [line.nearMiss.typed] : [],
    );
    const verdict = verdictOf(command, plan, {
      ran,
      strayCalls,
      earlier,
      hasOwnSolution: hasOwnFault || this.hasOwnSolutionIn(step),
      namespace: this.namespace,
    });
    const line = { ...verdict, command, step, plan, requests: this.#requests };
    if (!this.#hasStarted) this.#requests = [];
    this.#hasStarted = false;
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
    this.#advise();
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

  #advise(): void {
    const all = this.#recent.flatMap((line) => {
      const leftovers = this.#leftoversIn(line.step);
      // If this line only reads, don't report an earlier command as skipped when it did run, but with a wrong value.
      const skipped = line.skipped.filter(({ id }) => line.hasFailed || writes(line) || !leftovers.misapplied.has(id));
      // If this line is blocked by an earlier mistake that only a reset can undo, give advice on that mistake instead.
      const blocked = [...skipped, ...(line.hasFailed ? line.matched : [])].filter((call) => !hasRun(call, this.ranIn(line.step)));
      const cause = this.#lines.find(
        (old) => old.step === line.step && spoils(old) && blocked.some(({ id }) => id === old.nearMiss!.expected.id),
      );
      return adviceOn(cause ?? { ...line, skipped }, leftovers) ?? [];
    });
    // If the latest advice is only a consequence of an earlier mistyped command, show the advice on that command instead.
    const isConsequence =
      all[0]?.kind === 'skipped' ||
      (all[0]?.kind === 'failed' && (this.#recent[0]!.unknown.length === 0 || /^(?:forbidden|unreachable)$/.test(all[0].reason)));
    this.#advice =
      (isConsequence ? all.find(({ kind }) => kind === 'slip') : undefined) ??
      all[0] ??
      this.#unapplied() ??
      this.#unfinished() ??
      this.#unread() ??
      this.#recent.flatMap((line) => fallbackOn(line, this.#leftoversIn(line.step)) ?? [])[0];
  }

  /** Returns a note if the learner edited containerd's configuration, but then restarted only the kubelet. */
  #unread(): Advice | undefined {
    const calls = this.#lines.flatMap((line) => (line.hasFailed ? [] : line.calls));
    const last = this.#recent.find(writes)?.calls.at(-1);
    if (last?.verb !== 'restart' || !hasArgument(last, 'kubelet')) return undefined;
    const edits = (call: Call): boolean => filesWrittenBy(call).includes('/etc/containerd/config.toml');
    const reloads = (call: Call): boolean => !onlyReads(call) && (hasArgument(call, 'containerd') || call.program === 'reboot');
    const latest = calls.findLast((call) => call.host === last.host && (edits(call) || reloads(call)));
    return latest && edits(latest) ? note('unread') : undefined;
  }

  /** Returns a note if the learner ran only the first part of `a && b`. In an ssh session that's normal, so there is no note. */
  #unfinished(): Advice | undefined {
    const line = this.#recent.find(writes);
    const last = line?.matched.at(-1);
    if (!line || !last || line.hasFailed || line.command.login || this.hasOwnSolutionIn(line.step)) return undefined;
    const next = line.plan.given[line.plan.given.indexOf(last) + 1];
    const isLeft = next?.line === last.line && next.pos > last.pos && !next.isPiped && !hasRun(next, this.ranIn(line.step));
    return isLeft && !isInterrupted(line.command) ? note('unfinished', sourceOf(next, next)) : undefined;
  }

  /** Returns a note if the learner edited a manifest file and now looks for the result, without having applied the file. */
  #unapplied(): Advice | undefined {
    const [last, edit] = [this.#recent[0], this.#lines.at(-1)];
    const call = edit?.calls.findLast((each) => !onlyReads(each));
    if (!last || edit?.step !== last.step || edit.hasFailed || call?.host !== WORKSTATION || call.program === 'kubectl') return undefined;
    const look = last.calls.findLast(({ isPiped }) => !isPiped);
    const isLooking = look !== call && look?.program === 'kubectl' && /^(?:get|describe|exec|logs|rollout|auth)/.test(look.verb);
    const file = filesWrittenBy(call).find((name) => /\.ya?ml$/.test(name));
    return file && isLooking && last.plan.secret.some(({ program }) => program === 'kubectl') ? note('unapplied', file) : undefined;
  }
}

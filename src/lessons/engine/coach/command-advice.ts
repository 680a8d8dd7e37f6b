/** Turns the analysis of a typed line (verdict.ts), and the API requests that it sent, into advice. */
import { hasTerm, hostOf, onlyReads, WORKSTATION, type Call } from '../command-lines/calls.ts';
import { sourceOf } from '../command-lines/compare.ts';
import { isClusterWide, kindOf } from '../command-lines/kinds.ts';
import { valuesOf } from '../command-lines/terms.ts';
import type { RequestRecord } from '../requests.ts';
import type { Advice, Effect, FinishedCommand } from './advice.ts';
import { errorOf, failureOf, noMatchOf, reasonOf } from './failures.ts';
import { fixFor, hasOtherTarget, isInTheWay, type Leftovers } from './fixes.ts';
import { expectedPieces, headlineOf, merged, typedPieces } from './marked-lines.ts';
import { areSwapped, isMisspelling, type NearMiss } from './near-miss.ts';
import { misreadingOf, note, noteOn } from './notes.ts';
import { objectKey } from './objects.ts';
import type { Plan } from './plan.ts';
import { isEmpty, tokensOnlyIn, type Verdict } from './verdict.ts';

/** A command line that has finished. `requests` may still grow, because API requests can be reported after the command ends. */
export interface TypedLine extends Verdict {
  readonly command: FinishedCommand;
  readonly step: number;
  readonly plan: Plan;
  readonly requests: readonly RequestRecord[];
  /** Whether the line's step has passed since the line ran. */
  readonly hasPassed?: boolean;
}

/** Returns the objects that a line changed. Only those named in its output count, because a background job may have sent requests too. */
export function effectsOf({ requests, command }: TypedLine): Effect[] {
  const reports = command.output.split('\n', 200).filter((line) => !/^[Ee]rror|dry run\)|unchanged|no change|not labeled/.test(line));
  const names = new Set(reports.flatMap((line) => line.match(/[^\s/"]+/g) ?? []));
  return requests
    .filter(({ code, name }) => code < 300 && names.has(name))
    .map(({ verb, code, resource: path, name, namespace }) => {
      const resource = path.split('/')[0]!;
      const did = verb === 'delete' || path === 'pods/eviction' ? 'deleted' : code === 201 && path === resource ? 'created' : 'changed';
      // Take a custom resource's singular name from the output, because the request has only the plural.
      const singular = [...names].find((word) => word.includes('.') && word.startsWith(resource.slice(0, -3)))?.split('.')[0];
      const kind = kindOf(resource) === resource ? (singular ?? resource) : kindOf(resource);
      return { did, resource, kind, name, namespace: isClusterWide(resource) ? '' : namespace };
    });
}

/** Whether the mistyped call changed anything. In a chain such as `a && b`, it may have done so even though a later call failed. */
export function hasTakenEffect({ hasFailed, calls, command }: TypedLine, { typed }: NearMiss): boolean {
  if (!hasFailed) return !/^No resources found|\(no change\)/.test(command.output);
  const isFollowed = calls.some(({ pos, isPiped }) => pos > typed.pos && !isPiped);
  const blamed = [typed.program, ...valuesOf(typed.terms, '>'), ...valuesOf(typed.terms, '>>')];
  return isFollowed && typed.verb === '' && !blamed.some((name) => command.output.includes(`${name}:`));
}

function nearMissAdvice(line: TypedLine, nearMiss: NearMiss, leftovers: Leftovers): Advice {
  const { command, hasFailed, skipped, matched, plan, step } = line;
  const { typed, expected } = nearMiss;
  const rest = hasFailed ? matched.filter((call) => plan.given.indexOf(call) > plan.given.indexOf(expected)) : [];
  const needsReset = [...skipped, expected].some(({ id }) => leftovers.spoiled.has(id));
  const shown = merged(nearMiss);
  const headline = headlineOf(shown);
  // Use milder wording if the command may be fine: the learner may only be exploring, or may have chosen a value that the checks accept.
  const isLook = onlyReads(typed) && typed.program !== 'sed' && command.exitCode === 0 && !isEmpty(command.output);
  const mayBeValid = line.hasPassed || nearMiss.isUncertain || nearMiss.differences.every(({ key }) => key === 'host');
  const works =
    !hasFailed && !nearMiss.differences.some(isMisspelling) && (onlyReads(typed) && nearMiss !== line.nearDue ? isLook : mayBeValid);
  const milder = headline.is === 'missing' ? 'shorter' : headline.is === 'changed' ? 'varied' : headline.is;
  return {
    kind: 'slip',
    headline: works ? { ...headline, is: milder } : headline,
    typed: typedPieces(shown),
    expected: expectedPieces(shown, expected.host !== WORKSTATION && hostOf(command.login) === expected.host),
    effect: effectsOf(line)[0],
    count: new Set(effectsOf(line).map(objectKey)).size,
    hasOtherTarget: hasOtherTarget(nearMiss),
    deletesFirst: !needsReset && leftovers.created.some((each) => isInTheWay(each, expected, leftovers.namespace)),
    error: hasFailed ? errorOf(command.output, !onlyReads(typed)) : '',
    fix: needsReset ? { do: 'reset', step } : fixFor([...skipped, expected, ...rest], leftovers),
  };
}

function doubtAdvice(line: TypedLine, doubt: NearMiss<Call>, namespace: string): Advice {
  const { key, typed, expected } = doubt.differences[0]!;
  const [own, wanted] =
    key === 'kind' ? [sourceOf(doubt.typed, typed!), kindOf(expected!.value)] : [typed?.value ?? namespace, expected!.value];
  const about = key === 'host' ? 'machine' : key === '--namespace' ? 'namespace' : key === 'kind' ? key : 'value';
  const shown = (one: string, other: string): string => (key === '--image' ? one : tokensOnlyIn(one, other).join(' '));
  const isNamed = key === 'kind' || tokensOnlyIn(wanted, own).every((word) => line.plan.named.has(word));
  const [first = '', second = ''] = areSwapped(doubt.differences)
    ? doubt.differences.map((each) => sourceOf(doubt.typed, each.typed!))
    : [];
  return {
    kind: 'doubt',
    about: isNamed ? about : 'spelling',
    found: about === 'value' ? shown(own, wanted) : own,
    wanted: isNamed ? shown(wanted, own) : '',
    ...(key === 'file' && { about: 'file' as const, found: own, wanted }),
    ...(first && { about: 'swapped' as const, found: first, wanted: second }),
    typed: typedPieces(doubt),
    effect: effectsOf(line)[0],
    count: new Set(effectsOf(line).map(objectKey)).size,
    error: line.hasFailed ? errorOf(line.command.output) : '',
    fix: { do: 'nothing' },
  };
}

/** Returns advice that highlights the suspect word in the learner's command, without revealing the solution. */
function nearSolutionAdvice({ nearSolution: nearMiss, command, hasFailed }: TypedLine): Advice | undefined {
  if (!nearMiss) return undefined;
  const { is, found } = headlineOf(nearMiss);
  const about = is === 'machine' ? 'place' : found ? 'differs' : 'incomplete';
  const error = hasFailed ? errorOf(command.output, true) : '';
  return { kind: 'doubt', about, found, wanted: '', typed: typedPieces(nearMiss), effect: undefined, error, fix: { do: 'nothing' } };
}

/** Detects `--user` where the step needs a ServiceAccount of that name. */
function userAdvice({ terms, verb }: Call, plan: Plan): Advice | undefined {
  const accounts = [...plan.accounts, ...plan.secret.flatMap((call) => valuesOf(call.terms, '--serviceaccount'))];
  const name = valuesOf(terms, '--user').find((user) => accounts.some((account) => account === user || account.endsWith(`:${user}`)));
  return name && verb === 'create' ? { kind: 'user', name, fix: { do: 'nothing' } } : undefined;
}

/** Advice for a correct command that failed because of an earlier try's leftovers. */
function leftoverAdvice({ matched, command }: TypedLine, leftovers: Leftovers): Advice | undefined {
  const { created, misapplied, namespace } = leftovers;
  const call = matched.find((each) => misapplied.has(each.id) || created.some((effect) => isInTheWay(effect, each, namespace)));
  const isConflict = /already|still in use|immutable|may not change|cannot change/.test(command.output);
  return call && isConflict ? { kind: 'leftover', error: errorOf(command.output), fix: fixFor([call], leftovers) } : undefined;
}

/** Returns advice for a line that only loosely resembles a command of the step. It's used if there is no other advice. */
export function fallbackOn(line: TypedLine, leftovers: Leftovers): Advice | undefined {
  if (!line.nearDue) return line.otherKind && doubtAdvice(line, line.otherKind, leftovers.namespace);
  const created = [...leftovers.created, ...effectsOf(line).filter(({ did }) => did === 'created')];
  return nearMissAdvice(line, line.nearDue, { ...leftovers, created });
}

export function adviceOn(line: TypedLine, leftovers: Leftovers): Advice | undefined {
  const { command, plan, calls, unknown, matched, skipped, nearMiss, doubt, hasFailed } = line;
  const onNearMiss = nearMiss && nearMissAdvice(line, nearMiss, leftovers);
  const [misreading] = unknown.flatMap((call) => misreadingOf(call, plan) ?? []);
  if (misreading) return { ...misreading, fix: onNearMiss?.fix ?? misreading.fix };
  const { reason, name } = reasonOf(command.output);
  // A flag conflicts with an environment variable. Report that error rather than the difference from the step's command.
  if (onNearMiss && reason === 'variable') return { kind: 'failed', reason, name, namespace: '', error: '', fix: onNearMiss.fix };
  if (onNearMiss) return onNearMiss;
  const leftover = hasFailed && leftoverAdvice(line, leftovers);
  if (leftover) return leftover;
  const first = skipped.find(({ verb }) => reason === 'held' && verb === 'unhold') ?? skipped[0];
  if (first && !(hasFailed && /^(?:exists|fixed-pod|immutable)$/.test(reason))) {
    const again = matched.filter((call) => hasFailed || onlyReads(call) || /^(?:restart|apply)$/.test(call.verb));
    // If this line moved a file that a skipped command needs, that command can't run anymore, so the fix is a reset.
    const moved = hasFailed
      ? []
      : matched.flatMap(({ program, terms }) => (program === 'mv' ? valuesOf(terms, 'argument').slice(0, -1) : []));
    const fix = skipped.some(({ id, terms }) => leftovers.spoiled.has(id) || terms.some(({ value }) => moved.includes(value)))
      ? ({ do: 'reset', step: line.step } as const)
      : fixFor(
          plan.given.filter((call) => skipped.includes(call) || again.includes(call)),
          leftovers,
        );
    return { kind: 'skipped', command: sourceOf(first, first), error: hasFailed ? errorOf(command.output) : '', fix };
  }
  const failure = hasFailed ? failureOf(command, calls, plan, line.requests) : undefined;
  if (failure && failure.kind !== 'failed') return failure;
  if (doubt) return doubtAdvice(line, doubt, leftovers.namespace);
  // If the learner used the wrong subcommand, point to the step's subcommand instead of explaining the error.
  if (hasFailed && line.nearDue && line.nearDue.typed.verb !== line.nearDue.expected.verb)
    return nearMissAdvice(line, line.nearDue, leftovers);
  const isVague = /^(?:other|unreachable|invalid)$/.test(failure?.reason ?? reason);
  if (hasFailed) return (isVague ? nearSolutionAdvice(line) : undefined) ?? failure;
  if (line.undoesUndo) return note('secondUndo');
  // Also inspect calls with `--rev` that matched the step's command. A value such as `$REV` always matches, even if the revision is wrong.
  const own = calls.filter((call) => unknown.includes(call) || hasTerm(call, '--rev'));
  return (
    own.flatMap(
      (call) => noteOn(call, command.output, plan) ?? userAdvice(call, plan) ?? noMatchOf(call, command.output, leftovers.namespace) ?? [],
    )[0] ?? nearSolutionAdvice(line)
  );
}

/** Analyzes one typed line: which of the step's commands it matches, mistypes or skips, and whether it failed. */
import { callsOf, hasTerm, hostOf, onlyReads, WORKSTATION, type Call } from '../command-lines/calls.ts';
import { differencesOf, isFlag, type Difference } from '../command-lines/compare.ts';
import { valuesOf, type Term } from '../command-lines/terms.ts';
import { reverses } from '../command-lines/undoing.ts';
import { substitutionOf } from '../command-lines/values.ts';
import type { FinishedCommand } from './advice.ts';
import { errorOf, isTypingMistake, reasonOf } from './failures.ts';
import { normalized } from './footprint.ts';
import { droppedStageOf } from './pipelines.ts';
import { isMeantToFail, tokensIn, type GivenCall, type Plan } from './plan.ts';
import { areSwapped, isMisspelling, relevantDifferences, TARGETS, type LineResult, type NearMiss } from './similarity/differences.ts';
import { closestCall, closestMatch } from './similarity/measure.ts';

/** The learner's commands so far. */
export interface Progress {
  /** The IDs of the step's commands that have run. State saved by earlier releases has whole lines instead. */
  readonly ran: ReadonlySet<string>;
  /** Whether a command that `ran` lacks was really skipped. The learner may have done it in another way. */
  readonly canTellSkipped: boolean;
  /** The learner's calls that created an extra object, or changed a different object than the step's command does. */
  readonly strayCalls: readonly Call[];
  /** The recent calls that have succeeded in changing something, in any step. */
  readonly earlier: readonly Call[];
  readonly namespace: string;
}

export interface Verdict {
  readonly calls: readonly Call[];
  /** Whether the line failed although the lesson doesn't expect it to. */
  readonly hasFailed: boolean;
  readonly matched: readonly GivenCall[];
  /** The line's calls that aren't in the lesson. */
  readonly unknown: readonly Call[];
  readonly nearMiss: NearMiss | undefined;
  /** Set if the line differs from the step's hidden solution by a typo, or in a value that the step's text specifies. */
  readonly doubt: NearMiss<Call> | undefined;
  /** Set if the line failed or found nothing, and resembles a command of the step's hidden solution. */
  readonly nearSolution: NearMiss<Call> | undefined;
  /**
   * Two weak matches, used only if there is no other advice. `nearDue` is set if the line names the same object as the step's next command,
   * and `otherKind` if it makes the solution's change to the wrong kind of object.
   */
  readonly nearDue: NearMiss | undefined;
  readonly otherKind: NearMiss<Call> | undefined;
  readonly skipped: readonly GivenCall[];
  readonly undoesUndo: boolean;
}

/** A higher exit code means that a signal ended the command, usually Ctrl+C. The exception is 255, which is ssh's own error. */
const SIGNALED = 128;
const UNIT_INACTIVE = 3;
/** The maximum number of calls compared per line. */
const CALLS_MAX = 12;

export const isInterrupted = ({ exitCode }: FinishedCommand): boolean => exitCode > SIGNALED && exitCode < 255;
export const isEmpty = (output: string): boolean => /^(?:No resources found.*|-- No entries --|CONTAINER .*|null)?$/.test(output.trim());
export const hasRun = ({ id, line }: GivenCall, ran: Progress['ran']): boolean => ran.has(id) || ran.has(normalized(line));

/** Whether a call only prepares for later ones. Skipping it is fine if the later command succeeds anyway. */
const onlyPrepares = ({ program, verb }: Call): boolean =>
  ['source', 'export', 'apt-mark', 'mkdir', 'tee'].includes(program) || ['update', 'daemon-reload', 'pull'].includes(verb);

export const namesOf = ({ terms }: Call): string[] => [
  ...valuesOf(terms, 'name'),
  ...valuesOf(terms, '--name'),
  ...valuesOf(terms, '.metadata.name').map((name) => name.replaceAll('"', '')),
];

/** Whether a command that looks mistyped is really the learner undoing an earlier mistake, such as by deleting a misnamed object. */
function isCleanup({ typed, differences }: NearMiss<Call>, { strayCalls, earlier }: Progress): boolean {
  const isThere = ({ host, program }: Call): boolean => host === typed.host && program === typed.program;
  const editOf = ({ terms }: Call): string[] => substitutionOf(valuesOf(terms, 'argument')[0]);
  const [from] = editOf(typed);
  if (from && earlier.some((call) => isThere(call) && editOf(call)[1]?.includes(from))) return true;
  if (differences.length > 1 && differences.some(({ key }) => key === 'host') && strayCalls.some(isThere)) return true;
  if (strayCalls.some((stray) => stray.host === typed.host && reverses(typed, stray))) return true;
  const isBack = typed.verb === 'delete' || differences.length > 1;
  return isBack && strayCalls.some((stray) => namesOf(stray).some((name) => namesOf(typed).includes(name)));
}

/**
 * Whether the typed and the expected call differ in both their subcommand and the node that they run on. The line then wasn't an attempt at
 * the step's command.
 */
const isUnrelated = ({ typed, expected }: NearMiss): boolean =>
  typed.verb !== expected.verb && new Set([typed.host, expected.host, WORKSTATION]).size === 3;

function undoesUndo(call: Call, { earlier }: Progress): boolean {
  const last = earlier.at(-1);
  const isPlainUndo = call.verb === 'rollout undo' && !onlyReads(call) && !hasTerm(call, '--to-revision');
  return isPlainUndo && last?.verb === call.verb && namesOf(last)[0] === namesOf(call)[0];
}

/** Whether the learner wanted the error: to confirm a deletion, or because the task asks for a refused request. */
function expectsError(call: Call, { secret, meantToFail }: Plan, { earlier }: Progress, { error, reason }: LineResult): boolean {
  const last = earlier.findLast((each) => namesOf(each).some((name) => error.includes(`"${name}" not found`)));
  if (onlyReads(call)) return last?.verb === 'delete';
  const isAskedFor = secret.some(({ line, verb }) => verb === call.verb && meantToFail.some((each) => each.line === line));
  return isAskedFor && ['forbidden', 'exists', 'value', 'choice'].includes(reason);
}

/** Returns the words in `one` that `other` lacks, ignoring leading zeros. */
export function tokensOnlyIn(one: string, other: string): string[] {
  const plain = (word: string): string => word.replace(/^0+(?=\d)/, '');
  const others = new Set(tokensIn(other).map(plain));
  return tokensIn(one).filter((word) => !others.has(plain(word)));
}

/**
 * Compares a call with the step's hidden solutions. A different value counts only if the step's text specifies it, and not if the solution
 * chose it freely, such as a RoleBinding's name.
 */
function doubtOf(typed: Call, { secret, named }: Plan, result: LineResult): NearMiss<Call> | undefined {
  if (onlyReads(typed) && !result.hasFailed) return undefined;
  const isFree = (call: Call, { key, value }: Term): boolean => key === 'name' && call.verb === 'create' && !named.has(value);
  const open = secret.map((call) => ({
    ...call,
    terms: call.terms.map((term) => (isFree(call, term) ? { ...term, isComputed: true } : term)),
  }));
  if (open.some((call) => relevantDifferences(typed, call, result).length === 0)) return undefined;
  const nearMiss = closestMatch('mistyped', typed, open, result);
  if (nearMiss && areSwapped(nearMiss.differences) && nearMiss.differences.every((each) => named.has(each.expected!.value)))
    return nearMiss;
  const differences = nearMiss?.differences.filter((difference) => {
    const { key, typed: own, expected, isTypo } = difference;
    if (key === 'kind')
      return (
        !!own &&
        !!expected &&
        result.reason === 'not-found' &&
        nearMiss.differences.every((each) => each === difference || !TARGETS.includes(each.key))
      );
    if (!expected || (own ? own.key !== key : key !== '--namespace') || /^(?:program|verb|--patch|--filename)$/.test(key)) return false;
    const [wanted, found] = [tokensOnlyIn(expected.value, own?.value ?? ''), tokensOnlyIn(own?.value ?? '', expected.value)];
    const isPlace = key === 'host' || key === '--namespace' || (key === 'name' && /^(?:taint|drain|cordon)$/.test(typed.verb));
    // Don't flag `kubectl run` with another name. It probably starts a test pod, which the solution doesn't need.
    if (key === 'name' && !isTypo && typed.verb === 'run') return false;
    // Don't flag a different name in a successful command: it may be a valid choice, and a check that needs the name reports that itself.
    if (!result.hasFailed && (key.endsWith('.name') || typed.verb === 'certificate approve')) return false;
    const mustMatch = typed.verb === 'label' || own?.value.toLowerCase() === expected.value.toLowerCase();
    if (isMisspelling(difference) && found.length === 1 && (mustMatch || result.error.includes(`"${found[0]!}" not found`))) return true;
    return wanted.length > 0 && wanted.every((word) => named.has(word)) && (isPlace || found.some((word) => !named.has(word)));
  });
  return differences?.length ? { ...nearMiss!, differences } : undefined;
}

export const filesWrittenBy = (call: Call): string[] =>
  ['>', '>>', '--out', ...(hasTerm(call, '--i') || /^(?:vim?|nano)$/.test(call.program) ? ['argument'] : [])].flatMap((key) =>
    valuesOf(call.terms, key),
  );

/** Detects that the learner created the file that the solution passes to a flag, but then passed a different file. */
function otherFileOf(typed: Call, { secret }: Plan, { earlier }: Progress, { hasFailed }: LineResult): NearMiss<Call> | undefined {
  const files = earlier.flatMap(filesWrittenBy);
  const isInput = (key: string): boolean => isFlag({ key }) && key !== '--out' && (hasFailed || key !== '--filename');
  const isMixedUp = ({ key, typed: own, expected }: Difference): boolean =>
    own?.key === key && isInput(key) && !!expected && files.includes(expected.value);
  const same = secret.filter(({ program, verb }) => program === typed.program && verb === typed.verb);
  const closest = closestCall(typed, same);
  const difference = onlyReads(typed) ? undefined : closest?.differences.find(isMixedUp);
  return difference && { ...closest!, differences: [{ ...difference, key: 'file' }] };
}

/** Detects `systemctl start` on the wrong machine, which succeeds silently if the service is already running there. */
function otherMachineOf(typed: Call, { secret, named }: Plan, { earlier }: Progress): NearMiss<Call> | undefined {
  const [unit = ''] = valuesOf(typed.terms, 'argument');
  const isOfUnit = ({ program, terms }: Call): boolean => program === 'systemctl' && valuesOf(terms, 'argument').includes(unit);
  const starts = (call: Call): boolean => isOfUnit(call) && /^(?:start|restart|enable)$/.test(call.verb);
  const expected = secret.find((call) => starts(call) && named.has(call.host));
  const isNeeded = [...secret.filter(starts), ...earlier.filter((call) => !starts(call))].some(({ host }) => host === typed.host);
  if (!expected || !starts(typed) || isNeeded) return undefined;
  return { typed, expected, differences: differencesOf(typed, expected).filter(({ key }) => key === 'host') };
}

const doubtsOf = (calls: readonly Call[], plan: Plan, progress: Progress, result: LineResult): NearMiss<Call>[] =>
  calls.flatMap(
    (call) => doubtOf(call, plan, result) ?? otherFileOf(call, plan, progress, result) ?? otherMachineOf(call, plan, progress) ?? [],
  );

/** Detects a command with the same verb as every solution command, but for a different kind of object. */
function otherKindOf(typed: Call, { secret }: Plan): NearMiss<Call> | undefined {
  const candidates = secret.map((expected) => ({
    typed,
    expected,
    differences: differencesOf(typed, expected).filter((each) => each.key === 'kind' && each.typed && each.expected),
  }));
  return candidates.every(({ expected, differences }) => expected.verb === typed.verb && differences.length > 0)
    ? candidates[0]
    : undefined;
}

/** Whether skipping the command `earlier` may have changed the result of the successful `call`. */
function dependsOn(call: Call, earlier: Call, foundNothing: boolean): boolean {
  if (onlyReads(call)) {
    const isTest = call.program === 'curl' || call.verb === 'exec' || call.verb === 'auth can-i';
    // Assume that a test depends on any skipped change except a deletion, which the learner may have done in a form that isn't recognized.
    return (
      (isTest && earlier.verb !== 'delete') ||
      (foundNothing && namesOf(call).some((name) => earlier.terms.some(({ value }) => value === name)))
    );
  }
  const usesFile = filesWrittenBy(earlier).some((file) => call.terms.some(({ value }) => `${file}/`.startsWith(`${value}/`)));
  // Objects can be created in any order. The skipped command matters only if it writes a file that `call` uses, applies a manifest before
  // a script runs, works on another machine, or drains a node.
  const isOnMachine = earlier.host !== WORKSTATION || earlier.program === 'scp';
  return usesFile || (call.program === 'sh' && earlier.verb === 'apply') || isOnMachine || earlier.verb === 'drain';
}

function skippedBefore(
  last: GivenCall,
  plan: Plan,
  isDone: (call: GivenCall) => boolean,
  { hasFailed, foundNothing, error }: LineResult,
): GivenCall[] {
  const before = plan.given.slice(0, plan.given.indexOf(last));
  const open = before.filter((call) => !isDone(call) && !onlyReads(call) && !isMeantToFail(call, plan));
  if (hasFailed) return open;
  // Report nothing as skipped if the step shows the same read twice, because the learner may be running the earlier one.
  if (onlyReads(last) && before.some(({ line }) => line === last.line)) return [];
  const lacksError = !error && last.program === 'kubectl' && isMeantToFail(last, plan);
  return open.filter((call) => !onlyPrepares(call) && (lacksError || dependsOn(last, call, foundNothing)));
}

function lineResultOf(command: FinishedCommand, calls: readonly Call[], { namespace, earlier }: Progress): LineResult {
  const error = errorOf(command.output);
  // Detect a failure that the exit code hides, because a pipeline or list exits with the code of its last command.
  const isMasked =
    calls.length > 1 &&
    /^(?:error|Error|E|ssh|grep|unknown|\s*\[ERROR)\b|command not found$/.test(error) &&
    (isTypingMistake(command.output) || calls.at(-1)!.program === 'tee');
  // Ignore the exit code of a shutdown, which drops the ssh connection, and of a logout, which returns the previous command's code.
  const isLeaving =
    calls.some(({ program, verb }) => /^(?:poweroff|shutdown|reboot|halt|exit|logout|ssh)$/.test(verb || program)) && !error;
  // `kubectl auth can-i` and `systemctl status` give their answer as an exit code, so a nonzero one isn't a failure.
  const isAnswer = calls.some((call) =>
    call.verb === 'auth can-i'
      ? /^no\b/m.test(command.output)
      : call.program === 'systemctl' && onlyReads(call) && command.exitCode === UNIT_INACTIVE,
  );
  // Detect HTTP errors from the output, because curl exits with 0 whatever the status is.
  const isRefused =
    calls.some(({ program }) => program === 'curl') &&
    /"status": ?"Failure"|<title>40[04] |^404 page not found|^the cloud has \/|HTTP request to an HTTPS server/m.test(command.output) &&
    !/"code": ?40[13]/.test(command.output);
  const hasFailed = isMasked || isRefused || (command.exitCode !== 0 && !isInterrupted(command) && !isAnswer && !isLeaving);
  return {
    hasFailed,
    foundNothing: isEmpty(command.output) && !calls.every(({ program }) => program === 'sleep' || program === 'cd'),
    output: command.output,
    error,
    namespace,
    exports: [...earlier, ...calls].filter(({ program }) => program === 'export').map(({ line }) => line),
    reason: reasonOf(command.output).reason,
  };
}

function nearSolutionOf(call: Call, { secret }: Plan, result: LineResult): NearMiss<Call> | undefined {
  if (!result.hasFailed && !(result.foundNothing && onlyReads(call))) return undefined;
  // Don't blame the command if the API server is unreachable, because the solution would fail too.
  if (call.program === 'kubectl' && call.verb !== 'exec' && result.reason === 'unreachable' && !hasTerm(call, '--server')) return undefined;
  const closest = closestMatch('similar', call, secret, result);
  return closest?.differences.length === 1 ? closest : undefined;
}

/** Detects a change with the solution's verb and values, but made to the wrong kind of object. */
function changedKindOf(typed: Call, plan: Plan): NearMiss<Call> | undefined {
  const hasValues = ({ terms }: Call): boolean => {
    const values = terms.filter(({ key }) => !TARGETS.includes(key) && !/^(?:program|verb|--all|--selector|--overwrite)$/.test(key));
    return values.length > 0 && values.every(({ key, value }) => valuesOf(typed.terms, key).includes(value));
  };
  const secret = plan.secret.filter((call) => call.verb === typed.verb && hasValues(call));
  // Skip `create` and `expose`, because a different kind of new object may also solve the task.
  return onlyReads(typed) || /^(?:create|expose)$/.test(typed.verb) ? undefined : otherKindOf(typed, { ...plan, secret });
}

/** Returns the step's next expected command. Commands that only read or prepare are passed over, because the learner may skip them. */
function dueOf(ahead: readonly GivenCall[], calls: readonly Call[], hasFailed: boolean): GivenCall | undefined {
  const open = ahead.filter(({ isPiped }) => !isPiped);
  const tried = open.find((call) => hasFailed && calls.some(({ program, verb }) => program === call.program && verb === call.verb));
  return tried ?? open.find((call) => calls.some(({ program }) => program === call.program || !(onlyReads(call) || onlyPrepares(call))));
}

export function verdictOf(command: FinishedCommand, plan: Plan, progress: Progress): Verdict {
  const calls = callsOf(command.line.trim(), hostOf(command.login)).slice(0, CALLS_MAX);
  const result = lineResultOf(command, calls, progress);
  const isLike = (call: Call) => (other: Call) => call.program === other.program && relevantDifferences(call, other, result).length === 0;
  const matched: GivenCall[] = [];
  const isDone = (call: GivenCall): boolean => hasRun(call, progress.ran) || matched.includes(call);
  const openFirst = (): GivenCall[] => plan.given.toSorted((a, b) => Number(isDone(a)) - Number(isDone(b)));
  const closestTo = (call: Call): GivenCall | undefined => closestCall(call, openFirst())?.expected;
  // A call matches despite extra flags, unless it failed and those flags belong to a more similar command of the step.
  const passesFor = (call: Call, other: Call, closest: Call | undefined): boolean =>
    isLike(call)(other) &&
    !(result.hasFailed && closest && call.terms.some((term) => isFlag(term) && hasTerm(closest, term.key) && !hasTerm(other, term.key)));
  const others = calls.filter((call) => {
    // Check for typos first, or a call with a misspelled flag would match a shorter command that lacks the flag.
    const closest = closestTo(call);
    const isMistyped = closest && relevantDifferences(call, closest, result).some(isMisspelling);
    const same = isMistyped ? undefined : openFirst().find((each) => passesFor(call, each, closest));
    if (same) matched.push(same);
    return !same;
  });
  const unknown = others.filter((call) => !plan.known.some(isLike(call)));
  const isWanted = unknown.some((call) => expectsError(call, plan, progress, result));
  const mayFail = (call: Call): boolean => !call.isPiped && plan.meantToFail.some((each) => passesFor(call, each, closestTo(call)));
  // Detect that the learner skipped the `source` command that sets etcdctl's variables. etcdctl then uses its default address, or no TLS.
  const lacksVariables =
    /127\.0\.0\.1:2379|to an HTTPS server/.test(command.output) && plan.given.some((call) => call.program === 'source' && !isDone(call));
  const isMeant = isWanted || (result.hasFailed && !lacksVariables && calls.some(mayFail));
  const hasFailed = result.hasFailed && !isMeant && (command.exitCode !== 0 || unknown.length > 0 || calls.at(-1)?.program === 'tee');
  const due = dueOf(plan.given.slice(plan.given.findLastIndex((call) => !call.isPiped && isDone(call)) + 1), calls, hasFailed);
  const mayBeSimilar = (call: Call): GivenCall[] =>
    plan.given.filter((each) => !isDone(each) && (each === due || hasFailed || call.isPiped || !onlyReads(call)));
  const nearMissOf = (call: Call): NearMiss | undefined =>
    closestMatch('mistyped', call, openFirst(), result, due) ??
    closestMatch('garbled', call, openFirst(), result) ??
    closestMatch('similar', call, mayBeSimilar(call), result);
  const counts = (nearMiss: NearMiss<Call>): boolean =>
    !isWanted && ((result.hasFailed && (nearMiss.typed.verb !== 'delete' || nearMiss.expected === due)) || !isCleanup(nearMiss, progress));
  const [closestMiss] = (hasFailed ? others : unknown)
    .filter(({ program }) => hasFailed || program !== 'ssh')
    .flatMap((call) => nearMissOf(call) ?? [])
    .filter(({ typed, expected }) => !typed.isPiped || matched.some(({ line }) => line === expected.line))
    .filter((each) => !isUnrelated(each) && counts(each) && (!isDone(each.expected) || (result.hasFailed && onlyReads(each.expected))));
  const isAccepted = plan.known.some(({ line }) => normalized(line) === normalized(command.line));
  const nearMiss =
    (command.login || isAccepted ? undefined : droppedStageOf(calls, plan.given, (call) => hasRun(call, progress.ran))) ?? closestMiss;
  const doubt = isWanted ? otherKindOf(unknown[0]!, plan) : doubtsOf(unknown, plan, progress, result).find(counts);
  const nearSolution = unknown.flatMap((call) => nearSolutionOf(call, plan, result) ?? []).find(counts);
  // If the learner's own test can't connect, look for skipped commands before the last step command that they ran.
  const tested = hasFailed && result.reason === 'unreachable' ? plan.given.findLast(isDone) : undefined;
  const last = nearMiss?.expected ?? matched.findLast(({ isPiped }) => !isPiped) ?? tested;
  // A `source` command from an earlier step doesn't count as skipped, because its variables are still set.
  const isInEffect = (call: Call): boolean => call.program === 'source' && progress.earlier.some(isLike(call)) && !lacksVariables;
  const skipped =
    last && progress.canTellSkipped ? skippedBefore(last, plan, (call) => isDone(call) || isInEffect(call), { ...result, hasFailed }) : [];
  const nearDue = unknown
    .flatMap((call) => closestMatch('related', call, due ? [due] : [], result) ?? [])
    .find((each) => !nearMiss && !isUnrelated(each) && counts(each));
  const otherKind = unknown.flatMap((call) => changedKindOf(call, plan) ?? []).find(counts);
  const isSecondUndo = calls.some((call) => undoesUndo(call, progress));
  return { calls, hasFailed, matched, unknown, nearMiss, doubt, nearSolution, nearDue, otherKind, skipped, undoesUndo: isSecondUndo };
}

/**
 * Computes a hash that changes when a lesson or task changes too much for a stored attempt to continue. Wording and language don't affect
 * it.
 */
import { fnv1a } from '#stdlib';
import { EARLIER_FINGERPRINTS } from '../../content/earlier-fingerprints.ts';
import { isOwnLesson } from '../course/course-options.ts';
import { allSteps, type Guess, type Lesson } from '../file/lesson.ts';
import { problemText } from '../file/lesson-error.ts';
import type { Task } from '../file/task.ts';

/** Added to the 32-bit hash of a teacher's file, to distinguish it from fingerprints in the older format, which are all smaller. */
const SECOND_FORMAT = 2 ** 32;

const hashOf = (parts: unknown): number => fnv1a(JSON.stringify(parts));

/** Drops the version from a spec. A stored attempt keeps its own version, so it stays valid when a built-in lesson moves to a new one. */
const shapeOf = ({ kubernetesVersion: _version, ...shape }: Lesson['cluster']): Lesson['cluster'] => shape;

const conditionsOf = ({ checks }: { readonly checks: readonly Pick<Task['checks'][number], 'id' | 'when'>[] }): unknown =>
  checks.map(({ id, when }) => [id, when.text]);

/** Returns the parts of a question that a stored answer depends on: its kind, and the IDs of its choices and rows. */
const answersOf = (guess: Guess): unknown => [
  guess.kind,
  'choices' in guess && guess.choices.map(({ id }) => id).sort(),
  'rows' in guess && guess.rows.map(({ id }) => id),
];

/**
 * Returns the extra fingerprint inputs for a teacher's file. Built-in files don't get them, because their fingerprints would change and
 * invalidate the stored attempts.
 */
function detailsOf(file: Lesson | Task): unknown {
  if (!('steps' in file)) return [file.cluster, file.checks.map(({ probe }) => probe)];
  const steps = allSteps(file).map(({ guess, checks }) => [
    guess && answersOf(guess),
    checks.map(({ probe, never, after, holdsMs }) => [probe, never?.text, after, holdsMs]),
  ]);
  return [file.cluster, file.yourTurn?.setup, steps];
}

export function fingerprintOf(file: Lesson | Task): number {
  const checks = 'steps' in file ? allSteps(file).map((step) => [step.guess?.id, step.act?.plays, conditionsOf(step)]) : conditionsOf(file);
  const parts = [shapeOf(file.cluster), file.setup, checks, ...('incident' in file ? [file.incident?.cause] : [])];
  return isOwnLesson(file.id) ? SECOND_FORMAT + hashOf([parts, detailsOf(file)]) : hashOf(parts);
}

/** The fields that parsed Markdown nodes have gained since the first release that stored attempts, by `kind`. */
const LATER_FIELDS: Readonly<Partial<Record<string, readonly string[]>>> = {
  commands: ['line', 'placeholders'],
  sample: ['shownAs', 'fileName'],
  list: ['start'],
  table: ['align'],
  text: ['isBreak'],
};

/** Returns the JSON of a parsed file as the first release that stored attempts would have produced it. */
function firstJsonOf(file: Lesson | Task): string {
  const warnings = 'steps' in file ? file.warnings.map(problemText) : undefined;
  return JSON.stringify({ ...file, ownPart: undefined, warnings }, function (this: { kind?: unknown }, key, value: unknown) {
    return typeof this.kind === 'string' && LATER_FIELDS[this.kind]?.includes(key) ? undefined : value;
  });
}

/**
 * Whether a stored fingerprint still fits the file. The first fingerprint format hashed all of a teacher's parsed file. If the file now
 * parses differently, that hash can't be checked, so it's accepted and the learner keeps their work. The next save replaces it.
 */
export const matchesFingerprint = (file: Lesson | Task, stored: number): boolean =>
  [fingerprintOf(file), ...(EARLIER_FINGERPRINTS[file.id] ?? [])].includes(stored) ||
  (isOwnLesson(file.id) && stored < SECOND_FORMAT && (file.hasLaterSyntax ?? stored === fnv1a(firstJsonOf(file))));

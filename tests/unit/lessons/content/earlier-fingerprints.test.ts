/** The attempts that earlier releases stored still fit their lessons and tasks, in every variant. */
import { describe, expect, test } from 'vitest';
import { allSteps, lessonOf, taskOf, type Lesson, type Task } from '#lessons';
import { UNVERSIONED } from '#releases';
import { EARLIER_FINGERPRINTS } from '../../../../src/lessons/content/earlier-fingerprints.ts';
import { matchesFingerprint } from '../../../../src/lessons/engine/attempts/fingerprint.ts';
import guided from '../../../fixtures/old-data/1.1.0-lesson-fingerprints.json';
import graded from '../../../fixtures/old-data/1.1.0-fingerprints.json';
import chapter from '../../../fixtures/old-data/1.0.0-fingerprints.json';
import later from '../../../fixtures/old-data/0.5.0-fingerprints.json';
import earlier from '../../../fixtures/old-data/0.4.0-fingerprints.json';
import unversioned from './released-fingerprints.json';

/** The IDs that a stored attempt refers to in one step. A task has a single step. */
interface StepIds {
  readonly guess?: { readonly id: string; readonly kind: string; readonly choices?: string[]; readonly rows?: string[] };
  readonly checks: readonly string[];
}

interface ReleasedVariant {
  readonly variant?: string;
  readonly fingerprint: number;
  readonly steps?: readonly StepIds[];
}

const idsOf = (items: readonly { readonly id: string }[]): string[] => items.map(({ id }) => id);

function stepsOf(file: Lesson | Task): StepIds[] {
  if (!('steps' in file)) return [{ checks: idsOf(file.checks) }];
  return allSteps(file).map(({ guess, checks }) => ({
    checks: idsOf(checks),
    ...(guess && {
      guess: {
        id: guess.id,
        kind: guess.kind,
        choices: 'choices' in guess ? idsOf(guess.choices) : [],
        rows: 'rows' in guess ? idsOf(guess.rows) : [],
      },
    }),
  }));
}

/** Checks and rows are stored by position, so new ones may only follow the released ones. */
const referencesIn = (steps: readonly StepIds[]): string[] => [
  `${steps.length} steps`,
  ...steps.flatMap(({ guess, checks }, step) =>
    [
      ...checks.map((id, at) => `check ${at + 1} is ${id}`),
      ...(guess ? [`the guess "${guess.id}" has the form "${guess.kind}"`] : []),
      ...(guess?.choices ?? []).map((id) => `a choice is ${id}`),
      ...(guess?.rows ?? []).map((id, at) => `row ${at + 1} is ${id}`),
    ].map((reference) => `step ${step + 1}: ${reference}`),
  ),
];

function adviceFor(id: string, lost: readonly number[]): string {
  const all = new Set([...(EARLIER_FINGERPRINTS[id] ?? []), ...lost]);
  return `Stored attempts would lose their cluster. They have the files and objects of the earlier setup. If they can still be finished, put
this line into EARLIER_FINGERPRINTS in src/lessons/content/earlier-fingerprints.ts, in place of any line for this ID:
  '${id}': [${[...all].join(', ')}],
`;
}

describe.each([
  ['lessons', '0.4.0', earlier],
  ['tasks', '0.4.0', earlier],
  ['lessons', '0.5.0', later],
  ['tasks', '0.5.0', later],
  ['lessons', '1.0.0', { ...chapter, tasks: {} }],
  ['lessons', '1.1.0', { ...guided, tasks: {} }],
  ['tasks', '1.1.0', { ...graded, lessons: {} }],
] as const)('the %s of %s', (kind, _version, released) => {
  const read = kind === 'lessons' ? lessonOf : taskOf;
  const files: Readonly<Record<string, readonly ReleasedVariant[]>> = released[kind];
  const firstVariants: Readonly<Partial<Record<string, number>>> = unversioned[kind];

  test.each(Object.entries(files))(
    'the stored attempts at %s continue',
    async (id, variants) => {
      const lost: number[] = [];
      for (const [seed, { variant, fingerprint, steps = variants[0]!.steps! }] of variants.entries()) {
        const file = (await read(id, 'en', seed))!;
        expect(file.variant?.id, `the variant of seed ${seed}`).toBe(variant);
        const current = referencesIn(stepsOf(file));
        const missing = referencesIn(steps).filter((reference) => !current.includes(reference));
        expect(missing, 'Stored attempts rely on these. Restore them, and add new checks at the end of their step.').toEqual([]);
        if (!matchesFingerprint(file, fingerprint)) lost.push(fingerprint);
      }
      const oldest = firstVariants[id];
      if (oldest !== undefined && oldest !== variants[0]!.fingerprint) {
        const file = await (kind === 'lessons' ? lessonOf(id, 'en', 0, UNVERSIONED) : taskOf(id));
        if (!matchesFingerprint(file!, oldest)) lost.push(oldest);
      }
      expect(lost, adviceFor(id, lost)).toEqual([]);
    },
    60_000,
  );
});

test.each([
  ['tour-quorum', 18808832],
  ['tour-odd-numbers', 2888809652],
])('an attempt at %s from a build between 1.0.0 and 1.1.0 continues', async (id, fingerprint) => {
  expect(matchesFingerprint((await lessonOf(id))!, fingerprint)).toBe(true);
});

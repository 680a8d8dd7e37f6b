/** Chooses an exam's tasks or questions, and weighs them. Pure: the same seed draws the same exam. */
import { completeSpec } from '#spec';
import type { Practice } from '../practice/practice.ts';
import { DOMAIN_WEIGHTS } from '../file/curriculum.ts';
import type { TaskHead } from '../file/task.ts';
import { pointsOf } from '../practice/grade.ts';
import { EXAM_MINUTES, sumOf, type ExamItem } from './exam-record.ts';

const FULL_EXAM_TASKS = 16;
/** The longest task allowed in the short exam. A longer one would take up most of its time. */
const SHORT_TASK_MINUTES_MAX = 8;

const WEIGHTS: Readonly<Record<string, number>> = DOMAIN_WEIGHTS;
const DOMAINS = Object.keys(WEIGHTS);

type Random = () => number;

/** Creates a seeded generator of random numbers from 0 up to 1. Neighboring seeds give unrelated sequences. */
export function randomFrom(seed: number): Random {
  let state = seed % 2 ** 32;
  return () => {
    state = (state + 0x9e3779b9) | 0;
    const mixed = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    const again = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
    return ((again ^ (again >>> 15)) >>> 0) / 2 ** 32;
  };
}

/** Shuffles with weights: an element's chance of coming first is proportional to its weight. */
const shuffled = <T>(all: readonly T[], random: Random, weightOf: (each: T) => number = () => 1): T[] =>
  all
    .map((each) => ({ each, key: random() ** (1 / weightOf(each)) }))
    .sort((a, b) => b.key - a.key)
    .map(({ each }) => each);

const minutesOf = (tasks: readonly TaskHead[]): number => sumOf(tasks, ({ minutes }) => minutes);

/** Picks the next task of a domain, preferring one about a competency that the exam doesn't cover yet. */
function nextOf(domain: string, pool: readonly TaskHead[], drawn: readonly TaskHead[]): TaskHead | undefined {
  const left = pool.filter((task) => task.domain === domain && !drawn.includes(task));
  const covered = drawn.flatMap(({ competencies }) => competencies);
  return left.find(({ competencies }) => competencies.some((each) => !covered.includes(each))) ?? left[0];
}

/**
 * Draws a full exam. Tasks are apportioned to domains by weight (Sainte-Laguë), and a domain that runs out leaves its slots to the others.
 */
function drawFull(pool: readonly TaskHead[]): TaskHead[] {
  const drawn: TaskHead[] = [];
  const claimOf = ({ domain }: TaskHead): number => WEIGHTS[domain]! / (2 * drawn.filter((task) => task.domain === domain).length + 1);
  while (drawn.length < Math.min(FULL_EXAM_TASKS, pool.length))
    drawn.push(DOMAINS.flatMap((domain) => nextOf(domain, pool, drawn) ?? []).sort((a, b) => claimOf(b) - claimOf(a))[0]!);
  // Swap long tasks for shorter ones of the same domain until the exam fits its time limit.
  for (const spare of pool.filter((task) => !drawn.includes(task))) {
    const at = drawn.findLastIndex(({ domain, minutes }) => domain === spare.domain && minutes > spare.minutes);
    if (at >= 0 && minutesOf(drawn) > EXAM_MINUTES.full) drawn[at] = spare;
  }
  return drawn;
}

/** Draws a short exam, one domain at a time in weighted random order, until no further task fits the time limit. */
function drawShort(pool: readonly TaskHead[], random: Random): TaskHead[] {
  const drawn: TaskHead[] = [];
  const domains = shuffled(DOMAINS, random, (domain) => WEIGHTS[domain]!);
  for (let before = -1; drawn.length > before;) {
    before = drawn.length;
    for (const domain of domains) {
      const room = Math.min(SHORT_TASK_MINUTES_MAX, EXAM_MINUTES.short - minutesOf(drawn));
      const fitting = pool.filter(({ minutes }) => minutes <= room);
      const task = nextOf(domain, fitting, drawn);
      if (task) drawn.push(task);
    }
  }
  return drawn;
}

export function drawTasks(kind: 'full' | 'short', tasks: readonly TaskHead[], random: Random): TaskHead[] {
  const pool = shuffled(tasks, random);
  return shuffled(kind === 'full' ? drawFull(pool) : drawShort(pool, random), random);
}

/**
 * Gives each task its weight in percent. The exam's domains split 100 by their official weights, and each domain's tasks split that by
 * points.
 */
export function weighTasks<T extends { readonly group: string; readonly of: number }>(tasks: readonly T[]): (T & { weight: number })[] {
  const whole = sumOf([...new Set(tasks.map(({ group }) => group))], (domain) => WEIGHTS[domain]!);
  const pointsIn = (domain: string): number => sumOf(tasks, ({ group, of }) => (group === domain ? of : 0));
  return tasks.map((task) => ({ ...task, weight: (((100 * WEIGHTS[task.group]!) / whole) * task.of) / pointsIn(task.group) }));
}

/** Picks an exam's tasks, and a random variant of each. */
export async function taskItems(
  kind: 'full' | 'short',
  practice: Pick<Practice, 'examHeads' | 'task' | 'clusterOf'>,
  seed: number,
): Promise<ExamItem[]> {
  const random = randomFrom(seed);
  const items = drawTasks(kind, await practice.examHeads(), random).map(async ({ id, domain }) => {
    const variant = Math.floor(random() * 1_000_000);
    const task = await practice.task(id, variant);
    const { kubernetesVersion } = completeSpec(practice.clusterOf(task));
    return { id, group: domain, seed: variant, of: pointsOf(task), kubernetesVersion };
  });
  return weighTasks(await Promise.all(items));
}

/** A quiz question. `group` is the quiz that it comes from, and `answer` is the right choice. */
export type ExamQuestion = Required<Pick<ExamItem, 'id' | 'group' | 'answer'>>;

/** Builds the multiple-choice test: every question once, in random order and with equal weight. */
export function questionItems(questions: readonly ExamQuestion[], seed: number): ExamItem[] {
  const random = randomFrom(seed);
  const weight = 100 / questions.length;
  return shuffled(questions, random).map(({ id, group, answer }) => ({
    id,
    group,
    answer,
    weight,
    of: 1,
    seed: Math.floor(random() * 1_000),
  }));
}

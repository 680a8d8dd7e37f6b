/** Reads a task's file and its translation. Everything is checked here, so that a task that opens can be graded. */
import { readLine } from './blocks.ts';
import { readCluster } from './cluster.ts';
import { DOMAINS } from './curriculum.ts';
import { namesIn } from './expressions.ts';
import type { Fenced } from './fences.ts';
import type { Field } from './fields.ts';
import { readCompetencies } from './frame.ts';
import { LessonError } from './lesson-error.ts';
import type { Inline, Play } from './lesson.ts';
import { readPlays } from './plays.ts';
import { readId } from './read-lesson.ts';
import { readHead, readSections, type Section } from './sections.ts';
import { COLLATERAL, type Task, type TaskCheck, type TaskHead } from './task.ts';
import { readTranslatedVariant, readVariant } from './variants.ts';
import { CHECK_FIELDS, readCommonCheck, translateChecks } from './checks.ts';

const HEAD = ['id', 'kind', 'title', 'minutes', 'domain', 'competencies', 'lesson', 'cluster', 'setup', 'expendable', 'resources'] as const;

/** These say how the learner got somewhere, or when. A task is graded by the cluster's state alone. */
const HISTORIES = ['requests', 'commands', 'fetches', 'etcdctl', 'looks', 'spans', 'gone', 'guess', 'seconds', 'since', 'ticked'];

const line = (field: Field): Inline[] => readLine(field.text(), field.place);

/** Whether a file is a task instead of a lesson. Throws LessonError if it has no front matter. */
export const isTaskFile = (text: string, file: string): boolean =>
  readHead(text, file)
    .entries()
    .some(([name]) => name === 'kind');

function headOf(head: Field): TaskHead {
  if (!head.entries().some(([name]) => name === 'kind')) head.fail('this file is a lesson; a task has "kind: task" in its front matter');
  const fields = head.fields(...HEAD);
  head.need(fields, 'kind').oneOf(['task']);
  return {
    id: readId(head.need(fields, 'id')),
    title: head.need(fields, 'title').text(),
    minutes: head.need(fields, 'minutes').number(1),
    domain: head.need(fields, 'domain').oneOf(DOMAINS),
    competencies: readCompetencies(fields.competencies),
    ...(fields.lesson ? { lesson: fields.lesson.text() } : {}),
  };
}

function readCheck([id, field]: readonly [string, Field]): TaskCheck {
  if (id === COLLATERAL) field.fail(`every task has a check "${id}" already`);
  const { points, penalty, missed, mark, ...needed } = field.fields(...CHECK_FIELDS, 'points', 'penalty', 'missed', 'mark');
  if (points && penalty) penalty.fail('a check has either points or a penalty');
  const when = field.need(needed, 'when');
  const history = HISTORIES.find((name) => namesIn(when.text()).has(name));
  if (history) when.fail(`a task is graded by the cluster's state, so its checks can't use "${history}"`);
  return {
    ...readCommonCheck(id, field, needed),
    points: points?.number(1) ?? (penalty ? 0 : 1),
    penalty: penalty?.number(1) ?? 0,
    ...(missed ? { missed: line(missed) } : {}),
    ...(mark ? { mark: mark.text() } : {}),
  };
}

function readActions(field: Field): Play[] {
  const plays = readPlays(field);
  const wrong = plays.find((play) => ['guess', 'act', 'cluster'].includes(play.do));
  return wrong ? field.fail(`a task can't use the action "${wrong.do}"`) : plays;
}

const blocksOf = ({ fenced }: Section, name: Fenced): Field[] => fenced.filter((each) => each.name === name).map(({ field }) => field);

/** Returns the file's only section and its checks. */
function onlySection([section, second]: readonly Section[], allowed: readonly Fenced[]): { section: Section; checks: Field } {
  if (second) throw new LessonError(second.place, 'a task has only one section ("## …")');
  for (const { name, field } of section!.fenced) if (!allowed.includes(name)) field.fail(`a task can't have a "${name}" block`);
  const [checks, more] = blocksOf(section!, 'checks');
  more?.fail('a task can have only one "checks" block');
  if (!checks) throw new LessonError(section!.place, 'a task needs a "checks" block');
  return { section: section!, checks };
}

function readPlain(text: string, file: string): Task {
  const { head, introduction, steps, resources } = readSections(text, file);
  const taskHead = headOf(head);
  const { cluster, setup, expendable } = head.fields(...HEAD);
  const { section, checks: block } = onlySection(steps, ['checks', 'solution', 'trick']);
  const checks = block.entries().map(readCheck);
  if (checks.every(({ points }) => points === 0)) block.fail('a task needs a check that earns points');
  const solutions = blocksOf(section, 'solution').map(readActions);
  if (solutions.length === 0) throw new LessonError(section.place, 'a task needs a "solution" block');
  return {
    ...taskHead,
    cluster: cluster ? readCluster(cluster) : {},
    setup: setup ? readActions(setup) : [],
    text: [...introduction, ...section.text],
    checks,
    hints: section.hints,
    why: section.why,
    solutions,
    tricks: blocksOf(section, 'trick').map(readActions),
    expendable: expendable?.list().map((each) => each.text()) ?? [],
    resources,
    warnings: [],
  };
}

/** Returns the variant of this seed. Throws LessonError. */
export const readTask = (text: string, file: string, seed = 0): Task => readVariant(text, file, seed, (plain) => readPlain(plain, file));

/** Reads only the front matter's single-line fields, which is quick and needs no variant. */
export const readTaskHead = (text: string, file: string): TaskHead =>
  headOf(readHead(text.replace(/^(?:setup|expendable):.*\n(?:(?:[ #].*)?\n)*/gm, ''), file));

export function translateTaskHead<Head extends TaskHead>(task: Head, text: string, file: string): Head {
  const head = readHead(text, file);
  return { ...task, title: head.need(head.fields('title'), 'title').text() };
}

/** Throws LessonError for a translation that doesn't fit its task. */
export const translateTask = (task: Task, text: string, file: string): Task =>
  readTranslatedVariant(text, file, task.variant, (plain) => {
    const { head, introduction, steps } = readSections(plain, file);
    const { section, checks } = onlySection(steps, ['checks']);
    if (section.hints.length !== task.hints.length || section.why.length > 0 !== task.why.length > 0)
      head.fail("the translation doesn't have the same hints and Why as the task");
    return {
      ...translateTaskHead(task, plain, file),
      text: [...introduction, ...section.text],
      checks: translateChecks(task.checks, checks),
      hints: section.hints,
      why: section.why,
    };
  });

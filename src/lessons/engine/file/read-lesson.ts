/** Reads a lesson's file: Markdown with fields. Everything is checked here, so that a lesson that opens can be played. */
import { readLine } from './blocks.ts';
import { readCluster } from './cluster.ts';
import { readExpression } from './expressions.ts';
import type { Fenced } from './fences.ts';
import type { Field } from './fields.ts';
import { FRAME, readFrame, readScene } from './frame.ts';
import { readGuess } from './guesses.ts';
import { LessonError } from './lesson-error.ts';
import { PARTS, type Check, type Lesson, type LessonHead, type Scene, type Step, type YourTurn } from './lesson.ts';
import { readDuration, readPlays } from './plays.ts';
import { readReviewQuestion } from './review-question.ts';
import { blocksBefore, readHead, readSections, type Section } from './sections.ts';
import { readVariant } from './variants.ts';
import { warningsOf } from './warnings.ts';
import { CHECK_FIELDS, readCommonCheck } from './checks.ts';

const ID = /^[a-z0-9]+(-[a-z0-9]+)*$/;
const HEAD = [
  'id',
  'number',
  'title',
  'question',
  'minutes',
  'part',
  'core',
  'about',
  'cluster',
  'setup',
  'covers',
  'scene',
  'resources',
  ...FRAME,
] as const;

export const readId = (id: Field): string =>
  ID.test(id.text()) ? id.text() : id.fail(`"${id.text()}" isn't a valid ID: use lowercase letters, digits and hyphens`);

function headOf(head: Field): LessonHead {
  const fields = head.fields(...HEAD);
  return {
    id: readId(head.need(fields, 'id')),
    number: fields.number?.number(0) ?? 0,
    title: head.need(fields, 'title').text(),
    question: fields.question?.text() ?? '',
    minutes: head.need(fields, 'minutes').number(1),
    part: fields.part?.oneOf(PARTS) ?? 'control-plane',
    ...(fields.core ? { core: fields.core.number(1) } : {}),
    about: fields.about?.list().map((each) => each.text()) ?? [],
  };
}

function readCheck(id: string, field: Field, known: readonly string[]): Check {
  const fields = field.fields(...CHECK_FIELDS, 'never', 'after', 'holds');
  const after = fields.after?.text();
  if (after !== undefined && !known.includes(after)) fields.after!.fail(`there is no check "${after}" before this one`);
  return {
    ...readCommonCheck(id, field, fields),
    holdsMs: fields.holds ? readDuration(fields.holds) : 0,
    ...(fields.never ? { never: readExpression(fields.never.text(), fields.never.place) } : {}),
    ...(after === undefined ? {} : { after }),
  };
}

function readChecks(field: Field): Check[] {
  const known: string[] = [];
  return field.entries().map(([id, check]) => {
    const read = readCheck(id, check, known);
    known.push(id);
    return read;
  });
}

function stepOf({ title, place, text, hints, why, fenced }: Section, lessonScene: Scene | undefined): Step {
  const of = (name: Fenced): Field[] => fenced.filter((each) => each.name === name).map(({ field }) => field);
  for (const name of ['guess', 'act', 'checks', 'scene', 'task', 'review'] as const)
    of(name)[1]?.fail(`a step can have only one "${name}" block`);
  const [guess] = of('guess');
  const [review] = of('review');
  if (!guess) review?.fail('a "review" block needs a guess in its step');
  const [act] = of('act');
  const [checks] = of('checks');
  const [scene = lessonScene] = of('scene').map((field) => readScene(field, lessonScene));
  const button = act?.fields('says', 'do');
  const solutions = of('solution').map(readPlays);
  const read = checks ? readChecks(checks) : [];
  if (read.length > 0 && !act && solutions.length === 0)
    throw new LessonError(place, 'a step with checks and without a button needs a solution');
  return {
    title,
    text,
    before: blocksBefore({ text, fenced }),
    ...(guess ? { guess: readGuess(guess) } : {}),
    ...(review ? { review: readReviewQuestion(review) } : {}),
    ...(act && button
      ? { act: { says: readLine(act.need(button, 'says').text(), act.place), plays: readPlays(act.need(button, 'do')) } }
      : {}),
    checks: read,
    hints,
    why,
    solutions: solutions.length > 0 ? solutions : act ? [[{ do: 'act' }]] : [],
    tricks: of('trick').map(readPlays),
    ...(scene ? { scene } : {}),
  };
}

const taskOf = ({ fenced }: Section): Field | undefined => fenced.find(({ name }) => name === 'task')?.field;

function yourTurnOf(sections: readonly Section[], scene: Scene | undefined): YourTurn | undefined {
  const section = sections.find(taskOf);
  const task = section && taskOf(section);
  if (!section || !task) return undefined;
  if (section !== sections.at(-1) || sections.length === 1) task.fail('the section with the "task" block must come last, after the steps');
  const step = stepOf(section, scene);
  if (step.guess || step.act || step.checks.length === 0) task.fail('a task needs checks, and it can have neither a guess nor a button');
  return { ...step, setup: readPlays(task.need(task.fields('setup'), 'setup')) };
}

/** Events, results and `lab.lessons.state()` name a check without its step. */
function demandUniqueChecks(steps: readonly Section[]): void {
  const lines = new Map<string, number>();
  const blocks = steps.flatMap(({ fenced }) => fenced.filter(({ name }) => name === 'checks'));
  for (const [id, check] of blocks.flatMap(({ field }) => field.entries())) {
    if (lines.has(id)) check.fail(`there is a check "${id}" already, in line ${lines.get(id)}`);
    lines.set(id, check.place.line);
  }
}

/** What the path shows of a lesson; cheap, for only the head of the file is read. Throws LessonError. */
export const readLessonHead = (text: string, file: string): LessonHead => headOf(readHead(text, file));

/** Reads only the shape of a lesson's cluster, which is much quicker than reading the lesson. Throws LessonError. */
export function readLessonCluster(text: string, file: string): Lesson['cluster'] {
  const { cluster } = readHead(text, file).fields(...HEAD);
  return cluster ? readCluster(cluster) : {};
}

/** The whole lesson; of a file with variants, the one of this seed. Throws LessonError with file, line and a sentence. */
export function readLesson(text: string, file: string, seed = 0): Lesson {
  const lesson = readVariant(text, file, seed, (plain) => readPlain(plain, file));
  return { ...lesson, warnings: warningsOf(text, file, lesson.about) };
}

function readPlain(text: string, file: string): Omit<Lesson, 'warnings'> {
  const { head, introduction, steps, resources } = readSections(text, file);
  demandUniqueChecks(steps);
  const fields = head.fields(...HEAD);
  const scene = fields.scene && readScene(fields.scene);
  const yourTurn = yourTurnOf(steps, scene);
  return {
    ...headOf(head),
    ...readFrame(fields),
    introduction,
    resources,
    cluster: fields.cluster ? readCluster(fields.cluster) : {},
    setup: fields.setup ? readPlays(fields.setup) : [],
    covers: fields.covers?.list().map((each) => each.text()) ?? [],
    steps: steps.slice(0, yourTurn ? -1 : undefined).map((section) => stepOf(section, scene)),
    ...(yourTurn ? { yourTurn } : {}),
  };
}

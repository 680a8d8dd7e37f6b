/** Parses and validates a task file and its translation, so that mistakes surface before the task runs. */
import { readLine } from './markdown/inlines.ts';
import { readCluster } from './cluster.ts';
import { DOMAINS } from './curriculum.ts';
import { namesIn } from './expressions.ts';
import type { Fenced } from './fences.ts';
import type { Field } from './fields.ts';
import { readCompetencies } from './frame.ts';
import { hasLaterSyntax, plainText, splitFile } from './file-text.ts';
import { asText, asTexts, headFields, isMisspelling, readCommonHead, readHead } from './front-matter.ts';
import type { Place } from './lesson-error.ts';
import type { Inline, Play } from './lesson.ts';
import { readDuration, readPlays } from './plays.ts';
import { readOptional, readWhole, report } from './reading.ts';
import { fieldsOf, lacks, readFirstHeading, readSections, type Section } from './sections.ts';
import { COLLATERAL, type Incident, type Task, type TaskCheck, type TaskHead } from './task.ts';
import { readCheckDrill, readTaskDrill } from './task-drill.ts';
import { readTranslatedVariant, readVariant } from './variants.ts';
import { CHECK_FIELDS, readCommonCheck, translateChecks } from './checks.ts';

const HEAD = [
  'id',
  'kind',
  'title',
  'minutes',
  'part',
  'lang',
  'domain',
  'competencies',
  'lesson',
  'exam',
  'cluster',
  'setup',
  'incident',
  'drill',
  'expendable',
  'resources',
] as const;

/** The variables about the learner's past actions. Tasks can't use them, because a task is graded on the cluster's state alone. */
const HISTORIES = ['requests', 'commands', 'fetches', 'etcdctl', 'looks', 'spans', 'gone', 'guess', 'seconds', 'since', 'ticked'];

const line = (field: Field): Inline[] => readLine(field.text(), field.place);

/** Whether a file is meant as a task, even if its front matter has mistakes. The value counts too, as site generators also use `kind`. */
export const isTaskFile = (text: string, file: string): boolean =>
  [...splitFile(text, file).head.text.matchAll(/\b(\w+)["']? *:\s*["']?(\w+)["']? *(?=$|[,}#])/gm)].some(
    ([, name, value]) => isMisspelling(name!, 'kind') && isMisspelling(value!, 'task'),
  );

type Fields = Partial<Record<(typeof HEAD)[number], Field>>;

function taskFields(head: Field): Fields {
  const fields = headFields(head, HEAD);
  if (!fields.kind) head.fail('this file is a lesson; a task has "kind: task" in its front matter');
  readOptional(fields.kind, (kind) => kind.oneOf(['task']));
  readOptional(head, () => head.need(fields, 'domain'));
  return fields;
}

function headOf(fields: Fields, common: ReturnType<typeof readCommonHead>): TaskHead {
  const lesson = readOptional(fields.lesson, asText);
  const readExam = (exam: Field): boolean =>
    exam.flag() && (!fields.drill || exam.fail("a task with a drill can't be in an exam, because grading it takes too long"));
  const isInExams = readOptional(fields.exam, readExam) ?? !(fields.incident ?? fields.drill);
  return {
    ...common,
    domain: readOptional(fields.domain, (domain) => domain.oneOf(DOMAINS)) ?? DOMAINS[0],
    competencies: readCompetencies(fields.competencies),
    ...(lesson !== undefined && { lesson }),
    ...(!isInExams && { isPracticeOnly: true }),
    ...(fields.incident && { isIncident: true }),
  };
}

function reportHistories({ drill, when }: Partial<Record<'drill' | 'when', Field>>): void {
  for (const expression of [when ?? [], Object.values(drill?.fields('tries', 'expects') ?? {})].flat()) {
    const history = HISTORIES.find((name) => namesIn(expression.text()).has(name));
    if (history) report(expression.place, `a task is graded by the cluster's state, so its checks can't use "${history}"`);
  }
}

function readCheck([id, field]: readonly [string, Field], hasDrill: boolean): TaskCheck {
  if (id === COLLATERAL) field.fail(`every task has a check "${id}" already`);
  const fields = field.fields(...CHECK_FIELDS, 'points', 'penalty', 'holds', 'missed', 'mark', 'drill');
  const { points, penalty, holds, missed, mark, drill } = fields;
  if (points && penalty) report(penalty.place, 'a check has either points or a penalty');
  if (drill && !hasDrill) report(drill.keyPlace, 'a check with a drill needs "drill" in the front matter, such as "drill: { limit: 60s }"');
  reportHistories(fields);
  return {
    ...readCommonCheck(id, field, fields, drill !== undefined),
    points: points?.number(1) ?? (penalty ? 0 : 1),
    penalty: penalty?.number(1) ?? 0,
    ...(holds && { holdsMs: readDuration(holds) }),
    ...(missed && { missed: line(missed) }),
    ...(mark && { mark: mark.text() }),
    ...(drill && { drill: readCheckDrill(drill) }),
  };
}

function readActions(field: Field): Play[] {
  const plays = readPlays(field);
  const wrong = plays.find((play) => ['guess', 'act', 'cluster', 'drill'].includes(play.do));
  if (wrong) report(field.place, `a task can't use the action "${wrong.do}"`);
  return plays;
}

function readIncident(field: Field): Incident {
  const fields = field.fields('says', 'cause');
  return { summary: line(field.need(fields, 'says')), cause: readActions(field.need(fields, 'cause')) };
}

function checksBlock(section: Section, allowed: readonly Fenced[]): Field | undefined {
  for (const { name, field } of section.fenced) if (!allowed.includes(name)) report(field.place, `a task can't have a "${name}" block`);
  const [checks, more] = fieldsOf(section, 'checks');
  if (more) report(more.place, 'a task can have only one "checks" block');
  if (lacks(section, 'checks')) report(section.place, 'a task needs a "checks" block');
  return checks;
}

function readChecks(block: Field, drill: Field | undefined): TaskCheck[] {
  const checks = block.entries().map((entry) => readOptional(block, () => readCheck(entry, drill !== undefined)));
  if (drill && checks.every((check) => check && !check.drill))
    report(drill.keyPlace, 'no check uses this drill; give one the field "drill"');
  if (checks.every((check) => check?.points === 0)) block.fail('a task needs a check that earns points');
  return checks.filter((check) => check !== undefined);
}

function readPlain(text: string, start: Place): Omit<Task, 'warnings'> {
  // Fail early on a lesson file, instead of listing every way in which it isn't a task.
  if (!isTaskFile(text, start.file)) taskFields(readHead(text, start));
  const { head, firstHeading, introduction, steps, resources } = readSections(text, start, { isTask: true });
  const [section, fields] = [steps[0]!, readOptional(head, taskFields) ?? {}];
  if (lacks(section, 'solution')) report(section.place, 'a task needs a "solution" block');
  const incident = readOptional(fields.incident, readIncident);
  const drill = readOptional(fields.drill, readTaskDrill);
  if (fields.drill && fields.incident)
    report(fields.drill.keyPlace, "an incident can't have a drill, because its checks run in the background");
  return {
    ...headOf(fields, readCommonHead(fields, text, start.file, firstHeading)),
    cluster: readOptional(fields.cluster, readCluster) ?? {},
    setup: readOptional(fields.setup, readActions) ?? [],
    ...(incident && { incident }),
    ...(drill && { drill }),
    text: [...introduction, ...section.text],
    checks: readOptional(checksBlock(section, ['checks', 'solution', 'trick']), (block) => readChecks(block, fields.drill)) ?? [],
    hints: section.hints,
    why: section.why,
    solutions: fieldsOf(section, 'solution').map(readActions),
    tricks: fieldsOf(section, 'trick').map(readActions),
    expendable: readOptional(fields.expendable, asTexts) ?? [],
    resources,
    ...(hasLaterSyntax(text) && { hasLaterSyntax: true }),
  };
}

/** Parses a task file in the variant that `seed` selects. Throws a LessonError that lists all mistakes. */
export const readTask = (text: string, file: string, seed = 0): Task =>
  readVariant(text, file, seed, (plain, lineOf) => {
    const { value, warnings } = readWhole(file, 'lesson', (start) => readPlain(plain, start), lineOf);
    return { ...value, warnings };
  });

/**
 * Blanks the multiline front matter fields. They may contain `[[name]]` placeholders, which aren't valid YAML until a variant fills them
 * in.
 */
const withoutLongFields = (text: string, file: string): string =>
  plainText(text, file).replace(
    /^(setup:|expendable:|incident:|drill:)(.*\n(?:(?:(?:[ #]|- ).*)?\n)*)/gm,
    (_field, name: string, value: string) => name + value.replace(/.+/g, ''),
  );

/** Reads only the front matter's single-line fields, which is quick and needs no variant. */
export function readTaskHead(text: string, file: string): TaskHead {
  const start = { file, line: 1 };
  const fields = taskFields(readHead(withoutLongFields(text, file), start));
  return headOf(
    fields,
    readCommonHead(fields, text, file, () => readFirstHeading(text, start)),
  );
}

export function translateTaskHead<Head extends TaskHead>(task: Head, text: string, file: string): Head {
  const start = { file, line: 1 };
  const fields = headFields(readHead(withoutLongFields(text, file), start), ['title', 'lang', 'incident']);
  const { title, lang } = readCommonHead(fields, text, file, () => readFirstHeading(text, start));
  return { ...task, title, ...(lang && { lang }) };
}

function translatePlain(task: Task, text: string, start: Place): Task {
  const { head, introduction, steps } = readSections(text, start, { isTask: true, resources: task.resources });
  const section = steps[0]!;
  if (section.hints.length !== task.hints.length || section.why.length > 0 !== task.why.length > 0)
    report(section.place, "the translation doesn't have the same hints and Why as the task");
  const summary = task.incident && readOptional(head, (field) => line(field.need(Object.fromEntries(field.entries()), 'incident')));
  return {
    ...translateTaskHead(task, text, start.file),
    ...(task.incident && summary && { incident: { ...task.incident, summary } }),
    text: [...introduction, ...section.text],
    checks: readOptional(checksBlock(section, ['checks']), (checks) => translateChecks(task.checks, checks)) ?? [],
    hints: section.hints,
    why: section.why,
  };
}

/** Applies a translation to a task. Throws LessonError if its structure doesn't match the task's. */
export function translateTask(task: Task, text: string, file: string): Task {
  const { value, warnings } = readTranslatedVariant(text, file, task.variant, (plain, lineOf) =>
    readWhole(file, 'lesson', (start) => translatePlain(task, plain, start), lineOf),
  );
  return { ...value, warnings: [...task.warnings, ...warnings] };
}

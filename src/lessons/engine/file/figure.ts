/** A figure is a lesson of one step, which is shown as the map, one sentence and one button. This file refuses whatever doesn't fit there. */
import type { Fenced } from './fences.ts';
import type { Place } from './lesson-error.ts';
import type { Block, Inline, Lesson, Scene, SceneDetail, Step } from './lesson.ts';
import { lineText } from './plain-text.ts';
import { readLesson } from './read-lesson.ts';
import { readWhole, report, warn } from './reading.ts';
import { fieldsOf, readSections, type Section } from './sections.ts';

/** The most characters that fit below the map on a phone. A value counts as a machine's name. */
const SENTENCE_LENGTH_MAX = 200;
const LABEL_LENGTH_MAX = 40;
const VALUE_STAND_IN = 'worker-1';
const BLOCKS: readonly Fenced[] = ['scene', 'act', 'checks', 'solution', 'trick'];
const SCENE_FIELDS = ['show', 'large', 'parts', 'details', 'focus', 'replay', 'command'];

/** What a figure shows of its lesson. */
export interface Figure {
  readonly question: readonly Inline[];
  readonly button: readonly Inline[];
  readonly answer: readonly Inline[];
  readonly step: Step;
}

const sentenceOf = ([first]: readonly Block[]): readonly Inline[] => (first?.kind === 'paragraph' ? first.parts : []);

export function figureOf({ steps }: Pick<Lesson, 'steps'>): Figure {
  const step = steps[0]!;
  return { question: sentenceOf(step.text), button: step.act?.says ?? [], answer: sentenceOf(step.why), step };
}

/** What a figure shows before it's clicked. It's plain data, so the build can store it. */
export interface FigureHead extends Pick<Lesson, 'title' | 'lang' | 'cluster'>, Pick<Figure, 'question' | 'button'> {
  /** The targets to draw. Without them, everything is drawn. */
  readonly parts?: readonly string[];
  readonly details: readonly SceneDetail[];
}

export function figureHeadOf(lesson: Lesson): FigureHead {
  const { title, lang, cluster } = lesson;
  const { question, button, step } = figureOf(lesson);
  const { parts = 'all', details = [] } = step.scene ?? {};
  const drawn = parts === 'all' ? {} : { parts: parts.map(({ target }) => target.join('')) };
  return { title, ...(lang && { lang }), cluster, question, button, details, ...drawn };
}

const hasOnlyText = (parts: readonly Inline[]): boolean =>
  parts.every((part) => part.kind === 'text' || part.kind === 'code' || (part.kind === 'strong' && hasOnlyText(part.parts)));

const hasValues = (parts: readonly Inline[]): boolean =>
  parts.some((part) => ('parts' in part ? hasValues(part.parts) : part.text.some((piece) => typeof piece !== 'string')));

function checkSentence(blocks: readonly Block[], name: string, place: Place): void {
  const parts = sentenceOf(blocks);
  if (blocks.length !== 1 || parts.length === 0) return report(place, `a figure needs exactly one paragraph as its ${name}`);
  if (!hasOnlyText(parts)) report(place, `a figure's ${name} can have only text, **bold** and \`code\``);
  const text = lineText(parts, (template) => template.map((piece) => (typeof piece === 'string' ? piece : VALUE_STAND_IN)).join(''));
  if (text.length > SENTENCE_LENGTH_MAX)
    warn(place, `the figure's ${name} has over ${SENTENCE_LENGTH_MAX} characters, so it has to be scrolled on a phone`);
}

function checkScene(scene: Scene | undefined, place: Place): void {
  if (!scene) return;
  if (scene.show !== 'cluster') report(place, `a figure shows the scene "cluster", and not "${scene.show}"`);
  if (scene.replay === 'request') report(place, 'a figure can replay only "beats" or "election"');
  const others = Object.keys(scene).filter((name) => !SCENE_FIELDS.includes(name));
  for (const name of others) report(place, `a figure's scene can't have "${name === 'etcd' ? 'key' : name}"`);
}

function checkStep(step: Step, section: Section): void {
  const { place } = section;
  for (const { name, field } of section.fenced) if (!BLOCKS.includes(name)) report(field.place, `a figure can't have a "${name}" block`);
  if (step.hints.length > 0) report(place, "a figure can't have hints");
  if (!step.act) report(place, 'a figure needs an "act" block, which is its button');
  for (const play of step.act?.plays ?? [])
    if (play.do === 'drill' || play.do === 'cluster') report(place, `a figure's button can't have the action "${play.do}"`);
  checkSentence(step.text, 'question', place);
  checkSentence(step.why, 'answer, below "### Why"', place);
  const { question, button } = figureOf({ steps: [step] });
  if (lineText(button).length > LABEL_LENGTH_MAX)
    warn(place, `the button's label has over ${LABEL_LENGTH_MAX} characters, which don't fit a phone`);
  if (hasValues([...question, ...button])) report(place, "a figure's question and button can't have values, because no cluster runs yet");
  checkScene(step.scene, (fieldsOf(section, 'scene')[0] ?? section).place);
}

/** Parses a lesson that is to be shown as a figure. Throws a LessonError that lists all mistakes. */
export function readFigure(text: string, file: string): Lesson {
  const lesson = readLesson(text, file);
  const { warnings } = readWhole(file, 'lesson', (start) => {
    if (lesson.variant) return report(start, "a figure can't have variants");
    if (lesson.isPage) return report(start, 'a figure needs an "act" block, which is its button');
    const [section, second] = readSections(text, start).steps;
    if (second) return report(second.place, 'a figure has only one step');
    if (lesson.introduction.length > 0) report(start, "a figure can't have text before its step");
    checkStep(lesson.steps[0]!, section!);
  });
  const isNew = ({ message }: (typeof warnings)[number]): boolean => !lesson.warnings.some((known) => known.message === message);
  return { ...lesson, warnings: [...lesson.warnings, ...warnings.filter(isNew)] };
}

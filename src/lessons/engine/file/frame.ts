/** Reads the front matter fields for a lesson's introduction and recap (its "frame"). Also reads a step's `scene` block. */
import { RESOURCES } from '../resources.ts';
import { readLine } from './markdown/inlines.ts';
import { COMPETENCIES, DOMAINS } from './curriculum.ts';
import { readTemplate } from './expressions.ts';
import type { Field } from './fields.ts';
import { asText, readDetail } from './front-matter.ts';
import { REPLAYS, SCENE_DETAILS, SCENES, type Frame, type Inline, type Scene } from './lesson.ts';
import { readFocus, readParts, readReveals } from './targets.ts';
import { readVisitors } from './visitors.ts';

/** The front matter fields that a translation also provides. */
export const FRAME_TEXTS = ['objectives', 'remember', 'terms'] as const;
export const FRAME = [...FRAME_TEXTS, 'domain', 'competencies', 'docs', 'author'] as const;

const SCENE_TEMPLATES = ['node', 'pod', 'service', 'workload', 'file', 'command'] as const;
const SCENE_FIELDS = ['replay', 'focus', 'parts', 'reveals', 'details', 'key', 'field', 'list', 'visitors', 'availability'] as const;
const HTTPS_URL = /^https:\/\/[^\s"<>]+$/;

type Fields = Partial<Record<(typeof FRAME)[number], Field>>;

const line = (field: Field): Inline[] => readLine(field.text(), field.place);
const pairs = (field: Field | undefined): (readonly [Inline[], Inline[]])[] =>
  readDetail(field, (all) => all.entries().map(([name, value]) => [readLine(name, value.place), line(value)] as const)) ?? [];

export const readFrameTexts = (fields: Fields): Pick<Frame, (typeof FRAME_TEXTS)[number]> => ({
  objectives: readDetail(fields.objectives, (all) => all.list().map(line)) ?? [],
  remember: pairs(fields.remember).map(([point, detail]) => ({ point, detail })),
  terms: pairs(fields.terms).map(([idea, term]) => ({ idea, term })),
});

const urlOf = (field: Field): string => (HTTPS_URL.test(field.text()) ? field.text() : field.fail(`"${field.text()}" isn't an https URL`));

export const readCompetencies = (field: Field | undefined): string[] =>
  readDetail(field, (all) => all.list().map((each) => each.oneOf(COMPETENCIES.map(({ id }) => id)))) ?? [];

export function readFrame(fields: Fields): Omit<Frame, 'introduction'> {
  const [domain, author] = [readDetail(fields.domain, (field) => field.oneOf(DOMAINS)), readDetail(fields.author, asText)];
  return {
    ...readFrameTexts(fields),
    competencies: readCompetencies(fields.competencies),
    docs: readDetail(fields.docs, (all) => all.entries().map(([title, field]) => ({ title, address: urlOf(field) }))) ?? [],
    ...(domain && { domain }),
    ...(author !== undefined && { author }),
  };
}

const readSceneDetails = (field: Field): Scene['details'] =>
  (field.isList ? field.list() : [field]).map((each) => each.oneOf(SCENE_DETAILS));

/** Reads a `scene`, the visualization beside a step. If it has no `show` field, it extends the lesson's scene. `details` always carry over. */
export function readScene(field: Field, lessonScene: Scene = { show: 'cluster' }): Scene {
  const {
    show,
    large,
    replay,
    focus,
    parts,
    reveals,
    details,
    list,
    key,
    field: path,
    visitors,
    availability,
    ...names
  } = field.fields('show', 'large', ...SCENE_TEMPLATES, ...SCENE_FIELDS);
  if (names.command && replay?.text() !== 'beats') names.command.fail('`command` needs `replay: beats`');
  if (path && !key) path.fail('`field` needs a `key`');
  if (key && replay) key.fail('a step opens either a `key` or a `replay`');
  if (list && (key ?? replay)) list.fail('a step opens only one of a `list`, a `key` and a `replay`');
  const shown = show?.oneOf(SCENES) ?? lessonScene.show;
  const drawn = parts ? readParts(parts) : lessonScene.parts;
  const added = details ? readSceneDetails(details) : lessonScene.details;
  return {
    ...(shown === lessonScene.show ? lessonScene : { show: shown, ...(lessonScene.details && { details: lessonScene.details }) }),
    ...Object.fromEntries(Object.entries(names).map(([name, value]) => [name, readTemplate(value.text(), value.place)])),
    ...(focus && { focus: readFocus(focus) }),
    ...(parts && { parts: drawn }),
    ...(reveals && { reveals: readReveals(reveals, drawn, added) }),
    ...(list && { list: list.oneOf([...RESOURCES.keys()]) }),
    ...(details && { details: added }),
    ...(key && { etcd: { key: key.text(), field: path?.text() } }),
    ...(large && { large: large.oneOf(['terminal', 'scene'] as const) }),
    ...(replay && { replay: replay.oneOf(REPLAYS) }),
    ...(visitors && { visitors: readVisitors(visitors) }),
    ...(availability && { availability: availability.oneOf(['hidden', 'after-guess'] as const) }),
  };
}

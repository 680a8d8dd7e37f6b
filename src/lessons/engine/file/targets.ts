/** Reads what a step points at in the picture: a scene's `parts`, its `focus` with the notes, and the targets of a guess's `map`. */
import { readTemplate } from './expressions.ts';
import type { Field } from './fields.ts';
import { LessonError, type Place } from './lesson-error.ts';
import type { Choice, Target, Template } from './lesson.ts';
import { warn } from './reading.ts';

/** A note is a few words. A longer one crowds the line below the picture. */
const NOTE_LENGTH_MAX = 48;

const SERVING = 'c.state.split(".")[0] in ["running", "ready", "serving"]';
const machineWhere = (name: string, test: string): string =>
  `machines.filter(m, m.state == "running" && m.components.exists(c, c.name == "${name}" && ${SERVING} && ${test}))[0].name`;
const HOLDS_LEASE = 'has(c.leader) && c.leader == true && !(has(c.facts) && has(c.facts.displacedBy) && c.facts.displacedBy != "")';
const leaseHolder = (name: string): [string, string] => [name, machineWhere(name, HOLDS_LEASE)];
const addressHolder = (name: string): [string, string] => [
  name,
  machineWhere(name, 'has(c.facts) && has(c.facts.virtualIps) && size(c.facts.virtualIps) > 0'),
];

/** The expression that `active` stands for in `active/NAME`. As a value, it's kept with the step when that passes. */
const ACTIVE_MACHINES: ReadonlyMap<string, string> = new Map([
  ['etcd', 'etcd.leader'],
  ...['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'].map(leaseHolder),
  ...['keepalived', 'kube-vip'].map(addressHolder),
]);

/** Returns a template's text, with `*` for each value. */
export const outlineOf = (template: Template): string => template.map((part) => (typeof part === 'string' ? part : '*')).join('');

function withActiveMachine(text: string, place: Place): string {
  if (!text.startsWith('active/')) return text;
  const name = text.slice('active/'.length);
  const machine = ACTIVE_MACHINES.get(name);
  if (machine) return `{{ ${machine} }}/${name}`;
  throw new LessonError(place, `"${name}" has no active instance; only ${[...ACTIVE_MACHINES.keys()].join(', ')} have one`);
}

function readTarget(text: string, place: Place): Target {
  const target = readTemplate(withActiveMachine(text, place), place);
  if (!/^[a-z0-9.*-]+(?:\/[a-z0-9.*-]+)?$/.test(outlineOf(target)))
    throw new LessonError(place, `"${text}" has to be a component, a machine, a pod or machine/component`);
  return { target, line: place.reading?.lineOf(place.line) ?? place.line };
}

const readTargets = (field: Field): Target[] => (field.isList ? field.list() : [field]).map((each) => readTarget(each.text(), each.place));

/** Reads a scene's `parts`. They're fixed for the whole step, so they can't depend on the cluster. */
export function readParts(field: Field): Target[] | 'all' {
  if (field.isText && field.text() === 'all') return 'all';
  const parts = readTargets(field);
  if (parts.some(({ target }) => target.some((each) => typeof each !== 'string')))
    field.fail("`parts` are fixed for the step, so they can't use `active/` or {{ }} values");
  return parts;
}

/** Reads a scene's `reveals`, which are among its `parts` and `details`. */
export function readReveals(field: Field, parts: readonly Target[] | 'all' | undefined, details: readonly string[] = []): string[] {
  const drawn = typeof parts === 'object' ? parts.map(({ target }) => outlineOf(target)) : [];
  const names = (field.isList ? field.list() : [field]).map((each) => each.text());
  const missing = names.find((name) => !drawn.includes(name) && !details.includes(name));
  return missing === undefined ? names : field.fail(`"${missing}" isn't in the step's \`parts\` or \`details\``);
}

function readNote(field: Field): Template {
  const note = readTemplate(field.text(), field.place);
  if (outlineOf(note).length > NOTE_LENGTH_MAX) warn(field.place, `a note should have at most ${NOTE_LENGTH_MAX} characters`);
  return note;
}

/** Reads a scene's `focus`: a target, a list of them, or fields from each target to its note. */
export function readFocus(field: Field): Target[] {
  if (field.isList || field.isText) return readTargets(field);
  return field.entries().map(([name, note]) => ({
    ...readTarget(name, note.keyPlace),
    ...((note.data() ?? '') !== '' && { note: readNote(note) }),
  }));
}

const valuesIn = (note: Template): string => JSON.stringify(note.flatMap((part) => (typeof part === 'string' ? [] : part.text)).toSorted());

/** Replaces the notes with those of a translation, which lists them in the same order. */
export function translateFocus(focus: readonly Target[], field: Field): Target[] {
  const noted = focus.filter(({ note }) => note);
  const notes = field.list();
  if (notes.length !== noted.length) field.fail(`the focus has ${noted.length} notes, its translation ${notes.length}`);
  return focus.map((each) => {
    if (!each.note) return each;
    const translated = notes[noted.indexOf(each)]!;
    const note = readNote(translated);
    return valuesIn(note) === valuesIn(each.note)
      ? { ...each, note }
      : translated.fail("this note doesn't have the same {{ }} values as the lesson's");
  });
}

/** Gives the choices their targets from a guess's `map`. With `map: true`, each choice's ID is its target. */
export function withTargets(choices: readonly Choice[], map: Field): readonly Choice[] {
  if (map.isFlag) return map.flag() ? choices.map((choice) => ({ ...choice, targets: [readTarget(choice.id, map.place)] })) : choices;
  const fields = new Map(Object.entries(map.fields(...choices.map(({ id }) => id))));
  return choices.map((choice) => {
    const field = fields.get(choice.id);
    return field ? { ...choice, targets: readTargets(field) } : choice;
  });
}

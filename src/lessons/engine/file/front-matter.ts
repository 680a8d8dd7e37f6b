/** Reads a file's front matter, which may be missing or meant for a site generator, and determines the file's `Dialect`. */
import { editDistance, fnv1a } from '#stdlib';
import { hasLessonBlock } from './fences.ts';
import { readFields, type Field } from './fields.ts';
import { splitFile } from './file-text.ts';
import type { Dialect, Place } from './lesson-error.ts';
import type { LessonHead } from './lesson.ts';
import { isPage, recover, report, warn } from './reading.ts';

const ID = /^[a-z0-9]+(-[a-z0-9]+)*$/;
const LANGUAGE_TAG = /^[a-z]{2,3}(?:-[a-z0-9]{2,8})*$/i;
const WORDS_PER_MINUTE = 100;

/** Field names that resemble the lab's own, but aren't reported as typos, because site generators and authors use them for other things. */
const OTHER_FIELDS = 'authors questions cover source sources numbered port chart code more score teams langs long step'.split(' ');

/** The fields that keep a file out of a build. */
const DRAFT_FIELDS = ['draft', 'published'];

export function dialectOf(text: string, file: string): Dialect {
  const { head, body } = splitFile(text, file);
  if (hasLessonBlock(body.text)) return 'lesson';
  const names = new Set(head.text.match(/\b(id|title|minutes)(?=["']? *:)/g));
  return names.size === 3 ? 'walk-through' : 'page';
}

export function readHead(text: string, start: Place): Field {
  const { head } = splitFile(text, start.file);
  return readFields(/^ *[^\s#]/m.test(head.text) ? head.text : '{}', { ...start, ...head.place }, 'the head');
}

export function isMisspelling(written: string, name: string): boolean {
  const word = written.toLowerCase();
  if (OTHER_FIELDS.includes(word) || Math.abs(word.length - name.length) > 2) return false;
  const isReordered = [...word].sort().join() === [...name].sort().join();
  return editDistance(word, name) <= (isReordered || name.length > 6 ? 2 : name.length > 2 ? 1 : 0);
}

/** Returns the known fields. A misspelled field is reported and then read under its right name, to avoid a second error. */
export function headFields<Name extends string>(head: Field, known: readonly Name[]): Partial<Record<Name, Field>> {
  const fields: Partial<Record<Name, Field>> = {};
  for (const [written, field] of head.entries()) {
    if (DRAFT_FIELDS.includes(written)) continue;
    const name = known.find((each) => each === written) ?? known.find((each) => isMisspelling(written, each));
    if (name === undefined) warn(field.keyPlace, `the lab doesn't use the field "${written}"`);
    else if (name !== written) report(field.keyPlace, `there is no field "${written}" here; did you mean "${name}"?`);
    if (name !== undefined) fields[name] ??= field;
  }
  return fields;
}

/**
 * Reads a purely descriptive field. In an ordinary page, an invalid value is only a warning, because it may be meant for a site generator.
 */
export const readDetail = <T>(field: Field | undefined, read: (field: Field) => T): T | undefined =>
  field && recover(field.place, () => read(field), isPage(field.place) ? 'warnings' : 'errors');

export const asText = (field: Field): string => field.text();
export const asTexts = (field: Field): string[] => field.list().map(asText);

const readId = (id: Field): string =>
  ID.test(id.text()) ? id.text() : id.fail(`"${id.text()}" isn't a valid ID: use lowercase letters, digits and hyphens`);

const readLanguage = (lang: Field): string =>
  LANGUAGE_TAG.test(lang.text()) ? lang.text() : lang.fail(`"${lang.text()}" isn't a language tag such as fr or pt-BR`);

/**
 * Derives an ID from a file's path: a slug, plus a hash that keeps similar paths apart. For a file without a folder, the title is hashed
 * too.
 */
function idOf(path: string, title: string): string {
  const words = path.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  return [...words, fnv1a(path.includes('/') ? path : `${path} ${title}`).toString(36)].join('-');
}

type CommonFields = Partial<Record<'id' | 'title' | 'minutes' | 'part' | 'lang', Field>>;

/** Reads the fields that lessons and tasks share. `firstHeading` is called only if there is no title. */
export function readCommonHead(
  fields: CommonFields,
  text: string,
  file: string,
  firstHeading: () => string | undefined,
): Pick<LessonHead, 'id' | 'title' | 'minutes' | 'ownPart' | 'lang'> {
  const path = file.replaceAll('\\', '/').replace(/\.(?:md|markdown|txt)$/i, '');
  const title = readDetail(fields.title, asText) ?? (firstHeading() || path.replace(/^file:(.*)-\w+$/, '$1'));
  const [ownPart, lang] = [readDetail(fields.part, asText), readDetail(fields.lang, readLanguage)];
  return {
    id: readDetail(fields.id, readId) ?? idOf(path, title),
    title,
    minutes: readDetail(fields.minutes, (field) => field.number(1)) ?? Math.ceil(text.split(/\s+/).length / WORDS_PER_MINUTE),
    ...(ownPart && { ownPart }),
    ...(lang && { lang }),
  };
}

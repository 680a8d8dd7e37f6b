/** The fenced blocks of a lesson that hold fields instead of text. */
import type { Place } from './lesson-error.ts';
import { isPage, report } from './reading.ts';

const FENCED = ['guess', 'act', 'checks', 'solution', 'trick'] as const;
/** A file may also use one of these names for a sample, so they count only if the block starts with one of their fields. */
const FIRST_FIELDS = {
  scene: /^\s*(?:show|large|node|pod|service|workload|file|replay):/,
  output: /^\s*(?:marks?|pattern|says|fails|runs-until-stopped|ready|waiting):/,
  review: /^\s*ask:/,
  task: /^\s*setup:/,
} as const;

/** Ordinary pages use some of the names too, but not with these fields. */
const LESSON_BLOCK =
  /^[ >]{0,20}(?:`{3,9}|~{3,9}) ?(?:(?:checks?|guess(?:es)?|acts?):? *\n(?:(?!```|~~~)[^]){0,2000}?\b(?:says|when|ask|choices|truth|do)["']?:|variants *\n|scene *\n(?:show|large):|output *\n(?:marks: *\n *- (?:mark|pattern):|mark:.*\nsays:|fails: true|runs-until-stopped:))/im;

export const hasLessonBlock = (text: string): boolean => LESSON_BLOCK.test(text);

export type Fenced = (typeof FENCED)[number] | keyof typeof FIRST_FIELDS;

/** Returns the block that a fence opens. A name that is almost right is refused, because the learner would see the answers in it. */
export function fencedAs({ lang, text }: { readonly lang?: string | undefined; readonly text: string }, place: Place): Fenced | undefined {
  if (isPage(place)) return undefined;
  const stem = (word: string): string => word.toLowerCase().replace(/(?:es|s)*:?$/, '');
  const name = FENCED.find((each) => stem(each) === stem(lang?.slice(0, 20) ?? ''));
  if (name && name !== lang) report(place, `this block is called "${name}", not "${lang}"`);
  return name ?? (Object.entries(FIRST_FIELDS).find(([each, field]) => each === lang && field.test(text))?.[0] as Fenced | undefined);
}

/** Recognizes the fenced code blocks that hold a lesson's YAML, such as `checks`, as opposed to code to display. */
import type { Place } from './lesson-error.ts';
import { isPage, report } from './reading.ts';

const FENCED = ['guess', 'act', 'checks', 'solution', 'trick'] as const;
/** Block names that could also be a code sample's language. Such a block counts as the lab's only if it starts with one of these fields. */
const FIRST_FIELDS = {
  scene: /^\s*(?:show|large|node|pod|service|workload|file|replay|focus|parts|details|command|key|field|visitors|availability):/,
  output: /^\s*(?:marks?|pattern|says|fails|runs-until-stopped|any-order|ready|waiting):/,
  review: /^\s*ask:/,
  task: /^\s*setup:/,
} as const;

/**
 * Matches a block that marks a file as a lesson. It checks the fields too, because ordinary pages also have blocks named `check` or `act`.
 */
const LESSON_BLOCK =
  /^[ >]{0,20}(?:`{3,9}|~{3,9}) ?(?:(?:checks?|guess(?:es)?|acts?):? *\n(?:(?!```|~~~)[^]){0,2000}?\b(?:says|when|ask|choices|truth|do)["']?:|variants *\n|scene *\n(?:show|large|visitors|parts|details):|output *\n(?:marks: *\n *- (?:mark|pattern):|mark:.*\nsays:|fails: true|runs-until-stopped:))/im;

export const hasLessonBlock = (text: string): boolean => LESSON_BLOCK.test(text);

/** Whether a file has a "Your turn", without parsing it. */
export const hasTaskBlock = (text: string): boolean => /^(?:`{3,9}|~{3,9}) ?task *\r?\n\s*setup:/m.test(text);

export type Fenced = (typeof FENCED)[number] | keyof typeof FIRST_FIELDS;

/**
 * Returns which of the lab's blocks a fence opens, if any. A misspelled name is an error, or the block's answers would be shown as code.
 */
export function fencedAs({ lang, text }: { readonly lang?: string | undefined; readonly text: string }, place: Place): Fenced | undefined {
  if (isPage(place)) return undefined;
  const stem = (word: string): string => word.toLowerCase().replace(/(?:es|s)*:?$/, '');
  const name = FENCED.find((each) => stem(each) === stem(lang?.slice(0, 20) ?? ''));
  if (name && name !== lang) report(place, `this block is called "${name}", not "${lang}"`);
  return name ?? (Object.entries(FIRST_FIELDS).find(([each, field]) => each === lang && field.test(text))?.[0] as Fenced | undefined);
}

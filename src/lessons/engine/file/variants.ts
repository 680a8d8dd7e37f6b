/**
 * Expands a file's `variants` block. The seed selects a variant, whose values replace the `[[name]]` placeholders before the file is
 * parsed. The rest of the engine sees an ordinary lesson.
 */
import { fnv1a } from '#stdlib';
import { readFields, type Field } from './fields.ts';
import { LessonError } from './lesson-error.ts';
import type { Variant } from './lesson.ts';
import { FILE_LENGTH_MAX, plainText } from './file-text.ts';

/** The entry with default values for all variants. */
const ALL = 'all';
const BLOCK = /^```variants *\n([\s\S]*?)^``` *$/m;
/** Matches `[[name]]`, including any quotes around it. */
const PLACEHOLDER = /(["']?)\[\[([a-z][a-z0-9-]*)\]\]\1/;
/** The limit on placeholder replacements, which stops values that refer to each other from expanding forever. */
const REPLACEMENTS_MAX = 1_000;

/** A variant's values by name. `line` is missing for a value that a translation inherits from the original file. */
type Values = ReadonlyMap<string, { readonly data: unknown; readonly line?: number }>;

/** An expanded line, and the source line number to report its errors at. */
interface Line {
  readonly text: string;
  readonly line: number;
}

interface Split {
  /** The file's lines, without the `variants` block. */
  readonly lines: readonly Line[];
  readonly block: Field;
}

function split(saved: string, file: string): Split | undefined {
  const text = plainText(saved, file);
  const found = BLOCK.exec(text);
  if (!found) return undefined;
  const first = text.slice(0, found.index).split('\n').length;
  const lines = text.split('\n').map((each, at) => ({ text: each, line: at + 1 }));
  lines.splice(first - 1, found[0].split('\n').length);
  return { lines, block: readFields(found[1]!, { file, line: first + 1 }, 'variants') };
}

const variantsOf = (block: Field): [string, Field][] => block.entries().filter(([id]) => id !== ALL);

/** Returns one variant's values. It validates all variants, so that the author sees a missing value before a learner does. */
function valuesOf(block: Field, id: string): Values {
  const entries = new Map(block.entries().map(([name, field]) => [name, field.entries()]));
  const fieldsOf = (variant: string): [string, Field][] => [...(entries.get(ALL) ?? []), ...(entries.get(variant) ?? [])];
  const names = new Set([...entries.values()].flat().map(([name]) => name));
  for (const [variant, field] of variantsOf(block)) {
    const fields = Object.fromEntries(fieldsOf(variant));
    for (const name of names) field.need(fields, name);
  }
  return new Map(fieldsOf(id).map(([name, field]) => [name, { data: field.data(), line: field.place.line }]));
}

function filled(lines: readonly Line[], values: Values, file: string): Line[] {
  let replacements = 0;
  let letters = 0;
  const fill = ({ text, line }: Line): Line[] => {
    const found = PLACEHOLDER.exec(text);
    if (!found) return text.split('\n').map((each) => ({ text: each, line }));
    const [whole, quote, name = ''] = found;
    const value = values.get(name);
    if (!value) throw new LessonError({ file, line }, `no variant has a value "${name}"`);
    return [value.data].flat().flatMap((item) => {
      const written = typeof item === 'string' && !quote ? item : JSON.stringify(item ?? null);
      const next = text.slice(0, found.index) + written + text.slice(found.index + whole.length);
      letters += next.length;
      if (++replacements > REPLACEMENTS_MAX || letters > FILE_LENGTH_MAX)
        throw new LessonError({ file, line }, `"${name}" makes the lesson too long; does a value name itself?`);
      return fill({ text: next, line: value.line ?? line });
    });
  };
  return lines.flatMap(fill);
}

/** A parser for the expanded text. `lineOf` maps a line number in that text to the line number in the original file. */
type Read<T> = (text: string, lineOf?: (line: number) => number) => T;

const readLines = <T>(lines: readonly Line[], read: Read<T>): T =>
  read(lines.map(({ text }) => text).join('\n'), (line) => lines[line - 1]?.line ?? 1);

/** Parses the variant that a seed selects. Consecutive seeds cycle through all variants in a fixed, shuffled order. Throws LessonError. */
export function readVariant<T extends object>(text: string, file: string, seed: number, read: Read<T>): T & { readonly variant?: Variant } {
  const parts = split(text, file);
  if (!parts) return read(text);
  const ids = variantsOf(parts.block)
    .map(([id]) => id)
    .sort((one, other) => fnv1a(one) - fnv1a(other));
  const id = ids.at(seed % ids.length) ?? parts.block.fail('there is no variant in this block');
  const values = valuesOf(parts.block, id);
  const variant = { id, ids, values: Object.fromEntries([...values].map(([name, { data }]) => [name, data])) };
  return { ...readLines(filled(parts.lines, values, file), read), variant };
}

/** Parses a translation in the same variant as its lesson. Values that the translation omits, such as commands, come from the lesson. */
export function readTranslatedVariant<T>(text: string, file: string, variant: Variant | undefined, read: Read<T>): T {
  if (!variant) return read(text);
  const parts = split(text, file);
  if (!parts) throw new LessonError({ file, line: 1 }, 'the lesson has a block "variants", its translation has none');
  const fields = parts.block.fields(ALL, ...variant.ids);
  for (const id of variant.ids) parts.block.need(fields, id);
  const original = Object.entries(variant.values).map(([name, data]) => [name, { data }] as const);
  return readLines(filled(parts.lines, new Map([...original, ...valuesOf(parts.block, variant.id)]), file), read);
}

/** Keeps a JSON text as its numbers and the text around them, so that texts that differ only in their numbers share the rest. */

export interface FilledTemplate {
  /** The text before, between and after the numbers. */
  readonly parts: readonly string[];
  readonly numbers: readonly number[];
}

const NUMBER = /[:,[]\d+(?:\.\d+)?/g;

export function splitNumbers(text: string, earlier: FilledTemplate | undefined): FilledTemplate {
  const parts: string[] = [];
  const numbers: number[] = [];
  let end = 0;
  for (const { 0: match, index } of text.matchAll(NUMBER)) {
    const digits = match.slice(1);
    // Digits that wouldn't be formatted the same way again, such as `007`, remain text.
    if (String(Number(digits)) !== digits) continue;
    parts.push(text.slice(end, index + 1));
    numbers.push(Number(digits));
    end = index + match.length;
  }
  parts.push(text.slice(end));
  const isSame = earlier?.parts.length === parts.length && parts.every((part, at) => part === earlier.parts[at]);
  // The copy has none of the spare capacity of a list that has grown.
  return { parts: isSame ? earlier.parts : parts, numbers: numbers.slice() };
}

export const joinNumbers = ({ parts, numbers }: FilledTemplate): string =>
  parts.map((part, at) => part + String(numbers[at] ?? '')).join('');

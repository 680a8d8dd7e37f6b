/** The German catalogs, against the English ones. The types ensure that no text is missing, but not that a text uses its arguments. */
// @covers src/texts/catalogue.ts
import { expect, test } from 'vitest';
import { catalogue as de } from '../../../../src/texts/de/index.ts';
import { parseMessage, placeholdersIn } from '../../../../src/texts/message-format.ts';
import { deriveMessages } from '../../../../src/authoring/texts/derive-messages.ts';
import { englishCatalogs } from '../../../../src/authoring/texts/english-texts.ts';

const english = englishCatalogs();
/** English prints an unknown API verb as it is, and German always chooses a verb of its own. */
const EXCEPTIONS = ['trace.consequences.written'];

/** The arguments that a message prints. One that only selects a word's form depends on the language. */
function printedArguments(message: string): string[] {
  const printed = placeholdersIn(parseMessage(message)).filter(({ cases }) => cases.size === 0);
  return [...new Set(printed.map(({ argument }) => argument))].sort();
}

test.each(Object.entries(de))('the texts of %s print the same values as in English, and none is empty', (region, texts) => {
  const originals = new Map(deriveMessages(english[region], region));
  const messages = deriveMessages(texts, region);
  expect(messages).not.toEqual([]);
  for (const [key, message] of messages) {
    const original = originals.get(key);
    if (!original || message === undefined || EXCEPTIONS.includes(key)) continue;
    expect.soft(message, key).not.toBe('');
    expect.soft(printedArguments(message), key).toEqual(printedArguments(original));
  }
});

/** The English catalogs. */
import { expect, test } from 'vitest';
import { checkTexts, englishTexts } from '#authoring/texts';
import { catalogue as de } from '../../../../src/texts/de/index.ts';
import { labelKey } from '../../../../src/texts/overlay.ts';
import { deriveMessages } from '../../../../src/authoring/texts/derive-messages.ts';
import { englishByPath, englishCatalogs, englishLabels } from '../../../../src/authoring/texts/english-texts.ts';
import { writtenMessages } from '../../../../src/authoring/texts/written-messages.ts';

const english = englishTexts();
const catalogs = englishCatalogs();

test('every text has a key, and those that cannot be derived are in written-messages.ts', () => {
  const derived = Object.entries(catalogs).flatMap(([region, texts]) => deriveMessages(texts, region));
  const written = Object.keys(writtenMessages());
  const isBelow = (key: string, parent: string): boolean => `${key}.`.startsWith(`${parent}.`);
  expect(derived.filter(([key, message]) => message === undefined && !written.some((each) => isBelow(each, key)))).toEqual([]);
  expect(written.filter((each) => !derived.some(([key]) => isBelow(each, key)))).toEqual([]);
  expect(
    Object.keys(de).filter((region) => !(region in catalogs)),
    'the catalogs of labels',
  ).toEqual(['faultActions', 'panelTitles']);
  expect(checkTexts(english)).toEqual({ texts: englishByPath(), errors: [], warnings: [] });
  expect(englishLabels().filter((label) => english[labelKey(label)] !== label)).toEqual([]);
});

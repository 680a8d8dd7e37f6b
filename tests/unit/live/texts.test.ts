/** The language of live.js. */
import { expect, test } from 'vitest';
import { createTexts } from '../../../src/live/texts.ts';

const FRENCH = { language: 'fr', texts: { 'live.run': 'Exécuter' } };

test.each([
  [{}, 'de-AT', 'de', 'Ausführen', 'Stoppen'],
  [{}, 'fr', 'en', 'Run', 'Stop'],
  [FRENCH, 'fr-CA', 'fr', 'Exécuter', 'Stop'],
  [FRENCH, '', 'fr', 'Exécuter', 'Stop'],
  [FRENCH, 'en-US', 'en', 'Run', 'Stop'],
])('the course %j on a page in "%s" uses %s', (course, page, ...expected) => {
  const texts = createTexts(course, () => page);
  expect([texts.language(), texts.get('run'), texts.get('stop')]).toEqual(expected);
});

/** The catalogs that are bundled in all languages. */
// @covers src/texts/de/incident.ts
// @covers src/texts/de/scenario.ts
// @covers src/texts/de/scorm.ts
// @covers src/texts/de/site.ts
import { expect, test } from 'vitest';
import { inLanguage } from '../../../src/texts/bundled.ts';
import { INCIDENT_TEXTS } from '../../../src/texts/en/incident.ts';
import { SCENARIO_TEXTS } from '../../../src/texts/en/scenario.ts';
import { SCORM_TEXTS } from '../../../src/texts/en/scorm.ts';
import { SITE_TEXTS } from '../../../src/texts/en/site.ts';

test.each([
  ['de', 'Weiter'],
  ['DE-at', 'Weiter'],
  ['en-US', 'Next'],
  ['den', 'Next'],
  ['constructor', 'Next'],
  ['', 'Next'],
])('the tag "%s" selects "%s"', (tag, next) => {
  expect(inLanguage(SITE_TEXTS, tag).next).toBe(next);
});

test('each catalog finds its own translation', () => {
  expect(inLanguage(INCIDENT_TEXTS, 'de').timeline.passing).toBe('Wieder erfüllt: %1');
  expect(inLanguage(SCENARIO_TEXTS, 'de').startOver).toBe('Neu beginnen');
  expect(inLanguage(SCORM_TEXTS, 'de').reported(50, false)).toBe('Im Kurs gespeichert: 50 von 100 Punkten.');
});

/** A course's own language, laid over the page's texts. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { checkTexts } from '#authoring/texts';
import { activePages } from '../../../src/ui/features/course/handbook/pages.ts';
import { learnTexts } from '../../../src/texts/en/learn.ts';
import { panelTitles } from '../../../src/texts/en/panel-titles.ts';
import { switchLanguage } from '../../../src/texts/languages.ts';
import { createOverlay } from '../../../src/texts/overlay.ts';

test.for<[string, unknown[], string]>([
  ['{0, plural, one {# pod} few {# pody} other {# podów}}', [22], '22 pody'],
  ['{0, plural, =0 {nic} other {{0}}}', [[]], 'nic'],
  ['{1} po {0, seconds} s', [1_500, ['a', 'b']], 'a, b po 1,5 s'],
  ['{0.isOn, select, none {nie} other {tak}}', [{ isOn: false }], 'nie'],
  ["l'{0} #1 {.spec}", ['{0}$&'], "l'{0}$& #1 {.spec}"],
])('%s', ([text, args, expected]) => {
  const texts = createOverlay('pl', { 'a.b.title': text })({ b: (..._: unknown[]) => ({ title: 'Title', label: 'Label' }) }, 'a');
  expect(texts.b(...args)).toEqual({ title: expected, label: 'Label' });
});

test('the course’s language covers every kind of catalog, and falls back to English', async () => {
  vi.stubGlobal('document', { documentElement: {} });
  onTestFinished(() => switchLanguage('en').then(() => void vi.unstubAllGlobals()));
  const texts = { 'learn.step.of': 'Étape {0} sur {1}', 'handbookChapter.cluster.title': 'Le cluster', 'labels.faults': 'Pannes' };
  expect(checkTexts(texts).texts).toEqual(texts);
  const course = { language: 'fr', read: () => Promise.resolve({ 'texts.json': Buffer.from(JSON.stringify(texts)) }) };
  const shown = () => [learnTexts().step.of(1, 2), activePages()['cluster']?.title, panelTitles().faults, learnTexts().foot.back];
  await switchLanguage('fr', course);
  expect(shown()).toEqual(['Étape 1 sur 2', 'Le cluster', 'Pannes', 'Back']);
  await switchLanguage('en', course);
  expect(shown()).toEqual(['Step 1 of 2', 'The cluster', 'Faults', 'Back']);
  await switchLanguage('de', { ...course, language: 'de' });
  expect(shown()).toEqual(['Étape 1 sur 2', 'Le cluster', 'Pannes', 'Zurück']);
  expect(panelTitles().requests).toBe('Anfragen');
});

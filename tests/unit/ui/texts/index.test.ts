/** A course's file of interface texts: the list for translators, its check, and the overlay. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { checkTexts, englishTexts } from '#ui/texts';
import { activePages } from '../../../../src/ui/features/course/handbook/pages.ts';
import { counted } from '../../../../src/ui/i18n/counted.ts';
import { de } from '../../../../src/ui/i18n/de/index.ts';
import { learnTexts } from '../../../../src/ui/i18n/en/learn.ts';
import { inActiveLanguage, switchLanguage } from '../../../../src/ui/i18n/languages.ts';
import { messageFormatter, parseMessage } from '../../../../src/ui/i18n/message-format.ts';
import { createOverlay, labelKey } from '../../../../src/ui/i18n/overlay.ts';
import { PANEL_TITLES } from '../../../../src/ui/i18n/panel-titles.ts';
import { deriveMessages } from '../../../../src/ui/texts/derive-messages.ts';
import { englishByPath, englishCatalogs, englishLabels, keyOf } from '../../../../src/ui/texts/english-texts.ts';
import { writtenMessages } from '../../../../src/ui/texts/written-messages.ts';

const english = englishTexts();
const catalogs = englishCatalogs();
const lookUp = (key: string): unknown => key.split('.').reduce<unknown>((parent, name) => Reflect.get(Object(parent), name), catalogs);

test('every text has a key, and those that cannot be derived are in written-messages.ts', () => {
  const derived = Object.entries(catalogs).flatMap(([region, texts]) => deriveMessages(texts, region));
  const written = Object.keys(writtenMessages());
  const isBelow = (key: string, parent: string): boolean => `${key}.`.startsWith(`${parent}.`);
  expect(derived.filter(([key, message]) => message === undefined && !written.some((each) => isBelow(each, key)))).toEqual([]);
  expect(written.filter((each) => !derived.some(([key]) => isBelow(each, key)))).toEqual([]);
  expect(Object.keys(de).filter((region) => !(region in catalogs))).toEqual([]);
  expect(checkTexts(english)).toEqual({ texts: englishByPath(), errors: [], warnings: [] });
  expect(englishLabels().filter((label) => english[labelKey(label)] !== label)).toEqual([]);
});

test('a derived plural says what its function says', () => {
  const format = messageFormatter('en');
  const written = writtenMessages();
  const keys = Object.keys(english).filter(
    (key) => english[key]!.includes(', plural,') && !english[key]!.includes(', select,') && !(key in written),
  );
  expect(keys.length).toBeGreaterThan(50);
  for (const key of keys) {
    const text = lookUp(key);
    if (typeof text !== 'function') continue;
    for (const first of [0, 1, 2, 3]) {
      const args = Array.from({ length: text.length }, (_, at) => [0, 1, 2, 21][(first + at) % 4]);
      expect.soft(format(parseMessage(english[key]!), args), key).toBe(text(...args));
    }
  }
});

test('a derived message keeps each placeholder in its place', () => {
  const text = (a: number, b: number, more: string) => `1 of ${counted(a, 'a', 'as')}, ${counted(b, 'b', 'bs')}${more && `: ${more}`}`;
  const message = '1 of {0} {0, plural, one {a} other {as}}, {1} {1, plural, one {b} other {bs}}{2, select, none {} other {: {2}}}';
  expect(deriveMessages(text, 'key')).toEqual([['key', message]]);
});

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

test('all problems of a file are reported', () => {
  const { texts, errors, warnings } = checkTexts({
    constructor: 'x',
    'learn.transfer': '',
    'learn.step.of': '{0} sur {2} {total}',
    'learn.foot.checksLeft': '{0, plural, one {x}}',
    'learn.foot.commandsLeft': '{0, plural, other {x',
    'live.fillIn': '{0, number}',
  });
  expect(errors.join('\n')).toMatch(/^.*"other".*\n.*closing brace$/);
  expect(warnings.join('\n')).toMatch(/^.*no such key.*\n.*no placeholder \{2\}.*\{total\}.*\{1\} is missing.*\n.*only plain.*$/);
  expect(texts).toEqual({});
});

test('a text in a list follows its English wording, and not its position', () => {
  const stages = 'controlPlaneScenes.access.stages';
  const [moved, removed] = [keyOf(`${stages}.3`, 'Authentication'), keyOf(`${stages}.1`, 'An earlier stage')];
  const { texts, warnings } = checkTexts({ [moved]: 'Authentification', [removed]: 'x', [`${stages}.2`]: 'x' });
  expect(texts).toEqual({ [`${stages}.0`]: 'Authentification' });
  expect(warnings).toHaveLength(2);
});

test('the course’s language covers every kind of catalog, and falls back to English', async () => {
  vi.stubGlobal('document', { documentElement: {} });
  onTestFinished(() => switchLanguage('en').then(() => void vi.unstubAllGlobals()));
  const texts = { 'learn.step.of': 'Étape {0} sur {1}', 'handbookChapter.cluster.title': 'Le cluster', 'labels.faults': 'Pannes' };
  expect(checkTexts(texts).texts).toEqual(texts);
  const course = { language: 'fr', read: () => Promise.resolve({ 'texts.json': Buffer.from(JSON.stringify(texts)) }) };
  const shown = () => [
    learnTexts().step.of(1, 2),
    activePages()['cluster']?.title,
    inActiveLanguage<string>(PANEL_TITLES.faults),
    learnTexts().foot.back,
  ];
  await switchLanguage('fr', course);
  expect(shown()).toEqual(['Étape 1 sur 2', 'Le cluster', 'Pannes', 'Back']);
  await switchLanguage('en', course);
  expect(shown()).toEqual(['Step 1 of 2', 'The cluster', 'Faults', 'Back']);
  await switchLanguage('de', { ...course, language: 'de' });
  expect(shown()).toEqual(['Étape 1 sur 2', 'Le cluster', 'Pannes', 'Zurück']);
  expect(inActiveLanguage({ en: ['Faults', 'Requests'], de: ['Störungen', 'Anfragen'] })).toEqual(['Pannes', 'Anfragen']);
});

/** A course's file of interface texts: the list for translators, and its check. */
// @covers src/texts/counted.ts
import { expect, test } from 'vitest';
import { checkTexts, englishTexts } from '#authoring/texts';
import { counted } from '../../../../src/texts/counted.ts';
import { messageFormatter, parseMessage } from '../../../../src/texts/message-format.ts';
import { deriveMessages } from '../../../../src/authoring/texts/derive-messages.ts';
import { englishCatalogs, keyOf } from '../../../../src/authoring/texts/english-texts.ts';
import { writtenMessages } from '../../../../src/authoring/texts/written-messages.ts';

const english = englishTexts();
const catalogs = englishCatalogs();
const lookUp = (key: string): unknown => key.split('.').reduce<unknown>((parent, name) => Reflect.get(Object(parent), name), catalogs);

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
  expect(warnings.join('\n')).toMatch(/^.*no such key.*\n.*no placeholder \{total\}.*\{2\}.*\{1\} is missing.*\n.*only plain.*$/);
  expect(texts).toEqual({});
});

test('a text in a list follows its English wording, and not its position', () => {
  const stages = 'controlPlaneScenes.access.stages';
  const [moved, removed] = [keyOf(`${stages}.3`, 'Authentication'), keyOf(`${stages}.1`, 'An earlier stage')];
  const { texts, warnings } = checkTexts({ [moved]: 'Authentification', [removed]: 'x', [`${stages}.2`]: 'x' });
  expect(texts).toEqual({ [`${stages}.0`]: 'Authentification' });
  expect(warnings).toHaveLength(2);
});

test('the keys of an earlier release only cause warnings, and the other texts still apply', () => {
  const { texts, errors, warnings } = checkTexts({
    'help.begin': 'Essayez',
    'help.differences.notLoaded': 'Échec : {0}',
    'help.title': 'Aide',
  });
  expect({ texts, errors }).toEqual({ texts: { 'help.title': 'Aide' }, errors: [] });
  expect(warnings.map(([key]) => key)).toEqual(['help.begin', 'help.differences.notLoaded']);
});

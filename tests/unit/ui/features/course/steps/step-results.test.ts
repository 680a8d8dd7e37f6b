import { expect, test } from 'vitest';
import { readLesson } from '#lessons';
import { checklistOf, markedSpots, rowResults } from '../../../../../../src/ui/features/course/steps/step-results.ts';

const ROWS = 'rows: { worker-1: { says: One, truth: down }, worker-2: { says: Two, truth: up } }';
const guessOf = (fields: string) =>
  readLesson(`---\nid: a\ntitle: A\n---\n## A\n\nText.\n\n\`\`\`guess\n${fields}\n\`\`\`\n`, 'a.md').steps[0]!.guess;
const checklist = checklistOf(guessOf(`checklist: true\nchoices: { down: Outage, up: Survived }\n${ROWS}`))!;

test('only a guess that says so is a checklist, and it needs rows and two choices', () => {
  expect(checklistOf(guessOf(`choices: { down: Outage, up: Survived }\n${ROWS}`))).toBeUndefined();
  expect(() => guessOf(`checklist: true\nchoices: { down: A, up: B, slow: C }\n${ROWS}`)).toThrow('a checklist has `rows`, two `choices`');
  expect(() => guessOf('checklist: true\nchoices: { down: A, up: B }\ntruth: up')).toThrow('a checklist has `rows`');
});

test('the machines that got the first choice are marked', () => {
  expect(markedSpots(checklist, ['up', 'down'], 'Mine')).toEqual([
    { target: 'worker-1' },
    { target: 'worker-2', emphasis: 'acting', note: 'Mine' },
  ]);
  expect(markedSpots(checklist, undefined, 'Mine')).toEqual([{ target: 'worker-1' }, { target: 'worker-2' }]);
});

test('a row has a result once its truth is known', () => {
  expect(rowResults(checklist, (_, row) => [undefined, 'up'][row])).toEqual([{ machine: 'worker-2', text: 'Survived', isBad: false }]);
  expect(rowResults(checklist, (_, row) => ['down', ''][row])).toEqual([{ machine: 'worker-1', text: 'Outage', isBad: true }]);
});

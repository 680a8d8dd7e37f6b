import { expect, test } from 'vitest';
import { hidesVisitors, needsTerminal, stepScene } from '../../../../../../src/ui/features/course/steps/step-scene.ts';
import { fence, read } from '../../../../lessons/engine/file/fixtures.ts';

test('visitors are hidden before their first step, and where a step says so', () => {
  const guess = fence('guess', 'truth: yes');
  const lesson = read(
    `## A\n## B${fence('scene', 'visitors: web\navailability: hidden')}## C${fence('scene', 'availability: after-guess')}${guess}## D${guess}`,
  );
  const hidden = (isAsking: boolean): boolean[] => [0, 1, 2, 3, 4].map((at) => hidesVisitors(lesson, at, isAsking));
  expect(hidden(true)).toEqual([true, true, true, false, false]);
  expect(hidden(false)).toEqual([true, true, false, false, false]);
  expect(hidesVisitors(read('## A'), 0, true)).toBe(false);
});

test.each([
  ['a step with only text', 'Read.', undefined, 'scene'],
  ['a step with commands', fence('sh', 'ls'), undefined, 'terminal'],
  ['a step about output', fence('scene', 'show: output'), 'cluster', 'terminal'],
  ['a step with a scene and commands', fence('scene', 'show: etcd') + fence('sh', 'ls'), 'etcd', 'scene'],
  ['a step that chooses', fence('scene', 'show: node\nlarge: terminal'), 'node', 'terminal'],
])('%s gets its scene and its large pane', (_, body, show, large) => {
  expect(stepScene(read(`## A\n\n${body}`), 0)).toEqual({ show, large });
});

test.each([
  ['only text', 'Read.', false],
  ['only a scene', fence('scene', 'show: etcd'), false],
  ['commands beside a scene', fence('scene', 'show: etcd') + fence('sh', 'ls'), true],
  ['output to read', fence('scene', 'show: output'), true],
  ['a large terminal', fence('scene', 'show: node\nlarge: terminal'), true],
  ['a solution to type', fence('checks', 'a: { says: A, when: "true" }') + fence('solution', '- ls'), true],
])('whether a step with %s opens the terminal', (_, body, isNeeded) => {
  expect(needsTerminal(read(`## A\n\n${body}`), 0)).toBe(isNeeded);
});

test('the commands of the introduction open the terminal only in the first step', () => {
  const lesson = read(`Try this.${fence('sh', 'ls')}## A\n\nRead.\n\n## B\n\nRead.`);
  expect([0, 1, 2].map((at) => needsTerminal(lesson, at))).toEqual([true, false, false]);
});

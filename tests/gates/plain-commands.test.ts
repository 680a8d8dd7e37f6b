/** The lessons teach the commands that administrators type. Marks point at what matters, so filters are rare. */
import { allSteps, commandsIn, lessonOf, type Template } from '#lessons';
import { expect, test } from 'vitest';
import { PATH } from '../../src/lessons/content/path.ts';

const FILTER =
  /(?<![\w./=-])(?:e?grep|sed|awk|head|tail|cut|sort|uniq|wc|tr|jq|yq|column)(?![\w./=:-])|custom-columns|jsonpath|go-template/;
const CONTRIVED = /\bawk\b|\bgrep(?: -\S+)* -[a-zA-Z]*o|\| *column\b/;

const textOf = (template: Template) => template.map((part) => (typeof part === 'string' ? part : 'x')).join('');
const steps = (await Promise.all(PATH.map(async (id) => allSteps((await lessonOf(id))!)))).flat();
const commands = steps
  .flatMap(({ text, hints, why }) => commandsIn([...text, ...hints.flatMap((hint) => hint.text), ...why]))
  .map(({ text }) => textOf(text));

test('at most a tenth of the commands filter their output', () => {
  const filtered = commands.filter((line) => FILTER.test(line));
  expect(filtered.length, filtered.join('\n')).toBeLessThanOrEqual(commands.length / 10);
});

test('no command or answer key uses awk, grep -o or column', () => {
  const keys = steps.flatMap(({ solutions }) => solutions[0] ?? []).flatMap((play) => (play.do === 'run' ? textOf(play.line) : []));
  expect([...commands, ...keys].filter((line) => CONTRIVED.test(line))).toEqual([]);
});

test('the patterns tell a filter from a flag', () => {
  const lines = ['kubectl logs web --tail=3', 'kubectl get pods --sort-by=.x', 'ls | grep a', 'ls | grep -m1 -oE a'];
  expect(lines.map((line) => Number(FILTER.test(line)) + Number(CONTRIVED.test(line)))).toEqual([0, 0, 1, 2]);
});

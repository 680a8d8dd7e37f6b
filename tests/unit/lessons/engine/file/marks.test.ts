/** The fields for reading output: `marks` with their translation, `large` and `hides-rest`. */
import { commandsIn, findMark, lineText, marksOf, readLesson, translateLesson, type Lesson } from '#lessons';
import { expect, it } from 'vitest';

const fence = (name: string, text: string): string => `\n~~~${name}\n${text}\n~~~\n`;
const read = (body: string): Lesson => readLesson(`---\nid: one\ntitle: One\nminutes: 5\n---\n## A\n\nText\n${body}`, 'one.md');
const command = (output: string): string => fence('sh', 'ls') + fence('output', output);
const marksIn = ({ steps }: Lesson) => marksOf(commandsIn(steps[0]!.text)[0]!.output);
const LINES = ['cpu: 2 (a.b)', 'Requests: cpu', 'cpu: 1 (axb)'];

it.each([
  ['mark: cpu', ['0 cpu']],
  ['mark: cpu, every: true', ['0 cpu', '1 cpu', '2 cpu']],
  ['mark: (a.b), every: true', ['0 (a.b)']],
  ["pattern: 'cpu: (\\d)'", ['0 2']],
  ["pattern: '(none)|axb'", ['2 axb']],
  ['mark: cpu, below: Requests', ['2 cpu']],
  ['mark: cpu, below: Limits', []],
  ["pattern: '{{ etcd.leader }}', every: true", ['0 a.b']],
])('finds the words of { %s }', (fields, expected) => {
  const [mark] = marksIn(read(command(`marks: [{ ${fields}, says: Look. }]`)));
  const found = findMark(mark!, LINES, ([part]) => (typeof part === 'string' ? part : 'a.b'));
  expect(found.map(({ line, start, end }) => `${line} ${LINES[line]!.slice(start, end)}`)).toEqual(expected);
});

it('reads the short form as one mark on every line, with a plain label', () => {
  expect(marksIn(read(command('mark: cpu\nsays: a *b*')))).toMatchObject([{ isOnEveryLine: true, says: [{ text: ['a *b*'] }] }]);
});

it.each([
  [command('marks: [{ says: Look. }]'), 'needs "mark" or "pattern"'],
  [command('marks: [{ mark: a }]'), 'says'],
  [command('marks: [{ mark: a, pattern: b, says: Look. }]'), 'either'],
  [command('marks: [{ pattern: "(", says: Look. }]'), 'valid pattern'],
  [fence('scene', 'large: map'), 'terminal'],
  [fence('guess', 'truth: a\nhides-rest: maybe'), 'true'],
])('refuses %j', (body, reason) => expect(() => read(body)).toThrow(reason));

it('translates the sentences, and keeps the searches, the layout and the hidden rest', () => {
  const marks = command('marks: [{ mark: a, says: One. }, { mark: b, below: c, says: Two. }]');
  const lesson = read(fence('scene', 'large: terminal') + fence('guess', 'ask: What?\ntruth: a\nhides-rest: true') + marks);
  const translate = (sentences: string): Lesson =>
    translateLesson(
      lesson,
      `---\ntitle: Eins\n---\n## A\n\nText\n${fence('guess', 'ask: Was?')}${command(`marks: ${sentences}`)}`,
      'de.md',
    );
  const german = translate('[Eins., "**Zwei**."]');
  expect(marksIn(german).map(({ text, below, says }) => [text[0], below, lineText(says)])).toEqual([
    ['a', undefined, 'Eins.'],
    ['b', 'c', 'Zwei.'],
  ]);
  expect(german.steps[0]).toMatchObject({ scene: { large: 'terminal' }, guess: { hidesRest: true } });
  expect(() => translate('[Eins.]')).toThrow('the command has 2 marks, its translation 1');
});

// @covers src/lessons/content/figures/library.ts
import { expect, it } from 'vitest';
import { builtInFigure, FIGURE_NAMES, figureHeadOf, lineText, problemText, readFigure } from '#lessons';

const fence = (name: string, text: string) => `\`\`\`${name}\n${text}\n\`\`\`\n`;
const ACT = fence('act', 'says: Go\ndo: [date]');
const figure = ({ question = 'Why?', blocks = ACT, answer = '### Why\n\nSo.' } = {}) =>
  `---\ntitle: A\n---\n\n${question}\n\n${blocks}\n${answer}\n`;

it('reads what a figure shows before a click', () => {
  const head = figureHeadOf(readFigure(figure({ blocks: ACT + fence('scene', 'parts: [etcd, worker/kubelet]\ndetails: quorum') }), 'a.md'));
  expect(head).toMatchObject({ title: 'A', parts: ['etcd', 'worker/kubelet'], details: ['quorum'] });
  expect([lineText(head.question), lineText(head.button)]).toEqual(['Why?', 'Go']);
});

it.each([
  [{ blocks: '' }, 'needs an "act" block'],
  [{ blocks: fence('scene', 'parts: [etcd]') }, 'needs an "act" block'],
  [{ answer: '' }, 'exactly one paragraph as its answer'],
  [{ question: 'One.\n\nTwo.' }, 'exactly one paragraph as its question'],
  [{ question: fence('sh', 'date') }, 'exactly one paragraph as its question'],
  [{ question: 'A [link](https://example.org)' }, 'only text, **bold** and `code`'],
  [{ question: 'Is it {{ etcd.leader }}?' }, "can't have values"],
  [{ blocks: ACT + fence('guess', 'ask: Who?\ntruth: me') }, 'line 12: a figure can\'t have a "guess" block'],
  [{ blocks: ACT + fence('scene', 'show: node') }, 'shows the scene "cluster"'],
  [{ blocks: ACT + fence('scene', 'visitors: web') }, 'can\'t have "visitors"'],
  [{ blocks: ACT + fence('scene', 'replay: request') }, 'only "beats" or "election"'],
  [{ blocks: fence('act', 'says: Go\ndo: [{ drill: [power-off] }]') }, 'the action "drill"'],
  [{ answer: '### Hint: Help\n\nNo.\n\n### Why\n\nSo.' }, "can't have hints"],
])('refuses %j', (parts, message) => {
  expect(() => readFigure(figure(parts), 'a.md')).toThrow(message);
});

it('warns about a sentence that a phone has to scroll', () => {
  const warningsAt = (length: number) => readFigure(figure({ question: 'x'.repeat(length) }), 'a.md').warnings.map(problemText);
  expect(warningsAt(200)).toEqual([]);
  expect(warningsAt(201)).toEqual([expect.stringContaining('question has over 200 characters')]);
});

it("warns about a label that doesn't fit a phone", () => {
  const { warnings } = readFigure(figure({ blocks: ACT.replace('Go', 'x'.repeat(41)) }), 'a.md');
  expect(warnings.map(problemText)).toEqual([expect.stringContaining('label has over 40 characters')]);
});

it.each(FIGURE_NAMES)('%s has no warnings, and is translated', (name) => {
  const [english, german] = [builtInFigure(name)!, builtInFigure(name, 'de')!];
  expect([...english.warnings, ...german.warnings]).toEqual([]);
  expect(figureHeadOf(german).question).not.toEqual(figureHeadOf(english).question);
});

it('gives both topologies the same fault', () => {
  const playsOf = (name: string) => builtInFigure(name)!.steps[0]!.act!.plays;
  expect(playsOf('external')).toEqual(playsOf('stacked'));
});

/** The quizzes' questions, and what is saved and reported of the answers. */
// @covers src/texts/de/quiz-questions.ts
// @covers src/texts/en/quiz-questions.ts
import { describe, expect, test } from 'vitest';
import { lessonHeads, resultsText } from '#lessons';
import { translation as german } from '../../../../../../src/texts/de/quiz-questions.ts';
import { english } from '../../../../../../src/texts/en/quiz-questions.ts';
import { QUESTIONS } from '../../../../../../src/ui/features/course/quiz/questions.ts';
import { FakeDevice } from '../../../../../lessons/fake-device.ts';

const all = Object.values(QUESTIONS).flat();

test('every question is asked once, and is taught by a core lesson of its part', async () => {
  const heads = await lessonHeads();
  expect(all.map(({ id }) => id).sort()).toEqual(Object.keys(english).sort());
  for (const [part, questions] of Object.entries(QUESTIONS)) {
    expect([6, 7, 8]).toContain(questions.length);
    const core = heads.filter((head) => head.part === part && head.core).map(({ id }) => id);
    expect(questions.filter(({ lesson }) => !core.includes(lesson))).toEqual([]);
  }
});

describe.for([
  ['English', english],
  ['German', german],
] as const)('in %s', ([, texts]) => {
  type Choices = readonly (readonly [id: string, text: string])[];
  const byLength = (choices: Choices): Choices => [...choices].sort(([, a], [, b]) => a.length - b.length);

  test.for<[string, (choices: Choices) => Choices[number] | undefined]>([
    ['the longest choice', (choices) => byLength(choices).at(-1)],
    ['the shortest choice', (choices) => byLength(choices)[0]],
    ...[0, 1, 2, 3].map((at): [string, (choices: Choices) => Choices[number] | undefined] => [
      `choice ${at + 1}`,
      (choices) => choices[at],
    ]),
  ])('always picking %s gets less than half of each quiz right', ([, pick]) => {
    for (const [part, questions] of Object.entries(QUESTIONS)) {
      const right = questions.filter(({ id, answer }) => pick(Object.entries(texts[id].choices))?.[0] === answer);
      expect(right.length, part).toBeLessThan(questions.length / 2);
    }
  });
});

describe('quiz results', () => {
  const [wrong, right] = [
    { choice: 'cni', isRight: false },
    { choice: 'cri', isRight: true },
  ];

  test('keep the first answers and the best score, across tabs and reloads, and go into the result file', () => {
    const device = new FakeDevice();
    const [one, other] = [device.progress(), device.progress()];
    one.update('quizzes', 'nodes', () => ({ first: { a: wrong }, best: { right: 3, questions: 7 } }));
    other.update('quizzes', 'nodes', () => ({ first: { a: right, b: right }, best: { right: 6, questions: 7 } }));
    one.update('quizzes', 'nodes', () => ({ first: { b: wrong }, best: { right: 4, questions: 7 } }));
    one.update('quizzes', 'availability', () => ({ first: { c: right } }));
    expect(JSON.parse(resultsText({ name: 'Ada' }, device.progress().all, [])).quizzes).toEqual([
      {
        id: 'nodes',
        firstRight: 1,
        best: { right: 6, questions: 7 },
        firstAnswers: [
          { question: 'a', said: 'cni', right: false },
          { question: 'b', said: 'cri', right: true },
        ],
      },
      { id: 'availability', firstRight: 1, best: null, firstAnswers: [{ question: 'c', said: 'cri', right: true }] },
    ]);
  });
});

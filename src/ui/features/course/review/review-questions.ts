/** Finds the questions of the learner's review cards, in the page's language. */
import { questionTexts, type Course, type QuestionTexts } from '#lessons';
import { QUESTIONS } from '../quiz/questions.ts';
import { textsOf } from '../quiz/quiz-run.svelte.ts';

export interface ReviewItem extends QuestionTexts {
  readonly key: string;
  readonly dueMs: number;
}

async function quizQuestion(course: Course, id: string): Promise<QuestionTexts | undefined> {
  const question = Object.values(QUESTIONS)
    .flat()
    .find((each) => each.id === id);
  if (!question) return undefined;
  const { ask, choices, why } = textsOf(question);
  const { [question.answer]: right = '', ...wrong } = choices;
  const lesson = (await course.heads()).find((head) => head.id === question.lesson)?.title ?? '';
  return { ask, right, wrong: Object.values(wrong), why, lesson };
}

async function predictionQuestion(course: Course, id: string, step: number): Promise<QuestionTexts | undefined> {
  if (!(await course.heads()).some((head) => head.id === id)) return undefined;
  const { steps, title } = await course.lesson(id);
  const review = steps[step - 1]?.review;
  return review && questionTexts(review, title);
}

/** Returns at most `limit` questions, the longest overdue first. It skips cards whose question isn't in this version of the lab. */
export async function reviewItems(course: Course, limit: number): Promise<ReviewItem[]> {
  const items: ReviewItem[] = [];
  for (const [key, { dueMs, question: own }] of [...course.review.cards].sort(([, one], [, other]) => one.dueMs - other.dueMs)) {
    if (items.length === limit) break;
    const [kind, id = '', step] = key.split('/');
    const question = own ?? (await (kind === 'quiz' ? quizQuestion(course, id) : predictionQuestion(course, id, Number(step))));
    if (question) items.push({ ...question, key, dueMs });
  }
  return items;
}

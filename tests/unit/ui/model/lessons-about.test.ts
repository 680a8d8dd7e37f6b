/** What the page knows of the lessons without fetching them. */
import { expect, test } from 'vitest';
import { lessonHeads } from '#lessons';
import { FIRST_LESSON, LESSONS_ABOUT } from '../../../../src/ui/model/lessons-about.ts';

const heads = await lessonHeads();
const AGENTS: Readonly<Record<string, string>> = { 'control-plane': 'kube-apiserver', worker: 'kubelet' };

test('a newcomer begins with the first lesson of the path', () => expect(FIRST_LESSON).toBe(heads[0]?.id));

test.each(Object.entries(LESSONS_ABOUT))('the panel of %s leads to a lesson about it', (thing, id) => {
  expect(heads.find((head) => head.id === id)?.about).toContain(AGENTS[thing] ?? thing);
});

import { expect, it } from 'vitest';
import { readLesson, readTask } from '#lessons';
import { fingerprintOf, matchesFingerprint } from '../../../../../src/lessons/engine/attempts/fingerprint.ts';

const read = (text: string) => readLesson(text, 'week/one.md');
const fence = (name: string, text: string): string => `~~~${name}\n${text}\n~~~\n`;
const HEAD = '---\nid: one\ntitle: One\nminutes: 5\n---\n';
const CHECKED = fence('checks', 'a: { says: A, when: "true" }') + fence('solution', '- ls');
const TASK = `---\nid: one\nkind: task\ntitle: One\nminutes: 5\ndomain: storage\n---\n## Task\n${fence('sh', 'ls')}${CHECKED}`;

it('keeps the attempts that were stored with a hash of the whole file', () => {
  const text = `${HEAD}## A\n[a](#nope)  \nb\n\n2. c\n\n| a |\n| -: |\n\n${fence('console', 'ls -l')}${fence('sh', 'ls <a>')}${CHECKED}`;
  expect(matchesFingerprint({ ...readLesson(text, 'a.md'), id: 'a.md' }, 2165096750)).toBe(true);
  expect(matchesFingerprint({ ...readTask(TASK, 'a.md'), id: 'a.md' }, 4097840782)).toBe(true);
  expect(read(text).hasLaterSyntax).toBeUndefined();
  expect(read(text + fence('', 'kubectl get pod {{ a }}')).hasLaterSyntax).toBe(true);
});

it.each([fence('sh', '$ ls'), '&copy;', '- > [!TIP]', 'https://a.b/?a&amp;b', '::: tip'])(
  'keeps such an attempt although %j is parsed differently',
  (text) => {
    const own = (more: string) => ({ ...readTask(TASK + more, 'a.md'), id: 'a.md' });
    expect([matchesFingerprint(own(text), 1), matchesFingerprint(own('a &amp; b'), 1)]).toEqual([true, false]);
    expect(matchesFingerprint({ ...own(text), checks: [] }, fingerprintOf(own(text)))).toBe(false);
  },
);

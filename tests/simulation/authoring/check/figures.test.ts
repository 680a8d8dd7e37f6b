/** `tabernetes check` on a course with figures. */
// @covers src/authoring/check/lessons/figure-button.ts
import { expect, test } from 'vitest';
import { FIGURE } from '../../../unit/authoring/course-folder.ts';
import { check, fence } from './check-course.ts';

const PAGE = '# Notes\n\n<tabernetes-lab figure="mine.md">\n';

test('a sound figure passes, and a lesson that is put beside the lab later fails nothing', async () => {
  const { exitCode, output, verdicts } = await check(
    { 'a.md': `${PAGE}<tabernetes-lab lesson="later.md">`, 'mine.md': FIGURE },
    '--strict',
  );
  expect(output).toMatch(/Checked 1 figure .* 0 errors, .* 0 warnings, 1 skipped/);
  expect(verdicts).toEqual(['mine.md: all commands ran']);
  expect(exitCode).toBe(0);
});

test.each([
  [
    'only its solution passes its checks',
    FIGURE.replace('configmap note', 'configmap other').replace(
      '\n### Why',
      `${fence('solution', '- kubectl create configmap note')}\n### Why`,
    ),
    /^saved: ⇒ error: 60 s after the button, checks are still open: saved/,
  ],
  ['its command fails', FIGURE.replace('create', 'creat'), /^- kubectl creat configmap note ⇒ error/],
  ['its answer lacks a value', FIGURE.replace('etcd.running', 'pods[99].metadata.name'), /^### Why ⇒ error: .* which has … member/],
])('a figure fails if %s', async (_, figure, finding) => {
  const { exitCode, findings, verdicts } = await check({ 'a.md': PAGE, 'mine.md': figure });
  expect([exitCode, findings]).toEqual([1, [expect.stringMatching(finding)]]);
  expect(verdicts).toEqual([expect.stringMatching(/^mine\.md: stopped at line \d+: /)]);
});

test("a tag's mistake is an error, and a page with only built-in figures passes", async () => {
  const wrong = await check({ 'a.md': 'Text\n\n<tabernetes-lab figure="rafts">' });
  expect([wrong.exitCode, wrong.findings]).toEqual([1, [expect.stringContaining('"rafts"> ⇒ error: there is no figure')]]);
  expect((await check({ 'a.md': '<tabernetes-lab figure="raft">' }, '--strict')).exitCode).toBe(0);
});

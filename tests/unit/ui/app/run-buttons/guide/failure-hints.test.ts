import { expect, test } from 'vitest';
import { INTERNALS } from '#lab/internals-key';
import { hintFor } from '../../../../../../src/ui/app/run-buttons/guide/failure-hints.ts';
import type { Views } from '../../../../../../src/ui/state/context.ts';

const pods = [{ name: 'web-7c5ddbdf54-2m9zx', deletionTimestamp: 'now' }, { name: 'web-7c5ddbdf54-8kq2w' }].map((each) => ({
  metadata: { ...each, generateName: 'web-7c5ddbdf54-' },
}));
const files = ['./guestbook/app.yaml', './day 2/app.yaml', './day1/app.yaml', './guestbook/web.yaml', './day1/one.yaml'];
const run = async (line: string) => ({ stdout: files.filter((file) => line.includes(file.split('/').at(-1)!)).join('\n') });
const lab = { run, [INTERNALS]: { sampleFolders: async () => ['/home/student/guestbook'] } };
const views = { lab: { pods: { all: pods }, lab }, workbench: {} } as unknown as Views;

test.each([
  [
    'kubectl logs web-6b474476c4-4qk96',
    'Error from server (NotFound): pods "web-6b474476c4-4qk96" not found',
    'There’s no pod named web-6b474476c4-4qk96.',
    ['kubectl logs web-7c5ddbdf54-8kq2w'],
  ],
  [
    'kubectl apply -f app.yaml',
    'error: the path "app.yaml" does not exist',
    'app.yaml is in several other folders: ~/day 2, ~/day1.',
    undefined,
  ],
  ['cat one.yaml', 'cat: one.yaml: No such file or directory', 'one.yaml is in ~/day1,', ['cd ~/day1', 'cat one.yaml']],
  ['kubectl apply -f db.yaml', 'error: the path "db.yaml" does not exist', 'There’s no file named db.yaml.', undefined],
  ['kubectl apply -f web.yaml', 'error: the path "web.yaml" does not exist', 'There’s no file named web.yaml.', undefined],
])('"%s" gets a hint after it has failed', async (line, output, message, commands) => {
  const hint = await hintFor(views, { line, output, written: output, isRunning: false, exitCode: 1 });
  expect(hint?.message()).toContain(message);
  expect(hint?.action?.commands).toEqual(commands);
});

test.each([
  ['day 2', ['cd ~/day\\ 2', 'kubectl apply -f app.yaml']],
  ['day3', undefined],
  ['', undefined],
])('of several folders with a file, a page in %j is offered only its own', async (folder, commands) => {
  const output = 'error: the path "app.yaml" does not exist';
  const command = { line: 'kubectl apply -f app.yaml', output, written: output, isRunning: false, exitCode: 1 };
  expect((await hintFor(views, command, { path: 'page.md', folder, files: [] }))?.action?.commands).toEqual(commands);
});

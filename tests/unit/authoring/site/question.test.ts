/** What `tabernetes build` asks about the files that nothing chose, and what it says without a terminal. */
// @covers src/authoring/settings/write-answers.ts
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { askWhatToPublish, readCourse } from '#authoring';
import { withAnswers } from '../../../../src/authoring/settings/write-answers.ts';
import { tabernetes } from '../../command/tabernetes.ts';
import { folderWith, KUBECONFIG, writeFiles } from '../course-folder.ts';

const FILES = {
  'README.md': '',
  '1.10': '',
  'a: [b].md': '![](a.png)',
  'a.png': '',
  'grades.md': '',
  'draft.md': '---\ndraft: true\n---\n[a](later.yaml)',
  'later.yaml': '',
  config: KUBECONFIG,
  'prod.env': '',
};
const read = (folder: string) => readCourse(folder, { purpose: 'build', pages: true });
const ask = async (folder: string, replies: string) =>
  askWhatToPublish(await read(folder), false, Readable.from([replies]), new PassThrough());

test('it asks until it understands, and only once', async () => {
  const folder = folderWith({ ...FILES, 'course.yaml': 'title: A # mine\r\n' });
  await expect(ask(folder, '\ny\n4\n2-1\n')).rejects.toThrow('Nothing was written');
  await ask(folder, '0\n1, 2\n');
  expect(readFileSync(join(folder, 'course.yaml'), 'utf8')).toBe(
    'title: A # mine\r\npublish:\r\n  "1.10": true\r\n  "a: [b].md": true\r\n  grades.md: false\r\n',
  );
  const course = await read(folder);
  expect([course.undecided, course.pages, course.scan.files.has('a.png')]).toEqual([[], ['README.md', 'a: [b].md'], true]);
});

test("a yes for a folder doesn't cover the files that come later, but a no does", async () => {
  const many = ['a', 'b'].flatMap((top) => Array.from({ length: 20 }, (_, at) => [`${top}/${at}.yaml`, '']));
  const folder = folderWith(Object.fromEntries(many));
  await ask(folder, '1\n');
  writeFiles(folder, { 'a/new.csv': '', 'b/new.csv': '' });
  const course = await read(folder);
  expect([course.undecided, Object.keys(await course.read('files')).length]).toEqual([['a/new.csv'], 20]);
});

test('without a terminal, it writes no settings, and prints lines that work', async () => {
  const folder = folderWith(FILES);
  const output = await tabernetes('build', folder, '--out', join(folder, 'out'));
  expect(output).toMatch(/^0: Published in the home directory:\n {2}README.md\n\n/);
  expect((await read(folder)).undecided).toEqual(['1.10', 'a: [b].md', 'grades.md']);
  writeFiles(folder, { 'course.yaml': output.slice(output.indexOf('\npublish:\n')) });
  expect(Object.keys(await (await read(folder)).read('files'))).toEqual(['1.10', 'README.md', 'a: [b].md', 'grades.md']);
});

test.each([
  ['', 'publish:\n  b: true\n'],
  ['# Only this', '# Only this\npublish:\n  b: true\n'],
  ['pages: [a]   # x\n\n# End\n', 'pages: [a]   # x\npublish:\n  b: true\n\n# End\n'],
  ['publish:\n    a: false # x\n# Next\nid:   a', 'publish:\n    a: false # x\n    b: true\n# Next\nid:   a'],
  ['publish: { a: false } # x\n', 'publish: { a: false, b: true } # x\n'],
  ['---\nid: a\n...\n', '---\nid: a\npublish:\n  b: true\n...\n'],
  ['---\n# x\n', '---\n# x\npublish:\n  b: true\n'],
])('an answer is added to %j', (before, after) => expect(withAnswers(before, new Map([['b', true]]))).toBe(after));

import { expect, test } from 'vitest';
import { bytesOf, freePath, namesOf } from '../../../../../../src/ui/features/workbench/workspace/restore-files.ts';

const DISK: Record<string, string> = { 'same.txt': 'mine', 'app/web.v1.yaml': 'other', 'app/web.v1-2.yaml': 'other', '.bashrc': 'other' };
const files = { stat: async (path: string) => DISK[path] && { type: 'file' }, read: async (path: string) => bytesOf(DISK[path]!) };

test.each([
  ['app/new.txt', 'app/new.txt'],
  ['same.txt', 'same.txt'],
  ['app/web.v1.yaml', 'app/web.v1-3.yaml'],
  ['.bashrc', '.bashrc-2'],
  ['taken', 'taken-2'],
  ['/etc/motd', 'motd'],
])('%s is restored as %s, so that it replaces nothing', async (given, path) => {
  expect(await freePath(files as never, given, bytesOf('mine'), ['taken'])).toBe(path);
});

test.each([
  ['abcde', 'a, b, c, d, e'],
  ['abcdefg', 'a, b, c, d, e and 2 more'],
])('the files %s are named as "%s"', (letters, names) => {
  expect(namesOf([...letters].map((path) => ({ path })))).toBe(names);
});

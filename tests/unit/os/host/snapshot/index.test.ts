/** The parts of a machine's snapshot. tests/simulation/lab/snapshots restores whole clusters. */
import { expect, test } from 'vitest';
import { EntryTracker } from '../../../../../src/os/host/snapshot/entries.ts';
import { filesIn, FileTracker } from '../../../../../src/os/host/snapshot/file-entries.ts';
import { reportingFiles } from '../../../../../src/os/host/snapshot/user-changes.ts';
import { createFileTree } from '../../../../../src/os/host/storage/file-tree.ts';
import { KUBERNETES_LINUX } from '../../../../../src/cluster/machines/distribution.ts';

const sectionOf = (prefix: string, values: object) => ({ prefix, list: () => Object.entries(values) });

test('only new, changed and deleted entries are reported', () => {
  const tracker = new EntryTracker(Object.entries({ 'a/same': '1', 'a/changed': '2', 'a/deleted': '3' }));
  const first = sectionOf('a/', { same: 1, changed: 4, added: { a: 5 }, missing: undefined });
  expect(tracker.changesTo([first])()).toEqual([['a/changed', '4'], ['a/added', '{"a":5}'], ['a/deleted']]);
  expect(tracker.changesTo([first, sectionOf('b/', { same: 1 })])()).toEqual([['b/same', '1']]);
  expect(tracker.changesTo([sectionOf('a/', { same: 1 })])()).toEqual([['a/changed'], ['a/added'], ['b/same']]);
  tracker.forget();
  expect(tracker.changesTo([sectionOf('a/', { same: 1 })])()).toEqual([['a/same', '1']]);
});

test('a copy of a flat record is a change only if its fields differ', () => {
  const tracker = new EntryTracker();
  const nested: unknown[] = [];
  const counts = [{ a: 1 }, { a: 1 }, { a: 2 }, { a: 2, b: 1 }, { a: 2 }, { nested }, { nested }].map(
    (value) => tracker.changesTo([sectionOf('', { value })])().length,
  );
  expect(counts).toEqual([1, 0, 1, 1, 1, 1, 1]);
});

test('a long file is restored from its pieces, and an append changes only the last one', () => {
  const files = createFileTree({ nowMs: () => 0 });
  const text = 'line\n'.repeat(4_000);
  files.write('/log', text);
  const tracker = new FileTracker();
  const serialize = tracker.changesTo(files.root);
  files.append('/log', 'more\n');
  const entries = new Map(serialize().map(([key, value]) => [key, value!]));
  expect(filesIn(entries)).toContainEqual(['/log', expect.objectContaining({ c: text })]);
  const keys = tracker
    .changesTo(files.root)()
    .map(([key]) => key);
  expect(keys).toEqual(['/log', ['/log', 2].join('\0')]);
});

test('changed, moved, replaced and deleted files are reported, unless they are left out', () => {
  const files = createFileTree({ nowMs: () => 0 });
  const tracker = new FileTracker((path) => (({ '/var': 'parent', '/var/log': 'ignored' }) as const)[path] ?? 'saved');
  const changes = () =>
    tracker
      .changesTo(files.root)()
      .map(([key, text]) => (text === undefined ? `-${key}` : key));
  for (const directory of ['/var/a/b', '/var/log']) {
    files.makeDirectory(directory, { recursive: true });
    files.write(`${directory}/file`, 'four');
  }
  expect([changes(), changes(), tracker.length]).toEqual([['/var/a', '/var/a/b', '/var/a/b/file'], [], 4]);
  files.changeMode('/var/a/b/file', 0o600);
  expect(changes()).toEqual(['/var/a/b/file']);
  files.rename('/var/a/b', '/var/a/c');
  expect(changes()).toEqual(['/var/a/c', '-/var/a/b', '/var/a/c/file', '-/var/a/b/file']);
  files.remove('/var/a', { recursive: true });
  files.write('/var/a', '');
  expect(changes()).toEqual(['/var/a', '-/var/a/c', '-/var/a/c/file']);
  files.remove('/var', { recursive: true });
  expect([changes(), changes()]).toEqual([['-/var/a'], []]);
});

test.each([
  ['/notes', 1],
  ['/.bash_history', 0],
  ['/.kube/config', 1],
  ['/.kube/cache', 0],
])('writing %s counts as %i changes by the user', (path, expected) => {
  const files = createFileTree({ nowMs: () => 0 });
  files.makeDirectory('/.kube');
  let changes = 0;
  reportingFiles(files, () => changes++, KUBERNETES_LINUX.caches).write(path, 'a');
  expect(changes).toBe(expected);
});

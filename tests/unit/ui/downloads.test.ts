/** Checks which URLs can be allowed or supplied, and how downloads are stored. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ValueStore } from '#lessons';
import { isTerminalReport } from '../../../src/ui/features/workbench/terminal/keys.ts';
import { policyAllows, repositoryOf, sitePathOf } from '../../../src/ui/model/download-urls.ts';
import { fetchFromHost } from '../../../src/ui/state/downloads/fetch-file.ts';
import { KeptDownloads } from '../../../src/ui/state/downloads/kept-downloads.svelte.ts';

test.each([
  ['https://raw.githubusercontent.com/Team/Shop/main/a.yaml', 'raw.githubusercontent.com/team/shop'],
  ['https://raw.githubusercontent.com/team/shop/%2e%2e/other/main/a.yaml', 'raw.githubusercontent.com/team/other'],
  ['https://team.github.io/charts/stable/index.yaml', 'team.github.io/charts'],
  ['https://team.github.io/index.yaml', 'team.github.io'],
  ['https://raw.githubusercontent.com/team/shop/..%2Fother/main/a.yaml', undefined],
  ['https://raw.githubusercontent.com/team/a.yaml', undefined],
  ['http://team.github.io/a.yaml', undefined],
  ['https://team.github.io:8443/a.yaml', undefined],
  ['https://me@team.github.io/a.yaml', undefined],
  ['https://team.github.io/a.yaml?token=1', undefined],
  ['https://team.github.io.example.org/a.yaml', undefined],
])('a permission for %s covers %s', (url, repository) => expect(repositoryOf(url)).toBe(repository));

test.each([
  ['https://example.org/my files/a.yaml', 'downloads/example.org/my%20files/a.yaml'],
  ['https://example.org/../../a.yaml', 'downloads/example.org/a.yaml'],
  ['https://example.org/..%2f..%2fa.yaml', undefined],
  ['https://example.org/..;/..;/a.yaml', undefined],
  ['https://../a.yaml', undefined],
  ['https://example.org/folder/', undefined],
])('the site supplies %s at %s', (url, path) => expect(sitePathOf(url)).toBe(path));

test.each([
  ['', true],
  ["frame-ancestors 'none'", true],
  ["default-src 'none'; connect-src https://*.github.io:443", true],
  ['connect-src team.github.io/charts/', true],
  ['default-src https:', true],
  ["default-src 'self'", false],
  ['default-src *; connect-src https://raw.githubusercontent.com', false],
  ["connect-src *, connect-src 'none'", false],
])('the policy "%s" allows a download: %s', (header, isAllowed) =>
  expect(policyAllows(header, 'https://team.github.io/charts/index.yaml', 'lab.example')).toBe(isAllowed),
);

test('the reports of a terminal are not keys', () => {
  const reports = ['\x1b[3;1R', '\x1b[?1;2c', '\x1b]11;rgb:0/0/0\x1b\\'];
  expect([...reports, 'c', '\x1b', '\x1b[A', '\x1b[200~ls\x1b[201~'].filter(isTerminalReport)).toEqual(reports);
});

test.each([
  [60_000, 'timeout', false],
  [5_000, 'silent', true],
])('a host that never responds fails after %i ms', async (limitMs, failure, hasCopy) => {
  const timer = new AbortController();
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => (ms === limitMs ? timer : new AbortController()).signal);
  vi.spyOn(globalThis, 'fetch').mockImplementation(
    (_, init) => new Promise((_, reject) => init!.signal!.addEventListener('abort', reject)),
  );
  const result = fetchFromHost('https://silent.invalid/a.yaml', new AbortController().signal, hasCopy);
  timer.abort();
  expect(await result).toBe(failure);
});

const storeOf = (values: Record<string, unknown>): ValueStore => ({
  read: async (key) => values[key],
  list: async (prefix) => Object.keys(values).flatMap((key) => (key.startsWith(prefix) && values[key] ? [values[key]] : [])),
  write: async (changes) => void Object.assign(values, changes),
});

test('format 1 opens, and its oldest file makes room for newer ones', async () => {
  const stored = {
    'format-1/file/old': { url: 'old', size: 1, sequence: 7 },
    'format-1/bytes/old': Uint8Array.of(1),
    'format-1/permission/team.github.io': 'team.github.io',
  };
  const kept = new KeptDownloads(storeOf(stored), vi.fn());
  expect([await kept.read('old'), await kept.repositories()]).toEqual([Uint8Array.of(1), ['team.github.io']]);
  const large = new Uint8Array(16 * 1024 ** 2);
  for (const url of 'abcd') await kept.add(url, large);
  expect((await kept.files()).map(({ url }) => url)).toEqual([...'dcba']);
  expect(await kept.read('old')).toBeUndefined();
});

test('what storage refuses stays in memory, with a notice, and can be removed', async () => {
  const notices: string[] = [];
  const refuse = () => Promise.reject(new Error('Storage is denied.'));
  const kept = new KeptDownloads({ read: refuse, list: refuse, write: refuse }, (message) => notices.push(message()));
  await kept.add('a', Uint8Array.of(1));
  expect(await kept.read('a')).toEqual(Uint8Array.of(1));
  expect(notices).toEqual([expect.stringContaining('Storage is denied.')]);
  await kept.remove(await kept.files());
  expect(await kept.read('a')).toBeUndefined();
});

// @covers src/os/shell/repository-url.ts
import { expect, test } from 'vitest';
import { repositoryOf } from '#shell';
import { matchCourseUrl } from '../../../../../src/tools/workstation/course/urls.ts';

const PATHS = ['README.md', 'labs/a.yaml', 'labs/grüß dich.yaml', 'docs/b.yaml', '100% grün'];
const published = new Map(PATHS.map((path, mode) => [path, { bytes: new Uint8Array(), mode }]));
const RAW = 'raw.githubusercontent.com/ada/shop';

function resolve(address: string, url = 'https://github.com/Ada/Shop', folder = ''): string {
  const find = matchCourseUrl(`https://${address}`, { url, folder }, 'shop.example.org');
  return find ? (PATHS[find(published)?.mode ?? -1] ?? 'missing') : 'foreign';
}

test.each([
  [`${RAW}/main/labs/a.yaml`, 'labs/a.yaml'],
  [`${RAW}/refs/heads/main/labs/a.yaml`, 'labs/a.yaml'],
  [`${RAW}/refs/tags/spring/2026/labs/a.yaml`, 'labs/a.yaml'],
  [`${RAW}/2026/spring/labs/a.yaml`, 'labs/a.yaml'],
  [`${RAW}/HEAD/labs/grüß dich.yaml`, 'labs/grüß dich.yaml'],
  [`${RAW}/main/100% grün`, '100% grün'],
  [`${RAW}/main/other/README.md`, 'missing'],
  [`${RAW}/dev/labs/README.md`, 'missing'],
  [`${RAW}/main/%ff`, 'missing'],
  [`${RAW}/main/readme.md`, 'missing'],
  [`${RAW}/README.md`, 'missing'],
  [`${RAW}ping/main/README.md`, 'foreign'],
  ['www.github.com/ADA/shop/blob/v1.2/README.md', 'README.md'],
  ['github.com/ada/shop/releases/download/v1/README.md', 'foreign'],
  ['ada.github.io/shop/b.yaml', 'docs/b.yaml'],
  ['ada.github.io/README.md', 'foreign'],
  ['shop.example.org/labs/a.yaml', 'labs/a.yaml'],
])('%s is %s', (address, path) => expect(resolve(address)).toBe(path));

test('a course may be a folder of a repository on another host', () => {
  const at = (path: string): string => resolve(`git.example.org/a/b/c/-/raw/fix/x/${path}`, 'https://git.example.org/a/b/c', 'k8s');
  expect([at('k8s/README.md'), at('README.md')]).toEqual(['README.md', 'missing']);
});

test.each(['https://me@github.com/a/b.git/', 'git@github.com:a/b.git', 'ssh://git@github.com:22/a/b', 'git://github.com/a/b'])(
  '%s names its repository',
  (url) => expect(repositoryOf(url)).toBe('github.com/a/b'),
);

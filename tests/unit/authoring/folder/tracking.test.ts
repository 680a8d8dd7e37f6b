/** What Git's facts decide: which files are published, and with which line ends. */
// @covers src/authoring/folder/named-files.ts
import { generateKeyPairSync } from 'node:crypto';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readCourse, withScenarios } from '#authoring';
import { checkout, folderWith, git, writeFiles, type Files } from '../course-folder.ts';

const KEY = String(generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ type: 'pkcs8', format: 'pem' }));
const CODE = 'repositories: { https://github.com/ada/code: code }\n';
const sh = (commands: string): string => `~~~sh\n${commands}\n~~~\n`;
const kubeconfig = (user: string): string => `cat > config <<END\nkind: Config\nclusters: []\nusers:\n- user: { ${user} }\nEND\n`;
const scenario = (details: object): string => JSON.stringify({ details, backend: { imageid: 'ubuntu' } });

async function published(...args: Parameters<typeof readCourse>) {
  const course = withScenarios(await readCourse(...args));
  const mapped = course.mappings ? await course.read(course.mappings[0]!.part) : {};
  return { course, home: await course.read('files'), mapped };
}

test.each([
  [{ tracked: true }, ['a.yaml', 'listed.yaml']],
  [{ pages: true }, ['a.yaml', 'listed.yaml']],
  [{ purpose: 'build' as const }, ['a.yaml', 'listed.yaml']],
])('with %j, a mapped clone publishes %j, also in the home directory', async (options, paths) => {
  const folder = checkout({ 'course.yaml': `${CODE}files: [code, code/listed.yaml]`, '.gitignore': 'code' }, { 'code/a.yaml': '' });
  git(join(folder, 'code'), 'init');
  git(join(folder, 'code'), 'add', '.');
  writeFiles(folder, { 'code/answers.txt': '', 'code/listed.yaml': '' });
  const { home, mapped } = await published(folder, options);
  expect([Object.keys(mapped), Object.keys(home)]).toEqual([paths, paths.map((path) => `code/${path}`)]);
});

test('a tracked .gitkeep leaves a mapping wholly untracked', async () => {
  const { mapped } = await published(checkout({ 'course.yaml': CODE, 'code/.gitkeep': '' }, { 'code/a': '' }), { tracked: true });
  expect(Object.keys(mapped)).toEqual(['a']);
});

test.each<[string, string, Files]>([
  ['app/.env', '', { 'app/kustomization.yaml': 'configMapGenerator:\n- envs: [.env]' }],
  ['app/.env', '', { 'p.md': sh('./run'), run: '#!/bin/sh\n. "$DIR/app/common"', 'app/common': 'source .env' }],
  ['.ci/job.yaml', '', { 'p.md': sh('kubectl apply -f .ci/job.yaml'), '.ci/other.yaml': '' }],
  ['ignored.yaml', '', { 'p.md': sh('kubectl apply -f ignored.yaml') }],
  ['web/.helmignore', '', { 'web/Chart.yaml': '' }],
  ['s/assets/.vimrc', '', { 's/index.json': scenario({ assets: [{ file: '.vimrc' }] }) }],
  ['s/setup.sh', kubeconfig('token: $TOKEN'), { 's/index.json': scenario({ intro: { background: 'setup.sh' } }) }],
  ['check.sh', 'grep -e "-----BEGIN RSA PRIVATE KEY" key', { 'p.md': sh('bash check.sh') }],
])('%s is published only if it is tracked and used (%#)', async (path, text, users) => {
  const file = { [path]: text, '.gitignore': 'ignored.yaml' };
  const { home, course } = await published(checkout({ ...file, ...users }));
  expect([Object.keys(home).sort(), course.warnings]).toEqual([
    [path, ...Object.keys(users).filter((each) => !each.startsWith('.'))].sort(),
    [],
  ]);
  expect(Object.keys((await published(checkout(file))).home)).toEqual([]);
  expect(Object.keys((await published(checkout(users, file))).home)).not.toContain(path);
});

test.each([
  KEY,
  kubeconfig('token: abcdef.0123456789abcdef'),
  kubeconfig('password: hunter2'),
  kubeconfig(`client-key-data: ${btoa(KEY)}`),
])('a real credential stays out although it is tracked and used (%#)', async (text) => {
  const users = { 'p.md': sh('bash a.sh; source .env'), 'index.json': scenario({ intro: { background: 'a.sh' } }) };
  const { home, course } = await published(checkout({ ...users, 'a.sh': text, '.env': text }));
  expect(Object.keys(home)).toEqual(['index.json', 'p.md']);
  expect(course.foundScenarios.playable.get('index.json')!.pages[0]!.background).toBeUndefined();
});

test('a mapped repository keeps .dockerignore and the hidden files that it or a page uses', async () => {
  const hidden = Object.fromEntries(['.dockerignore', 'a/.env', 'b/.env', 'c/.env', '.ci/x'].map((path) => [`code/${path}`, '']));
  const users = { 'code/a/kustomization.yaml': 'envs: [.env]', 'p.md': sh('cd code/b\nsource .env') };
  const { mapped, course } = await published(checkout({ 'course.yaml': CODE, ...hidden, ...users }), { tracked: true });
  expect(Object.keys(mapped)).toEqual(['.dockerignore', 'a/.env', 'a/kustomization.yaml', 'b/.env']);
  expect([...course.mapped[0]!.leftOut.keys()]).toEqual(['code/.ci/', 'code/c/.env']);
});

test("outside a checkout, a private-looking file is published only if a page's script names it", async () => {
  const scripts = { 'setup.sh': '# Not prod.env\nsource conf/app.env', 'deploy.sh': 'source prod.env' };
  const { home } = await published(folderWith({ 'p.md': sh('bash setup.sh'), ...scripts, 'conf/app.env': '', 'prod.env': '' }));
  expect(Object.keys(home)).toEqual(['conf/app.env', 'deploy.sh', 'p.md', 'setup.sh']);
});

test('a checkout on Windows publishes what was committed', async () => {
  const files = { 'run.sh': 'a\nb\n', vars: 'A=b\n', 'dos.sh': 'a\r\n', 'a.bat': 'a\n', raw: 'a\r\n', binary: '#!\0\r\n' };
  const places = ['', 'code/', 's/assets/'].flatMap((top) => Object.entries(files).map(([path, text]) => [top + path, text] as const));
  const origin = checkout({
    ...Object.fromEntries(places),
    '.gitattributes': '*.bat eol=crlf\nraw -text',
    'course.yaml': `${CODE}downloads: { https://example.com/vars: code/vars }`,
    's/index.json': scenario({ assets: [{ file: '*' }] }),
  });
  git(origin, 'commit', '-m', 'Start');
  git(origin, 'clone', '-c', 'core.autocrlf=true', '.', '../windows');
  const { home, mapped, course } = await published(join(origin, '../windows'));
  const assets = course.foundScenarios.playable.get('s/index.json')!.assets;
  for (const [path, text] of Object.entries({ ...files, 'a.bat': 'a\r\n' })) {
    const asset = atob(assets.find((each) => each.path === `/root/${path}`)!.base64);
    expect([String(home[path]), String(mapped[path]), asset], path).toEqual([text, text, text]);
  }
  expect(String((await course.read(course.mappings![1]!.part))['vars'])).toBe('A=b\n');
});

test('without Git, only scripts lose their CRLF', async () => {
  const { home } = await published(folderWith({ 'a.sh': 'a\r\n', b: '#!/bin/sh\r\n', 'c.csv': 'c\r\n', 'd.sh': 'd\r\n\0' }));
  expect(Object.values(home).map(String)).toEqual(['a\n', '#!/bin/sh\n', 'c\r\n', 'd\r\n\0']);
});

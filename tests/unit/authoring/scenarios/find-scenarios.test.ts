// @covers src/authoring/scenarios
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readCourse } from '../../../../src/authoring/folder/read-course.ts';
import { renderMarkdown } from '../../../../src/authoring/pages/markdown/render.ts';
import { outlineOf } from '../../../../src/authoring/pages/outline.ts';
import { withScenarios } from '../../../../src/authoring/scenarios/publish.ts';
import { allChosen, folderWith, hasLinks, LESSON, writeFiles, type Files } from '../course-folder.ts';

const index = (details: object, more: object = {}): string => JSON.stringify({ details, backend: { imageid: 'ubuntu' }, ...more }, null, 1);
const read = async (files: Files) => withScenarios(await readCourse(folderWith(files)));
const warningsOf = ({ warnings }: Awaited<ReturnType<typeof read>>): string[] =>
  warnings.map((each) => `${each.file}:${each.line}: ${each.message}`);

test('a scenario becomes pages, with Katacoda’s field names, comments and any file extension', async () => {
  const course = await read({
    'README.md': '# Home',
    'search/index.json': '{"details": 1}',
    'a/index.json': `{ // Old style
      "title": "Pods", "backend": {"imageid": "kubernetes-kubeadm-2nodes-4GB"},
      "details": {"intro": {"text": "intro.txt", "courseData": "b.sh", "code": "f.sh"}, "steps": [{"text": "/one", "verify": "v.sh"},], "finish": {"text": "intro.txt"}}}`,
    'a/intro.txt': 'Hello',
    'a/one': 'Do it',
    'a/solution.md': 'Unlisted',
    'a/b.sh': 'b\r\n',
    'a/f.sh': 'f',
    'a/v.sh': 'v',
  });
  expect(outlineOf(course).map(({ path, title }) => `${path} ${title}`)).toEqual([
    'README.md Home',
    'a/index.md Pods',
    'a/step-1.md Step 1',
    'a/finish.md Finish',
  ]);
  expect(Object.values(course.scenarios!)).toEqual([
    { id: 'a', title: 'Pods', cluster: { profile: 'killercoda-4gb', controlPlanes: 1, workers: 1 }, checks: { 1: 'step-1' } },
  ]);
  const [published] = Object.values(await course.read('scenarios'));
  expect(JSON.parse(String(published)).pages).toEqual([{ background: 'b\n', foreground: 'f' }, { verify: 'v' }, {}]);
  expect(course.warnings).toEqual([]);
});

test('a mistake is reported at its line, and doesn’t stop the other scenarios', async () => {
  const course = await read({
    'comma/index.json': '{\n"backend": {"imageid": "ubuntu"}\n"title": "x"}',
    'token/index.json': '{\n"backend": {"imageid": "ubuntu"},\n\n"title": x}',
    'type/index.json': '{"backend": {"imageid": "ubuntu"},\n"details": {"steps": "one.md"}}',
    'works/index.json': index({ steps: [{ verify: 'gone.sh' }] }),
  });
  expect(warningsOf(course)).toEqual([
    expect.stringMatching(/^comma\/index.json:3: this isn't valid JSON/),
    expect.stringMatching(/^token\/index.json:4: this isn't valid JSON/),
    'type/index.json:2: "steps" has to be a list of objects, so this scenario is left out',
    'works/index.json:5: no file matches "works/gone.sh", so the scenario plays without it',
  ]);
  expect(outlineOf(course).map(({ path }) => path)).toEqual(['works/index.md']);
});

test('structure.json orders, renames and hides, and a pathway orders', async () => {
  const scenarios = Object.fromEntries(['a', 'hidden', 'k/x', 'k/y', 'k/z'].map((name) => [`${name}/index.json`, index({})]));
  const course = await read({
    ...scenarios,
    'structure.json': '{"items": [{"path": "k"}, {"path": "a", "title": "First"}, {"path": "."}]}',
    'k-pathway.json': '{"title": "Path", "courses": [{"course_id": "z"}, {"course_id": "x"}]}',
  });
  expect(outlineOf(course).map(({ group }) => group)).toEqual(['Path / z', 'Path / x', 'Path / y', 'First']);
});

test.each([
  [{ file: '*.sh', target: '~/' }, ['/root/run.sh']],
  [{ file: 'app/b.json', target: '/opt' }, ['/opt/b.json']],
  [{ file: 'assets/run.sh', target: '/bin/run.sh' }, ['/bin/run.sh']],
  [{ file: '**/*.json', target: '/all' }, ['/all/app/b.json', '/all/app/deep/c.json']],
  [{ file: 'app/*/*.json' }, ['/root/deep/c.json', '/root/app/deep/c.json']],
  [{ file: 'app/**', target: '/root/' }, ['/root/b.json', '/root/deep/c.json', '/root/app/b.json', '/root/app/deep/c.json']],
  [{ file: 'app/*.json', target: '~/app' }, ['/root/app/b.json']],
  [{ file: 'assets/*.sh', target: '/opt' }, ['/opt/run.sh']],
  [{ file: 'app', target: 'x' }, ['/root/x/app/b.json', '/root/x/app/deep/c.json']],
])('the asset %j goes to %j', async (asset, paths) => {
  const files = { 'assets/run.sh': '', 'assets/app/b.json': '', 'assets/app/deep/c.json': '' };
  const { foundScenarios } = await read({ ...files, 'index.json': index({ assets: { host01: [asset] } }) });
  expect(foundScenarios.playable.get('index.json')!.assets.map(({ path }) => path)).toEqual(paths);
});

test('a glob’s shortened path replaces no other asset', async () => {
  const assets = { host01: [{ file: 'a.yaml' }, { file: 'solved/*' }] };
  const { foundScenarios } = await read({ 'assets/a.yaml': 'task', 'assets/solved/a.yaml': 'answer', 'index.json': index({ assets }) });
  expect(foundScenarios.playable.get('index.json')!.assets.map(({ path, base64 }) => `${path} ${atob(base64)}`)).toEqual([
    '/root/a.yaml task',
    '/root/solved/a.yaml answer',
  ]);
});

test('a glob’s second place doesn’t give learners a new cluster', async () => {
  const keyWith = async (file: string) =>
    (await read({ 'assets/app/a': '', 'index.json': index({ assets: { host01: [{ file }] } }) })).foundScenarios.playable.get('index.json')!
      .key;
  expect(await keyWith('app/*')).toBe(await keyWith('app/a'));
});

test('no name reaches outside the course’s folder', async () => {
  const files: Record<string, string> = { '../secret.txt': 'TOP SECRET', '../other/index.json': index({}, { title: 'TOP SECRET' }) };
  const folder = folderWith(files);
  const names = [
    '../../secret.txt',
    '../../../secret.txt',
    '..\\..\\secret.txt',
    '%2e%2e/%2e%2e/secret.txt',
    join(folder, '../secret.txt'),
    '../link',
    '../../../*',
  ];
  const details = names.flatMap((name) => [
    { intro: { text: name } },
    { steps: [{ background: name, foreground: name, verify: name }] },
    { assets: { host01: [{ file: name }] } },
  ]);
  const items = [{ path: '../other' }, ...details.map((_, at) => ({ path: `s${at}` }))];
  writeFiles(folder, {
    ...Object.fromEntries(details.map((each, at) => [`s${at}/index.json`, index(each)])),
    'structure.json': JSON.stringify({ items }),
  });
  if (hasLinks) symlinkSync(join(folder, '../secret.txt'), join(folder, 'link'));
  const course = withScenarios(await readCourse(folder));
  const published = JSON.stringify([...course.foundScenarios.playable.values()]);
  expect(published).not.toMatch(new RegExp(`TOP SECRET|${btoa('TOP SECRET').slice(0, 12)}`));
  expect(new Set(course.warnings.map(({ file }) => file)).size).toBe(details.length + 1);
});

test('lessons and drafts become neither pages nor assets', async () => {
  const folder = allChosen({
    's/index.json': index({ intro: { text: '../l.md' }, assets: { host01: [{ file: '../../*.md' }] } }),
    'l.md': LESSON,
    'd.md': '---\ndraft: true\n---\nUnfinished',
  });
  const course = withScenarios(await readCourse(folder, { purpose: 'build' }));
  expect(course.foundScenarios.playable.get('s/index.json')).toMatchObject({ pages: [{ text: '' }], assets: [] });
  expect(warningsOf(course).join()).toMatch(/"l.md" is left out \(lesson or task\)/);
});

test.each(['{"imageid": "ami-1"}', '{"details": {"steps": [{"text": "Boil water."}]}}'])('%s is no scenario', async (json) =>
  expect((await read({ 'a/index.json': json, 'a/b.md': '' })).pages).toEqual(['a/b.md']),
);

test('titles and descriptions stay text', async () => {
  const title = '<img src=x> *a* [b](c)';
  const [page] = outlineOf(await read({ 'index.json': index({}, { title, description: title }) }));
  expect(
    renderMarkdown(page!.text, page)
      .html.replace(/<\/?(h1|p)\b[^>]*>/g, '')
      .trim(),
  ).toBe('&lt;img src=x&gt; *a* [b](c)'.repeat(2));
});

test.each([
  ['`ls *a*`{{exec}}', '<code data-tabernetes-exec="">ls *a*</code>'],
  ['<br>\n`a <b>`{{execute T2 interrupt}}', '<code data-tabernetes-exec="T2 interrupt">a &lt;b&gt;</code>'],
  ['`a`{{execute HOST2}} `b`{{}}', 'exec="HOST2">a</code> <code data-tabernetes="skip">b'],
  ['`a.yaml`{{open}}', 'data-tabernetes-path="/root/a.yaml"'],
  ['`^ESC`{{execute ctrl-seq}}', 'data-tabernetes-keys="%1B"'],
  ['`a`{{ .Values.a }}', '<code>a</code>{{ .Values.a }}'],
  ['<details><summary>S</summary>\n    ```\n    a\n      b\n    ```{{exec}}\n</details>', 'exec="" tabindex="0"><code>a\n  b\n</code>'],
  ['1. One\n   ```\n   a```{{exec}} Then\n2. Two', /<code>a\n<\/code>[^]*Then[^]*<li>/],
  ['> ```\n> a\n> ```\n{{copy}}', /<blockquote>[^]*action="copy"[^>]*><code>a\n/],
  ['````\n```\n`a`{{exec}}\n```\n````', '<code>```\n`a`{{exec}}\n```\n</code>'],
  ['```yaml{2,5-6}\na\n```', 'data-tabernetes-lines="2,5-6"'],
  ['<pre class="file" data-filename="a" data-target="replace">\n&lt;\n\n# b</pre>', /mode="replace"[^>]*><code>&lt;\n\n# b\n/],
  ['[a]({{TRAFFIC_HOST2_80}}/x)', 'href="http://172.30.2.2:80/x"'],
  ['https://[[HOST_SUBDOMAIN]]-8080-[[KATACODA_HOST]].environments.katacoda.com/', 'href="http://172.30.1.2:8080/"'],
])('renders %j', async (text, html) => {
  const [page] = outlineOf(await read({ 'index.json': index({ intro: { text: 'a.md' } }), 'a.md': text }));
  expect(renderMarkdown(page!.text, page).html).toMatch(html);
});

/** `tabernetes build` in a folder that holds more than the course. */
// @covers src/authoring/folder
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readCourse } from '#authoring';
import type { CourseManifest } from '#course';
import { zipEntries } from '#stdlib/zip';
import { tabernetes } from '../../command/tabernetes.ts';
import {
  allChosen,
  checkout,
  folderWith,
  git,
  hasLinks,
  KUBECONFIG,
  LESSON,
  PUBLISH_ALL,
  TASK,
  writeFiles,
  type Files,
} from '../course-folder.ts';

const sh = (commands: string): string => `~~~sh\n${commands}\n~~~\n`;

async function build(folder: string, ...options: string[]) {
  const out = join(folder, 'docs/lab');
  const output = await tabernetes('build', folder, '--out', out, ...options);
  expect(output).toMatch(/^0/);
  const manifest: CourseManifest = JSON.parse(/id="course">(.*?)<\/script>/.exec(readFileSync(join(out, 'index.html'), 'utf8'))![1]!);
  const { files } = manifest.archives;
  const home = files ? Array.from(zipEntries(readFileSync(join(out, files.url))), ({ path }) => path) : [];
  return { output, home, manifest, warnings: output.split('\nWarning: ').slice(1) };
}

const PRIVATE = {
  'prod.env': 'A=b',
  'example.com.env': '',
  'sample-app.tfstate': '',
  'client_secret_1.json': '',
  'infra/terraform.tfstate.backup': '{}',
  'terraform.tfvars': '',
  credentials: '',
  'aws.ini': 'aws_secret_access_key = x',
  'docker/config.json': '{"auths":{"example.org":{"auth":"eA=="}}}',
  'Grades 2026.xlsx': '',
  'ada.json': '{"format":1,"name":"Ada","lessons":{}}',
  saved: 'tabernetes cluster 3\n',
};

test('--tracked publishes what Git tracks, also below the top folder', async () => {
  const folder = checkout({ 'a/ü b.yaml': '', 'demo.env': '' }, { ...PRIVATE, 'a/new.yaml': '', 'new.md': LESSON });
  expect(await build(folder, '--tracked')).toMatchObject({ home: ['a/ü b.yaml', 'demo.env'], warnings: [], manifest: { content: [] } });
  expect((await build(join(folder, 'a'), '--tracked')).home).toEqual(['ü b.yaml']);
  writeFiles(folder, { 'course.yaml': 'files: [., prod.env]' });
  await expect(readCourse(folder, { tracked: true })).rejects.toThrow('"prod.env" is left out (not tracked by Git)');
});

test.runIf(hasLinks)("a tracked link doesn't publish an untracked file", async () => {
  const folder = checkout({ 'a/x': '' }, { 'prod.env': '' });
  symlinkSync('prod.env', join(folder, 'settings'));
  symlinkSync('a', join(folder, 'b'));
  git(folder, 'add', 'settings', 'b');
  for (const options of [['--tracked'], []]) expect((await build(folder, ...options)).home).toEqual(['a/x', 'b/x']);
});

test('--tracked needs a checkout, and a checkout needs Git', async () => {
  const run = (folder: string, ...options: string[]) => tabernetes('build', folder, '--out', join(folder, 'out'), ...options);
  expect(await run(folderWith({}), '--tracked')).toMatch(/^1: --tracked: .*or leave out --tracked/s);
  expect(await run(folderWith({ '.git/config': '' }))).toMatch(/^1: Git decides .* can't list its files/);
});

test('in a checkout, the last warning names the untracked files that could be published', async () => {
  const { home, warnings } = await build(checkout({ 'demo.env': '' }, { ...PRIVATE, 'secret.yaml': '', 'new.md': LESSON }), '--files', '.');
  expect([home, warnings]).toEqual([['demo.env'], [expect.stringMatching(/"git add" it:\n {2}new.md\n {2}secret.yaml$/)]]);
});

test('private files stay out of a folder that is chosen as a whole', async () => {
  const { home, warnings } = await build(allChosen({ ...PRIVATE, 'secret.yaml': '', 'app.env.example': '' }));
  expect(home).toEqual(['app.env.example', 'secret.yaml']);
  for (const path of Object.keys(PRIVATE)) expect(warnings.join()).toContain(`${path}:1: left out`);
});

test.each<[Files, string[]]>([
  [{ 'course.yaml': 'files: [., a/app.env]' }, ['a/app.env']],
  [{ 'course.yaml': 'files: [a, "b/*.env"]' }, ['b/app.env']],
  [{ 'p.md': sh('kubectl create cm a --from-env-file=./a/app.env') }, ['a/app.env']],
  [{ 'p.md': sh('cd b\nsource app.env') }, ['b/app.env']],
  [{ 'a/p.md': 'Run `cat app.env`.' }, ['a/app.env']],
  [{ 'p.md': sh('curl https://example.org/o/r/main/b/app.env') }, ['b/app.env']],
  [{ 'p.md': sh('kubectl create secret generic a --from-file=key=credentials') }, ['credentials']],
  [{ 't.md': TASK.replace(/solution\n/, '$&- cat a/app.env\n') }, ['a/app.env']],
  [{ 'p.md': `Never commit \`a/app.env\`.\n${sh('kubectl get secret credentials\ncat ~/.aws/credentials')}` }, []],
  [{ 'p.md': sh('kubectl get secrets | grep credentials\nkubectl exec web -- cat a/app.env\nls *') }, []],
  [{ 'p.md': `---\ndraft: true\n---\n${sh('source a/app.env')}` }, []],
  [{ 'p.md': sh('cat a/*.env') }, ['a/app.env']],
  [{ 'p.md': sh('kubectl create cm b --from-file=b/') }, ['b/app.env']],
  [{ 'a/kustomization.yaml': 'configMapGenerator:\n- envs: [app.env]' }, ['a/app.env', 'a/kustomization.yaml']],
])('a private-looking file is published only if it is named (%#)', async (files, expected) => {
  const { home } = await build(allChosen({ ...files, 'a/app.env': '', 'b/app.env': '', credentials: '' }));
  expect(home.filter((path) => !path.endsWith('.md'))).toEqual(expected);
});

test('a private-looking file that a command names gets a warning, and a new encrypted file stays out', async () => {
  const { home, warnings } = await build(
    checkout({ 'course.yaml': PUBLISH_ALL, 'p.md': sh('. a.env'), '.gitattributes': 'vault filter=git-crypt' }, { 'a.env': '', vault: '' }),
  );
  expect([home, warnings[0]]).toEqual([['a.env', 'p.md'], expect.stringMatching(/^a.env:1: published because a command/)]);
});

test.each([
  [['--tracked'], PUBLISH_ALL, ['a.yaml']],
  [[], '', ['a.yaml']],
  [[], 'publish: { docs/lab/downloads: true, docs/lab/downloads/a.yaml: false }', ['b.yaml']],
])('with %j and %j, a zip has the downloads %j', async (options, settings, expected) => {
  const folder = checkout(
    { 'course.yaml': settings, 'docs/lab/downloads/a.yaml': '' },
    { 'docs/lab/downloads/b.yaml': '', 'docs/lab/downloads/prod.env': '' },
  );
  const { warnings } = await build(folder, '--format', 'site,zip', ...options);
  const paths = Array.from(zipEntries(readFileSync(join(folder, 'docs/lab/tabernetes-site.zip'))), ({ path }) => path);
  expect([paths.flatMap((path) => /downloads\/(.+)/.exec(path)?.[1] ?? []), warnings.length]).toEqual([expected, 2]);
});

test('drafts and encrypted files stay out although Git tracks them', async () => {
  const drafts = { 'a.md': '---\ndraft: true\n---\n', 'b.md': '+++\ndraft = true\n+++\n', 'c.md': '---\ndraft: false\n---\n' };
  const { home, warnings } = await build(checkout({ ...drafts, '.gitattributes': 'vault filter=git-crypt', vault: '' }), '--tracked');
  expect([home, warnings.length]).toEqual([['c.md'], 1]);
});

test.each([
  ['labs/solutions', 1],
  ['“solutions”', 1],
  ['Solutions', 1],
  ['solutions/, a.yaml, "*.yaml", .cache, .cache/x', 0],
])('exclude: [%s] gets %i warnings', async (patterns, count) => {
  const files = { 'course.yaml': `files:\n  folder: labs\n  exclude: [${patterns}]`, 'labs/solutions/a.yaml': '', 'labs/.cache/x': '' };
  const { warnings } = await build(allChosen(files), '--files', 'labs/');
  expect(warnings).toEqual(Array(count).fill(expect.stringMatching(/^course.yaml:3: .* matches nothing.*"labs"/)));
});

test('--files gets a warning only if it overrides course.yaml', async () => {
  const warningsFor = async (text: string, files: string) =>
    (await build(allChosen({ 'course.yaml': text, 'labs/a': '' }), '--files', files)).warnings;
  expect(await warningsFor('files: labs', '.')).toEqual([expect.stringContaining('"." is published instead of "labs"')]);
  expect(await warningsFor('files: [a]', 'labs')).toEqual([]);
});

test("the author's pages in the output folder stay pages, in every build", async () => {
  const files = { 'docs/lab.md': '', 'docs/lab/assets/web.yaml': '', 'docs/lab/index.md': sh('cat assets/web.yaml') };
  const folder = allChosen({
    ...files,
    'docs/lab/downloads/x.md': '',
    'docs/lab/answers.yaml': '',
    'docs/lab/index.htm': 'mine',
    'docs/lab/wrong.md': LESSON.replace('5', 'many'),
  });
  const first = await build(folder);
  expect([first.home, first.manifest.content]).toEqual([Object.keys(files), []]);
  expect(first.warnings.join()).toMatch(/wrong.md:1: .*answers.yaml:1: left out.*holds your own pages.*same name as your page/);
  expect((await build(folder)).manifest).toEqual(first.manifest);
  expect((await readCourse(folder)).pages).toEqual(['docs/lab.md', 'docs/lab/index.md']);
});

test.each([
  ['a comment above', `<!-- markdownlint-disable -->\n${TASK}`],
  ['no closing line', TASK.replace('\n---\n', '\n')],
  ['no opening line', LESSON.slice(4)],
  ['no front matter', '## Task\n\n~~~solution\n- ls\n~~~'],
])('a lesson or task with %s is reported, and stays out of the home directory', async (_, text) => {
  const { home, warnings } = await build(allChosen({ 't.md': text, 't.de.md': 'Lösung', 'guide.md': `~~~~md\n${TASK}\n~~~~` }));
  expect([home, warnings]).toEqual([['guide.md'], [expect.stringMatching(/^t.md:1: .*damaged/)]]);
});

test('a lesson that is saved unusually and has a mistake is reported and left out, and the build passes', async () => {
  const broken = Buffer.from(`\ufeff${LESSON.replace(/^title: .*$/m, 'title: [')}`, 'utf16le').swap16();
  const folder = allChosen({ 'a.md': broken, 'a.de.md': 'Lösung', 'task.md': TASK });
  const { home, manifest, warnings } = await build(folder);
  expect([home, manifest.content]).toEqual([[], [{ kind: 'task', path: 'task.md' }]]);
  expect(warnings).toContainEqual(expect.stringMatching(/^a.md:1: .*leaves this file out/));
});

const TITLE = 'Grüße – 5 €';
const utf32 = (text: string): Buffer => Buffer.from(Uint32Array.from(`\ufeff${text}`, (sign) => sign.charCodeAt(0)).buffer);

test.each<[string, (text: string) => string | Buffer, number]>([
  ['UTF-16LE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le'), 0],
  ['UTF-16BE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(), 0],
  ['UTF-16 without a mark', (text) => Buffer.from(text, 'utf16le'), 0],
  ['UTF-32LE', utf32, 0],
  ['UTF-32BE', (text) => utf32(text).swap32(), 0],
  ['Windows-1252', (text) => Buffer.from(text.replace('–', '\x96').replace('€', '\x80'), 'latin1'), 2],
  ['CR line ends', (text) => text.replaceAll('\n', '\r'), 0],
  ['a tab after ---', (text) => text.replace('---', '---\t'), 0],
])('a course with %s is read', async (_, save, count) => {
  const folder = folderWith({
    'course.yaml': save(`title: ${TITLE}\ncontent: [l.md]`),
    'l.md': save(LESSON + TITLE),
    config: save(KUBECONFIG),
  });
  const { home, manifest, warnings } = await build(folder);
  expect([home, manifest.title, warnings]).toEqual([[], TITLE, Array(count).fill(expect.stringContaining('read as Windows-1252'))]);
  expect(String((await (await readCourse(folder)).read('content'))['l.md'])).toContain(TITLE);
});

test('the summary is short for tracked files, and --verbose lists every file', async () => {
  const many = Object.fromEntries(Array.from({ length: 100 }, (_, at) => [`many/${at}`, '']));
  const folder = checkout(many, { stray: '' });
  const { output, warnings } = await build(folder);
  expect(output.split('\n').length).toBeLessThan(20);
  expect([output, warnings.at(-1)]).toEqual([expect.stringContaining('many/ (100 files)\n\n'), expect.stringMatching(/:\n {2}stray$/)]);
  expect((await build(folder, '--verbose')).output.match(/many\/\d+/g)).toHaveLength(100);
});

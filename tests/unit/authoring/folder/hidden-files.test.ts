// @covers src/authoring/folder
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { readCourse } from '#authoring';
import { outlineOf } from '../../../../src/authoring/pages/outline.ts';
import { filesOf } from '../../../../src/command/site/site-files.mjs';
import { tabernetes } from '../../command/tabernetes.ts';
import { checkout, allChosen, hasLinks, LESSON, type Files } from '../course-folder.ts';

const sh = (commands: string): string => `~~~sh\n${commands}\n~~~\n`;
const index = (details: object = {}, title?: string): string => JSON.stringify({ title, details, backend: { imageid: 'ubuntu' } });
const structure = (...paths: string[]): string => JSON.stringify({ items: paths.map((path) => ({ path })) }, null, 1);
const empty = (paths: string): Files => Object.fromEntries(paths.split(' ').map((path) => [path, '']));
const UNPUBLISHED = '---\npublished: false\n---\n';
const RESULTS = Buffer.from('{"format":1,"name":"Ada","lessons":{}}');

const EXAM: Files = {
  'structure.json': structure('week1'),
  'week1/index.json': index(),
  'exam/index.json': index({ steps: [{ text: 'step.md', verify: 'verify.sh' }] }),
  'exam/step.md': '![](map.png)',
  'exam/verify.sh': 'diff - exam/k8s/pod.yaml',
  ...empty('exam/map.png exam/solution.md exam/k8s/pod.yaml exam/k8s/pod.yaml~'),
};

const read = (files: Files) => readCourse(allChosen(files), { purpose: 'build' });
const homeOf = async (files: Files): Promise<string[]> => Object.keys(await (await read(files)).read('files'));

async function buildPages(folder: string) {
  const output = await tabernetes('build', folder, '--pages', '--out', join(folder, 'out'));
  expect(output).toMatch(/^0/);
  return { output, site: filesOf(join(folder, 'out')) };
}

test.each<[Files, string]>([
  [{}, ''],
  [{ 'a.md': `[](exam/) [](exam/solution.md)\n${sh('cat solution.md\nkubectl apply -f pod.yaml\nkubectl logs deploy/exam')}` }, ''],
  [{ 'a.md': sh('kubectl apply -f exam/k8s/') }, 'k8s/pod.yaml'],
  [{ 'a.md': sh('cd exam/k8s'), 'b.md': sh('kubectl apply -f pod.yaml') }, 'k8s/pod.yaml'],
  [{ 'a.md': sh('kubectl apply -f https://example.org/o/r/main/exam/k8s/pod.yaml') }, 'k8s/pod.yaml'],
  [{ 'a.md': sh('./run.sh'), 'run.sh': 'sh exam/verify.sh' }, 'k8s/pod.yaml verify.sh'],
  [{ 'grade.sh': 'cat exam/solution.md', 'a.md': UNPUBLISHED + sh('sh exam/verify.sh') }, ''],
  [{ 'a.md': '![](exam/map.png)' }, 'map.png'],
  [{ 'week1/index.json': index({ intro: { text: '../exam/step.md' } }) }, 'map.png step.md'],
  [{ 'week1/index.json': index({ assets: { host01: [{ file: '../../exam/k8s/*' }] } }) }, 'k8s/pod.yaml'],
  [{ 'course.yaml': 'files: [., exam/solution.md]' }, 'solution.md'],
  [{ 'course.yaml': 'files: [., exam/k8s]' }, 'k8s/pod.yaml'],
  [{ 'course.yaml': 'files: ["**/*.md", week1]' }, ''],
])('an unlisted scenario keeps only the files that the course uses or includes (%#)', async (files, kept) => {
  const course = await read({ ...EXAM, ...files });
  const inExam = [...course.scan.files.keys()].filter((path) => path.startsWith('exam/')).sort();
  expect(inExam.map((path) => path.slice('exam/'.length)).join(' ')).toBe(kept);
  expect([course.pages.filter((path) => path.startsWith('exam/')), course.warnings, course.foundScenarios.warnings]).toEqual([[], [], []]);
});

test('a nested structure.json hides too, and so does an unlisted folder of scenarios', async () => {
  const files = {
    'structure.json': structure('a'),
    'a/structure.json': structure('one', '../b/one'),
    ...Object.fromEntries(['a/one', 'a/two', 'b/one', 'b/two', 'c/one', 'one'].map((name) => [`${name}/index.json`, index()])),
    ...empty('c/answers.md c/linked.md docs/a.md'),
    'a/README.md': `[](../c/linked.md)\n${sh('kubectl apply -f a/one/')}`,
  };
  const course = await read(files);
  expect([...course.hidden.keys()]).toEqual(['a/two/index.json', 'b/two/index.json', 'c/answers.md', 'c/one/index.json', 'one/index.json']);
  expect(outlineOf(course).filter(({ whyWithheld }) => whyWithheld)).toEqual([]);
});

test.each<[string, () => string]>([
  [
    "isn't committed",
    () => checkout({ 'exam/index.json': index(), 'week1/index.json': index() }, { 'structure.json': structure('week1') }),
  ],
  [
    "lists only what isn't committed",
    () => checkout({ 'exam/index.json': index(), 'structure.json': structure('a') }, { 'a/index.json': index() }),
  ],
  ['has a typo', () => allChosen({ ...EXAM, 'structure.json': structure('wek1') })],
])('a structure.json that %s still hides', async (name, folder) => {
  const { output, site } = await buildPages(folder());
  expect(Object.keys(site).filter((path) => path.startsWith('exam'))).toEqual([]);
  expect(output).toContain("exam/index.json (scenario that structure.json doesn't list)");
  expect(output.includes("there's no scenario in")).toBe(name !== "isn't committed");
});

test.runIf(hasLinks)("a link doesn't publish what is hidden", async () => {
  const folder = allChosen(EXAM);
  symlinkSync('exam/solution.md', join(folder, 'notes.md'));
  expect((await readCourse(folder, { purpose: 'build' })).hidden.has('notes.md')).toBe(true);
});

test('drafts stay out of a build with their pictures and translations, but can be previewed and checked', async () => {
  const files = {
    'course.yaml': 'pages: [a.md, _drafts]',
    'a.md': `${UNPUBLISHED}![](a.png)`,
    'b.md': '---\npublished: true\n---\npublished: false',
    'l.md': LESSON.replace('---\n', '---\npublished: false\n'),
    ...empty('a.png l.de.md _drafts/c.md _drafts/c.yaml'),
  };
  const course = await read(files);
  expect([course.pages, course.content, Object.keys(await course.read('files'))]).toEqual([['b.md'], [], ['b.md']]);
  const preview = await readCourse(allChosen(files));
  expect(outlineOf(preview).map(({ whyWithheld }) => whyWithheld)).toEqual(['draft', 'draft', undefined]);
  expect([preview.warnings, '_drafts/c.yaml' in (await preview.read('files'))]).toEqual([[], true]);
  expect((await read({ ...files, 'course.yaml': 'files: [., a.md, _drafts]' })).pages).toEqual(['_drafts/c.md', 'a.md', 'b.md']);
});

test('backups stay out, unless a command or a pattern names them', async () => {
  const backups = empty('a.md~ a.md.~2~ #a.md# a.md.save a.md.save.1 a.md.bak a.md.orig a.md.rej a.swp a.md.old a_BACKUP_812.md ~$a.docx');
  const others = empty('backup.yaml etcd.backup save.sh origin.md');
  expect(await homeOf({ ...backups, ...others })).toEqual(Object.keys(others).sort());
  expect(await homeOf({ ...backups, 'course.yaml': 'files: [., "*.bak"]' })).toEqual(['a.md.bak']);
  expect(await homeOf({ ...backups, 'p.md': sh('cp a.md.orig b\ncat *.md') })).toEqual(['a.md.orig', 'p.md']);
});

test("a zip of the lab's results is known by its content, and fails no check", async () => {
  const results = zipSync({ 'Ada/upload.zip': zipSync({ file: RESULTS }), 'notes.txt': Buffer.from('Hello') });
  const files = { 'week3.dat': results, 'results.zip': zipSync({ 'a.json': Buffer.from('{}') }), 'cut.zip': results.subarray(0, 40) };
  expect([await homeOf(files), (await read(files)).warnings]).toEqual([['cut.zip', 'results.zip'], []]);
  expect(await homeOf({ ...files, 'course.yaml': 'files: [., week3.dat]' })).toContain('week3.dat');
});

test("a mapped repository's structure.json hides its scenarios", async () => {
  const course = await read({
    ...Object.fromEntries(Object.entries(EXAM).map(([path, text]) => [`vendor/${path}`, text])),
    'course.yaml': 'repositories: { https://github.com/ada/code: vendor }',
    'a.md': sh('cd code/exam/k8s\nkubectl apply -f .'),
  });
  expect([...course.mapped[0]!.sources.keys()].filter((path) => path.includes('exam'))).toEqual(['vendor/exam/k8s/pod.yaml']);
});

test('courses keep their titles, and a repeated entry gets a warning that fails no check', async () => {
  const folder = allChosen({
    'course.yaml': 'title: Both',
    'structure.json': '{"items": [{"path": "a", "title": "Basics"}, {"path": "b"}]}',
    'a/one/index.json': index({}, 'Pods'),
    'b/structure.json': structure('../a/one', '../c/two'),
    'c/two/index.json': index({}, 'Jobs'),
  });
  const { output, site } = await buildPages(folder);
  expect(String(site['index.html'])).toMatch(/<summary>Basics<\/summary>.*?>Pods<.*?<summary>b<\/summary>.*?>Jobs</);
  expect(output).toContain(`b/structure.json:4: "../a/one" is in the contents already, so it's listed only under "Basics"`);
  expect(output.match(/^ +course\.yaml/gm)).toHaveLength(1);
  expect((await readCourse(folder)).foundScenarios.warnings).toEqual([]);
});

test.each<[Files, string[]]>([
  [{}, []],
  [{ 's/a.md': '```\ncp /root/b.yaml.bak b.yaml\n```{{exec}}\n\nNext.' }, ['/root/b.yaml.bak']],
  [{ 's/a.md': '```plain\nls\n```{{exec}}\n\n`diff b.yaml b.yaml.bak`{{exec}}' }, ['/root/b.yaml.bak']],
  [{ 's/setup.sh': 'mv ~/b.yaml.bak /etc' }, ['/root/b.yaml.bak']],
])("a scenario's wildcard copies a backup only if its commands name it (%#)", async (files, backups) => {
  const { foundScenarios } = await read({
    's/index.json': index({ intro: { text: 'a.md', background: 'setup.sh' }, assets: { host01: [{ file: '*' }] } }),
    ...empty('s/a.md s/setup.sh s/assets/b.yaml s/assets/b.yaml.bak'),
    ...files,
  });
  expect(
    foundScenarios.playable
      .get('s/index.json')!
      .assets.map(({ path }) => path)
      .sort(),
  ).toEqual(['/root/b.yaml', ...backups]);
});

test('a long list of hidden files gets one line for each folder', async () => {
  const many = Object.fromEntries(Array.from({ length: 50 }, (_, at) => [`exam/k8s/${at}.yaml`, '']));
  const { output } = await buildPages(allChosen({ ...EXAM, ...many }));
  expect(output).toContain("\n  56 files in exam/ (scenario that structure.json doesn't list)\n  exam/k8s/pod.yaml~ (backup file)\n");
});

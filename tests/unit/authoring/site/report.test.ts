/** What the summary of `tabernetes build` says, compared with the output. `SEED=N` builds one other checkout. */
// @covers src/authoring/folder
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { filesOf } from '../../../../src/command/site/site-files.mjs';
import { tabernetes } from '../../command/tabernetes.ts';
import { allChosen, folderWith, git, LESSON, markersIn, writeFiles, type Files } from '../course-folder.ts';

const SEEDS = process.env['SEED'] ? [Number(process.env['SEED'])] : Array.from({ length: 12 }, (_, at) => at + 1);
const MODES = [['--pages'], ['--pages', '--tracked'], ['--tracked'], []];
const MAPPED = ['vendor/code', 'charts', 'files'];

type State = 'tracked' | 'untracked' | 'ignored';

/** What the author hid. The test zips the text of `handed-in`. */
const HIDDEN: Readonly<Record<string, string>> = {
  'home/exam/index.json': '{"title": "@", "backend": {"imageid": "ubuntu"}}',
  'home/exam/solution.md': '@ ![](answer.png)',
  'home/exam/answer.png': '@',
  'home/_drafts/next.md': '@',
  'home/later.md': '---\npublished: false\n---\n@',
  'home/setup.sh~': '# @',
  'home/handed-in': '{"format": 1, "name": "@", "lessons": {}}',
  's/assets/app/web.yaml.orig': '# @',
  'vendor/code/_drafts/next.md': '@',
  'charts/web/values.yaml.bak': '# @',
  'files/#notes#': '@',
};

/** Returns the texts of a course's files by their paths. Each has a `@`, for its marker. */
function templates(lab: string, count: () => number): Record<string, string> {
  const several = (pattern: string, text = '# @'): [string, string][] =>
    Array.from({ length: count() }, (_, at) => [pattern.replace('*', `n${at}`), text]);
  const pictures = [...several('img/*.png'), ...several('img/*.svg', '<svg>@</svg>'), ...several('.img/*.png')];
  const shown = pictures.map(([path]) => `![](${path})`).join('\n');
  const details = { intro: { text: 'intro.md', background: 'setup.sh' }, assets: { host01: [{ file: 'app/**' }] } };
  return {
    'course.yaml': [
      'title: @',
      'language: fr',
      'texts: fr.json',
      'files: { folder: home, include: [., named.yaml] }',
      'repositories: { https://github.com/ada/code: vendor/code, https://charts.example.com: charts }',
      'downloads: { https://example.com/files: files, https://example.com/one.yaml: one.yaml }',
    ].join('\n'),
    'fr.json': '{"site.next": "@"}',
    'README.md': `# @\n${shown}\n~~~sh\nbash setup.sh\n~~~`,
    'lesson.md': `${LESSON}@ ![](lesson.png)`,
    'lesson.png': '@',
    'one.yaml': '# @',
    'home/named.yaml': '# @',
    'home/setup.sh': '. conf/app.env # @\n. .env',
    'home/conf/app.env': '# @',
    'home/.env': '# @',
    'home/.dockerignore': '# @',
    'charts/web/Chart.yaml': 'name: web\nversion: 1.0.0\ndependencies: [{ name: db }] # @',
    'charts/db/Chart.yaml': 'name: db\nversion: 1.0.0 # @',
    'vendor/code/kustomization.yaml': 'envs: [.env] # @',
    'vendor/code/.env': '# @',
    'files/first.yaml': '# @',
    'structure.json': '{"title": "@", "items": [{"path": "s"}]}',
    's/index.json': JSON.stringify({ title: '@', details, backend: { imageid: 'ubuntu' } }),
    's/intro.md': '@ ![](shot.png)',
    's/shot.png': '@',
    's/setup.sh': '# @',
    ...HIDDEN,
    [`out/${lab}downloads/a.yaml.bak`]: '# @',
    ...Object.fromEntries([
      ...pictures,
      ...['docs/*.md', 'home/k8s/*.yaml', 'vendor/code/*.md', 'vendor/code/deep/*.yaml'].flatMap((each) => several(each)),
      ...['charts/web/values-*.yaml', 'charts/db/templates/*.yaml', 'files/*.yaml', 's/assets/app/*.yaml'].flatMap((each) => several(each)),
      ...several(`out/${lab}downloads/*.yaml`),
    ]),
  };
}

function randomCourse(seed: number, options: readonly string[], isCheckout: boolean) {
  let value = seed * 7919;
  const pick = <Item>(items: readonly Item[]): Item => items[(value = (value * 48271) % 0x7fffffff) % items.length]!;
  const texts = Object.entries(templates(options.includes('--pages') ? 'tabernetes/' : '', () => pick([1, 3, 16])));
  const owners = new Map(MAPPED.map((top) => [top, pick(isCheckout ? ['course', 'clone', 'submodule', 'nobody'] : ['clone', 'nobody'])]));
  const files = texts.map(([path, text], number) => {
    const top = MAPPED.find((each) => path.startsWith(`${each}/`));
    const owner = top ? owners.get(top) : isCheckout && 'course';
    // The build refuses a course that lacks one of these, or can't know what it hides.
    const isNeeded = /README|Chart|kustomization|first|fr\.json|named|structure|exam\/index/.test(path);
    let state = pick<State>(isNeeded ? ['tracked'] : ['tracked', 'tracked', 'untracked', 'untracked', 'ignored']);
    if (state === 'tracked' && (!owner || owner === 'nobody')) state = 'untracked';
    const root = top && (owner === 'clone' || owner === 'submodule') ? top : '.';
    return { path, state, root, isBesideTracked: top !== undefined && owner !== 'nobody', text: text.replace('@', `marker${number}x`) };
  });
  const contentOf = (path: string, text: string) => (path === 'home/handed-in' ? zipSync({ ada: Buffer.from(text) }) : text);
  const folder = folderWith(Object.fromEntries(files.map(({ path, text }) => [path, contentOf(path, text)])));
  for (const root of [...MAPPED, '.']) {
    const pathsWith = (state: State): string[] =>
      files
        .filter((file) => file.root === root && file.state === state)
        .map(({ path }) => (root === '.' ? path : path.slice(root.length + 1)));
    writeFiles(join(folder, root), {
      '.gitignore': pathsWith('ignored')
        .map((path) => `/${path}\n`)
        .join(''),
    });
    if (pathsWith('tracked').length === 0) continue;
    git(join(folder, root), 'init');
    git(join(folder, root), 'add', ...pathsWith('tracked'));
    if (owners.get(root) === 'submodule') git(join(folder, root), 'commit', '-m', 'Start');
  }
  for (const [top, owner] of owners) if (owner === 'submodule') git(folder, 'submodule', 'add', `./${top}`, top);
  return { folder, files };
}

test.each(SEEDS)('the summary names every untracked file in the output of the random course %i', async (seed) => {
  const options = MODES[seed % MODES.length]!;
  const { folder, files } = randomCourse(seed, options, options.includes('--tracked') || seed % 3 !== 0);
  const formats = options.includes('--pages') ? 'site,zip' : 'site,zip,single';
  const output = await tabernetes('build', folder, '--out', join(folder, 'out'), '--format', formats, ...options);
  expect(output).toMatch(/^0/);
  const built = Object.entries<Buffer>(filesOf(join(folder, 'out'))).filter(([path]) => !path.includes('downloads/'));
  const markers = new Set(built.flatMap(([, bytes]) => markersIn(bytes)));
  const published = files.filter((_, number) => markers.has(number));
  expect(published.map(({ path }) => path)).toEqual(expect.arrayContaining(['charts/db/Chart.yaml', 'one.yaml', 'home/named.yaml']));

  expect(published.filter(({ path }) => path in HIDDEN || path.endsWith('.bak'))).toEqual([]);
  const hidden = files.filter(({ path, state }) => path in HIDDEN && state === 'tracked');
  expect(hidden.filter(({ path }) => !output.includes(`${path} (`))).toEqual([]);

  const lines = output.split(/^Left out|^Wrote/m)[0]!.split(/\n */);
  const untracked = published.filter(({ state }) => state !== 'tracked');
  expect(untracked.map(({ path }) => path).filter((path) => !lines.includes(path) && !lines.includes(path.replace('home/', '')))).toEqual(
    [],
  );
  expect(untracked.filter(({ isBesideTracked }) => isBesideTracked)).toEqual([]);
});

async function buildPages(files: Files) {
  const folder = allChosen(files);
  const output = await tabernetes('build', folder, '--pages', '--out', join(folder, 'out'));
  return { output, home: String(filesOf(join(folder, 'out'))['index.html']) };
}

test('an SVG that a page shows counts as published', async () => {
  const { output } = await buildPages({ 'a.md': '![](a.svg)', 'a.svg': '<svg/>' });
  expect(output).toContain('Published only in the site:\n  a.svg\n');
  expect(output).not.toContain('Left out');
});

test("without a checkout, a draft isn't named as published", async () => {
  const { output } = await buildPages({ 'a.md': '', 'b.md': '---\ndraft: true\n---\n' });
  expect(output.split('Left out')[0]).not.toContain('b.md');
});

const scenario = (title: string): string => JSON.stringify({ title, backend: { imageid: 'ubuntu' } });

test.each<[Files, string]>([
  [{}, 'Pods'],
  [{ 'b/index.json': scenario('Jobs') }, 'my-course'],
  [{ 'b/index.json': scenario('Jobs'), 'structure.json': '{"title": "Basics"}' }, 'Basics'],
])('a site with only scenarios has a title without a hash (%#)', async (files, title) =>
  expect((await buildPages({ 'a/index.json': scenario('Pods'), ...files })).home).toContain(`<title>${title}</title>`),
);

test('without a checkout, course.yaml is named only as published', async () => {
  const { output } = await buildPages({ 'a.md': '', 'course.yaml': 'title: Notes' });
  expect(output).toMatch(/^Also published.*\n {2}course\.yaml$/m);
  expect(output).not.toContain('Left out');
});

/** A build publishes only what someone chose. `SEED=N` builds one other random course. */
// @covers src/authoring/folder
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readCourse } from '#authoring';
import { filesOf } from '../../../../src/command/site/site-files.mjs';
import { tabernetes } from '../../command/tabernetes.ts';
import { checkout, FIGURE, folderWith, git, LESSON, markersIn, TASK, type Files } from '../course-folder.ts';

const SEEDS = process.env['SEED'] ? [Number(process.env['SEED'])] : Array.from({ length: 12 }, (_, at) => at + 1);
const sh = (commands: string): string => `\n~~~sh\n${commands}\n~~~\n`;
const empty = (paths: string): Files => Object.fromEntries(paths.split(' ').map((path) => [path, '']));
const asDraft = (text: string, line = 'draft: true'): string =>
  text.startsWith('---') ? text.replace('---\n', `---\n${line}\n`) : `---\n${line}\n---\n${text}`;

interface Planted {
  readonly path: string;
  text: string;
  readonly isTracked: boolean;
  /** Whether someone chose it. The generator knows that from how it made the file. */
  readonly isChosen: boolean;
}

/** Each file has its own marker, in its name if that's free, and in its text. */
function randomCourse(seed: number, isCheckout: boolean) {
  let value = seed * 7919;
  const pick = <Item>(items: readonly Item[]): Item => items[(value = (value * 48271) % 0x7fffffff) % items.length]!;
  const files: Planted[] = [];
  const settings = { publish: {} as Record<string, boolean>, pages: [] as string[] };
  const nextPath = (extension: string, folder = pick(['', 'labs/', 'labs/week 1/', 'notes/'])): string =>
    `${folder}${pick(['pod', 'answers', 'bob', 'FinalGrades'])}-marker${files.length}x.${extension}`;
  function add(path: string, text: string, isChosen: boolean, isTracked = true): Planted {
    files.push({ path, text: `${text}\n`.replace('@', `marker${files.length}x`), isTracked, isChosen });
    return files.at(-1)!;
  }
  /** `user` is the page that leads to the file. */
  function plant(path: string, text: string, user?: Planted, isDraft = false): Planted {
    const [answer, isTracked] = [pick([true, false, ...Array<undefined>(6)]), pick([true, false])];
    if (answer !== undefined) settings.publish[path] = answer;
    return add(path, text, !isDraft && (answer ?? (isCheckout ? isTracked : user?.isChosen === true)), isTracked);
  }
  const home = add('README.md', '# @', true);
  const pages = [home];
  function addFile(user: Planted | undefined, isDraft = false): void {
    const path = nextPath(pick(['yaml', 'csv', 'txt', 'png', 'xlsx']));
    const uses = path.endsWith('.png') ? [`![](</${path}>)`] : [`[a](</${path}>)`, sh(`cat "${path}"`)];
    // These only look like uses.
    home.text += pick([`\n<!-- [a](<${path}>) -->\n`, `\n~~~md\n[a](<${path}>)\n~~~\n`, sh(`rm "${path}"\nls *`), '']);
    if (user) user.text += `\n${pick(uses)}\n`;
    plant(path, '# @', user, isDraft);
  }
  function addPage(): void {
    const user = pick([undefined, pick(pages), pick(pages)]);
    const page = plant(nextPath('md'), pick(['# @', '# @', `${LESSON}@`, `${TASK}\n@`]), user);
    if (user) user.text += `\n${pick([`[a](</${page.path}>)`, `<a href="/${page.path}">a</a>`])}\n`;
    if (page.text.startsWith('#')) pages.push(page);
  }
  function addDraft(): void {
    const [text, extension] = pick([...['# @', `${LESSON}@`, `${TASK}\n@`, `${FIGURE}@`].map((each) => [each, 'md']), ['# @', 'markdown']]);
    const draft = plant(nextPath(extension!), asDraft(text!, pick(['draft: true', 'published: false'])), undefined, true);
    plant(draft.path.replace(/\.\w+$/, '.de$&'), '# @', undefined, true);
    pick(pages).text += `\n[a](</${draft.path}>)\n`;
    addFile(draft, true);
  }
  function addDraftFolder(): void {
    const folder = `week${files.length}/`;
    plant(folder + pick(['index.md', 'README.md']), asDraft('# @'), undefined, true);
    for (const name of ['solution.yaml', 'a/b.md']) plant(folder + name, '# @', undefined, true);
    home.text += `\n<!-- [a](${folder}solution.yaml) -->\n${sh(`ls ${folder}`)}`;
  }
  function addScenario(): void {
    const [folder, isDraft, isListed] = [`s${files.length}`, pick([true, false, false]), pick([true, false])];
    if (isListed) settings.pages.push(folder);
    const details = { intro: { text: 'intro.md' }, assets: { host01: [{ file: '*.yaml' }] } };
    const index = add(
      `${folder}/index.json`,
      JSON.stringify({ title: '@', draft: isDraft, details }),
      !isDraft && (isCheckout || isListed),
    );
    add(`${folder}/intro.md`, '@', index.isChosen);
    for (let count = 0; count < 3; count++) plant(nextPath('yaml', `${folder}/assets/`), '# @', index, isDraft);
    plant(nextPath('csv', `${folder}/assets/`), '@', undefined, isDraft);
  }
  add('charts/web/Chart.yaml', 'name: web\nversion: 1.0.0 # @', true);
  const addToChart = (): unknown => plant(nextPath('yaml', 'charts/web/'), '# @', home);
  const addUsed = (): void => addFile(pick(pages));
  const addStray = (): void => addFile(undefined);
  for (let count = 0; count < 40; count++)
    pick([addPage, addPage, addUsed, addUsed, addStray, addDraft, addDraftFolder, addScenario, addToChart])();
  const yaml = JSON.stringify({ ...settings, repositories: { 'https://charts.example.com': 'charts' } });
  const folder = folderWith({ ...Object.fromEntries(files.map(({ path, text }) => [path, text])), 'course.yaml': yaml });
  if (isCheckout) git(folder, 'init');
  if (isCheckout) git(folder, 'add', ...files.filter(({ isTracked }) => isTracked).map(({ path }) => path));
  return { folder, files };
}

test.each(SEEDS)('the random course %i publishes what was chosen, and nothing else', async (seed) => {
  const hasPages = seed % 4 < 2;
  const { folder, files } = randomCourse(seed, seed % 2 === 0);
  const options = hasPages ? ['--pages', '--format', 'site,zip'] : ['--format', 'site,zip,single,scorm'];
  expect(await tabernetes('build', folder, '--out', join(folder, 'out'), ...options)).toMatch(/^0/);
  const built = Object.entries<Buffer>(filesOf(join(folder, 'out')));
  const inTexts = new Set(built.flatMap(([, bytes]) => markersIn(bytes)));
  const inOutput = new Set([...inTexts, ...markersIn(Buffer.from(built.map(([path]) => path).join()))]);
  // A published page may name a file that isn't, but nothing else may.
  const said = new Set(files.flatMap(({ text, isChosen }) => (isChosen ? markersIn(Buffer.from(text)) : [])));
  const contents = new Set(built.flatMap(([, bytes]) => markersIn(bytes, /marker(\d+)x(?!\.)/g)));
  const leaked = files.filter(({ isChosen }, number) => !isChosen && (contents.has(number) || (inOutput.has(number) && !said.has(number))));
  expect(leaked.map(({ path }) => path)).toEqual([]);
  // A picture is published only with a page that shows it.
  const missing = files.filter(({ isChosen, path }, number) => isChosen && !path.endsWith('.png') && !contents.has(number));
  expect(missing.map(({ path }) => path)).toEqual([]);
});

const read = (folder: string) => readCourse(folder, { purpose: 'build' });
const publishedIn = async (folder: string): Promise<string> =>
  [...(await read(folder)).scan.files.keys()]
    .filter((path) => !/^(README\.md|course\.yaml)$/.test(path))
    .sort()
    .join(' ');

const AROUND: Files = {
  ...empty('pod.yaml k8s/a.yaml k8s/notes.txt k8s/deep/b.yaml bob/own.yaml app/main.go app/notes.txt base/c.yaml base/d.yaml'),
  ...empty('web/values.yaml web/templates/e.yaml web/todo.txt'),
  'web/Chart.yaml': '',
  'app/Dockerfile': 'FROM golang\nCOPY main.go .',
  'base/kustomization.yaml': 'resources: [c.yaml] # d.yaml',
  'prod/kustomization.yaml': 'resources:\n- ../base',
  'run.sh': '# cat pod.yaml\nkubectl apply -f k8s/a.yaml',
};

test.each<[string, string, Files?]>([
  ['kubectl apply -f k8s', 'k8s/a.yaml'],
  ['kubectl apply -R -f ./k8s/', 'k8s/a.yaml k8s/deep/b.yaml'],
  ['cd k8s\ncd deep\nkubectl apply -f .', 'k8s/deep/b.yaml'],
  ['kubectl apply -k prod', 'base/c.yaml base/kustomization.yaml prod/kustomization.yaml'],
  ['helm install a web', 'web/Chart.yaml web/templates/e.yaml web/values.yaml'],
  ['docker build -t a app', 'app/Dockerfile app/main.go'],
  ['bash ~/run.sh', 'k8s/a.yaml run.sh'],
  ['cp -r k8s/deep mine', 'k8s/deep/b.yaml'],
  ['kubectl apply -f own.yaml\nls k8s\ncat *\ncp -r . /tmp\nkubectl get pod -o yaml > pod.yaml', ''],
  ['curl https://example.org/pod.yaml', ''],
  [
    'kubectl apply -f https://github.com/ada/k8s/raw/main/pod.yaml',
    'pod.yaml',
    { 'course.yaml': 'repository: https://github.com/ada/k8s' },
  ],
  ['cd k8s', 'k8s/a.yaml p.md', { 'course.yaml': 'pages: [p.md]', 'p.md': sh('cat a.yaml') }],
  ['ls', 'k8s/a.yaml k8s/deep/b.yaml k8s/notes.txt', { 'course.yaml': 'files: k8s' }],
  ['ls', 'pod.yaml', { 'course.yaml': 'files: [., pod.yaml]' }],
  ['ls', 'k8s/a.yaml k8s/notes.txt', { 'course.yaml': 'publish: { k8s: true, k8s/deep/: false }' }],
])('outside a checkout, %j publishes %j', async (commands, paths, files) =>
  expect(await publishedIn(folderWith({ ...AROUND, 'README.md': sh(commands), ...files }))).toBe(paths),
);

test.each([
  ['kubectl apply -f app.yaml', 'one/app.yaml'],
  ['kubectl apply -f top.yaml', 'top.yaml'],
  ['kubectl apply -f ~/app.yaml', 'app.yaml'],
  ['cd ~\nkubectl apply -f app.yaml', 'app.yaml'],
  ['cd more\nkubectl apply -f app.yaml', 'one/more/app.yaml'],
  ['kubectl apply -f .', 'one/app.yaml'],
  ['mkdir mine && cd mine\nkubectl apply -f .', ''],
  ['kubectl create configmap site --from-file=html/', 'one/html/index.html'],
])("a chapter's %j publishes %j, and no file of another folder", async (commands, paths) => {
  const around = empty('app.yaml top.yaml class.json one/app.yaml one/more/app.yaml one/html/index.html one/html/notes.md');
  const folder = folderWith({ ...around, 'README.md': '[a](one/)', 'one/README.md': sh(commands) });
  expect((await publishedIn(folder)).replace('one/README.md', '').trim()).toBe(paths);
});

test('a draft takes along only what no published page uses, also if course.yaml lists it', async () => {
  const folder = checkout({
    'course.yaml': 'content: [l.md, t.md]',
    'README.md': sh('kubectl apply -f both.yaml'),
    'l.md': LESSON,
    't.md': asDraft(TASK),
    'd.md': asDraft(`[a](p.md) <tabernetes-lab figure="f.md">${sh('cat both.yaml README.md\nsh only.sh')}`),
    'f.md': FIGURE,
    'only.sh': 'cat only.yaml',
    's/index.json': '{"details": {"intro": {"text": "a.md"}}}',
    's/a.md': asDraft(''),
    ...empty('both.yaml only.yaml p.md f.de.md s/verify.sh'),
  });
  expect([await publishedIn(folder), (await read(folder)).content]).toEqual(['both.yaml l.md p.md', [{ kind: 'lesson', path: 'l.md' }]]);
});

test("a translation stays out with its task, and doesn't pass for a page", async () =>
  expect(await publishedIn(checkout({ 't.de.md': 'Lösung' }, { 't.md': TASK }))).toBe(''));

test('check has the pages that a build leaves out, but not the files that readers would miss', async () => {
  const folder = checkout({ 'a.md': sh('cat a.yaml') }, { 'b.md': sh('cat b.yaml'), ...empty('a.yaml b.yaml c.yaml') });
  const course = await readCourse(folder, { purpose: 'check' });
  expect([Object.keys(await course.read('files')), [...course.unpublished.keys()]]).toEqual([
    ['a.md', 'b.md', 'b.yaml'],
    ['a.yaml', 'b.md', 'b.yaml', 'c.yaml'],
  ]);
  expect(course.warnings).toMatchObject([{ file: 'a.md', line: 3, message: `readers won't have "a.yaml" (not tracked by Git)` }]);
});

/** `tabernetes build --pages`. */
// @covers src/authoring/pages
import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { zipEntries } from '#stdlib/zip';
import { filesOf } from '../../../../src/command/site/site-files.mjs';
import { tabernetes } from '../../command/tabernetes.ts';
import { allChosen, folderWith, hasLinks, KUBECONFIG, LESSON, TASK, writeFiles } from '../course-folder.ts';

const PNG = Buffer.from([0x89, 0x50, 0, 0]);
const run = (folder: string, ...options: string[]): Promise<string> =>
  tabernetes('build', folder, '--pages', '--out', join(folder, 'out'), ...options);

async function build(folder: string, ...options: string[]) {
  const output = await run(folder, ...options);
  expect(output).toMatch(/^0/);
  const files: Record<string, Buffer> = filesOf(join(folder, 'out'));
  const own = Object.keys(files).filter((path) => !/^(tabernetes[/-]|service-worker|\.nojekyll)/.test(path));
  const part = (path: string, tag: string): string => new RegExp(`<${tag}[^]*?</${tag.split(' ')[0]}>`).exec(String(files[path]))![0];
  return { output, files, own: own.sort(), part };
}

const urlsIn = (html: string): string[] => Array.from(html.matchAll(/(?:href|src)="([^"]*)"/g), ([, url]) => url!);

test('pages get titles, the order of course.yaml, and links to their neighbors', async () => {
  const { part } = await build(
    allChosen({
      'course.yaml': 'title: A <b>\nlanguage: de\ntexts: de.json\npages: [labs, z.md, labs/1.md]',
      'de.json': '{"site.previous": "<Davor>"}',
      'my-notes.md': 'Text',
      'z.md': '---\ntitle: "Z: <i>"\n---\n# Other',
      'labs/1.md': '<h1 align=center>One</h1>',
      'labs/10.md': '```\n# Comment\n```\n## `Ten`',
      'labs/2.md': 'Two\n===',
    }),
  );
  const titles = Array.from(part('index.html', 'nav class="contents').matchAll(/">([^<]+)<\/a>/g), ([, title]) => title);
  expect(titles).toEqual(['Two', 'Ten', 'Z: &#60;i&#62;', 'One', 'My notes']);
  expect(part('labs/10.html', 'title')).toBe('<title>Ten · A &#60;b&#62;</title>');
  expect(part('labs/10.html', 'nav class="neighbors')).toMatch(/href="2.html"><span>&#60;Davor.*href="..\/z.html"><span>Weiter/);
});

test.each([
  ['<../Größe, (1)/a b.md#Größe-1>', '../Gr%C3%B6%C3%9Fe%2C%20(1)/a%20b.html#gr%C3%B6%C3%9Fe-1'],
  ['../README.md', '../'],
  ['/', '../'],
  ['/docs/b.md', 'b.html'],
  ['/b', 'b.html'],
  ['B.html', 'b.html'],
  ['../b/', 'b.html'],
  ['#a', '#a'],
  ['../k8s', '../k8s/'],
  ['../k8s/pod.yaml#L2', '../k8s/pod.yaml.html'],
  ['/logo.png', 'public/logo.png'],
  ['../l.md', '../tabernetes/?lesson=l.md'],
  ['../tabernetes/c.md', '../tabernetes-course/c.html'],
])('a link to %s leads to %s', async (written, url) => {
  const { part, files } = await build(
    allChosen({
      ...{ 'README.md': '', 'docs/a.md': `# A\n[link](${written})`, 'docs/b.md': '', 'docs/public/logo.png': PNG, 'l.md': LESSON },
      ...{ 'Größe, (1)/a b.md': '# Größe\n# Größe', 'k8s/pod.yaml': 'kind: Pod', 'tabernetes/c.md': '' },
    }),
  );
  expect(urlsIn(part('docs/a.html', 'article'))).toEqual([url]);
  const { pathname } = new URL(url, 'https://site.example/docs/a.html');
  expect(Object.keys(files)).toContain(decodeURIComponent(pathname.replace(/\/$/, '/index.html').slice(1)));
});

test('links publish pictures and views of files, and nothing that is private, outside or able to run', async () => {
  const targets = ['../outside.png', '%2e%2e/outside.png', '..\\outside.png', 'link.png', '.env', 'config', 'draft.md', 'secret/a.png'];
  const folder = allChosen({
    'course.yaml': 'repository: https://github.com/o/n\nfiles: { exclude: [secret] }',
    'README.md': `![](a.png) ![](https://github.com/o/n/raw/main/b.png) ![](c.svg) [d](d.html)\n${targets.map((each) => `[x](${each})`).join('\n')}`,
    ...{ 'a.png': PNG, 'b.png': PNG, 'unused.png': PNG, '../outside.png': PNG, 'secret/a.png': PNG, '.env': '', config: KUBECONFIG },
    ...{ 'c.svg': '<svg onload="go()"/>', 'd.html': '<script>go()</script>', 'draft.md': '---\ndraft: true\n---\n' },
    ...{ 'l.md': LESSON, 'l.de.md': '## Schau', 'damaged.md': `x\n${LESSON}\n\`\`\`solution\n- ls\n\`\`\`` },
  });
  if (hasLinks) symlinkSync(join(folder, '../outside.png'), join(folder, 'link.png'));
  const { own, part, output } = await build(folder);
  expect(own).toEqual(['a.png', 'b.png', 'd.html.html', 'index.html']);
  expect(urlsIn(part('index.html', 'article'))).toEqual(['a.png', 'b.png', expect.stringMatching(/^data:image\/svg/), 'd.html.html']);
  expect(part('d.html.html', 'article')).not.toContain('<script');
  expect(output.match(/README\.md:\d+(?=: broken link)/g)).toEqual(targets.map((_, at) => `README.md:${at + 2}`));
});

test("a link to a draft's folder says why it's broken", async () => {
  const { output } = await build(folderWith({ 'README.md': '[a](week9/)', 'week9/index.md': '---\ndraft: true\n---\n' }));
  expect(output).toContain('broken link: "week9" is left out (draft)');
});

test('in a checkout, only tracked files and those that course.yaml names are published', async () => {
  const folder = folderWith({ 'a.md': '![](new.png)', 'labs/1.md': '' });
  execFileSync('git', ['init'], { cwd: folder, stdio: 'pipe' });
  expect(await run(folder)).toMatch(/^1: .*no Markdown pages.*"git add" it:\n {2}a.md/s);
  execFileSync('git', ['add', '.'], { cwd: folder });
  const course = 'pages: [named.md, labs]\nlanguage: fr\ntexts: fr.json\nfiles: [., vendor]\ndownloads: { https://old.example.com: . }';
  writeFiles(folder, { 'labs/private.md': '' });
  writeFiles(folder, { 'course.yaml': course, 'fr.json': '{}', 'named.md': '', 'notes.md': '', 'new.png': PNG, 'vendor/x': '', y: '' });
  const { own, files, output } = await build(folder);
  expect(own).toEqual(['a.html', 'index.html', 'labs/1.html', 'named.html']);
  const pathsIn = (part: string): string[] =>
    Array.from(zipEntries(Object.entries(files).find(([path]) => path.includes(part))![1]), ({ path }) => path);
  expect(pathsIn('course-files')).toEqual(['a.md', 'labs/1.md', 'named.md', 'vendor/x']);
  expect(pathsIn('course-url')).toEqual(['a.md', 'labs/1.md']);
  expect(output).toContain('"git add" it:\n  labs/private.md\n  new.png\n  notes.md\n  y');
});

test('a second build removes old pages, keeps embed.json, and changes the service worker', async () => {
  const folder = allChosen({ 'course.yaml': 'files: [k]', k: '', 'a.md': 'one', 'b.md': '' });
  const first = await build(folder);
  expect((await build(folder)).files).toEqual(first.files);
  writeFiles(folder, { 'course.yaml': 'files: [k]\npublish: { a.md: true, b.md: false }', 'out/tabernetes/embed.json': '{"a":1}' });
  const { own, files } = await build(folder, '--format', 'site,zip');
  expect(own).toEqual(['a.html', 'index.html']);
  expect(files['service-worker.js']).not.toEqual(first.files['service-worker.js']);
  const zipped = new Map(Array.from(zipEntries(files['tabernetes-site.zip']!), (entry) => [entry.path, Buffer.from(entry.read())]));
  expect([zipped.get('a.html'), String(zipped.get('tabernetes/embed.json'))]).toEqual([files['a.html'], '{"a":1}']);
});

test("a build doesn't remove the author's copy of a picture that it no longer needs", async () => {
  const folder = allChosen({ 'a.md': '![](a.png)', 'a.png': PNG, 'out/a.png': PNG });
  await build(folder);
  writeFiles(folder, { 'a.md': '' });
  expect((await build(folder)).own).toContain('a.png');
});

test('a folder may be named like a page', async () =>
  expect((await build(allChosen({ 'a.md': '', 'a.html/b.md': '' }))).own).toEqual(['a-2.html', 'a.html/b.html', 'index.html']));

test.each(['NUMBER.md', 'NUMBER/a.md'])('only the home page of a large course lists each %s', async (name) => {
  const paths = Array.from({ length: 200 }, (_, at) => name.replace('NUMBER', String(at)));
  const { part } = await build(allChosen(Object.fromEntries(paths.map((path) => [path, '']))));
  expect(urlsIn(part('index.html', 'nav class="contents'))).toHaveLength(200);
  const contents = part(paths[100]!.replace('.md', '.html'), 'nav class="contents');
  expect(urlsIn(contents)).toHaveLength(152);
  expect(contents).toMatch(/All pages.*aria-current.*All pages/s);
});

test("a scenario's pages can be linked by their files and work offline, and a build without pages says that it lacks them", async () => {
  const folder = allChosen({
    'README.md': '[Step](s/one/text.md)',
    's/index.json': '{"details": {"intro": {"text": "a.md"}, "steps": [{"text": "one/text.md"}]}}',
    ...{ 's/a.md': '', 's/one/text.md': '' },
  });
  const { part, files } = await build(folder);
  expect(urlsIn(part('index.html', 'article'))).toEqual(['s/step-1.html']);
  expect(String(files['service-worker.js'])).toContain('"tabernetes/scenario.js"');
  expect(await tabernetes('build', folder, '--out', join(folder, 'out'))).toMatch(/^0.*s\/index.json:1: .* only with --pages/s);
});

test.each([
  [{ 'a.md': '' }, ['--format', 'site,scorm'], /^2: .*--pages works with the formats site and zip/],
  [{ 'a.md': '' }, ['--format', 'single'], /^2: .*Build single without it/],
  [{ a: '' }, [], /^1: .*has no Markdown pages/],
  [{ 'a.md': '', 'course.yaml': 'pages:\n- a.md\n- b' }, [], /^1: course.yaml:3: pages: no file matches "b"/],
  [{ 'a.md': '', 'course.yaml': 'pages: [../a.md]' }, [], /^1: course.yaml:1: .*inside the course's folder/],
])('%j with %j is refused', async (files, options, message) => expect(await run(allChosen(files), ...options)).toMatch(message));

test('pages that need a site generator get one warning', async () => {
  const { output } = await build(allChosen({ 'a.md': '# A\n\n<Video />', 'b.md': '{{< note >}}', 'c.md': '<pod-name>' }));
  expect(output.match(/.*site generator.*/g)).toEqual([expect.stringContaining('a.md:3: "<Video" needs a site generator (2 pages')]);
});

test("the contents and Next leave out the repository's own files, unless course.yaml lists them", async () => {
  const files = { 'README.md': '[a](CLAUDE.md)', 'CLAUDE.md': '', '1-todos.md': '# TODOs', 'security.md': '', 'x/TODO.md': '' };
  const plain = await build(allChosen(files));
  expect(urlsIn(plain.part('index.html', 'nav class="contents'))).toEqual(['./', 'security.html', 'x/TODO.html']);
  expect(urlsIn(plain.part('index.html', 'main'))).toEqual(['CLAUDE.html', 'security.html']);
  expect(plain.output).toMatch(/Reading order: by path.*\nNot in the contents: 1-todos.md, CLAUDE.md /);
  const listed = await build(allChosen({ ...files, 'course.yaml': 'pages: [README.md, CLAUDE.md]' }));
  expect(urlsIn(listed.part('index.html', 'nav class="neighbors'))).toEqual(['CLAUDE.html']);
  expect(listed.output).not.toContain('Reading order');
});

test("a repeated title gets the folder's name, or else the file's", async () => {
  const { part } = await build(allChosen({ 'jobs/a.md': '# Hints', 'pods/a.md': '# Hints', 'x/one.md': '# Lab', 'x/two.md': '# Lab' }));
  expect(part('pods/a.html', 'title')).toContain('Hints (Pods) ·');
  expect(part('pods/a.html', 'nav class="neighbors')).toMatch(/Hints \(Jobs\).*Lab \(One\)/);
  expect(part('pods/a.html', 'nav class="contents')).toContain('Lab (Two)');
  expect(part('pods/a.html', 'h1')).toContain('>Hints<');
});

test('the summary says when the ID comes from an origin on disk', async () => {
  const folder = allChosen({ 'a.md': '' });
  for (const command of ['init -q', 'add .', 'remote add origin /mirror/repo']) execFileSync('git', command.split(' '), { cwd: folder });
  expect((await build(folder)).output).toContain("Course ID: repo-6517c91f (from the last name in the path of Git's origin");
});

test('a link keeps the heading or the place that it names, and a missing heading gets a warning', async () => {
  const targets = ['setup.md#clean-up', 'setup.md#step-1-install', 'setup.md#gone', 'slides.pdf#page=2', 't.md', 'tabernetes/?speed=2'];
  const { part, output } = await build(
    allChosen({
      'a.md': targets.map((target) => `[x](${target})`).join('\n'),
      'setup.md': '# Setup\n## Step 1 - Install\n## Clean up',
      'slides.pdf': PNG,
      't.md': TASK,
    }),
  );
  expect(urlsIn(part('a.html', 'article'))).toEqual([
    'setup.html#clean-up',
    'setup.html#step-1---install',
    'setup.html',
    'slides.pdf#page=2',
    'tabernetes/?task=t.md',
    'tabernetes/?speed=2',
  ]);
  expect(output.match(/\S+ broken link.*/g)).toEqual(['a.md:3: broken link: setup.md has no such heading']);
});

test("a page's frame has its headings, the contents by folder, and the ways to the home page and the lab", async () => {
  const { part } = await build(
    allChosen({
      'README.md': '# Course',
      'day-1/a.md': '# Pods\n## Create\n### With YAML\n#### Details\n## Delete',
      'day-1/README.md': '# Monday',
      'day-2/a.md': '# Jobs',
      'day-2/b.md': '# CronJobs',
      'l.md': LESSON,
    }),
  );
  const page = 'day-1/a.html';
  expect(part(page, 'header')).toMatch(/class="home" href="\.\.\/">Course<.*class="lab" href="\.\.\/tabernetes\/"/);
  expect(part(page, 'nav class="headings').match(/<li.*?<\/li>/g)).toEqual([
    '<li><a href="#create">Create</a></li>',
    '<li class="inner"><a href="#with-yaml">With YAML</a></li>',
    '<li><a href="#delete">Delete</a></li>',
  ]);
  const contents = part(page, 'nav class="contents');
  expect(urlsIn(contents)).toEqual(['../', './', 'a.html', '../day-2/a.html', '../day-2/b.html', '../tabernetes/?lesson=l.md']);
  expect(contents.match(/(?<=<details open><summary>)Day \d/g)).toEqual(['Day 1', 'Day 2']);
  expect(contents.match(/href="[^"]*" aria-current/g)).toEqual(['href="a.html" aria-current']);
  expect(part(page, 'nav class="neighbors').match(/rel="\w+" href="[^"]*"/g)).toEqual([
    'rel="prev" href="./"',
    'rel="next" href="../day-2/a.html"',
  ]);
  expect(urlsIn(part('day-2/b.html', 'nav class="neighbors'))).toEqual(['a.html']);
});

test('a linked folder lists its own files and subfolders, and a file is shown with its text', async () => {
  const { part } = await build(allChosen({ 'a.md': '[x](k8s)', 'k8s/notes.txt': 'a < b', 'k8s/more/b.txt': '', 'k8s-old/c.txt': '' }));
  expect(urlsIn(part('k8s/index.html', 'article')).sort()).toEqual(['more/', 'notes.txt.html']);
  expect(part('k8s/notes.txt.html', 'code')).toContain('>a &#60; b\n<');
});

const OWN = 'https://github.com/o/n';

async function urlsOf(settings: string, written: readonly string[]) {
  const { part, own, output } = await build(
    allChosen({
      'course.yaml': settings,
      ...{ 'README.md': '', 'a.md': written.join('\n'), 'labs/README.md': '', 'labs/a b.md': '# A\n## Clean up', 'l.md': LESSON },
      ...{ 'k8s/pod.yaml': 'kind: Pod', 'k8s/a.png': PNG, 'draft.md': '---\ndraft: true\n---\n', 'secret/README.md': '' },
      'answers.pdf': Buffer.alloc(300_000),
    }),
  );
  expect(output).not.toMatch(/broken link|other host/);
  expect(own).not.toContain('answers.pdf');
  return urlsIn(part('a.html', 'article'));
}

test("a link into the course's repository stays on the site only if its target is published", async () => {
  const links = [
    [`${OWN}/blob/main/labs/a%20b.md#clean-up`, 'labs/a%20b.html#clean-up'],
    [`${OWN}/blob/release/1.0/labs/a%20b.md#user-content-clean-up`, 'labs/a%20b.html#clean-up'],
    ['http://www.github.com/O/N/tree/master/labs/#readme', 'labs/'],
    [`${OWN}/tree/main`, './'],
    [`${OWN}/tree/refs/heads/dev/k8s`, 'k8s/'],
    [`${OWN}/blob/0123abc/k8s/pod.yaml#L1`, 'k8s/pod.yaml.html'],
    [`${OWN}/blob/main/l.md`, 'tabernetes/?lesson=l.md'],
    ...['', '/issues/1', '-fork/blob/main/README.md', '/raw/main/k8s/pod.yaml', '/blob/main/README.md?plain=1'].map((end) => [OWN + end]),
    ...['main/draft.md', 'main/gone/README.md', 'dev/secret/README.md', 'main/answers.pdf'].map((end) => [`${OWN}/blob/${end}`]),
  ];
  const written = links.map(([url]) => `[x](${url})`);
  expect(await urlsOf(`repository: ${OWN}\nfiles: { exclude: [secret] }`, written)).toEqual(links.map((pair) => pair.at(-1)));
});

test("the repository's URLs work on GitLab, and for a course in a subfolder with a folder for its files", async () => {
  const url = 'https://git.example.com/team/sub/n';
  const written = [`[x](${url}/-/blob/main/c/labs/README.md?ref_type=heads)`, `![](${url}/-/raw/main/c/k8s/a.png)`];
  const outside = `${url}/-/blob/main/README.md`;
  const settings = `repository: { url: ${url}, folder: c/k8s }\nfiles: k8s`;
  expect(await urlsOf(settings, [...written, `[x](${outside})`])).toEqual(['labs/', 'k8s/a.png', outside]);
});

test("a picture in the course's repository is the local file", async () => {
  const urls = [`${OWN}/blob/main/k8s/a.png?raw=true`, 'https://raw.githubusercontent.com/o/n/refs/heads/main/k8s/a.png'];
  const written = urls.map((url) => `![](${url})`);
  expect(await urlsOf(`repository: ${OWN}`, written)).toEqual(['k8s/a.png', 'k8s/a.png']);
});

test("it turns off Jekyll, unless the output folder has the author's own Markdown", async () => {
  const folder = allChosen({ 'a.md': '' });
  await build(folder);
  expect(Object.keys((await build(folder)).files)).toContain('.nojekyll');
  expect(Object.keys((await build(allChosen({ 'a.md': '', 'out/blog.md': '' }))).files)).not.toContain('.nojekyll');
});

test.each([
  [{ 'course.YML': 'title: A' }, /^1: .*Rename course.YML to course.yaml/],
  [{ 's/index.JSON': '{"backend": {"imageid": "ubuntu"}}' }, /^0.*s\/index.JSON:1: rename this to index.json/s],
  [{ 's/index.json': '\n' }, /^0.*s\/index.json:1: this is empty/s],
])('%j is not ignored', async (files, message) =>
  expect(await run('course.YML' in files ? folderWith(files) : allChosen({ 'a.md': '', ...files }))).toMatch(message),
);

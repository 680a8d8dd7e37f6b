/** What `tabernetes build` publishes and reports for a page with `<tabernetes-lab>`. */
// @covers src/authoring/pages/dropped-tags.ts
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { CourseManifest } from '#course';
import { unzipSync } from 'fflate';
import { filesOf } from '../../../../src/command/site/site-files.mjs';
import { tabernetes } from '../../command/tabernetes.ts';
import { FIGURE, allChosen, LESSON, TASK, type Files } from '../course-folder.ts';

const GERMAN =
  '---\ntitle: Eine Notiz\n---\n\nWohin?\n\n```act\nsays: Speichern\n```\n\n```checks\nsaved: kubectl speichert\n```\n\n### Why\n\nIn etcd mit {{ etcd.running }} Member.\n';
const tag = (attributes: string): string => `# Page\n\n<tabernetes-lab ${attributes}>\n`;

function run(files: Files, ...options: string[]) {
  const folder = allChosen(files);
  return { out: join(folder, 'out'), printed: tabernetes('build', folder, '--out', join(folder, 'out'), ...options) };
}

async function build(given: Files, ...options: string[]) {
  const { out, printed } = run(given, ...options);
  const output = await printed;
  expect(output).toMatch(/^0/);
  const files: Record<string, Buffer> = filesOf(out);
  const lab = options.includes('--pages') ? 'tabernetes/' : '';
  const manifest = JSON.parse(/id="course">(.*?)<\/script>/.exec(String(files[`${lab}index.html`]))![1]!) as CourseManifest;
  const pathsIn = (part: 'content' | 'files'): string[] => Object.keys(unzipSync(files[lab + manifest.archives[part]!.url]!));
  return { files, manifest, pathsIn, warnings: output.match(/(?<=^Warning: ).*/gm) ?? [] };
}

test.each(['figures/mine.md', './figures/mine.md', '../week/figures/mine.md', 'week/figures/mine.md', '/week/figures/mine.md'])(
  'the figure %s is published only for its frame',
  async (written) => {
    const { files, manifest, pathsIn, warnings } = await build(
      { 'week/a.md': tag(`figure="${written}"`), 'week/figures/mine.md': FIGURE, 'week/figures/mine.de.md': GERMAN },
      '--pages',
    );
    expect(String(files['week/a.html'])).toContain('<tabernetes-lab figure="week/figures/mine.md"></tabernetes-lab>');
    expect(pathsIn('content')).toEqual(['week/figures/mine.de.md', 'week/figures/mine.md']);
    expect(pathsIn('files')).toEqual(['week/a.md']);
    expect(Object.keys(files).filter((path) => path.includes('figures'))).toEqual([]);
    expect(manifest).toMatchObject({ content: [], hasPages: true });
    expect(String(files['service-worker.js'])).toContain('tabernetes/tabernetes-lab.js');
    expect(warnings).toEqual([]);
  },
);

test('a lesson or task stays one, and is published even if course.yaml lists only others', async () => {
  const { files, manifest, pathsIn, warnings } = await build(
    {
      'course.yaml': 'content: [week/l.md]',
      'week/a.md': ['lesson="l.md"', 'task="t.md"', 'lesson="lose-quorum"', 'lesson="no.md"'].map(tag).join(''),
      'week/l.md': LESSON,
      'week/t.md': TASK,
    },
    '--pages',
  );
  expect(String(files['week/a.html']).match(/(?<=-lab \w+=")[^"]+/g)).toEqual(['week/l.md', 'week/t.md', 'lose-quorum', 'no.md']);
  expect(manifest.content).toEqual([{ kind: 'lesson', path: 'week/l.md' }]);
  expect(pathsIn('content')).toEqual(['week/l.md', 'week/t.md']);
  expect(warnings).toEqual([`week/a.md:12: the lesson can't be shown: no file matches "week/no.md"`]);
});

test("a draft's figure isn't published, and its mistakes don't stop the build", async () => {
  const draft = `---\ndraft: true\n---\n${tag('figure="f.md"')}${tag('figure="nope"')}`;
  const { manifest, pathsIn } = await build({ 'a.md': '# A', 'draft.md': draft, 'f.md': FIGURE }, '--pages');
  expect([manifest.content, manifest.archives.content, pathsIn('files')]).toEqual([[], undefined, ['a.md']]);
});

test.each([
  ['figure="stack"', {}, 'a.md:3: there is no figure "stack". Name one of components, stacked, external, raft'],
  ['figure="f.md"', {}, `a.md:3: the figure can't be shown: no file matches "f.md"`],
  ['figure="f.png"', { 'f.png': 'x' }, `a.md:3: the figure can't be shown: "f.png" isn't a Markdown file`],
  ['figure="f.md"', { 'f.md': FIGURE, 'course.yaml': 'files: { exclude: [f.md] }' }, '"f.md" is left out (excluded in course.yaml)'],
  ['figure="raft" control-planes="5" readonly height="400"', {}, 'Remove control-planes, readonly.'],
  ['figure="f.md"', { 'f.md': FIGURE.replace('says: Save', 'sais: Save') }, 'f.md:10: '],
  ['figure="f.md"', { 'f.md': FIGURE, 'f.de.md': GERMAN.replace('saved:', 'other:') }, 'f.de.md:'],
])('%s stops a build, with or without pages (%#)', async (attributes, files, message) => {
  for (const options of [[], ['--pages']]) {
    const output = await run({ 'a.md': tag(attributes), ...files }, ...options).printed;
    expect(output).toMatch(/^[12]/);
    expect(output).toContain(message);
  }
});

test("without pages, a path has to start at the course's folder, and the lab doesn't link back", async () => {
  const page = ['figure="f.md"', 'figure="week/f.md"', 'src="https://lab.example" figure="theirs.md"'].map(tag).join('');
  const { manifest, pathsIn, warnings } = await build({ 'week/a.md': page, 'week/f.md': FIGURE });
  expect(warnings).toEqual([`week/a.md:3: without --pages, the path starts at the course's folder. Write figure="week/f.md".`]);
  expect(pathsIn('content')).toEqual(['week/f.md']);
  expect(manifest.hasPages).toBeUndefined();
});

test('each dropped attribute gets a warning, and each dropped tag one for the whole course', async () => {
  const { warnings } = await build(
    {
      'a.md': `${tag('figure="raft" src="x" hight="4"')}\n\`<quiz>\` <pod-name> <font>x</font>\n\n<quiz>1</quiz> <quiz>2</quiz>\n`,
      'b.md': '<quiz>3</quiz>\n\n<iframe src="https://lab.example"></iframe>',
    },
    '--pages',
  );
  expect(warnings).toEqual([
    `a.md:3: "src" is dropped: a page always shows the site's own lab`,
    'a.md:3: "hight" is dropped: <tabernetes-lab> has no such attribute in these pages',
    'a.md:7: <quiz> is dropped, and only its content stays (2 pages have this tag)',
    'b.md:3: <iframe> shows as a link. To show the lab, use <tabernetes-lab>',
  ]);
});

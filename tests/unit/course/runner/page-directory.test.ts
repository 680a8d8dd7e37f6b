/** Reads small courses as a build does, and follows a reader's clicks through them. */
// @covers src/authoring/pages/page-folders.ts
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { pageFoldersOf, readCourse } from '#authoring';
import { findPage, PageDirectory, pathsIn } from '#runner';
import { folderWith } from '../../authoring/course-folder.ts';

const HOME = '/home/student';
const APPLY = 'kubectl apply -f app.yaml';
const sh = (...lines: string[]): string => `\`\`\`sh\n# tabernetes: run\n${lines.join('\n')}\n\`\`\`\n`;
const CHAPTERS = { 'a/README.md': sh(APPLY), 'a/app.yaml': '', 'b c/README.md': sh(APPLY), 'b c/app.yaml': '' };

/** Each step is a page and the command that is clicked there, or a `cd` that the reader types. Returns where each `kubectl` has run. */
async function follow(files: Record<string, string>, steps: readonly (string | readonly [string, string])[]): Promise<string[]> {
  const pages = await pageFoldersOf(await readCourse(folderWith(files)));
  const all = Object.keys(files).map((path) => `${HOME}/${path}`);
  const directory = new PageDirectory(pages, HOME, {
    stat: async (path) => all.some((file) => `${file}/`.startsWith(`${posix.resolve(path)}/`)),
    list: async (path) => all.filter((file) => posix.dirname(file) === path).map((file) => ({ name: posix.basename(file) })),
  });
  let current = HOME;
  const places: string[] = [];
  function type(line = ''): void {
    if (line.startsWith('cd ')) current = posix.resolve(current, line.slice(3).replace('~', HOME).replaceAll('\\', ''));
    else if (line) places.push(current.replace(HOME, '~'));
  }
  for (const step of steps) {
    if (typeof step !== 'string') type(await directory.cdFor(findPage(pages, step[0]), pathsIn(step[1]), current));
    type(typeof step === 'string' ? step : step[1]);
  }
  return places;
}

const [inA, inB] = [['a/README.md', APPLY] as const, ['b c/README.md', APPLY] as const];

test('each chapter runs in its folder, wherever the shell was left', async () => {
  const files = { ...CHAPTERS, 'app.yaml': '', 'mine/app.yaml': '' };
  expect(await follow(files, [inB, inA, 'cd /tmp', inA, 'cd ~/mine', inB])).toEqual(['~/b c', '~/a', '~/a', '~/b c']);
});

test('a page that starts in the home directory gets it back, but a cd of the reader stays', async () => {
  const click = ['c/README.md', 'kubectl apply -f c/app.yaml'] as const;
  const files = { ...CHAPTERS, 'c/README.md': sh(click[1]), 'c/app.yaml': '' };
  expect(await follow(files, [inA, inB, click, 'cd a', click])).toEqual(['~/a', '~/b c', '~', '~/a']);
});

test("a page's own cd works after a chapter, even into that chapter's folder", async () => {
  const files = { ...CHAPTERS, 'a/more.md': sh('cd a', APPLY) };
  expect(await follow(files, [inA, ['a/more.md', 'cd a'], ['a/more.md', APPLY], inB])).toEqual(['~/a', '~/a', '~/b c']);
});

test('chapters that change into a subfolder start in their own', async () => {
  const commands = [APPLY, 'cd done', APPLY];
  const files = {
    ...CHAPTERS,
    'a/README.md': sh(...commands),
    'b c/README.md': sh(...commands),
    'a/done/app.yaml': '',
    'b c/done/app.yaml': '',
  };
  const clicks = ['a/README.md', 'b c/README.md'].flatMap((page) => commands.map((command) => [page, command] as const));
  expect(await follow(files, clicks)).toEqual(['~/a', '~/a/done', '~/b c', '~/b c/done']);
});

test('a page that leaves the previous chapter with cd .. starts there', async () => {
  const files = { ...CHAPTERS, 'c/README.md': sh('cd ../c', APPLY), 'c/app.yaml': '' };
  expect(await follow(files, [inA, ['c/README.md', 'cd ../c'], ['c/README.md', APPLY]])).toEqual(['~/a', '~/c']);
});

test("an earlier page's cd holds if that directory has the page's files, and outlasts a page for which it hasn't", async () => {
  const other = ['d/README.md', 'kubectl apply -f d.yaml'] as const;
  const files = { ...CHAPTERS, 'README.md': sh('cd work'), 'work/app.yaml': '', 'd/README.md': sh(other[1]), 'd/d.yaml': '' };
  expect(await follow(files, [['README.md', 'cd work'], inA, other, inB])).toEqual(['~/work', '~/d', '~/work']);
});

test("an earlier chapter's cd into its own folder doesn't hold", async () => {
  const files = { ...CHAPTERS, 'a/README.md': sh('cd a/done', APPLY), 'a/done/app.yaml': '' };
  expect(await follow(files, [['a/README.md', 'cd a/done'], inA, inB])).toEqual(['~/a/done', '~/b c']);
});

test('a command whose files are only where the reader has put the shell runs there', async () => {
  const [shared, blue] = ['kubectl apply -f common/ns.yaml', 'kubectl apply -f .'];
  const files = { 'a/README.md': sh(shared, 'cat notes.txt', blue), 'a/notes.txt': '', 'a/blue/app.yaml': '', 'common/ns.yaml': '' };
  const clicks = [['a/README.md', 'cat notes.txt'], ['a/README.md', shared], 'cd ~/a/blue', ['a/README.md', blue]] as const;
  expect(await follow(files, clicks)).toEqual(['~/a', '~', '~/a/blue']);
});

test.each<[string[], string[]]>([
  [['kubectl apply -f .'], ['.']],
  [['helm install web chart -f ./app.yaml'], ['chart', 'app.yaml']],
  [
    ['curl -d @app.yaml localhost', 'cat ../top.txt | wc -l'],
    ['app.yaml', '../top.txt'],
  ],
  [['kubectl get chart', 'kubectl logs -f chart', 'kubectl exec web -- cat app.yaml'], []],
  [['kubectl get pod web -o yaml > app.yaml', APPLY], []],
  [[APPLY, 'mkdir x && cd x'], []],
  [[APPLY, 'pushd /tmp', 'ls'], []],
  [['cd a', APPLY], []],
  [['cd', APPLY], []],
  [
    [APPLY, 'cd chart/', 'cat Chart.yaml', 'cd ..'],
    ['app.yaml', 'chart'],
  ],
  [[APPLY, 'cd ..'], ['app.yaml']],
  [['kubectl run -it box --image=busybox', 'cd /etc', APPLY], ['app.yaml']],
  [[APPLY, '(cd chart && ls)', 'kubectl exec web -- sh -c "cd /etc; ls"', 'cdk list'], ['app.yaml']],
  [['ssh worker-1', 'cd /etc', 'cat chart/Chart.yaml', 'exit', APPLY], ['app.yaml']],
])('the commands %j use %j beside their page', async (commands, files) => {
  const folder = folderWith({ 'a/README.md': sh(...commands), 'a/app.yaml': '', 'a/chart/Chart.yaml': '', 'top.txt': '' });
  expect(await pageFoldersOf(await readCourse(folder))).toMatchObject([{ path: 'a/README.md', folder: 'a', files }]);
});

test("a build doesn't name a draft, or a page outside the home directory", async () => {
  const files = { 'course.yaml': 'files: labs', 'labs/a/app.yaml': '', 'labs/a/new.md': `---\ndraft: true\n---\n${sh(APPLY)}` };
  const course = await readCourse(folderWith({ ...files, 'labs/a/old.md': sh(APPLY), 'notes.md': sh('kubectl apply -f a/app.yaml') }));
  expect(await pageFoldersOf(course)).toEqual([{ path: 'labs/a/old.md', folder: 'a', files: ['app.yaml'] }]);
  expect(await pageFoldersOf(course, true)).toHaveLength(2);
});

/** `tabernetes dev`, over HTTP. */
import { readdirSync, renameSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { startPreview } from '../../../../src/command/dev.mjs';
import { checkout, folderWith, git, KUBECONFIG, LESSON, smallSite, writeFiles, type Files } from '../course-folder.ts';

async function preview(files: Files, create = folderWith) {
  const [folder, printed] = [create(files), [] as string[]];
  const { url, close } = await startPreview(folder, smallSite(), { port: '0' }, (line) => void printed.push(line));
  onTestFinished(close);
  const request = (path: string, host = 'localhost'): Promise<string> =>
    new Promise((resolve, reject) =>
      get(url, { path, headers: { host } }, (response) => {
        const { location, 'content-type': type } = response.headers;
        resolve(text(response).then((body) => `${response.statusCode} ${location ?? type} ${body}`));
      }).on('error', reject),
    );
  return { folder, printed, url, request };
}

test('it serves only what a build could publish, and only to this computer', async () => {
  const { url, request } = await preview({
    '../outside': '',
    '.env': '',
    '.gitignore': 'draft.md',
    'draft.md': '',
    config: KUBECONFIG,
    'a/README.md': '# Hi',
    'a.html': '',
    'a/map.jpg': 'picture',
    'l.md': LESSON,
  });
  expect(url).toMatch(/^http:\/\/127\.0\.0\.1:/);
  for (const path of ['/../outside', '/..%2foutside', '/.env', '/draft.md', '/config', '/%']) expect(await request(path)).toMatch(/^404/);
  for (const path of ['/', '/_lab/page/a.js']) expect(await request(path, 'other.example')).toMatch(/^403/);
  for (const path of ['/a/', '/a/README.md']) expect(await request(path)).toMatch(/^200.*live\.js.*reload\.js.*<h1 id="hi">Hi/s);
  expect(await request('/a')).toBe('302 /a/ ');
  expect(await request('/')).toMatch(/class="listing".*href="a\/">Hi \(not published\)<.*href="_lab\/\?lesson=l\.md">Pods \(not/s);
  expect(await request('/a.html')).toMatch(/^200 text\/plain/);
  expect(await request('/a/map.jpg')).toBe('200 image/jpeg picture');
  expect(await request('/?speed=2')).toBe('302 /_lab/?speed=2 ');
  expect(await request('/l.md')).toBe('302 /_lab/?lesson=l.md ');
  expect(await request('/_lab/page/a.js')).toMatch(/^200.* page$/);
  expect(await request('/_lab/')).not.toContain('manifest');
});

test('it shows broken links and drafts, and suggests a reset when the cluster changes', async () => {
  const { folder, printed, request } = await preview({ 'a.md': '---\ndraft: true\n---\n[b](b.md)' });
  const before = await request('/a.html');
  expect(before).toMatch(/publish this page \(draft\).*a\.md:4: broken link/);
  writeFiles(folder, { 'course.yaml': 'cluster: { addons: [ingress] }' });
  await expect.poll(() => printed.at(-1)).toContain('Reset cluster');
  expect(await request('/a.html')).not.toContain(/data-cluster="\w+"/.exec(before)![0]);
});

test("it marks what a build won't publish, until Git tracks it", async () => {
  const { folder, request } = await preview({ 'README.md': '`cat a.yaml`', 'a.yaml': '', 'b.md': '' }, (files) =>
    checkout({ '.keep': '' }, files),
  );
  git(folder, 'add', 'README.md');
  await expect.poll(() => request('/')).toMatch(/readers won.*a\.yaml.*Not published<.*<li>a\.yaml, b\.md \(not tracked by Git\)/s);
  expect(await request('/b.html')).toContain('publish this page (not tracked by Git)');
  git(folder, 'add', '.');
  await expect.poll(() => request('/')).not.toMatch(/not published/i);
});

test('it follows atomic saves and new folders, and recovers from a mistake', async () => {
  const { folder, printed, request } = await preview({ 'a.md': 'one' });
  async function save(path: string, content: string): Promise<void> {
    const before = await request('/_lab/version');
    writeFiles(folder, { [`${path}.tmp`]: content });
    renameSync(join(folder, `${path}.tmp`), join(folder, path));
    await expect.poll(() => request('/_lab/version')).not.toBe(before);
  }
  await save('a.md', 'two');
  await save('new/l.md', LESSON);
  await save('new/l.md', LESSON.replace('5', '<b>'));
  expect(await request('/_lab/?lesson=new/l.md')).toContain('new/l.md:4:');
  await save('course.yaml', '<b>: 1');
  expect(await request('/a.md')).toContain('course.yaml:1: unknown field &#34;&#60;b');
  await save('course.yaml', 'content: []');
  expect(await request('/_lab/')).toContain('"isPreview":true');
  expect(printed.map((line) => line.split(': ')[0])).toEqual(['new/l.md:4', 'course.yaml:1', 'No errors or warnings.']);
  expect(readdirSync(folder).sort()).toEqual(['a.md', 'course.yaml', 'new']);
});

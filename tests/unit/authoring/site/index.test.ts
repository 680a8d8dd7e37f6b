/** `tabernetes build` on a small site. */
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, test, vi } from 'vitest';
import type { CourseManifest } from '#course';
import { zipEntries } from '#stdlib/zip';
import { filesOf } from '../../../../src/command/site/site-files.mjs';
import { tabernetes } from '../../command/tabernetes.ts';
import { allChosen, LESSON, TASK, writeFiles } from '../course-folder.ts';

async function build(folder: string, out: string, ...options: string[]): Promise<Record<string, Buffer>> {
  expect(await tabernetes('build', folder, '--files', '.', '--out', join(folder, out), ...options)).toMatch(/^0/);
  return filesOf(join(folder, out));
}

const unzip = (zip: Uint8Array | undefined) =>
  Object.fromEntries(Array.from(zipEntries(zip!), (entry) => [entry.path, Buffer.from(entry.read())]));
const manifestOf = (page: unknown): CourseManifest => JSON.parse(/id="course">(.*?)<\/script>/.exec(String(page))![1]!);

test('a second build is the same, after generators and other builds have copied the first', async () => {
  const folder = allChosen({ 'web.yaml': 'a', 'mkdocs.yml': '', 'hugo.toml': 'publishDir = "www"', 'lesson.md': LESSON });
  const first = await build(folder, 'docs/lab');
  const packed = await build(folder, 'release', '--format', 'zip,single');
  writeFiles(folder, {
    'site/a.html': '',
    'www/a.html': '',
    'book/404.html': '',
    'a.zip': packed['tabernetes-site.zip']!,
    'a.html': packed['tabernetes.html']!,
  });
  for (const copy of ['site/lab', 'book/lab', 'old']) cpSync(join(folder, 'docs/lab'), join(folder, copy), { recursive: true });
  expect(await build(folder, 'docs/lab')).toEqual(first);
  expect(Object.keys(first).filter((path) => /\.md$|(^|\/)[._]/.test(path))).toEqual([]);

  writeFiles(folder, { 'web.yaml': 'b' });
  const second = await build(folder, 'docs/lab');
  const [before, after] = [first, second].map((site) => runInNewContext(String(site['service-worker.js'])));
  const { url } = manifestOf(second['index.html']).archives.files!;
  expect(after.version).not.toBe(before.version);
  for (const list of [after.files, after.archives, JSON.parse(String(second['scorm-kit.json'])).copied]) expect(list).toContain(url);
  expect(Object.keys(second)).toHaveLength(Object.keys(first).length);
});

test('every format has the course', async () => {
  const title = '</script> $& ü';
  const folder = allChosen({
    'course.yaml': `id: k8s\nlanguage: de\ntexts: de.yaml\ntitle: "${title}"`,
    'de.yaml': 'live.run: Start',
    'ü b.yaml': 'a',
    'l.md': LESSON,
    't.md': TASK,
    'out/downloads/x': '',
  });
  const site = await build(folder, 'out', '--format', 'site,zip,scorm,single', '--no-remote-downloads');
  const scorm = unzip(site['tabernetes-k8s-scorm-2004.zip']);
  for (const files of [site, unzip(site['tabernetes-site.zip']), scorm]) {
    expect(manifestOf(files['index.html']).title).toBe(title);
    expect(Object.keys(unzip(files[manifestOf(files['index.html']).archives.files!.url]))).toEqual(['ü b.yaml']);
    expect(String(files['index.html'])).not.toMatch(/example\.org|my course/);
    expect(Object.keys(files)).toContain('downloads/x');
  }
  expect(String(scorm['scorm.html']).replaceAll('&#34;', '')).toContain('steps:{l.md:1},assignment:{lessons:[l.md],tasks:[t.md]}');
  const [, inlined = ''] = manifestOf(site['tabernetes.html']).archives.content!.url.split(',');
  expect(Object.keys(unzip(Buffer.from(inlined, 'base64')))).toEqual(['l.md', 't.md']);
  const window = { report: vi.fn() };
  runInNewContext(String(site['live.js']), window);
  expect([Object.keys(window), window.report.mock.calls]).toEqual([
    ['report'],
    [[{ language: 'de', texts: { de: { run: 'Start', stop: 'Halt' } } }]],
  ]);
});

test('a build prints what it publishes, and writes nothing after a mistake', async () => {
  const wrong = LESSON.replace('5', 'many');
  const folder = allChosen({
    'a.md': wrong,
    'b.md': LESSON.replace('minutes', 'cluster: { addons: [x] }\n$&'),
    'web.yaml': '',
    '.env': '',
  });
  const out = join(folder, 'out');
  expect(await tabernetes('build', folder, '--out', out)).toMatch(/^1: a.md:4: .*\nb.md:4: the add-on "x"/);
  expect(existsSync(out)).toBe(false);
  writeFiles(folder, { 'a.md': LESSON, 'b.md': LESSON });
  expect(await tabernetes('build', folder, '--out', folder)).toContain('contains the course');
  expect(await tabernetes('build', folder, '--out', out)).toMatch(/directory:\n {2}web.yaml\n.*a.md.*Left out.*\.env \(hidden\)/s);
});

test("course.yaml's settings reach the lab and live.js, and a script stays executable", async () => {
  const settings = [
    'cluster: { controlPlanes: 3, workers: 1, addons: [ingress], extraArgs: { kube-apiserver: { v: 4 } } }',
    'servicesOnLocalhost: true',
    'builtInContent: false',
    'repository: https://github.com/ada/course',
    'values: { name: web, port: 80 }',
  ];
  const site = await build(allChosen({ 'course.yaml': settings.join('\n'), 'run.sh': '#!/bin/sh', 'web.yaml': '' }), 'out');
  expect(manifestOf(site['index.html'])).toMatchObject({
    cluster: { controlPlanes: 3, workers: 1, addons: ['ingress'], extraArgs: { 'kube-apiserver': { v: '4' } } },
    servicesOnLocalhost: true,
    builtInContent: false,
    repository: { url: 'https://github.com/ada/course' },
    executables: ['run.sh'],
  });
  const window = { report: vi.fn() };
  runInNewContext(String(site['live.js']), window);
  expect(window.report.mock.calls[0]![0].values).toEqual({ name: 'web', port: '80' });
  const plain = await build(allChosen({ 'web.yaml': '' }), 'out');
  expect(manifestOf(plain['index.html'])).toMatchObject({ servicesOnLocalhost: false, builtInContent: true });
});

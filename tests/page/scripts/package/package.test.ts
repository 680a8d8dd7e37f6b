/** The package outside the checkout: its command, both libraries and their types. One build serves all of it. */
// @covers src/lab/browser/start-worker.ts
// @covers src/lab/library/browser.ts
import { cpSync, existsSync, mkdtempSync, readFileSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { serveFolder } from '../../../../src/command/serve/static-server.mjs';
import { packages } from '../../../gates/architecture.ts';
import { root } from '../../../gates/source.ts';
import { folderWith, LESSON } from '../../../unit/authoring/course-folder.ts';
import { collectErrors, createProfile } from '../../chromium.ts';
import { installPackage, isWindows, NPM, run, startCommand } from './installed-package.ts';
import { playExampleCourse } from './live-course.ts';

const scratch = realpathSync.native(mkdtempSync(join(tmpdir(), 'tabernetes-package-')));
let project: string;
const installed = (path: string): string => join(project, 'node_modules/tabernetes', path);
const tool = (path: string, ...args: string[]): Promise<string> =>
  run(project, process.execPath, join(root, 'node_modules', path), ...args);

function tabernetes(line: string, env?: Record<string, string>): ReturnType<typeof startCommand> {
  const command = startCommand(project, line.split(' '), env);
  onTestFinished(command.interrupt);
  return command;
}

beforeAll(async () => {
  project = await installPackage(scratch);
  cpSync(installed('examples/library'), project, { recursive: true });
});
afterAll(() => rmSync(scratch, { recursive: true, force: true, maxRetries: 5 }));

test('it brings no other package, no sources, and the licence of each library in it', () => {
  expect(readdirSync(join(project, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['tabernetes']);
  expect(readdirSync(installed('')).sort()).toEqual([
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    'LICENSE',
    'README.md',
    'docs',
    'examples',
    'lib',
    'package.json',
  ]);
  const licences = readFileSync(installed('lib/THIRD-PARTY-LICENSES.md'), 'utf8');
  expect(packages.filter(({ name, types }) => !types && name !== 'node:' && !licences.includes(`## ${name} `))).toEqual([]);
});

// Windows opens the browser with rundll32.exe, which a script can't replace.
test.skipIf(isWindows)('tabernetes --open passes its URL to the browser', async () => {
  const opened = join(scratch, 'opened');
  const opener = `#!/usr/bin/env node\nrequire('node:fs').writeFileSync(${JSON.stringify(opened)}, process.argv[2]);`;
  for (const name of ['xdg-open', 'open']) writeFileSync(join(scratch, name), opener, { mode: 0o755 });
  const address = await tabernetes('--port 0 --open --query lang=de', { PATH: scratch + delimiter + process.env['PATH'] }).address;
  await expect.poll(() => existsSync(opened) && readFileSync(opened, 'utf8')).toBe(address);
});

test('tabernetes serves the lab, and explains what it refuses', async () => {
  const address = await tabernetes('--port 0 --query lang=de').address;
  expect(address).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/\?lang=de$/);
  expect(await (await fetch(address)).text()).toContain('<title>Tabernetes');
  const { port } = new URL(address);
  await expect(tabernetes(`--port ${port}`).address).rejects.toThrow(`ended with 1: Port ${port} is taken.`);
  await expect(tabernetes('--port many').address).rejects.toThrow('"many" is not a number');
  await expect(tabernetes('lap').address).rejects.toThrow('ended with 2: There is no command "lap".');
});

test('it builds a course in every format, and has the schema and the examples', async () => {
  const course = folderWith({ 'course.yaml': 'id: k8s\nfiles: [web.yaml]\ncontent: [lesson.md]', 'web.yaml': '', 'lesson.md': LESSON });
  await run(course, process.execPath, installed('lib/command.js'), 'build', '--out', 'lab', '--format', 'site,zip,scorm,single');
  const paths = readdirSync(join(course, 'lab'), { recursive: true, encoding: 'utf8' });
  expect(paths).toEqual(expect.arrayContaining(['live.js', 'tabernetes-site.zip', 'tabernetes-k8s-scorm-1.2.zip']));
  // Site generators would convert or drop these.
  expect(paths.filter((path) => /\.md$|(^|[\\/])[._]/.test(path))).toEqual([]);
  expect(/id="course">.*id="packed-workers"/s.test(readFileSync(join(course, 'lab/tabernetes.html'), 'utf8'))).toBe(true);
  expect(existsSync(installed('lib/course.schema.json'))).toBe(true);
  expect(readdirSync(installed('examples'))).toEqual(readdirSync(join(root, 'examples')));
});

test('it drills a chart', async () => {
  const chart = folderWith({
    'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0',
    'templates/web.yaml': `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}},
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: web, image: "web:{{ .Chart.Version }}"}]}}}}`,
  });
  const line = 'drill . --workers 2 --node worker-1 --action drain --json';
  const report: unknown = JSON.parse(await run(chart, process.execPath, installed('lib/command.js'), ...line.split(' ')));
  expect(report).toMatchObject({ passed: true, trials: [{ action: 'drain', blocked: false }], standInImages: ['web:1.0.0'] });
});

test('the example for Node passes', async () => {
  expect(await run(project, process.execPath, '--test', '--test-reporter=tap')).toContain('# pass 1');
});

test('the example of an operator passes', async () => {
  const example = join(project, 'operator');
  cpSync(installed('examples/operator'), example, { recursive: true });
  onTestFinished(() => rmSync(example, { recursive: true, force: true }));
  await run(example, ...NPM, 'ci', '--prefer-offline');
  await run(example, ...NPM, 'test', '--', '--reporter=json', '--outputFile=report.json');
  expect(readFileSync(join(example, 'report.json'), 'utf8')).toContain('"numPassedTests":1');
});

test('the types hold in a strict project, and catch mistakes', async () => {
  const mistakes = `import { createLab } from 'tabernetes/simulated';
    // @ts-expect-error
    const lab = await createLab({ topology: 'ring' });
    // @ts-expect-error
    await lab.network.link('a', 'b', { down: 'yes' });
    // @ts-expect-error
    await createLab({ kubernetesVersion: '1.99' });
    await using other = await createLab({ kubernetesVersion: String(1.35), addons: ['ingress'] });
    await using listener = await other.listen();`;
  writeFileSync(join(project, 'mistakes.ts'), mistakes);
  expect(await tool('@typescript/native/bin/tsc', '--noEmit', '--strict', '--module', 'nodenext', 'main.ts', 'mistakes.ts')).toBe('');
});

describe('in Chromium', () => {
  test('lab --headless has a cluster behind its address, and leaves no profile behind', async () => {
    const temporary = mkdtempSync(join(scratch, 't'));
    const profiles = (): string[] => readdirSync(temporary).filter((name) => name.startsWith('tabernetes-lab-'));
    const command = tabernetes('lab --headless --port 0 --query controlPlanes=1&workers=1', { TMPDIR: temporary, TEMP: temporary });
    const nodes = await fetch(`${await command.address}/api/v1/nodes`);
    expect(await nodes.json()).toMatchObject({ items: [{ metadata: { name: 'control-plane' } }, { metadata: { name: 'worker-1' } }] });
    expect(profiles()).toHaveLength(1);
    await command.interrupt();
    // A killed process can't clean up.
    if (!isWindows) expect(profiles()).toEqual([]);
  });

  test('the example course builds with VitePress, and plays under a sub-path and offline', async () => {
    // npm finds the command in the project above the course.
    const course = join(project, 'course');
    cpSync(installed('examples/vitepress'), course, { recursive: true });
    await run(course, ...NPM, 'ci', '--prefer-offline', '--no-audit');
    await run(course, ...NPM, 'run', 'build');
    await playExampleCourse(join(course, 'docs/.vitepress/dist'));
  });

  test('the example for a page builds with Vite and boots from a sub-path', async () => {
    await tool('vite/bin/vite.js', 'build', '--base', './');
    const server = await serveFolder({ folder: join(project, 'dist'), basePath: '/mine/' });
    const profile = await createProfile();
    const { context, page } = await profile.launch();
    onTestFinished(async () => {
      await context.close();
      await Promise.all([server.close(), profile.remove()]);
    });
    const errors = collectErrors(page);
    await page.goto(server.url);
    const output = (): Promise<string | null> => page.getByRole('status').textContent();
    await expect.poll(output).toMatch(/worker-1 +Ready/);
    // The descriptions are a file of their own, which the bundler has to take along.
    await page.getByLabel('Command').fill('kubectl explain pod.spec.nodeName');
    await page.keyboard.press('Enter');
    await expect.poll(output).toContain('NodeName indicates');
    expect(errors).toEqual([]);
  });
});

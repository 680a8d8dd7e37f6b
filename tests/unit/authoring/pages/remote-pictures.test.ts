/** Pictures from other hosts in `build --pages` and `dev`, against a server on this computer. */
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startPreview } from '../../../../src/command/dev.mjs';
import { filesOf } from '../../../../src/command/site/site-files.mjs';
import { PictureDownloads } from '../../../../src/authoring/pages/remote-pictures.ts';
import { tabernetes } from '../../command/tabernetes.ts';
import { allChosen, smallSite, writeFiles, type Files } from '../course-folder.ts';

const PNG = Buffer.from('\x89PNG\r\n\x1a\n', 'latin1');
const SVG = '<?xml version="1.0"?>\n<!-- A -->\n<!DOCTYPE svg PUBLIC "a" "b">\n<svg onload="go()"/>';
const SETTING = { 'course.yaml': 'copyRemotePictures: true' };

const ANSWERS: Readonly<Record<string, (response: ServerResponse) => unknown>> = {
  '/a': (response) => response.end(PNG),
  '/moved': (response) => response.writeHead(302, { location: '/a?moved' }).end(),
  '/drawing.png': (response) => response.end(SVG),
  '/login.png': (response) => response.writeHead(200, { 'content-type': 'image/png' }).end('<html><svg></svg>'),
  '/gone': (response) => response.writeHead(404).end(PNG),
  '/loop': (response) => response.writeHead(302, { location: '/loop' }).end(),
  '/large': (response) => response.end(Buffer.concat([PNG, Buffer.alloc(20 * 1024 ** 2)])),
  '/cut': (response) => response.write(PNG, () => response.destroy()),
};

async function startHost() {
  const requests: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    requests.push(url);
    ANSWERS[url.replace(/\?.*/, '')]!(response);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => server.close().closeAllConnections());
  return { requests, host: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

async function build(files: Files) {
  const folder = allChosen(files);
  const output = await tabernetes('build', folder, '--pages', '--out', join(folder, 'out'));
  expect(output).toMatch(/^0/);
  return { output, warnings: output.match(/(?<=Warning: ).*/g) ?? [], site: filesOf(join(folder, 'out')) as Record<string, Buffer> };
}

const picturesIn = (html: unknown): string[] => Array.from(String(html).matchAll(/<img [^>]*src="([^"]*)"/g), ([, url]) => url!);

test('every kind of picture is copied, with one request for each URL', async () => {
  const { host, requests } = await startHost();
  const { site, warnings, output } = await build({
    ...SETTING,
    'a.md': `![](${host}/a) ![][r] <img src="${host}/a?x=1&amp;y=2"> ![](${host}/drawing.png)\n\n[r]: ${host}/moved\n\n\`![](${host}/gone)\``,
    's/index.json': '{"details": {"intro": {"text": "intro.md"}}}',
    's/intro.md': `![](${host}/a#dark)`,
    'draft.md': `---\ndraft: true\n---\n![](${host}/a?draft)`,
  });
  const [copy = ''] = picturesIn(site['a.html']);
  expect(site[copy]).toEqual(PNG);
  expect(output).toContain(`Pictures copied from other hosts:\n  ${host}/a\n`);
  expect(picturesIn(site['a.html'])).toEqual([copy, copy, copy, `data:image/svg+xml;base64,${btoa(SVG)}`]);
  expect(picturesIn(site['s/index.html'])).toEqual([`../${copy}`]);
  expect(Object.keys(site).filter((path) => path.includes('pictures/'))).toEqual([copy]);
  expect(String(site['service-worker.js'])).toContain(copy);
  expect(requests.sort()).toEqual(['/a', '/a?moved', '/a?x=1&y=2', '/drawing.png', '/moved']);
  expect(warnings.filter((warning) => !warning.startsWith('draft.md'))).toEqual([]);
});

test('a failed download stays a link, and gets a warning at its line', async () => {
  const { host } = await startHost();
  const urls = ['login.png', 'gone', 'loop', 'large', 'cut'].map((name) => `${host}/${name}`);
  const { site, warnings } = await build({ ...SETTING, 'a.md': urls.map((url) => `![](${url})`).join('\n') });
  const reasons = ["isn't a PNG", 'status 404', 'redirect', 'larger than 20 MiB', 'closed'];
  expect(warnings).toEqual(urls.map((url, at) => expect.stringMatching(`^a.md:${at + 1}: ${url} shows as a link: .*${reasons[at]}`)));
  expect(String(site['a.html']).match(/(?<=class="stand-in" href=")[^"]*/g)).toEqual(urls);
});

test('without the setting, nothing is requested, and one warning names it', async () => {
  const { host, requests } = await startHost();
  const pages = { 'a.md': `# A\n![](${host}/a) ![](${host}/moved)`, 'b.md': `![](${host}/a)` };
  expect((await build(pages)).warnings).toEqual([expect.stringMatching(/^a.md:2: 2 pictures .*"copyRemotePictures: true"/)]);
  expect((await build({ ...pages, 'course.yaml': 'copyRemotePictures: false' })).warnings).toEqual([]);
  expect(requests).toEqual([]);
});

test('six downloads run at once, each for 30 s, and all for five minutes', async () => {
  const pictures = Array.from({ length: 61 }, (_, at) => ({ file: 'a.md', line: 1, url: `https://host.invalid/${at}` }));
  const hanging = vi.fn(
    (_: string, { signal }: { signal: AbortSignal }) => new Promise((_, reject) => (signal.onabort = () => reject(signal.reason))),
  );
  vi.useFakeTimers();
  vi.stubGlobal('fetch', hanging);
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const downloads = new PictureDownloads();
  const finished = downloads.download(pictures);
  await vi.advanceTimersByTimeAsync(29_999);
  expect(hanging).toHaveBeenCalledTimes(6);
  await vi.advanceTimersByTimeAsync(270_001);
  await finished;
  expect(downloads.get(pictures[59]!.url)).toEqual({ failure: 'it took more than 30 s' });
  expect(downloads.get(pictures[60]!.url)).toEqual({ failure: 'the pictures took more than 5 minutes in all' });
});

test('the preview shows the same, and downloads nothing again after a save', async () => {
  const { host, requests } = await startHost();
  const folder = allChosen({ 'a.md': `![](${host}/a)\n![](${host}/gone)` });
  const { url, close } = await startPreview(folder, smallSite(), { port: '0' }, () => undefined);
  onTestFinished(close);
  const page = async (): Promise<string> => (await fetch(`${url}a.html`)).text();
  expect(await page()).toContain('2 pictures from other hosts');
  writeFiles(folder, SETTING);
  await expect.poll(page).toMatch(/a\.md:2: .*status 404/);
  const picture = await fetch(url + picturesIn(await page())[0]);
  expect([picture.headers.get('content-type'), Buffer.from(await picture.arrayBuffer())]).toEqual(['image/png', PNG]);
  writeFiles(folder, { 'a.md': `Saved ![](${host}/a)` });
  await expect.poll(page).toMatch(/Saved <img/);
  expect(requests.sort()).toEqual(['/a', '/gone']);
});

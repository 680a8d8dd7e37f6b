import { zipSync } from 'fflate';
import { afterEach, expect, test, vi } from 'vitest';
import { courseCluster, pageCourse } from '../../../../src/ui/state/page-course.ts';
import { newClusterSpec, readParameters } from '../../../../src/ui/state/parameters.ts';

afterEach(() => {
  vi.unstubAllGlobals();
});

function pageWith(manifest: object) {
  vi.stubGlobal('document', {
    querySelector: () => ({ textContent: JSON.stringify({ id: 'k8s', cluster: {}, archives: {}, ...manifest }) }),
  });
  vi.stubGlobal('window', {});
  return (pathname: string, search = '') => {
    vi.stubGlobal('location', { pathname, search });
    const parameters = readParameters(search);
    return { ...parameters, newSpec: newClusterSpec(parameters) };
  };
}

test('each folder and each single file has its own cluster', () => {
  const open = pageWith({});
  const count = (...paths: string[]): number => new Set(paths.map((path) => open(path).cluster)).size;
  expect(count('/a/', '/a/index.html', '/a')).toBe(1);
  expect(count('/', '/a/', '/b/', '/a/one.html', '/a/two.html')).toBe(5);
});

test('each course has its own named clusters, and still opens a stored one', async () => {
  const open = pageWith({});
  const choose = (path: string, name: string, ...stored: string[]) =>
    courseCluster(open(path, `?cluster=${name}`).cluster, async (each) => stored.includes(each));
  const own = await choose('/a/', 'lab-1');
  expect(await choose('/b/', 'lab-1', own)).not.toBe(own);
  expect(await choose('/a/', own)).toBe(own);
  expect(await choose('/a/', 'lab-1', 'lab-1')).toBe('lab-1');
  expect(await choose('/a/', 'lab-1', 'lab-1', own)).toBe(own);
  expect(await choose('/a/', 'x'.repeat(62))).not.toBe(await choose('/a/', 'x'.repeat(63)));
});

test("the course's spec is only for a new cluster, and the URL wins", () => {
  const { spec, newSpec } = pageWith({ cluster: { workers: 2 } })('/', '?embed');
  expect([spec, newSpec]).toEqual([{}, { workers: 2 }]);
  const open = pageWith({ cluster: { workers: 2, kubernetesVersion: '1.34' } });
  expect(open('/', '?workers=3').newSpec).toEqual({ workers: 3, kubernetesVersion: '1.34' });
  expect(open('/', '?kubernetesVersion=1.33').newSpec).toEqual({ workers: 2, kubernetesVersion: '1.33' });
});

test('the page unpacks only the files that it reads', async () => {
  const zip = Buffer.from(zipSync({ a: Buffer.from('fine'), b: Buffer.from('damaged') }, { level: 0 }));
  zip.write('x', zip.indexOf('damaged'));
  pageWith({ archives: { files: { url: `data:;base64,${zip.toString('base64')}` } } });
  const files = await pageCourse()!.read('files');
  expect([Object.keys(files), new TextDecoder().decode(files.a)]).toEqual([['a', 'b'], 'fine']);
  expect(() => files.b).toThrow('ZIP_DAMAGED');
});

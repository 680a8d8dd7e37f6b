import { afterEach, expect, test, vi } from 'vitest';
import { newClusterSpec, readParameters } from '../../../src/ui/state/parameters.ts';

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
    return { ...parameters, newSpec: newClusterSpec(parameters, true) };
  };
}

test('each folder and each single file has its own cluster, unless the URL names one', () => {
  const open = pageWith({});
  const count = (...paths: string[]): number => new Set(paths.map((path) => open(path).cluster)).size;
  expect(count('/a/', '/a/index.html', '/a')).toBe(1);
  expect(count('/', '/a/', '/b/', '/a/one.html', '/a/two.html')).toBe(5);
  expect(open('/a/', '?cluster=mine').cluster).toBe('mine');
});

test("the course's spec is only for a new cluster, and the URL wins", () => {
  const { spec, newSpec } = pageWith({ cluster: { workers: 2 } })('/', '?embed');
  expect([spec, newSpec]).toEqual([{}, { workers: 2, kubernetesVersion: '1.35', keepsRemoved: true }]);
  const open = pageWith({ cluster: { workers: 2, kubernetesVersion: '1.34' } });
  expect(open('/', '?workers=3').newSpec).toEqual({ workers: 3, kubernetesVersion: '1.34' });
  expect(open('/', '?kubernetesVersion=1.33').newSpec).toEqual({ workers: 2, kubernetesVersion: '1.33' });
});

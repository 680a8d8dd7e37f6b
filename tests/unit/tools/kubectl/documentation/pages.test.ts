import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { decodeObject, kindOf, type StrategyContext } from '#api';
import type { KubeObject } from '#apimachinery';
import type { Process } from '#host';
import { CURRENT, releaseNamed } from '#releases';
import { readFacts } from '../../../../../src/tools/kubectl/documentation/facts.ts';
import { examplePage, examplePath } from '../../../../../src/tools/kubectl/documentation/pages.ts';
import { parseManifest } from '../../../../../src/tools/kubectl/documents.ts';
import { defaulted, errorsOf } from '../../../kubernetes/api/errors-of.ts';

const process = {
  asset: (name: string) => Promise.resolve(readFileSync(`src/addons/${name}/manifest.yaml`, 'utf8')),
  load: (importer: () => Promise<unknown>) => importer(),
} as unknown as Process;
/** Every path that a release has served. Add new ones, and remove none. */
const paths = readFileSync('tests/fixtures/example-paths.txt', 'utf8').trim().split('\n');
const pageAt = async (path: string): Promise<string> => (await examplePage(process, new URL(`https://k8s.io/examples/${path}`)))!;

describe('the examples', () => {
  it.each([
    ['https://k8s.io/examples/pods/simple-pod.yaml', 'pods/simple-pod.yaml'],
    ['https://kubernetes.io/examples/pods/simple-pod.yaml', 'pods/simple-pod.yaml'],
    ['https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/pods/simple-pod.yaml', 'pods/simple-pod.yaml'],
    ['https://raw.githubusercontent.com/kubernetes/website/refs/heads/main/content/de/examples/a/b.yaml', 'a/b.yaml'],
    ['https://example.com/examples/pods/simple-pod.yaml', undefined],
  ])('%s means %s', (address, path) => expect(examplePath(new URL(address))).toBe(path));

  it.each(paths)('%s holds valid objects', async (path) => {
    const objects = parseManifest(await pageAt(path), path) as unknown as Required<KubeObject>[];
    expect(objects.length).toBeGreaterThan(0);
    for (const object of objects) {
      const { apiVersion, kind, metadata } = object;
      expect(metadata.name).toMatch(/^[a-z][a-z\d.:-]+$/);
      expect(decodeObject(kindOf(apiVersion, kind)!, object).unknownFields).toEqual([]);
      const created = defaulted(apiVersion, kind, { ...object, metadata: { ...metadata, uid: 'uid' } });
      kindOf(apiVersion, kind)!.strategy.prepareForCreate?.(created, { release: releaseNamed(CURRENT), nowMs: 0 } as StrategyContext);
      expect(errorsOf(apiVersion, kind, created)).toEqual([]);
    }
  });

  it('are laid out for editing', async () =>
    expect(await pageAt('pods/simple-pod.yaml')).toContain(
      '\nspec:\n  containers:\n  - name: nginx\n    image: nginx:1.14.2\n    ports:\n',
    ));

  it('leave it to the learner to make metrics-server trust the kubelets', async () => {
    const page = await pageAt('addons/metrics-server.yaml');
    expect(page).toContain('\n        - --metric-resolution=15s\n');
    expect(page).not.toMatch(/kubelet-insecure-tls|tolerations|Added for/);
  });

  it.each(['file: a; imgae: nginx', '| file | imgae\n| a | nginx', '| file\n| a | nginx'])('refuse the unknown fact in %j', (text) =>
    expect(() => readFacts(text)).toThrow('unknown fact'),
  );

  it('are not made up', async () => expect(await examplePage(process, new URL('https://k8s.io/examples/nope.yaml'))).toBeUndefined());
});

/** A catalog loads its lazy parts in order, and only as far as an image needs. */
// @covers src/cluster/lazy/published-images.ts
// @covers src/cluster/lazy/remaining-images.ts
// @covers src/node/containerd/oci/catalog.ts
// @covers src/node/containerd/oci/index.ts
import { expect, test } from 'vitest';
import { createCrypto, seededRandom, type Process } from '#host';
import { createCatalog, pause, redis, standInImage } from '#images';
import { publishedImages } from '../../../../src/cluster/lazy/published-images.ts';
import { remainingImages } from '../../../../src/cluster/lazy/remaining-images.ts';
import { nginx } from '../../../../src/images/catalog/entries/nginx.ts';

const crypto = createCrypto(seededRandom('catalog'));
const parts = [{ images: [nginx] }, { images: [redis] }, { images: [], fallback: standInImage }];
const lazy = parts.map((part) => () => Promise.resolve(part));

test.each([
  ['registry.k8s.io/pause:3.10', 0],
  ['nginx', 1],
  ['redis', 2],
  ['mysql', 3],
])('%s loads %i parts', async (image, expected) => {
  const catalog = createCatalog([pause], { lazy });
  const loaded = new Set<unknown>();
  const load: Process['load'] = (importer) => {
    loaded.add(importer);
    return importer();
  };
  await Promise.all([1, 2].map(() => catalog.prepare(image, load).then(() => catalog.resolve(image, crypto))));
  expect(loaded.size).toBe(expected);
});

test('the next pull retries a part that failed to load', async () => {
  const catalog = createCatalog([], { lazy });
  await expect(catalog.prepare('nginx', () => Promise.reject(new Error('offline')))).rejects.toThrow(
    'failed to do request: Error: offline',
  );
  await catalog.prepare('nginx', (importer) => importer());
  expect(catalog.resolve('nginx', crypto).image).toBe(nginx);
});

test('no repository has two images, so the order of the parts makes no difference', () => {
  const names = [...publishedImages(), ...remainingImages().images].map(({ repository }) => repository);
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
});

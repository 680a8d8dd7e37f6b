import { expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { scoresOf } from './fixtures.ts';
import { info, pod } from '../world.ts';

const MIB = 1024 ** 2;
const holding = (name: string, image: string, sizeBytes: number) =>
  info({ ...nodeOf(name), status: { images: [{ names: [image], sizeBytes }] } });

it.each([
  ['nginx', 'docker.io/library/nginx:latest', 23],
  ['nginx:1.27', 'docker.io/library/nginx:1.27', 23],
  ['nginx:1.27', 'docker.io/library/nginx:latest', 0],
  ['team/app', 'docker.io/team/app:latest', 23],
  ['a.b:1', 'docker.io/library/a.b:1', 23],
  ['quay.io/app', 'quay.io/app:latest', 23],
  ['quay.io/app', 'docker.io/quay.io/app:latest', 0],
  ['host:5000/app', 'host:5000/app:latest', 23],
  ['localhost/app', 'docker.io/localhost/app:latest', 0],
])('a pod with %s scores on one of two nodes that has %s: %i', (image, held, score) => {
  const given = pod({ containers: [{ name: 'c', image }] });
  expect(scoresOf(given, 'ImageLocality', holding('a', held, 500 * MIB), info(nodeOf('b')))).toEqual([score, 0]);
});

it.each([
  [23, 0],
  [1000, 100],
  [5000, 100],
])('an image of %i MiB on every node scores %i', (size, score) => {
  expect(scoresOf(pod(), 'ImageLocality', holding('a', 'nginx:latest', size * MIB))).toEqual([score]);
});

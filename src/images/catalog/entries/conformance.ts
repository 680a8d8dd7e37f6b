/**
 * The conformance suite's other images in registry.k8s.io/e2e-test-images. Most are well-known software with the suite's own tags
 * (`1.14-4`). `kitten` and `nautilus` serve a picture's name, `nonroot` runs as user 1234, and `resource-consumer` uses CPU and memory on
 * request.
 */
import type { Program } from '#host';
import type { ImageFile } from '#containerd/oci';
import type { CatalogImage } from '../catalog-image.ts';
import { serveUntilTerminated, targetOf, text } from '../../base/http-server.ts';
import { agnhost } from './agnhost.ts';
import { busybox } from './busybox.ts';
import { httpd } from './httpd.ts';
import { nginx } from './nginx.ts';
import { perlImage } from './perl.ts';
import { redis } from './redis.ts';
import { debian } from './userlands.ts';

const E2E = 'registry.k8s.io/e2e-test-images';

/** Returns the conformance suite's copy of an image. The last number in its tag is the build number. */
const rebuilt = (image: CatalogImage, name: string, lines: string): CatalogImage => ({
  ...image,
  repository: `${E2E}/${name}`,
  releases: [],
  versions: { lines, latest: '', variants: '\\d|alpine' },
});

const picture = (name: string): CatalogImage => {
  const files: Readonly<Record<string, ImageFile>> = {
    '/data.json': `{\n  "image": "${name}.jpg"\n}\n`,
    [`/${name}.jpg`]: '\u00ff\u00d8\u00ff\u00e0 JFIF',
  };
  return { ...agnhost, repository: `${E2E}/${name}`, releases: [], versions: { lines: '1:7', latest: '' }, cmd: ['test-webserver'], files };
};

/** POST /ConsumeCPU and /ConsumeMem declare simulated usage for the requested duration. */
const resourceConsumer: Program = async (process) => {
  const taken = { cpuMillis: 0, memoryBytes: 0 };
  const take = (what: keyof typeof taken, amount: number, seconds: number): void => {
    taken[what] += amount;
    process.declareUsage({ ...taken });
    process.clock.after(seconds * 1000, () => {
      taken[what] -= amount;
      process.declareUsage({ ...taken });
    });
  };
  return serveUntilTerminated(process, 8080, async (request) => {
    if (request.method !== 'POST') return text('Bad request. Not a POST request\n', 400);
    const { path, query } = targetOf(request.path);
    const form = new URLSearchParams(await request.text());
    const value = (name: string): string => form.get(name) ?? query.get(name) ?? '';
    const [name, unit, size] =
      path === '/ConsumeCPU' ? ['cpuMillis' as const, 'millicores', 1] : ['memoryBytes' as const, 'megabytes', 1024 ** 2];
    if (path !== '/ConsumeCPU' && path !== '/ConsumeMem') return text('unknown function\n', 404);
    const [amount, seconds] = [value(unit), value('durationSec')];
    if (amount === '' || seconds === '') return text('not given function argument\n', 400);
    if (!/^\d+$/.test(amount) || !/^\d+$/.test(seconds)) return text('incorrect function argument\n', 400);
    take(name, Number(amount) * size, Number(seconds));
    return text(`${path.slice(1)}\n${amount} ${unit}\n${seconds} durationSec\n`);
  });
};

export const conformanceImages: readonly CatalogImage[] = [
  rebuilt(busybox, 'busybox', '1.36:1 1.29'),
  rebuilt(nginx, 'nginx', '1.15 1.14'),
  rebuilt(httpd, 'httpd', '2.4:39'),
  rebuilt(redis, 'redis', '5.0:5'),
  rebuilt(perlImage, 'perl', '5.26'),
  picture('kitten'),
  picture('nautilus'),
  { ...debian, repository: `${E2E}/nonroot`, releases: [], versions: { lines: '1:4', latest: '' }, uid: 1234 },
  {
    ...agnhost,
    repository: `${E2E}/resource-consumer`,
    releases: [],
    versions: { lines: '1:13', latest: '' },
    entrypoint: ['/consumer'],
    cmd: [],
    programs: { '/consumer': resourceConsumer },
  },
];

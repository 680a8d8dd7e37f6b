import { expect, it } from 'vitest';
import { createShopBench } from './shop-bench.ts';

const IMAGE = '{"spec":{"containers":[{"name":"dns","image":"new"}]}}';

it.each([
  [`-p '${IMAGE}'`, 'nginx:1 new'],
  [`-p 'spec: {containers: [{name: dns, image: new}]}'`, 'nginx:1 new'],
  [`--type=merge -p '${IMAGE}'`, 'new'],
  [`--type=json -p '[{"op":"replace","path":"/spec/containers/0/image","value":"new"}]'`, 'new coredns'],
])('a client dry run of patch %s shows the images %s, and sends nothing', async (args, images) => {
  const { kubectl, requests } = await createShopBench();
  expect(await kubectl(`patch pod db ${args} --dry-run=client -o 'jsonpath={.spec.containers[*].image}'`)).toBe(images);
  expect(requests('PATCH')).toEqual([]);
});

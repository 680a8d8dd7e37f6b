import { expect, it } from 'vitest';
import { checkServiceCidrs, usableRanges } from '../../../../../src/control-plane/apiserver/allocation/service-cidrs.ts';
import { beforeNextWrite, patch, post, remove } from '../lab/requests.ts';
import { startBareLab } from '../lab/server.ts';

const cidrs = '/apis/networking.k8s.io/v1/servicecidrs';
const services = '/api/v1/namespaces/default/services';
const FINALIZER = 'networking.k8s.io/service-cidr-finalizer';

async function setUp() {
  const lab = await startBareLab();
  const create = (name: string, range: string) => post(lab, cidrs, { metadata: { name }, spec: { cidrs: [range] } });
  await create('extra', '10.200.0.0/24');
  await lab.ask({ path: '/apis/networking.k8s.io/v1/ipaddresses' });
  async function check(name = 'extra'): Promise<unknown[]> {
    await checkServiceCidrs(lab.server.core);
    const { json } = await lab.ask({ path: `${cidrs}/${name}` });
    return json.code ? [] : [json.metadata.finalizers, json.status.conditions?.[0].status];
  }
  return { lab, create, check };
}

it('keeps a deleted range until no Service depends on it', async () => {
  const { lab, check } = await setUp();
  expect(await check()).toEqual([[FINALIZER], 'True']);
  await post(lab, services, { metadata: { name: 'a' }, spec: { clusterIP: '10.200.0.5', ports: [{ port: 80 }] } });
  await remove(lab, `${cidrs}/extra`);
  await lab.clock.advance(10_000);
  expect(await check()).toEqual([[FINALIZER], 'False']);
  await remove(lab, `${services}/a`);
  expect(await check()).toEqual([]);
});

it('keeps a range for ten seconds if another one covers its Services', async () => {
  const { lab, create, check } = await setUp();
  await create('wide', '10.200.0.0/16');
  await check();
  await post(lab, services, { metadata: { name: 'a' }, spec: { clusterIP: '10.200.0.5', ports: [{ port: 80 }] } });
  await remove(lab, `${cidrs}/extra`);
  await lab.clock.advance(9_999);
  expect(await check()).toEqual([[FINALIZER], 'True']);
  await lab.clock.advance(1);
  expect(await check()).toEqual([]);
});

it("allocates from the flag's range first, unless its object is being deleted", async () => {
  const { lab, check } = await setUp();
  const { caches } = lab.server.core;
  await check();
  expect(usableRanges(caches, '10.96.0.0/12')).toEqual(['10.96.0.0/12', '10.200.0.0/24']);
  await remove(lab, `${cidrs}/extra`);
  expect(usableRanges(caches, '10.200.0.0/24')).toEqual([]);
});

it('leaves a conflict to the next check, and reports other errors', async () => {
  const { lab, check } = await setUp();
  beforeNextWrite(lab, () => Promise.reject(new Error('lost')));
  await expect(check()).rejects.toThrow('lost');
  beforeNextWrite(lab, () => patch(lab, `${cidrs}/extra`, { metadata: { labels: { a: 'b' } } }));
  expect(await check()).toEqual([undefined, 'True']);
  expect(await check()).toEqual([[FINALIZER], 'True']);
});

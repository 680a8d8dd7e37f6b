/** Compares strict IP validation with the answers in address-real.json. They are from kube-apiserver 1.34.3, with the alpha gate on. */
// @covers src/kubernetes/api/strict-addresses.ts
import { beforeAll, expect, it } from 'vitest';
import { releaseNamed } from '#releases';
import { ADDRESS_CASES, policy } from './address-cases.ts';
import real from './address-real.json' with { type: 'json' };
import { settle, startLab, startLabWithAccount, type Lab } from './lab/server.ts';

let older: Lab;
let lab: Lab;
beforeAll(async () => {
  older = await startLabWithAccount({ config: { release: releaseNamed('1.35') } });
  lab = await startLab({ etcd: older.etcd, clock: older.clock, seed: 'newer', config: { release: releaseNamed('1.36') } });
});

it.each(Object.entries(ADDRESS_CASES))('%s', async (name, [path, fields]) => {
  const request = { method: 'POST', path: `${path}?dryRun=All`, body: { metadata: { name: 'a' }, ...fields } };
  const { status, json } = await lab.ask(request);
  expect(json.message ?? status).toBe(Reflect.get(real, name));
  expect((await older.ask(request)).status).toBe(name === 'no range' ? 422 : 201);
});

it('lets an update keep and move a stored range, but not add another', async () => {
  const [path, stored] = policy({ cidr: '10.0.0.1/8' });
  const metadata = { name: 'stored' };
  await older.ask({ method: 'POST', path, body: { metadata, ...stored } });
  await settle();
  const update = (cidr: string) =>
    lab.ask({ method: 'PUT', path: `${path}/stored`, body: { metadata, ...policy({ cidr }, { cidr: '10.0.0.1/8' })[1] } });
  expect((await update('11.0.0.1/8')).json.message).toMatch(/is invalid: spec.egress\[0].to\[0].ipBlock.cidr: .* prefix length$/);
  expect((await update('11.0.0.0/8')).status).toBe(200);
});

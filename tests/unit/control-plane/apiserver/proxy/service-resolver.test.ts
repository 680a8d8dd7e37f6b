import { expect, it } from 'vitest';
import { createAuthority } from '#kubeadm';
import { authoritiesOf, resolveService, selectsStandIn } from '../../../../../src/control-plane/apiserver/proxy/service-resolver.ts';
import { make, pod, labWithObjects } from '../lab/objects.ts';

const reference = { name: 'web', namespace: 'default' };
const service = (spec: object) => make('Service', 'web', { spec });

it.each([
  [[service({ clusterIP: '10.96.0.7', ports: [{ port: 80 }, { port: 443 }] })], '10.96.0.7:443'],
  [[service({ type: 'ExternalName', externalName: 'example.com' })], 'example.com:443'],
  [[], 'service "web" not found'],
  [[service({ clusterIP: 'None' })], 'cannot route to service with ClusterIP "None"'],
  [[service({ ports: [{ port: 80 }] })], 'no service port 443 found for service "web"'],
])('resolves Service %# to an address or an error', async (objects, expected) => {
  const { core } = await labWithObjects(objects, { uncached: ['Service'] });
  expect(
    await resolveService(core, reference).then(
      ({ address, port }) => `${address}:${port}`,
      (error: Error) => error.message,
    ),
  ).toBe(expected);
});

it.each([
  [{ app: 'simulated' }, true],
  [{ app: 'real' }, false],
  [undefined, false],
])('tells whether the selector %j selects a stand-in', async (selector, expected) => {
  const conditions = [{ type: 'tabernetes.dev/Simulated', message: 'simulated containers with a known image: [app]' }];
  const pods = [pod({}, { name: 'a', labels: { app: 'simulated' } }, { conditions }), pod({}, { name: 'b', labels: { app: 'real' } })];
  const { core } = await labWithObjects([service({ selector }), ...pods], { uncached: ['Pod'] });
  expect(await selectsStandIn(core, reference)).toBe(expected);
});

it('parses a caBundle, which may be empty but not invalid', async () => {
  const { core } = await labWithObjects();
  const pem = core.crypto.certificatesToPem([createAuthority(core.crypto, 1e12, 'ca').certificate]);
  expect([authoritiesOf(core, btoa(pem)), authoritiesOf(core, undefined)]).toMatchObject([[{ subject: { commonName: 'ca' } }], []]);
  expect(() => authoritiesOf(core, btoa('text'))).toThrow('unable to load root certificates: unable to parse bytes as PEM block');
});

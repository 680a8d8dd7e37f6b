import { expect, test } from 'vitest';
import { NetworkError, type Process } from '#host';
import { createSimulation } from '#host/simulated';
import { createAuthority, issue } from '#kubeadm';
import { curlFailure } from '../../../../../../src/os/shell/programs/net/curl-errors.ts';

const ADDRESS = '10.0.0.1';
const DAY_MS = 86_400_000;

test.each([
  ['speaks plain HTTP', 35, 'wrong version number'],
  ['has no certificate for the name', 35, 'tlsv1 alert internal error'],
  ['requires a client certificate', 56, 'tlsv13 alert certificate required'],
  ['has an expired certificate', 60, /^SSL certificate problem: certificate has expired\n/],
  ['has an unknown CA', 60, /^SSL certificate problem: unable to get local issuer certificate\n/],
  ['has another name', 60, /^SSL: no alternative certificate subject name matches target host name '10.0.0.1'\n/],
])('reports a server that %s with exit code %i', async (fault, code, message) => {
  const simulation = createSimulation({ seed: 'tls', turn: (callback) => void setImmediate(callback) });
  const machine = await simulation.powerOn({ name: 'server', address: ADDRESS, zone: 'zone-a' });
  const { crypto, clock, network } = await new Promise<Process>((resolve) =>
    machine.spawn((process) => new Promise(() => resolve(process)), { name: 'test', privileged: true }),
  );
  const issuedMs = clock.wallMs() - (fault === 'has an expired certificate' ? 400 * DAY_MS : 0);
  const ca = createAuthority(crypto, issuedMs, 'ca');
  const ipAddresses = [fault === 'has another name' ? '10.0.0.2' : ADDRESS];
  const identity = issue(crypto, issuedMs, ca, { commonName: 'server', usages: [], ipAddresses });
  const options = {
    'speaks plain HTTP': {},
    'has no certificate for the name': { identityFor: () => undefined },
    'requires a client certificate': { identity, clientCas: [ca.certificate], clientAuth: 'require' as const },
  }[fault] ?? { identity };
  await network.listen(443, options, () => undefined);
  const trusted = fault === 'has an unknown CA' ? createAuthority(crypto, issuedMs, 'other') : ca;

  const dialed = network.dial(ADDRESS, 443, { rootCas: [trusted.certificate], verifiesLikeCurl: true });
  const error: unknown = await simulation.settle(dialed, 60_000, 'the dial').catch((failure: unknown) => failure);

  expect(error).toBeInstanceOf(NetworkError);
  const failure = curlFailure(error as NetworkError, new URL(`https://${ADDRESS}`), 0);
  expect(failure.code).toBe(code);
  expect(failure.message).toMatch(message);
});

import { expect, it } from 'vitest';
import { denyServiceExternalIps } from '../../../../../src/control-plane/apiserver/admission/deny-service-external-ips.ts';
import { make, kindNamed } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const service = (...externalIPs: string[]) => make('Service', 'web', { spec: { externalIPs } });

it.each([
  ['a new Service with an external IP', { object: service('192.0.2.1') }, true],
  ['an added IP', { object: service('192.0.2.1', '192.0.2.2'), old: service('192.0.2.1') }, true],
  ['a removed IP', { object: service('192.0.2.1'), old: service('192.0.2.1', '192.0.2.2') }, false],
  ['another resource', { object: service('192.0.2.1'), kind: kindNamed('Pod') }, false],
])('checks %s', async (_, write, isRefused) => {
  expect((await runPlugin(denyServiceExternalIps, write)).refusal).toBe(
    isRefused ? 'Use of external IPs is denied by admission control' : undefined,
  );
});

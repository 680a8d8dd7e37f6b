/** The type checks for a KubeletConfiguration, and its unknown and ignored fields. */
import { expect, it } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import { ignoredFields, typeProblem, unknownFields } from '../../../../src/node/kubelet/configuration-fields.ts';

it('accepts a value of each type, null, and anything in an unknown field', () => {
  const scalars = { address: 'a', failSwapOn: false, maxPods: 1, podPidsLimit: -1, memoryThrottlingFactor: 0.5, syncFrequency: '1m' };
  const others = { clusterDNS: [], kubeReserved: { cpu: '1' }, logging: { verbosity: 2 }, port: null, authorization: null, other: 1 };
  expect(typeProblem({ ...scalars, ...others })).toBeUndefined();
});

it.each([
  [{ address: 1 }, 'number', 'address of type string'],
  [{ failSwapOn: 'no' }, 'string', 'failSwapOn of type bool'],
  [{ maxPods: 1.5 }, 'number 1.5', 'maxPods of type int32'],
  [{ maxPods: {} }, 'object', 'maxPods of type int32'],
  [{ memoryThrottlingFactor: true }, 'bool', 'memoryThrottlingFactor of type float64'],
  [{ clusterDNS: '10.96.0.10' }, 'string', 'clusterDNS of type []string'],
  [{ evictionHard: [] }, 'array', 'evictionHard of type map[string]string'],
  [{ evictionHard: 'a' }, 'string', 'evictionHard of type map[string]string'],
  [{ kubeReserved: { memory: '1Gi', cpu: 1 } }, 'number', 'kubeReserved of type string'],
  [{ authentication: { webhook: { enabled: 1 } } }, 'number', 'authentication.webhook.enabled of type bool'],
])('refuses %j', (file, given, field) => {
  expect(typeProblem(file)).toBe(`json: cannot unmarshal ${given} into Go struct field KubeletConfiguration.${field}`);
});

it.each([
  [10, 'json: cannot unmarshal number into Go value of type string'],
  ['10', 'time: '],
])('refuses %j as a duration', (syncFrequency, message) => {
  expect(typeProblem({ syncFrequency })).toContain(message);
});

it('looks for unknown fields inside authentication and authorization only', () => {
  const file = { maxPodz: 1, authentication: { x509: { file: 'a' } }, authorization: { other: { a: 1 } }, featureGates: { A: true } };
  expect(unknownFields(file)).toEqual(['maxPodz', 'authentication.x509.file', 'authorization.other']);
});

it('lists the real fields that are set but have no effect', () => {
  const file = {
    ...{ maxPods: 5, unknown: 1, eventBurst: 0, logging: { options: { size: '0' }, format: null }, memorySwap: { swapBehavior: 'NoSwap' } },
    authorization: { mode: 'Webhook', webhook: { cacheAuthorizedTTL: '1m', cacheUnauthorizedTTL: '0s' } },
    crashLoopBackOff: { maxContainerRestartPeriod: '1s' },
  };
  expect(ignoredFields(file, releaseNamed(CURRENT))).toEqual(['memorySwap', 'authorization.webhook.cacheAuthorizedTTL']);
  expect(ignoredFields(file, releaseNamed('1.34'))).toContain('crashLoopBackOff');
});

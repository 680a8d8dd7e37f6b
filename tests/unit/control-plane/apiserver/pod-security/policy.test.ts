import { expect, it } from 'vitest';
import type { PodSpec } from '#api';
import { releaseNamed } from '#releases';
import { levelText, policyOf, violations } from '../../../../../src/control-plane/apiserver/pod-security/policy.ts';
import { containersWith } from './fixtures.ts';

const prefix = 'pod-security.kubernetes.io/';
const read = (labels: object) => policyOf(Object.fromEntries(Object.entries(labels).map(([key, value]) => [prefix + key, String(value)])));

it.each([
  [{}, 'privileged:latest', 'privileged:latest'],
  [{ enforce: 'baseline', 'enforce-version': 'v1.33', warn: 'restricted' }, 'baseline:v1.33', 'restricted:latest'],
  [{ enforce: 'baseline', 'enforce-version': 'v1.33' }, 'baseline:v1.33', 'baseline:v1.33'],
  [{ enforce: 'baseline', 'warn-version': 'v1.34' }, 'baseline:latest', 'baseline:v1.34'],
  [{ enforce: 'restricted', warn: 'privileged' }, 'restricted:latest', 'privileged:latest'],
  [{ enforce: 'strict', warn: 'strict' }, 'restricted:latest', 'privileged:latest'],
])('reads %j as enforcing %s and warning about %s', (labels, enforce, warn) => {
  const { policy } = read(labels);
  expect([levelText(policy.enforce), levelText(policy.warn)]).toEqual([enforce, warn]);
});

it('reports unknown levels and versions', () => {
  expect(read({ audit: 'strict', 'warn-version': '1.33' }).errors.map(({ field, message }) => `${field}: ${message}`)).toEqual([
    `metadata.labels[${prefix}audit]: Invalid value: "strict": must be one of privileged, baseline, restricted`,
    `metadata.labels[${prefix}warn-version]: Invalid value: "1.33": must be "latest" or "v1.x"`,
  ]);
});

it.each([
  ['privileged', 'latest', '1.35', true, []],
  ['baseline', 'latest', '1.35', true, ['probe or lifecycle host', 'procMount']],
  ['baseline', 'latest', '1.35', false, ['probe or lifecycle host']],
  ['baseline', 'v1.34', '1.35', false, ['probe or lifecycle host', 'procMount']],
  ['baseline', 'v1.33', '1.35', false, ['procMount']],
  ['baseline', 'v1.35', '1.33', false, ['procMount']],
  ['restricted', 'latest', '1.35', false, ['probe or lifecycle host', 'procMount']],
] as const)('applies %s:%s on a %s server to a pod with hostUsers: %s', (level, version, release, hostUsers, reasons) => {
  const context = {
    procMount: 'Unmasked',
    runAsUser: 0,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  };
  const containers = [{ ...containersWith(context).containers[0], livenessProbe: { httpGet: { host: 'db' } } }];
  expect(violations(releaseNamed(release), { level, version }, { hostUsers, containers } as PodSpec).map(({ reason }) => reason)).toEqual(
    reasons,
  );
});

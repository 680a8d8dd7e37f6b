import { expect, test } from 'vitest';
import type { Pod } from '#api';
import { observedGenerationOf, podKnownTo } from '#client';
import { releaseNamed } from '#releases';

const sidecar = { name: 'sidecar', restartPolicy: 'Always' };
const pod = {
  metadata: { name: 'web', generation: 2 },
  spec: {
    resources: { limits: { cpu: '1' } },
    hostnameOverride: 'other',
    volumes: [{ name: 'data', image: { reference: 'busybox' } }],
    initContainers: [sidecar],
    containers: [{ name: 'app', restartPolicy: 'Never', restartPolicyRules: [], env: [{ name: 'A', valueFrom: { fileKeyRef: {} } }] }],
  },
} as unknown as Pod;

test("an older release doesn't see newer fields, but still sees sidecars", () => {
  const before = structuredClone(pod);
  const spec = {
    volumes: [{ name: 'data' }],
    initContainers: [sidecar],
    containers: [{ name: 'app', env: [{ name: 'A', valueFrom: {} }] }],
  };
  expect(podKnownTo(releaseNamed('1.33'), pod).spec).toEqual(spec);
  expect(podKnownTo(releaseNamed('1.34'), pod).spec).toEqual({ ...spec, resources: { limits: { cpu: '1' } } });
  expect(pod).toEqual(before);
});

test('a release that knows every field gets the same object', () => {
  expect(podKnownTo(releaseNamed('1.35'), pod)).toBe(pod);
});

test('components report the observed generation from 1.34', () => {
  expect(['1.33', '1.34'].map((minor) => observedGenerationOf(releaseNamed(minor), pod))).toEqual([{}, { observedGeneration: 2 }]);
});

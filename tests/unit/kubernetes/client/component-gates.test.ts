/** The components' flags, feature gates and pure decisions follow their release. */
// @covers src/kubernetes/releases/changes/components.ts
// @covers src/kubernetes/releases/changes/feature-gates.ts
// @covers src/kubernetes/releases/gate-names.ts
// @covers src/kubernetes/releases/gates.ts
import { describe, expect, it } from 'vitest';
import { configuredRelease, featureMetric, parseComponentFlags } from '#client';
import { gatesOf, MINORS, releaseNamed, type Change } from '#releases';
import { FEATURE_GATES } from '../../../../src/kubernetes/releases/changes/feature-gates.ts';
import { readSettings } from '../../../../src/node/kubelet/configuration.ts';
import { createFileTree } from '../../../../src/os/host/storage/file-tree.ts';

describe('flags and feature gates', () => {
  function start(component: string, flag: string, minor: string): string[] {
    const release = releaseNamed(minor);
    const warnings: string[] = [];
    configuredRelease(release, parseComponentFlags(component, release, [flag], []), (text) => warnings.push(text));
    return warnings;
  }

  it.each([
    ['kubelet', '--pod-infra-container-image=pause', '1.34', '1.35'],
    ['kubelet', '--register-schedulable', '1.33', '1.34'],
    ['kube-proxy', '--feature-gates=AllAlpha=false,ElasticIndexedJob=true', '1.33', '1.34'],
    ['kube-apiserver', '--feature-gates=kube:ComponentSLIs=true', '1.34', '1.35'],
    ['kubelet', '--feature-gates=CSIMigrationPortworx=true', '1.35', '1.36'],
    ['kubelet', '--containerd=/run/containerd/containerd.sock', '1.36', '1.37'],
    ['kubelet', '--feature-gates=SidecarContainers=true', '1.36', '1.37'],
    ['kube-controller-manager', '--concurrent-service-syncs=2', '1.36', '1.37'],
  ])('%s takes %s in %s, and refuses it in %s', (component, flag, before, since) => {
    expect(start(component, flag, before)).toEqual([]);
    expect(() => start(component, flag, since)).toThrow(/^(unknown flag|unrecognized feature gate): /);
  });

  it.each([
    ['kube-apiserver', '--coordinated-leadership-retry-period=2s', '1.33', '1.34'],
    ['kube-apiserver', '--feature-gates=ContainerRestartRules=true', '1.33', '1.34'],
    ['kube-scheduler', '--min-compatibility-version=1.34', '1.34', '1.35'],
    ['kube-controller-manager', '--feature-gates=GangScheduling=false', '1.34', '1.35'],
    ['kube-controller-manager', '--concurrent-resourceclaim-syncs=5', '1.35', '1.36'],
    ['kube-apiserver', '--tls-curve-preferences=23', '1.35', '1.36'],
    ['kube-scheduler', '--feature-gates=AtomicFIFO=true', '1.35', '1.36'],
    ['kube-controller-manager', '--concurrent-disruption-syncs=2', '1.36', '1.37'],
    ['kube-apiserver', '--feature-gates=EtcdRangeStream=true', '1.36', '1.37'],
  ])('%s refuses %s in %s, and takes it in %s', (component, flag, before, since) => {
    expect(() => start(component, flag, before)).toThrow(/^(unknown flag|unrecognized feature gate): /);
    expect(start(component, flag, since)).toEqual([]);
  });

  it.each([
    ['1.35', 'EnvFiles=false', 'EnvFiles', false, 'BETA"} 0', false],
    ['1.34', 'kube:EnvFiles=1', 'EnvFiles', true, 'ALPHA"} 1', false],
    ['1.34', 'AllAlpha=true', 'EnvFiles', true, 'ALPHA"} 1', true],
    ['1.35', 'EnvFiles=true,AllBeta=false', 'EnvFiles', true, 'BETA"} 1', true],
    ['1.36', 'ImageVolume=false', 'ImageVolume', true, '"} 1', true],
    ['1.33', 'DynamicResourceAllocation=true', 'DynamicResourceAllocation', false, 'BETA"} 1', true],
  ] as const)('in %s, %s leaves %s at %s', (minor, gates, gate, isOn, sample, warns) => {
    const flags = parseComponentFlags('kubelet', releaseNamed(minor), [`--feature-gates=${gates}`], []);
    const warnings: string[] = [];
    const release = configuredRelease(releaseNamed(minor), flags, (text) => warnings.push(text));
    expect([release.has(gate), warnings.length > 0]).toEqual([isOn, warns]);
    expect(featureMetric(release)).toContain(`{name="${gate}",stage="${sample}\n`);
  });

  it.each(MINORS)('the table of gates agrees with what %s does', (minor) => {
    const release = releaseNamed(minor);
    const names = Object.keys(FEATURE_GATES) as Change[];
    // A feature stays on after its gate is removed.
    const isOn = (name: Change) =>
      MINORS.filter(release.includes)
        .flatMap((each) => gatesOf(releaseNamed(each)).get(name) ?? [])
        .at(-1)?.isOn;
    expect(names.filter(isOn)).toEqual(names.filter(release.has));
  });

  it.each([
    ['EnvFiles', 'missing bool value for EnvFiles'],
    ['EnvFiles=yes,', 'invalid value of EnvFiles=yes, err: strconv.ParseBool'],
    ['EnvFiles="true"', 'invalid value of EnvFiles="true"'],
  ])('refuses the malformed gate %s', (gates, error) => {
    expect(() => start('kubelet', `--feature-gates=${gates}`, '1.35')).toThrow(error);
  });

  it.each([
    ['featureGates: { SizeMemoryBackedVolumes: true }', 'unrecognized feature gate: SizeMemoryBackedVolumes'],
    ['crashLoopBackOff: { maxContainerRestartPeriod: 10m }', 'must be set between 1s and 300s'],
  ])('a kubelet refuses %s from 1.35', (line, message) => {
    const files = createFileTree({ nowMs: () => 0 });
    files.write('/config', `apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n${line}`);
    const machine = { hostname: 'node', address: '10.0.0.2', cpus: 2, memoryBytes: 2 ** 32, storageBytes: 2 ** 36 };
    const read = (minor: string) => readSettings(['--config=/config'], files, { ...machine, release: releaseNamed(minor) });
    expect(read('1.34').maxRestartDelayMs).toBe(300_000);
    expect(() => read('1.35')).toThrow(message);
  });
});

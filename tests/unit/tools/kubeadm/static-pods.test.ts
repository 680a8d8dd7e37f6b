import { describe, expect, it } from 'vitest';
import { apiServerPod, etcdPod } from '../../../../src/tools/kubeadm/static-pods.ts';
import { cluster, node } from './provisioned.ts';

describe('static pod manifests', () => {
  it('points a stacked API server at the etcd of its own host and an external one at all members', () => {
    expect(apiServerPod(cluster, node).spec!.containers[0]!.command).toContain('--etcd-servers=https://127.0.0.1:2379');
    const endpoints = ['https://10.0.0.21:2379', 'https://10.0.0.22:2379', 'https://10.0.0.23:2379'];
    const external = apiServerPod({ ...cluster, etcd: { kind: 'external', endpoints } }, node);
    expect(external.spec!.containers[0]!.command).toContain(`--etcd-servers=${endpoints.join(',')}`);
  });

  it('lists flags by name and lets extra arguments replace them', () => {
    const [, ...flags] = apiServerPod(
      {
        ...cluster,
        extraArgs: { apiServer: { 'enable-admission-plugins': 'NodeRestriction,PodSecurity', 'storage-media-type': undefined } },
      },
      node,
    ).spec!.containers[0]!.command!;
    expect(flags).toEqual([...flags].sort());
    expect(flags).toContain('--enable-admission-plugins=NodeRestriction,PodSecurity');
    expect(flags.some((flag) => flag.startsWith('--storage-media-type'))).toBe(false);
  });

  it('starts a joining etcd member with the existing cluster', () => {
    const members = [
      { name: 'a', address: '10.0.0.11' },
      { name: 'control-plane-1', address: '10.0.0.12' },
    ];
    const { command } = etcdPod(cluster, { name: 'control-plane-1', address: '10.0.0.12' }, members, true).spec!.containers[0]!;
    expect(command).toEqual(
      expect.arrayContaining([
        '--initial-cluster=a=https://10.0.0.11:2380,control-plane-1=https://10.0.0.12:2380',
        '--initial-cluster-state=existing',
        '--snapshot-count=10000',
        '--listen-metrics-urls=http://127.0.0.1:2381',
      ]),
    );
  });
});

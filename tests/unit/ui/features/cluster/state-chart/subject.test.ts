import { describe, expect, test } from 'vitest';
import type { Lifecycle, MachineInfo } from '#lab';
import { caveatOf, isFailing, lifecyclesOf } from '../../../../../../src/ui/features/cluster/state-chart/subject.ts';

describe('the charts of a pod', () => {
  const pod = { metadata: { name: 'shop', namespace: 'default' }, spec: { nodeName: 'a', containers: [{ name: 'web' }, { name: 'app' }] } };
  const lifecycle = (kind: Lifecycle['kind'], name: string, state: string): Lifecycle => ({ kind, name, state, transitions: [] });
  const node = (state: string, kubelet: string) => ({ state, components: [{ name: 'kubelet', state: kubelet }] }) as unknown as MachineInfo;

  test('are its own and those of its containers', () => {
    const own = [
      lifecycle('pod', 'default/shop', 'running.unready'),
      lifecycle('container', 'default/shop/web', 'running'),
      lifecycle('container', 'default/shop/app', 'back-off'),
    ];
    expect(lifecyclesOf({ kind: 'pod', pod }, [lifecycle('container', 'default/shop-2/app', 'running'), ...own].reverse())).toEqual(own);
    expect(own.map(isFailing)).toEqual([false, false, true]);
  });

  test.each([
    ['running', 'running', undefined],
    ['off', 'stopped', 'off'],
    ['stuck.running', 'running', 'stuck'],
    ['frozen', 'running', 'frozen'],
    ['running', 'frozen', 'kubeletFrozen'],
    ['running', 'back-off', 'kubeletDown'],
  ])('on a %s node with a %s kubelet have the caveat %s', (state, kubelet, caveat) => {
    expect(caveatOf({ kind: 'pod', pod }, node(state, kubelet))).toBe(caveat);
  });

  test('are missing until it is scheduled', () => {
    expect(caveatOf({ kind: 'pod', pod: { ...pod, spec: { containers: [] } } }, undefined)).toBe('unscheduled');
  });
});

test('a component has its own chart after that of its election, and a container only its latest', () => {
  const of = (kind: Lifecycle['kind'], name: string, state = 'running'): Lifecycle => ({ kind, name, state, transitions: [] });
  const all = [
    ...['etcd', 'kube-scheduler', 'kubelet'].map((name) => of('component', name)),
    ...['kube-scheduler', 'kube-controller-manager'].map((name) => of('leader-election', name)),
    of('etcd-member', 'a'),
    of('container', 'shop/web/app', 'exited'),
    of('container', 'shop/web/app'),
  ];
  const chartsOf = (component: string) =>
    lifecyclesOf({ kind: 'component', machine: 'a', component }, all).map(({ kind, name }) => `${kind} ${name}`);
  expect(['etcd', 'kube-scheduler', 'kubelet'].map(chartsOf)).toEqual([
    ['etcd-member a', 'component etcd'],
    ['leader-election kube-scheduler', 'component kube-scheduler'],
    ['component kubelet'],
  ]);
  expect(lifecyclesOf({ kind: 'container', machine: 'a', name: 'shop/web/app' }, all)).toMatchObject([{ state: 'running' }]);
});

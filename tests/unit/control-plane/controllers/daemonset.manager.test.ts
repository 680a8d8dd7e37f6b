/** The DaemonSet controller inside kube-controller-manager, with real watches and work queues. */
import { describe, expect, it } from 'vitest';
import type { ControllerRevision, DaemonSet, Pod } from '#api';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { updateSpec, workloadCluster } from './manager-bench.ts';
import { templateOf } from './workloads/bench.ts';

describe('the daemonset controller', () => {
  it('runs one pod on every node that should have one, also on nodes that come later, and replaces old ones', async () => {
    const { api, settle } = await workloadCluster('daemon');
    api.put(nodeOf('a'));
    api.put(nodeOf('b', { taints: [{ key: 'special', effect: 'NoSchedule' }] }));
    api.put({
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'web', namespace: 'default' },
      spec: {
        selector: { matchLabels: { app: 'web' } },
        template: templateOf('agent:1'),
        updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      },
    });
    await settle(3);
    api.put(nodeOf('c'));
    await settle(3);
    const targets = () =>
      api
        .list<Pod>('pods')
        .map(
          (pod) =>
            pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms[0]?.matchFields?.[0]
              ?.values?.[0],
        )
        .sort();
    expect(targets()).toEqual(['a', 'c']);
    expect(api.get<DaemonSet>('daemonsets', 'default/web')?.status).toMatchObject({
      desiredNumberScheduled: 2,
      currentNumberScheduled: 2,
      numberReady: 2,
      numberAvailable: 2,
      updatedNumberScheduled: 2,
      numberMisscheduled: 0,
    });
    updateSpec(api, 'daemonsets', (spec) => ({ ...spec, template: templateOf('agent:2') }));
    await settle(6);
    expect(api.list<Pod>('pods').map(({ spec }) => spec!.containers[0]!.image)).toEqual(['agent:2', 'agent:2']);
    expect(targets()).toEqual(['a', 'c']);
    expect(api.list<ControllerRevision>('controllerrevisions').map(({ revision }) => revision)).toEqual([1, 2]);
  });
});

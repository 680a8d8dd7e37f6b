/** The Deployment and ReplicaSet controllers together inside kube-controller-manager, with real watches and work queues. */
import { describe, expect, it } from 'vitest';
import type { Deployment, Event, Pod, ReplicaSet } from '#api';
import { startPods, updateSpec, workloadCluster } from './manager-bench.ts';
import { templateOf } from './workloads/bench.ts';

const deploymentOf = (image: string, replicas: number, extra: Record<string, unknown> = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas,
    selector: { matchLabels: { app: 'web' } },
    template: templateOf(image),
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } },
    progressDeadlineSeconds: 600,
    revisionHistoryLimit: 10,
    ...extra,
  },
});

describe('the deployment controller', () => {
  it('creates a ReplicaSet from the template, and reports it in conditions and Events', async () => {
    const { api, settle } = await workloadCluster('deploy');
    api.put(deploymentOf('nginx:1', 3));
    await settle(5);
    const [replicaset] = api.list<ReplicaSet>('replicasets');
    expect(replicaset!.metadata.name).toMatch(/^web-[bcdfghjklmnpqrstvwxz2456789]{5,10}$/);
    expect(replicaset!.metadata.annotations).toMatchObject({
      'deployment.kubernetes.io/revision': '1',
      'deployment.kubernetes.io/desired-replicas': '3',
      'deployment.kubernetes.io/max-replicas': '4',
    });
    const deployment = api.get<Deployment>('deployments', 'default/web')!;
    expect(deployment.metadata.annotations).toEqual({ 'deployment.kubernetes.io/revision': '1' });
    expect(deployment.status).toMatchObject({ replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3 });
    expect(deployment.status?.conditions?.map(({ type, status, reason, message }) => [type, status, reason, message]).sort()).toEqual([
      ['Available', 'True', 'MinimumReplicasAvailable', 'Deployment has minimum availability.'],
      ['Progressing', 'True', 'NewReplicaSetAvailable', `ReplicaSet "${replicaset!.metadata.name}" has successfully progressed.`],
    ]);
    const texts = api.list<Event>('events').map(({ source, reason, message }) => `${source?.component} ${reason} ${message}`);
    expect(texts).toContain(`deployment-controller ScalingReplicaSet Scaled up replica set ${replicaset!.metadata.name} from 0 to 3`);
    expect(texts.filter((text) => text.startsWith('replicaset-controller SuccessfulCreate Created pod: web-')).length).toBe(3);
  });

  it('rolls a new image out without ever having too few or too many pods, and back to the old ReplicaSet', async () => {
    const { api, simulation, settle } = await workloadCluster('roll');
    api.put(deploymentOf('nginx:1', 4));
    await settle(5);
    updateSpec(api, 'deployments', (spec) => ({ ...spec, template: templateOf('nginx:2') }));
    const ready = () => api.list<Pod>('pods').filter(({ status }) => status?.phase === 'Running').length;
    const images = () => [...new Set(api.list<Pod>('pods').map(({ spec }) => spec!.containers[0]!.image))];
    for (let at = 0; at < 40 && !(images().length === 1 && images()[0] === 'nginx:2' && ready() === 4); at++) {
      await simulation.run(200);
      expect(ready()).toBeGreaterThanOrEqual(3);
      expect(api.list('pods').length).toBeLessThanOrEqual(5);
      startPods(api, simulation.nowMs);
    }
    await settle(3);
    expect(images()).toEqual(['nginx:2']);
    expect(api.get<Deployment>('deployments', 'default/web')?.metadata.annotations?.['deployment.kubernetes.io/revision']).toBe('2');
    updateSpec(api, 'deployments', (spec) => ({ ...spec, template: templateOf('nginx:1') }));
    await settle(12);
    expect(images()).toEqual(['nginx:1']);
    expect(api.list('replicasets').length).toBe(2);
    const active = api.list<ReplicaSet>('replicasets').find(({ spec }) => spec?.replicas === 4)!;
    expect(active.metadata.annotations).toMatchObject({
      'deployment.kubernetes.io/revision': '3',
      'deployment.kubernetes.io/revision-history': '1',
    });
  });

  it('stops a rollout whose new pods never become ready, keeping what is available', async () => {
    const { api, simulation } = await workloadCluster('stuck');
    api.put(deploymentOf('nginx:1', 4));
    for (let at = 0; at < 5; at++) {
      await simulation.run(1_000);
      startPods(api, simulation.nowMs);
    }
    updateSpec(api, 'deployments', (spec) => ({ ...spec, template: templateOf('nginx:broken'), progressDeadlineSeconds: 60 }));
    await simulation.run(90_000);
    expect(api.list<Pod>('pods').filter(({ status }) => status?.phase === 'Running').length).toBe(3);
    expect(api.get<Deployment>('deployments', 'default/web')?.status?.conditions?.find(({ type }) => type === 'Progressing')).toMatchObject(
      { status: 'False', reason: 'ProgressDeadlineExceeded' },
    );
  });

  it('scales down by deleting, and replaces a deleted pod', async () => {
    const { api, settle } = await workloadCluster('scale');
    api.put(deploymentOf('nginx:1', 5));
    await settle(5);
    updateSpec(api, 'deployments', (spec) => ({ ...spec, replicas: 2 }));
    await settle(3);
    expect(api.list('pods').length).toBe(2);
    const victim = api.list<Pod>('pods')[0]!;
    api.remove('pods', `default/${victim.metadata.name}`);
    await settle(2);
    expect(api.list('pods').length).toBe(2);
    expect(api.get('pods', `default/${victim.metadata.name}`)).toBeUndefined();
  });
});

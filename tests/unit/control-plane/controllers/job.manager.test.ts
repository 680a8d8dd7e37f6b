/** The Job controller inside kube-controller-manager, with real watches and work queues. */
import { describe, expect, it } from 'vitest';
import type { Event, Job, Pod } from '#api';
import type { FakeApi } from '../../kubernetes/client/fake-api.ts';
import { workloadCluster } from './manager-bench.ts';

describe('the job controller', () => {
  const jobOf = (extra: Record<string, unknown>) => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      completions: 2,
      parallelism: 1,
      backoffLimit: 1,
      selector: { matchLabels: { 'batch.kubernetes.io/job-name': 'web' } },
      template: {
        metadata: { labels: { 'batch.kubernetes.io/job-name': 'web' } },
        spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'x' }] },
      },
      ...extra,
    },
  });
  const end = (api: FakeApi, phase: string): void => {
    for (const pod of api.list<Pod>('pods')) if (pod.status?.phase === 'Running') api.put({ ...pod, status: { phase: phase as 'Failed' } });
  };

  it('counts each success once and completes', async () => {
    const { api, settle } = await workloadCluster('job');
    api.put(jobOf({}));
    await settle(2);
    expect(api.get<Job>('jobs', 'default/web')?.status).toMatchObject({ active: 1, ready: 1 });
    end(api, 'Succeeded');
    await settle(3);
    end(api, 'Succeeded');
    await settle(3);
    const { status } = api.get<Job>('jobs', 'default/web')!;
    expect(status).toMatchObject({ succeeded: 2, uncountedTerminatedPods: {} });
    expect(status?.conditions?.map(({ type, status: value, reason }) => [type, value, reason])).toEqual([
      ['SuccessCriteriaMet', 'True', 'CompletionsReached'],
      ['Complete', 'True', 'CompletionsReached'],
    ]);
    expect(api.list<Pod>('pods').flatMap(({ metadata }) => metadata.finalizers ?? [])).toEqual([]);
    expect(api.list<Event>('events').map(({ reason, message }) => `${reason}: ${message}`)).toContain('Completed: Job completed');
  });

  it('retries after a backoff, and fails beyond backoffLimit', async () => {
    const { api, settle } = await workloadCluster('job-fails');
    api.put(jobOf({}));
    await settle(2);
    end(api, 'Failed');
    await settle(4);
    expect(api.list('pods').length).toBe(1);
    await settle(10);
    expect(api.list('pods').length).toBe(2);
    end(api, 'Failed');
    await settle(3);
    const { status } = api.get<Job>('jobs', 'default/web')!;
    expect(status?.failed).toBe(2);
    expect(status?.conditions?.at(-1)).toMatchObject({
      type: 'Failed',
      reason: 'BackoffLimitExceeded',
      message: 'Job has reached the specified backoff limit',
    });
    expect(api.list<Event>('events').map(({ type, reason, message }) => `${type} ${reason}: ${message}`)).toContain(
      'Warning BackoffLimitExceeded: Job has reached the specified backoff limit',
    );
  });
});

import { describe, expect, it } from 'vitest';
import { rolloutStatus } from '../../../../src/tools/kubectl/rollout-status.ts';

const workload = (kind: string, spec: object, status: object, generation = 1) =>
  ({ apiVersion: 'apps/v1', kind, metadata: { name: 'w', generation }, spec, status }) as never;
const RU = { updateStrategy: { type: 'RollingUpdate' } };

const cases: readonly (readonly [kind: string, spec: object, status: object, text: string, done: boolean])[] = [
  ['Deployment', { replicas: 3 }, { observedGeneration: 0 }, 'Waiting for deployment spec update to be observed...', false],
  [
    'Deployment',
    { replicas: 3 },
    { observedGeneration: 1, updatedReplicas: 1 },
    'Waiting for deployment "w" rollout to finish: 1 out of 3 new replicas have been updated...',
    false,
  ],
  [
    'Deployment',
    { replicas: 3 },
    { observedGeneration: 1, updatedReplicas: 3, replicas: 4 },
    'Waiting for deployment "w" rollout to finish: 1 old replicas are pending termination...',
    false,
  ],
  [
    'Deployment',
    { replicas: 3 },
    { observedGeneration: 1, updatedReplicas: 3, replicas: 3, availableReplicas: 2 },
    'Waiting for deployment "w" rollout to finish: 2 of 3 updated replicas are available...',
    false,
  ],
  [
    'Deployment',
    { replicas: 3 },
    { observedGeneration: 1, updatedReplicas: 3, replicas: 3, availableReplicas: 3 },
    'deployment "w" successfully rolled out',
    true,
  ],
  [
    'DaemonSet',
    RU,
    { observedGeneration: 1, updatedNumberScheduled: 1, desiredNumberScheduled: 2 },
    'Waiting for daemon set "w" rollout to finish: 1 out of 2 new pods have been updated...',
    false,
  ],
  [
    'DaemonSet',
    RU,
    { observedGeneration: 1, updatedNumberScheduled: 2, desiredNumberScheduled: 2, numberAvailable: 2 },
    'daemon set "w" successfully rolled out',
    true,
  ],
  ['StatefulSet', { ...RU, replicas: 2 }, { observedGeneration: 1, readyReplicas: 1 }, 'Waiting for 1 pods to be ready...', false],
  [
    'StatefulSet',
    { replicas: 2, updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } } },
    { observedGeneration: 1, readyReplicas: 2, updatedReplicas: 2 },
    'partitioned roll out complete: 2 new pods have been updated...',
    true,
  ],
];

describe('rolloutStatus', () => {
  it.each(cases)('%s %j %j', (kind, spec, status, text, done) => {
    expect(rolloutStatus(workload(kind, spec, status), 0)).toEqual({ text: `${text}\n`, done });
  });

  it('fails where the deadline is over or the strategy has no rollout', () => {
    const late = { observedGeneration: 1, conditions: [{ type: 'Progressing', reason: 'ProgressDeadlineExceeded' }] };
    expect(() => rolloutStatus(workload('Deployment', {}, late), 0)).toThrow('deployment "w" exceeded its progress deadline');
    expect(() => rolloutStatus(workload('DaemonSet', { updateStrategy: { type: 'OnDelete' } }, {}), 0)).toThrow(
      'rollout status is only available for RollingUpdate strategy type',
    );
  });
});

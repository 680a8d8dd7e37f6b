import { expect, it } from 'vitest';
import type { Pod } from '#api';
import { inDeletionOrder } from '../../../../../src/control-plane/controllers/workloads/deletion-order.ts';

const [EARLY, LATE] = ['2026-01-05T09:00:00Z', '2026-01-05T10:00:00Z'];

const pod = (
  name: string,
  { nodeName = name, phase = 'Running', ready = 'True', cost = '0', since = EARLY, restarts = [0], created = EARLY },
) =>
  ({
    metadata: { name, creationTimestamp: created, annotations: { 'controller.kubernetes.io/pod-deletion-cost': cost } },
    spec: { nodeName },
    status: {
      phase,
      conditions: [{ type: 'Ready', status: ready, lastTransitionTime: since }],
      containerStatuses: restarts.map((restartCount) => ({ restartCount })),
    },
  }) as unknown as Pod;

it('lets each reason outweigh the later ones, and counts the restarts of the worst container', () => {
  const pods = [
    pod('unscheduled', { nodeName: '' }),
    pod('pending', { phase: 'Pending' }),
    pod('unknown', { phase: 'Unknown' }),
    pod('unready', { ready: 'False' }),
    pod('cheap', { cost: '-1' }),
    pod('crowded', {}),
    pod('just-ready', { since: LATE }),
    pod('crashing', { restarts: [3] }),
    pod('both-crashing', { restarts: [2, 2] }),
    pod('young', { created: LATE }),
    pod('a', {}),
    pod('b', {}),
  ];
  const related = [...pods, pod('neighbor', { nodeName: 'crowded' })];
  expect(inDeletionOrder(pods.toReversed(), { related, usesCost: true })).toEqual(pods);
});

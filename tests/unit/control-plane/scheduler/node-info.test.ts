import { describe, expect, it } from 'vitest';
import { podRequests } from '../../../../src/control-plane/scheduler/node-info.ts';
import { pod } from './world.ts';

describe('sums', () => {
  it('of a pod take the larger of its containers with sidecars and of any init container', () => {
    const container = (cpu: string, extra: object = {}) => ({ name: 'c', image: 'x', resources: { requests: { cpu } }, ...extra });
    const given = pod({
      containers: [container('100m'), container('200m')],
      initContainers: [container('50m', { restartPolicy: 'Always' }), container('400m'), container('10m')],
      overhead: { cpu: '5m' },
    });
    expect(podRequests(given)).toEqual({ cpu: 455 });
    expect(podRequests(pod(), true)).toEqual({ cpu: 100, memory: 200 * 1024 * 1024 });
  });
});

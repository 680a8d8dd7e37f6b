import { describe, expect, it } from 'vitest';
import type { Lease } from '#api';
import { leaderElect } from '../../../../src/kubernetes/client/leader-election.ts';
import { clientCluster } from './client-bench.ts';

describe('leader election', () => {
  it('lets one lead; the other takes over after the lease duration without renewal, and counts the transition', async () => {
    const { client, process, simulation, api } = await clientCluster('election');
    const led: string[] = [];
    const stops = new Map<string, AbortController>();
    const elect = (identity: string): Promise<string> => {
      const stop = new AbortController();
      stops.set(identity, stop);
      return leaderElect(
        {
          client,
          clock: process.clock,
          random: process.random,
          telemetry: process.telemetry,
          component: identity,
          name: 'x',
          identity,
          onStartedLeading: () => led.push(identity),
        },
        stop.signal,
      );
    };
    const first = elect('one');
    await simulation.run(3_000);
    void elect('two');
    await simulation.run(60_000);
    expect(led).toEqual(['one']);
    stops.get('one')!.abort();
    expect(await simulation.settle(first, 10_000, 'it ended')).toBe('released');
    await simulation.run(11_000);
    expect(led).toEqual(['one']);
    await simulation.run(10_000);
    expect(led).toEqual(['one', 'two']);
    expect(api.get<Lease>('leases', 'kube-system/x')?.spec).toMatchObject({
      holderIdentity: 'two',
      leaseDurationSeconds: 15,
      leaseTransitions: 1,
    });
    expect(api.get<Lease>('leases', 'kube-system/x')?.spec?.renewTime).toMatch(/\.\d{6}Z$/);
  });
});

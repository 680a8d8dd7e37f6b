import { describe, expect, it } from 'vitest';
import type { Lease } from '#api';
import { resources } from '#client';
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

it('a leader whose Lease is overwritten keeps leading until the deadline of its next round, and only then reports the new holder', async () => {
  const { client, process, simulation, settled } = await clientCluster('overwritten');
  const { clock, random, telemetry } = process;
  const holders: string[] = [];
  const options = { client, clock, random, telemetry, component: 'x', name: 'x', identity: 'one' };
  const ended = leaderElect(
    { ...options, onStartedLeading: () => undefined, onNewLeader: (holder) => holders.push(holder) },
    new AbortController().signal,
  );
  const startedMs = simulation.nowMs;
  await simulation.run(1_000);
  const lease = await settled(client.get(resources.leases, 'x', 'kube-system'));
  await settled(client.update(resources.leases, { ...lease, spec: { ...lease.spec, holderIdentity: 'two' } }));
  await simulation.run(10_000);
  expect(holders).toEqual(['one']);
  expect(await settled(ended)).toBe('lost');
  expect([Math.round((simulation.nowMs - startedMs) / 1_000), holders]).toEqual([12, ['one', 'two']]);
});

/** The scheduling queue: who is next, and what wakes a waiting pod. */
import { describe, expect, it } from 'vitest';
import type { Node } from '#api';
import type { Clock } from '#host';
import { backOffMs, schedulingQueue, type SchedulingQueue } from '../../../../src/control-plane/scheduler/queue.ts';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { pod, profileOf, requests } from './world.ts';

describe('the scheduling queue', () => {
  const setup = () => {
    let now = 0;
    const timers: { atMs: number; run: () => void }[] = [];
    let check = (): void => undefined;
    let gateChecks = 0;
    const clock = {
      monotonicMs: () => now,
      after: (ms: number, run: () => void) => (timers.push({ atMs: now + ms, run }), () => undefined),
      every: (_ms: number, run: () => void) => ((check = run), () => undefined),
    } as unknown as Clock;
    const turn = (ms: number): void => {
      now += ms;
      for (const timer of timers.splice(0).sort((a, b) => a.atMs - b.atMs)) {
        if (timer.atMs <= now) timer.run();
        else timers.push(timer);
      }
    };
    const profile = profileOf([]);
    const queue: SchedulingQueue = schedulingQueue({
      clock,
      compare: (a, b) => profile.compare(a, b),
      preEnqueue(given) {
        if (++gateChecks > 100) throw new Error('the queue is in an endless loop');
        return profile.preEnqueue(given);
      },
      interestsOf: (plugin) => profile.interestsOf(plugin),
    });
    return { queue, turn, check: () => check() };
  };
  const named = (name: string, spec: object = {}) => pod(spec, { name });
  const fail = async (queue: SchedulingQueue, plugin: string): Promise<void> =>
    queue.addUnschedulable((await queue.pop())!, new Set([plugin]));

  it('takes a pod whose predecessor of the same name is still being scheduled', async () => {
    const { queue } = setup();
    queue.add(pod({}, { name: 'a', uid: 'first' }));
    const first = (await queue.pop())!;
    queue.remove(first.pod);
    queue.add(pod({}, { name: 'a', uid: 'second' }));
    queue.done(first.pod);
    expect((await queue.pop())!.pod.metadata.uid).toBe('second');
  });

  it('gives pods of higher priority first, of equal priority the older', () => {
    const { queue, turn } = setup();
    queue.add(named('a'));
    turn(1);
    queue.add(named('b'));
    queue.add(named('c', { priority: 10 }));
    expect(queue.waiting.active).toEqual(['default/c', 'default/a', 'default/b']);
  });

  it('holds a gated pod until its gates are gone', () => {
    const { queue } = setup();
    const gated = named('a', { schedulingGates: [{ name: 'g' }] });
    queue.add(gated);
    expect(queue.waiting.active).toEqual([]);
    queue.update(named('a'), gated);
    expect(queue.waiting.active).toEqual(['default/a']);
  });

  it('keeps holding a gated pod after five minutes, and when another pod loses its gates', () => {
    const { queue, turn, check } = setup();
    const gates = { schedulingGates: [{ name: 'g' }] };
    queue.add(named('a', gates));
    turn(300_000);
    check();
    queue.handleEvent({ resource: 'Pod', action: 'Update', old: named('b', gates), object: named('b') });
    expect(queue.waiting).toEqual({ active: [], backoff: [], unschedulable: ['default/a'] });
  });

  it('wakes a pod only by an event that may help it, and not before its back-off is over', async () => {
    const { queue, turn } = setup();
    queue.add(named('a', requests('1')));
    await fail(queue, 'NodeResourcesFit');
    const small = { ...nodeOf('small'), status: { allocatable: { cpu: '100m', pods: '1' } } } as unknown as Node;
    queue.handleEvent({ resource: 'Node', action: 'Add', object: small });
    expect(queue.waiting.unschedulable).toEqual(['default/a']);
    queue.handleEvent({ resource: 'Node', action: 'Add', object: nodeOf('big') as unknown as Node });
    expect(queue.waiting).toEqual({ active: [], backoff: ['default/a'], unschedulable: [] });
    turn(1_000);
    expect(queue.waiting.active).toEqual(['default/a']);
  });

  it('wakes a pod that keeps away from others when one of them goes, not when one comes', async () => {
    const term = { labelSelector: { matchLabels: { app: 'a' } }, topologyKey: 'kubernetes.io/hostname' };
    const required = { requiredDuringSchedulingIgnoredDuringExecution: [term] };
    const other = pod({}, { name: 'other', labels: { app: 'a' } });
    const wakes = async (affinity: object, action: 'Add' | 'Delete', object = other): Promise<boolean> => {
      const { queue } = setup();
      queue.add(named('waiting', { affinity }));
      await fail(queue, 'InterPodAffinity');
      queue.handleEvent({ resource: 'AssignedPod', action, object });
      return queue.waiting.unschedulable.length === 0;
    };
    expect(await wakes({ podAntiAffinity: required }, 'Add')).toBe(false);
    expect(await wakes({ podAntiAffinity: required }, 'Delete')).toBe(true);
    expect(await wakes({ podAntiAffinity: required }, 'Delete', pod({}, { name: 'stranger' }))).toBe(false);
    expect(await wakes({ podAffinity: required }, 'Add')).toBe(true);
    expect(await wakes({ podAffinity: required }, 'Delete')).toBe(false);
  });

  it('does not lose an event that came while the pod was in its cycle', async () => {
    const { queue } = setup();
    queue.add(named('a'));
    const queued = (await queue.pop())!;
    queue.handleEvent({ resource: 'AssignedPod', action: 'Delete', object: named('b') });
    queue.addUnschedulable(queued, new Set(['NodeResourcesFit']));
    expect(queue.waiting.backoff).toEqual(['default/a']);
  });

  it('backs off 1, 2, 4, 8, 10 seconds', () =>
    expect([0, 1, 2, 3, 4, 5, 9].map(backOffMs)).toEqual([0, 1_000, 2_000, 4_000, 8_000, 10_000, 10_000]));
});

// @covers src/texts/en/story.ts
import { describe, expect, test } from 'vitest';
import type { LabFault } from '#lab';
import {
  electedNoLaterThan,
  followFailover,
  leadershipOf,
  stepText,
  type FailoverStory,
  type Leadership,
} from '../../../../src/ui/model/failover-story.ts';
import { loadBalancer, machine, type Seen } from './failover-fixtures.ts';

const all = ['a', 'b', 'c'];
const textsOf = (story: FailoverStory | undefined): string[] => story?.steps.map(stepText) ?? [];
type Look = readonly [nowMs: number, seen: Readonly<Record<string, Seen>>, ready?: readonly string[], cut?: string];
type Beliefs = (look: Look) => Readonly<Record<string, boolean>> | undefined;
const noticesAtOnce: Beliefs = ([, seen]) => Object.fromEntries(all.map((name) => [name, !seen[name]!.off]));

/** Follows one look after the other. Without `beliefs` about the API servers, there's no load balancer. */
function watch(looks: readonly Look[], beliefs = noticesAtOnce): FailoverStory | undefined {
  let story: FailoverStory | undefined;
  let led: Leadership | undefined;
  for (const look of looks) {
    const [nowMs, seen, ready = all, cut] = look;
    const faults = all.flatMap((other): LabFault[] =>
      cut === undefined || other === cut ? [] : [{ kind: 'link', from: cut, to: other, fault: { down: true } }],
    );
    const machines = new Map(Object.entries(seen).map(([name, each]) => [name, machine(name, each)]));
    const backends = beliefs(look);
    if (backends) machines.set('load-balancer', loadBalancer(backends));
    story = followFailover(story, led, { machines, faults, readyNodes: new Set(ready), nowMs });
    led = leadershipOf(machines) ?? led;
  }
  return story;
}

const before = { a: { role: 'leader', holds: ['kube-scheduler'] }, b: {}, c: {} } as const;
const lost = { ...before, a: { off: true } } as const;
const led = { a: { off: true }, b: {}, c: { role: 'leader', term: 5 } } as const;

describe('the story of a lost leader', () => {
  test('is not begun by a machine that does not lead, nor by a quiet cluster', () => {
    expect(
      watch([
        [0, before],
        [100, { ...before, b: { off: true } }],
      ]),
    ).toBeUndefined();
    expect(
      watch([
        [0, before],
        [100, before],
      ]),
    ).toBeUndefined();
  });

  test('tells who waits, who asks and who is elected, each once, with the time since the loss', () => {
    const story = watch([
      [0, before],
      [1_000, lost],
      [2_100, { ...lost, c: { role: 'candidate', term: 5 } }],
      [2_300, led],
      [2_400, led],
    ]);
    expect(story).toMatchObject({ phase: 'led', lostAtMs: 1_000, lost: { machine: 'a', term: 4, held: ['kube-scheduler'] } });
    expect(story?.steps.map(({ key, afterMs }) => [key, afterMs])).toEqual([
      ['lost', 0],
      ['asks', 1_100],
      ['backends', 1_100],
      ['led/5', 1_300],
    ]);
    expect(textsOf(story).at(-1)).toContain('c is elected leader for term 5, 1.3\u00a0s after the failure. 2 of 3 members form a quorum');
    expect(textsOf(story)[0]).toContain('their election timeout, between 0.25 and 0.5\u00a0s');
  });

  test('says so if the first candidate does not win', () => {
    const story = watch([
      [0, before],
      [1_000, lost],
      [2_100, { ...lost, b: { role: 'candidate', term: 5 } }],
      [2_300, led],
    ]);
    expect(textsOf(story).at(-2)).toBe("b hasn't won, and the election timeout has expired on c too.");
  });

  test('tells of leases taken over, of the node, and of the way back until it is over', () => {
    const holds = ['kube-scheduler'];
    const back = { ...led, a: { role: 'follower', term: 5 } } as const;
    const looks = [
      [0, before],
      [1_000, lost],
      [2_000, led],
      [16_000, { ...led, b: { holds } }],
      [51_000, { ...led, b: { holds } }, ['b', 'c']],
      [60_000, { ...back, b: { holds } }, ['b', 'c']],
      [61_000, { ...back, b: { holds } }, all],
    ] as const;
    expect(watch(looks.slice(0, 6))).toMatchObject({ phase: 'returning' });
    const story = watch(looks);
    expect(story?.phase).toBe('over');
    expect(story?.steps.map(({ key }) => key)).toEqual([
      'lost',
      'led/5',
      'backends',
      'lease/kube-scheduler',
      'not-ready',
      'returns',
      'follows',
      'over',
    ]);
    expect(textsOf(story).at(-1)).toBe('a is back. c stays the leader until it fails, shuts down or transfers its leadership.');
  });

  test('tells of the load balancer only once it leaves out the lost machine, and not for another that is still coming back', () => {
    const looks = [
      [0, before],
      [1_000, lost],
      [2_000, led],
      [12_000, led],
    ] as const;
    const ofBalancer = (story: FailoverStory | undefined) => story?.steps.filter(({ key }) => key === 'backends');
    const late = watch(looks, ([nowMs]) => ({ a: nowMs < 12_000, b: nowMs > 2_000, c: true }));
    expect(ofBalancer(late)).toEqual([{ key: 'backends', afterMs: 11_000, messages: [['backends', 2, 3]] }]);
    expect(ofBalancer(watch(looks, () => undefined))).toEqual([]);
  });

  test('says that nobody can be elected without a quorum', () => {
    const story = watch([
      [0, before],
      [100, { ...before, b: { off: true } }],
      [200, { ...lost, b: { off: true } }],
    ]);
    expect(textsOf(story)[0]).toContain('Only 1 of 3 members are available, and quorum is 2');
  });

  test('tells that the quorum is lost when another member goes after the election, and that it is back', () => {
    const looks = [
      [0, before],
      [1_000, lost],
      [2_300, led],
      [11_300, { ...led, b: { off: true } }],
      [20_000, { ...led, c: { role: 'leader', term: 7 } }],
    ] as const;
    const without = watch(looks.slice(0, 4));
    expect(without).toMatchObject({ phase: 'waiting', hasQuorum: false, lost: { machine: 'a' } });
    expect(textsOf(without).at(-1)).toContain('etcd has lost quorum. Only 1 of 3 members are available');
    const again = watch(looks);
    expect(again).toMatchObject({ phase: 'led', hasQuorum: true });
    expect(textsOf(again).slice(-2)).toEqual([
      "2 of 3 members are available again. That's a quorum, so they can elect a leader.",
      'c is elected leader for term 7, 19.0\u00a0s after the failure. 2 of 3 members form a quorum, so writes resume and no committed write is lost.',
    ]);
  });

  test('never calls a lone member a quorum, whatever it says of itself', () => {
    const story = watch([
      [0, before],
      [1_000, lost],
      [3_000, { ...led, b: { off: true } }],
    ]);
    expect(textsOf(story).join(' ')).not.toMatch(/form a quorum|kubectl no longer has to wait/);
    expect(story).toMatchObject({ phase: 'waiting', hasQuorum: false });
  });

  test('tells the same of a leader whose links are cut', () => {
    const looks = [
      [0, before],
      [1_000, before, all, 'a'],
      [2_500, { ...before, c: { role: 'leader', term: 5 } }, all, 'a'],
      [9_000, { a: { term: 5 }, b: {}, c: { role: 'leader', term: 5 } }],
      [9_500, { a: { term: 5 }, b: {}, c: { role: 'leader', term: 5 } }],
    ] as const;
    expect(watch(looks.slice(0, 2))).toMatchObject({ loss: 'links', phase: 'waiting', hasQuorum: true });
    const story = watch(looks);
    expect(story?.phase).toBe('over');
    expect(story?.steps.map(({ key }) => key)).toEqual(['lost', 'led/5', 'returns', 'follows', 'over']);
  });

  test('tells of a quorum lost around a leader that lives', () => {
    const off = { off: true };
    const looks = [
      [0, before],
      [1_000, { ...before, b: off }],
      [2_000, { ...before, b: off, c: off }],
      [9_000, { a: { role: 'leader', term: 6 }, b: {}, c: off }],
      [9_500, { a: { role: 'leader', term: 6 }, b: {}, c: off }],
    ] as const;
    expect(watch(looks.slice(0, 3))).toMatchObject({ loss: 'others', hasQuorum: false });
    expect(watch(looks)).toMatchObject({ phase: 'over', hasQuorum: true });
  });

  test('begins anew when the next leader is lost as well', () => {
    const story = watch([
      [0, before],
      [1_000, lost],
      [2_000, led],
      [3_000, { ...led, c: { off: true } }],
    ]);
    expect(story).toMatchObject({ lost: { machine: 'c', term: 5 }, phase: 'waiting' });
  });
});

test.each([
  [1_100, 1_000, 1_000],
  [1_100, 1_400, 1_100],
  [1_100, Infinity, 1_100],
])('an election heard of after %d ms, with a write after %d ms, is shown at %d ms', (heardMs, writtenMs, shownMs) => {
  expect(electedNoLaterThan(['elected', 'a', 3, heardMs, 2, 3], writtenMs)).toEqual(['elected', 'a', 3, shownMs, 2, 3]);
});

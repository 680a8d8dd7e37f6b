import { expect, it } from 'vitest';
import { momentMarks, namedMarks, placeLabels, quorumLosses } from '../../../../../src/ui/model/visitors/marks.ts';
import { off, planes, seen } from '../topology-fixtures.ts';

const SHOWN = { fromMs: 0, toMs: 120_000 };
const OFF = { wallMs: 60_000, what: 'power-off', isEnd: false, machine: 'cp-2' };

it.each([
  [OFF, [], ['cp-2 off']],
  [{ ...OFF, isEnd: true }, [], ['cp-2 on']],
  [{ ...OFF, what: 'kill', component: 'etcd' }, [], ['etcd on cp-2 killed']],
  [{ ...OFF, what: 'slow-disk', isEnd: true }, [], ['ended: slow disk on cp-2']],
  [OFF, [60_300], ['cp-2 off: quorum lost']],
  [OFF, [20_000], ['quorum lost', 'cp-2 off']],
  [{ ...OFF, wallMs: -1 }, [], []],
])('names %j with quorum lost at %j', (mark, lossesMs, texts) => {
  expect(namedMarks([mark], lossesMs, SHOWN).map(({ text }) => text)).toEqual(texts);
});

it.each([[[30, 75]], [[120]], [[0, 0, 0]], [[118, 119, 120]], [[0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100, 110]]])(
  'keeps the labels at %j s apart and on the track, and loses none',
  (seconds) => {
    const marks = seconds.map((second, at) => ({ wallMs: second * 1_000, text: `control-plane-${at} off` }));
    for (const trackPx of [120, 340, 850]) {
      const labels = placeLabels(marks, SHOWN, trackPx);
      const edges = [0, ...labels.flatMap(({ leftPx, widthPx }) => [leftPx, leftPx + widthPx]), trackPx].map(Math.round);
      expect(edges).toEqual(edges.toSorted((a, b) => a - b));
      expect(labels.flatMap(({ texts }) => texts).sort()).toEqual(marks.map(({ text }) => text).sort());
    }
  },
);

it('finds each moment at which the quorum is lost, and blames the machine that went last', () => {
  const moments = [0, 1, 2, 3, 0, 2].map((count, wallMs) => ({
    wallMs,
    ...seen(planes.map((each, at) => (at < count ? off(each) : each))),
  }));
  expect(quorumLosses(moments)).toEqual([2, 5]);
  const marks = [{ ...OFF, wallMs: 57_000, machine: 'cp-1' }, OFF];
  expect(namedMarks(marks, [60_100], SHOWN).map(({ text }) => text)).toEqual(['cp-1 off', 'cp-2 off: quorum lost']);
});

it('keeps the labels clear of a message at the start of the track', () => {
  const marks = [10, 40].map((second) => ({ wallMs: second * 1_000, text: 'worker-1 off' }));
  expect(placeLabels(marks, SHOWN, 600, 150).map(({ mark, leftPx }) => [mark.wallMs, leftPx])).toEqual([[40_000, 200]]);
});

it('gives a fault its label before a later election, and the chosen moment before both', () => {
  const fault = (machine: string) => ({ lane: 'fault', message: ['machine', machine, 'off'] }) as const;
  const facts = [fault('cp-1'), fault('cp-2'), { lane: 'election', message: ['elected', 'cp-3', 4] } as const];
  const moments = facts.map((fact, count) => ({
    fact,
    wallMs: 100_000 + count * 1_000,
    ...seen(planes.map((each, at) => (at <= Math.min(count, 1) ? off(each) : each))),
  }));
  const labelsWith = (chosen?: (typeof moments)[number]) =>
    placeLabels(momentMarks(moments, chosen), SHOWN, 500).map(({ mark }) => mark.text);
  expect(labelsWith()).toEqual(['cp-2 is off: quorum lost']);
  const earlier = [{ wallMs: 60_000, fact: fault('cp-3'), losesQuorum: true }];
  expect(momentMarks([], undefined, earlier)).toEqual([{ wallMs: 60_000, text: 'cp-3 is off: quorum lost', isFault: true }]);
  const withLaterFault = momentMarks([], undefined, [...earlier, { wallMs: 70_000, fact: fault('worker-1'), losesQuorum: false }]);
  expect(placeLabels(withLaterFault, SHOWN, 200).map(({ texts }) => texts)).toEqual([['cp-3 is off: quorum lost', 'worker-1 is off']]);
  expect(labelsWith(moments[2])).toEqual(['cp-3 is the etcd leader']);
});

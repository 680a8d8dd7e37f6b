// @covers src/ui/features/cluster/compare/side.svelte.ts
import { expect, test } from 'vitest';
import { Comparison } from '../../../../../../src/ui/features/cluster/compare/comparison.svelte.ts';
import type { LabView } from '../../../../../../src/ui/state/lab/lab-view.svelte.ts';
import { detachViews } from '../detached-views.ts';

/** Compares stacked with external etcd. `asked` returns what each side was asked since the last call. */
async function start() {
  detachViews();
  const calls: string[][] = [[], []];
  const specs: object[] = [];
  function labOf(spec: object, at: number) {
    specs.push(spec);
    async function note(call: string) {
      calls[at]!.push(call);
      return { exitCode: 0 };
    }
    const machines = { powerOn: (name: string) => note(`on ${name}`), powerOff: (name: string) => note(`off ${name}`) };
    return { spec, machines, run: note, close: () => note('close'), visitors: { start: () => undefined }, time: { now: 0 } } as never;
  }
  const comparison = new Comparison({ spec: { kubernetesVersion: '1.34' }, versions: { cluster: [] }, visitors: {} } as unknown as LabView);
  await comparison.start(async (wanted) => wanted.map(labOf));
  expect([comparison.failure, comparison.phase]).toEqual([undefined, 'running']);
  const asked = () => calls.map((each) => each.splice(0));
  asked();
  return { comparison, specs, asked };
}

const create = (name: string): string => `kubectl create deployment ${name} --image=nginx`;

test('both sides have their own shape, and the version of the reader’s cluster', async () => {
  const { specs } = await start();
  expect(specs).toMatchObject([
    { topology: 'stacked', kubernetesVersion: '1.34' },
    { topology: 'external', kubernetesVersion: '1.34' },
  ]);
});

test('a switch acts on each side that has the machine, and each command creates another Deployment', async () => {
  const { comparison, asked } = await start();
  comparison.power(['etcd-2'], false);
  comparison.power(['control-plane-3', 'etcd-2'], false);
  await comparison.runOnBoth();
  expect(asked()).toEqual([
    ['off control-plane-3', create('shop-1')],
    ['off etcd-2', 'off control-plane-3', create('shop-1')],
  ]);
  expect(comparison.line).toBe(create('shop-1'));

  comparison.power(['etcd-2'], true);
  await comparison.runOnBoth();
  expect(asked()).toEqual([[create('shop-2')], ['on etcd-2', create('shop-2')]]);
  expect(comparison.off).toEqual(['control-plane-3']);
  expect(comparison.marks.map(({ text }) => text())).toEqual(['etcd-2 off', 'control-plane-3 off', 'etcd-2 on']);

  comparison.end();
  expect([asked(), comparison.off, comparison.marks]).toEqual([[['close'], ['close']], [], []]);
});

test('a side’s own switch leaves the other side alone', async () => {
  const { comparison, asked } = await start();
  comparison.powerOne(1, 'worker-1', false);
  comparison.powerOne(0, 'worker-2', true);
  await comparison.runOnBoth();
  expect(asked().map(([first]) => first)).toEqual(['on worker-2', 'off worker-1']);
  expect(comparison.marks.map(({ text }) => text())).toEqual(['External: worker-1 off', 'Stacked: worker-2 on']);
});

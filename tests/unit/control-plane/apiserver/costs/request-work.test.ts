import { expect, it } from 'vitest';
import type { Capacity } from '#host';
import { MIB } from '../../../../../src/control-plane/apiserver/costs/constants.ts';
import { RequestWork, type Step } from '../../../../../src/control-plane/apiserver/costs/request-work.ts';
import { createManualClock } from '../lab/manual-clock.ts';

function setUp(isWrite = false, spendCpu: Capacity['spendCpu'] = () => undefined, steps?: Step[]) {
  const [clock, memory] = [createManualClock(), [] as number[]];
  const holdMemory = (bytes: number) => (memory.push(bytes / MIB), () => void memory.push(0));
  return { clock, memory, work: new RequestWork({ spendCpu, holdMemory }, clock, isWrite, steps) };
}

it.each<[string, (work: RequestWork) => void, number, number[]]>([
  ['scanning', (work) => work.scanned(1_000), 1.5, []],
  ['listing', (work) => work.listed(100), 9, []],
  ['reading', (work) => work.readFromEtcd([{ value: 'x'.repeat(MIB) }, { value: '' }]), 7.54, [3, 0]],
  ['writing', (work) => work.wrote(MIB), 60, [3, 0]],
  ['sending', (work) => work.sent(2 * MIB), 25, [1.5, 0]],
  ['replaying', (work) => work.replayed(100, MIB), 26.5, []],
])('charges for %s once, on top of the base cost', (_, act, cpuMs, memoryMiB) => {
  const { work, memory } = setUp();
  void work.pay();
  act(work);
  void work.pay();
  expect([work.paidMs, memory]).toEqual([expect.closeTo(1 + cpuMs), memoryMiB]);
});

it('holds its memory until a busy CPU is done or the request is aborted', async () => {
  let cancel!: () => void;
  const { work, memory } = setUp(true, () => Object.assign(new Promise<void>((resolve) => (cancel = resolve)), { cancel }));
  const paying = work.pay();
  expect([work.paidMs, memory]).toEqual([1.8, [0]]);
  work.abort();
  await paying;
  expect([work.pay(), memory]).toEqual([undefined, [0, 0]]);
});

it('records how each step ended, if it has a list for them', async () => {
  const steps: Step[] = [];
  const { clock, work } = setUp(false, undefined, steps);
  await Promise.all([
    work.step(
      'a',
      () => 'x:1',
      () => clock.sleep(5),
    ),
    clock.advance(5),
  ]);
  await expect(
    work.step(
      'b',
      () => '',
      () => Promise.reject(new Error('lost')),
    ),
  ).rejects.toThrow('lost');
  expect(steps).toEqual([
    { name: 'a', fields: 'x:1', startMs: 0, endMs: 5, hasFailed: false },
    { name: 'b', fields: '', startMs: 5, endMs: 5, hasFailed: true },
  ]);
  expect(
    await setUp().work.step(
      'c',
      () => '',
      async () => 7,
    ),
  ).toBe(7);
});

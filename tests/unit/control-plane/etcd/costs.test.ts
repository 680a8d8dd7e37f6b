// @covers src/os/host/machine/background-usage.ts
import { expect, it } from 'vitest';
import type { etcd } from '#contracts';
import type { Capacity } from '#host';
import { MemberCosts } from '../../../../src/control-plane/etcd/costs.ts';
import { createGate } from './fakes.ts';
import { oneMember } from './member-bench.ts';

const MIB = 2 ** 20;

async function setUp(work?: () => Promise<void>) {
  const { one } = await oneMember();
  const used = { cpuMs: 0, bytes: 0, peakBytes: 0 };
  function holdMemory(bytes: number): () => void {
    used.peakBytes = Math.max(used.peakBytes, (used.bytes += bytes));
    return () => void (used.bytes -= bytes);
  }
  function spendCpu(ms: number): ReturnType<Capacity['spendCpu']> {
    used.cpuMs += ms;
    return work && Object.assign(work(), { cancel: () => undefined });
  }
  return { one, used, start: () => new MemberCosts({ spendCpu, holdMemory }, one.member) };
}

const keyOf = (bytes: number) => ({ key: 'k', value: 'x'.repeat(bytes - 1) }) as etcd.KeyValue;

it("charges for applied writes, and holds the database's size in memory", async () => {
  const { one, used, start } = await setUp();
  await one.put('a', 'x'.repeat(MIB));
  start();
  expect(used.bytes).toBe(one.member.state.store.size);
  await one.put('a', 'x'.repeat(1.25 * MIB));
  expect([used.cpuMs, used.bytes]).toEqual([expect.closeTo(28.8756, 3), one.member.state.store.size]);
});

it.each([
  [MIB / 4, 1.96, 0],
  [MIB / 2, 3.46, 2 * MIB],
])('charges a read of two keys with %d bytes %d ms, and %d bytes for a moment', async (bytes, cpuMs, peakBytes) => {
  const { used, start } = await setUp();
  expect(start().read([keyOf(bytes), keyOf(bytes)])).toBeUndefined();
  expect(used).toEqual({ cpuMs: expect.closeTo(cpuMs, 5), bytes: 0, peakBytes });
});

it("holds a read's memory while it waits for the CPU", async () => {
  const gate = createGate();
  gate.close();
  const { used, start } = await setUp(gate.pass);
  const reading = start().read([keyOf(100)]);
  expect(used.bytes).toBe(200);
  gate.open();
  await reading;
  expect(used.bytes).toBe(0);
});

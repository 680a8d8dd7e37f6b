/** What the API server charges for its work, and what happens to a request when the CPU is busy. */
// @covers src/os/host/network/lazy-body.ts
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { LazyBody, type Capacity } from '#host';
import { settle, startLab, type Lab } from '../lab/server.ts';

const MIB = 1 << 20;
const MAPS = '/api/v1/namespaces/default/configmaps';

describe('an API server with 4 MiB of ConfigMaps', () => {
  let lab: Lab;
  let [spentMs, heldBytes, slowdown, emptyBytes] = [0, 0, 0, 0];
  const capacity: Capacity = {
    spendCpu(ms) {
      spentMs += ms;
      if (slowdown === 0) return undefined;
      let cancel!: () => void;
      const work = new Promise<void>((resolve) => lab.clock.after(ms * slowdown, (cancel = resolve)));
      return Object.assign(work, { cancel });
    },
    holdMemory(bytes) {
      heldBytes += bytes;
      return () => void (heldBytes -= bytes);
    },
  };
  async function costOf(query: string): Promise<number> {
    spentMs = 0;
    await lab.answer({ path: MAPS + query });
    return spentMs;
  }

  beforeAll(async () => {
    lab = await startLab({ capacity });
    emptyBytes = heldBytes;
    const data = { text: 'x'.repeat(MIB / 2) };
    for (const name of 'abcdefgh') await lab.ask({ method: 'POST', path: MAPS, body: { metadata: { name }, data } });
    await settle();
  });
  beforeEach(() => void (slowdown = 0));
  afterAll(() => lab.server.stop());

  it('holds memory for them', () => expect(heldBytes - emptyBytes).toBeGreaterThan(3 * MIB));

  it('charges for what it sends, and for what it reads from etcd', async () => {
    const exact = `resourceVersion=${lab.etcd.revision}&resourceVersionMatch=Exact`;
    expect(await costOf('')).toBeCloseTo(50, -1);
    expect(await costOf('?limit=500')).toBeCloseTo(50, -1);
    expect(await costOf(`?${exact}`)).toBeCloseTo(80, -1);
    expect(await costOf('?labelSelector=none')).toBeLessThan(2);
    expect(await costOf(`?labelSelector=none&${exact}`)).toBeCloseTo(30, -1);
    expect(await costOf('?watch=1&timeoutSeconds=1')).toBeCloseTo(50, -1);
  });

  it('renders a list only when it is sent', async () => {
    expect((await lab.answer({ path: MAPS })).body).toBeInstanceOf(LazyBody);
    expect((await lab.ask({ path: MAPS })).json.items).toHaveLength(8);
  });

  it("holds a list's memory until its timeout ends it", async () => {
    slowdown = 100;
    const before = heldBytes;
    const response = lab.ask({ path: `${MAPS}?timeout=2s` });
    await lab.clock.advance(1_900);
    expect((heldBytes - before) / MIB).toBeCloseTo(3, 0);
    await lab.clock.advance(200);
    expect((await response).status).toBe(504);
    expect(heldBytes).toBeCloseTo(before);
  });

  it("doesn't write after the timeout", async () => {
    slowdown = 1_000;
    const response = lab.ask({ method: 'POST', path: `${MAPS}?timeout=1s`, body: { metadata: { name: 'late' } } });
    await lab.clock.advance(3_000);
    slowdown = 0;
    expect([(await response).status, (await lab.ask({ path: `${MAPS}/late` })).status]).toEqual([504, 404]);
  });

  it.each([
    ['5', 400],
    ['0s', 200],
    ['-1s', 200],
  ])('responds to timeout=%s with %i', async (text, code) =>
    expect((await lab.answer({ path: `${MAPS}?timeout=${text}` })).status).toBe(code),
  );

  it('logs a slow request from verbosity 2 on', async () => {
    async function tracesAfterList(factor: number): Promise<string[]> {
      slowdown = factor;
      await Promise.all([lab.answer({ path: MAPS }), lab.clock.advance(2_000)]);
      slowdown = 0;
      return lab.logs.filter((line) => line.includes('Trace['));
    }
    expect(await tracesAfterList(20)).toEqual([]);
    await lab.ask({ method: 'PUT', path: '/debug/flags/v', body: '2' });
    expect(await tracesAfterList(5)).toEqual([]);
    expect(await tracesAfterList(20)).toEqual([
      expect.stringMatching(/"List" .*resource:configmaps,.*\(02-Jan-2026 .*total time: 10\d\dms\):\n.*"SerializeObject".*\n.* END$/),
    ]);
  });
});

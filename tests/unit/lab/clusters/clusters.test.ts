import { describe, expect, it } from 'vitest';
import { openFake } from '../fake-data-centre.ts';
import { settled } from '../settled.ts';

describe('a new cluster', () => {
  it('begun during a boot has none of the old one’s machines', async () => {
    const { lab, dataCentre } = await openFake({ prepare: ({ held }) => held.add('worker-1') });
    const first = settled(lab.ready);
    dataCentre.held.clear();
    await lab.reset({ workers: 2 });
    expect(await first).not.toBe('done');
    expect([...dataCentre.running].sort()).toEqual(['control-plane', 'load-balancer', 'worker-1', 'worker-2', 'workstation']);
    expect(dataCentre.isFastForwarding).toBe(false);
  });

  it('wished for twice is begun twice, one after the other', async () => {
    const { lab, dataCentre } = await openFake();
    await lab.ready;
    const both = [lab.reset({ workers: 3 }), lab.reset({ workers: 2 })].map(settled);
    expect((await Promise.all(both))[1]).toBe('done');
    expect([...dataCentre.running].sort()).toEqual(['control-plane', 'load-balancer', 'worker-1', 'worker-2', 'workstation']);
    expect(dataCentre.wiped).toHaveLength(2);
  });
});

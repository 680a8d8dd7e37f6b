import { describe, expect, it } from 'vitest';
import { memoryStore } from '#lab';
import { openFake } from '../fake-data-centre.ts';
import { flushPromises } from '../flush-promises.ts';
import { settled } from '../settled.ts';

describe('the fast-forward of a boot', () => {
  it('ends when the cluster is ready', async () => {
    const { lab, dataCentre } = await openFake({ prepare: ({ held }) => held.add('worker-1') });
    await flushPromises();
    expect(dataCentre.isFastForwarding).toBe(true);
    dataCentre.boots.find(({ message }) => message.machine === 'worker-1')!.succeed();
    await lab.ready;
    expect(dataCentre.isFastForwarding).toBe(false);
  });

  it('ends when a machine does not boot, and the others run with their faults', async () => {
    const store = memoryStore();
    const first = await openFake({ store });
    await first.lab.ready;
    await first.lab.network.link('worker-1', 'control-plane', { down: true });
    const { lab, dataCentre } = await openFake({ store, prepare: ({ held }) => held.add('worker-1') });
    const ready = settled(lab.ready);
    await flushPromises();
    dataCentre.boots.find(({ message }) => message.machine === 'worker-1')!.fail('its disk is broken');
    expect(await ready).toBe('worker-1 did not boot: its disk is broken');
    expect(dataCentre.isFastForwarding).toBe(false);
    expect(dataCentre.told).toContain('control-plane link 10.0.0.41 {"down":true}');
  });

  it('ends when the workstation was off at a reload', async () => {
    const store = memoryStore();
    const first = await openFake({ store });
    await first.lab.ready;
    await first.lab.machines.powerOff('workstation');
    const { lab, dataCentre } = await openFake({ store });
    expect(await settled(lab.ready)).toBe('the workstation is switched off');
    expect(dataCentre.isFastForwarding).toBe(false);
    expect(dataCentre.running).toContain('control-plane');
  });

  it('ends by itself when a boot takes too long', async () => {
    const { dataCentre } = await openFake({ prepare: ({ held }) => held.add('worker-1') });
    await flushPromises();
    dataCentre.pass(121_000);
    await flushPromises();
    expect(dataCentre.isFastForwarding).toBe(false);
  });
});

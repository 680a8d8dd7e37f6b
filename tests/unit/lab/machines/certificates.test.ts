import { describe, expect, it } from 'vitest';
import { memoryStore } from '#lab';
import { clusterStatus } from '../../../../src/ui/model/cluster-status.ts';
import { flushPromises } from '../flush-promises.ts';
import { CREATED_MS, DAY_MS, openOnDay } from './open-on-day.ts';

describe('renewal', () => {
  it('costs an ordinary boot nothing, and reaches a machine that was off when it is powered on', async () => {
    const store = memoryStore();
    expect((await openOnDay(0, store)).orders()).toEqual([]);
    const soon = await openOnDay(20, store);
    expect(soon.orders()).toEqual([]);
    await soon.lab.machines.powerOff('worker-1');
    expect((await openOnDay(400, store)).orders().sort()).toEqual(['control-plane renew', 'load-balancer renew', 'workstation renew']);
    const again = await openOnDay(401, store);
    await again.lab.machines.powerOn('worker-1');
    expect(again.orders()).toEqual(['worker-1 renew']);
  });

  it('leaves lab time where it was after a start with a clock that was ahead', async () => {
    const store = memoryStore();
    await openOnDay(0, store);
    await openOnDay(4_000, store);
    const corrected = await openOnDay(1, store);
    expect(corrected.lab.time.now).toBeGreaterThanOrEqual(CREATED_MS + 4_000 * DAY_MS);
    expect(corrected.orders()).toEqual([]);
  });

  it('restarts the nodes once if it changed API objects', async () => {
    const store = memoryStore();
    await openOnDay(0, store);
    const { lab, dataCentre } = await openOnDay(4_000, store, (centre) => void (centre.hasOldObjects = true));
    await lab.ready;
    expect(dataCentre.boots.slice(4).map(({ message }) => message.machine)).toEqual(['control-plane', 'worker-1']);
  });

  it('goes ahead when a disk cannot be read', async () => {
    const store = memoryStore();
    await openOnDay(0, store);
    const { lab, orders } = await openOnDay(400, store, (centre) => void (centre.readDisk = () => Promise.reject(new Error('corrupt'))));
    await lab.ready;
    expect(orders()).toHaveLength(4);
  });
});

describe('the faults', () => {
  it('expired certificates outlive a reload, are named in the status line, and end machine by machine', async () => {
    const store = memoryStore();
    await (await openOnDay(0, store)).lab.faults.begin('expire-certificates');
    const { lab, dataCentre, orders } = await openOnDay(1, store);
    await expect(lab.ready).rejects.toMatchObject({ fact: { what: 'certificates-expired' } });
    expect(orders()).toEqual([]);
    dataCentre.cures.get('control-plane')!();
    await flushPromises();
    const sight = {
      phase: 'failed',
      machines: new Map(),
      faults: lab.faults.list(),
      nodes: [],
      pods: [],
      isApiReachable: false,
      isInMemory: false,
    } as const;
    expect(clusterStatus(sight)).toMatchObject({
      light: 'bad',
      label: 'Certificates expired',
      more: ['renew them on worker-1, workstation'],
    });
    await lab.machines.powerOff('worker-1');
    await lab.faults.end('expire-certificates');
    expect(lab.faults.list()).toEqual([]);
    expect((await openOnDay(2, store)).lab.faults.list()).toEqual([]);
    await lab.machines.powerOn('worker-1');
    expect(orders()).toEqual(['worker-1 heal']);
  });

  it('a machine that was off spares its kubelet too, also after a reload', async () => {
    const store = memoryStore();
    const first = (await openOnDay(0, store)).lab;
    for (const name of ['control-plane', 'worker-1']) await first.machines.powerOff(name);
    await first.faults.begin('expire-control-plane-certificates');
    const { lab, orders } = await openOnDay(1, store);
    expect(lab.faults.list()).toMatchObject([{ machine: 'control-plane' }, { machine: 'workstation' }]);
    for (const name of ['control-plane', 'worker-1']) await lab.machines.powerOn(name);
    expect(orders()).toEqual(['control-plane expire-control-plane']);
  });

  it('a new cluster and a removed machine leave no expired certificates behind', async () => {
    const { lab } = await openOnDay(0, memoryStore());
    await lab.machines.expireCertificates();
    await lab.machines.remove('worker-1');
    expect(lab.faults.list()).toHaveLength(2);
    await lab.reset();
    expect(lab.faults.list()).toEqual([]);
  });
});

/** When the lab orders machines to renew their certificates, and how it keeps the faults of certificates and clocks. */
import { memoryStore, type LabStore } from '#lab';
import { describe, expect, it } from 'vitest';
import { clusterStatus } from '../../../src/ui/model/cluster-status.ts';
import { faultText, groupFaults } from '../../../src/ui/model/fault-groups.ts';
import { openFake, type FakeDataCentre } from './fake-data-centre.ts';

const DAY_MS = 24 * 60 * 60 * 1_000;
const CREATED_MS = Date.UTC(2026, 0, 5);

const calm = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

async function openOnDay(day: number, store: LabStore, prepare?: (dataCentre: FakeDataCentre) => void) {
  const opened = await openFake({ store, realWallMs: () => CREATED_MS + day * DAY_MS, ...(prepare && { prepare }) });
  await calm();
  const orders = (): string[] =>
    opened.dataCentre.boots.flatMap(({ message }) => (message.certificates ? [`${message.machine} ${message.certificates.action}`] : []));
  return { ...opened, orders };
}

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
    await calm();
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

  it('a new cluster and a removed machine leave no expired certificates behind', async () => {
    const { lab } = await openOnDay(0, memoryStore());
    await lab.machines.expireCertificates();
    await lab.machines.remove('worker-1');
    expect(lab.faults.list()).toHaveLength(2);
    await lab.reset();
    expect(lab.faults.list()).toEqual([]);
  });

  it.each([
    [400 * DAY_MS, 'worker-1: clock 400 days ahead'],
    [-600_000, 'worker-1: clock 10 min behind'],
  ])('a skew of %i ms is listed until the machine loses its power', async (ms, text) => {
    const { lab } = await openOnDay(0, memoryStore());
    const counts: number[] = [];
    lab.on('faults', (faults) => counts.push(faults.length));
    await lab.machines.skew('worker-1', ms);
    expect(groupFaults([], lab.faults.list()).map(faultText)).toEqual([text]);
    await lab.machines.powerOff('worker-1');
    expect(counts).toEqual([1, 0]);
  });

  it('refuses a skew without a machine or beyond the calendar', async () => {
    const { lab } = await openOnDay(0, memoryStore());
    await expect(lab.faults.begin('skew-clock')).rejects.toThrow('skew-clock needs a place');
    await expect(lab.machines.skew('worker-1', 1e18)).rejects.toThrow('100,000 years at most');
  });
});

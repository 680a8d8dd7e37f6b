/** Three control plane nodes in a real browser lose their etcd leader in every way there is, while clients write: writes resume, and nothing is lost. */
// @covers src/cluster/machines/start-load-balancer.ts
// @covers workers/load-balancer.ts
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { failOver, WAYS } from './failover.ts';
import { CURRENT_VERSION, openLab, type LabPage } from '../../../lab-page.ts';
import { checkLinearizable, register } from '../../../../simulation/control-plane/etcd/linearizability.ts';
import {
  createRegisters,
  keepAcknowledged,
  lostWrites,
  operationsOf,
  readRegisters,
  startLoad,
  stopLoad,
  type Acknowledged,
} from './write-load.ts';
import { step, STORY } from '../../../story.ts';

describe('three control plane nodes whose etcd leader fails under write load', () => {
  let tab: LabPage;
  let acknowledged: Acknowledged;

  beforeAll(async () => {
    tab = await openLab(`?controlPlanes=3&workers=1&${CURRENT_VERSION}`);
    acknowledged = await keepAcknowledged(tab);
    await tab.ready();
    await createRegisters(tab.page);
    await startLoad(tab.page, 0);
  });
  afterAll(() => tab?.close());

  it('write again after each kind of failure, and lose nothing', STORY, async () => {
    for (const way of WAYS)
      await step(`write again after the leader was lost by ${way}`, async () => {
        const failover = await failOver(tab, way);
        if (way !== 'killing it') expect(failover.newLeader).not.toBe(failover.oldLeader);
        expect(failover.newTerm).toBeGreaterThan(failover.oldTerm);
        // A busy computer stretches these times, so the simulations of high availability check how long they are.
        expect([failover.directMs, failover.throughBalancerMs]).not.toContain(Infinity);
      });

    await step('have lost no acknowledged write, and every history could have happened one operation at a time', async () => {
      const history = await stopLoad(tab.page);
      expect(history.filter(({ op, outcome }) => op === 'put' && outcome === 'ok').length).toBeGreaterThan(WAYS.length);
      expect(lostWrites(acknowledged, await readRegisters(tab.page))).toEqual([]);
      const { verdict, key } = checkLinearizable(operationsOf(history), register);
      expect(verdict, JSON.stringify(history.filter((operation) => operation.register === key))).toBe('legal');
    });
  });
});

import { expect, it } from 'vitest';
import { MIB } from '../../../../../src/control-plane/apiserver/costs/constants.ts';
import { ServerCosts } from '../../../../../src/control-plane/apiserver/costs/server-costs.ts';

it('charges for cached objects, open watches and their events', () => {
  const [spent, held]: [number[], number[]] = [[], []];
  const costs = new ServerCosts({ spendCpu: (ms) => void spent.push(ms), holdMemory: (bytes) => (held.push(bytes), () => undefined) });
  costs.cached(1, 2 * MIB);
  costs.watching(1);
  costs.cached(-1, 2 * MIB);
  void costs.sendEvents(40, 2 * MIB);
  expect([spent, held]).toEqual([
    [expect.closeTo(14.045), 7],
    [2 * MIB + 11_500, 45_000],
  ]);
});

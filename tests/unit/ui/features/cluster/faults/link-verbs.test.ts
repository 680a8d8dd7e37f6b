import { expect, test } from 'vitest';
import type { Lab, LabFault } from '#lab';
import { linkVerbs } from '../../../../../../src/ui/features/cluster/faults/link-verbs.ts';

const cut = (from: string, to: string): LabFault => ({ kind: 'link', from, to, fault: { down: true } });

test.each([
  ['Cut', ['a b {"down":true}', 'b a {"down":true}']],
  ['Cut one way', ['a b {"down":true}']],
  ['Drop packets', ['a b {"loss":0.3}', 'b a {"loss":0.3}']],
  ['Repair', ['b a {}']],
])('"%s" changes only the link between its two machines', async (title, expected) => {
  const links: string[] = [];
  const faults = [cut('b', 'a'), cut('a', 'c')];
  const link = (from: string, to: string, fault: object) => links.push(`${from} ${to} ${JSON.stringify(fault)}`);
  const verbs = linkVerbs({ network: { link }, faults: { list: () => faults } } as unknown as Lab, 'a', 'b', faults);
  await verbs.find((verb) => verb.title === title)!.act();
  expect(links).toEqual(expected);
});

test('Repair is offered only if this link has a fault, in either direction', () => {
  const canRepair = (fault: LabFault) => linkVerbs(undefined, 'a', 'b', [fault]).at(-1)!.isPossible;
  expect([cut('a', 'b'), cut('b', 'a'), cut('a', 'c')].map(canRepair)).toEqual([true, true, false]);
});

import { expect, it } from 'vitest';
import { leaseProblem } from '../../../../src/node/cni/flannel.ts';

it.each([
  ['10.244.1.0/24', undefined],
  ['10.244.0.0/15', expect.stringContaining("doesn't contain")],
  ['192.168.0.0/24', expect.stringContaining("doesn't contain")],
  [undefined, 'node "a" pod cidr not assigned'],
])('flannel checks the range %s against its network', (podCidr, problem: unknown) => {
  expect(leaseProblem('10.244.0.0/16', 'a', podCidr)).toEqual(problem);
});

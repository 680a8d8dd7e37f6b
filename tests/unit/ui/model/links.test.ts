import { describe, expect, test } from 'vitest';
import type { MachineInfo } from '#lab';
import { linkSentence, describeLinkLoss } from '../../../../src/ui/model/links.ts';
import { balancer, cut, off, planes, seen, whole, workers } from './topology-fixtures.ts';

describe('a link', () => {
  const [one, two, three] = planes as [MachineInfo, MachineInfo, MachineInfo];

  test('is explained by what its ends have to say to each other', () => {
    expect(linkSentence(one, two, whole)).toContain('Connects two etcd members');
    expect(linkSentence(workers[0]!, balancer, whole)).toContain('kubelet and kube-proxy reach the API servers');
    expect(linkSentence(balancer, workers[0]!, whole)).toBe(linkSentence(workers[0]!, balancer, whole));
  });

  test('is missed by what cannot go another way', () => {
    expect(describeLinkLoss(one, two, whole)).toContain('The leader still reaches 2 of 3 members, so writes continue');
    expect(describeLinkLoss(two, three, whole)).toContain('Both members can still reach the leader');
    expect(describeLinkLoss(two, one, seen(planes, [cut('cp-1', 'cp-3')]))).toContain('The leader loses its majority');
    expect(describeLinkLoss(one, two, seen([one, two, off(three)]))).toContain('Only 1 of 3 members');
    expect(describeLinkLoss(balancer, one, whole)).toContain('only to the other 2 API servers');
    expect(describeLinkLoss(one, balancer, seen([one, balancer]))).toContain('can’t reach any API server');
  });
});

test.each([
  ['w-1', 'w-2', 'between the pods on these two nodes', 'Pods on one node can’t reach pods on the other'],
  ['w-1', 'cp-2', 'for logs and exec', 'kubectl logs and exec fail'],
  ['cp-2', 'w-1', 'for logs and exec', 'kubectl logs and exec fail'],
  ['lb', 'w-2', 'through the load balancer', 'The node becomes NotReady'],
])('the link between %s and %s says what it carries, and what fails without it', (a, b, carries, fails) => {
  const ends = [whole.machines.get(a)!, whole.machines.get(b)!] as const;
  expect(linkSentence(...ends, whole)).toContain(carries);
  expect(describeLinkLoss(...ends, whole)).toContain(fails);
});

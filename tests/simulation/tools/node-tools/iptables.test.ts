/** iptables and iptables-save list kube-proxy's rules on a running node. */
// @covers src/tools/node-tools/firewall/listing.ts
import { beforeAll, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';

let student: Student;
beforeAll(async () => {
  student = await resumedCluster('command lines', { controlPlanes: 1, workers: 1 });
});

const on = (machine: string, line: string): Promise<string> => student.sh(`ssh ${machine} '${line}' 2>&1; echo exit=$?`);

it.each([
  ['iptables -t nat -nvL KUBE-SERVICES --line-numbers', /num +pkts bytes target +prot opt in +out +source +destination +\n1 +0 +0 KUBE-/],
  ['iptables -w 5 -t nat -L OUTPUT 1', /^KUBE-SERVICES +all +-- +anywhere +anywhere .*\nexit=0/],
  ['iptables -t nat -S OUTPUT', /^-P OUTPUT ACCEPT\n-A OUTPUT .*\nexit=0/],
  ['iptables -t raw -S', /^-P PREROUTING ACCEPT\n-P OUTPUT ACCEPT\nexit=0/],
  ['iptables -S NONE', /No chain\/target\/match by that name.\nexit=1/],
  ['iptables-save --table=filter | grep "^[*]"', /^\*filter\nexit=0/],
  ['iptables-save -z', /invalid option -- 'z'/],
])('%s', async (line, expected) => {
  expect(await on('worker-1', line)).toMatch(expected);
});

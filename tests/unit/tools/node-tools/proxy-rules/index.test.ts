/** ipvsadm and nft list and flush the rules that kube-proxy wrote in their mode. */
import { expect, test } from 'vitest';
import { rootShell } from '../../../cluster/shells/root-shell-bench.ts';

const WEB = {
  address: '10.96.0.5',
  port: 80,
  protocol: 'TCP',
  backends: [{ address: '10.244.1.2', port: 8080 }],
  withoutBackends: 'reject',
  affinityMs: 0,
  comment: 'default/web',
  scheduler: 'rr',
} as const;

test.each([
  ['ipvs', 'ipvsadm -Ln', /\nTCP {2}10\.96\.0\.5:80 rr\n {2}-> 10\.244\.1\.2:8080 +Masq +1 /],
  ['ipvs', 'ipvsadm -C; ipvsadm -Ln', /InActConn\n$/],
  ['ipvs', 'iptables -t nat -S', /--match-set KUBE-CLUSTER-IP dst,dst -j ACCEPT/],
  ['ipvs', 'nft list ruleset', /^$/],
  ['nftables', 'nft list map ip kube-proxy service-ips', /10\.96\.0\.5 \. tcp \. 80 : goto service-\w{8}-default\/web\/tcp/],
  ['nftables', 'nft list ruleset', /dnat to 10\.244\.1\.2:8080/],
  ['nftables', 'nft list tables; nft flush ruleset; nft list tables', /^table ip kube-proxy\n$/],
] as const)('in %s mode: %s', async (mode, line, answer) => {
  const { machine, run } = await rootShell();
  machine.kernel.setServiceRules('kube-proxy', [{ ...WEB, mode }]);
  expect(await run(line)).toMatch(answer);
});

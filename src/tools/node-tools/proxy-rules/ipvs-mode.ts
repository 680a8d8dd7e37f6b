/** kube-proxy's ipvs mode: the virtual servers that ipvsadm lists, and a few iptables rules whose number doesn't grow with the Services. */
import type { Program, ServiceRule } from '#host';
import { readOptions, UsageError } from '#shell';
import { comment, filterOf, jump, MASQUERADE, natOf, TO_NODE, type Match, type Rule, type Table } from './iptables-rule.ts';
import { endpointText, removeRules, rulesOf } from './service-ports.ts';

const inSet = (name: string, fields = 'dst,dst'): Match => [
  `-m set --match-set KUBE-${name} ${fields}`,
  `match-set KUBE-${name} ${fields}`,
];

/** Builds the iptables rules of ipvs mode, which masquerade and filter by ipsets. A rule whose set is empty is omitted. */
export function ipvsModeTables(rules: readonly ServiceRule[]): Readonly<Record<string, Table>> {
  const { podCidr, masquerades } = rules[0]!;
  const unlessEmpty = (set: readonly ServiceRule[], ...made: Rule[]): Rule[] => (set.length > 0 ? made : []);
  const local = (set: readonly ServiceRule[]): ServiceRule[] => set.filter(({ isLocal }) => isLocal);
  const services = (target: string, ...matches: Match[]): Rule => jump('KUBE-SERVICES', target, matches);
  const balanced = rules.filter(({ kind }) => kind === 'loadbalancer');
  const external = rules.filter(({ kind, isLocal }) => kind === 'external' && !isLocal);
  const guarded = rules.filter(({ sourceRanges }) => sourceRanges);
  const nodePorts = (name: string): Rule[] => {
    const set = rules.filter(({ address, protocol }) => address === 'node' && protocol === name);
    const rule = (target: string, text: string, setName: string): Rule =>
      jump('KUBE-NODE-PORT', target, [comment(`Kubernetes nodeport ${name} port ${text}`), inSet(`${setName}-${name}`, 'dst')], {
        protocol: name.toLowerCase(),
      });
    return [
      ...unlessEmpty(local(set), rule('RETURN', 'with externalTrafficPolicy=local', 'NODE-PORT-LOCAL')),
      ...unlessEmpty(set, rule(MASQUERADE, 'for masquerade purpose', 'NODE-PORT')),
    ];
  };
  const clusterIps = services(
    MASQUERADE,
    comment('Kubernetes service cluster ip + port for masquerade purpose'),
    inSet('CLUSTER-IP', podCidr || masquerades ? 'dst,dst' : 'src,dst'),
  );
  const hairpin = comment('Kubernetes endpoints dst ip:port, source ip for solving hairpin purpose');
  return {
    filter: filterOf([
      ...unlessEmpty(
        guarded,
        jump('KUBE-PROXY-FIREWALL', 'KUBE-SOURCE-RANGES-FIREWALL', [inSet('LOAD-BALANCER-FW')]),
        jump('KUBE-SOURCE-RANGES-FIREWALL', 'RETURN', [inSet('LOAD-BALANCER-SOURCE-CIDR', 'dst,dst,src')]),
      ),
      jump('KUBE-SOURCE-RANGES-FIREWALL', 'DROP'),
    ]),
    nat: natOf([
      { ...services('RETURN'), source: '127.0.0.0/8' },
      ...unlessEmpty(balanced, services('KUBE-LOAD-BALANCER', comment('Kubernetes service lb portal'), inSet('LOAD-BALANCER'))),
      podCidr && !masquerades ? { ...clusterIps, source: `! ${podCidr}` } : clusterIps,
      ...unlessEmpty(external, services(MASQUERADE, inSet('EXTERNAL-IP'))),
      services('KUBE-NODE-PORT', TO_NODE),
      services('ACCEPT', inSet('CLUSTER-IP')),
      ...unlessEmpty(balanced, services('ACCEPT', inSet('LOAD-BALANCER'))),
      ...unlessEmpty(local(balanced), jump('KUBE-LOAD-BALANCER', 'RETURN', [inSet('LOAD-BALANCER-LOCAL')])),
      jump('KUBE-LOAD-BALANCER', MASQUERADE),
      ...['TCP', 'UDP'].flatMap(nodePorts),
      jump('KUBE-POSTROUTING', 'MASQUERADE', [hairpin, inSet('LOOP-BACK', 'dst,dst,src')]),
    ]),
  };
}

const VERSION = 'IP Virtual Server version 1.2.1 (size=4096)\n';
const COLUMNS = 'Prot LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n';

function serverText(rule: ServiceRule): string {
  const flags = rule.affinityMs > 0 ? ` persistent ${rule.affinityMs / 1_000}` : '';
  const rows = (rule.insideBackends ?? rule.backends).map(
    (each) => `  -> ${endpointText(each).padEnd(28)} Masq    1      0          ${String(each.connections ?? 0).padEnd(10)}\n`,
  );
  return `${rule.protocol.padEnd(4)} ${endpointText(rule)} ${rule.scheduler}${flags}\n${rows.join('')}`;
}

const orderOf = (rule: ServiceRule): string => rule.protocol + endpointText(rule).replace(/\d+/g, (number) => number.padStart(5));

/** ipvsadm [-L] [-n] [-t|-u ADDRESS:PORT], and ipvsadm -C. */
export const ipvsadm: Program = async (process) => {
  try {
    if (!process.kernel) throw new UsageError('Permission denied (you must be root)', 2);
    if (process.argv.some((word) => /^(-[AEDRSZaedc]|--(stats|rate))$/.test(word)))
      throw new UsageError("the lab's virtual servers are written by kube-proxy and can only be listed (-Ln) or cleared (-C)", 2);
    const options = readOptions(process.argv, {
      flags: 'CLln',
      values: 'tu',
      long: { clear: 'C', list: 'L', numeric: 'n', 'tcp-service': 't', 'udp-service': 'u' },
    });
    if (options.has('C')) {
      if (options.sequence.length > 1) throw new UsageError("the 'clear' command takes no other arguments", 2);
      removeRules(process.kernel, 'ipvs');
      return 0;
    }
    const { address } = process.kernel.facts;
    const wanted = options.value('t') ?? options.value('u');
    const servers = rulesOf(process, 'ipvs')
      .map((rule) => (rule.address === 'node' ? { ...rule, address } : rule))
      .filter((rule) => !wanted || (endpointText(rule) === wanted && rule.protocol === (options.has('t') ? 'TCP' : 'UDP')))
      .sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
    if (wanted && servers.length === 0) throw new UsageError('No such service', 1);
    await process.stdout.write((wanted ? '' : VERSION) + COLUMNS + servers.map(serverText).join(''));
    return 0;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    await process.stderr.write(`ipvsadm: ${error.message}\n`);
    return error.exitCode;
  }
};

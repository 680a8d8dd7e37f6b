/** Groups the kernel's Service rules by Service port. The listings of kube-proxy's chains are built from these groups. */
import type { Backend, Kernel, Process, ServiceRule } from '#host';

/** One port of a Service on this node. */
export interface ServicePort {
  /** The port's name, as `namespace/service:port`. */
  readonly name: string;
  /** The protocol in lowercase, such as `tcp`. */
  readonly protocol: string;
  /** The rule for the cluster IP. */
  readonly inside: ServiceRule;
  /** The rules for the node port and external IPs, which share one traffic policy. */
  readonly outside: readonly ServiceRule[];
  /** The endpoints for the traffic policy Cluster. Empty if no rule has that policy. */
  readonly cluster: readonly Backend[];
  /** The endpoints for the traffic policy Local. Empty if no rule has that policy. */
  readonly local: readonly Backend[];
  /** The union of `cluster` and `local`. */
  readonly endpoints: readonly Backend[];
}

/** Formats an endpoint as `address:port`. */
export const endpointText = ({ address, port }: Backend): string => `${address}:${port}`;

/** Whether a rule is for an address other than the cluster IP. */
export const isOutside = ({ address, kind }: ServiceRule): boolean => address === 'node' || kind !== undefined;

type Mode = 'iptables' | 'ipvs' | 'nftables';

/** Whether a rule has endpoints, and so is listed in the nat table. A rule without endpoints is listed in the filter table. */
export const isTranslated = ({ insideBackends, backends }: ServiceRule): boolean => (insideBackends ?? backends).length > 0;

/** Removes the matching Service rules of one proxy mode from the kernel. kube-proxy writes them again at its next sync. */
export function removeRules(kernel: Kernel, mode: Mode, shouldRemove: (rule: ServiceRule) => boolean = () => true): void {
  kernel.setServiceRules(
    'kube-proxy',
    kernel.serviceRules('kube-proxy').filter((rule) => (rule.mode ?? 'iptables') !== mode || !shouldRemove(rule)),
  );
}

/** Returns the rules that kube-proxy has written in the given mode. */
export const rulesOf = ({ kernel }: Process, wanted: Mode): ServiceRule[] =>
  (kernel?.serviceRules('kube-proxy') ?? []).filter(({ mode = 'iptables' }) => mode === wanted);

export function servicePorts(rules: readonly ServiceRule[]): ServicePort[] {
  const others = rules.filter(isOutside);
  return rules
    .filter((rule) => !isOutside(rule))
    .map((inside) => {
      const outside = others.filter(({ comment, protocol }) => comment === inside.comment && protocol === inside.protocol);
      const all = [inside, ...outside];
      const cluster = all.find(({ isLocal }) => !isLocal)?.backends ?? outside[0]?.insideBackends ?? [];
      const local = all.find(({ isLocal }) => isLocal)?.backends ?? [];
      const endpoints = [...new Map([...cluster, ...local].map((each) => [endpointText(each), each])).values()];
      return { name: inside.comment, protocol: inside.protocol.toLowerCase(), inside, outside, cluster, local, endpoints };
    });
}

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** The encoding that kube-proxy uses for the hashes in chain names. */
export function base32(bytes: Uint8Array): string {
  let text = '';
  let value = 0;
  let bits = 0;
  for (const byte of bytes) {
    value = ((value << 8) | byte) & 0xffff;
    bits += 8;
    while (bits >= 5) {
      bits -= 5;
      text += ALPHABET[(value >> bits) & 31]!;
    }
  }
  return text;
}

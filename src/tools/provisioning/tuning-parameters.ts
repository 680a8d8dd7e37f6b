/** The kernel parameters that setup guides tune before installing Kubernetes. They have no effect in the lab, and sysctl says so. */
type Group = readonly [directory: string, values: Readonly<Record<string, number | string>>];

const INTERFACES = ['all', 'default', 'lo', 'eth0'];

const GROUPS: readonly Group[] = [
  ['fs', { nr_open: 1_048_576, 'aio-max-nr': 65_536, 'inotify/max_queued_events': 16_384 }],
  ['kernel/keys', { root_maxbytes: 25_000_000, root_maxkeys: 1_000_000 }],
  ['net/core', { rmem_max: 212_992, wmem_max: 212_992, netdev_max_backlog: 1_000 }],
  ['net/ipv4', { tcp_keepalive_intvl: 75, tcp_keepalive_probes: 9, tcp_keepalive_time: 7_200, tcp_fin_timeout: 60 }],
  ['net/ipv4', { tcp_max_orphans: 32_768, tcp_max_syn_backlog: 512, tcp_max_tw_buckets: 32_768, tcp_tw_reuse: 2 }],
  ['net/ipv4', { tcp_syncookies: 1, tcp_timestamps: 1, tcp_orphan_retries: 0, tcp_syn_retries: 6, tcp_synack_retries: 5 }],
  ['net/ipv4', { tcp_rmem: '4096\t131072\t6291456', tcp_wmem: '4096\t16384\t4194304' }],
  ['net/ipv4/neigh/default', { gc_stale_time: 60, gc_thresh1: 128, gc_thresh2: 512, gc_thresh3: 1_024 }],
  ...INTERFACES.flatMap((name): Group[] => [
    [`net/ipv4/conf/${name}`, { forwarding: 0, rp_filter: 2, arp_announce: 0, arp_ignore: 0, route_localnet: 0 }],
    [`net/ipv6/conf/${name}`, { forwarding: 0, disable_ipv6: 0 }],
  ]),
];

export const tuningParameters = (): Record<string, string> =>
  Object.fromEntries(
    GROUPS.flatMap(([directory, values]) =>
      Object.entries(values).map(([name, value]) => [`/proc/sys/${directory}/${name}`, `${value}\n`]),
    ),
  );

/** Weave Net's `weave` container. It starts the agent, which also does weave-npc's job, and then installs the CNI plugin. */
import { CNI_CONFIGURATION_PATH } from '#cni';
import type { Kernel, Process, Program } from '#host';
import { WEAVE_NOTICE } from '#rules';
import { isIpv4Cidr } from '#stdlib';
import { hasLabNetwork, runAgent, type AgentSettings } from './agent.ts';
import { installPlugins } from './calico-install.ts';
import { SettingsError } from './component.ts';
import { nodeAnnotations } from './node-range.ts';

const HEALTH_PORT = 6784;
const DEFAULT_RANGE = '10.32.0.0/12';
const CONFIGURATION = {
  cniVersion: '0.3.0',
  name: 'weave',
  plugins: [
    { name: 'weave', type: 'weave-net' },
    { type: 'portmap', capabilities: { portMappings: true } },
  ],
};
const VARIABLES_WITHOUT_EFFECT =
  /^(?:WEAVE_(?:MTU|PASSWORD|EXPOSE_IP|NO_FASTDP|\w+_ADDR)|IPALLOC_INIT|CONN_LIMIT|HAIRPIN_MODE|KUBE_PEERS|NO_MASQ_LOCAL|IPTABLES_BACKEND|EXTRA_ARGS)$/;

/** Writes to the node directly, because the host paths that this container mounts differ between releases. */
function installPlugin(kernel: Kernel): void {
  const { root } = kernel;
  if (hasLabNetwork(kernel) && root.stat(CNI_CONFIGURATION_PATH)) return;
  for (const directory of ['/opt/cni/bin', '/etc/cni/net.d']) root.makeDirectory(directory, { recursive: true });
  installPlugins(root, ['weave-net', 'loopback', 'portmap'], '/opt/cni/bin');
  root.write('/etc/cni/net.d/10-weave.conflist', `${JSON.stringify(CONFIGURATION, undefined, 2)}\n`);
}

function readSettings({ env, argv, hostname, kernel }: Process): AgentSettings {
  const cidr = env['IPALLOC_RANGE'] || DEFAULT_RANGE;
  if (!isIpv4Cidr(cidr)) throw new SettingsError(`IPALLOC_RANGE: invalid CIDR address: ${cidr}`);
  return {
    nodeName: env['HOSTNAME'] ?? hostname,
    notice: WEAVE_NOTICE,
    findPool: () => Promise.resolve({ cidr, peering: { name: 'Weave', port: 6783 } }),
    // The fast datapath's port, and that of its fallback, sleeve.
    tunnel: { protocol: 'udp', ports: [6784, 6783] },
    records: nodeAnnotations(),
    enforcesPolicies: env['EXPECT_NPC'] !== '0',
    replacesProxy: false,
    // Only the names, because a value can be a password.
    ignored: [
      ...Object.keys(env).filter((name) => VARIABLES_WITHOUT_EFFECT.test(name)),
      ...argv.filter((word) => word.startsWith('-')).map((flag) => `Flag ${flag.replace(/=.*/s, '')}`),
    ],
    onStarted: () => installPlugin(kernel!),
  };
}

export const weaveAgent: Program = (process) =>
  runAgent({ ...process, name: 'weave' }, 'weave-net', HEALTH_PORT, () => readSettings(process));

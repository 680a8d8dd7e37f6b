/** calico-node. It creates the default IPPool, starts the agent, and answers the commands that its probes and hooks run. */
import { isNotFound, type KubeObject } from '#apimachinery';
import { resources, type Resource, type RestClient } from '#client';
import type { Process, Program } from '#host';
import { isIpv4Cidr } from '#stdlib';
import { runAgent, type AgentSettings, type PeeredPool } from './agent.ts';
import { isHealthy, SettingsError, type Component } from './component.ts';
import { skippedStep } from './idle-programs.ts';
import { nodeAnnotations } from './node-range.ts';

const HEALTH_PORT = 9099;
export const DEFAULT_POOL = '192.168.0.0/16';
const POOL_NAME = 'default-ipv4-ippool';

type IpPool = KubeObject & { spec?: { cidr?: string; disabled?: boolean; vxlanMode?: string } };
const IP_POOLS: Resource<IpPool> = { group: 'crd.projectcalico.org', version: 'v1', kind: 'IPPool', plural: 'ippools', scope: 'Cluster' };

/** The variables that have an effect, or that the published manifests set to what the lab does anyway. */
const EXPECTED_VARIABLES =
  /^(?:IP=(?:autodetect)?|CALICO_(?:IPV4POOL_(?:CIDR|IPIP|VXLAN)|NETWORKING_BACKEND|DISABLE_FILE_LOGGING)=.*|CALICO_IPV6POOL_VXLAN=.*|CALICO_TYPHA_(?:SERVICE|PORT).*|FELIX_(?:\w+MTU=0|DEFAULTENDPOINTTOHOSTACTION=ACCEPT|IPV6SUPPORT=false|HEALTHENABLED=true|TYPHAK8SSERVICENAME=.*))$/;

/** Returns the pod ranges in kubeadm's configuration, or undefined if kubeadm didn't create the cluster. */
export async function kubeadmPodSubnets(client: RestClient): Promise<string[] | undefined> {
  try {
    const { data } = await client.get(resources.configmaps, 'kubeadm-config', 'kube-system');
    return /podSubnet: "?([^"\s]+)/.exec(data?.['ClusterConfiguration'] ?? '')?.[1]?.split(',') ?? [];
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}

function poolSpec({ env }: Process, cidr: string) {
  const modeOf = (value = 'Never'): string =>
    ['Always', 'CrossSubnet'].find((mode) => mode.toLowerCase() === value.toLowerCase()) ?? 'Never';
  const ipipMode = modeOf(env['CALICO_IPV4POOL_IPIP']);
  const vxlanMode = modeOf(env['CALICO_IPV4POOL_VXLAN']);
  return { cidr, blockSize: 26, ipipMode, vxlanMode, natOutgoing: true, nodeSelector: 'all()' };
}

/**
 * A pool's routes come from BGP, unless it uses VXLAN. Its tunnel needs no rule in a node's firewall, because Calico accepts its own
 * IP-in-IP and VXLAN packets ahead of other programs' rules.
 */
const poolOf = ({ cidr, vxlanMode = 'Never' }: NonNullable<IpPool['spec']>): PeeredPool => ({
  cidr: cidr!,
  peering: vxlanMode === 'Never' ? { name: 'BGP', port: 179 } : undefined,
});

/** Returns the first enabled IPv4 pool, and creates one if there is none. */
async function findPool({ process, client, telemetry }: Component): Promise<PeeredPool | undefined> {
  const { env } = process;
  // With this backend, as in Canal, Calico only enforces policies.
  if (env['CALICO_NETWORKING_BACKEND'] === 'none') return undefined;
  const wanted = env['CALICO_IPV4POOL_CIDR'];
  if (wanted && !isIpv4Cidr(wanted)) throw new SettingsError(`Invalid CIDR specified in CALICO_IPV4POOL_CIDR '${wanted}'`);
  const pools = (await client.list(IP_POOLS)).items.filter(({ spec }) => isIpv4Cidr(spec?.cidr ?? ''));
  const pool = pools.find(({ spec }) => !spec?.disabled);
  if (!pool && pools.length > 0) throw new Error('every IPv4 pool is disabled');
  if (!pool) {
    const cidr = wanted || ((await kubeadmPodSubnets(client))?.find(isIpv4Cidr) ?? DEFAULT_POOL);
    const metadata = { name: POOL_NAME };
    await client.create(IP_POOLS, { apiVersion: 'crd.projectcalico.org/v1', kind: 'IPPool', metadata, spec: poolSpec(process, cidr) });
    telemetry.log('info', `Created default IPv4 pool (${cidr})`);
    return poolOf(poolSpec(process, cidr));
  }
  const cidr = pool.spec!.cidr!;
  if (!wanted || wanted === cidr) return poolOf(pool.spec!);
  if (env['CLUSTER_TYPE']?.includes('operator') && pool.metadata.name === POOL_NAME) {
    await client.update(IP_POOLS, { ...pool, spec: poolSpec(process, wanted) });
    return poolOf(poolSpec(process, wanted));
  }
  telemetry.log('warning', `CALICO_IPV4POOL_CIDR has no effect, because the IPPool ${pool.metadata.name} (${cidr}) already exists`);
  return poolOf(pool.spec!);
}

function readSettings({ env, hostname }: Process): AgentSettings {
  if (env['DATASTORE_TYPE'] !== 'kubernetes')
    throw new SettingsError("The lab doesn't support Calico's etcd datastore. Install calico.yaml, which sets DATASTORE_TYPE=kubernetes.");
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
  return {
    nodeName: env['NODENAME'] ?? hostname,
    findPool,
    records: nodeAnnotations('projectcalico.org/IPv4Address'),
    enforcesPolicies: true,
    replacesProxy: env['FELIX_BPFENABLED'] === 'true',
    ignored: variables.filter((each) => /^(?:CALICO_|FELIX_|IP6?[=_]|NO_DEFAULT_POOLS=)/.test(each) && !EXPECTED_VARIABLES.test(each)),
  };
}

export const calicoNode: Program = (process) =>
  runAgent({ ...process, name: 'calico-node' }, 'calico', HEALTH_PORT, () => readSettings(process));

/** The `calico-node` command, with the flags that the manifests use. */
export const calicoNodeCommand: Program = async (process) => {
  const words = process.argv.map((word) => word.replace(/^-+/, ''));
  if (words.includes('init')) return skippedStep(process);
  if (words.includes('shutdown')) return 0;
  const asksReady = words.some((word) => word.endsWith('-ready'));
  if (!asksReady && !words.some((word) => word.endsWith('-live'))) {
    await process.stderr.write("The lab's calico-node has only -felix-live, -felix-ready, -bird-live, -bird-ready, -init and -shutdown.\n");
    return 1;
  }
  if (await isHealthy(process, HEALTH_PORT, asksReady ? '/readiness' : '/liveness')) return 0;
  await process.stderr.write(`calico/node is not ready: felix is not ${asksReady ? 'ready' : 'live'}. The container's log says why.\n`);
  return 1;
};

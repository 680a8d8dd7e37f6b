/** The facts about Kubernetes that the operating system of the lab's machines needs. */
import type { management } from '#contracts';
import { pointerAt } from '#etcd/store-pointers';
import type { Distribution } from '#host';
import type { Provisioning } from '#provisioning';
import { isKillercoda } from '#releases';
import { migrateMemory } from './memory-migrations.ts';

const WEBSITE_CONTENT = 'https://raw.githubusercontent.com/kubernetes/website/main/content';

export const KUBERNETES_LINUX: Distribution = {
  // The kubelet mounts a tmpfs for each volume of these kinds, so that no Secret or token reaches a disk.
  tmpfs: {
    paths: /^\/var\/lib\/kubelet\/pods\/[^/]+\/volumes\/kubernetes\.io~(?:secret|projected|downward-api)(?:\/|$)/,
    parents: /^\/var(?:\/lib(?:\/kubelet(?:\/pods(?:\/[^/]+(?:\/volumes)?)?)?)?)?$/,
  },
  caches: /\/\.kube\/cache(?:\/|$)/,
  findOldStore: pointerAt,
  migrateMemory,
  interfaceName: 'eth0',
  bridgeName: 'cni0',
  // These are the domains of Services and of the lab's chart repository.
  innerDomains: ['svc', 'tabernetes.example'],
  // The site redirects, and doesn't allow cross-origin requests.
  mirrors: [
    [/^https?:\/\/(?:www\.)?(?:k8s|kubernetes)\.io\/examples\//, `${WEBSITE_CONTENT}/en/examples/`],
    [/^https?:\/\/(?:www\.)?(?:k8s|kubernetes)\.io\/([a-z]{2}(?:-[a-z]{2})?)\/examples\//, `${WEBSITE_CONTENT}/$1/examples/`],
  ],
};

/** Returns a machine's distribution. Killercoda's nodes have another interface, and reach each other across their subnets. */
export const distributionOf = ({ provisioning }: management.BootMessage): Distribution =>
  isKillercoda((provisioning as unknown as Provisioning).spec)
    ? { ...KUBERNETES_LINUX, interfaceName: 'enp1s0', localNetwork: '172.30.0.0/16' }
    : KUBERNETES_LINUX;

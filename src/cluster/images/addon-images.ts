/** The images of add-ons. Unlike kubeadm's images, they aren't pre-pulled, so a node has to pull them. */
import { checkedServer, imageConfig, imageFactsOf, userland, type CatalogImage } from '#images';
import { lazyAddon, lazyGatewayController, lazyPatternAddon } from '../lazy/programs.ts';
import { componentImage, type ComponentImage } from './component-image.ts';

const MIB = 1024 ** 2;

interface AddonImage extends Omit<ComponentImage, 'version'> {
  /** Newest first. The same program simulates all versions. */
  readonly versions: readonly [string, ...string[]];
  /** Additional tag ranges, along with `latest`. For example, `2:17.0` means every v2 up to v2.17.0. */
  readonly lines?: string;
  /** Built on busybox: it has a shell, wget and kill. */
  readonly hasBusybox?: boolean;
  readonly isSystem?: boolean;
  readonly files?: CatalogImage['files'];
  /** Programs in addition to busybox, keyed by path. */
  readonly tools?: Readonly<Record<string, ComponentImage['program']>>;
}

const PROMETHEUS: Omit<AddonImage, 'repository'> = {
  versions: ['v3.5.0', 'main', 'master'],
  lines: '3:8.1 2:55.1 1:8.2',
  path: '/bin/prometheus',
  program: lazyPatternAddon('prometheus'),
  // Make this file accessible to everyone. In the real image it belongs to the container's user, but the lab's image files belong to root.
  files: {
    '/etc/prometheus/prometheus.yml': {
      content:
        'global:\n  scrape_interval: 15s\nscrape_configs:\n- job_name: prometheus\n  static_configs:\n  - targets: ["localhost:9090"]\n',
      mode: 0o666,
    },
  },
  hasBusybox: true,
  sizeBytes: 123_000_000,
  cpuMillis: 2,
  memoryBytes: 40 * MIB,
};

const NODE_EXPORTER: Omit<AddonImage, 'repository'> = {
  versions: ['v1.9.1'],
  lines: '1:12.0 0:18.1',
  path: '/bin/node_exporter',
  program: lazyAddon('nodeExporter'),
  sizeBytes: 12_900_000,
  cpuMillis: 1,
  memoryBytes: 10 * MIB,
  hasBusybox: true,
};

const FILE_SERVER = {
  path: '/file-server',
  program: lazyAddon('fileServer'),
  isSystem: true,
  hasBusybox: true,
  sizeBytes: 8_200_000,
  cpuMillis: 1,
  memoryBytes: 12 * MIB,
} as const;

const NOISY_CLIENT = {
  versions: ['v1.0.0'],
  program: lazyAddon('noisyClient'),
  sizeBytes: 6_800_000,
  cpuMillis: 5,
  memoryBytes: 16 * MIB,
} as const;

const ADDON_IMAGES: readonly AddonImage[] = [
  { repository: 'quay.io/prometheus/prometheus', ...PROMETHEUS },
  { repository: 'docker.io/prom/prometheus', ...PROMETHEUS },
  {
    repository: 'registry.k8s.io/ingress-nginx/controller',
    versions: ['v1.13.0'],
    lines: '1:15.9',
    path: '/nginx-ingress-controller',
    program: lazyPatternAddon('ingressNginx'),
    hasBusybox: true,
    tools: { '/wait-shutdown': lazyPatternAddon('waitShutdown') },
    sizeBytes: 112_000_000,
    cpuMillis: 2,
    memoryBytes: 60 * MIB,
  },
  {
    repository: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen',
    versions: [
      'v1.6.0',
      'v20231226-1a7112e06',
      'v20231011-8b53cabe0',
      'v20230407',
      'v20230312-helm-chart-4.5.2-28-g66a760794',
      'v20220916-gd32f8c343',
    ],
    lines: '1:6.9',
    path: '/kube-webhook-certgen',
    program: lazyAddon('webhookCertgen'),
    sizeBytes: 26_000_000,
    cpuMillis: 1,
    memoryBytes: 8 * MIB,
  },
  {
    repository: 'registry.k8s.io/kube-state-metrics/kube-state-metrics',
    versions: ['v2.16.0'],
    lines: '2:20.0 1:9.8',
    path: '/kube-state-metrics',
    program: lazyAddon('kubeStateMetrics'),
    sizeBytes: 15_600_000,
    cpuMillis: 1,
    memoryBytes: 20 * MIB,
  },
  { repository: 'tabernetes.example/file-server', versions: ['v1.0.0'], ...FILE_SERVER },
  { repository: 'registry.k8s.io/volume-nfs', versions: ['0.8', 'latest'], ...FILE_SERVER },
  {
    repository: 'tabernetes.example/csi-driver',
    versions: ['v1.0.0'],
    path: '/csi-driver',
    program: lazyAddon('csiDriver'),
    sizeBytes: 14_300_000,
    cpuMillis: 1,
    memoryBytes: 10 * MIB,
  },
  { repository: 'quay.io/prometheus/node-exporter', ...NODE_EXPORTER },
  { repository: 'docker.io/prom/node-exporter', ...NODE_EXPORTER },
  {
    repository: 'quay.io/brancz/kube-rbac-proxy',
    versions: ['v0.19.1'],
    lines: '0:22.0',
    path: '/usr/local/bin/kube-rbac-proxy',
    program: lazyAddon('kubeRbacProxy'),
    sizeBytes: 31_500_000,
    cpuMillis: 1,
    memoryBytes: 10 * MIB,
  },
  {
    repository: 'registry.k8s.io/metrics-server/metrics-server',
    versions: ['v0.8.0', 'v0.7.2', 'v0.7.1', 'v0.7.0', 'v0.6.4', 'v0.6.3', 'v0.6.2', 'v0.6.1', 'v0.6.0'],
    path: '/metrics-server',
    program: lazyAddon('metricsServer'),
    sizeBytes: 19_494_617,
    cpuMillis: 3,
    memoryBytes: 20 * MIB,
  },
  {
    repository: 'tabernetes.example/dns-client',
    versions: ['v1.0.0'],
    path: '/dns-client',
    program: lazyAddon('dnsClient'),
    hasBusybox: true,
    sizeBytes: 5_100_000,
    cpuMillis: 1,
    memoryBytes: 12 * MIB,
  },
  {
    repository: 'tabernetes.example/gateway-controller',
    versions: ['v1.0.0'],
    path: '/gateway-controller',
    program: lazyGatewayController(),
    sizeBytes: 28_400_000,
    cpuMillis: 2,
    memoryBytes: 40 * MIB,
  },
  {
    repository: 'tabernetes.example/log-agent',
    versions: ['v1.0.0'],
    path: '/log-agent',
    program: lazyAddon('logAgent'),
    sizeBytes: 9_400_000,
    cpuMillis: 1,
    memoryBytes: 8 * MIB,
  },
  { repository: 'tabernetes.example/noisy-client', path: '/noisy-client', ...NOISY_CLIENT },
  // The same program under a neutral name, which doesn't give away the cause of an incident.
  { repository: 'tabernetes.example/node-agent', path: '/node-agent', ...NOISY_CLIENT },
  {
    repository: 'tabernetes.example/log-store',
    versions: ['v1.0.0'],
    path: '/log-store',
    program: lazyAddon('logStore'),
    sizeBytes: 12_100_000,
    cpuMillis: 1,
    memoryBytes: 16 * MIB,
  },
];

export const addonImages = (): readonly CatalogImage[] =>
  ADDON_IMAGES.map(({ versions, lines, hasBusybox, isSystem, tools, files, ...image }) => {
    const facts = imageFactsOf(image.repository);
    const config = facts && imageConfig(facts);
    const program = facts ? checkedServer(facts, image.program) : image.program;
    return {
      ...componentImage({ ...image, program, version: versions[0] }),
      ...config,
      files: { ...config?.files, ...files },
      releases: versions.map((version) => ({ version, tags: [version] })),
      ...(lines && { versions: { lines, prefix: 'v' } as const }),
      ...(isSystem && { isSystem }),
      ...(hasBusybox && { programs: userland({ system: 'busybox', own: { ...tools, [image.path]: program } }) }),
      pullMs: undefined,
      // Add-on pods are ordinary workloads, so their exit isn't shown as a machine failure.
      component: undefined,
    };
  });

/** The images of HAProxy, keepalived and kube-vip. They count as components of a machine only if they use host networking. */
import type { Program } from '#host';
import { entrypoint, imageConfig, knownVersions, ON_ALPINE, requireFacts, userland, type CatalogImage } from '#images';
import type { Programs } from '#shell';
import { lazyBalancer } from '../lazy/programs.ts';
import { KUBE_VIP_VERSION } from './kube-vip-release.ts';

const HAPROXY_AS_ROOT = /^(1\.|2\.[0-3]\b)/;
const KEEPALIVED_ENTRYPOINT = '/container/tool/run';

const unchanged = (program: Program): Program => program;
const onMachine = (component: string, image: CatalogImage): CatalogImage => ({ ...image, component, inPodNetwork: image });

function haproxyCommand(argv: readonly string[]): readonly string[] {
  const words = argv[0]?.startsWith('-') ? ['haproxy', ...argv] : argv;
  return words[0] === 'haproxy' ? words.toSpliced(1, 0, '-W', '-db') : words;
}

function haproxyPrograms(system: 'debian' | 'alpine'): CatalogImage['programs'] {
  const programs: CatalogImage['programs'] = userland({
    system,
    own: {
      '/usr/local/sbin/haproxy': lazyBalancer(({ haproxy }) => haproxy(unchanged)),
      '/usr/local/bin/docker-entrypoint.sh': entrypoint('docker-entrypoint.sh', () => programs, haproxyCommand),
    },
  });
  return programs;
}

function haproxyImage(): CatalogImage {
  const image: CatalogImage = {
    ...imageConfig(requireFacts('haproxy')),
    repository: 'docker.io/library/haproxy',
    releases: [],
    versions: knownVersions('library/haproxy')!,
    envOfVersion: (version) => ({ HAPROXY_VERSION: version }),
    sizeBytes: 42_000_000,
    programs: haproxyPrograms('debian'),
  };
  const onAlpine = { programs: haproxyPrograms('alpine') };
  const asRoot = { uid: 0, username: '' };
  const variants = [
    { versions: /^(1\.|2\.[0-3]\b).*alpine/, differs: { ...onAlpine, ...asRoot } },
    { versions: HAPROXY_AS_ROOT, differs: asRoot },
    { versions: ON_ALPINE, differs: onAlpine },
  ].map(({ versions, differs }) => ({ versions, differs: { ...differs, inPodNetwork: { ...image, ...differs } } }));
  return { ...onMachine('haproxy', image), variants };
}

function keepalivedPrograms(programs: Programs): Record<string, Program> {
  const daemon = lazyBalancer(({ keepalived }) => keepalived(unchanged, programs));
  const argv = ['--dont-fork', '--log-console', '-f', '/usr/local/etc/keepalived/keepalived.conf'];
  return {
    '/usr/local/sbin/keepalived': daemon,
    [KEEPALIVED_ENTRYPOINT]: (process) => process.exec(daemon, { name: 'keepalived', argv: [...argv, ...process.argv] }),
  };
}

const keepalivedImage = (): CatalogImage =>
  onMachine('keepalived', {
    repository: 'docker.io/osixia/keepalived',
    releases: [],
    versions: { lines: '2.0:20 1.4:5 1.3:9', names: 'stable=2.0', variants: '\\d', isMaintained: true },
    envOfVersion: (version) => ({ KEEPALIVED_VERSION: version }),
    sizeBytes: 25_000_000,
    entrypoint: [KEEPALIVED_ENTRYPOINT],
    networkDaemon: KEEPALIVED_ENTRYPOINT,
    programs: userland({ system: 'alpine', with: ['bash', 'curl'], launchers: keepalivedPrograms }),
  });

const kubeVipImage = (repository: string): CatalogImage =>
  onMachine('kube-vip', {
    repository,
    releases: [{ version: KUBE_VIP_VERSION, tags: [KUBE_VIP_VERSION, 'latest', 'main'] }],
    versions: { lines: '1:2.3 0:9.2', prefix: 'v?', isMaintained: true },
    envOfVersion: (version) => ({ KUBE_VIP_VERSION: version.replace(/^v?/, 'v') }),
    sizeBytes: 18_000_000,
    entrypoint: ['/kube-vip'],
    networkDaemon: '/kube-vip',
    programs: { '/kube-vip': lazyBalancer(({ kubeVip }) => kubeVip()) },
  });

export const loadBalancingImages = (): readonly CatalogImage[] => [
  haproxyImage(),
  keepalivedImage(),
  ...['ghcr.io/kube-vip/kube-vip', 'docker.io/plndr/kube-vip'].map(kubeVipImage),
];

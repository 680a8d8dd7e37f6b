/**
 * Serves the lab's programs under their official release URLs, without any network access. A download contains the nearest version that the
 * lab has, but its names and paths keep the requested version, so that a guide's commands work as written. The checksums are computed from
 * the lab's files.
 */
import type { Process } from '#host';
import {
  CALICOCTL_VERSION,
  CILIUM_CLI_VERSION,
  CONTAINERD_VERSION,
  HELM_RELEASE,
  installedRelease,
  nearestCniPlugins,
  nearestEtcd,
  nearestKubernetes,
  nearestNote,
  newestVersion,
  releaseNamed,
} from '#releases';
import { archiveOf, baseName, loadGzip, type Outside, type Page } from '#shell';
import { toHex } from '#stdlib';
import { CNI_PLUGINS, CONTAINERD_PROGRAMS, RUNC_VERSION } from './catalog.ts';
import { debText, programFile, type PackageFile } from './contents.ts';
import { HELM_3_RELEASE, helmInstaller } from './helm-installer.ts';
import { CRI_DOCKER_SOCKET, CRI_DOCKER_UNIT, CRI_DOCKERD_VERSION, DOCKER_INSTALLER } from './other-runtimes.ts';
import { programText, replacing } from './program-files.ts';
import { isPlausibleRelease, repositoryPage } from './repository.ts';
import { CONTAINERD_UNIT, KUBEADM_DROP_IN, KUBELET_UNIT } from './unit-texts.ts';

/** An asset is one executable's text, or the files of a gzipped tar archive. */
type Asset = string | readonly PackageFile[];

interface Project {
  readonly name: string;
  /** The URL prefixes of the project's releases. The version and the asset's name follow the prefix. */
  readonly sites: readonly string[];
  /** Returns the nearest version that the lab has, or undefined if the project never had such a version. */
  nearest(wanted: string): string | undefined;
  assets(arch: string, wanted: string, given: string): Readonly<Record<string, Asset>>;
  /** The suffixes that turn an asset's name into the name of its checksum file. */
  readonly checksums?: readonly string[];
  /** Whether a checksum file contains only the hash, without a file name. */
  readonly hasBareChecksums?: boolean;
  /** The name of the file that lists the checksums of all assets. */
  readonly checksumList?: string;
}

const RELEASE_ASSET = /^(.+?)\/v(\d+\.\d+\.\d+(?:-(?:alpha|beta|rc)\.?\d+)?)\/(.+)$/;
const VERSION_MARKER = /^(.+)\/(?:stable|latest)(?:-1|-(1\.\d+))?\.txt$/;
const KUBERNETES_SITES = [
  'dl.k8s.io',
  'dl.k8s.io/release',
  'cdn.dl.k8s.io',
  'cdn.dl.k8s.io/release',
  'storage.googleapis.com/kubernetes-release/release',
];
/** The architectures that downloads are offered for. Both get the same programs, so that guides written for arm64 work too. */
const ARCHITECTURES = ['amd64', 'arm64'];
const ARCHIVE_SECONDS = 1_767_225_600;

const github = (repository: string): string => `github.com/${repository}/releases/download`;
const programsIn = (directory: string, names: readonly string[], version?: string): PackageFile[] =>
  names.map((name) => programFile(directory, name, version));

const CFSSL_VERSION = '1.6.5';
const CFSSL_PROGRAMS = ['cfssl', 'cfssljson', 'cfssl-certinfo'];
const CFSSL_ELSEWHERE =
  /^(?:pkg\.cfssl\.org\/R1\.\d|storage\.googleapis\.com\/kubernetes-the-hard-way\/cfssl\/.+)\/(cfssl(?:json|-certinfo)?)(?:_linux-amd64)?$/;
const LATEST_RELEASE = /^api\.github\.com\/repos\/([^/]+\/[^/]+)\/releases\/latest$/;
const DEB_SYSTEMS = 'ubuntu-bionic ubuntu-focal ubuntu-jammy debian-buster debian-bullseye debian-bookworm'.split(' ');
const LOCAL_CONTAINERD_UNIT = CONTAINERD_UNIT.replace('/usr/bin/containerd', '/usr/local/bin/containerd');

const kubernetesVersion = (name: string, wanted: string, given: string): string =>
  replacing(name, `v${given}`, wanted === given ? undefined : wanted.split('.', 2).join('.'));

const NODE_PROGRAMS = ['kube-proxy', 'kubeadm', 'kubectl', 'kubelet'];
const SERVER_PROGRAMS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', ...NODE_PROGRAMS];

const PROJECTS: readonly Project[] = [
  {
    name: 'Kubernetes',
    sites: KUBERNETES_SITES,
    nearest: (wanted) => (isPlausibleRelease(wanted) ? nearestKubernetes(wanted) : undefined),
    assets(arch, wanted, given) {
      const archive = (kind: string, names: readonly string[]): [string, Asset] => [
        `kubernetes-${kind}-linux-${arch}.tar.gz`,
        names.map((name) => programFile(`kubernetes/${kind}/bin/`, name, kubernetesVersion(name, wanted, given))),
      ];
      return Object.fromEntries([
        ...SERVER_PROGRAMS.map((name): [string, Asset] => [
          `bin/linux/${arch}/${name}`,
          programText(name, kubernetesVersion(name, wanted, given)),
        ]),
        archive('client', ['kubectl']),
        archive('node', NODE_PROGRAMS),
        archive('server', SERVER_PROGRAMS),
      ]);
    },
    checksums: ['.sha256', '.sha512'],
    hasBareChecksums: true,
  },
  {
    name: 'etcd',
    sites: [github('etcd-io/etcd'), github('coreos/etcd'), 'storage.googleapis.com/etcd'],
    nearest: nearestEtcd,
    assets: (arch, wanted, given) => ({
      [`etcd-v${wanted}-linux-${arch}.tar.gz`]: programsIn(`etcd-v${wanted}-linux-${arch}/`, ['etcd', 'etcdctl', 'etcdutl'], given),
    }),
    checksumList: 'SHA256SUMS',
  },
  {
    name: 'containerd',
    sites: [github('containerd/containerd')],
    nearest: () => CONTAINERD_VERSION,
    assets(arch, wanted) {
      const programs = programsIn('bin/', [...CONTAINERD_PROGRAMS, 'containerd-stress']);
      const bundle = [
        ...programsIn('usr/local/bin/', [...CONTAINERD_PROGRAMS, 'crictl']),
        programFile('usr/local/sbin/', 'runc'),
        { path: 'etc/systemd/system/containerd.service', text: LOCAL_CONTAINERD_UNIT },
      ];
      return {
        [`containerd-${wanted}-linux-${arch}.tar.gz`]: programs,
        [`containerd-static-${wanted}-linux-${arch}.tar.gz`]: programs,
        [`cri-containerd-${wanted}-linux-${arch}.tar.gz`]: bundle,
        [`cri-containerd-cni-${wanted}-linux-${arch}.tar.gz`]: [...bundle, ...programsIn('opt/cni/bin/', CNI_PLUGINS)],
      };
    },
    checksums: ['.sha256sum'],
  },
  {
    name: 'cri-dockerd',
    sites: [github('Mirantis/cri-dockerd')],
    nearest: () => CRI_DOCKERD_VERSION,
    assets: (arch, wanted) => ({
      [`cri-dockerd-${wanted}.${arch}.tgz`]: programsIn('cri-dockerd/', ['cri-dockerd']),
      [`cri-dockerd-v${wanted}-linux-${arch}.tar.gz`]: programsIn('', ['cri-dockerd']),
      ...Object.fromEntries(DEB_SYSTEMS.map((system) => [`cri-dockerd_${wanted}.3-0.${system}_${arch}.deb`, debText('cri-dockerd')])),
    }),
  },
  {
    name: 'cfssl',
    sites: [github('cloudflare/cfssl')],
    nearest: () => CFSSL_VERSION,
    assets: (arch, wanted) => Object.fromEntries(CFSSL_PROGRAMS.map((name) => [`${name}_${wanted}_linux_${arch}`, programText(name)])),
  },
  {
    name: 'runc',
    sites: [github('opencontainers/runc')],
    nearest: () => RUNC_VERSION,
    assets: (arch) => ({ [`runc.${arch}`]: programText('runc') }),
    checksumList: 'runc.sha256sum',
  },
  {
    name: 'crictl',
    sites: [github('kubernetes-sigs/cri-tools'), github('kubernetes-incubator/cri-tools')],
    nearest: (wanted) => `${releaseNamed(wanted).minor}.0`,
    assets: (arch, wanted, given) => ({ [`crictl-v${wanted}-linux-${arch}.tar.gz`]: programsIn('', ['crictl'], `v${given}`) }),
    checksums: ['.sha256', '.sha512'],
    hasBareChecksums: true,
  },
  {
    name: 'the CNI plugins',
    sites: [github('containernetworking/plugins')],
    nearest: nearestCniPlugins,
    assets: (arch, wanted) => ({ [`cni-plugins-linux-${arch}-v${wanted}.tgz`]: programsIn('./', CNI_PLUGINS) }),
    checksums: ['.sha256', '.sha512'],
  },
  {
    name: 'Helm',
    sites: ['get.helm.sh'],
    nearest: () => HELM_RELEASE,
    assets: (arch, wanted) => ({ [`helm-v${wanted}-linux-${arch}.tar.gz`]: programsIn(`linux-${arch}/`, ['helm']) }),
    checksums: ['.sha256sum'],
  },
  {
    name: 'the Cilium CLI',
    sites: [github('cilium/cilium-cli')],
    nearest: () => CILIUM_CLI_VERSION,
    assets: (arch) => ({ [`cilium-linux-${arch}.tar.gz`]: programsIn('', ['cilium']) }),
    checksums: ['.sha256sum'],
  },
  {
    name: 'calicoctl',
    sites: [github('projectcalico/calico'), github('projectcalico/calicoctl')],
    nearest: () => CALICOCTL_VERSION,
    assets: (arch) => ({ [`calicoctl-linux-${arch}`]: programText('calicoctl') }),
  },
];

/** Rewrites other forms of a release's URL to `SITE/vVERSION/ASSET`. */
const withVersionFolder = (address: string): string =>
  address
    .replace(/^get\.helm\.sh\/(?=helm-(v[^-]+)-)/, '$&$1/')
    .replace(/^(github\.com\/cilium\/cilium-cli\/releases)\/latest\/download/, `$1/download/v${CILIUM_CLI_VERSION}`)
    .replace(/^(github\.com\/projectcalico\/calico\/releases)\/latest\/download/, `$1/download/v${CALICOCTL_VERSION}`);

const TEXT_FILES: readonly (readonly [url: RegExp, text: string])[] = [
  [/^raw\.githubusercontent\.com\/(?:helm|kubernetes)\/helm\/.+\/scripts\/get(?:-helm-4)?$/, helmInstaller(HELM_RELEASE)],
  [/^raw\.githubusercontent\.com\/helm\/helm\/.+\/scripts\/get-helm-3$/, helmInstaller(HELM_3_RELEASE)],
  [/^get\.helm\.sh\/helm4?-latest-version$/, `v${HELM_RELEASE}\n`],
  [/^get\.helm\.sh\/helm3-latest-version$/, `v${HELM_3_RELEASE}\n`],
  [/^raw\.githubusercontent\.com\/cilium\/cilium-cli\/.+\/stable(?:-v0\.14)?\.txt$/, `v${CILIUM_CLI_VERSION}\n`],
  [/^raw\.githubusercontent\.com\/containerd\/containerd\/.+\/containerd\.service$/, LOCAL_CONTAINERD_UNIT],
  [/^raw\.githubusercontent\.com\/Mirantis\/cri-dockerd\/.+\/cri-docker\.service$/, CRI_DOCKER_UNIT],
  [/^raw\.githubusercontent\.com\/Mirantis\/cri-dockerd\/.+\/cri-docker\.socket$/, CRI_DOCKER_SOCKET],
  [/^get\.docker\.com\/$/, DOCKER_INSTALLER],
  [/^raw\.githubusercontent\.com\/kubernetes\/(?:release|kubernetes)\/.+\/kubelet\.service$/, KUBELET_UNIT],
  [/^raw\.githubusercontent\.com\/kubernetes\/(?:release|kubernetes)\/.+\/10-kubeadm\.conf$/, KUBEADM_DROP_IN],
];

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);

async function bytesOf(process: Process, asset: Asset): Promise<Uint8Array> {
  if (typeof asset === 'string') return encode(asset);
  const directories = new Set(asset.flatMap(({ path }) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1))));
  const shared = { mode: 0o755, modifiedSeconds: ARCHIVE_SECONDS, target: '' };
  const { gzip } = await process.load(loadGzip);
  return gzip(
    archiveOf([
      ...[...directories].map((name) => ({ ...shared, name, kind: 'directory' as const, content: encode('') })),
      ...asset.map(({ path, text }) => ({ ...shared, name: path, kind: 'file' as const, content: encode(text) })),
    ]),
  );
}

async function checksumOf(process: Process, asset: Asset, isSha512: boolean): Promise<string> {
  const bytes = await bytesOf(process, asset);
  const digest = isSha512 ? process.crypto.digest('sha512', bytes) : process.crypto.sha256(bytes);
  return toHex(digest);
}

async function assetPage(process: Process, project: Project, wanted: string, requested: string): Promise<Page> {
  const { stderr } = process;
  const given = project.nearest(wanted);
  const missing = { status: 404, contentType: 'text/plain', bytes: encode('Not Found\n') };
  if (!given) return missing;
  let checksums = '';
  for (const [name, asset] of ARCHITECTURES.flatMap((arch) => Object.entries(project.assets(arch, wanted, given)))) {
    if (requested === name) {
      if (given !== wanted) await stderr.write(`(${nearestNote(project.name, wanted, given)})\n`);
      if (name.includes('arm64')) await stderr.write("(The lab's machines can't run arm64 programs, so you get those for amd64.)\n");
      return { status: 200, contentType: 'application/octet-stream', bytes: await bytesOf(process, asset) };
    }
    if (requested === project.checksumList || project.checksums?.some((ending) => requested === name + ending))
      checksums +=
        (await checksumOf(process, asset, requested.endsWith('512'))) + (project.hasBareChecksums ? '' : `  ${baseName(name)}\n`);
  }
  if (checksums) return checksums;
  await stderr.write(
    `(The lab has only these files of this release: ${Object.keys(project.assets('amd64', wanted, given)).join(', ')}.)\n`,
  );
  return missing;
}

/** Answers GitHub's API for a project's latest release. */
function latestRelease(process: Process, repository: string): string | undefined {
  const site = github(repository);
  const project = PROJECTS.find(({ sites }) => sites.includes(site));
  const version = project?.nearest(`${installedRelease(process).minor}.0`);
  if (!project || !version) return undefined;
  const names = Object.keys(project.assets('amd64', version, version));
  const assets = names.map((name) => ({ name, browser_download_url: `https://${site}/v${version}/${name}` }));
  return `${JSON.stringify({ tag_name: `v${version}`, name: `v${version}`, assets }, undefined, 2)}\n`;
}

/** Serves releases, unit files and apt repositories to curl and wget. `stable.txt` follows the release that the lab was created with. */
export const softwarePage: Outside = async (process, url) => {
  const address = url.host + url.pathname;
  const [, markerSite = '', minor] = VERSION_MARKER.exec(address) ?? [];
  if (KUBERNETES_SITES.includes(markerSite)) {
    const release = releaseNamed(minor ?? installedRelease(process).version);
    if (minor && minor !== release.minor) await process.stderr.write(`(${nearestNote('Kubernetes', minor, release.minor)})\n`);
    return newestVersion(release);
  }
  const [, site = '', wanted = '', requested = ''] = RELEASE_ASSET.exec(withVersionFolder(address)) ?? [];
  const project = PROJECTS.find(({ sites }) => sites.includes(site));
  if (project) return assetPage(process, project, wanted, requested);
  const repository = LATEST_RELEASE.exec(address)?.[1];
  if (repository) return latestRelease(process, repository);
  const cfssl = CFSSL_ELSEWHERE.exec(address)?.[1];
  if (cfssl) return programText(cfssl);
  return TEXT_FILES.find(([pattern]) => pattern.test(address))?.[1] ?? repositoryPage(url);
};

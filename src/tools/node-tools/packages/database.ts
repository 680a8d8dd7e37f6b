/**
 * The packages of a machine: /var/lib/dpkg/status, in dpkg's own form, with their versions and their holds. Which version of Kubernetes'
 * programs a machine runs is what is installed here.
 */
import { releaseNamed, type Release } from '#releases';
import type { Files } from '#host';

const STATUS_FILE = '/var/lib/dpkg/status';

/** An installed package. */
export interface InstalledPackage {
  readonly name: string;
  /** `1.33.13-1.1`. */
  readonly version: string;
  readonly isHeld: boolean;
  readonly about: string;
}

/** Revision that Kubernetes' packages have behind their version. */
export const KUBERNETES_REVISION = '-1.1';

/** Returns what a new machine has from pkgs.k8s.io. The three programs of Kubernetes are held, as its manual recommends. */
export const kubernetesPackages = ({ version, minor, cniPlugins }: Release): InstalledPackage[] =>
  (
    [
      ['cri-tools', `${minor}.0`, false, 'crictl, for inspecting the containers on a node'],
      ['kubeadm', version.slice(1), true, 'Sets up, joins and upgrades cluster nodes'],
      ['kubectl', version.slice(1), true, 'Sends your commands to the Kubernetes API'],
      ['kubelet', version.slice(1), true, 'Runs the pods that are assigned to a node'],
      ['kubernetes-cni', cniPlugins, false, 'CNI plugins that connect pods to the network'],
    ] as const
  ).map(([name, number, isHeld, about]) => ({ name, version: number + KUBERNETES_REVISION, isHeld, about }));

export const DEBIAN_PACKAGES: readonly InstalledPackage[] = (
  [
    ['apt', '2.6.1', 'Installs, upgrades and removes software'],
    ['apt-transport-https', '2.6.1', 'Empty, because apt handles HTTPS itself'],
    ['bash-completion', '1:2.11-6', 'Completes arguments when you press Tab'],
    ['ca-certificates', '20230311+deb12u1', 'Root certificates that TLS clients trust'],
    ['conntrack', '1:1.4.7-1+b2', 'Lists and deletes tracked connections'],
    ['containerd.io', '2.1.1-1', 'Pulls images and runs containers'],
    ['curl', '7.88.1-10+deb12u12', 'Sends HTTP requests and downloads files'],
    ['etcd-client', '3.4.23-4+b10', 'etcdctl, for reading and managing etcd'],
    ['gnupg', '2.2.40-1.1', 'The full set of OpenPGP programs'],
    ['gpg', '2.2.40-1.1', 'Checks signatures and converts keys'],
    ['iproute2', '6.1.0-3', 'ip and ss, for addresses, routes and sockets'],
    ['iptables', '1.8.9-2', 'Edits firewall and address translation rules'],
    ['ipvsadm', '1:1.31-1+b1', 'Shows and edits IPVS load balancing rules'],
    ['jq', '1.6-2.1+deb12u1', 'Queries and reshapes JSON'],
    ['man-db', '2.11.2-2', 'Provides the man command'],
    ['nftables', '1.0.6-2+deb12u2', 'nft, the successor to iptables'],
    ['openssh-server', '1:9.2p1-2+deb12u6', 'Accepts SSH logins'],
    ['openssl', '3.0.16-1~deb12u1', 'Creates and inspects keys and certificates'],
    ['systemd', '252.38-1~deb12u1', 'Boots the machine and supervises its services'],
    ['tcpdump', '4.99.3-1', 'Captures and prints packets'],
    ['vim', '2:9.0.1378-2+deb12u2', 'Modal text editor'],
    ['yq', '4.53.2-1', 'Queries and edits YAML files'],
  ] as const
).map(([name, version, about]) => ({ name, version, isHeld: false, about }));

const field = (paragraph: string, name: string): string =>
  paragraph
    .split('\n')
    .find((line) => line.startsWith(`${name}: `))
    ?.slice(name.length + 2) ?? '';

const readParagraphs = (files: Files): string[] =>
  (files.stat(STATUS_FILE) ? files.readText(STATUS_FILE) : '')
    .split('\n\n')
    .map((paragraph) => paragraph.trim())
    .filter((paragraph) => paragraph !== '');

/** Returns the installed packages, sorted by name. */
export const installedPackages = (files: Files): InstalledPackage[] =>
  readParagraphs(files).map((paragraph) => ({
    name: field(paragraph, 'Package'),
    version: field(paragraph, 'Version'),
    isHeld: field(paragraph, 'Status').startsWith('hold '),
    about: field(paragraph, 'Description'),
  }));

/** Adds or replaces these packages' entries. */
export function writePackages(files: Files, packages: readonly InstalledPackage[]): void {
  const others = readParagraphs(files).filter((paragraph) => !packages.some(({ name }) => name === field(paragraph, 'Package')));
  const written = packages.map(
    ({ name, version, isHeld, about }) =>
      `Package: ${name}\nStatus: ${isHeld ? 'hold' : 'install'} ok installed\nArchitecture: amd64\nVersion: ${version}\nDescription: ${about}`,
  );
  files.makeDirectory('/var/lib/dpkg', { recursive: true });
  files.write(STATUS_FILE, `${[...others, ...written].sort().join('\n\n')}\n\n`, { mode: 0o644 });
}

/** Replaces a package's entry; durable once resolved. */
export async function recordPackage(files: Files, changed: InstalledPackage): Promise<void> {
  writePackages(files, [changed]);
  await files.sync();
}

export type ReleasedPackage = 'cri-tools' | 'kubeadm' | 'kubectl' | 'kubelet';

/** The release of Kubernetes that an installed program belongs to: `v1.33.13`. */
export function installedRelease(files: Files, name: ReleasedPackage): string {
  const found = installedPackages(files).find((candidate) => candidate.name === name);
  return found ? `v${found.version.replace(/-.*$/, '')}` : releaseNamed().version;
}

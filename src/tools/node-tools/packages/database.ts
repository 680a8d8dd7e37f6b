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
      ['cri-tools', `${minor}.0`, false, 'Container Runtime Interface Tools'],
      ['kubeadm', version.slice(1), true, 'Command-line utility for administering a Kubernetes cluster'],
      ['kubectl', version.slice(1), true, 'Command-line utility for interacting with a Kubernetes cluster'],
      ['kubelet', version.slice(1), true, 'Node agent for Kubernetes clusters'],
      ['kubernetes-cni', cniPlugins, false, 'Binaries required to provision kubernetes container networking'],
    ] as const
  ).map(([name, number, isHeld, about]) => ({ name, version: number + KUBERNETES_REVISION, isHeld, about }));

export const DEBIAN_PACKAGES: readonly InstalledPackage[] = (
  [
    ['apt', '2.6.1', 'commandline package manager'],
    ['apt-transport-https', '2.6.1', 'transitional package for https support'],
    ['bash-completion', '1:2.11-6', 'programmable completion for the bash shell'],
    ['ca-certificates', '20230311+deb12u1', 'Common CA certificates'],
    ['conntrack', '1:1.4.7-1+b2', 'Program to modify the conntrack tables'],
    ['containerd.io', '2.1.1-1', 'An open and reliable container runtime'],
    ['curl', '7.88.1-10+deb12u12', 'command line tool for transferring data with URL syntax'],
    ['etcd-client', '3.4.23-4+b10', 'highly-available key value store -- client'],
    ['gnupg', '2.2.40-1.1', 'GNU privacy guard - a free PGP replacement'],
    ['gpg', '2.2.40-1.1', 'GNU Privacy Guard -- minimalist public key operations'],
    ['iproute2', '6.1.0-3', 'networking and traffic control tools'],
    ['iptables', '1.8.9-2', 'administration tools for packet filtering and NAT'],
    ['ipvsadm', '1:1.31-1+b1', 'Linux Virtual Server support programs'],
    ['jq', '1.6-2.1+deb12u1', 'lightweight and flexible command-line JSON processor'],
    ['man-db', '2.11.2-2', 'tools for reading manual pages'],
    ['nftables', '1.0.6-2+deb12u2', 'Program to control packet filtering rules by Netfilter project'],
    ['openssh-server', '1:9.2p1-2+deb12u6', 'secure shell (SSH) server, for secure access from remote machines'],
    ['openssl', '3.0.16-1~deb12u1', 'Secure Sockets Layer toolkit - cryptographic utility'],
    ['systemd', '252.38-1~deb12u1', 'system and service manager'],
    ['tcpdump', '4.99.3-1', 'command-line network traffic analyzer'],
    ['vim', '2:9.0.1378-2+deb12u2', 'Vi IMproved - enhanced vi editor'],
    ['yq', '4.53.2-1', 'command-line YAML and JSON processor'],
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

/**
 * Simulates the apt repositories of Docker, CRI-O, Helm and Kubernetes, and their best-known mirrors. pkgs.k8s.io has one repository for
 * each minor version. The retired apt.kubernetes.io works too, so that older guides can continue.
 */
import { ANY_RETIRED_VERSION, CONTAINERD_VERSION, HELM_RELEASE, minorNumber, MINORS, releaseNamed } from '#releases';
import type { Page } from '#shell';
import { encodeBase64 } from '#stdlib';
import { KUBERNETES_REVISION } from './catalog.ts';
import { OTHER_RUNTIMES } from './other-runtimes.ts';
import { indexEntry, keyText, KUBERNETES_KEY, kubernetesIndex, type SigningKey } from './package-index.ts';

interface Repository {
  readonly key: SigningKey;
  readonly index: string;
  /** Whether this is a flat repository, whose suite in sources.list is `/`. */
  readonly isFlat: boolean;
  readonly note?: string;
}

export const DOCKER_KEY: SigningKey = { id: '7EA0A9C3F273FCD8', host: 'download.docker.com' };
const HELM_KEY: SigningKey = { id: '4B196BE9C4313D06', host: 'packages.buildkite.com' };
/** Helm's repository and its key, at their current and their earlier address. */
const HELM_REPOSITORY = /^https:\/\/(?:packages\.buildkite\.com\/helm-linux\/helm-debian\/any|baltocdn\.com\/helm\/stable\/debian)$/;
const HELM_KEY_URL = /^https:\/\/(?:packages\.buildkite\.com\/helm-linux\/helm-debian\/gpgkey|baltocdn\.com\/helm\/signing\.asc)$/;
const RETIRED_KEY: SigningKey = { id: 'B53DC80D13EDEF05', host: 'packages.cloud.google.com' };
const OPENSUSE_KEY: SigningKey = { id: '4D64390375060AA4', host: 'download.opensuse.org' };
export const SIGNING_KEYS: readonly SigningKey[] = [KUBERNETES_KEY, DOCKER_KEY, RETIRED_KEY, OPENSUSE_KEY, HELM_KEY];

const DOCKER = /^https?:\/\/(?:download\.docker\.com|mirrors\.[\w.]+\/docker-ce)\/linux\/(?:debian|ubuntu)$/;
const KUBERNETES = /^https:\/\/(?:pkgs\.k8s\.io\/core:\/stable:|mirrors\.[\w.]+\/kubernetes(?:-new)?\/core:?\/stable:?)\/v(1\.\d+)\/deb$/;
const RETIRED = /^https?:\/\/(?:apt\.kubernetes\.io|(?:packages\.cloud\.google\.com|dl\.k8s\.io|mirrors\.[\w.]+\/kubernetes)\/apt)$/;
const CRIO = /^https?:\/\/(?:pkgs\.k8s\.io\/addons:|download\.opensuse\.org\/repositories\/(?:isv|devel):)\/?(?:cri-o|kubic):/;

const OLDEST_REPOSITORY = 24;
/** How many minor versions beyond the lab's newest a repository URL may name. Anything further ahead is treated as a typo. */
const FUTURE_MINORS_MAX = 6;

export const isPlausibleRelease = (version: string): boolean =>
  /^v?1\./.test(version) && minorNumber(version) <= minorNumber(MINORS.at(-1)!) + FUTURE_MINORS_MAX;

/** Returns the minor version that a Kubernetes repository's URL asks for. */
export const minorAt = (url: string): string | undefined => (RETIRED.test(url) ? ANY_RETIRED_VERSION : KUBERNETES.exec(url)?.[1]);

const runtimeIndex = (wanted: string, first: string): string =>
  [first, ...OTHER_RUNTIMES.filter(({ origin }) => origin === wanted).map(({ name, version }) => indexEntry(name, version))].join('\n');

export function repositoryAt(url: string): Repository | undefined {
  if (HELM_REPOSITORY.test(url)) return { key: HELM_KEY, index: indexEntry('helm', `${HELM_RELEASE}-1`), isFlat: false };
  const oldest = releaseNamed(MINORS[0]);
  if (DOCKER.test(url))
    return { key: DOCKER_KEY, index: runtimeIndex('docker', indexEntry('containerd.io', `${CONTAINERD_VERSION}-1`)), isFlat: false };
  if (CRIO.test(url)) {
    const index = runtimeIndex('cri-o', url.includes('kubic') ? indexEntry('cri-tools', `${oldest.minor}.0${KUBERNETES_REVISION}`) : '');
    return { key: url.includes(KUBERNETES_KEY.host) ? KUBERNETES_KEY : OPENSUSE_KEY, index, isFlat: true };
  }
  const minor = minorAt(url);
  if (minor === ANY_RETIRED_VERSION) {
    const note = `Kubernetes has closed ${url}, and real machines need pkgs.k8s.io. In the lab, it has the nearest release, ${oldest.minor}.`;
    return { key: RETIRED_KEY, index: kubernetesIndex(oldest), isFlat: false, note };
  }
  if (!minor || !isPlausibleRelease(minor) || minorNumber(minor) < OLDEST_REPOSITORY) return undefined;
  const release = releaseNamed(releaseNamed(minor).minor);
  const note = `The lab doesn't have Kubernetes ${minor}, so this repository has the nearest release, ${release.minor}.`;
  return { key: KUBERNETES_KEY, index: kubernetesIndex(release), isFlat: true, ...(release.minor !== minor && { note }) };
}

const armored = (key: SigningKey): string =>
  `-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n${encodeBase64(keyText(key))}\n-----END PGP PUBLIC KEY BLOCK-----\n`;

/** Serves the signing keys and the indexes. Like the real server, pkgs.k8s.io answers 403 for what it doesn't have. */
export function repositoryPage({ host, origin, pathname }: URL): Page | undefined {
  const href = origin + pathname;
  // Google's key wasn't ASCII-armored, so guides save it as a keyring directly.
  if (RETIRED.test(href.replace(/\/doc\/apt-key\.gpg$/, ''))) return keyText(RETIRED_KEY);
  const repository = repositoryAt(href.slice(0, href.lastIndexOf('/')));
  if (repository?.isFlat && href.endsWith('/Packages')) return repository.index;
  if (repository && href.endsWith(repository.isFlat ? '/Release.key' : '/gpg')) return armored(repository.key);
  if (HELM_KEY_URL.test(href)) return armored(HELM_KEY);
  if (host !== KUBERNETES_KEY.host) return undefined;
  return { status: 403, contentType: 'text/plain', bytes: new TextEncoder().encode('Access Denied\n') };
}

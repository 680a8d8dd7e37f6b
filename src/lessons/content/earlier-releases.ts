/**
 * Adapts the lessons and tasks that mention version numbers or new flags to an earlier Kubernetes release, for a link that names it or an
 * attempt that was stored on it. An upgrade then starts at that release.
 */
import { CURRENT, MINORS, RELEASES, type Minor } from '#releases';

type Replacements = Readonly<Record<string, string>>;
type ByRelease = Readonly<Partial<Record<string, Replacements>>>;

const newestOf = (minor: Minor): string => `${minor}.${RELEASES[minor].newestPatch}`;

/** Makes a file that has no version name one, so that its text and its cluster stay together. */
const runningOn = (minor: Minor): Replacements => ({ '\ncluster: { ': `\ncluster: { kubernetesVersion: '${minor}', ` });

/** For a file that runs on the default release and installs its newest patch. */
const ownPatch = (minor: Minor): Replacements => ({ ...runningOn(minor), '1.37.3': newestOf(minor), '1.37': minor });

/** For a file that upgrades from 1.36 to 1.37. */
const minorUpgrade = (from: Minor, to: Minor): Replacements => ({
  '1.36': from,
  '1.37.3': newestOf(to),
  '1.37': to,
  [RELEASES['1.37'].images.etcd]: RELEASES[to].images.etcd,
  [RELEASES['1.37'].images.coredns]: RELEASES[to].images.coredns,
});

const OWN_PATCHES: ByRelease = Object.fromEntries(MINORS.filter((minor) => minor !== CURRENT).map((minor) => [minor, ownPatch(minor)]));
const [FROM_1_34, FROM_1_35] = [minorUpgrade('1.34', '1.35'), minorUpgrade('1.35', '1.36')];

/** Kubelets accept `--containerd` until 1.37, so an earlier upgrade needs another flag to fail on. */
const REMOVED_FLAG: Replacements = {
  '--containerd=/run/containerd/containerd.sock': '--pod-infra-container-image=registry.k8s.io/pause:3.10',
  '--containerd': '--pod-infra-container-image',
};

/** The tasks' single patch numbers are those that stored attempts were given. */
const REPLACEMENTS: Readonly<Partial<Record<string, ByRelease>>> = {
  autoscaling: { '1.33': { ...runningOn('1.33'), '--cpu=50%': '--cpu-percent=50', '--cpu=70%': '--cpu-percent=70' } },
  'autoscale-on-cpu': { '1.33': { ...runningOn('1.33'), '--cpu=[[target]]%': '--cpu-percent=[[target]]' } },
  'control-plane-from-binaries': OWN_PATCHES,
  'load-balancer-fails': OWN_PATCHES,
  'complete-a-control-plane': OWN_PATCHES,
  'standby-load-balancer': OWN_PATCHES,
  'upgrade-a-cluster': {
    '1.33': { "kubernetesVersion: '1.36'": "kubernetesVersion: '1.33'", '1.37.3': '1.33.14' },
    '1.34': FROM_1_34,
    '1.35': FROM_1_35,
  },
  'upgrade-without-downtime': { '1.34': { ...FROM_1_34, ...REMOVED_FLAG }, '1.35': { ...FROM_1_35, ...REMOVED_FLAG } },
  'upgrade-to-the-next-minor': { '1.34': { ...FROM_1_34, '1.37.3': '1.35.6', '1.37.2': '1.35.4', '1.37.1': '1.35.2' }, '1.35': FROM_1_35 },
  'upgrade-to-the-next-patch': {
    ...OWN_PATCHES,
    '1.33': { ...ownPatch('1.33'), '1.37.1, pods: 80': '1.33.4, pods: 60', '1.37.1': '1.33.11', '1.37.0': '1.33.8' },
  },
};

const MINOR_UPGRADES = ['upgrade-a-cluster', 'upgrade-without-downtime', 'upgrade-to-the-next-minor'];

/** Returns the release that a file starts on if a link names `linked`. Nothing follows the newest, so a minor upgrade ends there instead. */
export const startingRelease = (id: string, linked: string | undefined): string | undefined =>
  linked === '1.37' && MINOR_UPGRADES.includes(id) ? '1.36' : linked;

/** Returns a file's text replacements for a Kubernetes release, or undefined if it needs none. */
export const replacementsFor = (id: string, release = ''): Replacements | undefined => REPLACEMENTS[id]?.[release];

/** Replaces the longest originals first, and never within a replacement, because one version's replacement can be another's original. */
export function textForRelease(text: string, id: string, release: string | undefined): string {
  const replacements = replacementsFor(id, release);
  if (!replacements) return text;
  const originals = Object.keys(replacements).sort((one, other) => other.length - one.length);
  const replace = (part: string, [original, ...shorter]: readonly string[]): string => {
    if (original === undefined) return part;
    const between = part.split(original).map((rest) => replace(rest, shorter));
    return between.join(replacements[original]);
  };
  return replace(text, originals);
}

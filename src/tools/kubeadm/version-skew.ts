/** The version skew policy as kubeadm enforces it. The components themselves don't check each other's versions. */
import { compareVersions, minorNumber, type Release } from '#releases';
import { CommandError } from './command-error.ts';
import type { FailedCheck } from './preflight.ts';

/** A kubelet may be this many minor versions older than the API server. */
const KUBELET_SKEW_MAX = 3;

/** Throws CommandError, prefixed with `context`, if `version` is more than one minor version older than kubeadm. */
export function requireSupportedVersion(kubeadm: Release, version: string, context = ''): void {
  const oldest = `1.${minorNumber(kubeadm.version) - 1}.0`;
  if (compareVersions(version, oldest) >= 0) return;
  throw new CommandError(
    `${context}this version of kubeadm only supports deploying clusters with the control plane version >= ${oldest}. Current version: ${version}`,
  );
}

/** Returns the failed checks for a new control plane node of this version. Only `init` passes the kubelet's version. */
export function checkVersions(kubeadm: Release, version: string, kubelet?: string): FailedCheck[] {
  const failed: FailedCheck[] = [];
  if (minorNumber(version) > minorNumber(kubeadm.version))
    failed.push({
      check: 'KubernetesVersion',
      text: `Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm. Kubernetes version: ${version.slice(1)}. Kubeadm version: ${kubeadm.minor}.x`,
      isWarning: true,
    });
  if (kubelet && minorNumber(kubelet) > minorNumber(version))
    failed.push({
      check: 'KubeletVersion',
      text: `the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster. Kubelet version: "${kubelet.slice(1)}" Control plane version: "${version.slice(1)}"`,
    });
  return failed;
}

interface Upgrade {
  readonly kubeadm: Release;
  readonly current: string;
  readonly target: string;
  readonly kubelets: readonly string[];
  readonly allowsUnstable: boolean;
}

/** Returns what is wrong with an upgrade. `--force` overrides only the skippable problems. */
export function upgradeProblems({ kubeadm, current, target, kubelets, allowsUnstable }: Upgrade): { fatal: string[]; skippable: string[] } {
  const [own, from, to] = [minorNumber(kubeadm.version), minorNumber(current), minorNumber(target)];
  const subject = `Specified version to upgrade to "${target}"`;
  const tooOld = [...new Set(kubelets)].filter((version) => version !== '' && to - minorNumber(version) > KUBELET_SKEW_MAX);
  const fatal = [
    to < own - 1 &&
      `${subject} is equal to or lower than the minimum supported version "${current}". Please specify a higher version to upgrade to`,
    to > from + 1 && `${subject} is too high; kubeadm can upgrade only 1 minor version at a time`,
    to < from - 1 && `Specified version to downgrade to "${target}" is too low; kubeadm can downgrade only 1 minor version at a time`,
    to > own &&
      `${subject} is at least one minor release higher than the kubeadm minor release (${to} > ${own}). Such an upgrade is not supported`,
  ];
  const skippable = [
    compareVersions(target, kubeadm.version) > 0 &&
      `${subject} is higher than the kubeadm version "${kubeadm.version}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    to < own && `Kubeadm version ${kubeadm.version} can only be used to upgrade to Kubernetes version ${kubeadm.minor}`,
    compareVersions(target, current) < 0 && `${subject} is lower than the cluster's version "${current}"; the lab does not go back`,
    target.includes('-') &&
      !allowsUnstable &&
      `${subject} is an unstable version and such upgrades weren't allowed via setting the --allow-*-upgrades flags`,
    tooOld.length > 0 && `There are kubelets in this cluster that are too old that have these versions [${tooOld.join(' ')}]`,
  ];
  return { fatal: fatal.filter((text) => text !== false), skippable: skippable.filter((text) => text !== false) };
}

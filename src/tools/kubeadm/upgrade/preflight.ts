/**
 * The checks that run before an upgrade changes anything. Unlike the real kubeadm, the lab doesn't run a Job to test that pods can start.
 */
import type { Node } from '#api';
import { resources } from '#client';
import { releaseOf } from '#releases';
import { isControlPlaneNode, isNodeReady } from '#rules';
import { CommandError } from '../command-error.ts';
import { ignoredChecksOf, reportChecks, type FailedCheck } from '../preflight.ts';
import { MANIFESTS_DIRECTORY } from '../static-pods.ts';
import { upgradeProblems } from '../version-skew.ts';
import { CONTROL_PLANE_COMPONENTS, type ComponentVersion } from './cluster-state.ts';
import type { UpgradeRun } from './run.ts';

/** Returns the kubelets' versions. Rejects with CommandError if a control plane node isn't ready, or this one lacks a manifest. */
export async function checkNodes({ process, flags, settings, client, isControlPlane }: UpgradeRun): Promise<ComponentVersion[]> {
  await process.stdout.write('[upgrade] Running cluster health checks\n');
  const nodes = (await client().list(resources.nodes)).items as Node[];
  const down = nodes.filter((node) => isControlPlaneNode(node) && !isNodeReady(node));
  const failed: FailedCheck[] = [];
  const names = down.map(({ metadata }) => metadata.name).join(' ');
  if (names) failed.push({ check: 'ControlPlaneNodesReady', text: `there are NotReady control-planes in the cluster: [${names}]` });
  const missing = CONTROL_PLANE_COMPONENTS.map((name) => `${MANIFESTS_DIRECTORY}/${name}.yaml`).filter((path) => !process.files.stat(path));
  if (missing.length > 0 && isControlPlane)
    failed.push({ check: 'StaticPodManifest', text: `manifest files not found: [${missing.join(' ')}]` });
  await reportChecks(process, failed, ignoredChecksOf(flags, settings.ignorePreflightErrors));
  return nodes.map(({ metadata, status }) => ({
    component: 'kubelet',
    node: metadata.name,
    version: status?.nodeInfo?.kubeletVersion ?? '',
  }));
}

const listed = (problems: readonly string[]): string => problems.map((problem) => `\t- ${problem}\n`).join('');

/** Rejects with CommandError if the version skew policy forbids the upgrade. */
export async function enforcePolicy(
  { process, flags, settings }: UpgradeRun,
  current: string,
  target: string,
  kubelets: readonly ComponentVersion[],
): Promise<void> {
  const kubeadm = releaseOf(process);
  await process.stdout.write(
    `[upgrade/preflight] You have chosen to upgrade the cluster version to "${target}"\n[upgrade/versions] Cluster version: ${current}\n[upgrade/versions] kubeadm version: ${kubeadm.version}\n`,
  );
  const allowsUnstable =
    flags.on('allow-experimental-upgrades', settings.allowExperimentalUpgrades) ||
    (target.includes('-rc') && flags.on('allow-release-candidate-upgrades', settings.allowRCUpgrades));
  const { fatal, skippable } = upgradeProblems({
    kubeadm,
    current,
    target,
    kubelets: kubelets.map(({ version }) => version),
    allowsUnstable,
  });
  if (fatal.length > 0)
    throw new CommandError(
      `the version argument is invalid due to these fatal errors:\n\n${listed(fatal)}\nPlease fix the misalignments highlighted above and try upgrading again`,
    );
  if (skippable.length === 0) return;
  if (!flags.on('force', settings.forceUpgrade))
    throw new CommandError(
      `the version argument is invalid due to these errors:\n\n${listed(skippable)}\nCan be bypassed if you pass the --force flag`,
    );
  await process.stdout.write(
    `[upgrade/preflight] Found ${skippable.length} potential version compatibility errors but skipping since the --force flag is set: \n\n${listed(skippable)}`,
  );
}

/** `kubeadm upgrade` takes a cluster to a later patch or to the next minor version. */
import { releaseOf } from '#releases';
import { CommandError } from '../command-error.ts';
import { OUTPUT_FLAGS } from '../flags.ts';
import { applyPhases, nodePhases } from '../upgrade/phases.ts';
import { plan } from '../upgrade/plan.ts';
import { planUpgrade, type UpgradeRun } from '../upgrade/run.ts';
import { manifestsDiff, newManifests } from '../upgrade/static-pods.ts';
import { workflowCommands } from '../workflow.ts';
import type { Invocation, KubeadmCommand } from './command.ts';

const FLAGS = 'config etcd-upgrade ignore-preflight-errors kubeconfig';
const VERSION_FLAGS = 'allow-experimental-upgrades allow-release-candidate-upgrades print-config';
const CHANGE_FLAGS = 'certificate-renewal dry-run patches';

/** Plans `upgrade apply`. The version argument is required only for the whole command: a single phase defaults to the cluster's version. */
function planApply(invocation: Invocation, isWhole: boolean): UpgradeRun {
  const run = planUpgrade(invocation, 'apply');
  if (isWhole && run.version === undefined) throw new CommandError('missing one or more required arguments. Required arguments: [version]');
  if (!run.isControlPlane) throw new CommandError('this command must be run on a control-plane node');
  return run;
}

async function diff(invocation: Invocation): Promise<string> {
  const run = planUpgrade(invocation, 'diff');
  const cluster = { ...(await run.currentCluster()), kubernetesVersion: run.version ?? releaseOf(run.process).version };
  return manifestsDiff(
    run.process,
    newManifests(run.process.files, cluster, run.node),
    Math.max(0, run.flags.number('context-lines', run.settings.contextLines)),
  );
}

export const upgradeCommands: readonly KubeadmCommand[] = [
  ...workflowCommands<UpgradeRun>({
    name: 'upgrade apply',
    about: "Upgrade the first control plane node and the cluster's configuration",
    usage: '[version]',
    flags: `${FLAGS} ${VERSION_FLAGS} ${CHANGE_FLAGS} force yes`,
    phases: applyPhases.map((phase) => ({
      ...phase,
      usage: '[version]',
      parts: phase.parts?.map((part) => ({ ...part, usage: '[version]' })),
    })),
    plan: planApply,
    closing: ({ changes, version }) =>
      changes.isDryRun
        ? '[dryrun] Finished dryrunning successfully!\n'
        : `\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${version!}".\n\n[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.\n`,
  }),
  {
    name: 'upgrade diff',
    about: 'Show how an upgrade would change the static Pod manifests',
    usage: '[version]',
    flags: 'config context-lines kubeconfig',
    run: diff,
  },
  ...workflowCommands<UpgradeRun>({
    name: 'upgrade node',
    about: 'Upgrade any other node, after upgrade apply',
    flags: `${FLAGS} ${CHANGE_FLAGS}`,
    phases: nodePhases,
    plan: (invocation) => planUpgrade(invocation, 'node'),
  }),
  {
    name: 'upgrade plan',
    about: 'Show the current versions and the upgrade that is possible',
    usage: '[version]',
    flags: `${FLAGS} ${VERSION_FLAGS} ${OUTPUT_FLAGS}`,
    ineffective: ['allow-experimental-upgrades', 'allow-release-candidate-upgrades'],
    run: plan,
  },
];

/** `kubeadm join` adds this machine to a cluster as a worker node or, with --control-plane, as a control plane node. */
import { releaseOf } from '#releases';
import { clientAt } from '../api-access.ts';
import { markWorker } from '../node-marks.ts';
import type { GeneratedFile } from '../configuration.ts';
import {
  checkEtcd,
  controlPlaneFiles,
  controlPlaneJoin,
  controlPlanePrepare,
  etcdJoin,
  waitControlPlane,
} from '../join/control-plane-phases.ts';
import { checkSharedCertificates, checkStableEndpoint } from '../join/control-plane.ts';
import { awaitBootstrap, BOOTSTRAP_CONF, checkNodeName, credentialFiles, KUBELET_CONF, startKubelet } from '../join/kubelet-start.ts';
import { DISCOVERY_FLAGS, ENDPOINT_USAGE, planJoin, type JoinPhase, type JoinRun } from '../join/plan.ts';
import { kubeletFiles } from '../kubelet-start.ts';
import { PKI_DIRECTORY } from '../pki.ts';
import { checkControlPlane, checkExternalEtcd, checkImages, checkNode, checkFilesAbsent, reportChecks } from '../preflight.ts';
import { MANIFESTS_DIRECTORY } from '../static-pods.ts';
import { FETCH_FAILURE } from '../upgrade/cluster-state.ts';
import { checkVersions, requireSupportedVersion } from '../version-skew.ts';
import { workflowCommands } from '../workflow.ts';

const CA_FILE = `${PKI_DIRECTORY}/ca.crt`;
const NODE_FLAGS = `${DISCOVERY_FLAGS} config cri-socket dry-run node-name`;
const PREFLIGHT_FLAGS = `${NODE_FLAGS} apiserver-advertise-address apiserver-bind-port certificate-key control-plane ignore-preflight-errors`;

const preflight: JoinPhase = {
  name: 'preflight',
  about: 'Check that this machine can join, and find the cluster',
  usage: ENDPOINT_USAGE,
  flags: PREFLIGHT_FLAGS,
  async run(run) {
    const { process, isControlPlane } = run;
    const { stdout } = process;
    await stdout.write('[preflight] Running pre-flight checks\n');
    const existingFiles = checkFilesAbsent(process, [KUBELET_CONF, BOOTSTRAP_CONF, ...(isControlPlane ? [] : [CA_FILE])]);
    await reportChecks(process, [...existingFiles, ...(await checkNode(process, run.units, run.node))], run.ignoredChecks);
    const cluster = await run.cluster();
    run.packages.onDiscovery?.(cluster.kubernetesVersion);
    requireSupportedVersion(releaseOf(process), cluster.kubernetesVersion, `${FETCH_FAILURE}: `);
    if (!isControlPlane) return;
    checkStableEndpoint(cluster);
    if (run.certificateKey === undefined) checkSharedCertificates(process, cluster);
    await stdout.write('[preflight] Running pre-flight checks before initializing the new control plane instance\n');
    await reportChecks(
      process,
      [
        ...checkVersions(releaseOf(process), cluster.kubernetesVersion),
        ...checkControlPlane(process, cluster, run.node),
        // With --certificate-key, don't check an external etcd, because its client certificate is only downloaded in the next phase.
        ...(run.certificateKey === undefined ? await checkExternalEtcd(process, cluster) : []),
      ],
      run.ignoredChecks,
    );
    await checkImages(run, cluster, run.node);
  },
};

/**
 * Returns the kubelet's credential files. A control plane node has the CA's key and signs the certificate itself, while a worker's kubelet
 * requests one from the cluster.
 */
async function kubeletCredentialsOf(run: JoinRun): Promise<GeneratedFile[]> {
  const { process, node } = run;
  if (run.isControlPlane)
    return (await controlPlaneFiles(run)).filter(({ path }) => path === KUBELET_CONF || path.startsWith('/var/lib/kubelet/pki/'));
  const discovered = await run.discovered();
  if (!run.ignoredChecks.includes('all')) await checkNodeName(process, discovered, run.target(), node.name);
  return [{ path: CA_FILE, content: discovered.caPem, mode: 0o644 }, ...credentialFiles(process, discovered, run.target(), node)];
}

const kubeletStart: JoinPhase = {
  name: 'kubelet-start',
  about: 'Give the kubelet its configuration and credentials, and start it',
  usage: ENDPOINT_USAGE,
  flags: `${NODE_FLAGS} patches`,
  async run(run) {
    const { process, units, changes, node } = run;
    // Set no taints for a control plane node here, because the mark-control-plane phase adds them.
    const taints = run.isControlPlane ? [] : node.taints;
    await changes.write([
      ...(await kubeletCredentialsOf(run)),
      ...(await run.patches.applyToFiles(kubeletFiles(await run.cluster(), node, process.hostname, releaseOf(process), taints))),
    ]);
    await changes.perform('start the kubelet', () => startKubelet(process, units));
  },
};

async function awaitJoinedKubelet({ process, waiter, node, isControlPlane }: JoinRun): Promise<void> {
  await awaitBootstrap(waiter);
  // Only a release that annotates the Node waits until it exists. On a control plane node, the mark-control-plane phase does both.
  if (isControlPlane || releaseOf(process).has('kubeadmInstanceConfig')) return;
  const client = clientAt(process, KUBELET_CONF);
  await waiter.until({ limit: 'kubernetesAPICall', failure: 'error writing CRISocket for this node' }, () =>
    markWorker(client, node.name, releaseOf(process)),
  );
}

const waitBootstrap: JoinPhase = {
  name: 'kubelet-wait-bootstrap',
  about: 'Wait until the kubelet is healthy and has its certificate',
  flags: 'config cri-socket dry-run',
  shownSince: 'kubeadmWaitBootstrapPhase',
  run: (run) => run.changes.perform('wait for the kubelet to bootstrap', () => awaitJoinedKubelet(run)),
};

const WORKER_JOINED = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`;

function closing({ process, changes, isControlPlane }: JoinRun): string {
  if (changes.isDryRun) return '[dryrun] Finished dry-running successfully\n';
  if (!isControlPlane) return WORKER_JOINED;
  const hasEtcd = process.files.stat(`${MANIFESTS_DIRECTORY}/etcd.yaml`) !== undefined;
  return `
This node has joined the cluster and a new control plane instance was created:

* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
${hasEtcd ? '* A new etcd member was added to the local/stacked etcd cluster.\n' : ''}
To start administering your cluster from this node, you need to run the following as a regular user:

\tmkdir -p $HOME/.kube
\tsudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
\tsudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.

`;
}

export const joinCommands = workflowCommands<JoinRun>({
  name: 'join',
  about: 'Add this machine to a cluster as a worker or control plane node',
  usage: ENDPOINT_USAGE,
  flags: `${PREFLIGHT_FLAGS} patches`,
  phases: [preflight, controlPlanePrepare, checkEtcd, kubeletStart, etcdJoin, waitBootstrap, controlPlaneJoin, waitControlPlane],
  plan: planJoin,
  closing,
});

/** The phases of `kubeadm join` that do something only with --control-plane. */
import { releaseOf } from '#releases';
import { ADMIN_CONF, clientAt } from '../api-access.ts';
import { CERTIFICATES, generatedText } from '../certificate-list.ts';
import { downloadCertificates } from '../certificates-secret.ts';
import { localEndpoint, type GeneratedFile } from '../configuration.ts';
import { awaitControlPlane } from '../health-checks.ts';
import { markAsControlPlane } from '../init/cluster-phases.ts';
import { PKI_DIRECTORY, readOrCreateClusterPki } from '../pki.ts';
import { provisionControlPlane } from '../provision.ts';
import { MANIFESTS_DIRECTORY } from '../static-pods.ts';
import { newManifests } from '../upgrade/static-pods.ts';
import { checkSharedCertificates, joinEtcd } from './control-plane.ts';
import { bootstrapClient } from './discovery.ts';
import { awaitEtcdEndpoints, etcdMembers } from './etcd-members.ts';
import { DISCOVERY_FLAGS, ENDPOINT_USAGE, type JoinPhase, type JoinRun } from './plan.ts';

const FLAGS = 'config control-plane dry-run';

const ifControlPlane =
  (act: (run: JoinRun) => Promise<void>) =>
  (run: JoinRun): Promise<void> | undefined =>
    run.isControlPlane ? act(run) : undefined;

/** Returns this control plane node's files, signed by the shared CAs. A dry run hasn't downloaded the CAs, so it doesn't require them. */
export async function controlPlaneFiles(run: JoinRun): Promise<GeneratedFile[]> {
  const { process, changes, node } = run;
  const { files, crypto, clock } = process;
  const cluster = await run.cluster();
  const [isStacked, nowMs] = [cluster.etcd.kind === 'local', clock.wallMs()];
  if (!changes.isDryRun) checkSharedCertificates(process, cluster);
  const input = { crypto, nowMs, pki: readOrCreateClusterPki(files, crypto, nowMs, cluster), cluster, node };
  await input.pki.prepare?.(process, 'ca');
  if (isStacked) return provisionControlPlane(input, { members: [], isJoining: true });
  // Leave out the etcd files, because an external etcd's certificates are issued by its own CA.
  return provisionControlPlane(input, undefined).filter(({ path }) => !path.includes('etcd'));
}

async function downloadCerts(run: JoinRun): Promise<void> {
  const { process, changes, certificateKey } = run;
  if (certificateKey === undefined) return;
  const discovered = await run.discovered();
  const client = bootstrapClient(process, discovered, run.target());
  await process.stdout.write(`[download-certs] Downloading the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace\n`);
  await changes.perform(`save the certificates to "${PKI_DIRECTORY}"`, async () => {
    await downloadCertificates(process, client, discovered.cluster, certificateKey);
    await process.stdout.write(`[download-certs] Saving the certificates to the folder: "${PKI_DIRECTORY}"\n`);
  });
  client.close();
}

async function makeCertificates(run: JoinRun): Promise<void> {
  const { files, stdout } = run.process;
  await stdout.write(`[certs] Using certificateDir folder "${PKI_DIRECTORY}"\n`);
  const cluster = await run.cluster();
  const missing = (await controlPlaneFiles(run)).filter(({ path }) => path.startsWith(PKI_DIRECTORY) && !files.stat(path));
  await run.changes.write(missing);
  for (const [, path, authority] of CERTIFICATES) {
    if (authority === undefined || (authority === 'etcd/ca' && cluster.etcd.kind === 'external')) continue;
    const isNew = missing.some((file) => file.path === `${PKI_DIRECTORY}/${path}.crt`);
    await stdout.write(isNew ? generatedText(cluster, run.node, path) : `[certs] Using the existing "${path}" certificate and key\n`);
  }
  await stdout.write(`[certs] Valid certificates and keys now exist in "${PKI_DIRECTORY}"\n[certs] Using the existing "sa" key\n`);
}

async function makeKubeconfigs(run: JoinRun): Promise<void> {
  const { files, stdout } = run.process;
  await stdout.write('[kubeconfig] Generating kubeconfig files\n[kubeconfig] Using kubeconfig folder "/etc/kubernetes"\n');
  const generated = await controlPlaneFiles(run);
  for (const name of ['admin.conf', 'controller-manager.conf', 'scheduler.conf']) {
    const path = `/etc/kubernetes/${name}`;
    const isPresent = files.stat(path) !== undefined;
    await stdout.write(
      isPresent ? `[kubeconfig] Using existing kubeconfig file: "${path}"\n` : `[kubeconfig] Writing "${name}" kubeconfig file\n`,
    );
    if (!isPresent) await run.changes.write(generated.filter((file) => file.path === path));
  }
}

async function makeManifests(run: JoinRun): Promise<void> {
  const manifests = newManifests(run.process.files, await run.cluster(), run.node);
  const lines = manifests.map(({ name }) => `[control-plane] Creating static Pod manifest for "${name}"\n`);
  await run.process.stdout.write(`[control-plane] Using manifest folder "${MANIFESTS_DIRECTORY}"\n${lines.join('')}`);
  await run.changes.write(await run.patches.applyToFiles(manifests));
}

export const controlPlanePrepare: JoinPhase = {
  name: 'control-plane-prepare',
  about: 'Write the files that a control plane node needs',
  parts: [
    {
      name: 'download-certs',
      about: 'Fetch and decrypt the shared certificates in the kubeadm-certs Secret',
      usage: ENDPOINT_USAGE,
      flags: `${FLAGS} ${DISCOVERY_FLAGS} certificate-key`,
      run: ifControlPlane(downloadCerts),
    },
    {
      name: 'certs',
      about: "Sign this node's own certificates with the shared CAs",
      usage: ENDPOINT_USAGE,
      flags: `${FLAGS} ${DISCOVERY_FLAGS} apiserver-advertise-address node-name`,
      run: ifControlPlane(makeCertificates),
    },
    {
      name: 'kubeconfig',
      about: 'Write the kubeconfig files of the administrator and the components',
      usage: ENDPOINT_USAGE,
      flags: `${FLAGS} ${DISCOVERY_FLAGS} certificate-key`,
      run: ifControlPlane(makeKubeconfigs),
    },
    {
      name: 'control-plane',
      about: 'Write the static Pod manifests of the control plane',
      flags: `${FLAGS} apiserver-advertise-address apiserver-bind-port patches`,
      run: ifControlPlane(makeManifests),
    },
  ],
};

/** Waits for etcd's endpoints. They're read from etcd's mirror pods, which a cluster that has just started may not have yet. */
async function endpointsOf({ process, waiter }: JoinRun): Promise<string[]> {
  const client = clientAt(process, ADMIN_CONF);
  try {
    return await awaitEtcdEndpoints(waiter, client);
  } finally {
    client.close();
  }
}

export const checkEtcd: JoinPhase = {
  name: 'check-etcd',
  about: "Check that a majority of etcd's members is healthy",
  isHidden: true,
  run: ifControlPlane(async (run) => {
    const { process, changes, node } = run;
    if ((await run.cluster()).etcd.kind !== 'local') return process.stdout.write('[check-etcd] Skipping etcd check in external mode\n');
    return changes.perform('check that the etcd cluster is healthy', async () => {
      await process.stdout.write('[check-etcd] Checking that the etcd cluster is healthy\n');
      const endpoints = await endpointsOf(run);
      // When resuming an interrupted join, don't check this node's own etcd member. It might be down until the next phase starts the
      // kubelet.
      const isResumed = process.files.stat(`${MANIFESTS_DIRECTORY}/etcd.yaml`) !== undefined;
      const members = etcdMembers(run.waiter, endpoints);
      await members.checkHealth(await members.voterEndpoints(isResumed ? node.name : undefined), run.packages.needsEveryMember);
    });
  }),
};

async function addEtcdMember(run: JoinRun): Promise<void> {
  const { process, changes, node } = run;
  const cluster = await run.cluster();
  if (cluster.etcd.kind !== 'local')
    return process.stdout.write('[control-plane-join] Using external etcd - no local stacked instance added\n');
  return changes.perform('add a member to the etcd cluster and write its static Pod manifest', async () => {
    await joinEtcd(process, cluster, node, await endpointsOf(run), run.waiter, run.patches);
  });
}

export const etcdJoin: JoinPhase = {
  name: 'etcd-join',
  about: 'Add this node to etcd as a learner, and then promote it',
  flags: `${FLAGS} apiserver-advertise-address node-name patches`,
  since: 'kubeadmEtcdJoinPhase',
  run: ifControlPlane(addEtcdMember),
};

export const controlPlaneJoin: JoinPhase = {
  name: 'control-plane-join',
  about: 'Make this node part of the control plane',
  parts: [
    {
      ...etcdJoin,
      name: 'etcd',
      since: undefined,
      until: 'kubeadmWaitBootstrapPhase',
      // Skip this in a full join if the release has the etcd-join phase, which has already added the member.
      run: (run) => (run.isWhole && releaseOf(run.process).has('kubeadmEtcdJoinPhase') ? undefined : etcdJoin.run!(run)),
    },
    {
      name: 'mark-control-plane',
      about: "Give this node the control plane's labels and taint",
      flags: `${FLAGS} node-name`,
      run: ifControlPlane((run) => markAsControlPlane(run, () => clientAt(run.process, ADMIN_CONF))),
    },
  ],
};

export const waitControlPlane: JoinPhase = {
  name: 'wait-control-plane',
  about: 'Wait until the static pods are healthy',
  run: ifControlPlane(({ process, changes, node, waiter }) =>
    changes.perform('wait for the control plane', () =>
      awaitControlPlane(waiter, node, clientAt(process, ADMIN_CONF, `https://${localEndpoint(node)}`)),
    ),
  ),
};

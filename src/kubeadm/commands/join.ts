/** `kubeadm join`: makes this machine a worker, or with --control-plane a further control plane, of a cluster that it finds by a token. */
import type { Flags, Process } from '#host';
import { clientAt } from '../api-access.ts';
import { markWorker, writeFiles } from '../apply.ts';
import { downloadCertificates } from '../certificates-secret.ts';
import { CommandError, preflightError } from '../command-error.ts';
import type { GeneratedFile, NodeConfiguration } from '../configuration.ts';
import { wouldWrite } from '../dry-run.ts';
import { checkSharedCertificates, joinControlPlane } from '../join/control-plane.ts';
import { bootstrapClient, discover, type Discovered, type JoinTarget } from '../join/discovery.ts';
import { awaitBootstrap, checkNodeName, credentialFiles, KUBELET_CONF, startKubelet } from '../join/kubelet-start.ts';
import { until } from '../join/patience.ts';
import { kubeletFiles } from '../kubelet-start.ts';
import { PKI_DIRECTORY } from '../pki.ts';
import { MANIFESTS_DIRECTORY } from '../static-pods.ts';
import type { Invocation, KubeadmCommand } from './command.ts';

const CA_FILE = `${PKI_DIRECTORY}/ca.crt`;

function preflight({ files }: Process, isControlPlane: boolean): void {
  const failed: [string, string][] = [];
  if (files.stat(MANIFESTS_DIRECTORY) && files.list(MANIFESTS_DIRECTORY).length > 0)
    failed.push(['DirAvailable--etc-kubernetes-manifests', `${MANIFESTS_DIRECTORY} is not empty`]);
  if (files.stat(KUBELET_CONF)) failed.push(['FileAvailable--etc-kubernetes-kubelet.conf', `${KUBELET_CONF} already exists`]);
  if (!isControlPlane && files.stat(CA_FILE)) failed.push(['FileAvailable--etc-kubernetes-pki-ca.crt', `${CA_FILE} already exists`]);
  if (failed.length > 0) throw preflightError(...failed);
}

function targetOf(flags: Flags): JoinTarget {
  const endpoint = flags.args[1];
  if (flags.get('discovery-file') !== undefined)
    throw new CommandError('--discovery-file is not simulated: join with --token and --discovery-token-ca-cert-hash');
  const token = flags.get('token') ?? flags.get('discovery-token') ?? '';
  if (endpoint === undefined || !/^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(token))
    throw new CommandError('discovery.bootstrapToken.token: Invalid value: "": the bootstrap token is invalid');
  const caHashes = flags.list('discovery-token-ca-cert-hash');
  if (caHashes.length === 0 && !flags.boolean('discovery-token-unsafe-skip-ca-verification', false))
    throw new CommandError(
      'discovery.bootstrapToken: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    );
  return { endpoint, token, caHashes };
}

/** Control planes share certificates: they are here already, or another one has stored them under the key. */
async function provideSharedCertificates(
  process: Process,
  certificateKey: string | undefined,
  discovered: Discovered,
  target: JoinTarget,
  isDryRun: boolean,
): Promise<void> {
  if (certificateKey === undefined) checkSharedCertificates(process);
  await process.stdout.write('[preflight] Running pre-flight checks before initializing the new control plane instance\n');
  if (certificateKey === undefined) return;
  await process.stdout.write(`[download-certs] Downloading the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace\n`);
  if (isDryRun) return;
  const client = bootstrapClient(process, discovered, target);
  await until(process, 'control-plane-prepare/download-certs', () => downloadCertificates(process, client, certificateKey));
  client.close();
  await process.stdout.write(`[download-certs] Saving the certificates to the folder: "${PKI_DIRECTORY}"\n`);
}

const JOINED = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`;

async function run({ process, flags, units, isDryRun }: Invocation): Promise<string> {
  const { files, stdout } = process;
  const target = targetOf(flags);
  const isControlPlane = flags.boolean('control-plane', false);
  const node: NodeConfiguration = {
    name: flags.get('node-name') ?? process.hostname,
    address: flags.get('apiserver-advertise-address') ?? process.network.addresses[0] ?? '127.0.0.1',
  };
  await stdout.write('[preflight] Running pre-flight checks\n');
  const isChecked = !flags.list('ignore-preflight-errors').includes('all');
  if (isChecked) preflight(process, isControlPlane);
  await stdout.write(
    '[preflight] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n[preflight] Use \'kubeadm init phase upload-config --config your-config-file\' to re-upload it.\n',
  );
  const discovered = await until(process, 'preflight', () => discover(process, target));
  if (isControlPlane) await provideSharedCertificates(process, flags.get('certificate-key'), discovered, target, isDryRun);
  if (isControlPlane && !isDryRun) {
    await joinControlPlane(process, units, discovered.cluster, node);
    return '';
  }
  if (isChecked) await checkNodeName(process, discovered, target, node.name);
  const generated: GeneratedFile[] = [
    { path: CA_FILE, content: discovered.caPem, mode: 0o644 },
    ...credentialFiles(process, discovered, target, node),
    ...kubeletFiles(discovered.cluster, node),
  ];
  if (isDryRun)
    return `${wouldWrite(generated)}[dryrun] Would start the kubelet\n${isControlPlane ? '[dryrun] Would join etcd and write the manifests of a control plane\n' : ''}[dryrun] Finished dry-running successfully\n`;
  writeFiles(files, generated);
  await files.sync();
  await startKubelet(process, units);
  await awaitBootstrap(process);
  const client = clientAt(process, KUBELET_CONF);
  await until(process, 'kubelet-start', () => markWorker(client, node.name));
  return JOINED;
}

export const join: KubeadmCommand = {
  name: 'join',
  about: 'Run this on any machine you wish to join an existing cluster',
  values: [
    'apiserver-advertise-address',
    'apiserver-bind-port',
    'certificate-key',
    'discovery-file',
    'discovery-token',
    'discovery-token-ca-cert-hash',
    'node-name',
    'patches',
    'skip-phases',
    'tls-bootstrap-token',
    'token',
  ],
  switches: ['control-plane', 'discovery-token-unsafe-skip-ca-verification'],
  run,
};

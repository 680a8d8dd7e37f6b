/** `kubeadm certs generate-csr` writes a key and a signing request for each certificate and kubeconfig, for an external CA to sign. */
import type { CertificateRequestTemplate, Process } from '#host';
import { resolvePath } from '#shell';
import { encodeBase64 } from '#stdlib';
import { writeFiles } from '../write-files.ts';
import { CommandError } from '../command-error.ts';
import { clusterServer } from '../configuration.ts';
import { configuredCluster } from '../init/plan.ts';
import { controlPlaneAccounts, kubeconfigOf } from '../kubeconfigs.ts';
import { apiServerRequests, etcdRequests, PKI_DIRECTORY, prepareKey } from '../pki.ts';
import type { Invocation, KubeadmCommand } from './command.ts';
import type { ClusterConfiguration } from '../configuration.ts';

function requireAbsent({ files, cwd }: Process, path: string, what: string): void {
  if (files.stat(resolvePath(cwd, path))) throw new CommandError(`file already exists: ${what}`);
}

const writePrivate = ({ files, cwd }: Process, path: string, content: string): void =>
  writeFiles(files, [{ path: resolvePath(cwd, path), content, mode: 0o600 }]);

/** Generates a key, writes a signing request for it to `${stem}.csr`, and returns the key as PEM. */
async function writeRequest(
  process: Process,
  cluster: ClusterConfiguration,
  stem: string,
  template: CertificateRequestTemplate,
): Promise<string> {
  const { crypto } = process;
  const key = (await prepareKey(process, cluster)).generateKey();
  writePrivate(process, `${stem}.csr`, crypto.certificateRequestToPem(template, key));
  return crypto.keyToPem(key);
}

async function run({ process, flags }: Invocation): Promise<string> {
  const { stdout, files } = process;
  const { cluster, node } = configuredCluster(process, flags);
  const certificates = flags.text('cert-dir') || PKI_DIRECTORY;
  await stdout.write(`generating keys and CSRs in ${certificates}\n`);
  for (const [name, , { commonName, organizations = [], ...names }] of [
    ...apiServerRequests(cluster, node),
    ...etcdRequests(cluster, node),
  ]) {
    const stem = `${certificates}/${name}`;
    for (const ending of ['key', 'csr']) requireAbsent(process, `${stem}.${ending}`, `key or CSR ${stem}`);
    writePrivate(process, `${stem}.key`, await writeRequest(process, cluster, stem, { subject: { commonName, organizations }, ...names }));
    await stdout.write(`  ${name}\n`);
  }
  const kubeconfigs = flags.text('kubeconfig-dir') || '/etc/kubernetes';
  await stdout.write(`generating keys and CSRs in ${kubeconfigs}\n`);
  const kubelet = {
    file: 'kubelet.conf',
    user: `system:node:${node.name}`,
    organizations: ['system:nodes'],
    server: clusterServer(cluster, node),
  };
  for (const { file, user, organizations, server } of [...controlPlaneAccounts(cluster, node), kubelet]) {
    const path = `${kubeconfigs}/${file}`;
    requireAbsent(process, path, `kube config: ${path}`);
    requireAbsent(process, `${path}.csr`, `csr: ${path}`);
    const key = await writeRequest(process, cluster, path, { subject: { commonName: user, organizations } });
    writePrivate(process, path, kubeconfigOf(cluster.clusterName, { server }, user, { 'client-key-data': encodeBase64(key) }));
    await stdout.write(`  ${file}\n`);
  }
  await files.sync();
  return '';
}

export const generateCsr: KubeadmCommand = {
  name: 'certs generate-csr',
  about: 'Create keys and signing requests for an external CA',
  flags: 'cert-dir config kubeconfig-dir',
  variable: ['cert-dir', 'kubeconfig-dir'],
  run,
};

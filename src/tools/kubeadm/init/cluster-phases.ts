/**
 * The phases of `kubeadm init` that change the cluster through its API: they upload the configuration and certificates, label and taint the
 * node, and create tokens and add-ons.
 */
import type { RestClient } from '#client';
import type { Certificate } from '#host';
import { releaseOf } from '#releases';
import { taintText } from '#rules';
import { writeYaml } from '#stdlib/yaml';
import { coreDnsObjects } from '../addons/coredns.ts';
import { kubeProxyObjects } from '../addons/kube-proxy.ts';
import type { ApiObject } from '../api-objects.ts';
import { addControlPlaneMarks, controlPlaneTaints } from '../node-marks.ts';
import { bootstrapTokenObjects, bootstrapTokenSecret, uploadConfigObjects } from '../bootstrap-objects.ts';
import { uploadCertificates } from '../certificates-secret.ts';
import { clusterRelease, clusterServer } from '../configuration.ts';
import { PKI_DIRECTORY, readCa } from '../pki.ts';
import { newToken } from '../tokens.ts';
import type { InitPhase, InitRun } from './plan.ts';

/** Whether an object belongs to the kubelet's configuration, not to kubeadm's. */
export const isKubeletConfigObject = ({ metadata }: { readonly metadata: { readonly name: string } }): boolean =>
  metadata.name.includes('kubelet-config');

export const uploadConfig: InitPhase = {
  name: 'upload-config',
  about: 'Store the configuration in the cluster, for later joins and upgrades',
  parts: [
    {
      name: 'kubeadm',
      about: 'Store the ClusterConfiguration in the kubeadm-config ConfigMap',
      flags: 'config cri-socket dry-run kubeconfig',
      async run(run) {
        await run.process.stdout.write(
          '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n',
        );
        await run.changes.apply(
          run.client,
          uploadConfigObjects(run.cluster).filter((object) => !isKubeletConfigObject(object)),
        );
      },
    },
    {
      name: 'kubelet',
      about: "Store the kubelet's configuration in the kubelet-config ConfigMap",
      flags: 'config cri-socket dry-run kubeconfig',
      async run(run) {
        await run.process.stdout.write(
          '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster\n',
        );
        await run.changes.apply(run.client, uploadConfigObjects(run.cluster).filter(isKubeletConfigObject));
      },
    },
  ],
};

export const uploadCerts: InitPhase = {
  name: 'upload-certs',
  about: 'Store the shared certificates, encrypted, in the kubeadm-certs Secret',
  flags: 'certificate-key config dry-run kubeconfig skip-certificate-key-print upload-certs',
  async run(run) {
    const { process, flags, certificateKey } = run;
    if (!flags.on('upload-certs')) return process.stdout.write('[upload-certs] Skipping phase. Please see --upload-certs\n');
    await process.stdout.write('[upload-certs] Storing the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace\n');
    await run.changes.perform('upload the certificates', () =>
      uploadCertificates(run.waiter, run.client(), run.cluster, certificateKey, newToken(process)),
    );
    return flags.on('skip-certificate-key-print')
      ? undefined
      : process.stdout.write(`[upload-certs] Using certificate key:\n${certificateKey}\n`);
  },
};

/** The phase mark-control-plane, which init and join share. */
export async function markAsControlPlane(
  { process, changes, node, waiter }: Pick<InitRun, 'process' | 'changes' | 'node' | 'waiter'>,
  client: () => RestClient,
): Promise<void> {
  const [{ name }, taints] = [node, controlPlaneTaints(node)];
  await process.stdout.write(
    `[mark-control-plane] Marking the node ${name} as control-plane by adding the labels: [node-role.kubernetes.io/control-plane node.kubernetes.io/exclude-from-external-load-balancers]\n`,
  );
  if (taints.length > 0)
    await process.stdout.write(
      `[mark-control-plane] Marking the node ${name} as control-plane by adding the taints [${taints.map(taintText).join(' ')}]\n`,
    );
  await changes.perform(`label and taint the node ${name}`, () =>
    waiter.until({ limit: 'kubernetesAPICall' }, () => addControlPlaneMarks(client(), name, releaseOf(process), taints)),
  );
}

/** Returns the cluster's CA certificate. A dry run hasn't written ca.crt, so it takes the certificate from the generated files. */
export async function caOf(run: InitRun): Promise<Certificate> {
  const { files, crypto } = run.process;
  const path = `${PKI_DIRECTORY}/ca.crt`;
  if (!run.changes.isDryRun || files.stat(path)) return readCa(files, crypto);
  return crypto.certificatesFromPem((await run.files()).find((file) => file.path === path)!.content)[0]!;
}

export const markNode: InitPhase = {
  name: 'mark-control-plane',
  about: "Give this node the control plane's labels and taint",
  flags: 'config dry-run node-name',
  run: (run) => markAsControlPlane(run, run.client),
};

export const bootstrapToken: InitPhase = {
  name: 'bootstrap-token',
  about: 'Create the token and the RBAC rules that let other nodes join',
  flags: 'config dry-run kubeconfig skip-token-print',
  async run(run) {
    const { crypto, clock, stdout } = run.process;
    if (!run.flags.on('skip-token-print')) await stdout.write(`[bootstrap-token] Using token: ${run.token}\n`);
    const kubeletAccess = clusterRelease(run.cluster).has('kubeadmBindsKubeletClient')
      ? '[bootstrap-token] Configured RBAC rules to allow the API server kubelet client certificate to access the kubelet API\n'
      : '';
    await stdout.write(
      `[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles\n[bootstrap-token] Configured RBAC rules to allow Node Bootstrap tokens to get nodes\n[bootstrap-token] Configured RBAC rules to allow Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials\n[bootstrap-token] Configured RBAC rules to allow the csrapprover controller automatically approve CSRs from a Node Bootstrap Token\n[bootstrap-token] Configured RBAC rules to allow certificate rotation for all node client certificates in the cluster\n${kubeletAccess}[bootstrap-token] Creating the "cluster-info" ConfigMap in the "kube-public" namespace\n`,
    );
    const ca = { certificate: await caOf(run) };
    await run.changes.apply(run.client, [
      ...bootstrapTokenObjects(crypto, { ca }, run.cluster, run.node, run.token, clock.wallMs(), run.tokenOptions),
      ...run.otherTokens.map((other) =>
        bootstrapTokenSecret(other.token, clock.wallMs(), { ...other, description: other.description ?? '' }),
      ),
    ]);
  },
};

async function installAddon(
  { process: { stdout }, flags, changes, client }: InitRun,
  name: string,
  objects: readonly ApiObject[],
  isDisabled = false,
): Promise<void> {
  if (flags.on('print-manifest')) return stdout.write(objects.map((object) => `---\n${writeYaml(object)}`).join(''));
  if (isDisabled) return undefined;
  await changes.apply(client, objects);
  return stdout.write(`[addons] Applied essential addon: ${name}\n`);
}

const ADDON_FLAGS = 'config dry-run image-repository kubeconfig kubernetes-version';
const COREDNS_FLAGS = 'feature-gates service-cidr service-dns-domain';
const PROXY_FLAGS = 'apiserver-advertise-address apiserver-bind-port control-plane-endpoint pod-network-cidr';

export const addon: InitPhase = {
  name: 'addon',
  about: "Install the cluster's DNS and Service proxy",
  flags: `${ADDON_FLAGS} ${COREDNS_FLAGS} ${PROXY_FLAGS}`,
  parts: [
    {
      name: 'coredns',
      about: 'Install CoreDNS, which resolves the names of Services',
      flags: `${ADDON_FLAGS} ${COREDNS_FLAGS} print-manifest`,
      async run(run) {
        const objects = coreDnsObjects(run.cluster, releaseOf(run.process)).map(async (object) =>
          object.kind === 'Deployment' ? run.patches.applyTo('corednsdeployment', object) : object,
        );
        return installAddon(run, 'CoreDNS', await Promise.all(objects), run.cluster.dns?.disabled);
      },
    },
    {
      name: 'kube-proxy',
      about: 'Install kube-proxy, which routes traffic to Services',
      flags: `${ADDON_FLAGS} ${PROXY_FLAGS} print-manifest`,
      async run(run) {
        const objects = kubeProxyObjects(run.cluster, clusterServer(run.cluster, run.node)).map(async (object) =>
          object.kind === 'DaemonSet' && run.patches.has('kubeproxydaemonset') ? run.patches.applyTo('kubeproxydaemonset', object) : object,
        );
        return installAddon(run, 'kube-proxy', await Promise.all(objects), run.cluster.proxy?.disabled);
      },
    },
  ],
};

/** The phases of `kubeadm init` that change the machine: certificates, kubeconfigs, manifests and the kubelet. */
import { releaseOf } from '#releases';
import { CERTIFICATES, generatedText } from '../certificate-list.ts';
import { CommandError } from '../command-error.ts';
import { awaitControlPlane, awaitKubelet } from '../health-checks.ts';
import { KUBELET_CONF, startKubelet } from '../join/kubelet-start.ts';
import { kubeletFiles } from '../kubelet-start.ts';
import { PKI_DIRECTORY } from '../pki.ts';
import { checkControlPlane, checkExternalEtcd, checkImages, checkNode, checkPodSubnet, reportChecks } from '../preflight.ts';
import { MANIFESTS_DIRECTORY } from '../static-pods.ts';
import { checkVersions } from '../version-skew.ts';
import type { InitPhase, InitRun } from './plan.ts';

const CONFIGURATION = '/etc/kubernetes';
const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;

export const preflight: InitPhase = {
  name: 'preflight',
  about: 'Check that this machine can become a control plane node',
  flags: 'config cri-socket dry-run ignore-preflight-errors image-repository',
  async run(run) {
    const { process, units, cluster, node, kubeletVersion, ignoredChecks } = run;
    await process.stdout.write('[preflight] Running pre-flight checks\n');
    const skew = checkVersions(releaseOf(process), cluster.kubernetesVersion, kubeletVersion);
    const failed = [
      ...skew,
      ...checkControlPlane(process, cluster, node),
      ...checkPodSubnet(cluster, node),
      ...(await checkNode(process, units, node)),
      ...(await checkExternalEtcd(process, cluster)),
    ];
    await reportChecks(process, failed, ignoredChecks);
    await checkImages(run, cluster, node);
  },
};

const CERTIFICATE_FLAGS = 'cert-dir config dry-run kubernetes-version';
const API_SERVER_NAME_FLAGS =
  'apiserver-advertise-address apiserver-cert-extra-sans control-plane-endpoint service-cidr service-dns-domain';

/**
 * Throws CommandError if the CA's files are missing, because nothing would trust a CA generated on the fly. A dry run skips the check,
 * because it never writes the CAs.
 */
function requireAuthority({ process, changes }: InitRun, authority: string): void {
  for (const [ending, what] of [
    ['crt', 'certificate'],
    ['key', 'private key'],
  ] as const) {
    const path = `${PKI_DIRECTORY}/${authority}.${ending}`;
    if (!changes.isDryRun && !process.files.stat(path))
      throw new CommandError(
        `couldn't load CA certificate ${authority.replace('/', '-')}: couldn't load the ${what} file ${path}: open ${path}: no such file or directory`,
      );
  }
}

/** Throws CommandError if the existing certificate `name` isn't signed by this node's CA `authority`. */
function requireSignedBy({ process: { files, crypto } }: InitRun, name: string, authority: string): void {
  if (!files.stat(`${PKI_DIRECTORY}/${authority}.crt`)) return;
  const read = (stem: string) => crypto.certificatesFromPem(files.readText(`${PKI_DIRECTORY}/${stem}.crt`));
  if (!read(name).some((link) => read(authority).some((ca) => crypto.isSignedBy(link, ca))))
    throw new CommandError(
      `[certs] certificate ${name} not signed by CA certificate ${authority}: x509: certificate signed by unknown authority`,
    );
}

async function makeCertificate(run: InitRun, path: string, authority: string | undefined): Promise<void> {
  const { files, stdout } = run.process;
  // With external etcd, the administrator provides etcd's CA and certificates.
  if ((authority ?? path) === 'etcd/ca' && run.cluster.etcd.kind === 'external') {
    await stdout.write(`[certs] External etcd mode: Skipping ${path} certificate ${authority ? '' : 'authority '}generation\n`);
    return;
  }
  const certificate = `${PKI_DIRECTORY}/${path}.crt`;
  if (files.stat(certificate)) {
    if (authority !== undefined) requireSignedBy(run, path, authority);
    await stdout.write(`[certs] Using existing ${path} certificate ${authority === undefined ? 'authority' : 'and key on disk'}\n`);
    return;
  }
  if (authority !== undefined) requireAuthority(run, authority);
  const generated = (await run.files()).filter((file) => [certificate, certificate.replace(/crt$/, 'key')].includes(file.path));
  await run.changes.write(generated);
  await stdout.write(generatedText(run.cluster, run.node, path));
}

export const certs: InitPhase = {
  name: 'certs',
  about: "Create the cluster's certificates and keys",
  run: ({ process }) => process.stdout.write(`[certs] Using certificateDir folder "${PKI_DIRECTORY}"\n`),
  parts: [
    ...CERTIFICATES.map(([name, path, authority]) => ({
      name,
      about: authority ? `Create ${path}.crt and its key, signed by ${authority}.crt` : `Create the self-signed CA ${path}.crt and its key`,
      flags: name === 'apiserver' ? `${CERTIFICATE_FLAGS} ${API_SERVER_NAME_FLAGS}` : CERTIFICATE_FLAGS,
      run: (run: InitRun) => makeCertificate(run, path, authority),
    })),
    {
      name: 'sa',
      about: 'Create the key pair that signs ServiceAccount tokens',
      flags: CERTIFICATE_FLAGS,
      async run(run) {
        const { files, stdout } = run.process;
        if (files.stat(`${PKI_DIRECTORY}/sa.key`)) return stdout.write('[certs] Using the existing "sa" key\n');
        await run.changes.write((await run.files()).filter(({ path }) => path.startsWith(`${PKI_DIRECTORY}/sa.`)));
        return stdout.write('[certs] Generating "sa" key and public key\n');
      },
    },
  ],
};

const KUBECONFIGS: readonly string[] = ['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler'];

export const kubeconfigs: InitPhase = {
  name: 'kubeconfig',
  about: 'Write the kubeconfig files of the administrators and the components',
  run: ({ process }) => process.stdout.write(`[kubeconfig] Using kubeconfig folder "${CONFIGURATION}"\n`),
  parts: KUBECONFIGS.map((name) => ({
    name,
    about: `Write ${CONFIGURATION}/${name}.conf`,
    flags: `${CERTIFICATE_FLAGS} apiserver-advertise-address apiserver-bind-port control-plane-endpoint kubeconfig-dir${name === 'kubelet' ? ' node-name' : ''}`,
    async run(run: InitRun) {
      const { files, stdout } = run.process;
      const path = `${CONFIGURATION}/${name}.conf`;
      if (files.stat(path)) return stdout.write(`[kubeconfig] Using existing kubeconfig file: "${path}"\n`);
      requireAuthority(run, 'ca');
      await run.changes.write(
        (await run.files()).filter((file) => file.path === path || (name === 'kubelet' && file.path.startsWith('/var/lib/kubelet/pki/'))),
      );
      return stdout.write(`[kubeconfig] Writing "${name}.conf" kubeconfig file\n`);
    },
  })),
};

async function writeManifest(run: InitRun, name: string, message: string): Promise<void> {
  const generated = (await run.files()).filter(({ path }) => path === `${MANIFESTS_DIRECTORY}/${name}.yaml`);
  if (generated.length === 0) return;
  await run.process.stdout.write(message);
  await run.changes.write(await run.patches.applyToFiles(generated));
}

const MANIFEST_FLAGS = 'cert-dir config dry-run image-repository patches';
const COMPONENT_FLAGS = {
  'kube-apiserver': 'apiserver-advertise-address apiserver-bind-port control-plane-endpoint feature-gates kubernetes-version service-cidr',
  'kube-controller-manager': 'kubernetes-version pod-network-cidr',
  'kube-scheduler': 'kubernetes-version',
} as const;

export const etcd: InitPhase = {
  name: 'etcd',
  about: 'Set up etcd on this node',
  hasNoAll: true,
  parts: [
    {
      name: 'local',
      about: 'Write the static Pod manifest of the first etcd member',
      flags: MANIFEST_FLAGS,
      run: (run) => writeManifest(run, 'etcd', `[etcd] Creating static Pod manifest for local etcd in "${MANIFESTS_DIRECTORY}"\n`),
    },
  ],
};

export const controlPlane: InitPhase = {
  name: 'control-plane',
  about: 'Write the static Pod manifests of the control plane',
  run: ({ process }) => process.stdout.write(`[control-plane] Using manifest folder "${MANIFESTS_DIRECTORY}"\n`),
  parts: COMPONENTS.map((name) => ({
    name: name.replace('kube-', ''),
    about: `Write the manifest of ${name}`,
    flags: `${MANIFEST_FLAGS} ${COMPONENT_FLAGS[name]}`,
    run: (run: InitRun) => writeManifest(run, name, `[control-plane] Creating static Pod manifest for "${name}"\n`),
  })),
};

export const kubeletStart: InitPhase = {
  name: 'kubelet-start',
  about: 'Configure and start the kubelet, which then starts the static Pods',
  flags: 'config cri-socket dry-run image-repository node-name patches',
  async run({ process, units, changes, patches, cluster, node }) {
    await changes.write(await patches.applyToFiles(kubeletFiles(cluster, node, process.hostname, releaseOf(process))));
    await changes.perform('start the kubelet', () => startKubelet(process, units));
  },
};

export const waitControlPlane: InitPhase = {
  name: 'wait-control-plane',
  about: 'Wait until the kubelet and the static pods are healthy',
  shownSince: 'kubeadmEtcdJoinPhase',
  run: (run) =>
    run.changes.perform("wait for the API Server's /healthz endpoint to return 'ok'", async () => {
      await run.process.stdout.write(
        `[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "${MANIFESTS_DIRECTORY}"\n`,
      );
      await awaitKubelet(run.waiter);
      await awaitControlPlane(run.waiter, run.node, run.client());
    }),
};

const ROTATED_CERTIFICATE = '/var/lib/kubelet/pki/kubelet-client-current.pem';

export const kubeletFinalize: InitPhase = {
  name: 'kubelet-finalize',
  about: "Finish the kubelet's setup once it has its own certificate",
  parts: [
    {
      name: 'enable-client-cert-rotation',
      about: 'Point kubelet.conf at the certificate that the kubelet renews',
      flags: 'cert-dir config dry-run',
      async run({ process: { files, stdout }, changes, units }) {
        if (!files.stat(KUBELET_CONF) || !files.stat(ROTATED_CERTIFICATE)) return;
        const present = files.readText(KUBELET_CONF);
        const content = present.replace(/(client-certificate|client-key)-data: .*/g, `$1: ${ROTATED_CERTIFICATE}`);
        if (content === present) return;
        await stdout.write(`[kubelet-finalize] Updating "${KUBELET_CONF}" to point to a rotatable kubelet client certificate and key\n`);
        await changes.write([{ path: KUBELET_CONF, content, mode: 0o600 }]);
        await changes.perform('restart the kubelet', async () => units?.restart('kubelet'));
      },
    },
  ],
};

/** The phases of `kubeadm init` that change the cluster through its API: configuration, certificates, marks, tokens and add-ons. */
import { coreDnsObjects } from '../addons/coredns.ts';
import { kubeProxyObjects } from '../addons/kube-proxy.ts';
import { markControlPlane } from '../apply.ts';
import { createOrUpdate } from '../create-objects.ts';
import { bootstrapTokenObjects, uploadConfigObjects } from '../bootstrap-objects.ts';
import { uploadCertificates } from '../certificates-secret.ts';
import { clusterServer, IMAGE_TAGS } from '../configuration.ts';
import { until } from '../join/patience.ts';
import { readCa } from '../pki.ts';
import { newToken } from '../tokens.ts';
import type { InitPhase } from './phase.ts';
import type { InitRun } from './plan.ts';

const isOfKubelet = ({ metadata }: { readonly metadata: { readonly name: string } }): boolean => metadata.name.includes('kubelet-config');

export const uploadConfig: InitPhase = {
  name: 'upload-config',
  about: 'Upload the kubeadm and kubelet configuration to a ConfigMap',
  parts: [
    {
      name: 'kubeadm',
      about: 'Upload the kubeadm ClusterConfiguration to a ConfigMap',
      async run(run) {
        await run.process.stdout.write(
          '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n',
        );
        await createOrUpdate(
          run.client(),
          uploadConfigObjects(run.cluster).filter((object) => !isOfKubelet(object)),
        );
      },
    },
    {
      name: 'kubelet',
      about: 'Upload the kubelet component config to a ConfigMap',
      async run(run) {
        await run.process.stdout.write(
          '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster\n',
        );
        await createOrUpdate(run.client(), uploadConfigObjects(run.cluster).filter(isOfKubelet));
      },
    },
  ],
};

export const uploadCerts: InitPhase = {
  name: 'upload-certs',
  about: 'Upload certificates to kubeadm-certs',
  async run(run) {
    const { process, flags, certificateKey } = run;
    if (!flags.boolean('upload-certs', false)) return process.stdout.write('[upload-certs] Skipping phase. Please see --upload-certs\n');
    await process.stdout.write('[upload-certs] Storing the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace\n');
    await uploadCertificates(process, run.client(), certificateKey, newToken(process));
    return flags.boolean('skip-certificate-key-print', false)
      ? undefined
      : process.stdout.write(`[upload-certs] Using certificate key:\n${certificateKey}\n`);
  },
};

export const markNode: InitPhase = {
  name: 'mark-control-plane',
  about: 'Mark a node as a control-plane',
  async run(run) {
    const { name } = run.node;
    await run.process.stdout.write(
      `[mark-control-plane] Marking the node ${name} as control-plane by adding the labels: [node-role.kubernetes.io/control-plane node.kubernetes.io/exclude-from-external-load-balancers]\n[mark-control-plane] Marking the node ${name} as control-plane by adding the taints [node-role.kubernetes.io/control-plane:NoSchedule]\n`,
    );
    await until(run.process, 'mark-control-plane', () => markControlPlane(run.client(), name));
  },
};

export const bootstrapToken: InitPhase = {
  name: 'bootstrap-token',
  about: 'Generates bootstrap tokens used to join a node to a cluster',
  async run(run) {
    const { crypto, clock, stdout, files } = run.process;
    await stdout.write(
      `[bootstrap-token] Using token: ${run.token}\n[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles\n[bootstrap-token] Configured RBAC rules to allow Node Bootstrap tokens to get nodes\n[bootstrap-token] Configured RBAC rules to allow Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials\n[bootstrap-token] Configured RBAC rules to allow the csrapprover controller automatically approve CSRs from a Node Bootstrap Token\n[bootstrap-token] Configured RBAC rules to allow certificate rotation for all node client certificates in the cluster\n[bootstrap-token] Creating the "cluster-info" ConfigMap in the "kube-public" namespace\n`,
    );
    const ca = { certificate: readCa(files, crypto) };
    await createOrUpdate(run.client(), bootstrapTokenObjects(crypto, { ca }, run.cluster, run.node, run.token, clock.wallMs()));
  },
};

export const addon: InitPhase = {
  name: 'addon',
  about: 'Install required addons for passing conformance tests',
  parts: [
    {
      name: 'coredns',
      about: 'Install the CoreDNS addon to a Kubernetes cluster',
      async run(run: InitRun) {
        await createOrUpdate(run.client(), coreDnsObjects(run.cluster, IMAGE_TAGS.coredns));
        await run.process.stdout.write('[addons] Applied essential addon: CoreDNS\n');
      },
    },
    {
      name: 'kube-proxy',
      about: 'Install the kube-proxy addon to a Kubernetes cluster',
      async run(run: InitRun) {
        await createOrUpdate(run.client(), kubeProxyObjects(run.cluster, clusterServer(run.cluster, run.node)));
        await run.process.stdout.write('[addons] Applied essential addon: kube-proxy\n');
      },
    },
  ],
};

/** `kubeadm init` runs all its phases in order, and `kubeadm init phase` runs a single one. */
import { ADMIN_CONF } from '../api-access.ts';
import { localEndpoint } from '../configuration.ts';
import { addon, bootstrapToken, caOf, markNode, uploadCerts, uploadConfig } from '../init/cluster-phases.ts';
import {
  certs,
  controlPlane,
  etcd,
  kubeconfigs,
  kubeletFinalize,
  kubeletStart,
  preflight,
  waitControlPlane,
} from '../init/machine-phases.ts';
import { planInit, type InitPhase, type InitRun } from '../init/plan.ts';
import { caCertHash } from '../join/discovery.ts';
import { workflowCommands } from '../workflow.ts';

/** Returns the closing message, which explains how to use the cluster and join more nodes. */
async function successMessage(run: InitRun): Promise<string> {
  const { process, flags, cluster, node, token, certificateKey } = run;
  const endpoint = cluster.controlPlaneEndpoint || localEndpoint(node);
  const join = `kubeadm join ${endpoint} --token ${flags.on('skip-token-print') ? '<value withheld>' : token} \\\n\t--discovery-token-ca-cert-hash ${caCertHash(process.crypto, (await caOf(run)).publicKey)} `;
  const hasUploaded = flags.on('upload-certs');
  const key = flags.on('skip-certificate-key-print') ? '<value withheld>' : certificateKey;
  const others = hasUploaded
    ? `You can now join any number of control-plane nodes running the following command on each as root:\n\n  ${join}\\\n\t--control-plane --certificate-key ${key}\n\nPlease note that the certificate-key gives access to cluster sensitive data, keep it secret!\nAs a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use\n"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.\n\n`
    : cluster.controlPlaneEndpoint
      ? `You can now join any number of control-plane nodes by copying certificate authorities\nand service account keys on each node and then running the following as root:\n\n  ${join}\\\n\t--control-plane \n\n`
      : '';
  return `\nYour Kubernetes control-plane has initialized successfully!\n\nTo start using your cluster, you need to run the following as a regular user:\n\n  mkdir -p $HOME/.kube\n  sudo cp -i ${ADMIN_CONF} $HOME/.kube/config\n  sudo chown $(id -u):$(id -g) $HOME/.kube/config\n\nAlternatively, if you are the root user, you can run:\n\n  export KUBECONFIG=${ADMIN_CONF}\n\nYou should now deploy a pod network to the cluster.\nRun "kubectl apply -f [podnetwork].yaml" with one of the options listed at:\n  https://kubernetes.io/docs/concepts/cluster-administration/addons/\n\n${others}Then you can join any number of worker nodes by running the following on each as root:\n\n${join}\n`;
}

const showJoinCommand: InitPhase = {
  name: 'show-join-command',
  about: 'Print the commands that other nodes join with',
  run: (run) => run.changes.perform('print the join command', async () => run.process.stdout.write(await successMessage(run))),
};

export const initCommands = workflowCommands<InitRun>({
  name: 'init',
  about: 'Create a cluster with this machine as its first control plane node',
  flags: [
    'apiserver-advertise-address apiserver-bind-port apiserver-cert-extra-sans cert-dir certificate-key config control-plane-endpoint',
    'cri-socket dry-run feature-gates ignore-preflight-errors image-repository kubernetes-version node-name patches pod-network-cidr',
    'service-cidr service-dns-domain skip-certificate-key-print skip-token-print token token-ttl upload-certs',
  ].join(' '),
  phases: [
    preflight,
    certs,
    kubeconfigs,
    etcd,
    controlPlane,
    kubeletStart,
    waitControlPlane,
    uploadConfig,
    uploadCerts,
    markNode,
    bootstrapToken,
    kubeletFinalize,
    addon,
    showJoinCommand,
  ],
  plan: planInit,
  opening: ({ cluster }) => `[init] Using Kubernetes version: ${cluster.kubernetesVersion}\n`,
  closing: ({ changes }) =>
    changes.isDryRun ? '[dryrun] Finished dry-running successfully. Above are the resources that would be created\n' : '',
});

/** The line that a terminal adds to "command not found" for the tools that courses use and that aren't where learners expect them. */

type Hints = readonly (readonly [names: string, hint: (name: string) => string])[];

const BUILDS = 'A ConfigMap can define an image instead of "docker build": see the examples in ~/images';

const ON_WORKSTATION: Hints = [
  [
    'systemctl journalctl crictl ctr kubelet containerd iptables iptables-save ipvsadm nft service reboot poweroff shutdown halt',
    (name) => `${name} is on the nodes. Log in to one with "ssh NODE"; "kubectl get nodes" lists them.`,
  ],
  ['docker podman buildah nerdctl', () => `The lab has no Docker. ${BUILDS}. The nodes have crictl.`],
  ['kind k3d k3s microk8s eksctl gcloud aws az', () => 'The lab already has a cluster. Try "kubectl get nodes".'],
  ['code gedit emacs notepad', () => 'Use "edit FILE", nano or vi.'],
  ['git', () => 'The lab has no Internet access. Download the files yourself, and drop them on this page.'],
  ['kubectx kubens', () => 'Use "kubectl config use-context NAME" and "kubectl config set-context --current --namespace=NAME".'],
];

const ON_NODE: Hints = [
  ['docker podman buildah nerdctl', () => `The nodes run containerd, so try "crictl ps". ${BUILDS} on the workstation.`],
  ['minikube kustomize', (name) => `${name} is on the workstation. Type "exit" to return there.`],
];

const hintIn =
  (hints: Hints) =>
  (name: string): string | undefined =>
    hints.find(([names]) => names.split(' ').includes(name))?.[1](name);

export const workstationHint = hintIn(ON_WORKSTATION);
export const nodeHint = hintIn(ON_NODE);

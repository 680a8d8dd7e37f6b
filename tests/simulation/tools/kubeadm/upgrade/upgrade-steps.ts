/** These are the commands of the page "Upgrading kubeadm clusters". */
import { newestVersion, releaseNamed, type Minor } from '#releases';

export const UPGRADE_LIMIT_MS = 600_000;
export const SOURCE_LIST = '/etc/apt/sources.list.d/kubernetes.list';

export const on = (node: string, line: string): string => `ssh ${node} "${line}"`;
export const newest = (minor: Minor): string => newestVersion(releaseNamed(minor));
export const changeRepository = (minor: string): string => `sudo sed -i 's/v1[.][0-9]*/v${minor}/' ${SOURCE_LIST}`;

export const install = (minor: Minor, ...names: string[]): string =>
  [
    changeRepository(minor),
    `sudo apt-mark unhold ${names.join(' ')}`,
    'sudo apt-get update',
    `sudo apt-get install -y ${names.map((name) => `${name}='${newest(minor).slice(1)}-*'`).join(' ')}`,
    `sudo apt-mark hold ${names.join(' ')}`,
  ].join(' && ');

export const upgradeKubelet = (minor: Minor): string =>
  `${install(minor, 'kubelet', 'kubectl')} && sudo systemctl daemon-reload && sudo systemctl restart kubelet`;

export const upgradeNode = (minor: Minor, isFirst: boolean): string =>
  `${install(minor, 'kubeadm')} && sudo kubeadm upgrade ${isFirst ? `apply -y ${newest(minor)}` : 'node'} && ${upgradeKubelet(minor)}`;

export const SYSTEM_IMAGES = `kubectl get pods -n kube-system -o jsonpath='{range .items[*]}{.spec.containers[0].image}{"\\n"}{end}' | sed 's,.*/,,' | sort -u | xargs`;
export const IMAGES_OF_1_34 =
  'coredns:v1.12.1 etcd:3.6.5-0 kube-apiserver:v1.34.10 kube-controller-manager:v1.34.10 kube-proxy:v1.34.10 kube-scheduler:v1.34.10\n';
export const IMAGES_OF_1_35 =
  'coredns:v1.13.1 etcd:3.6.6-0 kube-apiserver:v1.35.7 kube-controller-manager:v1.35.7 kube-proxy:v1.35.7 kube-scheduler:v1.35.7\n';

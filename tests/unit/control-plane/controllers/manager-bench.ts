/** kube-controller-manager with kubeadm's flags, against an API in memory. */
import { kubeControllerManager } from '#controllers';
import type { Program } from '#host';
import { fakeCluster } from '../../kubernetes/client/fake-api.ts';

const FLAGS = [
  '--leader-elect=true',
  '--root-ca-file=/ca.crt',
  '--allocate-node-cidrs=true',
  '--cluster-cidr=10.244.0.0/16',
  '--bind-address=127.0.0.1',
  '--use-service-account-credentials=true',
];
const withCa: Program = (process) => {
  process.files.write('/ca.crt', 'PEM\n');
  return kubeControllerManager(process);
};
export const namespace = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name },
  spec: { finalizers: ['kubernetes'] },
  status: { phase: 'Active' },
});

export async function cluster(seed: string) {
  const fake = await fakeCluster(seed);
  fake.api.put(namespace('default'));
  fake.api.put(namespace('kube-system'));
  return { ...fake, manager: () => fake.start(withCa, 'kube-controller-manager', FLAGS) };
}

import { expect, test } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import { coreDnsObjects } from '../../../../../src/tools/kubeadm/addons/coredns.ts';
import { defaultClusterConfiguration } from '../../../../../src/tools/kubeadm/index.ts';

test("CoreDNS serves the cluster's domain at the tenth address of the Service range", () => {
  const cluster = { ...defaultClusterConfiguration, dnsDomain: 'lab.test', serviceSubnet: '10.32.0.0/24' };
  const objects = Object.fromEntries(coreDnsObjects(cluster, releaseNamed(CURRENT)).map((object) => [object.kind, object]));
  expect(objects).toMatchObject({
    ConfigMap: { data: { Corefile: expect.stringContaining('kubernetes lab.test in-addr.arpa ip6.arpa') } },
    Deployment: { spec: { replicas: 2, selector: { matchLabels: { 'k8s-app': 'kube-dns' } } } },
    Service: { metadata: { name: 'kube-dns' }, spec: { clusterIP: '10.32.0.10', selector: { 'k8s-app': 'kube-dns' } } },
  });
});

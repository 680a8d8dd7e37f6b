/** What the logs say about an unreadable Secret and a refused certificate. real-broken.test.ts has the states with a recording. */
// @covers src/control-plane/apiserver/watch-cache/cache.ts
// @covers src/kubernetes/client/component-server.ts
import { expect, it } from 'vitest';
import { resumedCluster } from '../student.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const ENCRYPTION = JSON.stringify({
  apiVersion: 'apiserver.config.k8s.io/v1',
  kind: 'EncryptionConfiguration',
  resources: [
    { resources: ['secrets'], providers: [{ aescbc: { keys: [{ name: 'a', secret: btoa('a'.repeat(32)) }] } }, { identity: {} }] },
  ],
});

it('keeps an API server with an unreadable Secret running, and logs its key until it is gone', async () => {
  const { sh, simulation, lab } = await resumedCluster('unreadable', { controlPlanes: 1, workers: 0 });
  const container = (): Promise<string> => sh('ssh control-plane crictl ps --quiet --name kube-apiserver');
  const readiness = (): Promise<string> => sh('ssh control-plane curl -sk https://localhost:6443/readyz');
  await sh(`echo '${ENCRYPTION}' | ssh control-plane tee /etc/kubernetes/pki/encryption.yaml`);
  await sh(
    `ssh control-plane "sed -i '/allow-privileged/{p;s#--.*#--encryption-provider-config=/etc/kubernetes/pki/encryption.yaml#}' ${MANIFEST}"`,
  );
  await simulation.run(40_000);
  await sh('kubectl create secret generic password --from-literal=a=b');
  await sh(`ssh control-plane sed -i /encryption-provider-config/d ${MANIFEST}`);
  await simulation.run(40_000);

  const first = await container();
  const log = await sh(`ssh control-plane crictl logs ${first.trim()} 2>&1`);
  expect(log.match(/unable to transform key "\/registry\/secrets\/default\/password": identity transformer/g)?.length).toBeGreaterThan(10);
  await simulation.run(270_000);
  expect(await container()).toBe(first);
  expect((await readiness()).match(/^\[-\]\S+/gm)).toEqual(['[-]informer-sync']);

  const tls = '--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/peer.crt --key=/etc/kubernetes/pki/etcd/peer.key';
  await sh(`ssh control-plane etcdctl ${tls} del /registry/secrets/default/password`);
  await simulation.run(3_000);
  expect(await readiness()).toBe('ok');
  lab.close();
});

it("logs in metrics-server why it refuses the front proxy's certificate", async () => {
  const { sh, simulation, lab } = await resumedCluster('refused', { controlPlanes: 1, workers: 1, addons: ['metrics-server'] });
  const steps = [
    'cd /etc/kubernetes/pki; mv front-proxy-* /root',
    'kubeadm init phase certs front-proxy-ca; kubeadm init phase certs front-proxy-client; cp /root/front-proxy-ca.* .',
    'crictl stop $(crictl ps --name kube-apiserver -q)',
  ];
  await sh(`ssh control-plane '${steps.join('; ')}'`);
  await simulation.run(90_000);
  expect(await sh('kubectl -n kube-system logs deploy/metrics-server --tail=20')).toMatch(
    /Unable to authenticate the request.*unknown authority/,
  );
  lab.close();
});

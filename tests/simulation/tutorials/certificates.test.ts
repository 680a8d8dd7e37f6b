/** An administrator shares certificates, changes the keys for encryption at rest, and replaces the cluster's CA. */
import { beforeAll, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';
import { step } from '../step.ts';
import { undoAfterTest } from '../undo.ts';

const PKI = '/etc/kubernetes/pki';
let student: Student;
const on = (node: string, script: string): Promise<string> => student.sh(`ssh ${node} bash <<'SCRIPT'\nset -e\n${script}\nSCRIPT`, 120_000);
const admin = (script: string): Promise<string> => on('control-plane', `cd ${PKI}\n${script}`);
const joinCommand = async (): Promise<string> => (await admin('kubeadm token create --print-join-command')).trim();

beforeAll(async () => {
  student = await resumedCluster('certificates', { controlPlanes: 1, workers: 1 });
});

it('uploads the certificates that the given configuration needs, with a token that has no other use', async () => {
  const key =
    await admin(`echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, etcd: {external: {endpoints: ["https://etcd:2379"]}}}' > /tmp/config
    kubeadm init phase upload-certs --upload-certs --config /tmp/config | tail -1`);
  expect(await admin('kubeadm token list')).toMatch(/<none> +Proxy.* <none>\n/);
  const download = (await joinCommand()).replace('join', 'join phase control-plane-prepare download-certs');
  await expect(on('worker-1', `${download} --control-plane --certificate-key ${key}`)).rejects.toThrow(
    'does not include the required certificate or key - name: etcd-ca.crt',
  );
});

it("keeps the signer off in an upgrade without the CA's key", async () => {
  expect(await admin('mv ca.key away; kubeadm upgrade diff $(kubeadm version -o short); mv away ca.key')).toMatch(
    /^\+ +- --cluster-signing-key-file=$/m,
  );
});

it('gives a joining node the KubeletConfiguration from init', async () => {
  await admin(`echo '{apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration, maxPods: 42}' > /tmp/config
    kubeadm init phase upload-config kubelet --config /tmp/config`);
  await student.sh('ssh worker-1 kubeadm reset -f && kubectl delete node worker-1');
  await on('worker-1', await joinCommand());
  expect(await student.sh('kubectl get node worker-1 -o jsonpath={.status.capacity.pods}')).toBe('42');
});

it('reloads the encryption configuration, and keeps it if the file becomes unusable', async () => {
  const configure = (provider: string) =>
    admin(
      `echo '{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [{resources: [secrets], providers: [{${provider}: {keys: [{name: a, secret: ${btoa('k'.repeat(32))}}]}}, {identity: {}}]}]}' > rest`,
    );
  await configure('aescbc');
  const flags = [
    `encryption-provider-config=${PKI}/rest`,
    'encryption-provider-config-automatic-reload',
    'service-account-jwks-uri=https://keys.test/',
  ];
  await admin(
    `sed -i 's,- kube-apiserver$,&${flags.map((flag) => `\\n    - --${flag}`).join('')},' ../manifests/kube-apiserver.yaml; sleep 30`,
  );
  for (const provider of ['secretbox', 'misspelled']) {
    await configure(provider);
    await student.simulation.run(61_000);
  }
  await student.sh('kubectl create secret generic late --from-literal=a=b');
  expect(await admin('cd etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key get /registry/secrets/default/late')).toContain(
    'k8s:enc:secretbox:v1:a:',
  );
  expect(await student.sh('kubectl get secret late -o jsonpath={.data.a}')).toBe(btoa('b'));
  expect(await student.sh('kubectl get --raw /metrics')).toMatch(/automatic_reloads_total\{.*"failure"\} 1/);
  expect(await student.sh('kubectl get --raw /.well-known/openid-configuration')).toContain('"jwks_uri":"https://keys.test/"');
  await configure('secretbox');
});

it("replaces the cluster's CA", async () => {
  await undoAfterTest(student);

  await step('follows the client CA file without a restart', async () => {
    await admin(`cp ca.crt old.crt
    openssl req -x509 -newkey ec -nodes -keyout new.key -out new.crt -subj /CN=kubernetes -days 900
    openssl req -newkey ec -nodes -keyout guest.key -subj /CN=guest | openssl x509 -req -CA new.crt -CAkey new.key -out guest.crt`);
    const statusWith = (bundle: string) =>
      admin(
        `cat ${bundle} > ca.crt; sleep 1; curl -sk --cert guest.crt --key guest.key -o /dev/null -w '%{http_code}' https://localhost:6443/api`,
      );
    expect(await statusWith('old.crt new.crt')).toBe('200');
    expect(await student.sh('kubectl -n kube-system get cm extension-apiserver-authentication -o jsonpath={.data.client-ca-file}')).toBe(
      await admin('cat ca.crt'),
    );
    expect(await statusWith('/dev/null')).toBe('200');
    expect(await statusWith('old.crt')).toBe('401');
  });

  await step('enforces new NetworkPolicies during and after a CA rotation', async () => {
    await student.sh(
      'kubectl run web --image=nginx; kubectl run client --image=busybox -- sleep 1d; kubectl wait pod --all --for=condition=Ready',
    );
    const address = await student.sh('kubectl get pod web -o jsonpath={.status.podIP}');
    const expectPolicies = async (): Promise<void> => {
      const policy = '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}';
      for (const [verb, result] of [
        ['create', 'timed out'],
        ['delete', 'nginx'],
      ]) {
        await student.sh(`echo '---\n${policy}' | kubectl ${verb} -f -; sleep 2`);
        expect(await student.sh(`kubectl exec client -- wget -T 1 -qO- ${address} 2>&1 || true`)).toContain(result);
      }
    };
    const trust = async (bundle: string): Promise<void> => {
      const data = btoa(await admin(`cat ${bundle}`));
      for (const node of ['control-plane', 'worker-1'])
        await on(
          node,
          `echo ${data} | base64 -d > ${PKI}/ca.crt
        sed -i 's,authority-data: .*,authority-data: ${data},' /etc/kubernetes/*.conf; systemctl restart kubelet`,
        );
      await admin(
        'cp new.key ca.key; kubeadm certs renew all; mv ../manifests/kube-* /root; sleep 22; mv /root/kube-* ../manifests; sleep 60',
      );
      await student.sh('scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config');
    };
    await trust('new.crt old.crt');
    await expectPolicies();
    for (const node of ['control-plane', 'worker-1']) {
      const kubeconfig = await admin(`kubeadm kubeconfig user --org system:nodes --client-name system:node:${node}`);
      await on(node, `echo '${kubeconfig}' > /etc/kubernetes/kubelet.conf`);
    }
    await trust('new.crt');
    await expectPolicies();
  });
});

/** What kubeadm waits for, for how long, and how it fails. The conditions and texts are those of its source. */
// @covers src/tools/kubeadm/waiter.ts
// @covers src/tools/kubeadm/health-checks.ts
import { expect, test } from 'vitest';
import { step } from '../../step.ts';
import { resumedCluster, type Student } from '../../student.ts';
import { install, newest, on } from './upgrade/upgrade-steps.ts';

const LIMIT_MS = 900_000;
const MANIFESTS = '/etc/kubernetes/manifests';
const UNKNOWN_TOKEN = '--token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification';
const NO_IDENTITY = "error execution phase preflight: couldn't validate the identity of the API Server";
const ROLLED_BACK =
  "couldn't complete the static pod upgrade: couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced";
const ENCRYPTION = `apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=}]}
  - identity: {}`;

const withInput = (command: string, text: string): string => `${command} <<'EOF'\n${text}\nEOF`;

/** Runs a line on a node, and returns all its output, its exit code and how long it took. */
async function timed(student: Student, node: string, line: string): Promise<{ text: string; code: number; seconds: number }> {
  const script = `start=$(date +%s); ${line} 2>&1; echo "$? $(($(date +%s) - start))"`;
  const text = await student.sh(withInput(`ssh ${node} sudo bash`, script), LIMIT_MS);
  const [, code, seconds] = /(\d+) (\d+)\n$/.exec(text)!;
  return { text, code: Number(code), seconds: Number(seconds) };
}

const editConfiguration = (expression: string): string =>
  `kubectl -n kube-system get cm kubeadm-config -o json | jq '.data.ClusterConfiguration |= (${expression})' | kubectl replace -f -`;

test('a join says how far it got, and why it waits', async () => {
  const student = await resumedCluster('failing joins', { workers: 1 });
  const worker = (line: string) => timed(student, 'worker-1', line);
  await worker('kubeadm reset -f');
  await student.sh('kubectl delete node worker-1');
  const join = (await student.sh(on('control-plane', 'kubeadm token create --print-join-command'))).trim();

  await step('gives up on an unknown token after five minutes, without claiming to read the configuration', async () => {
    const { text, seconds } = await worker(`kubeadm join 10.0.0.11:6443 ${UNKNOWN_TOKEN}`);
    expect(text).toContain(`${NO_IDENTITY}: could not find a JWS signature in the cluster-info ConfigMap for token ID "abcdef"`);
    expect(text).not.toMatch(/Reading configuration|\[discovery]/);
    expect(seconds).toBeCloseTo(300, -1);
  });

  await step('logs an attempt every five seconds from --v=1', async () => {
    const { text } = await worker(`timeout 18 kubeadm join 10.0.0.11:6443 ${UNKNOWN_TOKEN} --v=1`);
    expect(text.match(/^I\d{4} .*\[discovery] Retrying due to error: could not find a JWS signature .*"abcdef"$/gm)).toHaveLength(4);
  });

  await step('names the request that a closed port refused', async () => {
    const { text } = await worker(`kubeadm join 10.0.0.11:6444 ${UNKNOWN_TOKEN}`);
    expect(text).toContain(
      `${NO_IDENTITY}: failed to request the cluster-info ConfigMap: Get "https://10.0.0.11:6444/api/v1/namespaces/kube-public/configmaps/cluster-info?timeout=10s": dial tcp 10.0.0.11:6444: connect: connection refused`,
    );
  });

  await step("fails in discovery if the API server's certificate lacks the endpoint's name", async () => {
    const { text } = await worker(`echo 10.0.0.11 api.test >> /etc/hosts; ${join.replace(/[\d.]+:6443/, 'api.test:6443')}`);
    expect(text).toMatch(/identity of the API Server: failed to request the cluster-info ConfigMap: .*x509: .*not api.test/);
  });

  await step('waits four minutes for a kubelet that fails, and removes the bootstrap token', async () => {
    const { text, seconds } = await worker(`echo KUBELET_EXTRA_ARGS=--no-such-flag > /etc/default/kubelet; ${join}`);
    expect(text).toMatch(/Reading configuration[^]*The kubelet is not healthy after 4m[^]*journalctl -xeu kubelet/);
    expect(text).toContain(
      "phase kubelet-wait-bootstrap: failed while waiting for the kubelet to start: The HTTP call equal to 'curl -sSL http://127.0.0.1:10248/healthz' returned error: Get",
    );
    expect(seconds).toBeCloseTo(240, -1);
    expect((await worker('ls /etc/kubernetes')).text).not.toContain('bootstrap-kubelet.conf');
  });

  await step("asks the health port of the kubelet's configuration", async () => {
    await student.sh(
      `kubectl -n kube-system get cm kubelet-config -o yaml | sed 's/healthzPort: 10248/healthzPort: 10240/' | kubectl replace -f -`,
    );
    const { text } = await worker(`rm /etc/default/kubelet; kubeadm reset -f; ${join}`);
    expect(text).toMatch(/healthy kubelet at http:\/\/127.0.0.1:10240\/healthz[^]*This node has joined the cluster/);
    expect(await student.sh('kubectl get nodes -o name')).toContain('worker-1');
  });
  student.lab.close();
});

test('init names each component that is not healthy', async () => {
  const student = await resumedCluster('failing init', { workers: 0 });
  const config = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\ntimeouts: {controlPlaneComponentHealthCheck: 20s}';
  await student.sh(withInput('ssh control-plane tee init.yaml', config));
  await student.sh(on('control-plane', `mv ${MANIFESTS}/kube-scheduler.yaml ${MANIFESTS}/kube-controller-manager.yaml /root; sleep 25`));
  const { text, seconds } = await timed(
    student,
    'control-plane',
    'kubeadm init --skip-phases=preflight,certs,kubeconfig,etcd,control-plane,kubelet-start --config init.yaml --v=5',
  );
  expect(text).toMatch(
    /kube-apiserver is healthy[^]*Retrying due to error: kube-scheduler check failed[^]*is not healthy after 20[^]*crictl/,
  );
  expect(text).toMatch(
    /control plane to start: \[kube-controller-manager check failed at https:\/\/127.0.0.1:10257\/healthz: Get .*refused, kube-scheduler check failed at .*]\n/,
  );
  expect(seconds).toBeCloseTo(20, -1);
  student.lab.close();
});

test('an upgrade waits for a new hash and the phase Running, and for nothing else', async () => {
  const student = await resumedCluster('failing upgrades', { kubernetesVersion: '1.34', workers: 0 });
  const plane = (line: string) => timed(student, 'control-plane', line);
  const apply = `kubeadm upgrade apply -y ${newest('1.35')}`;
  const images = async (): Promise<string> => (await plane(`grep -h image: ${MANIFESTS}/*`)).text;
  await student.sh(on('control-plane', install('1.35', 'kubeadm')), LIMIT_MS);

  await step('reads empty sections of the configuration as missing ones, and refuses a wrong type', async () => {
    await student.sh('kubectl -n kube-system get cm kubeadm-config -o json | jq "del(.metadata.resourceVersion)" > saved.json');
    await student.sh(editConfiguration('"apiVersion: kubeadm.k8s.io/v1beta4\\nkubernetesVersion: v1.34.3\\nnetworking:\\netcd:\\n"'));
    expect(await plane('kubeadm upgrade plan')).toMatchObject({ code: 0 });
    await student.sh(editConfiguration('. + "apiServer: text\\n"'));
    expect((await plane('kubeadm upgrade plan')).text).toContain('cannot unmarshal string into Go struct field');
    await student.sh('kubectl replace -f saved.json');
  });

  await step("restores etcd's manifest if the new etcd doesn't start", async () => {
    await student.sh(editConfiguration('sub("  local:\\n"; "  local:\\n    extraArgs: [{name: no-such-flag, value: x}]\\n")'));
    const { text } = await plane(apply);
    expect(text).toMatch(/Etcd was rolled back and is now available\n.*rolled the state back to pre-upgrade state: .*component etcd/);
    expect(await images()).toContain('etcd:3.6.5-0');
    await student.sh('sleep 60; kubectl replace -f saved.json', LIMIT_MS);
  });

  await step("restores etcd's manifest if the new etcd starts but fails its health check, and gives each call 2 s", async () => {
    const config = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: UpgradeConfiguration\ntimeouts: {etcdAPICall: 1s}';
    await student.sh(withInput('ssh control-plane tee upgrade.yaml', config));
    const silentAddress = '{name: advertise-client-urls, value: \\"https://10.0.0.99:2379\\"}';
    await student.sh(editConfiguration(`sub("  local:\\n"; "  local:\\n    extraArgs: [${silentAddress}]\\n")`));
    const { text, seconds } = await plane(`${apply} --config upgrade.yaml`);
    expect(text).toContain('Failed to healthcheck etcd: timeout waiting for etcd cluster to be available\n');
    expect(text).toMatch(/Etcd was rolled back and is now available\n.*fatal error upgrading local etcd cluster, rolled the state back/);
    // Ten checks of 2 s each are 15 s apart. The rest is two restarts.
    expect(seconds).toBeGreaterThan(155);
    expect(seconds).toBeLessThan(225);
    expect(await images()).toContain('etcd:3.6.5-0');
    await student.sh('sleep 60; kubectl replace -f saved.json', LIMIT_MS);
  });

  await step("lists etcd's pods again for a minute, and prints each failed list of a component's pods", async () => {
    const [group, kubeconfig] = ['--group=system:authenticated', '--kubeconfig=/root/reader.conf'];
    await student.sh(`kubectl create clusterrole get --verb=get --resource=pods,configmaps,nodes`);
    await student.sh(`kubectl create clusterrole list --verb=list --resource=nodes`);
    await student.sh(`for role in get list; do kubectl create clusterrolebinding $role --clusterrole=$role ${group}; done`);
    await plane('kubeadm kubeconfig user --client-name=reader > /root/reader.conf');
    const config = `apiVersion: kubeadm.k8s.io/v1beta4\nkind: UpgradeConfiguration\napply: {kubernetesVersion: ${newest('1.35')}}\ntimeouts: {upgradeManifests: 40s}`;
    await student.sh(withInput('ssh control-plane tee upgrade.yaml', config));
    const phase = `kubeadm upgrade apply phase control-plane ${kubeconfig} --config upgrade.yaml`;
    const { text, seconds } = await plane(phase);
    expect(text).toContain('failed to create etcd client: could not retrieve the list of etcd endpoints: pods is forbidden');
    expect(seconds).toBeCloseTo(60, -1);
    await plane(`sed -i 's/apply: {/&etcdUpgrade: false, /' upgrade.yaml`);
    expect((await plane(phase)).text).toMatch(
      /(\[apiclient] Error getting Pods with label selector "component=kube-apiserver" \[pods is forbidden.*]\n){2}/,
    );
    await student.sh('sleep 60; kubectl delete clusterrolebinding get list', LIMIT_MS);
  });

  await step("says that it couldn't read the pod of an API server that doesn't start", async () => {
    await student.sh(editConfiguration('sub("apiServer: {}"; "apiServer: {extraArgs: [{name: no-such-flag, value: x}]}")'));
    const { text } = await plane(apply);
    expect(text).toContain(`${ROLLED_BACK}: failed to obtain static Pod hash for component kube-apiserver on Node control-plane: Get`);
    expect(await images()).toContain('kube-apiserver:v1.34');
    await student.sh('sleep 60; kubectl replace -f saved.json', LIMIT_MS);
  });

  await step("says that the hash didn't change while the kubelet is stopped, after the configured time", async () => {
    const config = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: UpgradeConfiguration\ntimeouts: {upgradeManifests: 10s}';
    await student.sh(withInput('ssh control-plane tee upgrade.yaml', config));
    const { text } = await plane(`systemctl stop kubelet; ${apply} --config upgrade.yaml`);
    expect(text).toContain(`${ROLLED_BACK}: static Pod hash for component kube-apiserver on Node control-plane did not change after 10s`);
    await plane('systemctl start kubelet; sleep 30');
  });

  await step('succeeds although it drops an encryption flag that was added by hand', async () => {
    await student.sh(withInput('ssh control-plane sudo tee /etc/kubernetes/pki/enc.yaml', ENCRYPTION));
    const flag = '--encryption-provider-config=/etc/kubernetes/pki/enc.yaml';
    await plane(`sed -i 's#- --allow-privileged=true#&\\n    - ${flag}#' ${MANIFESTS}/kube-apiserver.yaml; sleep 60`);
    await student.sh('kubectl create secret generic s --from-literal=a=b; kubectl get secret s');
    expect((await plane(apply)).text).toMatch(/Found 1 Pods for label selector component=kube-apiserver[^]*SUCCESS/);
    expect((await plane(`cat ${MANIFESTS}/kube-apiserver.yaml`)).text).not.toContain(flag);
    await expect(student.sh('kubectl get secret s')).rejects.toThrow('identity transformer tried to read encrypted data');
  });

  await step("drops a flag that was added to etcd's manifest, even if the version stays", async () => {
    await plane(`sed -i 's#- --client-cert-auth=true#&\\n    - --max-txn-ops=200#' ${MANIFESTS}/etcd.yaml; sleep 40`);
    expect((await plane('kubeadm upgrade node')).text).toContain('Component "etcd" upgraded successfully');
    expect((await plane(`cat ${MANIFESTS}/etcd.yaml`)).text).not.toContain('max-txn-ops');
  });
  student.lab.close();
});

/** The components run from a shell on a blank machine, with relative paths, an RSA key and little more than their required flags. */
// @covers src/cluster/shells
// @covers src/kubernetes/client/web-token.ts
import { beforeAll, expect, test } from 'vitest';
import { VERSION } from '../../current-release.ts';
import { travelerAt } from '../lab/snapshots/resumed.ts';
import { bootedCluster, type Student } from '../student.ts';
import { step } from '../step.ts';

const API_SERVER =
  'kube-apiserver --etcd-servers http://localhost:2379 --token-auth-file users.csv --service-account-issuer https://solo --service-account-key-file sa.crt --service-account-signing-key-file ./sa.key';

let student: Student;
const run = (line: string): Promise<string> => student.sh(`ssh solo 'export KUBECONFIG=access; ${line}'`, 120_000);
const start = (line: string): Promise<string> => run(`nohup ${line} > ${line.split(' ')[0]!}.log 2>&1 & sleep 3`);

beforeAll(async () => {
  student = await bootedCluster('binaries', { controlPlanes: 0, workers: 0, hosts: ['solo'] });
  await run('apt-get update && apt-get install -y etcd-server containerd curl');
  for (const name of ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubelet', 'kubectl'])
    await run(`cd /usr/local/bin && curl -sLO https://dl.k8s.io/${VERSION}/bin/linux/amd64/${name} && chmod +x ${name}`);
  await run('openssl req -x509 -newkey rsa:2048 -nodes -keyout sa.key -out sa.crt -subj /CN=tokens; echo sesame,me,1 > users.csv');
});

test('components that are started by hand form a working cluster', async () => {
  await step('the API server names its required flags, and signs its own certificate', async () => {
    expect(await run('kube-apiserver 2>&1 || true')).toContain(
      '[--etcd-servers must be specified, service-account-issuer is a required flag',
    );
    await start(API_SERVER);
    await run('kubectl config set-cluster c --server https://localhost:6443 --certificate-authority /var/run/kubernetes/apiserver.crt');
    await run(
      'kubectl config set-credentials u --token sesame; kubectl config set-context x --cluster c --user u; kubectl config use-context x',
    );
    expect(await run('kubectl get --raw /openid/v1/jwks')).toMatch(/"alg":"RS256".*"e":"AQAB"/);
    expect(await run('curl -sk https://localhost:6443/api')).toContain('Unauthorized');
    expect(await run(`${API_SERVER} 2>&1 || true`)).toContain('failed to listen on 0.0.0.0:6443');
  });

  await step('a pod starts once runc is there, and its logs come from the kubelet by name', async () => {
    await run('mv $(which runc) .');
    for (const name of ['kube-controller-manager --use-service-account-credentials', 'kube-scheduler', 'kubelet'])
      await start(`${name} --kubeconfig access`);
    await run(
      'kubectl run hello --image busybox --overrides "{\\"spec\\":{\\"hostNetwork\\":true,\\"tolerations\\":[{\\"operator\\":\\"Exists\\"}]}}" -- sh -c "echo hi; sleep 999"',
    );
    expect(await run('sleep 5; kubectl get events')).toContain('"runc": executable file not found');
    await run('mv runc /usr/local/bin && kubectl wait --for condition=Ready pod/hello --timeout 90s');
    expect(await run('kubectl logs hello')).toBe('hi\n');
    expect(await run('curl -s localhost:10255/pods')).toContain('"hello"');
    expect(await run('curl -s localhost:10255/containerLogs/default/hello/hello')).toContain('404');
  });

  await step('they all resume from a snapshot, and run a new Deployment', async () => {
    const PROCESSES = 'pgrep -l kube | sort';
    const before = await run(PROCESSES);
    const traveler = travelerAt(student);
    await traveler.resume();
    expect(await run(`sleep 5; ${PROCESSES}; kubectl exec hello -- echo hi`)).toBe(`${before}hi\n`);
    await run('kubectl create deployment web --image nginx');
    await run(
      'kubectl patch deployment web -p "spec: {template: {spec: {hostNetwork: true, tolerations: [{operator: Exists}]}}}" && kubectl rollout status deployment web --timeout 60s',
    );
    expect(traveler.errors).toEqual([]);
  });
});

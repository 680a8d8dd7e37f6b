/** What an administrator does on the machines of a cluster and in its system pods, as courses have it. */
// @covers src/cluster/images/component-image.ts
// @covers src/cluster/images/control-plane-images.ts
// @covers src/cluster/images/control-plane-programs.ts
// @covers src/cluster/images/node-images.ts
// @covers src/cluster/lazy/flag-help.ts
// @covers src/cluster/lazy/tools.ts
// @covers src/tools/kubeadm/commands/version.ts
// @covers src/tools/kubeadm/join/kubelet-start.ts
// @covers src/tools/node-tools/packages/unit-texts.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { ETCD, NEWEST_PATCH, VERSION } from '../../../current-release.ts';
import { resumedCluster, type Student } from '../../student.ts';
import { step } from '../../step.ts';
import { undoAfterTest } from '../../undo.ts';
import { outputOf } from '../../workload.ts';

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('administrator', { controlPlanes: 1, workers: 1 });
});

/** A command in the container of a system pod. */
const within = (pod: string, command: string): string => `kubectl exec -n kube-system ${pod} -- ${command}`;

describe('a TLS client on a control plane node', () => {
  const ETCD = '/etc/kubernetes/pki/etcd';
  const IDENTITY = `-cert ${ETCD}/server.crt -key ${ETCD}/server.key`;
  it.each([
    ['openssl s_client -connect localhost:6443', 'Verify return code: 21 (unable to verify the first certificate)'],
    ['openssl s_client -connect localhost:6443 -CAfile /etc/kubernetes/pki/ca.crt', 'Verify return code: 0 (ok)'],
    [`openssl s_client -connect localhost:6443 -CAfile ${ETCD}/ca.crt -brief`, 'CN = kube-apiserver\nVerification error: unable'],
    [`openssl s_client -connect localhost:2379 -CAfile ${ETCD}/ca.crt ${IDENTITY}`, 'Verification: OK'],
    [`openssl s_client -connect localhost:2379 -cert ${ETCD}/server.crt -key ${ETCD}/ca.key`, 'error setting private key'],
    [`curl -sSk -E ${ETCD}/server.crt --key ${ETCD}/server.key https://localhost:2379/health`, '"health":"true"'],
  ])('%s', async (line, part) => expect(await student.sh(`ssh control-plane ${line} < /dev/null 2>&1 || true`)).toContain(part));
});

describe('the containers of the control plane', () => {
  it.each([
    ['kube-apiserver-control-plane', 'kube-apiserver --version', new RegExp(`^Kubernetes ${VERSION}\n$`)],
    ['kube-scheduler-control-plane', 'kube-scheduler --version', new RegExp(`^Kubernetes ${VERSION}\n$`)],
    ['kube-controller-manager-control-plane', 'kube-controller-manager --version', new RegExp(`^Kubernetes ${VERSION}\n$`)],
    ['etcd-control-plane', 'etcd --version', new RegExp(`^etcd Version: ${ETCD.version}\n`)],
    [
      'kube-apiserver-control-plane',
      'kube-apiserver -h | grep enable-admission-plugins',
      /^ +--enable-admission-plugins strings .*\(NamespaceLifecycle, LimitRanger, .*NodeRestriction/,
    ],
    ['kube-controller-manager-control-plane', 'kube-controller-manager --help | grep node-monitor-grace', /\(default 50s\)/],
    ['etcd-control-plane', 'etcdutl version', new RegExp(`^etcdutl version: ${ETCD.version}\n`)],
  ])('%s answers %s', async (pod, command, answer) => {
    expect(await student.sh(within(pod, command))).toMatch(answer);
  });

  it('kube-proxy shows the rules of its node', async () => {
    const [pod] = (await student.list('/api/v1/namespaces/kube-system/pods')).filter(({ metadata }) =>
      metadata.name.startsWith('kube-proxy'),
    );
    const rules = await student.sh(within(pod!.metadata.name, 'iptables -t nat -L KUBE-SERVICES -n'));
    expect(rules).toMatch(/^Chain KUBE-SERVICES \(2 references\)\n/);
    expect(rules).toContain('default/kubernetes:https cluster IP');
    expect(await student.sh(within(pod!.metadata.name, 'sh -c "iptables-save | grep -c KUBE-SVC"'))).toMatch(/^\d+\n$/);
  });
});

/** A line in a root shell of a machine. */
const on = (machine: string, line: string): string => `ssh ${machine} '${line}'`;
const versionsOf = async (): Promise<readonly string[]> =>
  (await student.list('/api/v1/nodes')).map(({ metadata, status }) => `${metadata.name} ${status.nodeInfo.kubeletVersion}`);
const isReady = async (name: string): Promise<boolean> =>
  ((await student.read(`/api/v1/nodes/${name}`))!.status.conditions as { type: string; status: string }[]).some(
    ({ type, status }) => type === 'Ready' && status === 'True',
  );

it('the kubelet of a node tells its version and its flags', async () => {
  expect(await student.sh(on('worker-1', 'kubelet --version'))).toBe(`Kubernetes ${VERSION}\n`);
  expect(await student.sh(on('worker-1', 'kubelet -h'))).toMatch(/\n +--bootstrap-kubeconfig string .*\n/);
});

it('crictl rmi removes an image', async () => {
  const crictl = (line: string) => student.sh(`ssh worker-1 sudo crictl ${line}`);
  await crictl('pull alpine');
  expect(await crictl('images')).toContain('alpine');
  await crictl('rmi alpine');
  expect(await crictl('images')).not.toContain('alpine');
});

it('systemd uses a changed RestartSec after daemon-reload', async () => {
  await undoAfterTest(student);
  await student.sh(
    `printf '[Service]\\nRestartSec=2\\n' | ssh worker-1 'mkdir -p /etc/systemd/system/kubelet.service.d; cat > $_/90.conf'`,
  );
  const states = 'sleep 1; systemctl is-active kubelet; sleep 2; systemctl is-active kubelet';
  expect(await outputOf(student, `ssh worker-1 'systemctl daemon-reload; pkill -9 kubelet; ${states}'`)).toBe('activating\nactive');
});

describe('a node whose kubelet does not start', () => {
  const dropIn = '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf';

  it('says why, and is Ready again once its unit is mended', async () => {
    await student.sh(on('worker-1', `sed -i s,/usr/bin/kubelet,/usr/local/bin/kubelet, ${dropIn}`));
    await student.sh(on('worker-1', 'systemctl daemon-reload && systemctl restart kubelet'));
    await student.eventually('it is NotReady', 90_000, async () => !(await isReady('worker-1')));
    const status = await student.run(on('worker-1', 'systemctl status kubelet'));
    expect(status.exitCode).toBe(3);
    expect(status.stdout).toContain('Active: activating (auto-restart) (Result: exit-code)');
    expect(status.stdout).toContain('(code=exited, status=203/EXEC)');
    expect(await student.sh(on('worker-1', 'journalctl -u kubelet | tail -20'))).toContain(
      "Unable to locate executable '/usr/local/bin/kubelet': No such file or directory",
    );
    await student.sh(on('worker-1', `sed -i s,/usr/local/bin/kubelet,/usr/bin/kubelet, ${dropIn}`));
    await student.sh(on('worker-1', 'systemctl daemon-reload && systemctl restart kubelet'));
    await student.eventually('it is Ready', 30_000, () => isReady('worker-1'));
  });
});

describe('a user with a certificate over an RSA key', () => {
  it('is who the certificate says, with the rights that role bindings give', async () => {
    await student.sh('openssl genrsa -out jane.key 2048');
    await student.sh('openssl req -new -key jane.key -subj "/CN=jane/O=dev" -out jane.csr');
    await student.sh(`cat <<EOF | kubectl apply -f -
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: jane
spec:
  request: $(base64 -w0 jane.csr)
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
EOF`);
    await student.sh('kubectl certificate approve jane');
    await student.eventually(
      'it is signed',
      10_000,
      async () => (await student.read('/apis/certificates.k8s.io/v1/certificatesigningrequests/jane'))?.status?.certificate !== undefined,
    );
    await student.sh("kubectl get csr jane -o jsonpath='{.status.certificate}' | base64 -d > jane.crt");
    await student.sh('kubectl config set-credentials jane --client-certificate=jane.crt --client-key=jane.key --embed-certs');
    await student.sh('kubectl config set-context jane --cluster=kubernetes --user=jane');
    expect((await student.run('kubectl --context jane get pods')).stderr).toContain('User "jane" cannot list resource "pods"');
    await student.sh('kubectl create rolebinding dev --clusterrole=view --group=dev');
    expect((await student.run('kubectl --context jane get pods')).exitCode).toBe(0);
    await student.sh('kubectl delete csr jane');
  });
});

describe('a worker that is reset', () => {
  it('joins again with a new token and gets a certificate of its own, once its old Node is gone', async () => {
    const command = (await student.sh(on('control-plane', 'kubeadm token create --print-join-command'))).trim();
    await student.sh(on('worker-1', 'kubeadm reset -f'));
    expect((await student.run(on('worker-1', command))).stderr).toContain(
      'a Node with name "worker-1" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node',
    );
    await student.sh('kubectl delete node worker-1');
    expect(await student.sh(on('worker-1', command), 300_000)).toContain('This node has joined the cluster:');
    await student.eventually(
      'it is Ready',
      60_000,
      async () => (await student.read('/api/v1/nodes/worker-1')) !== undefined && isReady('worker-1'),
    );
    const [request] = await student.list('/apis/certificates.k8s.io/v1/certificatesigningrequests');
    expect(request!.status.conditions).toMatchObject([{ type: 'Approved', reason: 'AutoApproved' }]);
    expect(await student.sh(on('worker-1', 'cat /etc/kubernetes/kubelet.conf'))).toContain('kubelet-client-current.pem');
  });
});

describe('an upgrade to the next patch', () => {
  const install = (names: string): string =>
    `apt-mark unhold ${names} && apt-get update && apt-get install -y ${names
      .split(' ')
      .map((name) => `${name}=${NEWEST_PATCH.slice(1)}-*`)
      .join(' ')} && apt-mark hold ${names}`;

  it('goes node by node', async () => {
    await undoAfterTest(student);

    await step('needs the new kubeadm first', async () => {
      expect(await student.sh(on('control-plane', 'kubeadm upgrade plan'))).toContain(`\tkubeadm upgrade apply ${NEWEST_PATCH}\n`);
      expect((await student.run(on('control-plane', `kubeadm upgrade apply -y ${NEWEST_PATCH}`))).stderr).toContain(
        `is higher than the kubeadm version "${VERSION}"`,
      );
      expect((await student.run(on('control-plane', `apt-get install -y kubeadm=${NEWEST_PATCH.slice(1)}-*`))).stderr).toContain(
        'E: Held packages were changed and -y was used without --allow-change-held-packages.',
      );
      await student.sh(on('control-plane', install('kubeadm')));
      expect(await student.sh(on('control-plane', 'kubeadm version -o short'))).toBe(`${NEWEST_PATCH}\n`);
    });

    await step('gives the control plane its new images', async () => {
      await student.sh('kubectl drain control-plane --ignore-daemonsets');
      expect(await student.sh(on('control-plane', `kubeadm upgrade apply -y ${NEWEST_PATCH}`), 600_000)).toContain(
        `[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${NEWEST_PATCH}".`,
      );
      const pods = (await student.list('/api/v1/namespaces/kube-system/pods')).filter(({ metadata }) =>
        /^kube-.*-control-plane$/.test(metadata.name),
      );
      expect(new Set(pods.map(({ spec }) => (spec.containers[0].image as string).split(':')[1]))).toEqual(new Set([NEWEST_PATCH]));
      expect(await student.sh('kubectl version')).toContain(`Server Version: ${NEWEST_PATCH}\n`);
    });

    await step('changes the version of each node when its kubelet is restarted', async () => {
      expect(await versionsOf()).toEqual([`control-plane ${VERSION}`, `worker-1 ${VERSION}`]);
      await student.sh(on('control-plane', `${install('kubelet kubectl')} && systemctl daemon-reload && systemctl restart kubelet`));
      await student.sh('kubectl uncordon control-plane');
      await student.eventually(
        'the control plane tells it',
        30_000,
        async () => (await versionsOf())[0] === `control-plane ${NEWEST_PATCH}`,
      );
      await student.sh(on('worker-1', `${install('kubeadm')} && kubeadm upgrade node`));
      expect((await versionsOf())[1]).toBe(`worker-1 ${VERSION}`);
      await student.sh(on('worker-1', `${install('kubelet kubectl')} && systemctl daemon-reload && systemctl restart kubelet`));
      await student.eventually('the worker tells it', 30_000, async () => (await versionsOf())[1] === `worker-1 ${NEWEST_PATCH}`);
    });
  });
});

describe('a cluster that is set up by hand', () => {
  const flannel = 'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml';

  it('runs pods that reach each other', async () => {
    await undoAfterTest(student);

    await step('begins with kubeadm init, and is ready once it has a pod network', async () => {
      for (const machine of ['worker-1', 'control-plane']) await student.sh(on(machine, 'kubeadm reset -f && rm -rf /etc/cni/net.d'));
      const said = await student.sh(on('control-plane', 'kubeadm init --pod-network-cidr=10.244.0.0/16'), 300_000);
      expect(said).toContain('[certs] Generating "ca" certificate and key\n');
      expect(said).toContain('Your Kubernetes control-plane has initialized successfully!');
      expect((await student.run('kubectl get nodes')).stderr).toContain('certificate is valid for 10.96.0.1, 10.0.0.11, not 10.0.0.10');
      await student.sh('scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config');
      expect(await student.sh('kubectl describe node control-plane')).toContain('cni plugin not initialized');
      await student.sh(`kubectl apply -f ${flannel}`);
      await student.sh('kubectl wait node control-plane --for=condition=Ready --timeout=60s', 70_000);
    });

    await step('takes in a worker, and its pods reach each other', async () => {
      const joining = (await student.sh(on('control-plane', 'kubeadm token create --print-join-command'))).trim();
      await student.sh(on('worker-1', joining), 300_000);
      await student.sh('kubectl wait node worker-1 --for=condition=Ready --timeout=60s', 70_000);
      await student.sh('kubectl create deployment web --image=nginx && kubectl expose deployment web --port=80');
      await student.sh('kubectl rollout status deployment web --timeout=60s', 70_000);
      expect(await student.sh('kubectl run asks --image=busybox --restart=Never --rm -i -- wget -qO- http://web')).toContain(
        '<h1>Welcome to nginx!',
      );
    });
  });
});

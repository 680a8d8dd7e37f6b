/** Settings that an administrator changes on a node, each with its symptom and its cure. */
// @covers src/addons/coredns/loop.ts
// @covers src/cluster/images/flannel-images.ts
// @covers src/tools/node-tools/system/machine.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';
import { step } from '../step.ts';
import { undoAfterTest } from '../undo.ts';

describe('a node', () => {
  let student: Student;
  const onWorker = (line: string): Promise<string> => student.sh(`ssh worker-1 '${line}'`);
  const output = async (line: string): Promise<string> => {
    const { stdout, stderr } = await student.run(line);
    return stdout + stderr;
  };
  const shows = (line: string, pattern: RegExp): Promise<unknown> =>
    student.eventually(`${line} shows ${pattern}`, 90_000, async () => pattern.test(await output(line)));

  beforeAll(async () => {
    student = await resumedCluster('node settings', { controlPlanes: 1, workers: 1 });
    await student.sh('kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web');
  });

  it('cuts its pods off from other machines without ip_forward', async () => {
    const request = `curl -sS -m 2 ${await student.sh('kubectl get pod web -o jsonpath={.status.podIP}')}`;
    await onWorker('sysctl -w net.ipv4.ip_forward=0');
    expect(await output(`ssh control-plane ${request}`)).toContain('(28)');
    expect(await onWorker(request)).toContain('Welcome to nginx');
    await onWorker('sysctl --system');
    expect(await output(`ssh control-plane ${request}`)).toContain('Welcome to nginx');
  });

  it('drops forwarded traffic under the policy DROP, and Service traffic on its bridge without br_netfilter', async () => {
    await student.sh('kubectl expose pod web --port 80 && kubectl run client --image=busybox -- sleep 9999');
    await student.sh('kubectl wait --for=condition=Ready pod/client');
    const pod = await student.sh('kubectl get pod web -o jsonpath={.status.podIP}');
    const service = await student.sh('kubectl get service web -o jsonpath={.spec.clusterIP}');
    const reaches = async (address: string): Promise<boolean> =>
      (await output(`kubectl exec client -- wget -qO- -T 1 ${address}`)).includes('Welcome to nginx');
    expect(await onWorker('iptables -P FORWARD DROP; iptables -S FORWARD')).toContain('-P FORWARD DROP');
    expect(await output(`ssh control-plane curl -sS -m 1 ${pod}`)).toContain('(28)');
    expect(await reaches(pod)).toBe(false);
    await onWorker('iptables -P FORWARD ACCEPT; modprobe -r br_netfilter');
    expect([await reaches(pod), await reaches(service)]).toEqual([true, false]);
    await onWorker('modprobe br_netfilter; ip link set cni0 down');
    expect(await reaches(pod)).toBe(false);
    await onWorker('ip link set cni0 up');
    expect(await reaches(service)).toBe(true);
    await student.sh('kubectl delete pod client --now');
  });

  it('serves its API with serverTLSBootstrap once its request is approved', async () => {
    await onWorker('echo serverTLSBootstrap: true >> /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 2');
    expect(await output('kubectl logs web')).toContain('remote error: tls: internal error');
    await student.sh('kubectl get csr -o name | xargs kubectl certificate approve && sleep 2');
    expect(await output('kubectl logs web')).toContain('ready for start up');
    expect(await onWorker('curl -sS --cacert /etc/kubernetes/pki/ca.crt https://$(hostname -i):10250/pods')).toBe('Unauthorized');
  });

  it('is refused under another host name', async () => {
    await onWorker('hostnamectl set-hostname other; systemctl restart kubelet');
    await shows('ssh worker-1 journalctl -u kubelet', /"other" is forbidden: .*can only access node lease with the same name/);
    await onWorker('hostnamectl set-hostname worker-1; systemctl restart kubelet');
    await shows('ssh worker-1 journalctl -u kubelet -n 3', /previously registered node="worker-1"/);
  });

  it('keeps a pod Pending while one of its containers has never started', async () => {
    const containers = [
      { name: 'good', image: 'busybox', command: ['sh', '-c', 'sleep 5'] },
      { name: 'bad', image: 'nginx:latset' },
    ];
    await student.sh(`kubectl run half --image=busybox --overrides='${JSON.stringify({ spec: { containers } })}'`);
    await shows('kubectl get pod half', /1\/2 +\S+ +1 /);
    expect(await student.sh('kubectl get pod half -o jsonpath={.status.phase}')).toBe('Pending');
    await student.sh('kubectl set image pod/half bad=nginx');
    await shows('kubectl get pod half -o jsonpath={.status.phase}', /Running/);
    await student.sh('kubectl delete pod half --now');
  });

  it("needs the CRI plugin and systemd's cgroups in containerd's configuration", async () => {
    const driverProblems = async () =>
      ((await student.settle(student.lab.machines.inspect('worker-1', 'units'))) as { is: string }[]).filter(
        ({ is }) => is === 'cgroup-driver',
      );
    await step('has no kubelet while the CRI plugin is disabled, and keeps its containers', async () => {
      await student.sh(`echo 'disabled_plugins = ["cri"]' | ssh worker-1 'cat > /etc/containerd/config.toml'`);
      await onWorker('systemctl restart containerd; sleep 15');
      await onWorker('systemctl restart kubelet');
      await shows('ssh worker-1 journalctl -u kubelet -n 9', /validate CRI v1 runtime API .* unknown service runtime.v1.RuntimeService/);
      await onWorker('containerd config default > /etc/containerd/config.toml; systemctl restart containerd; sleep 15');
      expect(await onWorker('systemctl is-active kubelet')).toBe('active\n');
      await shows('kubectl get pod web', /1\/1 +Running +0/);
    });

    await step("takes containerd's cgroup driver when it starts", async () => {
      await shows('ssh worker-1 journalctl -u kubelet', /received from the CRI runtime.*cgroupfs/);
      await onWorker('sed -i "/SystemdCgroup/s/false/true/" /etc/containerd/config.toml; systemctl restart containerd');
      expect(await driverProblems()).toHaveLength(1);
      await onWorker('systemctl restart kubelet; sleep 5');
      expect(await driverProblems()).toEqual([]);
    });

    await step("keeps restarting new pods after containerd has stopped using systemd's cgroups", async () => {
      await onWorker('sed -i "/SystemdCgroup/s/true/false/" /etc/containerd/config.toml; systemctl restart containerd');
      expect(await driverProblems()).toHaveLength(1);
      await student.sh('kubectl run restless --image=nginx && sleep 45');
      await shows('kubectl describe pod restless', /SandboxChanged/);
      await onWorker('sed -i "/SystemdCgroup/s/false/true/" /etc/containerd/config.toml; systemctl restart containerd');
      await student.simulation.run(130_000);
      expect(await student.sh('kubectl get pods --no-headers')).toMatch(/restless +1\/1 +Running +1 .*\nweb +1\/1 +Running +0/);
      await student.sh('kubectl delete pod restless --now');
    });
  });

  it('ends a CoreDNS that inherits a loopback resolver', async () => {
    const restart = async (text: string): Promise<void> => {
      for (const node of ['control-plane', 'worker-1']) await student.sh(`ssh ${node} 'echo ${text} > /etc/resolv.conf'`);
      await student.sh('kubectl -n kube-system delete pod -l k8s-app=kube-dns');
    };
    await restart('nameserver 127.0.0.53');
    await shows('kubectl -n kube-system logs -l k8s-app=kube-dns', /plugin\/loop: Loop .* detected for zone "\."/);
    await restart('nameserver 8.8.8.8');
    await student.simulation.run(30_000);
    expect((await student.sh('kubectl -n kube-system get pods -l k8s-app=kube-dns')).match(/1\/1 +Running +0/g)).toHaveLength(2);
  });

  it('evicts a pod, and remembers it', async () => {
    await step('evicts the pod that fills its disk, and only that one', async () => {
      await onWorker('sed -i "/^evictionPressure/s/0s/20s/" /var/lib/kubelet/config.yaml; systemctl restart kubelet');
      await student.sh('kubectl run writer --image=busybox -- sh -c "truncate -s 120M /big; sleep 9999"');
      await shows('kubectl describe node worker-1', /DiskPressure +True/);
      await shows('kubectl describe node worker-1', /DiskPressure +False/);
      expect(await student.sh('kubectl get pod writer -o jsonpath={.status.reason}')).toBe('Evicted');
      expect(await student.sh('kubectl get pod web')).toMatch(/1\/1 +Running +0/);
    });

    await step('keeps the status of evicted and rejected pods when the kubelet restarts', async () => {
      const spec = { nodeName: 'worker-1', containers: [{ name: 'huge', image: 'nginx', resources: { requests: { cpu: '64' } } }] };
      await student.sh(`kubectl run huge --image=nginx --overrides='${JSON.stringify({ spec })}'; sleep 3`);
      const statuses = () => student.sh("kubectl get pod writer huge --no-headers | awk '{ print $3 }'");
      const before = await statuses();
      expect(before).toContain('OutOfcpu');
      await onWorker('systemctl restart kubelet; sleep 5');
      expect(await statuses()).toBe(before);
    });
  });

  it('boots without what was deleted', async () => {
    await undoAfterTest(student);
    await onWorker('rm -r /opt/cni/bin /etc/sysctl.d/k8s.conf /etc/modules-load.d/k8s.conf; sync');
    await student.powerOff('worker-1');
    await student.powerOn('worker-1');
    await shows('kubectl describe pod web', /failed to find plugin "loopback"/);
    expect(await onWorker('sysctl -n net.ipv4.ip_forward; ls /proc/sys/net')).toBe('0\ncore\nipv4\nipv6\nnetfilter\n');
    await onWorker('apt-get install --reinstall kubernetes-cni; sysctl net.ipv4.ip_forward=1');
    await shows('kubectl get pod web', /1\/1 +Running +1/);
  });

  it('needs a pod range, br_netfilter and a matching bridge for flannel', async () => {
    await undoAfterTest(student);
    const onControlPlane = (line: string): Promise<string> => student.sh(`ssh control-plane '${line}'`);
    const logs = 'kubectl -n kube-flannel logs ds/kube-flannel-ds';
    const restartFlannel = (): Promise<string> => student.sh('kubectl -n kube-flannel delete pods --all');
    await student.powerOff('worker-1');
    await onControlPlane('kubeadm reset -f && rm -r /etc/cni/net.d && kubeadm init && modprobe -r br_netfilter');
    await student.sh('scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config');
    await student.sh('kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml');
    await shows(logs, /Failed to check br_netfilter/);
    await onControlPlane('modprobe br_netfilter');
    await restartFlannel();
    await shows(logs, /node "control-plane" pod cidr not assigned/);
    await student.sh(`kubectl patch node control-plane -p '{"spec":{"podCIDR":"10.244.0.0/24"}}'`);
    await restartFlannel();
    await shows('kubectl -n kube-system get deployment coredns', /2\/2/);
    await onControlPlane('sed -i s,244.0.1,244.7.1, /run/flannel/subnet.env');
    await student.sh('kubectl -n kube-system delete pods -l k8s-app=kube-dns');
    await shows('kubectl -n kube-system get events', /"cni0" already has an IP address different from 10.244.7.1\/24/);
    await onControlPlane('ip link delete cni0');
    await shows('kubectl -n kube-system get pods -o wide', /coredns.* Running .* 10\.244\.7\./);
  });
});

/** The lab's own load balancer after a new cluster was created behind it, and HAProxy in its place. */
// @covers src/cluster/lazy/load-balancing.ts
// @covers src/cluster/machines/start-files.ts
// @covers src/cluster/shells
// @covers src/tools/node-tools/packages/load-balancers.ts
// @covers src/tools/node-tools/system
import { afterAll, beforeAll, expect, it } from 'vitest';
import { bootedCluster, type Student } from '../../student.ts';
import { step } from '../../step.ts';

let student: Student;
beforeAll(async () => {
  student = await bootedCluster('own balancer', { controlPlanes: 1, workers: 0 });
});
afterAll(() => student.lab.close());

it('runs a container with ctr, with its input and exit code, from an image of its own namespace', async () => {
  const image = 'docker.io/library/busybox:latest';
  const run = `run --rm --net-host --env A=1 ${image} once sh -c "cat; printenv A; exit 3"`;
  await student.sh(`ssh control-plane ctr image pull ${image}`);
  expect(await student.sh(`ssh control-plane 'echo in | ctr ${run}; echo $?'`)).toBe('in\n1\n3\n');
  await expect(student.sh(`ssh control-plane 'ctr -n k8s.io ${run}'`)).rejects.toThrow('not found');
});

it('follows a new cluster, and then gives way to HAProxy', async () => {
  await step('logs why a backend is down, and takes it back with a new CA', async () => {
    const lastLine = (): Promise<string> => student.sh('sleep 5; ssh load-balancer journalctl -u load-balancer -n 1');
    await student.sh('ssh control-plane kubeadm reset -f');
    expect(await lastLine()).toContain('is down, reason: Layer4 connection problem, info: "Connection refused"');
    await student.sh('ssh control-plane kubeadm init --control-plane-endpoint load-balancer:6443');
    expect(await lastLine()).toContain('is up');
  });

  await step('gives its port to HAProxy', async () => {
    const section = 'listen api\n bind :6443\n mode tcp\n server one control-plane:6443 check';
    await student.sh(`ssh load-balancer 'apt-get update && apt-get install -y haproxy && echo "${section}" >> /etc/haproxy/haproxy.cfg'`);
    expect(await student.sh("ssh load-balancer 'systemctl reload haproxy; sleep 1; journalctl -u haproxy'")).toContain(
      'disable --now load-balancer',
    );
    await student.sh("ssh load-balancer 'systemctl disable --now load-balancer && systemctl restart haproxy'");
    await student.powerOff('load-balancer');
    await student.powerOn('load-balancer');
    expect(await student.sh('sleep 5; curl -sk https://load-balancer:6443/livez')).toBe('ok');
    expect(await student.sh('ssh load-balancer journalctl -u haproxy')).toContain('api api/one');
  });

  await step('resumes HAProxy and keepalived with the configurations that they had loaded', async () => {
    const { lab, settle } = student;
    await student.sh(`ssh load-balancer 'set -e; apt-get install -y haproxy keepalived; cd /etc/keepalived
    cp keepalived.conf.sample keepalived.conf
    echo "listen page\n bind :81\n stats uri /stats" >> ../haproxy/haproxy.cfg
    systemctl restart haproxy keepalived; sleep 5
    echo typo | tee keepalived.conf ../haproxy/haproxy.cfg'`);
    await settle(lab.snapshots.restore((await settle(lab.snapshots.take())).id));
    expect(await student.sh('sleep 1; curl -si 10.0.0.200:81/stats')).toMatch(/text\/html[^]*<caption>page/);
    expect(await student.sh("ssh load-balancer 'systemctl stop keepalived; ip addr'")).not.toContain('10.0.0.200');
  });
});

/** Probes follow redirects, etcd runs as a workload, and containers get the users and files of their images. */
// @covers src/cluster/images/etcd-image.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { ETCD } from '../../current-release.ts';
import { resumedCluster, type Student } from '../student.ts';

const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost:2.53';
const pod = (name: string, container: object, spec: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { nodeName: 'worker-1', containers: [{ name: 'main', image: AGNHOST, ...container }], ...spec },
});
const SITE = `server {
  location /moved { return 301 /broken; }
  location /broken { return 503; }
  location /away { return 302 http://login.example/; }
  location /loop { return 302 /loop; }
}`;
const probing = (path: string) => ({
  image: 'nginx',
  command: ['sh', '-c', `echo "${SITE}" > /etc/nginx/conf.d/default.conf; nginx -g "daemon off;"`],
  readinessProbe: { httpGet: { port: 80, path }, periodSeconds: 2 },
});
const etcd = (service: string) => ({
  image: 'registry.k8s.io/etcd:3.5.9-0',
  args: ['--listen-client-urls=http://0.0.0.0:2379'],
  readinessProbe: { grpc: { port: 2379, service }, periodSeconds: 2 },
});
const PODS = [
  ...['moved', 'away', 'loop'].map((name) => pod(name, probing(`/${name}`))),
  pod('store', etcd('')),
  pod('neighbor', etcd('other'), { nodeName: 'control-plane' }),
  pod('member', {}, { securityContext: { runAsUser: 1000, runAsGroup: 700, fsGroup: 600 } }),
  pod(
    'data',
    { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    { volumes: [{ name: 'v', image: { reference: 'quay.io/crio/artifact:v1' } }] },
  ),
];

describe('probes and users', () => {
  let student: Student;
  beforeAll(async () => {
    student = await resumedCluster('probes-and-users', { controlPlanes: 1, workers: 1 });
    await student.sh(`printf %s '${JSON.stringify({ apiVersion: 'v1', kind: 'List', items: PODS })}' | kubectl create -f -; sleep 12`);
  });

  it.each([
    ['kubectl events --for pod/moved', /statuscode: 503/],
    ['kubectl get pod away; kubectl events --for pod/away', /1\/1.*ProbeWarning.*Readiness probe warning: Probe terminated redirects/s],
    ['kubectl events --for pod/loop', /stopped after 10 redirects/],
    ['kubectl get pod store', /1\/1/],
    ['kubectl exec store -- sh -c "etcdctl put a b; etcdctl get --prefix \'\'"', /^OK\na\nb\n$/],
    ['kubectl events --for pod/neighbor', /NotFound desc = unknown service/],
    ['kubectl exec member -- id', /groups=600,700,50000\(group-defined-in-image\)\n/],
    ['echo exit | kubectl exec -i member -- bash -i 2>&1', /user-defined-in-image@member:\/\$ /],
    ['kubectl get node worker-1 -o jsonpath={.status.features}', /"supplementalGroupsPolicy":true/],
    ['kubectl exec data -- sh -c "ls /v; cat /v/dir/file"', /^dir\nfile\n1\n$/],
  ])('%s', async (line, expected) => expect(await student.sh(line)).toMatch(expected));

  it("restores an etcd pod's own data with a snapshot", async () => {
    const { lab, settle, sh } = student;
    const inBoth = (words: string) => sh(`for pod in store neighbor; do kubectl exec $pod -- etcdctl ${words}; done`);
    await inBoth('put /key before');
    const { id } = await settle(lab.snapshots.take());
    await inBoth('put /key after');
    await settle(lab.snapshots.restore(id));
    await sh('sleep 5');
    expect(await inBoth('get --prefix /')).toBe('/key\nbefore\n'.repeat(2));
    expect(await sh('kubectl get pod store')).toMatch(/1\/1 +Running +0 /);
    await inBoth('del /key');
  });

  it("doesn't take an etcd pod for the cluster's etcd", async () => {
    const machines = await student.lab.machines.list();
    const describeMachine = (wanted: string) => JSON.stringify(machines.find(({ name }) => name === wanted));
    expect(describeMachine('worker-1')).not.toContain('etcd');
    expect(describeMachine('control-plane')).toContain(`"${ETCD.version}"`);
  });
});

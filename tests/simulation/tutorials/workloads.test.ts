/** The tutorials on DaemonSets and StatefulSets read a node's identity, break a probe and query a MySQL replica. */
import { beforeAll, expect, it } from 'vitest';
import { hereDocument, resumedCluster, type Student } from '../student.ts';

const POD = `
apiVersion: v1
kind: Pod
metadata: { name: by-file }
spec:
  nodeName: worker-1
  volumes:
    [{ name: options, configMap: { name: options } }, { name: id, hostPath: { path: /etc/machine-id, type: File } }, { name: tmp, emptyDir: {} }]
  containers:
    - name: db
      image: mysql:8.4
      env: [{ name: MYSQL_ALLOW_EMPTY_PASSWORD, value: 'yes' }]
      readinessProbe: { periodSeconds: 1, exec: { command: [mysql, -e, show databases] } }
      volumeMounts: [{ name: options, mountPath: /etc/mysql/conf.d }, { name: id, mountPath: /node-id }]`;

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('tutorial workloads');
  for (const line of [
    hereDocument('my.cnf', '[mysqld]\nsuper_read_only'),
    hereDocument('pod.yaml', POD),
    'kubectl create configmap options --from-file my.cnf && kubectl create -f pod.yaml',
    'kubectl run by-flag --image mysql:8.4 --env MYSQL_ALLOW_EMPTY_PASSWORD=yes -- --read-only',
    'kubectl run primary --image mysql:8.4 --env MYSQL_ALLOW_EMPTY_PASSWORD=yes -- --read-only=OFF',
    'kubectl wait --for condition=Ready pods --all --timeout 50s && sleep 2',
  ])
    await student.sh(line);
});

it('mounts the machine ID that the Node reports', async () => {
  const id = await student.sh('kubectl get node worker-1 -o jsonpath={.status.nodeInfo.machineID}');
  expect(await student.sh('kubectl exec by-file -- cat /node-id')).toBe(`${id}\n`);
});

it.each([
  ['by-file', 'select * from shop.socks', true],
  ['by-flag', 'select * from sys.socks', true],
  ['by-file', 'create database sys', false],
  ['primary', 'select * from shop.socks', false],
])('on %s, the error of "%s" mentions replication: %s', async (pod, sql, isExplained) => {
  const output = await student.sh(`kubectl exec ${pod} -- mysql -e '${sql}' 2>&1; true`);
  expect(output).toMatch(/^ERROR 1\d{3} /);
  expect(output.includes('has no replication')).toBe(isExplained);
});

// The page promises an unready pod, but a real cluster behaves like this: https://github.com/kubernetes/website/issues/17511
it("keeps a pod ready while its probe's program is moved away", async () => {
  const readinessAfter = (command: string): Promise<string> =>
    student.sh(`kubectl exec by-file -- ${command} && sleep 6 && kubectl get pod by-file --no-headers`);
  expect(await readinessAfter('mv /usr/bin/mysql /tmp/')).toContain(' 1/1 ');
  expect(await student.sh('kubectl events --for pod/by-file')).toContain('Readiness probe errored');
  expect(await readinessAfter('mv /tmp/mysql /usr/bin/')).toContain(' 1/1 ');
});

it("doesn't warn about an emptyDir that a drain is allowed to delete", async () => {
  const drain = 'kubectl drain worker-1 --force --ignore-daemonsets --dry-run=client';
  expect(await student.sh(`${drain} 2>&1; true`)).toContain('cannot delete Pods with local storage');
  expect(await student.sh(`${drain} --delete-emptydir-data 2>&1`)).not.toContain('local storage');
});

it("reports a watched pod that doesn't exist in the server's words", async () => {
  expect(await student.sh('kubectl get pod gone --watch 2>&1; true')).toBe('Error from server (NotFound): pods "gone" not found\n');
});

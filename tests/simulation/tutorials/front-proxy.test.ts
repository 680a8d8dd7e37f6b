/** The components use the `--requestheader-*` flags that kubeadm gives them. */
import { beforeAll, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';
import { undoAfterTest } from '../undo.ts';

let student: Student;
beforeAll(async () => {
  student = await resumedCluster('front proxy', { controlPlanes: 1, workers: 1 });
});

const curl = (args: string, client = 'front-proxy-client'): Promise<string> =>
  student.sh(`ssh control-plane 'cd /etc/kubernetes/pki; curl -sk --cert ${client}.crt --key ${client}.key ${args}'`);

it('a new cluster logs no warning about these flags or the Service range', async () => {
  const dump = await student.sh('kubectl cluster-info dump');
  expect(dump).toContain('Starting version=');
  expect(dump).not.toMatch(/no effect.*--(requestheader|service-cluster)/);
});

it('the controller manager believes only the front proxy about a user', async () => {
  const url = 'https://127.0.0.1:10257/metrics';
  expect(await curl(`-H X-Remote-User:jane ${url}`)).toMatch(/jane.* cannot get path/);
  expect(await curl(`-H X-Remote-User:jane -H X-Remote-Group:system:monitoring ${url}`)).toContain('# HELP');
  expect(await curl(url)).toContain('Unauthorized');
  expect(await curl(`-H X-Remote-User:jane ${url}`, 'apiserver-kubelet-client')).not.toContain('jane');
});

it('the API server reads the headers that its flags name', async () => {
  await undoAfterTest(student);
  await student.sh('ssh control-plane sed -i s/X-Remote/My/ /etc/kubernetes/manifests/kube-apiserver.yaml');
  await student.simulation.run(60_000);
  const review = '-H Content-Type:application/json -d {} https://127.0.0.1:6443/apis/authentication.k8s.io/v1/selfsubjectreviews';
  expect(JSON.parse(await curl(`-H My-User:jane -H My-Group:dev -H My-Extra-a%2Fb:c ${review}`))).toMatchObject({
    status: { userInfo: { username: 'jane', groups: ['dev', 'system:authenticated'], extra: { 'a/b': ['c'] } } },
  });
  expect(await curl(`-H X-Remote-User:jane ${review}`)).not.toContain('jane');
});

/** Finalizers hold a ServiceCIDR while Services use its addresses, and a Job's pod until it has a final phase. */
import { beforeAll, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';
import { undoAfterTest } from '../undo.ts';

let student: Student;
const addRange = (name: string, cidr: string): Promise<string> => {
  const object = { apiVersion: 'networking.k8s.io/v1', kind: 'ServiceCIDR', metadata: { name }, spec: { cidrs: [cidr] } };
  return student.sh(`echo '${JSON.stringify(object)}' | kubectl create -f - && kubectl wait --for condition=Ready servicecidr ${name}`);
};
const addService = (name: string, address = ''): Promise<string> =>
  student.sh(`kubectl create service clusterip ${name} --tcp 80 --clusterip '${address}' -o jsonpath={.spec.clusterIP}`);
const deleteRange = (name: string): Promise<string> =>
  student.sh(
    `kubectl delete servicecidr ${name} --wait=false >/dev/null; sleep 16; kubectl get servicecidr ${name} --ignore-not-found -o jsonpath={..reason}`,
  );

beforeAll(async () => {
  student = await resumedCluster('service ranges');
});

it.each(['Never', 'OnFailure'])('fails a deleted pod that never started, with restart policy %s', async (restartPolicy) => {
  const name = restartPolicy.toLowerCase();
  const template = { spec: { restartPolicy, containers: [{ name, image: 'ngnix' }] } };
  const job = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name },
    spec: { backoffLimit: 0, podReplacementPolicy: 'Failed', template },
  };
  await student.sh(
    `echo '${JSON.stringify(job)}' | kubectl create -f - && sleep 3 && kubectl delete pods -l job-name=${name} --timeout 20s`,
  );
  expect(await student.sh(`kubectl wait --for condition=Failed job/${name} -o jsonpath={.status.failed}`)).toBe('1');
});

it('routes an added range, and keeps it while a Service depends on it', async () => {
  await student.sh('kubectl run web --image nginx -l app=web && kubectl wait --for condition=Ready pod/web');
  await expect(addService('web', '172.30.0.9')).rejects.toThrow('does not match the current range');
  await addRange('narrow', '172.30.0.0/28');
  await addService('web', '172.30.0.9');
  expect(await deleteRange('narrow')).toBe('Terminating');
  expect(await student.sh('kubectl exec web -- curl -s 172.30.0.9')).toContain('nginx');
  await expect(addService('late', '172.30.0.8')).rejects.toThrow('does not match the current range');
  await addRange('wide', '172.30.0.0/24');
  await student.sh('kubectl wait --for delete servicecidr narrow');
  expect(await deleteRange('wide')).toBe('Terminating');
  await student.sh('kubectl delete service web && kubectl wait --for delete servicecidr wide');
});

it('continues in the next range when one is deleted or full', async () => {
  await undoAfterTest(student);
  expect(await deleteRange('kubernetes')).toBe('Terminating');
  await addRange('first', '172.31.0.0/30');
  expect([await addService('a'), await addService('b')]).toEqual(['172.31.0.1', '172.31.0.2']);
  await expect(addService('c')).rejects.toThrow('service: Internal error occurred: failed to allocate a serviceIP: range is full');
  await addRange('second', '172.31.1.0/30');
  expect(await addService('c')).toBe('172.31.1.1');
});

/** The API server validates lists within an object, and waits for every finalizer. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { apply, fieldOf, outputOf, pod } from '../../workload.ts';

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('objects', { controlPlanes: 1, workers: 1 });
});
afterAll(() => student.lab.close());

it('keeps a deleted object until its last finalizer is removed', async () => {
  await apply(student, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'held', finalizers: ['a.io/one', 'a.io/two'] } });
  const removeOne = `kubectl patch cm held --type json -p '[{"op":"remove","path":"/metadata/finalizers/0"}]'`;
  await student.sh(`kubectl delete cm held --wait=false && ${removeOne}`);
  expect(await fieldOf(student, 'cm held', '.metadata.finalizers')).toBe('["a.io/two"]');
  expect(await outputOf(student, `${removeOne} && kubectl get cm held`)).toContain('(NotFound)');
});

const service = (...ports: object[]) => ({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'twice' }, spec: { ports } });
const twice = (item: object) => [item, item];
it.each([
  ['spec.ports[1].name: Duplicate value', service({ name: 'a', port: 80 }, { name: 'a', port: 81 })],
  ['spec.ports[1]: Duplicate value', service({ name: 'a', port: 80 }, { name: 'b', port: 80 })],
  ['spec.ports[1].name: Required value', service({ name: 'a', port: 80 }, { port: 81 })],
  ['spec.volumes[1].name: Duplicate value', pod('twice', {}, { volumes: twice({ name: 'a', emptyDir: {} }) })],
  ['spec.containers[0].ports[1].name: Duplicate value', pod('twice', { ports: twice({ name: 'a', containerPort: 80 }) })],
  ['spec.containers[0].ports[1].hostPort: Duplicate value', pod('twice', { ports: twice({ containerPort: 80, hostPort: 80 }) })],
  ['spec.initContainers[0].name: Duplicate value', pod('twice', {}, { initContainers: [{ name: 'main', image: 'nginx' }] })],
])('refuses an object with %s', async (error, object) => {
  expect(await outputOf(student, `kubectl create -f - <<< '${JSON.stringify(object)}'`)).toContain(error);
});

/** A role's resource names, and a binding's ServiceAccount from another namespace. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../../student.ts';
import { outputOf } from '../../../workload.ts';

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('rbac', { controlPlanes: 1, workers: 1 });
});
afterAll(() => student.lab.close());

it("grants a role only to the bound namespace's account, and only for the named objects", async () => {
  await student.sh('kubectl create role one --verb=get,list --resource=configmaps --resource-name=open');
  await student.sh('kubectl create rolebinding one --role=one --serviceaccount=far:app');
  const can = (namespace: string, action: string) =>
    outputOf(student, `kubectl auth can-i ${action} --as system:serviceaccount:${namespace}:app`);
  expect(await can('far', 'get cm/open')).toBe('yes');
  expect([await can('far', 'get cm/other'), await can('far', 'list cm'), await can('default', 'get cm/open')]).toEqual(['no', 'no', 'no']);
});

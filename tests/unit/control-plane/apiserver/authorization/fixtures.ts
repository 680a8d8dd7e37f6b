/** A user, paths and a way to create objects, for tests of access. */
import type { Lab } from '../lab/server.ts';

export const rbac = '/apis/rbac.authorization.k8s.io/v1';
export const student = { name: 'student', groups: ['students'] };
export const pods = '/api/v1/namespaces/default/pods';

export async function must(lab: Lab, path: string, body: object): Promise<{ metadata: { uid: string } }> {
  const response = await lab.ask({ method: 'POST', path, body });
  if (response.status !== 201) throw new Error(response.text);
  return response.json;
}

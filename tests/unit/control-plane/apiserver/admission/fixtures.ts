/** An API server with a limit or a quota, and pods that ask for resources. */
import { expect } from 'vitest';
import { startLab, type Lab, type ApiResponse } from '../lab/server.ts';

export const podOf = (name: string, resources?: object): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { automountServiceAccountToken: false, containers: [{ name: 'c', image: 'busybox', ...(resources ? { resources } : {}) }] },
});
export const at = (plural: string): string => `/api/v1/namespaces/default/${plural}`;
export const create = (lab: Lab, plural: string, body: object): Promise<ApiResponse> => lab.ask({ method: 'POST', path: at(plural), body });

export async function labWith(plural: string, body: object): Promise<Lab> {
  const lab = await startLab();
  await create(lab, 'serviceaccounts', { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } });
  expect((await create(lab, plural, body)).status).toBe(201);
  return lab;
}

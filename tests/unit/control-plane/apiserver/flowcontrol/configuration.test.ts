import { describe, expect, it } from 'vitest';
import { startLab, type ApiResponse } from '../lab/server.ts';

const flow = '/apis/flowcontrol.apiserver.k8s.io/v1';
const flowOf = (response: ApiResponse): string | undefined => response.header('x-kubernetes-pf-flowschema-uid');

describe('flow schemas', () => {
  it('are there from the start, and answers name the one of the request', async () => {
    const lab = await startLab();
    const { json } = await lab.ask({ path: `${flow}/flowschemas` });
    expect(json.items).toHaveLength(11);
    const uidOf = (name: string): string =>
      json.items.find(({ metadata }: { metadata: { name: string } }) => metadata.name === name).metadata.uid;
    expect(flowOf(await lab.ask({ path: '/version' }))).toBe(uidOf('exempt'));
    const node = { name: 'system:node:worker-1', groups: ['system:nodes', 'system:authenticated'] };
    expect(flowOf(await lab.ask({ path: '/api/v1/nodes/worker-1', as: node }))).toBe(uidOf('system-node-high'));
    expect(flowOf(await lab.ask({ path: '/api/v1/pods', as: node }))).toBe(uidOf('system-nodes'));
    const scheduler = { name: 'system:kube-scheduler', groups: ['system:authenticated'] };
    expect(flowOf(await lab.ask({ path: '/api/v1/pods', as: scheduler }))).toBe(uidOf('kube-scheduler'));
    expect(flowOf(await lab.ask({ path: '/readyz', as: null }))).toBe(uidOf('probes'));
    const response = await lab.ask({ path: '/api/v1/pods', as: { name: 'student', groups: ['students', 'system:authenticated'] } });
    expect(flowOf(response)).toBe(uidOf('global-default'));
    const level = await lab.ask({ path: `${flow}/prioritylevelconfigurations/global-default` });
    expect(response.header('x-kubernetes-pf-prioritylevel-uid')).toBe(level.json.metadata.uid);
  });
});

import { beforeEach, describe, expect, it } from 'vitest';
import type { Lab } from '../lab/server.ts';
import { pods, startLabWithPods } from './fixtures.ts';

describe('subresources', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithPods();
  });

  it('binding means the pod that its sender saw', async () => {
    const bind = (uid: string) =>
      lab.ask({
        method: 'POST',
        path: `${pods}/free/binding`,
        body: { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'free', uid }, target: { kind: 'Node', name: 'worker-1' } },
      });
    const { uid } = (await lab.ask({ path: `${pods}/free` })).json.metadata;
    const foreign = await bind('another');
    expect([foreign.status, foreign.json.reason]).toEqual([409, 'Conflict']);
    expect(foreign.json.message).toContain(`Precondition failed: UID in precondition: another, UID in object meta: ${uid}`);
    expect((await bind(uid)).status).toBe(201);
  });

  it('a refusal names the pod, or the beginning of its name', async () => {
    const pod = (metadata: object) => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata,
      spec: { serviceAccountName: 'none', containers: [{ name: 'a', image: 'nginx' }] },
    });
    const refuse = async (metadata: object) => (await lab.ask({ method: 'POST', path: pods, body: pod(metadata) })).json.message;
    const why = 'is forbidden: error looking up service account default/none: serviceaccount "none" not found';
    expect(await refuse({ name: 'x' })).toBe(`pods "x" ${why}`);
    expect(await refuse({ generateName: 'x-' })).toBe(`pods "x-" ${why}`);
  });
});

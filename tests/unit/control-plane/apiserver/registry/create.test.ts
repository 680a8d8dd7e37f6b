import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from '../lab/server.ts';
import { expectCachesUnchanged, pod, pods } from './fixtures.ts';

describe('objects', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithAccount();
  });

  afterEach(() => expectCachesUnchanged(lab));

  it('creates a pod with defaults, admission and managed fields, and stores it under its real key', async () => {
    const created = await lab.ask({ method: 'POST', path: pods, body: pod('one', { labels: { app: 'one' } }) });
    expect(created.status, created.text).toBe(201);
    expect(created.json.spec).toMatchObject({
      serviceAccountName: 'default',
      priority: 0,
      restartPolicy: 'Always',
      schedulerName: 'default-scheduler',
    });
    expect(created.json.spec.tolerations).toHaveLength(2);
    expect(created.json.spec.volumes[0].name).toMatch(/^kube-api-access-[a-z0-9]{5}$/);
    expect(created.json.metadata.managedFields[0]).toMatchObject({ manager: 'oracle', operation: 'Update' });
    expect(created.json.status).toEqual({ phase: 'Pending', qosClass: 'BestEffort' });
    expect(lab.etcd.keys()).toContain('/registry/pods/default/one');
    const stored = JSON.parse(lab.etcd.value('/registry/pods/default/one')!);
    expect(stored.metadata.resourceVersion).toBeUndefined();
    const got = await lab.ask({ path: `${pods}/one` });
    expect(got.json.metadata.resourceVersion).toBe(String(lab.etcd.revision));
    expect(got.json).toEqual(created.json);
  });

  it('refuses the same name twice', async () => {
    await lab.ask({ method: 'POST', path: pods, body: pod('one') });
    const again = await lab.ask({ method: 'POST', path: pods, body: pod('one') });
    expect(again.status).toBe(409);
    expect(again.json.message).toBe('pods "one" already exists');
  });
});

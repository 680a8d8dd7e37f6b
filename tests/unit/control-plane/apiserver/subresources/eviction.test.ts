import { beforeEach, describe, expect, it } from 'vitest';
import type { Lab } from '../lab/server.ts';
import { merge, pods, startLabWithPods } from './fixtures.ts';

describe('subresources', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithPods();
  });

  it('eviction deletes, and knows no pod that is not there', async () => {
    const eviction = (name: string) => ({
      method: 'POST',
      path: `${pods}/${name}/eviction`,
      body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } },
    });
    expect((await lab.ask(eviction('two'))).status).toBe(201);
    expect((await lab.ask({ path: `${pods}/two` })).json.metadata.deletionTimestamp).toBeDefined();
    expect((await lab.ask({ path: `${pods}/two` })).json.status.conditions).toContainEqual(
      expect.objectContaining({
        type: 'DisruptionTarget',
        status: 'True',
        reason: 'EvictionByEvictionAPI',
        message: 'Eviction API: evicting',
      }),
    );
    expect((await lab.ask(eviction('nope'))).json.message).toBe('pods "nope" not found');
  });

  it('eviction takes what the budget allows and marks the pod, and is refused beyond it', async () => {
    const budget = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'b' },
      spec: { selector: { matchLabels: { a: 'b' } } },
    };
    const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
    await lab.ask({ method: 'POST', path: budgets, body: budget });
    const ready = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
    for (const name of ['two', 'free']) {
      await lab.ask({ method: 'PATCH', path: `${pods}/${name}`, headers: merge, body: { metadata: { labels: { a: 'b' } } } });
      await lab.ask({ method: 'PATCH', path: `${pods}/${name}/status`, headers: merge, body: { status: ready } });
    }
    const evict = (name: string, query = '') =>
      lab.ask({
        method: 'POST',
        path: `${pods}/${name}/eviction${query}`,
        body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } },
      });
    const causeOf = ({ json }: { json: { details: { causes: { message: string }[] } } }) => json.details.causes[0]!.message;
    const uncounted = await evict('two');
    expect([uncounted.status, uncounted.header('retry-after')]).toEqual([429, '10']);
    expect(causeOf(uncounted)).toBe('The disruption budget b is still being processed by the server.');
    const status = { observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2 };
    await lab.ask({ method: 'PATCH', path: `${budgets}/b/status`, headers: merge, body: { status } });
    expect((await evict('two', '?dryRun=All')).status).toBe(201);
    expect((await evict('two')).status).toBe(201);
    const { json: pod } = await lab.ask({ path: `${pods}/two` });
    expect(pod.metadata.deletionTimestamp).toBeDefined();
    expect(pod.status.conditions).toContainEqual(
      expect.objectContaining({
        type: 'DisruptionTarget',
        status: 'True',
        reason: 'EvictionByEvictionAPI',
        message: 'Eviction API: evicting',
      }),
    );
    const { json: counted } = await lab.ask({ path: `${budgets}/b` });
    expect(counted.status).toMatchObject({ disruptedPods: { two: expect.any(String) as string } });
    const refused = await evict('free');
    expect([refused.status, refused.json.message]).toEqual([429, "Cannot evict pod as it would violate the pod's disruption budget."]);
    expect(causeOf(refused)).toBe('The disruption budget b needs 1 healthy pods and has 2 currently');
  });
});

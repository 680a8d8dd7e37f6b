import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from '../lab/server.ts';
import { createHealthChecks, postStartHooks } from '../../../../../src/control-plane/apiserver/health/checks.ts';

describe('answers', () => {
  let lab: Lab;
  beforeAll(async () => {
    lab = await startLabWithAccount();
  });
  afterAll(() => lab.server.stop());

  it('tell each check of health by itself, and what cannot be excluded', async () => {
    const text = async (path: string): Promise<string> => (await lab.ask({ path })).text;
    expect(await text('/livez/ping')).toBe('ok');
    expect(await text('/readyz/poststarthook/rbac/bootstrap-roles')).toBe('ok');
    expect((await lab.ask({ path: '/readyz/none' })).status).toBe(404);
    expect(await text('/livez?verbose&exclude=etcd&exclude=none')).toMatch(
      /^\[\+\]ping ok\n\[\+\]log ok\n\[\+\]etcd excluded: ok\n[\s\S]*\nwarn: some health checks cannot be excluded: no matches for "none"\nlivez check passed\n$/,
    );
  });
});

function setUp() {
  const state = { isEtcdUp: true, unsynced: [] as string[], logs: [] as string[], readiness: [] as boolean[] };
  const etcd = (): Promise<void> => (state.isEtcdUp ? Promise.resolve() : Promise.reject(new Error('no quorum')));
  const health = createHealthChecks({
    etcd,
    etcdReadiness: etcd,
    informersUnsynced: () => state.unsynced,
    log: (line) => state.logs.push(line),
    onReadiness: (isReady) => state.readiness.push(isReady),
  });
  for (const hook of postStartHooks) health.hookDone(hook);
  const get = async (path: string, query = '') => (await health.serve(path, new URLSearchParams(query)))?.body as string | undefined;
  return { state, health, get };
}

it('withholds the reason for a failure, except from the log and the check itself', async () => {
  const { state, get } = setUp();
  expect(await get('/livez')).toBe('ok');
  expect(await get('/livez', 'verbose')).toMatch(/autoregister-completion ok\n.*\n.*openapiv3-controller ok\nlivez check passed\n$/);
  state.isEtcdUp = false;
  expect(await get('/livez')).toMatch(/^\[\+\]ping ok\n\[\+\]log ok\n\[-\]etcd failed: reason withheld\n[^]*\nlivez check failed\n$/);
  expect([await get('/livez', 'exclude=etcd'), await get('/livez/etcd'), await get('/other')]).toEqual([
    'ok',
    'internal server error: no quorum\n',
    undefined,
  ]);
  expect([state.logs, state.readiness]).toEqual([['etcd check failed: livez\nno quorum'], []]);
});

it('is live but not ready while its caches are empty or it is shutting down', async () => {
  const { state, health, get } = setUp();
  await get('/readyz');
  state.unsynced = ['pods'];
  health.shutDown();
  await get('/readyz');
  expect([await get('/healthz'), state.readiness]).toEqual(['ok', [true, false]]);
  expect(state.logs).toEqual([
    'informer-sync check failed: readyz\n1 informers not started yet: pods',
    'shutdown check failed: readyz\nprocess is shutting down',
  ]);
});

it('has metrics for the checks that have run', async () => {
  const { state, health, get } = setUp();
  await get('/livez');
  state.isEtcdUp = false;
  await get('/livez');
  expect(health.metricsText().match(/(?<=^kubernetes_).*"(etcd|log)".*/gm)).toEqual([
    'healthcheck{name="etcd",type="livez"} 0',
    'healthcheck{name="log",type="livez"} 1',
    'healthchecks_total{name="etcd",status="error",type="livez"} 1',
    'healthchecks_total{name="etcd",status="success",type="livez"} 1',
    'healthchecks_total{name="log",status="success",type="livez"} 2',
  ]);
});

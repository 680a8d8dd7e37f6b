import { expect, it } from 'vitest';
import { createInFlightRouter, PriorityRouter, type Router } from '../../../../../src/control-plane/apiserver/flowcontrol/router.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';
import { LEVELS, schemaRequest } from '../../../../real/flow-control-cases.ts';
import { createTestCheckpoint } from '../lab/checkpoint.ts';
import { post } from '../lab/requests.ts';
import { admin, startBareLab, startLab } from '../lab/server.ts';

const ann = { name: 'ann', groups: ['team', 'system:authenticated'] };
const routeOf = (router: Router, path: string, user = ann, method = 'GET') => router.route(requestInfoOf(method, `/api/v1/${path}`), user);

it('has one limit for reads and one for writes without priority and fairness', async () => {
  const { core } = (await startLab({ started: false, config: { maxInFlight: 7, maxMutatingInFlight: 0 } })).server;
  const router = createInFlightRouter(core);
  const routes = [
    routeOf(router, 'pods'),
    routeOf(router, 'pods', ann, 'POST'),
    routeOf(router, 'pods', admin),
    routeOf(router, 'pods?watch=1'),
  ];
  expect(routes.map((route) => route?.level.limit)).toEqual([7, Infinity, Infinity, undefined]);
});

it('assumes the defaults until its caches are filled, and limits watches but not streams', async () => {
  const router = new PriorityRouter((await startLab({ started: false })).server.core);
  const routes = [routeOf(router, 'pods?watch=1'), routeOf(router, 'pods', { name: 'bob', groups: [] }), routeOf(router, 'pods/a/exec')];
  expect(routes.map((route) => route?.level.name)).toEqual(['global-default', 'catch-all', undefined]);
  expect(router.levels.map(({ name }) => name)).toEqual(router.levels.map(({ name }) => name).sort());
});

it('skips a schema until its level exists', async () => {
  const lab = await startBareLab();
  const router = new PriorityRouter(lab.server.core);
  const rule = { verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true };
  await lab.ask(schemaRequest('team', 'own', 'team', 700, { resourceRules: [rule] }));
  await lab.ask({ path: LEVELS });
  expect(routeOf(router, 'pods')?.level.name).toBe('catch-all');
  await post(lab, LEVELS, {
    metadata: { name: 'own' },
    spec: { type: 'Limited', limited: { nominalConcurrencyShares: 10, limitResponse: { type: 'Reject' } } },
  });
  expect(routeOf(router, 'pods')?.level).toMatchObject({ name: 'own', schemas: ['team'], bounds: { nominal: 400 }, limit: 400 });
});

it('measures demand at every tenth second, and keeps it across a resume', async () => {
  const checkpoint = createTestCheckpoint();
  const { server, clock } = await startLab({ started: false });
  const router = new PriorityRouter({ ...server.core, checkpoint });
  const peakAfter = async (ms: number, of = router) => (await clock.advance(ms), routeOf(of, 'pods')?.level.demand.peak);
  await clock.advance(4_000);
  routeOf(router, 'pods')?.level.meter.add(9, 4_000);
  expect([await peakAfter(5_999), await peakAfter(1)]).toEqual([0, 9]);
  const resumed = new PriorityRouter({ ...server.core, checkpoint: checkpoint.resume() });
  expect([await peakAfter(0, resumed), await peakAfter(10_000, resumed)]).toEqual([9, 0]);
});

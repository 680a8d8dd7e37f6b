import { expect, test } from 'vitest';
import {
  defineController,
  informerFactory,
  resources,
  startController,
  watchObjects,
  type ControllerBody,
  type ControllerContext,
} from '#client';
import { clientCluster } from './client-bench.ts';
import { podOf } from './fake-api.ts';

/** Runs a controller that watches pods, of which `web` exists. Each reconcile gets the next of `outcomes`. */
async function running(...outcomes: ControllerBody['reconcile'][]) {
  const { client, process, api, simulation } = await clientCluster('controller');
  const stop = new AbortController();
  const informers = informerFactory({ client, clock: process.clock, random: process.random });
  const keys: string[] = [];
  const reconcile: ControllerBody['reconcile'] = async (key) => {
    keys.push(key);
    return outcomes.shift()?.(key);
  };
  const body = {
    watches: [watchObjects(informers.informer(resources.pods))],
    reconcile,
    backOff: { baseDelayMs: 2_000, maxDelayMs: 60_000 },
  };
  api.put(podOf('web'));
  const context = { clock: process.clock, telemetry: process.telemetry, signal: stop.signal } as ControllerContext;
  startController(defineController({ name: 'test', workers: 1, build: () => body }), context);
  informers.start(new AbortController().signal);
  const keysAfter = (ms: number): Promise<string[]> => simulation.run(ms).then(() => keys.splice(0));
  expect(await keysAfter(500)).toEqual(['default/web']);
  return { api, stop, keysAfter };
}

test('added and deleted objects are reconciled until the controller stops', async () => {
  const { api, stop, keysAfter } = await running();
  api.put(podOf('db'));
  api.remove('pods', 'default/web');
  expect(await keysAfter(500)).toEqual(['default/db', 'default/web']);
  stop.abort();
  api.put(podOf('late'));
  expect(await keysAfter(500)).toEqual([]);
});

test.each([
  ['fails', () => Promise.reject(new Error('conflict'))],
  ['asks for it', () => Promise.resolve({ requeueAfterMs: 2_000 })],
])('a key is reconciled once more after a delay if its reconcile %s', async (_, outcome) => {
  const { keysAfter } = await running(outcome);
  expect(await keysAfter(1_000)).toEqual([]);
  expect(await keysAfter(10_000)).toEqual(['default/web']);
});

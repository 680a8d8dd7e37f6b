/** A running scheduler without leader election, against an API in memory. */
import type { EventsV1Event, Pod } from '#api';
import type { Telemetry } from '#host';
import { CURRENT, releaseNamed } from '#releases';
import type { Plugin } from '../../../../src/control-plane/scheduler/framework.ts';
import { startScheduler } from '../../../../src/control-plane/scheduler/scheduler.ts';
import { clientCluster } from '../../kubernetes/client/client-bench.ts';
import { withPlugins } from './world.ts';

/** Starts a scheduler on these objects. `extra` runs before the default plugins. */
export async function runScheduler(objects: readonly object[], extra: Omit<Plugin, 'name'> = {}) {
  const { simulation, api, process, client, settled } = await clientCluster('scheduler');
  for (const object of objects) api.put(object);
  const logs: string[] = [];
  /** The attributes of each scheduling attempt's span. */
  const attempts: Record<string, unknown>[] = [];
  const telemetry: Telemetry = {
    ...process.telemetry,
    log: (_level, message) => void logs.push(message),
    span: (name, attributes) => ({ ...process.telemetry.span(name), end: (more) => void attempts.push({ ...attributes, ...more }) }),
  };
  const running = new AbortController();
  const profiles = [{ schedulerName: 'default-scheduler', plugins: withPlugins({ name: 'Extra', ...extra }) }];
  const { clock, random } = process;
  await settled(
    startScheduler({ release: releaseNamed(CURRENT), client, clock, random, telemetry, hostname: 'm', profiles }, running.signal),
  );
  await simulation.run(200);
  const podNamed = (name: string): Pod => api.get<Pod>('pods', `default/${name}`)!;
  return {
    api,
    logs,
    attempts,
    clock,
    podNamed,
    run: (ms: number) => simulation.run(ms),
    stop: () => running.abort(),
    /** Stores the objects, and runs until a first backoff is over. */
    async put(...changed: object[]): Promise<void> {
      for (const object of changed) api.put(object);
      await simulation.run(1_500);
    },
    nodeOfPod: (name: string) => podNamed(name).spec?.nodeName,
    events: () => api.list<EventsV1Event>('events').map(({ reason, note }) => `${reason}: ${note}`),
    metrics: (prefix: string) =>
      telemetry.metrics
        .text()
        .split('\n')
        .filter((line) => line.startsWith(prefix)),
  };
}

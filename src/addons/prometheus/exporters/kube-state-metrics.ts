/** kube-state-metrics exposes the state of API objects as metrics. While the API server is down, it serves the last known state. */
import { informerFactory, klogTelemetry } from '#client';
import type { Program } from '#host';
import { clientOf, serverProgram, listenAt, metricsHandler } from '../../base/server.ts';
import { collectors } from './object-metrics.ts';

const FLAGS = { string: 'host telemetry-host resources', int: 'port telemetry-port' } as const;

export const kubeStateMetrics: Program = serverProgram(FLAGS, async (process, flags) => {
  const { clock, random } = process;
  const telemetry = klogTelemetry(process);
  const informers = informerFactory({ client: clientOf(process), clock, random, telemetry, trimsManagedFields: true });
  const wanted = flags.list('resources');
  const active = collectors().filter(({ plural }) => wanted.length === 0 || wanted.includes(plural));
  const names = active.map(({ plural }) => plural);
  const unknown = wanted.filter((name) => !names.includes(name));
  if (unknown.length > 0) telemetry.log('warning', `these resources have no metrics here: ${unknown.join()}`);
  telemetry.log('info', `"Active resources" activeStoreNames="${names.join()}"`);
  const pages = active.map(({ watch }) => watch(informers));
  informers.start(new AbortController().signal);
  const serve = (prefix: string, port: number, page: () => string): Promise<void> =>
    listenAt(process, `${flags.get(`${prefix}host`) ?? ''}:${flags.number(`${prefix}port`, port)}`, metricsHandler(page));
  await serve('', 8080, () => pages.map((page) => page()).join(''));
  await serve('telemetry-', 8081, () => telemetry.metrics.text());
});

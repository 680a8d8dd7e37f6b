/** Compares API Priority and Fairness with a real kube-apiserver's. The lab's API server runs alone, with its etcd in memory. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { HttpResponse } from '#host';
import { releaseNamed, type Minor } from '#releases';
import type { ApiServerConfig } from '../../src/control-plane/apiserver/config.ts';
import { createManualClock } from '../unit/control-plane/apiserver/lab/manual-clock.ts';
import { startLab } from '../unit/control-plane/apiserver/lab/server.ts';
import { PLAIN_WRITES_MAX } from './flow-control-cases.ts';
import { probeFlowControl, probePlainLimits, type Observations } from './flow-control-probe.ts';
import type { RealOptions, RealServer } from './real-server.ts';
import type { Report } from './report.ts';
import { headersOf, parseResponse, type Server } from './server.ts';
import { allowSlowly, withSlowWebhook } from './slow-webhook.ts';

const POINTS_MAX = 10;
const STEP_MS = 100;

type Probe = typeof probeFlowControl;
type WithServer = (flags: RealOptions['flags'], task: (real: RealServer) => Promise<Observations>) => Promise<Observations>;

const recordingPath = (version: Minor): string => `tests/real/recorded/flow-control-${version}.json`;
export const readFlowControl = (version: Minor): Observations => JSON.parse(readFileSync(recordingPath(version), 'utf8')) as Observations;
export const writeFlowControl = (version: Minor, seen: Observations): void =>
  writeFileSync(recordingPath(version), `${JSON.stringify(seen, null, 2)}\n`);

export async function flowControlOnReal(withServer: WithServer): Promise<Observations> {
  const run = (probe: Probe, flags: RealOptions['flags']): Promise<Observations> =>
    withServer(flags, (real) => withSlowWebhook(real, (clientConfig) => probe(real, clientConfig)));
  return {
    // By default, it counts the objects for its estimates only once a minute.
    ...(await run(probeFlowControl, { 'etcd-count-metric-poll-period': '2s' })),
    ...(await run(probePlainLimits, { 'enable-priority-and-fairness': false, 'max-mutating-requests-inflight': PLAIN_WRITES_MAX })),
  };
}

async function probeLab(probe: Probe, config: Partial<ApiServerConfig>): Promise<Observations> {
  const clock = createManualClock();
  const wait = (ms: number): Promise<void> => clock.sleep(ms);
  const lab = await startLab({
    clock,
    config,
    connect: () => ({
      request: async ({ body }) => ({ status: 200, text: () => allowSlowly(body as string, wait) }) as HttpResponse,
      close: () => undefined,
    }),
  });
  const server: Server = {
    isConcurrent: true,
    wait,
    async send(request) {
      const { status, text, headers } = await lab.ask({ ...request, headers: headersOf(request) });
      return { ...parseResponse(status, text, ''), headers: Object.fromEntries(headers) };
    },
    close: () => lab.server.stop(),
  };
  let isDone = false;
  const runClock = async (): Promise<void> => {
    while (!isDone) await clock.advance(STEP_MS);
  };
  const [seen] = await Promise.all([probe(server, { url: 'https://127.0.0.1/' }).finally(() => (isDone = true)), runClock()]);
  await server.close();
  return seen;
}

export async function reportFlowControl(version: Minor, real: Observations): Promise<Report> {
  const release = releaseNamed(version);
  const lab = {
    ...(await probeLab(probeFlowControl, { release })),
    ...(await probeLab(probePlainLimits, { release, hasPriorityAndFairness: false, maxMutatingInFlight: PLAIN_WRITES_MAX })),
  };
  const names = Object.keys({ ...real, ...lab });
  const isShare = (name: string): boolean => typeof real[name] === 'number';
  const agrees = (name: string): boolean =>
    isShare(name) ? Math.abs(Number(real[name]) - Number(lab[name])) <= POINTS_MAX : real[name] === lab[name];
  const differing = names.filter((name) => !agrees(name));
  const lineOf = (name: string): string => `${name}: real ${JSON.stringify(real[name])}, lab ${JSON.stringify(lab[name])}`;
  return {
    isPassed: differing.length === 0,
    lines: [...names.filter(isShare).map(lineOf), `${differing.length} of ${names.length} observations differ.`, ...differing.map(lineOf)],
  };
}

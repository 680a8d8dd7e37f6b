/** Gives pods random statuses on a real API server, and compares its rows for them with the lab's columns. */
import type { Pod } from '#api';
import { availableIn, releaseNamed } from '#releases';
import { podColumns } from '../../../src/kubernetes/api/core/pod-columns.ts';
import { seededRandom, type Random } from '../../../src/os/host/machine/random.ts';
import { fetchBody, PATCH_TYPES, type Server } from '../server.ts';
import { pick } from './generate.ts';

export interface PodRow {
  readonly cells: readonly unknown[];
  readonly object: Pod;
}

const PODS = '/api/v1/namespaces/other/pods';
const STATES = [
  ...[{}, { running: {} }, { running: {} }, { running: {} }, { terminated: { exitCode: 137, signal: 9 } }],
  ...['', 'PodInitializing', 'CrashLoopBackOff'].map((reason) => ({ waiting: { reason } })),
  ...['', 'Completed', 'Completed', 'Completed'].map((reason) => ({ terminated: { reason, exitCode: 0 } })),
  ...['', 'Error'].map((reason) => ({ terminated: { reason, exitCode: 1 } })),
];

async function storePod(real: Server, random: Random, name: string): Promise<void> {
  const any = <T>(...items: T[]): T => pick(random, items);
  const statusOf = (container: string): object => ({
    name: container,
    state: any(...STATES),
    ready: any(true, false),
    started: any(true, false),
    restartCount: any(0, 1, 5),
    lastState: any({}, { terminated: { exitCode: 1, finishedAt: `${any(2010, 2015)}-01-01T00:00:00Z` } }),
  });
  const [inits, apps] = [['i', 'j'].slice(random.below(3)), ['a', 'b', 'c'].slice(random.below(3))];
  const spec = {
    automountServiceAccountToken: false,
    initContainers: inits.map((each) => ({ name: each, image: 'a', restartPolicy: any('Always', undefined) })),
    containers: apps.map((each) => ({ name: each, image: 'a' })),
    readinessGates: any([], [{ conditionType: 'Gate' }]),
  };
  const status = {
    phase: any('Pending', 'Running', 'Succeeded', 'Failed', 'Unknown'),
    reason: any('', '', 'Evicted', 'NodeLost'),
    podIP: any('', '10.244.0.5'),
    nominatedNodeName: any('', 'node-1'),
    conditions: ['Ready', 'Initialized', 'PodScheduled', 'Gate'].map((type) => ({
      type,
      status: any('True', 'False'),
      reason: any('', '', 'SchedulingGated'),
    })),
    initContainerStatuses: inits.map(statusOf),
    containerStatuses: apps.slice(any(0, 0, 0, 3)).map(statusOf),
  };
  await fetchBody(real, { method: 'POST', path: PODS, body: { metadata: { name, finalizers: ['example.com/keep'] }, spec } });
  await fetchBody(real, { method: 'PATCH', path: `${PODS}/${name}/status`, contentType: PATCH_TYPES.merge, body: { status } });
  if (random.below(5) === 0) await fetchBody(real, { method: 'DELETE', path: `${PODS}/${name}` });
}

export async function podRowsOnReal(real: Server, seed: string, count: number): Promise<PodRow[]> {
  const random = seededRandom(seed);
  for (let index = 0; index < count; index++) await storePod(real, random, `pod-${index}`);
  const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io';
  return (await fetchBody<{ rows: PodRow[] }>(real, { path: `${PODS}?includeObject=Object`, accept })).rows;
}

export function podRowDifferences(rows: readonly PodRow[], nowMs: number, version: string): string[] {
  const columns = availableIn(releaseNamed(version), podColumns);
  return rows.flatMap(({ cells, object }) => {
    const lab = columns.map((column, at) => (column.name === 'Age' ? cells[at] : column.value(object, nowMs))).join(' ');
    return lab === cells.join(' ') ? [] : [`${JSON.stringify(object.status)}\n    real: ${cells.join(' ')}\n    lab:  ${lab}`];
  });
}

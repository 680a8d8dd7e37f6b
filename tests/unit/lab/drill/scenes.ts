/** Invented observations of a trial. */
import type { DrillAction, DrillResult, MachineInfo } from '#lab';
import type { Surroundings } from '../../../../src/lab/drill/surroundings.ts';
import type { Observed } from '../../../../src/lab/drill/trial.ts';
import { Workloads } from '../../../../src/lab/drill/workloads.ts';
import type { PodObject } from '../../../../src/diagnoses/objects.ts';

export const OK: DrillResult = { outcome: 'ok', seconds: 0 };
export const DEGRADED: DrillResult = { outcome: 'degraded', seconds: 50 };
export const BACK: DrillResult = { outcome: 'recovered', seconds: 20 };
export const DOWN: DrillResult = { outcome: 'down', seconds: 600 };

interface PodOptions {
  readonly kind?: string;
  readonly namespace?: string;
  readonly isDeleted?: boolean;
  readonly spec?: object;
  /** The scheduler's message, for a pod without a node. */
  readonly verdict?: string;
}

/** The pod's name is also its IP address, and its first word names its owner. */
export function pod(
  name: string,
  nodeName?: string,
  { kind = 'ReplicaSet', namespace = 'default', isDeleted, spec, verdict }: PodOptions = {},
) {
  const app = name.split('-')[0];
  const ownerReferences = kind === 'Pod' ? undefined : [{ kind, name: app, uid: app, controller: true }];
  const condition = nodeName ? { type: 'Ready', status: 'True' } : { type: 'PodScheduled', status: 'False', message: verdict };
  return {
    metadata: { name, namespace, uid: name, labels: { app }, ownerReferences, deletionTimestamp: isDeleted ? 'now' : undefined },
    spec: { nodeName, containers: [], ...spec },
    status: { phase: nodeName ? 'Running' : 'Pending', podIP: name, conditions: [condition] },
  } as unknown as PodObject;
}

export const machine = (name: string, ...components: string[]) =>
  ({
    name,
    address: name,
    power: 'on',
    state: 'running',
    roles: [name === 'balancer' ? 'load-balancer' : 'control-plane'],
    components: components.map((each) => ({ name: each, state: 'running' })),
  }) as unknown as MachineInfo;

/** A trial of the machine `lost`, whose visitors go to `web`. */
export interface Scene extends Partial<Pick<Observed, 'changes' | 'changesError' | 'drainError' | 'isCutShort' | 'machineNames' | 'dns'>> {
  readonly action?: DrillAction;
  readonly before?: readonly PodObject[];
  readonly after?: readonly PodObject[];
  readonly machines?: readonly MachineInfo[];
  readonly visitors?: DrillResult;
  readonly healing?: DrillResult;
  /** The result of the workloads that lose all their pods. */
  readonly own?: DrillResult;
  /** The pod through which visitors enter an Ingress. */
  readonly entry?: string;
  readonly around?: Partial<Record<keyof Surroundings, readonly object[]>>;
}

export const [ONLY, OTHER, NEW] = [pod('web-1', 'lost'), pod('web-2', 'other'), pod('web-3', 'other')];

export function observe({ action = 'power-off', before = [ONLY], after = [NEW], machines = [], entry, around, ...scene }: Scene) {
  const { visitors = OK, healing = OK, own = OK, ...rest } = scene;
  const workloads = new Workloads(before, ['lost'], action);
  workloads.count(
    before.filter(({ spec }) => spec.nodeName !== 'lost'),
    0,
  );
  if (own !== DOWN) workloads.count(after, 1);
  const observed: Observed = {
    trial: { action, machine: 'lost', role: 'worker' },
    machineNames: ['lost'],
    nodeNames: ['lost'],
    startMs: 0,
    endMs: 600_000,
    before: { pods: before, nodes: [], machines },
    after: { pods: after, nodes: [], machines },
    workloads: workloads.all.map((each) => ({ ...each, healing: each.lost.length > 0 ? healing : OK, own: each.fewest === 0 ? own : OK })),
    visits: [{ target: { kind: entry ? 'Ingress' : 'Service', name: 'web' }, backends: [entry ?? 'web-1'], result: visitors }],
    changes: OK,
    changesError: '',
    canary: OK,
    drainError: undefined,
    isCutShort: false,
    ...rest,
  };
  const services = [{ metadata: { namespace: 'default', name: 'web' }, spec: { selector: { app: 'web' } } }];
  return [
    observed,
    {
      services,
      ingresses: [],
      budgets: [],
      volumes: [],
      warnings: [],
      controllers: [],
      autoscalers: [],
      webhooks: [],
      ...around,
    } as Surroundings,
  ] as const;
}

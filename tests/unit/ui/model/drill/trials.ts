/** Invented trials, for tests of the page that shows them. */
import type { DrillFinding, DrillResult, DrillTrial, DrillWorkload } from '#lab';

export const OK: DrillResult = { outcome: 'ok', seconds: 0 };
export const DOWN: DrillResult = { outcome: 'down', seconds: 600 };
export const degraded = (seconds: number): DrillResult => ({ outcome: 'degraded', seconds });
export const recovered = (seconds: number): DrillResult => ({ outcome: 'recovered', seconds });

export function trialOf(machine: string, given: Partial<DrillTrial> = {}, finding: DrillFinding = { what: 'unaffected' }): DrillTrial {
  const { action = 'power-off', role = 'worker', visitors = OK, changes = OK, selfHealing = OK } = given;
  return {
    action,
    role,
    machine,
    visitors,
    changes,
    selfHealing,
    dns: OK,
    podCreation: OK,
    workloads: [],
    blocked: false,
    cause: null,
    cure: null,
    summary: '',
    finding: { ...finding, machine },
    isSinglePointOfFailure: action === 'power-off' && role !== 'zone' && [visitors, changes].includes(DOWN),
    foldKey: [action, role, finding.what, visitors.outcome, changes.outcome, selfHealing.outcome].join('|'),
    services: { 'default/shop': visitors },
    ingresses: {},
    pods: { evicted: [], blocked: [], pending: [] },
    labSeconds: 600,
    ...given,
  };
}

const LOCAL_VOLUME: DrillFinding = {
  what: 'localVolume',
  name: 'cart',
  lostPods: ['cart-6d8f7c9b5d-h4x9t'],
  replacement: { name: 'cart-6d8f7c9b5d-p6r2n', status: 'Pending', createdAfterSeconds: 350 },
  volume: { claim: 'cart-data', name: 'pvc-1' },
};
const CART_DOWN = { visitors: DOWN, selfHealing: DOWN, services: { 'default/shop': degraded(50), 'default/cart': DOWN } };

/** A shop whose cart has a local volume and a strict budget, behind one load balancer. They're in the order in which a drill runs them. */
export const SHOP_TRIALS: readonly DrillTrial[] = [
  trialOf('worker-1', { visitors: degraded(48), selfHealing: recovered(355) }, { what: 'untilNotReady' }),
  trialOf('worker-2', CART_DOWN, LOCAL_VOLUME),
  trialOf('worker-3', { visitors: degraded(52), selfHealing: recovered(351) }, { what: 'untilNotReady' }),
  trialOf(
    'control-plane-1',
    { role: 'control-plane', changes: recovered(7), selfHealing: recovered(18) },
    { what: 'leaderElection', detail: 'etcd' },
  ),
  trialOf('control-plane-2', { role: 'control-plane', changes: degraded(6) }, { what: 'failover' }),
  trialOf('control-plane-3', { role: 'control-plane', changes: degraded(5) }, { what: 'failover' }),
  trialOf('lb-1', { role: 'load-balancer', changes: DOWN, selfHealing: DOWN }, { what: 'onlyLoadBalancer' }),
  trialOf('worker-1', { action: 'drain' }, { what: 'drained' }),
  trialOf('worker-2', { action: 'drain', blocked: true }, { what: 'budget', name: 'cart', detail: 'minAvailable: 1' }),
  trialOf('worker-3', { action: 'drain' }, { what: 'drained' }),
];

export function workloadOf(
  name: string,
  verdict: DrillWorkload['verdict'],
  seconds: number,
  finding: DrillFinding,
  ...warnings: DrillFinding[]
): DrillWorkload {
  return {
    kind: 'Deployment',
    name: `default/${name}`,
    verdict,
    seconds,
    trial: verdict === 'unmeasured' ? null : { action: 'power-off', machine: 'worker-2', role: 'worker' },
    summary: '',
    cause: null,
    cure: null,
    warnings: warnings.map((each) => ({ text: '', finding: each })),
    finding: { ...finding, machine: 'worker-2' },
  };
}

export const SHOP_WORKLOADS: readonly DrillWorkload[] = [
  workloadOf('cart', 'down', 600, LOCAL_VOLUME, { what: 'blocksDrain', machine: 'worker-2' }, { what: 'quickStart', count: 32 }),
  workloadOf('reports', 'unmeasured', 0, { what: 'noReplicas' }),
  workloadOf('shop', 'survives', 52, { what: 'untilNotReady' }, { what: 'namedOutage', name: 'default/cart', count: 600 }),
];

/** Turns what was observed in a trial into its part of the report. */
import { controllerOf } from '#apimachinery';
import { compareResults, OK, worstOf, type DrillFinding, type DrillResult, type DrillTrial, type DrillWorkload } from '#lab';
import { isPodTerminal } from '#rules';
import { keyOf, reportedWords, type EventObject, type PodObject } from '#diagnoses';
import type { Scene } from './baseline.ts';
import type { Budget } from './budgets.ts';
import { explainTrial, healingWorkloads } from './causes.ts';
import type { Copy } from './copy.ts';
import { withCure } from './cures.ts';
import { isOutage } from './results.ts';
import { judgeWorkload, namedOutages, rowOf, visitsByWorkload } from './rows.ts';
import { kindOf, nameOf, selects } from './services.ts';
import { podsLeft, type Explanation, type Surroundings, type Volume } from './surroundings.ts';
import type { Observed } from './trial.ts';
import { gatherWhy, type Lists } from './why.ts';
import { isOn, ownerKey, staysOnNode } from './workloads.ts';

type Complete = (explanation: Explanation) => Promise<DrillFinding>;

async function surroundingsOf(copy: Copy, { services, ingresses, controllers, autoscalers, webhooks }: Scene): Promise<Surroundings> {
  return {
    services,
    ingresses,
    controllers,
    autoscalers,
    webhooks,
    budgets: (await copy.list<Budget>('PodDisruptionBudget')) ?? [],
    volumes: (await copy.list<Volume>('PersistentVolume')) ?? [],
    warnings: (await copy.list<EventObject>('Warning')) ?? [],
  };
}

function resultsOf({ visits }: Observed, kind: string): Record<string, DrillResult> {
  const results: Record<string, DrillResult> = {};
  for (const { target, result } of visits)
    if (kindOf(target) === kind) results[nameOf(target)] = worstOf([result, results[nameOf(target)] ?? result]);
  return results;
}

function servicesIn(observed: Observed, { peers }: Scene): Record<string, DrillResult> {
  const results = resultsOf(observed, 'Service');
  for (const peer of peers) {
    const behind = observed.workloads.filter(({ before }) => before.some((pod) => selects(peer, pod)));
    results[keyOf(peer)] =
      behind
        .map(({ own }) => own)
        .sort(compareResults)
        .at(-1) ?? OK;
  }
  return results;
}

async function workloadsIn(
  observed: Observed,
  scene: Scene,
  services: DrillTrial['services'],
  around: Surroundings,
  complete: Complete,
): Promise<DrillWorkload[]> {
  const visits = visitsByWorkload(observed, scene);
  const byKey = new Map(observed.workloads.map((each) => [each.key, each]));
  const rows: DrillWorkload[] = [];
  for (const subject of scene.subjects) {
    const workload = byKey.get(ownerKey(subject));
    if (!workload || subject.unmeasured) continue;
    const { explanation, warnings, ...judged } = judgeWorkload(workload, visits.get(workload), observed, around);
    rows.push(rowOf(subject, { ...judged, warnings: [...warnings, ...namedOutages(subject, services)] }, await complete(explanation)));
  }
  return rows;
}

const isDisrupted = ({ status }: PodObject): boolean =>
  (status?.conditions ?? []).some((condition) => condition.type === 'DisruptionTarget' && condition.status === 'True');

function podsOf(observed: Observed, { what }: DrillFinding): DrillTrial['pods'] {
  const { before, after, nodeNames, drainError } = observed;
  const left = podsLeft(observed).filter(({ metadata }) => !metadata.deletionTimestamp);
  const staying = new Set(after.pods.flatMap(({ metadata }) => (metadata.deletionTimestamp ? [] : metadata.uid)));
  // Other nodes lose their pods too, if they reached the API through this machine.
  const disrupted = new Set(after.pods.filter(isDisrupted).map(({ metadata }) => metadata.uid));
  const isEvicted = (pod: PodObject): boolean =>
    !staying.has(pod.metadata.uid) && (isOn(nodeNames, pod) || (disrupted.has(pod.metadata.uid) && !pod.metadata.deletionTimestamp));
  const evicted = before.pods.filter((pod) => isEvicted(pod) && !staysOnNode(pod) && !isPodTerminal(pod));
  const blocked = drainError === undefined ? [] : left.filter((pod) => what !== 'barePodBlocks' || !controllerOf(pod));
  const pending = after.pods.filter(({ status, metadata }) => status?.phase === 'Pending' && !metadata.deletionTimestamp);
  return { evicted: evicted.map(keyOf), blocked: blocked.map(keyOf), pending: pending.map(keyOf) };
}

export async function reportTrial(copy: Copy, observed: Observed, scene: Scene): Promise<DrillTrial> {
  const { trial, changes, canary } = observed;
  const around = await surroundingsOf(copy, scene);
  const lists: Lists = {};
  const blocked = observed.drainError !== undefined;
  const machine = (blocked && observed.lastDrained) || trial.machine;
  const complete: Complete = async (explanation) => {
    const { ask, ...finding } = withCure(explanation, observed, around);
    return { ...finding, machine, ...(ask && { why: await gatherWhy(copy, ask, lists) }) };
  };
  const finding = await complete(explainTrial(observed, around));
  const services = servicesIn(observed, scene);
  const ingresses = resultsOf(observed, 'Ingress');
  const targets = [...Object.values(services), ...Object.values(ingresses)];
  const dns = observed.dns?.result ?? null;
  // Without DNS, no client in the cluster reaches a Service by its name.
  const dnsOutage = dns && isOutage(dns) ? [dns] : [];
  const visitors = worstOf(scene.hasChosenTargets ? targets : [...targets, ...dnsOutage]);
  const selfHealing = worstOf([canary, ...healingWorkloads(observed).map(({ healing }) => healing)]);
  const podCreation = worstOf(observed.workloads.filter(({ refusingWebhook }) => refusingWebhook).map(({ own }) => own));
  const words = reportedWords(finding);
  const outcomes = [selfHealing, changes, ...targets, ...dnsOutage].map(({ outcome }) => outcome);
  const isOneMachineOff = trial.action === 'power-off' && trial.role !== 'zone';
  return {
    ...trial,
    blocked,
    ...words,
    services,
    ingresses,
    visitors,
    dns,
    changes,
    podCreation,
    selfHealing,
    workloads: await workloadsIn(observed, scene, services, around, complete),
    isSinglePointOfFailure: isOneMachineOff && worstOf([visitors, changes, canary]).outcome === 'down',
    pods: podsOf(observed, finding),
    labSeconds: Math.round((observed.endMs - observed.startMs) / 1_000),
    foldKey: [trial.action, trial.role, words.summary, ...outcomes].join('|'),
    finding,
  };
}

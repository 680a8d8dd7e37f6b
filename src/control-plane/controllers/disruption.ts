/** disruption-controller: computes disruptionsAllowed for each PodDisruptionBudget. The API server decrements it on each eviction. */
import { withDisruptionAllowed, type DisruptionStatus, type Pod, type PodDisruptionBudget } from '#api';
import {
  deepEqual,
  formatTime,
  isConflict,
  isNotFound,
  objectKey,
  selectorFromLabelSelector,
  setCondition,
  type Condition,
  type KubeObject,
  type LabelSelector,
} from '#apimachinery';
import { defineController, resources, watchObjects, type Informer, type ReconcileResult } from '#client';
import { expectedScale, ownersOf, topOwner } from './disruption/expected-scale.ts';
import { disruptedPods, disruptionStatus, expectedPods, needsScale, selectorText, untilStaleMs } from './disruption/plan.ts';
import type { ManagerContext, ManagerController } from './manager/settings.ts';

const POD = 'pod:';
const selects = ({ spec }: PodDisruptionBudget, pod: Pod): boolean =>
  Boolean(spec?.selector) && selectorFromLabelSelector(spec?.selector as LabelSelector).matches(pod.metadata.labels);

/** Updates budget statuses, and clears stale DisruptionTarget conditions. */
class DisruptionReconciler {
  private readonly owners;

  constructor(
    private readonly context: ManagerContext,
    private readonly pods: Informer<Pod>,
  ) {
    this.owners = ownersOf(context.informers);
  }

  podsOf(budget: PodDisruptionBudget): Pod[] {
    return this.pods.lister.inNamespace(budget.metadata.namespace ?? '').filter((pod) => selects(budget, pod));
  }

  /** Whether a budget depends on this owner's replica count. */
  dependsOnScaleOf(budget: PodDisruptionBudget, owner: KubeObject): boolean {
    return needsScale(budget) && this.podsOf(budget).some((pod) => topOwner(this.owners, pod)?.uid === owner.metadata.uid);
  }

  private async write(budget: PodDisruptionBudget, status: DisruptionStatus): Promise<void> {
    if (!deepEqual(status, budget.status ?? {}))
      await this.context.client.updateStatus(resources.poddisruptionbudgets, { ...budget, status });
  }

  async count(budget: PodDisruptionBudget): Promise<ReconcileResult | undefined> {
    const { client, clock, events } = this.context;
    const own = this.podsOf(budget);
    if (own.length === 0) events.event(budget, 'Normal', 'NoPods', 'No matching pods found');
    const counted = needsScale(budget) ? await expectedScale(client, this.owners, own) : { scale: 0, isUnmanaged: false };
    if ('problem' in counted) return this.giveUp(budget, counted.problem);
    const { scale, isUnmanaged } = counted;
    if (isUnmanaged)
      events.event(
        budget,
        'Warning',
        'UnmanagedPods',
        `Pods selected by this PodDisruptionBudget (selector: ${selectorText(budget.spec?.selector as LabelSelector | undefined)}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`,
      );
    const nowMs = clock.wallMs();
    const { disrupted, overdue, waitMs } = disruptedPods(budget, own, nowMs);
    for (const pod of overdue)
      events.event(pod, 'Warning', 'NotDeleted', `Pod was expected by PDB ${objectKey(budget)} to be deleted but it wasn't`);
    await this.write(budget, disruptionStatus(budget, own, expectedPods(budget, own.length, scale), disrupted, nowMs));
    return waitMs === undefined ? undefined : { requeueAfterMs: waitMs + 1 };
  }

  /** Allows no disruptions and records a warning, for a budget whose expected pod count can't be computed. */
  private async giveUp(budget: PodDisruptionBudget, message: string): Promise<undefined> {
    const { clock, events } = this.context;
    const why = `Failed to calculate the number of expected pods: ${message}`;
    events.event(budget, 'Warning', 'CalculateExpectedPodCountFailed', why);
    const blank = { currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 };
    await this.write(budget, withDisruptionAllowed({ ...blank, ...budget.status, disruptionsAllowed: 0 }, clock.wallMs(), message));
  }

  /** Clears DisruptionTarget from a pod that wasn't deleted after all. */
  async clearStale(key: string): Promise<ReconcileResult | undefined> {
    const pod = this.pods.lister.get(key);
    const nowMs = this.context.clock.wallMs();
    const waitMs = pod && untilStaleMs(pod, nowMs);
    if (!pod || waitMs === undefined) return undefined;
    if (waitMs > 0) return { requeueAfterMs: waitMs };
    const conditions = (pod.status?.conditions ?? []).filter(({ type }) => type !== 'DisruptionTarget') as Condition[];
    const cleared = setCondition(conditions, { type: 'DisruptionTarget', status: 'False' }, formatTime(nowMs));
    await this.context.client.updateStatus(resources.pods, { ...pod, status: { ...pod.status, conditions: cleared } } as Pod);
    return undefined;
  }
}

/**
 * The disruption controller. A queue key names a budget or, with the prefix `pod:`, a pod whose DisruptionTarget condition may be stale.
 */
export const disruptionController: ManagerController = defineController({
  name: 'disruption-controller',
  eventSource: 'controllermanager',
  workers: 1,
  build(context) {
    const { informers, clock } = context;
    const budgets = informers.informer(resources.poddisruptionbudgets);
    const pods = informers.informer(resources.pods);
    const reconciler = new DisruptionReconciler(context, pods);
    const concerned = (pod: Pod): string[] => {
      const found = budgets.lister.inNamespace(pod.metadata.namespace ?? '').filter((budget) => selects(budget, pod));
      const stale = untilStaleMs(pod, clock.wallMs()) === undefined ? [] : [`${POD}${objectKey(pod)}`];
      return [...found.map(objectKey), ...stale];
    };
    /** Returns the budgets to recompute when a workload is scaled, because that changes their expected pod count. */
    const concernedBySize = (owner: KubeObject & { spec?: { replicas?: number } }, old?: typeof owner): string[] =>
      old && old.spec?.replicas === owner.spec?.replicas
        ? []
        : budgets.lister
            .inNamespace(owner.metadata.namespace ?? '')
            .filter((budget) => reconciler.dependsOnScaleOf(budget, owner))
            .map(objectKey);
    return {
      watches: [
        watchObjects(budgets),
        watchObjects(pods, (pod, old) => new Set([...concerned(pod), ...(old ? concerned(old) : [])])),
        watchObjects(informers.informer(resources.deployments), concernedBySize),
        watchObjects(informers.informer(resources.replicasets), concernedBySize),
        watchObjects(informers.informer(resources.statefulsets), concernedBySize),
        watchObjects(informers.informer(resources.replicationcontrollers), concernedBySize),
      ],
      async reconcile(key) {
        const budget = key.startsWith(POD) ? undefined : budgets.lister.get(key);
        try {
          if (key.startsWith(POD)) return await reconciler.clearStale(key.slice(POD.length));
          return budget && (await reconciler.count(budget));
        } catch (error) {
          if (isNotFound(error)) return undefined;
          if (isConflict(error)) return { requeueAfterMs: 20 };
          throw error;
        }
      },
    };
  },
});

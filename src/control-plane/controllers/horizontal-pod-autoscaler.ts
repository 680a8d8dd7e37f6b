/**
 * horizontal-pod-autoscaler-controller: scales a workload between minReplicas and maxReplicas to keep its metrics at their targets. See
 * horizontal-pod-autoscaler/sync.ts.
 */
import type { HorizontalPodAutoscaler } from '#api';
import { defineController, resources, watchObjects } from '#client';
import type { ManagerController } from './manager/settings.ts';
import type { Selectors } from './horizontal-pod-autoscaler/sync.ts';
import type { ScalingHistory } from './horizontal-pod-autoscaler/pace.ts';

const loadSync = () => import('./horizontal-pod-autoscaler/sync.ts');
/** The default of --horizontal-pod-autoscaler-sync-period. */
const SYNC_MS = 15_000;

export const horizontalPodAutoscalerController: ManagerController = defineController({
  name: 'horizontal-pod-autoscaler-controller',
  account: 'horizontal-pod-autoscaler',
  workers: 5,
  build(context) {
    const { informers, clock } = context;
    const autoscalers = informers.informer(resources.horizontalpodautoscalers);
    /** Each autoscaler's next sync time. As with the real rate-limited queue, even the first sync waits a full period. */
    const dueMs = new Map<string, number>();
    const histories = new Map<string, ScalingHistory>();
    const selectors: Selectors = new Map();
    const historyOf = ({ metadata: { uid = '' } }: HorizontalPodAutoscaler): ScalingHistory => {
      const known = histories.get(uid) ?? { recommendations: [], changes: [] };
      histories.set(uid, known);
      return known;
    };
    return {
      watches: [watchObjects(autoscalers), { informer: informers.informer(resources.pods), connect: () => undefined }],
      async reconcile(key) {
        const { syncAutoscaler } = await context.load(loadSync);
        const autoscaler = autoscalers.lister.get(key);
        if (!autoscaler?.spec || autoscaler.metadata.deletionTimestamp) {
          const known = new Set(autoscalers.lister.list().map(({ metadata }) => metadata.uid));
          for (const byUid of [histories, selectors]) for (const uid of byUid.keys()) if (!known.has(uid)) byUid.delete(uid);
          return void dueMs.delete(key);
        }
        const waitMs = (dueMs.get(key) ?? clock.monotonicMs() + SYNC_MS) - clock.monotonicMs();
        if (waitMs > 0) {
          dueMs.set(key, clock.monotonicMs() + waitMs);
          return { requeueAfterMs: waitMs };
        }
        dueMs.set(key, clock.monotonicMs() + SYNC_MS);
        await syncAutoscaler(context, autoscaler, historyOf(autoscaler), selectors);
        return { requeueAfterMs: SYNC_MS };
      },
    };
  },
});

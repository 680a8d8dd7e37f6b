<!-- Shows a NodeUsage as text. The props replace the lab's clock, the API client and the watch of metrics-server's Deployment. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { NodeUsage } from '../../../../../../../src/ui/features/inspect/dashboard/addons/node-usage.svelte.ts';
  import { setDashboard, type DashboardContext } from '../../../../../../../src/ui/features/inspect/dashboard/context.ts';
  import { setViews, type Views } from '../../../../../../../src/ui/state/context.ts';
  import { createSharedBatches } from '../../../../../../../src/ui/state/updates/frame-batch.ts';

  const { nowMs, readyReplicas, read }: { nowMs: number; readyReplicas: number; read: (path: string) => Promise<unknown> } = $props();
  const lab = {
    batched: createSharedBatches().batch,
    get nowMs() {
      return nowMs;
    },
  };
  setViews({ lab } as Views);
  setDashboard({ api: { read: untrack(() => read) } } as DashboardContext);
  const nodes = new NodeUsage();
  nodes.addon.list.state = 'watching';
  $effect(() => {
    nodes.addon.list.all = [{ metadata: { name: 'metrics-server' }, status: { readyReplicas } }];
  });
</script>

<output>{nodes.problem}{nodes.items.map(({ usage }) => usage.cpu).join()}</output>

/** Polls the nodes' CPU and memory usage, because the metrics API doesn't support watches. */
import { errorMessage } from '#stdlib';
import { getViews } from '../../../../state/context.ts';
import { getDashboard } from '../context.ts';
import { Addon } from './addon.svelte.ts';

/** metrics-server's `--metric-resolution`. */
const RESOLUTION_MS = 15_000;

interface NodeMetrics {
  readonly usage: { readonly cpu: string; readonly memory: string };
}

/** The nodes' latest metrics. Create it during component initialization. */
export class NodeUsage {
  readonly addon = new Addon('metrics-server');
  items = $state.raw<readonly NodeMetrics[]>([]);
  problem = $state('');
  readonly #lab = getViews().lab;
  readonly #api = getDashboard().api;
  readonly #round = $derived(this.addon.phase === 'ready' ? Math.floor(this.#lab.nowMs / RESOLUTION_MS) : undefined);
  #isFetching = false;

  constructor() {
    $effect(() => {
      if (this.#round !== undefined && !this.#isFetching) void this.#request();
    });
  }

  async #request(): Promise<void> {
    this.#isFetching = true;
    try {
      this.items = (await this.#api.read<{ items: NodeMetrics[] }>('/apis/metrics.k8s.io/v1beta1/nodes')).items;
      this.problem = '';
    } catch (error) {
      this.items = [];
      this.problem = errorMessage(error);
    } finally {
      this.#isFetching = false;
    }
  }
}

<!-- The load balancer: a machine of its own, with the number of API servers that it can choose from. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { healthyBackends } from '../../../model/cluster-summary.ts';
  import { getViews } from '../../../state/context.ts';
  import { mapTexts } from '../../../i18n/en/map.ts';
  import { stateStyle } from '../../../model/state-styles.ts';
  import { isSame } from '../../../state/router/route.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import HopBadge from './hop-badge.svelte';
  import Icon from '../../../components/icon.svelte';

  const { machine, boxes }: { machine: MachineInfo; boxes: Boxes } = $props();
  const { lab, router, trace } = getViews();
  const backends = $derived(healthyBackends(lab.drawn.machines.values()));
  const style = $derived(stateStyle(machine.state));
  const texts = $derived(mapTexts().balancer);
  const selection = $derived({ kind: 'machine', machine: machine.name } as const);
  const boxName = $derived(machine.name);
</script>

<button
  type="button"
  tabindex="-1"
  class="balancer {style.tone} machine-tile"
  class:hatched={style.tone !== 'serving' && style.tone !== 'waiting'}
  class:faded={trace.followed !== undefined && !trace.numbers.has(machine.name)}
  data-thing="machine"
  data-machine={machine.name}
  data-component="load-balancer"
  aria-pressed={isSame(router.selection, selection)}
  onclick={() => router.select(selection)}
  {@attach boxes.box(boxName)}
>
  <HopBadge at={machine.name} />
  <span class="name">{texts.name}</span>
  <span class="words soft">
    <span class="address">{machine.address}:6443 ·</span>
    {#if style.tone === 'serving'}<span aria-hidden="true">{texts.ready(backends.healthy, backends.all)}</span><span class="visually-hidden"
        >{texts.serversReady(backends.healthy, backends.all)}</span
      >{:else}<Icon name={style.mark} />
      {style.label}{/if}
  </span>
</button>

<style>
  .balancer {
    min-width: 208px;
    border-radius: 19px;
  }
  .words {
    font-variant-numeric: tabular-nums;
  }
  :global(.dense) .balancer {
    padding: 0 10px;
  }
  @container scene (max-width: 599.98px) {
    .balancer {
      min-width: 0;
    }
    .address {
      display: none;
    }
    :global(.dense) .balancer {
      margin-left: 100px;
    }
  }
</style>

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
  const backends = $derived(healthyBackends(lab.machines.values()));
  const style = $derived(stateStyle(machine.state));
  const texts = $derived(mapTexts().balancer);
  const selection = $derived({ kind: 'machine', machine: machine.name } as const);
  const boxName = $derived(machine.name);
</script>

<button
  type="button"
  tabindex="-1"
  class="balancer {style.tone}"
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
  <span class="words">
    <span class="address">{machine.address}:6443 ·</span>
    {#if style.tone === 'serving'}<span aria-hidden="true">{texts.ready(backends.healthy, backends.all)}</span><span class="visually-hidden"
        >{texts.serversReady(backends.healthy, backends.all)}</span
      >{:else}<Icon name={style.mark} />
      {style.label}{/if}
  </span>
</button>

<style>
  .balancer {
    position: relative;
    z-index: 1;
    pointer-events: auto;
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    height: 38px;
    min-width: 208px;
    padding: 0 14px;
    border: 1px solid var(--line);
    border-radius: 19px;
    background-color: var(--panel);
    line-height: 15px;
    white-space: nowrap;
  }
  .balancer[aria-pressed='true'] {
    border-color: var(--accent);
    box-shadow: 0 0 0 2px var(--accent);
  }
  .words {
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }
  :global(.dense) .balancer {
    flex-direction: row;
    gap: 6px;
    height: 24px;
    padding: 0 10px;
  }
  .failed {
    border-color: var(--bad);
  }
  .waiting,
  .off,
  .frozen {
    border-style: dashed;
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

<!-- A control plane component on the map, with its state as an icon and, if it fits, as a word. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { getViews } from '../../../state/context.ts';
  import { mapTexts } from '../../../i18n/en/map.ts';
  import { electionLease } from '../../../model/leases.ts';
  import { componentLabel, shortName } from '../../../model/state-styles.ts';
  import { isSame } from '../../../state/router/route.ts';
  import HopBadge from './hop-badge.svelte';
  import SlimLabel from './slim-label.svelte';
  import { componentDisplay } from './component-display.ts';
  import VersionTag from './version-tag.svelte';
  import Icon from '../../../components/icon.svelte';

  interface Props {
    machine: MachineInfo;
    name: string;
    isSlim?: boolean;
    /** Whether there's room for the long name. */
    hasLongNames?: boolean;
  }
  const { machine, name, isSlim = false, hasLongNames = false }: Props = $props();
  const { lab, router, trace } = getViews();
  const { component: shown, style, acts } = $derived(componentDisplay(machine, name));
  const selection = $derived({ kind: 'component', machine: machine.name, component: name } as const);
  // Show the Lease even after its holder has died, because the standbys are waiting for it to expire.
  const election = $derived(shown.leader === undefined ? undefined : electionLease(lab.drawn.leases.items, name, lab.drawn.nowMs));
  const lease = $derived(election?.machine === machine.name ? election : undefined);
  const isLoop = $derived(name === 'kube-scheduler' || name.endsWith('-controller-manager'));
  const texts = $derived(mapTexts().parts);
</script>

<button
  type="button"
  tabindex="-1"
  class="component {style.tone} part-tile"
  class:loop={isLoop && !isSlim}
  class:faded={trace.followed !== undefined && !trace.numbers.has(`${machine.name}/${name}`)}
  class:acts
  class:hatched={style.tone !== 'serving' && style.tone !== 'waiting'}
  data-thing="component"
  data-machine={machine.name}
  data-component={name}
  aria-pressed={isSame(router.selection, selection)}
  onclick={() => router.select(selection)}
>
  <HopBadge at="{machine.name}/{name}" />
  {#if isSlim}
    <SlimLabel component={name} machine={machine.name} mark={acts ? 'CircleDot' : style.mark} label={componentLabel(shown)} />
  {:else}
    <span class="name"
      ><span class="truncated"
        >{hasLongNames && !lab.drawn.versions.labels && name === 'kube-controller-manager' ? texts.controllerManager : shortName(name)}<span
          class="visually-hidden">{texts.on(machine.name)}</span
        ></span
      ><VersionTag machine={machine.name} component={name} /></span
    >
    <small class="fine-print"
      ><span
        ><Icon name={style.mark} />
        {componentLabel(shown)}{#if lease}<span title={texts.lease}>{` · ${Math.ceil(lease.leftMs / 1_000)} s`}</span>{/if}</span
      ></small
    >
  {/if}
</button>

<style>
  .component {
    display: flex;
    justify-content: space-between;
    min-width: 0;
    min-height: 26px;
  }
  .name {
    display: flex;
    min-width: 0;
  }
  :global(.slim) .component {
    min-height: 0;
    padding: 0;
    border-radius: 6px;
  }
  .loop {
    flex-direction: column;
    padding-inline: 5px 2px;
  }
  /* A fixed size keeps the countdown from reflowing the page. */
  .loop small > span {
    display: block;
    height: 16px;
    contain: size layout;
  }
  small {
    font-variant-numeric: tabular-nums;
  }
  :global(.roomy) .component {
    min-height: 30px;
    padding-block: 6px;
  }
  :global(.roomy) .loop {
    min-height: 46px;
  }
  .failed small {
    color: var(--bad);
  }
</style>

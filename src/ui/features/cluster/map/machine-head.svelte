<!-- A machine card's header: its name, its most important status and its power button. A status that doesn't fit goes on the card's edge. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { parseNumberedName, stateStyle } from '#diagnoses';
  import Icon from '../../../components/icon.svelte';
  import type { ItemSpot } from '../../../model/spots.ts';
  import { isSame } from '../../../state/router/route.ts';
  import { getDrawing } from './drawing.ts';
  import { cardInnerPx, WIDE_CARD_PX } from './layout.ts';
  import { isUrgent, type MachineTag } from './machine-tag.ts';
  import PowerButton from './power-button.svelte';
  import { mayUsePower, POWER_PX } from './power.ts';
  import SpotBadge from './spot-badge.svelte';
  import SpotNote from './spot-note.svelte';
  import { textWidth } from './text-width.ts';
  import { MARK_PX } from './tile-fit.ts';

  interface Props {
    machine: MachineInfo;
    tag: MachineTag;
    widthPx: number;
    spot: ItemSpot | undefined;
    /** Whether the card's links begin at its lower edge, so that only the upper one is free. */
    isAbove: boolean;
  }

  const { machine, tag, widthPx, spot, isAbove }: Props = $props();
  const BETWEEN_PX = 6;
  /** On a card that is narrower, a finger would hit the power button by mistake. A tap on the machine offers it instead. */
  const LEAST_POWERED_PX = 112;
  const { live, spotlight } = getDrawing();
  const selection = $derived({ kind: 'machine', machine: machine.name } as const);
  const isSelected = $derived(isSame(live?.router.selection, selection));
  /** The name without its trailing number. Only this part is truncated, so the number stays visible. */
  const { stem } = $derived(parseNumberedName(machine.name));
  const namePx = $derived(widthPx < WIDE_CARD_PX ? 12 : 13.5);
  const besideNamePx = $derived(cardInnerPx(widthPx) - 2 - textWidth(machine.name, namePx, 600));
  const hasPower = $derived(mayUsePower(live) && widthPx >= LEAST_POWERED_PX && besideNamePx >= POWER_PX);
  const roomPx = $derived(besideNamePx - BETWEEN_PX - (hasPower ? POWER_PX : 0));
  const whole = $derived(tag.label + (tag.more ?? ''));
  const isWanted = $derived(tag.tone !== 'plain' || spotlight.shows('addresses') || isSelected);
  const widthOf = (text: string): number => textWidth(text, 12, 600) + (tag.mark ? MARK_PX : 0);
  const fitting = $derived(isWanted ? [whole, tag.label].find((text) => widthOf(text) <= roomPx) : undefined);
  const isOnEdge = $derived(fitting === undefined && isUrgent(tag));
</script>

<div class="head flex-row">
  <button type="button" tabindex="-1" class="title" aria-pressed={isSelected} title={whole} onclick={() => live?.router.select(selection)}>
    <b style:font-size="{namePx}px"><span class="truncated">{stem}</span>{machine.name.slice(stem.length)}</b>
    <span class="visually-hidden">, {stateStyle(machine.state).label},</span>
    <SpotNote {spot} keepsState={tag.tone !== 'plain'}>
      {#if fitting !== undefined}<span class="tag {tag.tone}"><Icon name={tag.mark} />{fitting}</span>
      {:else if tag.tone !== 'plain'}
        {#if !isOnEdge && roomPx >= MARK_PX - BETWEEN_PX}<Icon name={tag.mark} />{/if}<span class="visually-hidden">{tag.label}</span>
      {/if}
    </SpotNote>
    <SpotBadge {spot} />
  </button>
  {#if hasPower}<PowerButton {machine} />{/if}
</div>
{#if isOnEdge}
  <p class="urgent tag {tag.tone}" class:above={isAbove} aria-hidden="true">
    {#if widthOf(tag.label) <= widthPx - 12}<Icon name={tag.mark} />{/if}<span class="truncated">{tag.label}</span>
  </p>
{/if}

<style>
  .head {
    flex: none;
    gap: var(--s1);
    height: var(--card-head);
  }
  .title {
    flex: 1;
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-width: 0;
    height: 100%;
    padding-left: 2px;
    border-radius: 5px;
    text-align: left;
    white-space: nowrap;
  }
  .title[aria-pressed='true'] {
    box-shadow: 0 0 0 2px var(--accent);
  }
  .title > :global(.spot-note) {
    margin-left: 6px;
    text-align: right;
  }
  b {
    display: flex;
    min-width: 0;
    font-weight: 600;
    line-height: 18px;
  }
  .tag {
    display: inline-flex;
    align-items: center;
    gap: 3px;
    color: var(--ink-soft);
    font-weight: 600;
  }
  .plain,
  .remark {
    font-weight: 400;
  }
  .fault {
    color: var(--warn);
  }
  .holder {
    color: var(--accent);
  }
  :global(.is-off:not(.removed)) .state {
    color: var(--bad);
  }
  .urgent {
    position: absolute;
    z-index: 2;
    inset: auto auto -12px 2px;
    max-width: calc(100% - 4px);
    padding: 0 2px;
    border: 1px solid;
    border-radius: 7px;
    background: var(--panel);
    line-height: 13px;
  }
  .above {
    inset: -12px auto auto 2px;
  }
</style>

<!-- A machine card's header: its name, its most important status and its power button. A status that doesn't fit goes on the card's edge. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { parseNumberedName, stateStyle } from '#diagnoses';
  import Icon from '../../../components/icon.svelte';
  import type { ItemSpot } from '../../../model/spots.ts';
  import { isSame } from '../../../state/router/route.ts';
  import { getDrawing } from './drawing.ts';
  import { cardInnerPx, cardPaddingPx, WIDE_CARD_PX } from './layout.ts';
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
    /** Whether a status that doesn't fit goes on the upper edge. */
    isAbove: boolean;
  }

  const { machine, tag, widthPx, spot, isAbove }: Props = $props();
  const BETWEEN_PX = 6;
  const drawing = getDrawing();
  const { live, spotlight } = drawing;
  const selection = $derived({ kind: 'machine', machine: machine.name } as const);
  const isSelected = $derived(isSame(live?.router.selection, selection));
  /** The name without its trailing number. Only this part is truncated, so the number stays visible. */
  const { stem } = $derived(parseNumberedName(machine.name));
  const namePx = $derived(widthPx < WIDE_CARD_PX ? 12 : 13.5);
  const besideNamePx = $derived(cardInnerPx(widthPx) - 2 - textWidth(machine.name, namePx, 600));
  const isNameCut = $derived(besideNamePx < 0);
  /** If the name leaves no room for the power button, the button goes on the card's corner. */
  const powerPx = $derived(mayUsePower(drawing) && besideNamePx >= POWER_PX ? POWER_PX : 0);
  const roomPx = $derived(besideNamePx - BETWEEN_PX - powerPx);
  const whole = $derived(tag.label + (tag.more ?? ''));
  const isWanted = $derived(tag.tone !== 'plain' || spotlight.shows('addresses') || isSelected);
  const widthOf = (text: string): number => textWidth(text, 12, 600) + (tag.mark ? MARK_PX : 0);
  const fitting = $derived(isWanted ? [whole, tag.label].find((text) => widthOf(text) <= roomPx) : undefined);
  const isOnEdge = $derived(fitting === undefined && isUrgent(tag));
</script>

<button
  type="button"
  tabindex="-1"
  class="title"
  style:margin-right="{powerPx}px"
  aria-pressed={isSelected}
  title={whole}
  onclick={() => live?.router.select(selection)}
>
  <!-- A screen reader would pause between the two boxes of a truncated name. -->
  <b style:font-size="{namePx}px" role={isNameCut ? 'img' : undefined} aria-label={isNameCut ? machine.name : undefined}>
    {#if isNameCut}<span class="truncated">{stem}</span>{machine.name.slice(stem.length)}{:else}{machine.name}{/if}
  </b>
  <span class="visually-hidden">, {stateStyle(machine.state).label},</span>
  <SpotNote {spot} keepsState={tag.tone !== 'plain'}>
    {#if fitting !== undefined}<span class="tag {tag.tone}"><Icon name={tag.mark} />{fitting}</span>
    {:else if tag.tone !== 'plain'}
      {#if !isOnEdge && roomPx >= MARK_PX - BETWEEN_PX}<Icon name={tag.mark} />{/if}<span class="visually-hidden">{tag.label}</span>
    {/if}
  </SpotNote>
  <SpotBadge {spot} />
</button>
{#if mayUsePower(drawing)}<div class={{ 'on-corner': powerPx === 0 }} style:right="{cardPaddingPx(widthPx)}px">
    <PowerButton {machine} />
  </div>{/if}
{#if isOnEdge}
  <p class={['urgent tag', tag.tone, { above: isAbove }]} aria-hidden="true">
    {#if widthOf(tag.label) <= widthPx - 12}<Icon name={tag.mark} />{/if}<span class="truncated">{tag.label}</span>
  </p>
{/if}

<style>
  div {
    position: absolute;
    top: var(--gap);
  }
  .on-corner {
    --card-head: 18px;
    z-index: 1;
    top: -13px;
    border-radius: 12px;
    box-shadow: 0 0 0 1px var(--line);
  }
  .title {
    flex: none;
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-width: 0;
    height: var(--card-head);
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

<!-- A component or a client on the map: its kind's icon, its name, and its state as a mark and a word, as far as they fit. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import { mapTexts } from '#texts/en/map.ts';
  import type { Tone } from '#diagnoses';
  import { lookOf, type ComponentKind } from '../../../components/component-kinds.ts';
  import Icon from '../../../components/icon.svelte';
  import type { IconName } from '../../../components/icons.ts';
  import KindIcon from '../../../components/kind-icon.svelte';
  import { isLit, type MapItem } from '../../../model/spots.ts';
  import { isSame, type Selection } from '../../../state/router/route.ts';
  import { getDrawing } from './drawing.ts';
  import { TILE_PX } from './layout.ts';
  import SpotBadge from './spot-badge.svelte';
  import SpotNote from './spot-note.svelte';
  import { textWidth } from './text-width.ts';
  import { fitTile, MARK_PX } from './tile-fit.ts';
  import VersionTag from './version-tag.svelte';

  interface Props extends HTMLButtonAttributes {
    item: MapItem;
    selection: Selection;
    kind: ComponentKind;
    tone: Tone;
    /** The ways to write the name and the state, from the longest to the shortest. */
    names: readonly string[];
    states: readonly string[];
    /** The state for screen readers, if it's not the longest of those. */
    spoken?: string | undefined;
    mark: IconName | '';
    /** Its two usual states, the first of which has a mark. */
    usual?: readonly [marked: string, plain: string] | undefined;
    isQuiet?: boolean;
    widthPx: number;
    heightPx: number;
    /** Room to leave at its right end. */
    endPx?: number;
    /** A further line below the tile's own height. */
    children?: Snippet | undefined;
  }

  const {
    item,
    selection,
    kind,
    tone,
    names,
    states,
    spoken,
    mark,
    usual,
    isQuiet = false,
    widthPx,
    heightPx,
    endPx = 0,
    children,
    class: classes,
    ...rest
  }: Props = $props();
  const BADGE_PX = 26;
  const drawing = getDrawing();
  const router = drawing.live?.router;
  const spot = $derived(drawing.spotlight.at(item));
  const version = $derived(drawing.cluster.versions.labels?.[`${item.machine}/${item.component}`]);
  const hasTwoLines = $derived(heightPx >= TILE_PX.twoLines);
  const { iconPx, paddingPx, namePx } = $derived.by(() => {
    if (!hasTwoLines || widthPx < 140) return { iconPx: Math.min(16, heightPx - 6), paddingPx: 3, namePx: 12 };
    if (widthPx < 200) return { iconPx: 20, paddingPx: 5, namePx: 12.5 };
    return { iconPx: Math.min(26, Math.round(heightPx * 0.55)), paddingPx: 5, namePx: heightPx >= 44 ? 15 : 13 };
  });
  const fit = $derived(
    fitTile({
      roomPx: widthPx - 2 * (paddingPx + 1) - endPx,
      iconPx: iconPx + paddingPx + 1,
      hasTwoLines,
      names,
      states,
      hasMark: mark !== '',
      usualPx: usual ? Math.max(MARK_PX + textWidth(usual[0]), textWidth(usual[1])) : 0,
      nameWidth: (name) => textWidth(name, namePx, 600) + (version ? textWidth(version.text, 12, 700) + 3 : 0),
      stateWidth: textWidth,
    }),
  );
  const said = $derived(spoken ?? states[0] ?? '');
</script>

<button
  type="button"
  tabindex="-1"
  class={[
    'tile',
    item.isMachine ? 'machine-tile' : 'part-tile',
    tone,
    classes,
    { 'two-lines': hasTwoLines, tight: fit.sparePx < BADGE_PX, hatched: tone === 'frozen' },
  ]}
  style:line-height={heightPx < 36 ? '14px' : '16px'}
  style:width="{widthPx}px"
  style:--hue={lookOf(kind).hue}
  style:--kind-icon="{iconPx}px"
  style:--padding="{paddingPx}px"
  data-spot={spot?.look}
  data-thing={selection.kind}
  data-machine={item.machine}
  data-component={item.component}
  aria-pressed={isSame(router?.selection, selection)}
  onclick={() => router?.select(selection)}
  {...rest}
>
  <span class={['line', { bare: fit.name === '' }]} style:height="{heightPx - 2}px" style:padding-right="{paddingPx + endPx}px">
    {#if fit.hasIcon}<KindIcon {kind} isQuiet={tone !== 'serving' || (spot ? !isLit(spot) : isQuiet)} />{/if}
    <span class={['words', { 'visually-hidden': fit.name === '' }]}>
      <span class="name" style:font-size="{namePx}px">
        <b>{fit.name || names[0]}</b>{#if !item.isMachine}<span class="visually-hidden">
            {mapTexts().parts.on(item.machine)}
          </span><VersionTag machine={item.machine} component={item.component ?? ''} />{/if}
      </span>
      <span class={['state', { empty: !fit.state && !fit.hasMark && !spot?.noted }]}>
        {#if fit.hasMark}<Icon name={mark} />{/if}
        <SpotNote {spot} keepsState={tone !== 'serving'}>
          {#if fit.state}<span aria-hidden={fit.state !== said}>{fit.state}</span>{/if}
        </SpotNote>{#if fit.state !== said}<span class="visually-hidden">{said}</span>{/if}
      </span>
    </span>
  </span>
  {#if mark === 'Crown' && fit.state && !fit.hasMark}<span class="crown"><Icon name={mark} /></span>{/if}
  {@render children?.()}
  <SpotBadge {spot} />
</button>

<style>
  .tile {
    z-index: 1;
    flex: none;
    display: block;
    padding: 0;
    text-align: left;
  }
  /* Containment keeps a countdown from reflowing the page. */
  .line {
    display: flex;
    align-items: center;
    gap: calc(var(--padding) + 1px);
    padding-left: var(--padding);
    contain: size layout;
  }
  /* A leader whose state takes all the room wears its crown on the edge. */
  .crown {
    --icon: 11px;
    position: absolute;
    inset: -6px auto auto -4px;
    display: flex;
    padding: 1px;
    border-radius: 50%;
    background: var(--panel);
    color: var(--ink);
  }
  .bare {
    justify-content: center;
  }
  .words {
    flex: 1;
    display: flex;
    gap: 0 4px;
    min-width: 0;
  }
  .two-lines .words {
    flex-direction: column;
  }
  .name {
    flex: none;
  }
  b {
    font-weight: 600;
  }
  .state {
    flex: 1 1 auto;
    display: flex;
    align-items: center;
    justify-content: flex-end;
    gap: 3px;
    min-width: 0;
    color: var(--state, var(--ink-soft));
    font-variant-numeric: tabular-nums;
    text-align: right;
  }
  .state:has(> :global(.spot-note)) {
    flex-basis: 0;
  }
  .two-lines .state {
    flex: none;
    justify-content: flex-start;
    height: 1lh;
    text-align: left;
  }
  .two-lines .empty {
    height: 0;
  }
  .failed {
    --state: var(--bad);
  }
  .tile:not(.tight, .two-lines):has(> :global(.badge)) .words {
    margin-right: 22px;
  }
</style>

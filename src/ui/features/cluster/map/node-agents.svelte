<!-- The node agents: the kubelet, the container runtime and kube-proxy. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { mapTexts } from '#texts/en/map.ts';
  import { isSame } from '../../../state/router/route.ts';
  import { componentDisplay, isOff as hasNoPower } from './component-display.ts';
  import KindIcon from '../../../components/kind-icon.svelte';
  import SpotBadge from './spot-badge.svelte';
  import SpotNote from './spot-note.svelte';
  import { isLit } from '../../../model/spots.ts';
  import { agentLines } from './layout.ts';
  import { getDrawing } from './drawing.ts';
  import VersionTag from './version-tag.svelte';
  import Icon from '../../../components/icon.svelte';

  interface Props {
    machine: MachineInfo;
    names: readonly string[];
    width: number;
    /** Whether to draw only their icons. */
    isFolded: boolean;
  }
  const { machine, names, width, isFolded }: Props = $props();
  const drawing = getDrawing();
  const { spotlight } = drawing;
  const router = drawing.live?.router;
  const texts = $derived(mapTexts());
  const hasVersions = $derived(drawing.cluster.versions.labels !== undefined);
  const isTight = $derived(hasVersions && agentLines(width) === 3);
  const node = $derived(machine.name);
  /** The card widths from which the icons fit beside the names, by the number of lines. */
  const ICONS_PX = [272, 170, 104];
  /** The card width from which a badge fits beside an agent's icon. Below it, the badge takes the icon's place. */
  const BADGES_PX = 330;
  const lines = $derived(isFolded ? 1 : agentLines(width, hasVersions));
  const hasIcons = $derived(isFolded || (!hasVersions && width >= ICONS_PX[lines - 1]!));
  const isOff = $derived(hasNoPower(machine));
  const spots = $derived(names.map((component) => spotlight.at({ machine: node, component })));
  /** Whether the other agents fold to their icons, to make room for a note. */
  const makesRoom = $derived(
    lines === 1 &&
      !isFolded &&
      !hasVersions &&
      spots.filter((spot) => spot?.noted || isLit(spot)).length === 1 &&
      spots.some((spot) => spot?.noted),
  );
</script>

<div
  class={[
    'agents',
    `lines-${lines}`,
    { versions: hasVersions, 'with-icons': hasIcons || makesRoom, spacious: width >= BADGES_PX && !isFolded, folded: isFolded, off: isOff },
  ]}
>
  {#each names as name, at (name)}
    {const { style, kind, hue } = $derived(componentDisplay(machine, name))}
    {const selection = $derived({ kind: 'component', machine: node, component: name } as const)}
    {const spot = $derived(spots[at])}
    {const isIcon = $derived(isFolded || (makesRoom && !spot?.noted && !isLit(spot) && style.tone === 'serving'))}
    <button
      type="button"
      tabindex="-1"
      class={[style.tone, { hatched: style.tone === 'frozen', noted: spot?.noted && !isFolded }]}
      title="{name}: {style.label}"
      style:--hue={hue}
      data-spot={spot?.look}
      data-thing="component"
      data-machine={node}
      data-component={name}
      aria-pressed={isSame(router?.selection, selection)}
      onclick={() => router?.select(selection)}
    >
      {#if style.mark && !isOff}<Icon name={style.mark} />{:else if hasIcons || makesRoom}<KindIcon
          {kind}
          isQuiet={isOff || !isLit(spot)}
        />{/if}<span class={{ truncated: hasVersions, 'visually-hidden': isIcon }}>{isTight ? name.replace('kube-', '') : name}</span><span
        class="visually-hidden"
      >
        {texts.parts.on(node)}
        {style.label}
      </span><VersionTag machine={node} component={name} />{#if !isFolded}<SpotNote {spot} />{/if}<SpotBadge {spot} />
    </button>
  {/each}
</div>

<style>
  .agents {
    position: relative;
    display: flex;
    justify-content: space-between;
    max-width: 340px;
    --kind-icon: 16px;
    line-height: var(--agent-line);
    white-space: nowrap;
  }
  .lines-2,
  .lines-3 {
    --kind-icon: 14px;
  }
  .lines-2 {
    flex-wrap: wrap;
  }
  .lines-2 button:nth-of-type(3) {
    width: 100%;
  }
  .lines-3 {
    flex-direction: column;
  }
  :global(.dense) .agents {
    --kind-icon: 14px;
  }
  button {
    position: relative;
    display: flex;
    align-items: center;
    gap: 3px;
    padding: 0 2px;
    border-radius: var(--radius-cell);
    background-color: var(--fill, transparent);
    color: var(--ink);
    letter-spacing: -0.02em;
    text-align: left;
  }
  .folded {
    justify-content: flex-start;
  }
  .folded button {
    justify-content: center;
    width: 22px;
    height: var(--agent-line);
    padding: 0;
  }
  .versions button {
    gap: 0;
    min-width: 0;
  }
  .lines-1 .noted {
    flex: 1 1 0;
    margin-right: 2px;
    padding-right: 5px;
    text-align: right;
  }
  .lines-1 button + .noted {
    margin-left: 4px;
  }
  .noted > :global(.spot-note) {
    width: 0 !important;
  }
  .with-icons button > :global(.badge) {
    position: static;
    margin-block: -1px;
  }
  .with-icons:not(.spacious) button:not(.noted):has(> :global(.badge)) {
    & > :global(.badge) {
      order: -1;
    }
    & > :global(.kind-icon) {
      display: none;
    }
  }
  [data-spot='quiet'],
  .waiting,
  .agents.off button {
    color: var(--ink-soft);
  }
  .agents.off [data-spot='quiet'] {
    background: none;
  }
  .agents:not(.off) :is(.failed, .frozen, .off) {
    background-color: var(--warn-soft);
    box-shadow: 0 0 0 1px var(--warn);
    color: var(--warn);
  }
  div.agents button[aria-pressed='true'] {
    box-shadow: 0 0 0 2px var(--accent);
  }
</style>

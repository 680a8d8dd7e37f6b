<!-- The current beat's sentence, with its position and the replay's controls. -->
<script lang="ts" module>
  import type { Snippet } from 'svelte';
  import type { Beat } from '../../../../model/trace/beats/beat.ts';

  type Sentence = Pick<Beat, 'id' | 'text' | 'detail' | 'halt'>;

  export interface CaptionProps {
    beats: readonly Sentence[];
    index: number;
    isReady: boolean;
    /** What the last beat offers in place of Next. */
    next?: { readonly label: string; act(): void } | undefined;
    /** The way to more detail. */
    tools: Snippet;
    onGo: (index: number) => void;
    onExit: () => void;
  }
</script>

<script lang="ts">
  import { beatTexts } from '#texts/en/beats.ts';
  import { announceText } from '../../../../components/announce.ts';
  import Button from '../../../../components/button.svelte';
  import Icon from '../../../../components/icon.svelte';
  import BeatText from './beat-text.svelte';

  const { beats, index, isReady, next, tools, onGo, onExit }: CaptionProps = $props();
  const isAtEnd = $derived(index === beats.length - 1);
  const texts = $derived(beatTexts().player);
  const { halt, id } = $derived(beats[index]!);
  const hasStopped = $derived(halt === 'failed' || halt === 'stuck');
</script>

{#snippet words({ text, detail }: Sentence)}
  <p><BeatText {text} /></p>
  {#if detail}<code class="detail" title={detail}>{detail}</code>{/if}
{/snippet}

<div class="caption" data-beat={id}>
  <b class={['position', { stopped: hasStopped }]} aria-hidden="true">
    {#if halt}<Icon name={hasStopped ? 'Ban' : 'CircleDashed'} />{/if}
    {isReady ? texts.position(index + 1, beats.length) : ''}
  </b>
  <div class="words">
    <div data-sentence {@attach announceText}>
      {#if isReady}<span class="visually-hidden">{texts.position(index + 1, beats.length)}:</span>{/if}
      {@render words(beats[index]!)}
    </div>
    <!-- The longest beat sets the height, so that the map keeps still. -->
    {#each beats as beat, at (at)}<div class="spacer">{@render words(beat)}</div>{/each}
  </div>
  {@render tools()}
  <Button data-does="previous-beat" title={texts.back} aria-disabled={index === 0} onclick={() => onGo(index - 1)}>
    <Icon name="ChevronLeft" /> <span class="wide">{texts.back}</span>
  </Button>
  <Button data-does="next-beat" aria-disabled={isAtEnd && !next} onclick={() => (isAtEnd && next ? next.act() : onGo(index + 1))}>
    {isAtEnd && next ? next.label : texts.next}
    <Icon name="ChevronRight" />
  </Button>
  <Button variant="quiet" data-does="exit-replay" aria-label={texts.exit} title={texts.exit} onclick={onExit}><Icon name="X" /></Button>
</div>

<style>
  .caption {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) repeat(4, auto);
    align-items: center;
    gap: 0 var(--s1h);
    padding: 0 var(--s1) 0 var(--s4);
    background: var(--accent-soft);
  }
  .position {
    min-width: 3.6em;
    color: var(--accent);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .stopped {
    color: var(--bad);
  }
  .words {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: center;
    font-size: var(--text-read);
    line-height: 18px;
    overflow-wrap: anywhere;
  }
  .words > div {
    grid-area: 1 / 1;
  }
  .spacer {
    visibility: hidden;
  }
  .detail {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    color: var(--ink-soft);
    font-size: var(--text-small);
    line-height: 15px;
  }
  .caption > :global(button) {
    min-height: 32px;
  }
  .caption > :global(button:not(.quiet, [aria-disabled='true'])) {
    background: var(--panel);
  }
  @container beats (600px <= width < 1100px) {
    .words {
      font-size: inherit;
    }
    .caption :global(.wide) {
      position: absolute;
      clip-path: inset(50%);
    }
  }
  @container beats (width < 600px) {
    .caption {
      grid-template: minmax(var(--message, 0px), auto) auto / minmax(0, 1fr) repeat(4, auto);
      column-gap: var(--s0h);
      padding: 0 0 0 var(--s2);
      font-size: var(--text-compact);
    }
    .words {
      grid-area: 1 / 1 / auto / -1;
      padding-right: var(--s2);
      font-size: inherit;
      line-height: 17px;
    }
    .caption > :global(button) {
      min-width: 44px;
      min-height: 44px;
      padding-inline: var(--s1);
    }
    .caption > :global([data-does='previous-beat'] .wide) {
      position: absolute;
      clip-path: inset(50%);
    }
  }
</style>

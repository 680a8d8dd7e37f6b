<!--
  Steps through a replay on the map: a sentence with Back and Next, in the headline's place. It plays by itself until the learner does anything.
  Its parent takes the current beat to the spotlight.
-->
<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { getViews } from '../../../../state/context.ts';
  import type { BeatsChoice } from '../../../../state/router/route.ts';
  import { Playback } from '../playback.svelte.ts';
  import BeatCaption, { type CaptionProps } from './beat-caption.svelte';

  interface Props extends Pick<CaptionProps, 'beats' | 'next'> {
    title: string;
    /** Each new choice starts over. */
    choice: Pick<BeatsChoice, 'beat' | 'isUnasked' | 'isFromTerminal'> | undefined;
    /** False while the only beat is a notice. */
    isReady?: boolean;
    /** Whether the last beat shows the whole story, so that a replay without motion can open there. */
    endsInSummary?: boolean;
    index: number;
    tools: Snippet;
  }

  // eslint-disable-next-line prefer-const -- Svelte allows only one $props(), and a bindable prop needs let
  let { beats, title, choice, isReady = true, endsInSummary = false, next, index = $bindable(), tools }: Props = $props();
  /** A beat plays for the time that a slow reader needs for its sentence and a look at the map. */
  const READING = { seconds: 3, wordsPerSecond: 3.5 };
  /** The places that need the arrow keys or Escape themselves. */
  const OWN_KEYS = 'input,textarea,select,dialog,[contenteditable],.xterm,[role=tablist],[role=radiogroup],[role=menu],[role=separator]';
  const { router, learning, spotlight } = getViews();
  const playback = new Playback(1);
  const shown = $derived(Math.min(playback.index, beats.length - 1));
  const reducedMotion = new MediaQuery('(prefers-reduced-motion: reduce)');
  let isAutomatic = $state(false);
  let region = $state<HTMLElement>();
  let opener: Element | null = null;

  $effect.pre(() => void (playback.length = Math.max(1, beats.length)));
  $effect.pre(() => void (index = shown));
  $effect.pre(() => {
    const asked = choice;
    if (asked) untrack(() => begin(asked));
  });
  $effect(() => {
    if (isAutomatic && reducedMotion.current && endsInSummary) playback.index = playback.length - 1;
    playback.isPlaying = isAutomatic && !reducedMotion.current && !playback.isAtEnd;
    const { text = '', detail = '' } = beats[shown] ?? {};
    playback.seconds = READING.seconds + `${text} ${detail}`.split(' ').length / READING.wordsPerSecond;
  });
  $effect(() => playback.schedule());
  $effect(() => spotlight.offerPlayback(playback));
  $effect(() => () => {
    spotlight.beat = undefined;
    spotlight.replayed = undefined;
  });

  function begin({ beat, isUnasked }: NonNullable<Props['choice']>): void {
    playback.go(beat ?? 0);
    // In a replay that a lesson has opened, the lesson's main button sets the pace.
    isAutomatic = beat === undefined && !(isUnasked && learning.lesson);
    if (isUnasked || beat !== undefined) return;
    opener = document.activeElement;
    void tick().then(() => region?.querySelector<HTMLElement>('[data-does=next-beat]')?.focus({ preventScroll: true }));
  }

  function exit(): void {
    const hasFocus = region?.contains(document.activeElement);
    const isFromTerminal = choice?.isFromTerminal;
    router.closeReplay();
    if (isFromTerminal) router.showTerminal();
    if (!hasFocus) return;
    void tick().then(() => {
      const offer = document.querySelector('[data-does=replay], [data-does=replay-last], [data-does=failover]');
      const target = opener?.isConnected && opener !== document.body ? opener : offer;
      if (target instanceof HTMLElement) target.focus();
    });
  }

  function onKey(event: KeyboardEvent): void {
    const { key, target } = event;
    if (event.ctrlKey || event.altKey || event.metaKey || event.defaultPrevented) return;
    if (!(target instanceof Element) || target.closest(OWN_KEYS)) return;
    if (key === 'Escape') return exit();
    const keys = region?.contains(target) ? /^(Arrow|Home|End)/ : /^Arrow(Left|Right)/;
    if (keys.test(key) && playback.press(key)) event.preventDefault();
  }

  const stopPlaying = (): void => void (isAutomatic = false);
</script>

<svelte:window onkeydown={onKey} onkeydowncapture={stopPlaying} onpointerdowncapture={stopPlaying} onwheelcapture={stopPlaying} />
{#if beats[shown]}
  <div class="beat-player" role="region" aria-label={title} bind:this={region}>
    <BeatCaption
      {beats}
      index={shown}
      {isReady}
      {next}
      {tools}
      onExit={exit}
      onGo={(to) => {
        stopPlaying();
        playback.go(to);
      }}
    />
  </div>
{/if}

<style>
  .beat-player {
    grid-area: headline / 1 / headline / -1;
    display: grid;
    min-width: 0;
    container: beats / inline-size;
  }
  .beat-player ~ :global(:is(.scene-headline, .switcher)) {
    display: none !important;
  }
</style>

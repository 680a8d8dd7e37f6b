<!-- Lists the beats of the step's command. A click shows one on the map. -->
<script lang="ts">
  import { beatTexts } from '#texts/en/beats.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import KindChip from '../../../components/kind-chip.svelte';
  import { getViews } from '../../../state/context.ts';
  import { followStory } from '../../cluster/replay/beats/follow-story.svelte.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import { reveal } from './step-focus.ts';

  const views = getViews();
  const { router, spotlight } = views;
  const view = getLesson();
  const root = $derived(view.replayedCommand);
  const beats = $derived.by(followStory(views, () => root));
  const texts = $derived(beatTexts());
  const actors: Readonly<Record<string, string>> = $derived(texts.actors);
  const shown = $derived(router.replay?.traceId === root?.traceId ? spotlight.replayed?.index : undefined);
  const isShown = $derived(shown !== undefined);
</script>

{#if root}
  {const { traceId } = $derived(root)}
  <ol class="plain-list" data-unspoken aria-label={texts.player.title} {@attach (list) => void (isShown && reveal(list))}>
    {#each beats as { actor }, beat (beat)}
      <li>
        <button type="button" aria-current={beat === shown && 'step'} onclick={() => router.openReplay({ of: 'beats', traceId, beat })}>
          <b>{beat + 1}</b>
          <span><KindChip kind={actor.kind}>{actors[actor.kind]}</KindChip> {actor.note}</span>
        </button>
      </li>
    {/each}
  </ol>
  {#if !isShown}<Button class="lesson-button" data-does="replay" onclick={() => router.openReplay({ of: 'beats', traceId })}>
      <Icon name="Play" />
      {texts.player.again}
    </Button>{/if}
{/if}

<style>
  ol {
    margin: var(--s2) calc(-1 * var(--s1h)) 0;
  }
  button {
    display: flex;
    align-items: center;
    gap: var(--s2);
    width: 100%;
    min-height: 32px;
    padding: var(--s0h) var(--s1h);
    border: 1.5px solid transparent;
    border-radius: var(--radius-small);
    font-size: var(--text-read);
    text-align: left;
  }
  button:hover {
    background: var(--sunk);
  }
  b {
    flex: none;
    width: 22px;
    border: 1px solid var(--line-control);
    border-radius: 50%;
    font-size: var(--text-small);
    line-height: 20px;
    text-align: center;
  }
  [aria-current='step'] {
    border-color: var(--accent);
  }
  [aria-current='step'] b {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
  }
  @media (pointer: coarse) {
    button {
      min-height: 44px;
    }
  }
  @media (forced-colors: active) {
    button:not([aria-current='step']) {
      border-color: Canvas;
    }
  }
</style>

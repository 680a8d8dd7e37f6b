<!-- The first card of the Learn home: the lesson to start or to continue. -->
<script lang="ts">
  import { getViews } from '../context.ts';
  import { homeTexts } from '../language/en/home.ts';
  import { openLesson } from './open-lesson.ts';
  import type { PathView } from './path-view.svelte.ts';
  import SmallMap from './small-map.svelte';

  const { path }: { path: PathView } = $props();
  const views = getViews();
  const texts = $derived(homeTexts().resume);
  const next = $derived(path.next);
  const progress = $derived(next && path.progressOf(next.id));
  const seed = $derived(progress?.seed);
  // The steps' titles are only in the whole lesson.
  const lesson = $derived(next && seed !== undefined ? views.page.course?.lesson(next.id, seed) : undefined);
</script>

{#snippet summary(question: string, minutes: number)}{question} <span class="soft time">{homeTexts().path.minutes(minutes)}</span>{/snippet}

<div class="home-card resume">
  {#if next}
    {@const place = path.placeOf(next.id)}
    {@const part = homeTexts().parts[next.part].title}
    <SmallMap about={next.about} />
    <div>
      <p class="soft">{place > 0 ? texts.place(part, place, path.core.length) : texts.advanced(part)}</p>
      <h2>{next.title}</h2>
      <p class="step">
        {#await lesson}{@render summary(next.question, next.minutes)}{:then whole}
          {@const at = progress?.passed.length ?? 0}
          {#if whole?.steps[at]}
            {texts.step(at + 1, whole.steps.length, whole.steps[at].title)}
            <span class="soft time">{texts.left(Math.ceil(next.minutes * (1 - at / whole.steps.length)))}</span>
          {:else}{@render summary(next.question, next.minutes)}{/if}
        {/await}
      </p>
    </div>
    <button type="button" class="verb main home-verb" onclick={() => openLesson(views, next.id)}>
      {progress ? texts.continue : texts.start(place)} <span aria-hidden="true">→</span>
    </button>
  {:else}<h2>✓ {homeTexts().path.allDone}</h2>{/if}
</div>

<style>
  .home-card.resume {
    flex-flow: row wrap;
    align-items: center;
    gap: var(--s3) var(--s5);
    padding: var(--s4) var(--s5);
    border-color: var(--accent);
    box-shadow: var(--shadow);
  }
  .resume > div {
    flex: 1 1 240px;
  }
  .resume > :global(svg) {
    width: 143px;
    height: 80px;
  }
  h2 {
    font-size: 26px;
    font-weight: 700;
    letter-spacing: -0.02em;
  }
  .step {
    font-size: var(--text-read);
  }
  .time {
    white-space: nowrap;
  }
  .time::before {
    content: '· ';
  }
  @container page (max-width: 799.98px) {
    .resume > :global(svg) {
      display: none;
    }
  }
  @container page (max-width: 599.98px) {
    .home-card.resume {
      padding: var(--s4) 20px;
    }
    h2 {
      font-size: var(--text-title);
    }
    .time {
      display: block;
    }
    .time::before {
      content: none;
    }
    button {
      width: 100%;
    }
  }
</style>

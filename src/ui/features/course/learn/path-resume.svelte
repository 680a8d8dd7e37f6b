<!-- The first card on the Learn page, or on a track's page: the lesson to start or continue. -->
<script lang="ts">
  import { trackOf, type Track, latestOf } from '#lessons';
  import { homeTexts } from '#texts/en/home.ts';
  import { getViews } from '../../../state/context.ts';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import SmallMap from './small-map.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { path, track }: { path: PathView; track?: Track } = $props();
  const views = getViews();
  const texts = $derived(homeTexts().resume);
  const next = $derived(path.nextIn(track));
  const progress = $derived(next && path.progressOf(next.id));
  const seed = $derived(progress?.seed);
  // Load the whole lesson, because its metadata doesn't include the step titles.
  const lesson = $derived(next && seed !== undefined ? views.learning.course?.lesson(next.id, seed) : undefined);
</script>

{#snippet summary(question: string, minutes: number)}{question}
  <span class="soft length">{homeTexts().path.minutes(minutes)}</span>{/snippet}

<div class="home-card resume">
  {#if next}
    {const core = $derived(path.placeOf(next.id))}
    {const name = $derived(homeTexts().tracks[trackOf(next.part)].title)}
    <SmallMap about={next.about} />
    <div>
      <p class="soft">{core ? texts.place(name, core.place, core.count) : texts.advanced(name)}</p>
      <h2>{next.title}</h2>
      <p class="step">
        {#await lesson}{@render summary(next.question, next.minutes)}{:then whole}
          {const at = $derived(progress ? latestOf(progress).passed.length : 0)}
          {#if whole?.steps[at]}
            {texts.step(at + 1, whole.steps.length, whole.steps[at].title)}
            <span class="soft length">{texts.left(Math.ceil(next.minutes * (1 - at / whole.steps.length)))}</span>
          {:else}{@render summary(next.question, next.minutes)}{/if}
        {/await}
      </p>
    </div>
    <Button variant="primary" isLarge onclick={() => openLesson(views, next.id)}>
      {progress ? texts.continue : texts.start(core?.place ?? 0)}
      <Icon name="ArrowRight" />
    </Button>
  {:else}<h2><Icon name="Check" /> {track ? homeTexts().track.allDone : homeTexts().path.allDone}</h2>{/if}
</div>

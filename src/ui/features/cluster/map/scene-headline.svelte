<!-- A scene's headline. It says what's true `now`, or only the `neutral` title while that could answer a lesson's question. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { mustStayNeutral } from '../../../state/neutral.ts';

  const { now, neutral }: { now: string; neutral: string } = $props();
  const { learning } = getViews();
  const text = $derived.by(() => {
    if (!learning.lesson) return now;
    const { phase, step } = learning.watch(learning.lesson.session).state;
    return mustStayNeutral(learning.lesson.lesson, { phase, step: learning.isOnPassedStep ? -1 : step }) ? neutral : now;
  });
</script>

<h2 class="scene-headline" title={text}><span class="breakable">{text}</span></h2>

<style>
  h2 {
    grid-area: headline;
    /* The headline never changes the scene's height. */
    height: 32px;
    display: flex;
    align-items: center;
    margin: 3px 12px -3px 18px;
    overflow: hidden;
    font-size: var(--text-read);
    line-height: 16px;
  }
  span {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
  }
  :global(.scene-stage.headless) > h2 {
    display: none;
  }
  @container page (max-width: 599.98px) {
    h2 {
      margin-inline: 8px 4px;
      font-size: var(--text-small);
    }
  }
</style>

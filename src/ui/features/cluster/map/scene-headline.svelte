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
    height: 38px;
    display: flex;
    align-items: center;
    margin: 0 12px -6px 18px;
    font-size: var(--text-read);
    line-height: 1.27;
  }
  span {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
  }
  :global(.tabbed) h2 {
    height: 44px;
    margin-bottom: 0;
  }
  @container page (max-width: 599.98px) {
    h2 {
      margin-inline: 8px 4px;
      font-size: var(--text-small);
    }
  }
</style>

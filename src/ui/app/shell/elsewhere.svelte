<!-- The cluster runs in another tab: who has it, what that means, and one button. Nothing here writes to any disk. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import Marked from '../../i18n/marked.svelte';
  import { reasonOf } from '../../i18n/reason-of.ts';
  import type { Elsewhere } from '../../state/startup.svelte.ts';

  const { elsewhere }: { elsewhere: Elsewhere } = $props();
  const { parameters } = getViews();
  const texts = $derived(frameTexts().elsewhere);
  const told = $derived(texts[elsewhere.why]);
  let isUnderWay = $state(false);
  let failure = $state.raw<unknown>();
  const problem = $derived(failure === undefined ? '' : texts.failed(reasonOf(failure)));

  async function takeOver(): Promise<void> {
    isUnderWay = true;
    failure = undefined;
    try {
      await elsewhere.takeOver();
    } catch (error) {
      failure = error;
    } finally {
      isUnderWay = false;
    }
  }
</script>

<main class="elsewhere" data-pane>
  <h1>{told.title}</h1>
  <p role="status">{told.why(parameters.cluster)}</p>
  <p>{told.means}</p>
  <button type="button" class="verb main" disabled={isUnderWay} onclick={takeOver}>{isUnderWay ? texts.underWay : told.act}</button>
  <p class="soft"><Marked text={texts.two} /></p>
  <p role="alert" class:problem={problem !== ''}>{problem}</p>
</main>

<style>
  .elsewhere {
    grid-area: 2 / 1 / -1 / -1;
    overflow: auto;
    padding: 12vh 24px 24px;
    max-width: 60ch;
    margin: 0 auto;
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 14px;
  }
  h1 {
    font-size: 20px;
    font-weight: 650;
  }
  .soft {
    color: var(--ink-soft);
  }
  .problem {
    border-left: 3px solid var(--bad);
    padding-left: 8px;
  }
</style>

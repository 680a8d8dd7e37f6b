<!-- What can be done to the selected thing. A verb that fails says why, here. Absent where nothing may be done. -->
<script lang="ts">
  import { errorMessage } from '#stdlib';
  import { getViews } from '../../../state/context.ts';
  import { panelTexts } from '../../../i18n/en/panel.ts';
  import { perform, type Verb } from './verb.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';

  const { verbs, label }: { verbs: readonly Verb[]; label?: string } = $props();
  const { lab, parameters } = getViews();
  let underWay = $state('');
  let problem = $state('');

  async function act(verb: Verb): Promise<void> {
    underWay = verb.title;
    problem = '';
    try {
      await perform(lab, verb);
    } catch (error) {
      problem = `${verb.title}: ${errorMessage(error)}`;
    } finally {
      underWay = '';
    }
  }
</script>

{#if !parameters.readonly}
  <div class="verbs" role="group" aria-label={label ?? panelTexts().verbs}>
    {#each verbs as verb (verb.title)}
      <Button
        variant={verb.isDestructive && 'destructive'}
        title={verb.does}
        disabled={!verb.isPossible || underWay !== '' || !lab.lab}
        onclick={() => act(verb)}
      >
        {verb.title}
      </Button>
    {/each}
  </div>
{/if}
{#if problem}<Notice tone="error">{problem}</Notice>{/if}

<style>
  .verbs {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1h);
    margin-bottom: var(--s2h);
  }
</style>

<!-- The button that installs or removes an add-on, with the equivalent kubectl command. -->
<script lang="ts">
  import { addonTexts } from '#texts/en/addons.ts';
  import { getViews } from '../../../../state/context.ts';
  import TaskResult from '../task-result.svelte';
  import type { Addon } from './addon.svelte.ts';
  import Button from '../../../../components/button.svelte';

  const { addon }: { addon: Addon } = $props();
  const { parameters } = getViews();
  const verb = $derived(addon.phase === 'absent' ? 'apply' : 'delete');
</script>

{#if !parameters.readonly && addon.phase !== 'unknown'}
  <div class="flex-wrap">
    <!-- Use `aria-disabled` and not `disabled`, so that the button keeps the keyboard focus. -->
    <Button variant={verb === 'apply' && 'primary'} aria-disabled={addon.task.isBusy} onclick={() => addon.task.isBusy || addon.run(verb)}>
      {addonTexts()[verb](addon.name)}
    </Button>
    <TaskResult task={addon.task} idleLine={addon.line(verb)} />
  </div>
{/if}

<style>
  div {
    align-self: stretch;
    gap: var(--s2);
  }
</style>

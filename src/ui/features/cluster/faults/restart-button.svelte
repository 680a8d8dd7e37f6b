<!-- Restarts machines that have stopped responding. A read-only page offers it too, because nothing else gets the lab going again. -->
<script lang="ts">
  import { statusTexts } from '#texts/en/status.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { stuckNames } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import type { LabView } from '../../../state/lab/lab-view.svelte.ts';
  import Button from '../../../components/button.svelte';

  interface Props {
    /** The clusters to check. Defaults to the current one. */
    views?: readonly LabView[] | undefined;
    /** Limits the button to this machine. */
    machine?: string;
    tabindex?: number;
  }
  const { views, machine, tabindex }: Props = $props();
  const { lab } = getViews();
  const texts = $derived(statusTexts().stuck);
  const stuck = $derived(
    (views ?? [lab]).flatMap((view) =>
      stuckNames(view.machines.values()).flatMap((name) => (view.lab && (machine ?? name) === name ? { name, of: view.lab } : [])),
    ),
  );

  async function restart(): Promise<void> {
    try {
      await Promise.all(stuck.map(({ name, of }) => of.machines.restart(name)));
    } catch (error) {
      lab.notify(() => reasonOf(error), 'bad');
    }
  }
</script>

{#if stuck.length > 0}
  <Button
    variant="primary"
    class="restart"
    aria-label={texts.restartOf(stuck.map(({ name }) => name).join(', '))}
    title={texts.why}
    {tabindex}
    onclick={restart}
  >
    {texts.restart}
  </Button>
{/if}

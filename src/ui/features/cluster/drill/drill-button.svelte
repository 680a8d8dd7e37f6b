<!-- The button that opens Test my cluster. While a drill is running, it shows the progress. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import { getViews } from '../../../state/context.ts';
  import { drillOf, withholdsDrill } from './drill-run.svelte.ts';

  const { isShort = false }: { isShort?: boolean } = $props();
  const views = getViews();
  const drill = $derived(drillOf(views));
  const texts = $derived(frameTexts());
  const isRunning = $derived(drill.phase === 'running');
  const label = $derived.by(() => {
    const progress = isRunning && drill.planned.length > 0 ? ` ${drill.trials.length}/${drill.planned.length}` : '';
    if (isShort) return `${texts.drill.short}${progress}`;
    return isRunning ? `${texts.drill.running}${progress}` : texts.views.drill;
  });
</script>

{#if !withholdsDrill(views)}
  <Button data-does="drill" title={texts.views.drill} onclick={() => views.router.go('drill')}>
    <Icon name={isRunning ? 'CircleDashed' : 'FlaskConical'} />
    {label}
  </Button>
{/if}

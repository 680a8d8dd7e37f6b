<!-- Sends visitors to a Service or an Ingress, or stops them. -->
<script lang="ts">
  import type { VisitedTarget } from '#lab';
  import { visitorTexts } from '#texts/en/visitors.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import { getViews } from '../../state/context.ts';
  import { isVisited, toggleVisitors } from './send.ts';

  /** In a scene, the arrow keys lead to the button. Elsewhere, it comes with a link to the map, which has the strip. */
  const { target, isInScene = false }: { target: VisitedTarget; isInScene?: boolean } = $props();
  const { lab, parameters } = getViews();
  const texts = $derived(visitorTexts());
  const isOn = $derived(isVisited(lab, target));
  let isBusy = $state(false);

  async function toggle(): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    await toggleVisitors(lab, target);
    isBusy = false;
  }
</script>

{#if !parameters.readonly && !lab.isPast && parameters.panels.includes('map')}
  <Button tabindex={isInScene ? -1 : undefined} aria-disabled={isBusy} onclick={toggle}>
    <Icon name="Users" />
    {isOn ? texts.stop : texts.send}
  </Button>
  {#if isOn && !isInScene}<a class="link" href="#map">{texts.seeMap}</a>{/if}
{/if}

<style>
  a {
    align-self: center;
  }
</style>

<!-- A link to a NetworkPolicy's dashboard page. -->
<script lang="ts">
  import { trafficTexts } from '#texts/en/traffic.ts';
  import { getViews } from '../../../../state/context.ts';
  import { nameOf, namespaceOf } from '../../../../model/traffic/directory.ts';
  import Button from '../../../../components/button.svelte';

  const { policy }: { policy: string } = $props();
  const { router } = getViews();
</script>

{#if router.reaches('dashboard')}
  <Button
    variant="link"
    class="policy-link"
    title="{trafficTexts().refusedBy} {policy}"
    onclick={() => router.showObject('networkpolicies', namespaceOf(policy), nameOf(policy))}
  >
    {nameOf(policy)}
  </Button>
{:else}<span class="policy-link">{nameOf(policy)}</span>{/if}

<style>
  :global(.policy-link) {
    min-height: 24px;
    max-width: 100%;
    margin-right: 6px;
    overflow: hidden;
    text-overflow: ellipsis;
    outline-offset: -2px;
  }
</style>

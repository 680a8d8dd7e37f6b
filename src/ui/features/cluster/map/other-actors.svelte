<!--
  Shows clients outside the cluster: those connected through the bridge, and Lease holders that aren't one of its machines. Without any, it
  takes no room.
-->
<script lang="ts">
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import { clientOf } from '../../../model/trace/clients.ts';
  import { agentOf, text, userOf } from '../../../model/trace/span-fields.ts';
  import { getViews } from '../../../state/context.ts';
  import { bridgeClients, leasesOfOthers } from '../../../state/lab/other-actors.ts';
  import SpotBadge from './spot-badge.svelte';

  const LEASES_MAX = 4;

  const { lab, spotlight } = getViews();
  const texts = $derived(clusterSceneTexts().others);
  const clients = $derived(bridgeClients(lab).sort((a, b) => (agentOf(a) < agentOf(b) ? -1 : 1)));
  const leases = $derived(leasesOfOthers(lab));
  const heldBy = (agent: string) => leases.filter(({ renewal }) => renewal && agentOf(renewal) === agent).map(({ name }) => name);
  const remaining = $derived(leases.filter(({ renewal }) => !renewal || !clients.some((each) => agentOf(each) === agentOf(renewal))));
</script>

{#if clients.length + leases.length > 0}
  <div data-other-actors>
    <SpotBadge spot={spotlight.at({ machine: 'bridge', isMachine: true })} />
    <ul class="plain-list flex-wrap breakable" aria-label={texts.label}>
      {#each clients as client, at (at)}
        {const held = $derived(heldBy(agentOf(client)).join(', '))}
        <li title={text(client, 'user_agent.original')}>
          <b>{clientOf(client)}</b> <span class="soft">{held ? texts.holds(held) : userOf(client)}</span>
        </li>
      {/each}
      {#each remaining.slice(0, LEASES_MAX) as { key, name, holder } (key)}
        <li><b>{holder}</b> <span class="soft">{texts.holds(name)}</span></li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  div {
    position: relative;
    margin: var(--s2) var(--s3) 0;
  }
  ul {
    gap: var(--s1);
    margin: 0;
  }
  li {
    padding: var(--s0h) var(--s2);
    border: 1.5px dashed var(--line-control);
    border-radius: var(--radius-small);
    background: var(--panel);
  }
</style>

<!-- The clients of each API Priority and Fairness level. Its rows line up with those of level-table.svelte. -->
<script lang="ts">
  import { loadSceneTexts } from '#texts/en/load-scene.ts';
  import { activityText, demandOf, type LevelRow } from './level-rows.ts';
  import { rateText } from './number-texts.ts';

  interface Props {
    rows: readonly LevelRow[];
    /** All priority levels, including idle ones. */
    allRows: readonly LevelRow[];
    isHot: (row: LevelRow) => boolean;
    isLit: (row: LevelRow) => boolean;
  }

  const { rows, allRows, isHot, isLit }: Props = $props();
  const texts = $derived(loadSceneTexts().clients);
  const activeIn = (row: LevelRow) => row.clients.filter((client) => demandOf(client) > 0);
  const idle = $derived.by(() => {
    const active = allRows.flatMap(activeIn).map(({ name }) => name);
    return [...new Set(allRows.flatMap(({ clients }) => clients.map(({ name }) => name)))].filter((name) => !active.includes(name)).sort();
  });
</script>

<div class="load-card clients surface">
  <div class="card-head"><h3>{texts.title}</h3></div>
  <table aria-label={texts.title}>
    <thead><tr><th scope="col">{texts.order}</th><th scope="col" class="rate">{texts.requests}</th></tr></thead>
    <tbody>
      {#each rows as row (row.name)}
        {const clients = $derived(activeIn(row))}
        {const names = $derived(clients.map(({ name }) => name))}
        {const first = $derived(clients[0])}
        <tr class={{ hot: isHot(row), lit: isLit(row) }}>
          <th
            scope="row"
            title={clients.map((client) => `${client.name}: ${activityText(client)}, ${rateText(client.requests)}`).join('\n')}
          >
            {#if !first}<div class="soft">{texts.none}</div>
            {:else if isHot(row)}
              {const pods = $derived(first.pods[0] && texts.pods(first.pods.length, first.pods[0].split('/')[0]!))}
              <div><b>{first.name}</b> {names.length > 1 ? texts.others(names.slice(1).join(', ')) : ''}</div>
              <div>{pods}</div>
              <div>{activityText(first)}</div>
            {:else}
              <div><b>{names.join(', ')}</b></div>
              <div class="soft">{activityText(first)}</div>
            {/if}
            {#if row.name}<div class="own-level soft">{texts.at(row.name)}</div>{/if}
          </th>
          <td class="rate"><span class="value">{rateText(row.requests)}</span><i class="flow"></i></td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if idle.length > 0}<details class="card-foot soft"><summary>{texts.idle(idle.length)}</summary>{idle.join(', ')}</details>{/if}
</div>

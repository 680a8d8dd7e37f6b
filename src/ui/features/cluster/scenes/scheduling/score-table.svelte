<!-- Shows the scores of the nodes that passed every filter. -->
<script lang="ts">
  import { scoreTableOf } from './decision-rows.ts';
  import { controlPlaneSceneTexts } from '../../../../i18n/en/control-plane-scenes.ts';
  import Outcome from '../parts/outcome.svelte';
  import type { decisions } from '#lab';
  import { getViews } from '../../../../state/context.ts';

  const { decision }: { decision: decisions.Scheduling } = $props();
  const { layout } = getViews();
  const texts = $derived(controlPlaneSceneTexts().scheduling);
  const { columns, rows } = $derived(scoreTableOf(decision));
  const labels = $derived([...columns.map((plugin) => texts.plugins[plugin] ?? plugin), texts.otherScores]);
  const hidden = $derived((decision.scores?.length ?? 0) - rows.length);
</script>

<details class="surface" open={!layout.isShort} data-scores>
  <summary class="part"><b>{texts.scores}</b></summary>
  {#if rows.length > 1}
    <table>
      <thead
        ><tr
          >{#each [texts.node, ...labels, texts.total] as label (label)}<th>{label}</th>{/each}</tr
        ></thead
      >
      <tbody>
        {#each rows as { name, points, other, total } (name)}
          <tr class:chosen={name === decision.node}>
            <th scope="row">{name}</th>
            {#each [...points, other] as value, at (at)}<td data-label={labels[at]}>{value}</td>{/each}
            <td data-label={texts.total}
              ><b>{total}</b>
              {#if name === decision.node}<Outcome isGood text={texts.chosen} />{/if}</td
            >
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#if hidden > 0}<p class="part">{controlPlaneSceneTexts().more(hidden)}</p>{/if}
  <p class="part soft">{rows.length > 1 ? texts.highestWins : texts.onlyOne}</p>
</details>

<style>
  .chosen {
    background: var(--accent-soft);
  }
</style>

<!-- Shows the scores of the nodes that passed every filter. -->
<script lang="ts">
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import { amountText } from '#diagnoses';
  import type { decisions } from '#lab';
  import { scoreTableOf } from './decision-rows.ts';
  import Outcome from '../parts/outcome.svelte';
  import { getViews } from '../../../../state/context.ts';

  const { decision }: { decision: decisions.Scheduling } = $props();
  const { layout } = getViews();
  const texts = $derived(controlPlaneSceneTexts().scheduling);
  const { columns, rows } = $derived(scoreTableOf(decision));
  const labels = $derived([...columns.map((plugin) => texts.plugins[plugin] ?? plugin), texts.otherScores]);
  const hidden = $derived((decision.scores?.length ?? 0) - rows.length);
  const withPod = (name: string, at: 0 | 1): number => decision.nodes[name]!.requested[at] + decision.wanted[at];
  const countsDefaults = (name: string): boolean =>
    columns.includes('NodeResourcesFit') && ([0, 1] as const).some((at) => decision.nodes[name]!.scored[at] !== withPod(name, at));
</script>

<details class="surface" open={!layout.isShort} data-scores>
  <summary class="part"><b>{texts.scores}</b></summary>
  {#if rows.length > 1}
    <table>
      <thead>
        <tr>
          {#each [texts.node, texts.withPod, ...labels, texts.total] as label, at (at)}<th
              class={{ requests: at === 1, wide: columns[at - 2] === 'NodeResourcesFit' }}
            >
              {label}
            </th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each rows as { name, points, other, total } (name)}
          {const { allocatable, scored } = $derived(decision.nodes[name]!)}
          <tr class={{ chosen: name === decision.node }}>
            <th scope="row">{name}</th>
            <td data-label={texts.withPod}>
              <span class="line">{texts.cpuOf(amountText('cpu', withPod(name, 0)), amountText('cpu', allocatable[0]))}</span>
              {texts.memoryOf(amountText('memory', withPod(name, 1)), amountText('memory', allocatable[1]))}
            </td>
            {#each [...points, other] as value, at (at)}<td data-label={labels[at]}>
                {value}{#if columns[at] === 'NodeResourcesFit' && countsDefaults(name)}<span class="line soft">
                    {texts.counted(amountText('cpu', scored[0]), amountText('memory', scored[1]))}
                  </span>{/if}
              </td>{/each}
            <td data-label={texts.total}>
              <b>{total}</b>
              {#if name === decision.node}<Outcome isGood text={texts.chosen} />{/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#if hidden > 0}<p class="part">{controlPlaneSceneTexts().more(hidden)}</p>{/if}
  <p class="part soft">
    {rows.length > 1 ? texts.highestWins : texts.onlyOne}
    {#if rows.some(({ name }) => countsDefaults(name))}{texts.defaults}{/if}
  </p>
</details>

<style>
  .requests {
    width: 23%;
  }
  .wide {
    width: 19%;
  }
  .chosen {
    background: var(--accent-soft);
  }
</style>

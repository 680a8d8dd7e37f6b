<!-- Shows every node against the scheduler's filters, up to the first one that it failed. -->
<script lang="ts">
  import { taintText } from '#rules';
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import { amountText, shortName, untoleratedTaint, type PodObject } from '#diagnoses';
  import type { Taint } from '#api';
  import type { decisions } from '#lab';
  import { filterTableOf } from './decision-rows.ts';
  import Marked from '../../../../components/marked.svelte';
  import { shortList } from '../parts/short-list.ts';
  import { labelKeysOf, needsOf } from './pod-needs.ts';
  import Outcome from '../parts/outcome.svelte';
  import KindChip from '../../../../components/kind-chip.svelte';
  import KindIcon from '../../../../components/kind-icon.svelte';

  const FACTS_MAX = 3;

  const { pod, decision }: { pod: PodObject; decision: decisions.Scheduling } = $props();
  const texts = $derived(controlPlaneSceneTexts().scheduling);
  const { columns, rows } = $derived(filterTableOf(decision));
  const fitting = $derived(decision.scores?.length ?? 0);
  const labelKeys = $derived(labelKeysOf(pod));
  const refusals = $derived<Record<string, string>>({ TaintToleration: texts.notTolerated, NodeAffinity: texts.noMatch });

  /** Returns the node's properties that a filter plugin checked. */
  function factsOf(plugin: string, name: string): string[] {
    const { labels, allocatable, requested } = decision.nodes[name]!;
    if (plugin === 'NodeResourcesFit')
      return [texts.free(amountText('cpu', allocatable[0] - requested[0]), amountText('memory', allocatable[1] - requested[1]))];
    if (plugin !== 'TaintToleration')
      return (labelKeys[plugin] ?? []).map((key) => (Object.hasOwn(labels, key) ? `${key}=${labels[key]}` : texts.noLabel(key)));
    const taints = (decision.nodes[name]!.taints ?? []) as Taint[];
    const untolerated = untoleratedTaint(pod, { metadata: { name }, spec: { taints } });
    return taints.length === 0 ? [texts.noTaints] : (untolerated ? [untolerated] : taints).map(taintText);
  }
</script>

{#snippet bar({ resource, requested, wanted, allocatable }: decisions.Shortage)}
  {const amount = $derived((value: number) => amountText(resource, value))}
  {const share = $derived((value: number) => `${(100 * value) / Math.max(requested + wanted, allocatable)}%`)}
  <div class="bar"><i class="used" style:width={share(requested)}></i><i class="excess" style:left={share(allocatable)}></i></div>
  <p>{texts.shortage(amount(requested), amount(wanted), amount(allocatable))}</p>
{/snippet}

<div class="surface" data-filters>
  <div class="part spread">
    <h3>
      <KindChip kind="kube-scheduler">{shortName('kube-scheduler')}</KindChip>
      {texts.filtersFor}
      <KindIcon kind="pod" isQuiet /> <code>{pod.metadata.name}</code>
    </h3>
    <p class="soft needs" data-needs><Marked text={needsOf(pod).join(' · ')} /></p>
    <Outcome isGood={fitting > 0} text={texts.fitting(fitting, fitting + Object.keys(decision.rejected).length)} />
  </div>
  <table>
    <thead>
      <tr>
        <th class="node">{texts.node}</th>{#each columns as plugin, at (plugin)}<th title={plugin}>
            {at + 1}. {texts.plugins[plugin] ?? plugin}
          </th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as { nodes: [first, ...others], rejection } (first)}
        {const failedAt = $derived(rejection ? columns.indexOf(rejection.plugin) : Infinity)}
        {const isPreFiltered = $derived(rejection?.reasons[0]?.includes('satisfy plugin'))}
        <tr>
          <th scope="row">
            <KindIcon kind="node" isQuiet />
            {first}{#if others.length > 0}<details>
                <summary>{controlPlaneSceneTexts().more(others.length)}</summary>{others.join(', ')}
              </details>{/if}
          </th>
          {#each columns as plugin, at (plugin)}
            {const facts = $derived(shortList([...new Set([first!, ...others].flatMap((name) => factsOf(plugin, name)))], FACTS_MAX))}
            <td class={{ faulty: at === failedAt }} data-label={texts.plugins[plugin] ?? plugin}>
              {#if rejection && at === failedAt}
                <Outcome isGood={false} text={refusals[plugin] ?? rejection.reasons.join(', ').replace(/node\(s\) (had |were )?/, '')} />
                {#each rejection.shortages ?? [] as shortage (shortage.resource)}{@render bar(shortage)}{:else}<p>{facts}</p>{/each}
              {:else if at > failedAt || isPreFiltered}<span class="soft">{texts.notChecked}</span>
              {:else}<Outcome isGood text={facts || texts.passed} />{/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  <p class="part soft">{texts.firstFailure}</p>
</div>

<style>
  .needs {
    margin-right: auto;
  }
  .node {
    width: 152px;
  }
  details {
    font-weight: 400;
  }
  .bar {
    position: relative;
    height: 10px;
    margin: var(--s0h) 0;
    border: 1px dashed var(--warn);
    background: var(--panel);
  }
  i {
    position: absolute;
    inset: 0;
  }
  .used {
    background: var(--line-control);
  }
  .excess {
    border-left: 2px solid var(--ink);
    background: repeating-linear-gradient(135deg, var(--warn) 0 1px, transparent 1px 4px);
  }
</style>

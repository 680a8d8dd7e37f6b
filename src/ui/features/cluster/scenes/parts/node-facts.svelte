<!-- Shows the nodes' current taints, labels and requests, without a scheduling decision. -->
<script lang="ts">
  import { taintText } from '#rules';
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import { amountText, byNaturalName, unrequestedOn, type NodeObject } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import KindIcon from '../../../../components/kind-icon.svelte';

  const ROWS_MAX = 6;
  const DEFAULT_LABEL = /^((beta\.)?kubernetes\.io\/(arch|os|hostname)|node(-role)?\.kubernetes\.io\/(control-plane|exclude-from.*))$/;

  /** The labels in `labelKeys` are shown even if they match `DEFAULT_LABEL`, which normally hides them. */
  const { labelKeys = [] }: { labelKeys?: readonly string[] } = $props();
  const { lab } = getViews();
  const texts = $derived(controlPlaneSceneTexts().scheduling);
  const nodes = $derived(
    lab.nodes.all
      .map((node) => ({
        node,
        name: node.metadata.name,
        taints: node.spec?.taints?.map(taintText) ?? [],
        labels: Object.entries(node.metadata.labels ?? {}).filter(([key]) => !DEFAULT_LABEL.test(key) || labelKeys.includes(key)),
      }))
      .sort(byNaturalName),
  );
  const factCount = ({ taints, labels }: (typeof nodes)[number]): number => taints.length + labels.length;
  const rows = $derived(
    nodes
      .toSorted((a, b) => factCount(b) - factCount(a))
      .slice(0, ROWS_MAX)
      .sort(byNaturalName),
  );
</script>

{#snippet requests(node: NodeObject, resource: 'cpu' | 'memory')}
  {const all = $derived(unrequestedOn(node, [], resource))}
  {const used = $derived(all - unrequestedOn(node, lab.pods.all, resource))}
  <span class="line">
    <i style:--share="{(100 * used) / (all || 1)}%"></i>{texts[`${resource}Of`](amountText(resource, used), amountText(resource, all))}
  </span>
{/snippet}

<div class="surface" data-node-facts>
  <table>
    <thead>
      <tr>
        <th class="node">{texts.node}</th><th>{texts.plugins['TaintToleration']}</th><th class="labels">{texts.labels}</th><th>
          {texts.requested}
        </th>
      </tr>
    </thead>
    <tbody>
      {#each rows as { node, name, taints, labels } (name)}
        <tr>
          <th scope="row"><KindIcon kind="node" isQuiet /> {name}</th>
          <td data-label={texts.plugins['TaintToleration']}>
            {#each taints as taint, at (at)}<code class="line">{taint}</code>{:else}<span class="soft">{texts.noTaints}</span>{/each}
          </td>
          <td data-label={texts.labels}>
            {#each labels as [key, value] (key)}<code class="line">{key}={value}</code>{:else}<span class="soft">
                {texts.defaultLabels}
              </span>{/each}
          </td>
          <td data-label={texts.requested}>{@render requests(node, 'cpu')}{@render requests(node, 'memory')}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if nodes.length > rows.length}<p class="part soft">{controlPlaneSceneTexts().more(nodes.length - rows.length)}</p>{/if}
</div>

<style>
  .node {
    width: 152px;
  }
  .labels {
    width: 31%;
  }
  tbody tr:last-child {
    border-bottom: 0;
  }
  i {
    display: inline-block;
    width: 48px;
    height: 8px;
    margin-right: var(--s1h);
    border-radius: 4px;
    background: linear-gradient(to right, var(--ink-soft) var(--share), var(--line) 0);
  }
</style>

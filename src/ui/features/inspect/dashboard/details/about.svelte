<!-- An object's key facts, owners, Services and labels. -->
<script lang="ts">
  import { selectorFromMap } from '#apimachinery';
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import { getViews } from '../../../../state/context.ts';
  import { ageText } from '../../../../model/lab-clock.ts';
  import Facts from '../../../../components/facts.svelte';
  import { getDashboard, type AnyObject, type ShownObject } from '../context.ts';
  import { factsOf, selectorOf } from '../facts-of.ts';
  import Linked from '../linked.svelte';
  import ObjectLink from '../object-link.svelte';
  import KindLink from './kind-link.svelte';
  import { followPath } from '../follow.svelte.ts';
  import Button from '../../../../components/button.svelte';

  const { shown }: { shown: ShownObject } = $props();
  const { lab } = getViews();
  const { metadata } = $derived(shown.object);
  const { showPods } = getDashboard();
  const selector = $derived(selectorOf(shown));
  const created = $derived(metadata.creationTimestamp);
  const labels = $derived(Object.entries(metadata.labels ?? {}));
  /** A pod's own labels, or those of a workload's pod template. */
  const podLabels = $derived.by(() => {
    if (shown.resource.kind === 'Pod') return metadata.labels;
    return (shown.object.spec?.template as { readonly metadata?: AnyObject['metadata'] } | undefined)?.metadata?.labels;
  });
  const services = followPath<AnyObject>(() => podLabels && `/api/v1/namespaces/${shown.namespace}/services`);
  const reaching = $derived(
    [...(services()?.items.values() ?? [])].flatMap(({ metadata: { name }, spec }) => {
      const selector = spec?.selector as Readonly<Record<string, string>> | undefined;
      if (!selector || !podLabels || !selectorFromMap(selector).matches(podLabels)) return [];
      return [{ name, ports: ((spec?.ports ?? []) as readonly { readonly port: number }[]).map(({ port }) => port).join(', ') }];
    }),
  );
</script>

<Facts
  facts={[...factsOf(shown), [objectTexts().facts.age, created === undefined ? undefined : ageText(lab.nowMs - Date.parse(created))]]}
/>
{#if selector}
  {const { text, filter } = $derived(selector)}
  <p class="breakable">
    {objectTexts().facts.selects}
    {#if filter === undefined}{text}{:else}<Button variant="link" onclick={() => showPods(shown.namespace, filter)}>{text}</Button>{/if}
  </p>
{/if}
{#each metadata.ownerReferences ?? [] as { kind, name }, at (at)}
  <p>
    <Linked sentence={objectTexts().about.madeBy}>
      <KindLink {kind} namespace={shown.namespace} {name} />
    </Linked>
  </p>
{/each}
{#each reaching as { name, ports } (name)}
  <p>
    <Linked sentence={(link) => objectTexts().about.reachedBy(link, ports)}>
      <ObjectLink plural="services" namespace={shown.namespace} {name} />
    </Linked>
  </p>
{/each}
{#if labels.length > 0}
  <p class="labels flex-wrap">
    {#each labels as [key, value] (key)}<span class="mono well breakable">{key}={value}</span>{/each}
  </p>
{/if}

<style>
  p {
    min-height: 24px;
    font-size: var(--text-compact);
  }
  .labels {
    gap: var(--s1);
    margin-top: var(--s1h);
  }
  .labels span {
    padding: 1px var(--s1h);
    border-radius: var(--radius-cell);
  }
</style>

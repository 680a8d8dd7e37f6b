<!-- A row in an object's pod table, which expands to show the pod's actions. -->
<script lang="ts">
  import { readyText, restartsOf } from '#rules';
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import { podStatusLabel, type PodObject } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import { ageText } from '../../../../model/lab-clock.ts';
  import ActionBar from '../actions/action-bar.svelte';
  import type { AnyObject } from '../context.ts';
  import ObjectLink from '../object-link.svelte';
  import { resourceOf } from '../resources.ts';
  import SimulatedMark from '../simulated-mark.svelte';
  import { statusStyle, withReadiness } from '../table-rows.ts';
  import Icon from '../../../../components/icon.svelte';

  const { pod }: { pod: PodObject } = $props();
  const { lab, parameters } = getViews();
  const { metadata, spec, status } = $derived(pod);
  const statusText = $derived(podStatusLabel(pod));
  const style = $derived(statusStyle(withReadiness(statusText, pod)));
  const resource = resourceOf('pods');
  let isOpen = $state(false);
</script>

<tr>
  <td class="mono"><ObjectLink plural="pods" namespace={metadata.namespace ?? ''} name={metadata.name} /></td>
  <td>{readyText(pod)}</td>
  <td><span class={style.tone} aria-hidden="true"><Icon name={style.mark} /></span> {statusText} <SimulatedMark {pod} /></td>
  <td>{restartsOf(pod).count}</td>
  <td>
    {#if spec.nodeName}<ObjectLink plural="nodes" namespace="" name={spec.nodeName} />{:else}–{/if}
  </td>
  <td class="mono">{status?.podIP ?? '–'}</td>
  <td>{metadata.creationTimestamp ? ageText(lab.nowMs - Date.parse(metadata.creationTimestamp)) : ''}</td>
  <td class="more">
    {#if !parameters.readonly}
      <button
        type="button"
        aria-expanded={isOpen}
        aria-label={objectTexts().pods.actions(metadata.name)}
        title={objectTexts().pods.actions(metadata.name)}
        onclick={() => (isOpen = !isOpen)}
      >
        <Icon name="Ellipsis" />
      </button>
    {/if}
  </td>
</tr>
{#if isOpen && resource}
  <tr>
    <td colspan="8">
      <div class="flex-wrap">
        <ActionBar shown={{ resource, namespace: metadata.namespace ?? '', name: metadata.name, object: pod as unknown as AnyObject }} />
      </div>
    </td>
  </tr>
{/if}

<style>
  /* Keeps the button from making the row taller. */
  .more {
    padding-block: 0;
    vertical-align: middle;
  }
  button {
    min-width: 28px;
    min-height: 24px;
    border-radius: var(--radius-small);
  }
  button:hover,
  [aria-expanded='true'] {
    background: var(--accent-soft);
  }
  div {
    white-space: normal;
    gap: var(--s1h);
  }
</style>

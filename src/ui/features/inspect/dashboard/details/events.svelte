<!-- An object's Events, newest first, optionally including those of its pods. -->
<script lang="ts">
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import type { EventObject } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import { ageText } from '../../../../model/lab-clock.ts';
  import { getDashboard, type ShownObject } from '../context.ts';
  import { podsOf } from '../pods-of.ts';
  import { followPath } from '../follow.svelte.ts';
  import Button from '../../../../components/button.svelte';
  import Icon from '../../../../components/icon.svelte';

  interface SeenEvent extends EventObject {
    readonly firstTimestamp?: string;
    readonly series?: { readonly count: number; readonly lastObservedTime: string };
  }
  /** The number of Events shown initially, and after expanding the list. */
  const [FEW, MANY] = [6, 50];

  const { shown }: { shown: ShownObject } = $props();
  const { lab } = getViews();
  const { pods } = getDashboard();
  const events = followPath<SeenEvent>(() => (shown.namespace === '' ? '/api/v1/events' : `/api/v1/namespaces/${shown.namespace}/events`));
  const own = $derived(podsOf(shown, pods().items.values()));
  const isWorkload = $derived(!['Pod', 'Node'].includes(shown.resource.kind) && own.length > 0);
  let hasPods = $state(false);
  const names = $derived(new Set([shown.name, ...(hasPods && isWorkload ? own.map(({ metadata }) => metadata.name) : [])]));
  const timeOf = (event: SeenEvent): number =>
    Date.parse(event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp ?? '');
  const matching = $derived(
    [...events().items.values()]
      .filter(({ involvedObject }) => {
        if (!names.has(involvedObject?.name ?? '')) return false;
        return involvedObject?.kind === shown.resource.kind || (hasPods && involvedObject?.kind === 'Pod');
      })
      .sort((a, b) => timeOf(b) - timeOf(a))
      .slice(0, MANY),
  );
  let hasAll = $state(false);
</script>

{#if isWorkload}<label class="more fine-print"><input type="checkbox" bind:checked={hasPods} /> {objectTexts().events.ofPods}</label>{/if}
{#if matching.length === 0}
  <p class="soft">{events().problem || objectTexts().events.none}</p>
{:else}
  <div class="scroll">
    <table>
      <tbody>
        {#each hasAll ? matching : matching.slice(0, FEW) as event (event.metadata.uid ?? event.metadata.name)}
          <tr>
            <td class="soft">{objectTexts().ago(ageText(lab.nowMs - timeOf(event)))}</td>
            <td class={{ bad: event.type === 'Warning' }}>
              <Icon name={event.type === 'Warning' ? 'X' : ''} />
              {event.reason}<span class="visually-hidden">, {event.type}</span>
            </td>
            <td class="breakable">
              {event.message}{(event.series?.count ?? event.count ?? 1) > 1 ? ` (×${event.series?.count ?? event.count})` : ''}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#if !hasAll && matching.length > FEW}
    <Button variant="link" onclick={() => (hasAll = true)}>{objectTexts().events.older(matching.length - FEW)}</Button>
  {/if}
{/if}

<style>
  .more {
    float: right;
    margin-top: -26px;
  }
  td:first-child {
    white-space: nowrap;
  }
  td {
    position: relative;
  }
</style>

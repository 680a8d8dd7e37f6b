<!-- One copy of a snapshot: its status, its availability, and each machine with its own power switch, its Node's status and its pods. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { isSystemObject } from '#rules';
  import { compareTexts } from '#texts/en/compare.ts';
  import { keyOf, nodeStatusLabels, podStatusLabel, podTone, stateStyle } from '#diagnoses';
  import { clusterStatus } from '../../../model/cluster-status.ts';
  import { leasesOfOthers } from '../../../state/lab/other-actors.ts';
  import Notice from '../../../components/notice.svelte';
  import AvailabilityStrip from '../../visitors/availability-strip.svelte';
  import type { Comparison } from './comparison.svelte.ts';
  import type { Side } from './side.svelte.ts';

  const PODS_SHOWN = 8;

  const { comparison, side, at }: { comparison: Comparison; side: Side; at: number } = $props();
  const { view } = $derived(side);
  const texts = $derived(compareTexts().fork);
  const title = $derived(comparison.labels.names[at]!);
  const machines = $derived([...view.machines.values()].filter(({ roles }) => !roles.includes('workstation')));
  const pods = $derived(view.pods.all.filter(({ metadata }) => !isSystemObject(metadata)));
  const status = $derived(
    clusterStatus({
      phase: view.phase,
      machines: view.machines,
      faults: view.faults,
      nodes: view.nodes.all,
      pods: view.pods.all,
      isApiReachable: view.nodes.state !== 'broken',
      isInMemory: false,
      get leases() {
        return leasesOfOthers(view);
      },
    }),
  );

  function stateOf({ name, state: lifecycle }: MachineInfo): string {
    const node = view.nodes.all.find(({ metadata }) => metadata.name === name);
    return [stateStyle(lifecycle).label, ...(node ? nodeStatusLabels(node) : [])].join(' · ');
  }
</script>

{#snippet podsOn(node: string | undefined)}
  {const here = $derived(pods.filter(({ spec }) => spec.nodeName === node))}
  {#each here.slice(0, PODS_SHOWN) as pod (keyOf(pod))}
    <span class="pod {podTone(pod)} small-text breakable" title={keyOf(pod)}>
      {pod.metadata.name}{podTone(pod) === 'ready' ? '' : `: ${podStatusLabel(pod)}`}
    </span>
  {/each}
  {#if here.length > PODS_SHOWN}<span class="soft">{texts.morePods(here.length - PODS_SHOWN)}</span>{/if}
{/snippet}

<section aria-label={title}>
  <h3>{title}</h3>
  <p class="compact-text" role="status"><b>{status.label}</b>{status.more.map((part) => ` · ${part}`).join('')}</p>
  <ul class="plain-list surface compact-text">
    {#each machines as machine (machine.name)}
      <li class={{ hatched: machine.power === 'off' }}>
        <label>
          <input
            type="checkbox"
            role="switch"
            aria-label={texts.power(machine.name)}
            checked={machine.power === 'on'}
            disabled={comparison.phase !== 'running'}
            onchange={(event) => comparison.powerOne(at, machine.name, event.currentTarget.checked)}
          />
          {machine.name}
        </label>
        <span class="soft">{stateOf(machine)}</span>
        {@render podsOn(machine.name)}
      </li>
    {/each}
    {#if pods.some(({ spec }) => spec.nodeName === undefined)}<li>{texts.unscheduled} {@render podsOn(undefined)}</li>{/if}
  </ul>
  <AvailabilityStrip {view} name={title} />
  {#each view.notices.all.filter(({ tone }) => tone === 'bad') as { id, text } (id)}<Notice tone="error">{text}</Notice>{/each}
</section>

<style>
  h3 {
    font-size: var(--text-heading);
  }
  p {
    min-height: 2lh;
  }
  section > :global(.availability) {
    margin-top: var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
  }
  li,
  label {
    display: flex;
    align-items: center;
    gap: var(--s0h) 7px;
  }
  li {
    flex-wrap: wrap;
    padding: 1px var(--s2h);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  label {
    min-width: 145px;
    min-height: 26px;
    font-weight: 600;
  }
  input {
    width: 15px;
    height: 15px;
    margin: 0;
    accent-color: var(--accent);
  }
  .pod {
    padding: 0 var(--s1h);
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
    background: var(--panel);
  }
  .waiting {
    border-color: var(--warn);
  }
  .bad {
    border-color: var(--bad);
  }
</style>

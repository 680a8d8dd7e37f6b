<!-- A form for injecting any fault into any machine, component or link. -->
<script lang="ts">
  import { faults as everyFault } from '#lab/faults';
  import { faultActionTexts } from '#texts/en/fault-actions.ts';
  import { panelTexts } from '#texts/en/panel.ts';
  import { getViews } from '../../../state/context.ts';
  import Verbs from './verbs.svelte';

  const { lab } = getViews();
  const words = $derived(panelTexts().faults);
  /** The value for "all links", or for no selected component. */
  const ALL = '';
  const LATENCIES_MS = [10, 50, 100, 200, 400, 1_000, 2_000, 5_000, 10_000, 30_000];
  let latencyMs = $state(400);
  let name = $state<string>(everyFault[0]!.name);
  let pickedMachine = $state('');
  let pickedPart = $state(ALL);
  const fault = $derived(everyFault.find((each) => each.name === name) ?? everyFault[0]!);
  const { does } = $derived(faultActionTexts()[fault.name]);
  const names = $derived([...lab.machines.keys()]);
  const machine = $derived(names.includes(pickedMachine) ? pickedMachine : (names[0] ?? ''));
  const info = $derived(lab.machines.get(machine));
  const parts = $derived(
    fault.of === 'component' && info
      ? info.components.map((component) => component.name)
      : fault.of === 'links'
        ? names.filter((each) => each !== machine)
        : [],
  );
  const part = $derived(parts.includes(pickedPart) ? pickedPart : fault.of === 'component' ? (parts[0] ?? ALL) : ALL);
  const place = $derived({
    machine,
    ...(part === ALL ? {} : fault.of === 'component' ? { component: part } : { other: part }),
  });
  const isPossible = $derived(
    fault.isPossible({
      machine: info,
      component: info?.components.find((component) => component.name === part),
      machines: names,
      // Ignore the existing faults for a latency fault, so that a disk that is already slow can get a different latency.
      faults: part === ALL && !fault.maxLatencyMs ? lab.faults : [],
    }),
  );
</script>

<div class="choices compact-text flex-wrap">
  <select class="control" aria-label={words.fault} value={fault.name} onchange={(event) => (name = event.currentTarget.value)}>
    {#each everyFault as each (each.name)}<option value={each.name}>{faultActionTexts()[each.name].title}</option>{/each}
  </select>
  {#if fault.of !== 'cluster'}
    <select class="control" aria-label={words.machine} value={machine} onchange={(event) => (pickedMachine = event.currentTarget.value)}>
      {#each names as each (each)}<option>{each}</option>{/each}
    </select>
  {/if}
  {#if parts.length > 0}
    <select class="control" aria-label={words.part} value={part} onchange={(event) => (pickedPart = event.currentTarget.value)}>
      {#if fault.of === 'links'}<option value={ALL}>{words.allLinks}</option>{/if}
      {#each parts as each (each)}<option value={each}>{fault.of === 'links' ? words.oneLink(each) : each}</option>{/each}
    </select>
  {/if}
  {#if fault.maxLatencyMs}
    <select class="control" aria-label={words.latency} bind:value={latencyMs}>
      {#each LATENCIES_MS as each (each)}<option value={each}>{words.perWrite(each)}</option>{/each}
    </select>
  {/if}
</div>
<p class="fine-print">{does}</p>
<Verbs
  label={words.another}
  verbs={[
    {
      title: words.begin,
      does,
      label: `${faultActionTexts()[fault.name].title}${fault.of === 'cluster' ? '' : `: ${Object.values(place).join('/')}`}`,
      isDestructive: fault.isDestructive ?? false,
      isPossible,
      act: () => lab.lab && fault.act(lab.lab, fault.maxLatencyMs ? { ...place, latencyMs } : place),
    },
  ]}
/>

<style>
  .choices {
    gap: var(--s1h) var(--s2);
    margin-bottom: var(--s1h);
  }
  select {
    max-width: 190px;
  }
  select:only-child {
    max-width: 100%;
  }
</style>

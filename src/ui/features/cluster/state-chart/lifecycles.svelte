<!-- The live state charts of a machine, a component, a pod or a container. It shows one chart at a time, and polls only while it's displayed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Lifecycle } from '#lab';
  import { chartTexts } from '#texts/en/state-chart.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { getViews } from '../../../state/context.ts';
  import { MachineFeed } from '../../../state/lab/machine-feed.svelte.ts';
  import Chart from './chart.svelte';
  import { caveatOf, containerName, isFailing, lifecyclesOf, machineOf, type Subject } from './subject.ts';
  import ToggleGroup from '../../../components/toggle-group.svelte';

  const { subject, hasControls }: { subject: Subject; hasControls: boolean } = $props();
  const { lab } = getViews();
  const feed = new MachineFeed(({ machines }, name) => machines.lifecycles(name));
  const idOf = ({ kind, name }: Lifecycle): string => `${kind}/${name}`;
  /** The available width. It's 0 in a closed panel, which stays mounted. */
  let widthPx = $state(0);
  let picked = $state<string>();
  let failed = $state<string>();
  const texts = $derived(chartTexts());
  const machine = $derived(machineOf(subject) ?? '');
  const caveat = $derived(caveatOf(subject, lab.machines.get(machine)));
  const shouldPoll = $derived(widthPx > 0 && lab.machines.has(machine));
  const isFast = $derived(lab.clock.status.rate > 1);
  const choices = $derived(lifecyclesOf(subject, feed.value ?? []));
  const shown = $derived(choices.find((each) => idOf(each) === (picked ?? failed)) ?? choices[0]);

  function labelOf(id: string): string {
    const lifecycle = choices.find((each) => idOf(each) === id)!;
    return `${texts.kinds[lifecycle.kind]}${lifecycle.kind === 'container' ? ` ${containerName(lifecycle)}` : ''}`;
  }

  $effect(() => {
    const options = [machine, isFast] as const;
    return shouldPoll ? untrack(() => feed.start(lab, ...options)) : undefined;
  });
  // The first lifecycle that fails stays selected, so that the chart doesn't switch back and forth during a crash loop.
  $effect(() => {
    const failing = choices.find(isFailing);
    if (failing) failed ??= idOf(failing);
  });
</script>

<section class="compact-text" aria-label={texts.title} data-lifecycles bind:clientWidth={widthPx}>
  <h3 class={{ 'visually-hidden': subject.kind === 'container' }}>{texts.title}</h3>
  {#if lab.isPast}
    <p class="soft">{texts.notRecorded}</p>
  {:else}
    {#if caveat}<p class="caveat">{texts.caveats[caveat](machine)}</p>
    {:else if feed.error !== undefined}<p class="caveat">{texts.failed(reasonOf(feed.error))}</p>
    {:else if !feed.value}<p class="soft">{texts.loading}</p>
    {:else if !shown}<p class="soft">
        {subject.kind === 'pod' || subject.kind === 'container' ? texts.unknownPod(machine) : texts.notStarted}
      </p>{/if}
    {#if choices.length > 1}
      <div class="choices">
        <ToggleGroup
          label={texts.choose}
          items={choices.map(idOf)}
          {labelOf}
          chosen={shown && idOf(shown)}
          onChoose={(id) => (picked = id)}
        />
      </div>
    {/if}
    {#if shown && widthPx > 0}<Chart lifecycle={shown} {widthPx} {hasControls} />{/if}
  {/if}
</section>

<style>
  section {
    position: relative;
    margin-bottom: var(--s3h);
  }
  h3 {
    margin-bottom: var(--s1);
  }
  .caveat {
    margin-bottom: var(--s2);
    padding: var(--s1) var(--s2);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
  }
  .choices {
    margin-bottom: var(--s2);
  }
</style>

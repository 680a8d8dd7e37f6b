<!-- etcd's writes, its slowest disk, and what they mean for the rest of the cluster. -->
<script lang="ts">
  import { loadSceneTexts } from '#texts/en/load-scene.ts';
  import { componentOf, isActive } from '#diagnoses';
  import Icon from '../../../../components/icon.svelte';
  import { getViews } from '../../../../state/context.ts';
  import { awaitsPrediction } from '../../../../state/neutral.ts';
  import { isWriter, type LevelRow } from './level-rows.ts';
  import { rateText, timeText } from './number-texts.ts';
  import { axisTop } from './plot-series.ts';
  import { addedRates, largest, runMsOf, SLOW_DISK_MS, type MemberRates } from './rates.ts';
  import KindIcon from '../../../../components/kind-icon.svelte';

  /** The fsync latency limit that etcd's documentation recommends. */
  const HEALTHY_MS = 10;

  const { members, rows }: { members: readonly MemberRates[]; rows: readonly LevelRow[] } = $props();
  const { lab, learning } = getViews();
  const texts = $derived(loadSceneTexts().etcd);
  const slowest = $derived(largest(members, ({ diskMs }) => diskMs));
  const writeMs = $derived(runMsOf(addedRates(rows.flatMap(({ clients }) => clients.filter(isWriter)))));
  const machines = $derived([...lab.machines.values()]);
  const elected = $derived(
    ['kube-scheduler', 'kube-controller-manager'].filter((name) => machines.some((machine) => componentOf(machine, name))),
  );
</script>

<div class="load-card store surface">
  <div class="card-head"><h3><KindIcon kind="etcd" /> etcd</h3></div>
  <p class="soft">{slowest ? texts.shared : texts.none}</p>
  {#if slowest}
    {const isSlow = $derived(slowest.diskMs >= SLOW_DISK_MS)}
    {const top = $derived(axisTop(Math.max(5 * HEALTHY_MS, slowest.diskMs)))}
    <p class="box well"><b>{texts.writes}</b> <span class="value">{rateText(Math.max(...members.map(({ writes }) => writes)))}</span></p>
    <p class="down soft">{texts.waits}</p>
    <div class={['box well', { hot: isSlow }]} data-disk>
      <b>{texts.latency}</b> <span class="value">{timeText(slowest.diskMs)}</span>
      <i class="gauge" style:--share={slowest.diskMs / top}><i style:left="{(100 * HEALTHY_MS) / top}%"></i></i>
      <span>{texts.healthy(timeText(HEALTHY_MS))}</span>
      {#if isSlow && members.length > 1}<span>{texts.slowest(slowest.machine)}</span>{/if}
    </div>
  {/if}
  {#if !awaitsPrediction(learning)}
    {#if writeMs > 0}<p>{texts.writeTime(timeText(writeMs))}</p>{/if}
    {#each elected.filter((name) => !isActive(machines, name)) as name (name)}
      <p class="amber"><Icon name="X" /> {texts.leaseLost(name)}</p>
    {:else}{#if elected.length > 0}<p class="held"><Icon name="Check" /> {texts.leasesHeld}</p>{/if}{/each}
  {/if}
</div>

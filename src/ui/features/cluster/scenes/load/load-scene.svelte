<!-- The Load scene: who sends how many requests, where they wait, and what is rejected. -->
<script lang="ts">
  import './load-scene.css';
  import { untrack } from 'svelte';
  import { loadSceneTexts } from '#texts/en/load-scene.ts';
  import { timeTexts } from '#texts/en/time.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { etcdLeader, isRunning } from '#diagnoses';
  import KindIcon from '../../../../components/kind-icon.svelte';
  import Notice from '../../../../components/notice.svelte';
  import { getViews } from '../../../../state/context.ts';
  import { awaitsPrediction, isInYourTurn, mustHideClient, mustHideFault } from '../../../../state/neutral.ts';
  import SceneHeadline from '../../map/scene-headline.svelte';
  import ClientCard from './client-card.svelte';
  import EtcdCard from './etcd-card.svelte';
  import { levelRows, LONG_WAIT_MS, onlyTroubled, withUnnamedApplications, type LevelRow } from './level-rows.ts';
  import LevelTable from './level-table.svelte';
  import { LoadFeed } from './load-feed.svelte.ts';
  import { floodingClient, loadHeadline } from './load-headline.ts';
  import LoadPlot from './load-plot.svelte';
  import LoadSliders from './load-sliders.svelte';
  import { numberText } from './number-texts.ts';
  import { pastRates, plotMarker, plotSeries } from './plot-series.ts';
  import { currentRates, SLOW_DISK_MS, sumOf, type Rates } from './rates.ts';

  const { lab, router, learning, parameters, spotlight } = getViews();
  const texts = $derived(loadSceneTexts());
  const feed = new LoadFeed();
  $effect(() => lab.spec && untrack(() => feed.start(lab)));
  let showsIdle = $state(false);
  /** The machine whose API server the user picked. It's empty for all API servers, and undefined until the user picks. */
  let picked = $state<string>();

  // Read the machines untracked. They change more often than the feed, and each change would redraw the scene.
  const cluster = $derived(currentRates(feed.tracks ?? [], (machine, name) => untrack(() => isRunning(lab.machines.get(machine), name))));
  const chosen = $derived(
    (picked === undefined ? onlyTroubled(cluster.servers) : cluster.servers.find(({ machine }) => machine === picked))?.machine,
  );
  const narrowed = (rates: Rates): Rates => ({ ...rates, servers: rates.servers.filter(({ machine }) => machine === (chosen ?? machine)) });
  const now = $derived(narrowed(cluster));
  const hidesClient = $derived(mustHideClient(learning));
  const allRows = $derived(levelRows(now.servers).map((row) => (hidesClient ? withUnnamedApplications(row) : row)));
  /** How the other levels fare during a flood may be what a lesson is asking. */
  const showsOnlyCongested = $derived(awaitsPrediction(learning) && allRows.some(({ isCongested }) => isCongested));
  const rows = $derived(allRows.filter(({ isIdle, isCongested }) => (showsOnlyCongested ? isCongested : showsIdle || !isIdle)));
  const idleCount = $derived(allRows.filter(({ isIdle }) => isIdle).length);
  const flooding = $derived(floodingClient(allRows));
  const isStarved = $derived(now.servers.some((server) => server.isStarved));
  const isHot = (row: LevelRow): boolean => row.isCongested || (isStarved && row.name === flooding?.level);
  /** Whether a component that the lesson's step is about is renewing its Lease at this level. */
  const isLit = ({ clients }: LevelRow): boolean =>
    clients.some(({ user, resource }) => resource === 'leases' && spotlight.step.some(({ target }) => user === `system:${target}`));
  const history = $derived([...pastRates(feed.tracks ?? [], feed.nowMs).map(narrowed), now]);
  const plots = $derived(plotSeries(history));
  const marker = $derived(hidesClient ? undefined : plotMarker(history, flooding, lab.activity.entries, feed.nowMs));
  const isKnown = $derived(feed.tracks && !lab.isPast && (lab.phase === 'ready' || lab.phase === 'failed'));
  /** Whether the learner may have to find the cause, which the sliders would show and could remove. */
  const isExercise = $derived(
    learning.task !== undefined || isInYourTurn(learning) || mustHideFault(learning) || learning.lesson?.lesson.variant !== undefined,
  );
  const hasSliders = $derived(!isExercise && !parameters.readonly && router.reaches('faults'));
  /** The last level that was seen with a large request. The explanation stays between two such requests, so that it doesn't flicker. */
  let overfull = $state<string>();
  $effect.pre(() => {
    const row =
      rows.find(({ hasLargeRequest }) => hasLargeRequest) ?? rows.find((each) => each.name === untrack(() => overfull) && each.isCongested);
    overfull = row?.name;
  });
  const about = $derived(overfull ? texts.server.aboutLarge(overfull) : texts.server.about);
</script>

<SceneHeadline
  now={isKnown && !isInYourTurn(learning) ? loadHeadline(now, allRows, !!etcdLeader(lab.machines.values())) : texts.label}
  neutral={texts.label}
/>
<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reachable by keyboard) -->
<section class="load-scene" aria-label={texts.label} tabindex="0" data-pane>
  {#if lab.isPast}<p class="soft">{timeTexts().notRecorded}</p>
  {:else if feed.tracks}
    {#each feed.failures as { machine, error } (machine)}<Notice>{texts.unread(machine, reasonOf(error))}</Notice>{/each}
    {#if hasSliders}<LoadSliders />{/if}
    <div class="load-columns">
      <ClientCard {rows} {allRows} {isHot} {isLit} />
      <LoadPlot title={texts.plots.requests} series={plots.requests} leastTop={20} isHot={rows.some(isHot)} {marker} />
      <div class="load-card levels surface">
        <div class="card-head">
          <h3><KindIcon kind="kube-apiserver" /> {texts.server.title}</h3>
          {#if now.servers.length > 0}
            <span class={isStarved ? 'amber' : 'soft'}>
              {texts.server[isStarved ? 'starved' : 'cpu'](numberText(sumOf(now.servers, 'cores')))}
            </span>
          {/if}
          {#if cluster.servers.length > 1}
            <select
              class="control"
              aria-label={texts.server.title}
              value={chosen ?? ''}
              onchange={(event) => (picked = event.currentTarget.value)}
            >
              <option value="">{texts.server.all(cluster.servers.length)}</option>
              {#each cluster.servers as { machine } (machine)}<option value={machine}>{machine}</option>{/each}
            </select>
          {:else}<span class="soft truncated">{now.servers[0] ? texts.on(now.servers[0].machine) : texts.server.none}</span>{/if}
        </div>
        <LevelTable {rows} {isHot} {isLit} />
        <div class="card-foot soft">
          <span>{now.servers[0]?.levels.length === 0 ? texts.server.fairnessOff : about}</span>
          {#if idleCount > 0 && !showsOnlyCongested}
            <button type="button" aria-expanded={showsIdle} onclick={() => (showsIdle = !showsIdle)}>{texts.server.idle(idleCount)}</button>
          {/if}
        </div>
      </div>
      <div class="plot-pair">
        <LoadPlot
          title={plots.level ? texts.plots.waitIn(plots.level) : texts.plots.wait}
          series={plots.wait}
          leastTop={1}
          isHot={(plots.wait.at(-1) ?? 0) * 1_000 >= LONG_WAIT_MS}
          {marker}
        />
        <LoadPlot title={texts.plots.rejected} series={plots.rejected} leastTop={10} isHot={!!plots.rejected.at(-1)} {marker} />
      </div>
      <EtcdCard members={now.members} {rows} />
      <LoadPlot title={texts.plots.disk} series={plots.disk} leastTop={50} isHot={(plots.disk.at(-1) ?? 0) >= SLOW_DISK_MS} {marker} />
    </div>
  {/if}
</section>

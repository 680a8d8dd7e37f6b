<!--
  Follows the merged logs of an object's pods. The user can filter by pod, container, time and text, or read the previous container's log.
-->
<script lang="ts">
  import { appAndInitContainers } from '#rules';
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import { getViews } from '../../../../state/context.ts';
  import { getDashboard, type ShownObject } from '../context.ts';
  import { LogLines, sourceOf } from '../log-lines.svelte.ts';
  import { podsOf } from '../pods-of.ts';
  import LogBox from './log-box.svelte';
  import Button from '../../../../components/button.svelte';
  import Icon from '../../../../components/icon.svelte';

  /** The maximum number of pods to follow at once. */
  const PODS_MAX = 12;
  const ALL = '';
  const sinces = [
    [0, 'all'],
    [60, 'minute'],
    [600, 'tenMinutes'],
    [3_600, 'hour'],
  ] as const;

  const { shown }: { shown: ShownObject } = $props();
  const { lab } = getViews();
  const { api, pods: allPods } = getDashboard();
  const pods = $derived(podsOf(shown, allPods().items.values()));
  const containers = $derived([...new Set(pods.flatMap(({ spec }) => appAndInitContainers(spec).map(({ name }) => name)))]);
  let pod = $state(ALL);
  let container = $state(ALL);
  let isPrevious = $state(false);
  let sinceSeconds = $state(0);
  let query = $state('');
  let isFollowing = $state(true);
  let log = $state.raw<LogLines>();
  const sources = $derived(
    pods
      .filter(({ metadata }) => pod === ALL || pod === metadata.name)
      .flatMap((each) => sourceOf(each, container) ?? [])
      .slice(0, PODS_MAX),
  );
  /** The current lines stay while the API server is down. They're reloaded when it's back. */
  const isInterrupted = $derived(allPods().state === 'broken' || lab.isRestoring);

  $effect(() => {
    if (!pods.some(({ metadata }) => metadata.name === pod)) pod = ALL;
  });
  $effect(() => {
    if (isInterrupted) return;
    // Another user may not be allowed to read these logs.
    void api.user;
    const following = new LogLines(lab.batched, api.fetch, { previous: isPrevious, sinceSeconds });
    log = following;
    $effect(() => following.follow(sources));
    return () => following.close();
  });

  const lines = $derived((log?.lines ?? []).filter(({ text }) => text.toLowerCase().includes(query.toLowerCase())));
</script>

<p class="count fine-print">{objectTexts().logs.count(Math.min(pods.length, PODS_MAX), pods.length)}</p>
<div class="tools wrapping-row compact-text">
  {#if pods.length > 1}
    <select class="control" aria-label={objectTexts().logs.pod} bind:value={pod}>
      <option value={ALL}>{objectTexts().logs.allPods}</option>
      {#each pods as { metadata } (metadata.uid)}<option>{metadata.name}</option>{/each}
    </select>
  {/if}
  {#if containers.length > 1}
    <select class="control" aria-label={objectTexts().logs.container} bind:value={container}>
      <option value={ALL}>{objectTexts().logs.mainContainer}</option>
      {#each containers as name (name)}<option>{name}</option>{/each}
    </select>
  {/if}
  <select class="control" aria-label={objectTexts().logs.since} bind:value={sinceSeconds}>
    {#each sinces as [seconds, name] (seconds)}<option value={seconds}>{objectTexts().logs.sinces[name]}</option>{/each}
  </select>
  <label><input type="checkbox" bind:checked={isPrevious} /> {objectTexts().logs.previous}</label>
  <input class="control" type="search" placeholder={objectTexts().logs.find} aria-label={objectTexts().logs.find} bind:value={query} />
  <Button onclick={() => (isFollowing = !isFollowing)}>
    <Icon name={isFollowing ? 'Pause' : 'Play'} />
    {isFollowing ? objectTexts().logs.stop : objectTexts().logs.follow}
  </Button>
</div>
<LogBox
  {lines}
  {isFollowing}
  name={shown.name || 'pods'}
  hasPods={pods.length > 1}
  instead={log?.problem || allPods().problem || (query ? objectTexts().logs.noneMatches : objectTexts().logs.nothing)}
/>

<style>
  .tools {
    gap: var(--s1h);
    margin-bottom: var(--s1h);
  }
  [type='search'] {
    flex: 1 1 110px;
    min-width: 0;
  }
  .count {
    margin: -24px 0 var(--s1h);
    text-align: right;
  }
  select {
    max-width: 156px;
  }
</style>

<!-- The banners at the top of the page: boot progress, boot failures, and one dismissible notice at a time. -->
<script lang="ts">
  import { bootWaits } from '#diagnoses';
  import { frameTexts } from '#texts/en/frame.ts';
  import { labTexts } from '#texts/en/lab.ts';
  import { getViews } from '../../state/context.ts';
  import Marked from '../../components/marked.svelte';
  import FailureText from '../../components/failure-text.svelte';
  import BootRemedies from './boot-remedies.svelte';
  import Lazy from '../../components/lazy.svelte';
  import { missingFileIn } from '../../components/missing-files.ts';
  import { reloadIfPossible } from '../../components/reload.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Notice from '../../components/notice.svelte';

  const loadStorageFull = () => import('../../features/workbench/saved-clusters/storage-full.svelte');

  /** With `isWaiting`, another message has the notices' place, and only failures to start or to save are shown. */
  const { isFailureExplained = false, isWaiting = false }: { isFailureExplained?: boolean; isWaiting?: boolean } = $props();
  const { lab, learning, parameters, storage } = getViews();
  const texts = $derived(frameTexts().notices);
  let isStorageKnown = $state(false);
  const isFileMissing = $derived(missingFileIn(lab.problem) !== undefined);
  /** Whether storage is full or a file failed to download. Deleting the cluster wouldn't fix either. */
  const isCauseOutside = $derived(storage.fullWhile === 'writing' || lab.notices.all.some(({ text }) => missingFileIn(text)));
  // A boot failure has its own banner, so notices that repeat it are hidden.
  const notices = $derived(
    lab.notices.all.filter(({ text }) => lab.phase !== 'failed' || (text !== lab.problem && !(isFileMissing && missingFileIn(text)))),
  );
  /** The newest notice at the moment when the learner asked for all of them. */
  let listedUpTo = $state<number>();
  const isListing = $derived(listedUpTo !== undefined && notices.every(({ id }) => id <= listedUpTo!));
  const shown = $derived(isWaiting ? [] : notices.slice(isListing ? 0 : -1));
  const waits = $derived(
    lab.phase === 'booting' ? bootWaits([...lab.machines.values()], lab.spec?.topology ?? 'stacked', [...lab.nodes.items.values()]) : [],
  );
</script>

<div class="notices flex-column">
  <!-- The status line tells a screen reader how far the boot is. -->
  <div class="boot">
    {#if lab.phase === 'starting' && !lab.isResuming}
      <p>{texts.starting}</p>
    {:else if lab.phase === 'booting' && !lab.isResuming}
      <p>{texts.boots(waits[0] ?? '', Math.max(0, waits.length - 1))}</p>
    {/if}
  </div>
  {#if storage.fullWhile && !learning.session}<Lazy load={loadStorageFull} />{/if}
  {#if isFileMissing}
    <Notice isBanner tone="error">
      <p><FailureText text={texts.notReady(lab.problem)} retry={learning.session ? undefined : reloadIfPossible} /></p>
    </Notice>
  {:else if lab.phase === 'failed' && !isFailureExplained}
    <Notice isBanner tone="error">
      <p><Marked text={texts.notReady(lab.problem)} /></p>
      {#if lab.lab && !parameters.readonly && !learning.session && !isCauseOutside}
        <BootRemedies />
      {/if}
    </Notice>
  {/if}
  {#if storage.refusal !== undefined && !isStorageKnown && !isWaiting && notices.length === 0}
    {const text = $derived(labTexts().storesNothing)}
    <Notice isBanner tone="info" role="status">
      <p title={storage.refusal}>{text}</p>
      <Button variant="quiet" aria-label={texts.putAway(text)} onclick={() => (isStorageKnown = true)}><Icon name="X" /></Button>
    </Notice>
  {/if}
  {#each shown as notice (notice.id)}
    <Notice isBanner tone={notice.tone === 'bad' ? 'error' : 'warning'} role="status">
      <p><FailureText text={notice.text} retry={() => lab.notices.retry(notice)} /></p>
      {#if notices.length > shown.length}
        <Button variant="link" onclick={() => (listedUpTo = notice.id)}>{texts.more(notices.length - 1)}</Button>
      {/if}
      {#if notice.action}<Button onclick={notice.action.run}>{notice.action.label()}</Button>{/if}
      <Button variant="quiet" aria-label={texts.putAway(notice.text)} onclick={() => lab.notices.dismiss(notice.text)}>
        <Icon name="X" />
      </Button>
    </Notice>
  {/each}
</div>

<style>
  .notices {
    flex: none;
    max-height: 40vh;
    overflow: auto;
  }
  .boot p {
    padding: var(--s1h) var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--panel);
    color: var(--ink-soft);
  }
</style>

<!-- The page's header: the skip link, the places, the cluster's status and buttons, Settings, and the appearance menu. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { statusTexts } from '#texts/en/status.ts';
  import { getViews } from '../../state/context.ts';
  import { defaultCluster, pageCourse } from '../../state/page-course.ts';
  import AppearanceMenu from './appearance-menu.svelte';
  import Lazy from '../../components/lazy.svelte';
  import OfflineWarning from './offline-warning.svelte';
  import StatusLine from './status-line.svelte';
  import { enterMain } from './pane-keys.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import ViewLinks from './view-links.svelte';
  import NotLoaded from '../../features/cluster/map/not-loaded.svelte';
  import NewClusterButton from '../../features/cluster/new-cluster/new-cluster-button.svelte';
  import { isSaveLate, isTemporary } from '../../state/place.ts';
  import { offersDrill } from '../../state/places.ts';

  const loadExamBar = () => import('./exam-bar.svelte');
  const loadDrillButton = () => import('../../features/cluster/drill/drill-button.svelte');

  const { hasViews }: { hasViews: boolean } = $props();
  const views = getViews();
  const { router, layout, learning, parameters, startup } = views;
  const title = pageCourse()?.title;
  /** A frame is inside its page already, and a SCORM package that is made from this lab has no pages. */
  const linksToPages = pageCourse()?.hasPages === true && parent === window;
  const texts = $derived(frameTexts().head);
  /** What stays in sight beside the short status. The cluster's name comes last, because the line is truncated at the end. */
  const about = $derived(
    [
      texts.isSimulated,
      isTemporary(views) && statusTexts().notKept,
      parameters.readonly && texts.readonly,
      !layout.isCompact && !learning.session && parameters.cluster !== defaultCluster() && parameters.cluster,
    ].filter(Boolean),
  );
</script>

<header class={['flex-row', { compact: layout.isCompact }]} data-pane>
  <a class="control skip" href="#main" onclick={enterMain}>{texts.skip}</a>
  {#if linksToPages}
    {const label = $derived(layout.isCompact || !title ? texts.backToCourse : `${texts.backToCourse}: ${title}`)}
    <a class="back flex-row" href="../" aria-label={label} title={label}>
      <Icon name="ArrowLeft" /><span class="truncated">{(!layout.isCompact && title) || texts.course}</span>
    </a>
  {:else if title}<div class="brand course truncated" {title}>{title}</div>{:else}<div class="brand">Taber<span>netes</span></div>{/if}
  <ViewLinks {hasViews} />
  {#if learning.isExam}<Lazy load={loadExamBar} />{:else}
    <div class="cluster-state flex-row">
      <StatusLine isShort />
      {#if isSaveLate(views)}<p class="simulated unsaved truncated fine-print">{statusTexts().notSavedYet}</p>
      {:else if !startup.elsewhere}<p class="simulated truncated fine-print">{about.join(' · ')}</p>{/if}
    </div>
    <OfflineWarning />
    {#if !layout.isCompact}
      {#if hasViews && offersDrill(views) && !learning.session && router.place === 'lab'}
        <Lazy load={loadDrillButton} props={{ isShort: !layout.hasRoomForPanel }} Failure={NotLoaded} />
      {/if}
      <NewClusterButton variant="quiet" />
      <Button
        variant="quiet"
        aria-label={texts.settings}
        title={texts.settings}
        disabled={startup.elsewhere !== undefined}
        onclick={() => router.open('cluster')}
      >
        {#if layout.hasRoomForPanel}{texts.settings}{:else}<Icon name="SlidersHorizontal" />{/if}
      </Button>
    {/if}
    <AppearanceMenu />
  {/if}
</header>

<style>
  header {
    gap: var(--s2);
    min-width: 0;
    height: var(--head);
    padding: 0 var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--panel);
    white-space: nowrap;
  }
  .skip {
    position: absolute;
    z-index: 10;
    background: var(--panel);
    color: inherit;
  }
  .skip:not(:focus) {
    top: -100px;
  }
  .brand {
    margin-right: var(--s2);
    font-size: var(--text-field);
    font-weight: 700;
    letter-spacing: -0.01em;
  }
  .brand span {
    color: var(--accent);
  }
  .back {
    flex: none;
    align-self: stretch;
    gap: var(--s1);
    max-width: 16cqw;
    padding-inline: var(--s1);
    color: var(--accent);
    font-weight: 600;
    text-decoration: none;
  }
  .back:hover {
    text-decoration: underline;
  }
  .back :global(svg) {
    flex: none;
  }
  .compact .back {
    flex-direction: column;
    gap: 0;
    justify-content: center;
    min-width: 44px;
    font-size: var(--text-compact);
    line-height: 1.1;
  }
  .course {
    flex: none;
    max-width: 14cqw;
  }
  header :global(dialog) {
    white-space: normal;
  }
  .cluster-state {
    flex: 1;
    gap: 0 var(--s2);
    justify-content: end;
    min-width: 0;
    padding-inline: var(--s1);
    text-align: right;
  }
  .unsaved {
    color: var(--warn);
    font-weight: 600;
  }
  @container page (max-width: 1399.98px) {
    .cluster-state:not(:has(:global(.restart))) {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      line-height: 1.25;
    }
    .simulated {
      margin-top: -3px;
      line-height: inherit;
    }
  }
  @container page (max-width: 1199.98px) {
    header {
      gap: var(--s0h);
      padding-right: var(--s2);
    }
    header:has(:global(.restart)) .simulated {
      display: none;
    }
  }
  header.compact {
    gap: 0;
    padding: 0 var(--s1);
  }
  .compact .cluster-state {
    justify-content: start;
    padding: 0;
    font-size: var(--text-compact);
    text-align: left;
  }
  /* The status is as tall as the header, so that a finger can hit it. The line that is otherwise below it goes beside it. */
  .compact .cluster-state:not(:has(:global(.restart))) {
    display: flex;
  }
  .compact .cluster-state :global(.status) {
    flex: 0 1 auto;
  }
  .compact .cluster-state:not(:has(:global(.restart))) :global(.status b) {
    text-align: left;
    white-space: normal;
  }
  .compact .simulated {
    flex: 1 0 90px;
    white-space: normal;
    margin-top: 0;
  }
  .compact .brand,
  .compact:has(:global(.restart)) > :global([data-offline]) {
    display: none;
  }
</style>

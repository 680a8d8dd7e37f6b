<!-- The page's header: the skip link, the cluster's status, Settings, and the appearance menu. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import { defaultCluster } from '../../state/page-course.ts';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import { simulatedText } from '../../model/versions.ts';
  import AppearanceMenu from './appearance-menu.svelte';
  import Lazy from '../../components/lazy.svelte';
  import OfflineStatus from './offline-status.svelte';
  import StatusLine from './status-line.svelte';
  import { enterMain } from './pane-keys.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import { pageCourse } from '../../state/page-course.ts';

  const loadExamBar = () => import('./exam-bar.svelte');

  const { lab, router, learning, parameters, startup } = getViews();
  const title = pageCourse()?.title;
  const texts = $derived(frameTexts().head);
  const simulated = $derived(simulatedText(lab.versions));
</script>

<header class="flex-row" data-pane>
  <a class="control skip" href="#main" onclick={enterMain}>{texts.skip}</a>
  {#if title}<div class="brand course truncated" {title}>{title}</div>{:else}<div class="brand">Taber<span>netes</span></div>{/if}
  {#if learning.isExam}<Lazy load={loadExamBar} />{:else}
    <StatusLine />
    {#if !learning.session && parameters.cluster !== defaultCluster()}<span class="cluster fine-print truncated">{parameters.cluster}</span
      >{/if}
    <OfflineStatus />
    {#if !startup.elsewhere}
      <Button variant="link" class="simulated" onclick={() => router.go('help')}>{simulated}</Button>
    {/if}

    <Button variant="quiet" class="help" aria-label={frameTexts().views.help} title={simulated} onclick={() => router.go('help')}
      ><Icon name="CircleQuestionMark" /></Button
    >
    <Button variant="quiet" class="settings" disabled={startup.elsewhere !== undefined} onclick={() => router.open('cluster')}
      >{texts.settings}</Button
    >
    <AppearanceMenu />
  {/if}
</header>

<style>
  header {
    gap: var(--s3);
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
    font-size: var(--text-field);
    font-weight: 700;
    letter-spacing: -0.01em;
  }
  .brand span {
    color: var(--accent);
  }
  .course {
    flex: none;
    max-width: 22vw;
  }
  .cluster {
    max-width: 220px;
  }
  header > :global(.simulated) {
    font-size: var(--text-small);
    color: var(--ink-soft);
  }
  header > :global(.help) {
    display: none;
  }
  /* Where there is no rail. */
  @container page (max-width: 599.98px) or ((max-width: 899.98px) and (min-height: 800px)) {
    header > :global(.help) {
      display: block;
    }
  }
  @container page (max-width: 899.98px) {
    .cluster {
      display: none;
    }
  }
  @container page (max-width: 599.98px) {
    header {
      gap: 0;
      padding: 0 var(--s2) 0 var(--s3h);
    }
    .brand,
    header > :global(.simulated),
    header:has(:global(.restart)) > :global(:is(.settings, .help, [data-offline])) {
      display: none;
    }
  }
</style>

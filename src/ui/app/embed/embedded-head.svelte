<!-- The head of an embedded lab: status, pause, the way to the whole lab, and tabs where there is more than one thing to open. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import { BESIDE, isView } from '../../state/named-panels.ts';
  import StatusLine from '../shell/status-line.svelte';
  import WholeLabLink from '../../features/inspect/dashboard/whole-lab-link.svelte';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import { timeTexts } from '../../i18n/en/time.ts';
  import { inActiveLanguage } from '../../i18n/languages.ts';
  import { PANELS } from '../shell/panels.ts';
  import ThenOrNow from '../../features/cluster/time/then-or-now.svelte';

  const { hasPause }: { hasPause: boolean } = $props();
  const { lab, router, layout, parameters, startup } = getViews();
  const isPaused = $derived(lab.clock.status.rate === 0);
  const tabs = $derived(
    parameters.panels.flatMap((name) => {
      const panel = PANELS.find((each) => each.name === BESIDE[name]);
      const open = router.panel && router.panel !== 'selected' ? router.panel : layout.isEditorInFront ? '' : router.stage;
      if (panel) return [{ name, title: inActiveLanguage(panel.title), isOpen: open === panel.name, go: () => router.open(panel.name) }];
      return isView(name) ? [{ name, title: frameTexts().views[name], isOpen: open === name, go: () => router.go(name) }] : [];
    }),
  );
</script>

<header data-pane>
  <ThenOrNow><StatusLine /></ThenOrNow>
  {#if hasPause && !parameters.readonly}
    <button type="button" class="verb" class:main={isPaused} disabled={!lab.lab} onclick={() => lab.clock.setPaused(!isPaused)}>
      <span aria-hidden="true">{isPaused ? '▶' : '❚❚'}</span>
      <span class="word">{isPaused ? timeTexts().goOn : timeTexts().pause}</span>
    </button>
  {/if}
  <WholeLabLink />
</header>
{#if !startup.elsewhere && (tabs.length > 1 || router.stage !== router.home)}
  <nav aria-label={frameTexts().views.label}>
    {#each tabs as { name, title, isOpen, go } (name)}
      <button type="button" aria-current={isOpen ? 'page' : undefined} onclick={go}
        >{#if tabs.length === 1}<span aria-hidden="true">‹</span>{/if}
        {title}</button
      >
    {/each}
  </nav>
{/if}

<style>
  header,
  nav {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    border-bottom: 1px solid var(--line);
    background: var(--panel);
    white-space: nowrap;
  }
  header {
    gap: 2px 10px;
    min-height: 38px;
    padding: var(--s1) var(--s3);
  }
  header :global(a) {
    margin-left: auto;
    font-size: var(--text-small);
    line-height: 24px;
  }
  nav button {
    height: 30px;
    padding: 0 var(--s3);
    border: 0;
    background: none;
    color: var(--ink-soft);
    outline-offset: -2px;
  }
  nav [aria-current] {
    box-shadow: inset 0 -2px var(--accent);
    color: var(--ink);
  }
  @container page (max-width: 599.98px) {
    .word {
      position: absolute;
      clip-path: inset(50%);
    }
    nav button {
      padding: 0 var(--s2);
    }
  }
</style>

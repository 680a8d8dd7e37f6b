<!-- An embedded lab's header: the status, Pause, a link to the full lab, and tabs if there are several views. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { timeTexts } from '#texts/en/time.ts';
  import { getViews } from '../../state/context.ts';
  import { SIDE_PANELS, isView } from '../../state/named-panels.ts';
  import StatusLine from '../shell/status-line.svelte';
  import WholeLabLink from '../../features/inspect/dashboard/whole-lab-link.svelte';
  import { PANELS } from '../shell/panels.ts';
  import ThenOrNow from '../../features/cluster/time/then-or-now.svelte';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Tabs from '../../components/tabs.svelte';

  const { hasPause }: { hasPause: boolean } = $props();
  const { lab, router, layout, parameters, startup } = getViews();
  const isPaused = $derived(lab.clock.status.rate === 0);
  const tabs = $derived(
    parameters.panels.flatMap((name) => {
      const panel = PANELS.find((each) => each.name === SIDE_PANELS[name]);
      const open = router.panel && router.panel !== 'selected' ? router.panel : layout.isEditorInFront ? '' : router.stage;
      if (panel) return [{ name, title: panel.title(), isOpen: open === panel.name, go: () => router.open(panel.name) }];
      return isView(name) ? [{ name, title: frameTexts().views[name], isOpen: open === name, go: () => router.go(name) }] : [];
    }),
  );
</script>

<header class="wrapping-row" data-pane>
  <ThenOrNow><StatusLine /></ThenOrNow>
  {#if hasPause && !parameters.readonly}
    <Button variant={isPaused && 'primary'} disabled={!lab.lab} onclick={() => lab.clock.setPaused(!isPaused)}>
      <Icon name={isPaused ? 'Play' : 'Pause'} />
      <span class="word">{isPaused ? timeTexts().goOn : timeTexts().pause}</span>
    </Button>
  {/if}
  <WholeLabLink />
</header>
{#if !startup.elsewhere && (tabs.length > 1 || router.stage !== router.home)}
  <nav class="wrapping-row" aria-label={frameTexts().views.label}>
    <Tabs label={frameTexts().views.label} items={tabs} chosen={tabs.find(({ isOpen }) => isOpen)} onChoose={({ go }) => go()}>
      {#snippet children({ title })}{#if tabs.length === 1}<Icon name="ChevronLeft" />{/if}
        {title}{/snippet}
    </Tabs>
  </nav>
{/if}

<style>
  header,
  nav {
    border-bottom: 1px solid var(--line);
    background: var(--panel);
    white-space: nowrap;
  }
  header {
    gap: var(--s0h) var(--s2h);
    min-height: 38px;
    padding: var(--s1) var(--s3);
  }
  header :global(a) {
    margin-left: auto;
    font-size: var(--text-small);
    line-height: 24px;
  }
  @container page (max-width: 599.98px) {
    .word {
      position: absolute;
      clip-path: inset(50%);
    }
  }
</style>

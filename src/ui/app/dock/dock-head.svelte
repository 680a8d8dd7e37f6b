<!-- The dock's bar: a tab for each view, the cluster's status, a menu and the dock's size. -->
<script lang="ts">
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { dockTexts } from '#texts/en/dock.ts';
  import { frameTexts } from '#texts/en/frame.ts';
  import { terminalTexts } from '#texts/en/terminal.ts';
  import { undoTexts } from '#texts/en/undo.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Lazy from '../../components/lazy.svelte';
  import Menu from '../../components/menu.svelte';
  import Tabs from '../../components/tabs.svelte';
  import { getViews } from '../../state/context.ts';
  import { mayCutOff } from '../../state/unfinished/changing-commands.ts';
  import { SIDE_PANELS, isView } from '../../state/named-panels.ts';
  import { urlWith } from '../../state/parameters.ts';
  import { TERMINALS_MAX } from '../../state/terminals/terminals.svelte.ts';
  import { PANELS } from '../shell/panels.ts';
  import { loadReplayOffer } from '../shell/views.ts';
  import NotLoaded from '../../features/cluster/map/not-loaded.svelte';
  import { offersReplay } from '../../state/replays.ts';
  import DockStatus from './dock-status.svelte';
  import { confirmReset } from './confirm-reset.ts';
  import { dock } from './dock.svelte.ts';

  /** In a narrower dock, the terminal has no summary beside it (node-summary.svelte). */
  const SUMMARY_FROM_PX = 1_100;

  const { tab }: { tab: string } = $props();
  const views = getViews();
  const { lab, learning, router, terminals, parameters } = views;
  const texts = $derived(dockTexts());
  const tabs = $derived(
    parameters.panels.flatMap((name): { name: string; title: string; go(): void }[] => {
      const panel = PANELS.find((each) => each.name === SIDE_PANELS[name]);
      if (panel) return [{ name, title: panel.title(), go: () => router.open(panel.name) }];
      if (name === 'terminal') return [{ name, title: frameTexts().views[name], go: () => router.showTerminal() }];
      return isView(name) ? [{ name, title: frameTexts().views[name], go: () => router.go(name) }] : [];
    }),
  );
  const items = $derived.by(() => {
    const { add, transcript, screenReader } = terminalTexts();
    const undo = lab.undo.loaded;
    const hasShell = tab === 'terminal' && lab.lab !== undefined;
    return [
      learning.scenario !== undefined &&
        dock.isNarrow && { title: texts.diagnose, isChecked: !learning.holdsDiagnoses, onChoose: toggleDiagnoses },
      hasShell && terminals.tabs.length < TERMINALS_MAX && { title: add, onChoose: () => terminals.add({ isCopy: true }) },
      hasShell && { title: transcript.title, isChecked: terminals.isTranscript, onChoose: () => terminals.toggleTranscript() },
      hasShell && { title: screenReader, isChecked: terminals.isScreenReaderMode, onChoose: () => terminals.toggleScreenReaderMode() },
      Boolean(undo?.history.steps.length) && { title: undoTexts().undo, onChoose: () => undo?.goBack() },
      Boolean(undo?.history.undone.length) && { title: undoTexts().redo, onChoose: () => undo?.redo() },
      lab.lab !== undefined &&
        !parameters.readonly && { title: `${texts.reset.action}…`, isDestructive: true, onChoose: () => confirmReset(views) },
      learning.scenario !== undefined && { title: `${texts.handIn}…`, onChoose: () => (dock.isHandingIn = true) },
      { title: frameTexts().head.wholeLab, onChoose: openFullLab },
      { title: texts.close, onChoose: close },
    ];
  });

  function toggleDiagnoses(): void {
    learning.holdDiagnoses(!learning.holdsDiagnoses);
    if (!learning.holdsDiagnoses && tab === 'terminal' && (dock.isNarrow || innerWidth < SUMMARY_FROM_PX)) router.go('map');
  }

  function openFullLab(): void {
    const dropped = Object.fromEntries(['dock', 'embed', 'panels', 'start', 'run'].map((name) => [name, undefined]));
    open(urlWith(location.href, { ...dropped, lang: activeLanguage() }), '_blank', 'noopener');
  }

  async function close(): Promise<void> {
    if (!(await mayCutOff({ terminals }))) return;
    dock.resize('closed');
    dock.leave();
  }

  function choose({ go }: (typeof tabs)[number]): void {
    dock.expand();
    go();
  }
</script>

<header class="dock-head">
  <b class="dock-name">Tabernetes</b>
  <Tabs label={frameTexts().views.label} items={tabs} chosen={tabs.find(({ name }) => name === tab)} onChoose={choose}>
    {#snippet children({ title })}{title}{/snippet}
  </Tabs>
  {#if dock.isOpen && offersReplay(views)}<Lazy load={loadReplayOffer} Failure={NotLoaded} />{/if}
  <div class="dock-status flex-row"><DockStatus /></div>
  {#if dock.isOpen && !dock.isNarrow}
    {const isTall = $derived(dock.size === 'tall')}
    {#if learning.scenario}<Button aria-pressed={!learning.holdsDiagnoses} onclick={toggleDiagnoses}>{texts.diagnose}</Button>{/if}
    <Button variant="quiet" onclick={() => dock.resize(isTall ? 'normal' : 'tall')}>
      <Icon name={isTall ? 'ChevronDown' : 'ChevronUp'} />
      {isTall ? terminalTexts().shorter : terminalTexts().taller}
    </Button>
  {/if}
  {#if dock.isOpen}
    <Menu label={texts.more} {items}>
      {#snippet trigger(props)}<Button variant="quiet" aria-label={texts.more} title={texts.more} {...props}>
          <Icon name="Ellipsis" />
        </Button>{/snippet}
    </Menu>
  {:else}
    <Button variant="quiet" aria-label={texts.close} title={texts.close} onclick={close}><Icon name="X" /></Button>
  {/if}
  <Button variant={dock.isNarrow && 'quiet'} onclick={() => dock.resize(dock.isOpen ? 'collapsed' : 'normal')}>
    <Icon name={dock.isOpen ? 'ChevronDown' : 'ChevronUp'} />
    <span class={{ 'visually-hidden': dock.isNarrow }}>{dock.isOpen ? texts.collapse : texts.expand}</span>
  </Button>
</header>

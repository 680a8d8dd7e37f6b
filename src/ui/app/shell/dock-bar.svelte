<!-- The terminal's bar, with a tab for each shell and docked panel, Replay, and a menu with the rest. -->
<script lang="ts">
  import { workstationName } from '#spec';
  import { frameTexts } from '#texts/en/frame.ts';
  import { terminalTexts } from '#texts/en/terminal.ts';
  import { getViews } from '../../state/context.ts';
  import { TERMINALS_MAX } from '../../state/terminals/terminals.svelte.ts';
  import PanelTitle from './panel-title.svelte';
  import { focusPanelTab } from './pane-keys.ts';
  import { PANELS } from './panels.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Tabs from '../../components/tabs.svelte';
  import Lazy from '../../components/lazy.svelte';
  import { offersReplay } from '../../state/replays.ts';
  import { loadReplayOffer } from './views.ts';
  import NotLoaded from '../../features/cluster/map/not-loaded.svelte';
  import Menu from '../../components/menu.svelte';

  /** The panels that have a tab only while they're open. */
  const IN_MENU = ['requests', 'browser'];

  interface Props {
    isDock: boolean;
    isFullHeight: boolean;
    showsPanel: boolean;
    isShut: boolean;
    onToggle: () => void;
  }
  const { isDock, isFullHeight, showsPanel, isShut, onToggle }: Props = $props();
  const views = getViews();
  const { lab, router, layout, workbench, terminals, parameters } = views;
  const texts = $derived(terminalTexts());

  /** A tab is named after the machine that its shell runs on. */
  const titleOf = ({ title }: { title: string }): string => title.replace(/^workstation/, workstationName(lab.spec));
  const panels = $derived(PANELS.filter(({ name }) => isDock && router.reaches(name)));
  const tabs = $derived([
    ...terminals.tabs,
    ...panels.filter(({ name }) => (showsPanel && name === router.panel) || ![...IN_MENU, 'cluster'].includes(name)),
  ]);
  const items = $derived([
    terminals.tabs.length < TERMINALS_MAX && { title: texts.add, onChoose: () => terminals.add() },
    ...panels.filter(({ name }) => IN_MENU.includes(name)).map((panel) => ({ title: panel.title(), onChoose: () => choose(panel) })),
    { title: texts.transcript.title, isChecked: terminals.isTranscript, onChoose: () => terminals.toggleTranscript() },
    { title: texts.screenReader, isChecked: terminals.isScreenReaderMode, onChoose: () => terminals.toggleScreenReaderMode() },
    !isShut && !showsPanel && !isFullHeight && { title: texts.hide, onChoose: onToggle },
  ]);

  function choose(tab: (typeof tabs)[number]): void {
    if ('name' in tab) {
      router.open(tab.name);
      return void focusPanelTab(tab.name);
    }
    terminals.choose(tab.id);
    if (showsPanel) router.open(undefined);
    terminals.unfold();
  }
</script>

<div class={['bar small-text', { light: showsPanel }]}>
  <Tabs
    label={isDock ? frameTexts().panel.tabs : texts.shells}
    items={tabs}
    chosen={tabs.find((tab) => ('name' in tab ? tab.name === router.panel : tab.id === terminals.shown && !showsPanel))}
    onChoose={choose}
    closeLabel={(tab) => ('id' in tab && terminals.tabs.length > 1 ? texts.close(titleOf(tab)) : undefined)}
    onClose={(tab) => 'id' in tab && terminals.close(tab.id)}
  >
    {#snippet children(tab)}{#if 'name' in tab}<PanelTitle panel={tab} />{:else}{tab === tabs[0]
          ? texts.title
          : titleOf(tab)}{/if}{/snippet}
  </Tabs>
  <div class="tools">
    {#if !showsPanel && offersReplay(views)}<Lazy load={loadReplayOffer} Failure={NotLoaded} />{/if}
    {#if workbench.hasTabs && !layout.isEditorInFront && router.stage !== 'files' && router.stage !== 'task'}
      <Button variant="quiet" onclick={() => router.showEditor()}>{texts.editor}</Button>
    {/if}
    {#if isShut && !isFullHeight}
      <Button variant="quiet" onclick={onToggle}><Icon name="ChevronUp" /> {parameters.embed ? texts.open : texts.show}</Button>
    {/if}
    <Menu label={texts.more} {items}>
      {#snippet trigger(props)}<Button variant="quiet" aria-label={texts.more} title={texts.more} {...props}>
          <Icon name="Ellipsis" />
        </Button>{/snippet}
    </Menu>
    {#if showsPanel}<Button variant="quiet" aria-label={frameTexts().panel.close} onclick={() => router.deselect()}>
        <Icon name="X" />
      </Button>{/if}
  </div>
</div>

<style>
  .bar {
    flex: none;
    display: flex;
    justify-content: space-between;
    height: 30px;
    padding: 0 var(--s2);
  }
  .bar:not(.light) {
    --bar-ink: var(--term-ink);
    --bar-soft: var(--term-soft);
    --focus: var(--term-accent);
    background: var(--term-bar);
  }
  .light {
    background: var(--panel);
    box-shadow:
      inset 0 1px var(--line),
      inset 0 -1px var(--line);
  }
  .tools {
    display: flex;
  }
</style>

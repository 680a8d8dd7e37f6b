<!--
  One terminal tab: a shell's screen or transcript, or a status message while the shell is unavailable.
  Start reading at terminal-session.svelte.ts, which connects the lab's shell to the xterm.js screen in screen.ts.
-->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import { workstationName } from '#spec';
  import { terminalTexts } from '#texts/en/terminal.ts';
  import { textOf } from '#texts/text-of.ts';
  import { stateStyle } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import HelperRow from './helper-row.svelte';
  import { ShellSession } from './terminal-session.svelte.ts';
  import Transcript from './transcript.svelte';
  import { announce } from '../../../components/announce.ts';
  import { isVisible } from '../../../components/styles/is-visible.ts';
  import FailureText from '../../../components/failure-text.svelte';
  import { isWelcoming } from '../../../state/welcome.ts';
  import { editorDrafts } from './editor-drafts.ts';
  import Lazy from '../../../components/lazy.svelte';

  const loadMarks = () => import('./marks-layer.svelte');

  interface Props {
    /** The ID of this shell's tab. Undefined outside the terminal panel. */
    tabId?: number;
    isShown: boolean;
    /** Whether the page is currently showing a different cluster than this shell's. */
    isAside?: boolean;
    title: string;
    firstLine?: string;
    copyOf?: number | undefined;
    /** Whether a panel, opened from the terminal's bar, covers this shell. */
    isCovered?: boolean;
    onFocus?: () => void;
  }
  const { tabId, isShown, isAside = false, isCovered = false, title, firstLine, copyOf, onFocus }: Props = $props();
  const views = getViews();
  const { lab, terminals, parameters } = views;
  const session = new ShellSession(lab.undo, async (request, command) =>
    (await import('../workspace/terminal-requests.ts')).serveRequest(views, request, command),
  );
  const drafts = editorDrafts(views);
  const texts = $derived(terminalTexts());
  let shell = $state<HTMLElement>();
  const pagePx = (): number => shell?.closest('#page')?.clientHeight ?? 0;
  const station = $derived(lab.machines.get(workstationName(lab.spec)));
  const isReachable = $derived(station?.state === 'running' || station?.state === 'frozen' || station?.state === 'stuck');
  const waiting = $derived.by(() => {
    if (lab.phase === 'failed' && !lab.lab) return texts.station.none(lab.problem);
    if (!station) return texts.station.notYet;
    if (isReachable) return '';
    const { label, tone } = stateStyle(station.state);
    return tone === 'waiting' ? texts.station.booting : texts.station.off(label);
  });

  const hasHint = $derived(
    isWelcoming(views) && session.state === 'open' && session.tracker?.status === 'ready' && !terminals.isTranscript,
  );
  const screen: Attachment<HTMLElement> = (element) => {
    void session.load(element, parameters.readonly, {
      lab,
      drafts,
      voice: {
        announce,
        isShown: () => isShown && !isAside,
        isScreenSpoken: () => terminals.isScreenReaderMode && isVisible(element),
      },
      onCopyFailed: () => lab.notify(() => terminalTexts().noClipboard),
      onMarkChosen: () => tabId !== undefined && terminals.choose(tabId),
      onStart(command) {
        if (!parameters.embed) views.preferences.dismissWelcome();
        if (isAside) return;
        views.learning.attempt?.noteCommand();
        terminals.listener?.onStart(command);
      },
      onEnd(command) {
        if (isAside) return;
        views.learning.attempt?.noteCommand();
        terminals.listener?.onEnd(command);
      },
    });
  };

  function open(): void {
    if (lab.lab) void session.open(lab.lab, tabId === undefined ? undefined : terminals.shellChooser({ id: tabId, title }), copyOf);
  }

  function openAgain(): void {
    open();
    session.focus();
  }

  /** Whether another cluster is shown. It stays true after this shell's cluster is back, until the workstation has resumed. */
  let isAway = false;
  let otherSpec: unknown;
  $effect(() => {
    if (isAside) otherSpec = lab.spec;
    isAway = isAside || (isAway && (lab.spec === otherSpec || !station || station.state === 'booting'));
    // Leave the session alone during a restore too, because the view still shows the old workstation.
    if (isAway || lab.isRestoring) return;
    if (isReachable && session.state === 'waiting') open();
    if (!isReachable && session.state === 'open') session.end(() => terminalTexts().station.gone);
    if (!isReachable) session.awaitWorkstation();
  });
  $effect(() => {
    if (!isShown || isCovered || session.state === 'loading' || !terminals.isKeyboardWanted) return;
    terminals.clearFocusRequest();
    if (terminals.isTranscript) shell?.querySelector('input')?.focus();
    else session.focus();
  });
  $effect(() => session.setScreenReaderMode(terminals.isScreenReaderMode && session.state !== 'loading'));
  $effect(() => {
    const field = session.state === 'loading' ? undefined : shell?.querySelector('textarea');
    field?.setAttribute('aria-label', texts.input);
    field?.setAttribute('aria-description', texts.wayOut);
  });
  $effect(() => session.setTranscriptShown(terminals.isTranscript && isShown));
  $effect(() => {
    if (tabId !== terminals.tabForLines || session.state !== 'open' || lab.phase !== 'ready' || terminals.waitingLines.length === 0) return;
    if (session.hasPrompted || session.tracker?.current) session.typeLines(terminals.takeLines(!session.hasPrompted));
  });
  $effect(() => {
    if (session.state === 'open') untrack(() => firstLine && session.send(`${firstLine}\r`));
  });
  $effect(() => {
    if (isShown) terminals.bringToFront(session);
  });
  $effect(() =>
    isShown && session.isFullScreen
      ? untrack(() => terminals.fitProgram(pagePx(), views.layout.isShort && !!views.learning.lesson))
      : undefined,
  );
  $effect(() => lab.lab?.on('restore', (snapshot) => isAside || session.noteRestore(lab.undo.loaded?.restoreText(snapshot) ?? '')));
  $effect(() => terminals.followPending(() => ({ ...session.pending, isAside, shell: session })));
  onDestroy(() => {
    session.close();
    drafts.release();
  });

  /** A message can take the screen's place, on a terminal of one line or while the cluster starts. A click on it counts too. */
  function onClick({ target }: MouseEvent): void {
    const hasMessage = !terminals.isUnfolded || waiting !== '';
    if (!isAside && hasMessage && target instanceof Element && !target.closest('button')) terminals.focus();
  }
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (the keyboard reaches the screen itself) -->
<div class={['shell flex-column fill', { hidden: !isShown || isCovered }]} bind:this={shell} onfocusin={onFocus} onclick={onClick}>
  {#if waiting !== ''}
    <p>{waiting}</p>
  {:else if station?.state === 'stuck'}
    <p>{texts.station.stuck}</p>
  {:else if session.state === 'loading'}
    <p>{texts.loading}</p>
  {:else if session.state === 'ended' || session.state === 'failed'}
    <p role="status">
      <FailureText text={textOf(session.problem)} /> <button type="button" onclick={openAgain}>{texts.openAgain}</button>
    </p>
  {/if}
  {#if hasHint}<p class="hint">{texts.hint}</p>{/if}
  <div class={['marked-screen fill', { hidden: terminals.isTranscript, gutter: views.learning.lesson !== undefined }]}>
    {#if terminals.marks.length > 0 && !isAside && tabId !== undefined}<Lazy load={loadMarks} props={{ session }} />{/if}
    <div class="screen" {@attach screen}></div>
  </div>
  {#if terminals.isTranscript && !isAside}<Transcript {session} {title} />{/if}
  {#if !parameters.readonly}<HelperRow {session} />{/if}
</div>

<style>
  .shell {
    padding: var(--s1) var(--s1) 0 var(--s3h);
  }
  .marked-screen {
    --gutter: calc(var(--s3h) * var(--zoom));
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    isolation: isolate;
    margin-inline: calc(-1 * var(--s3h)) calc(-1 * var(--s1));
    background: var(--term);
  }
  .gutter {
    --gutter: 30px;
  }
  .screen {
    grid-area: 2 / 1;
    z-index: -1;
    margin-left: var(--gutter);
    /* Cancel the page's zoom. screen.ts scales the font instead. */
    zoom: calc(1 / var(--zoom));
    overflow: hidden;
  }
  .screen:global([data-wide]) {
    overflow-x: auto;
  }
  .hidden {
    display: none;
  }
  p {
    color: var(--term-soft);
    font: var(--text-compact) / 1.5 var(--mono);
    padding-bottom: var(--s1h);
  }
  p button {
    border: 1px solid var(--term-soft);
    border-radius: var(--radius-small);
    padding: var(--s0h) var(--s2);
    min-height: 24px;
  }
  /* The hint is indented to appear after the first prompt. */
  .hint {
    position: absolute;
    z-index: 1;
    text-indent: 25ch;
    line-height: 18px;
    pointer-events: none;
  }
</style>

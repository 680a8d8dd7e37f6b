<!-- The resize handle on the terminal's upper edge. Drag it, click it for a tall or the usual height, or use the arrow keys, Home and End. -->
<script lang="ts">
  import { terminalTexts } from '#texts/en/terminal.ts';
  import { getViews } from '../../state/context.ts';
  import { BAR_PX, mostPx } from '../../state/terminals/terminals.svelte.ts';
  import { zoomOf } from '../../components/styles/zoom-of.ts';
  import { resizeTerminal, stepTerminal, toggleTerminal } from './terminal-height.ts';

  /** A pointer that moves less than this has clicked. */
  const CLICK_PX = 4;

  const { panel, heightPx }: { panel: HTMLElement | undefined; heightPx: number } = $props();
  const views = getViews();
  const pagePx = (): number => panel?.closest('#page')?.clientHeight ?? 0;

  function drag(event: PointerEvent & { currentTarget: HTMLElement }): void {
    const grip = event.currentTarget;
    grip.setPointerCapture(event.pointerId);
    let hasMoved = false;
    const move = ({ clientY }: PointerEvent): void => {
      hasMoved ||= Math.abs(clientY - event.clientY) >= CLICK_PX;
      if (panel && hasMoved) resizeTerminal(views, (panel.getBoundingClientRect().bottom - clientY) / zoomOf(panel), pagePx());
    };
    const release = (): void => {
      grip.removeEventListener('pointermove', move);
      if (!hasMoved) toggleTerminal(views, heightPx, pagePx());
    };
    grip.addEventListener('pointermove', move);
    grip.addEventListener('lostpointercapture', release, { once: true });
  }

  function takeKey(event: KeyboardEvent): void {
    const by = { ArrowUp: 1, ArrowDown: -1, Home: -Infinity, End: Infinity }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    stepTerminal(views, by, heightPx, pagePx());
  }
</script>

<div
  class="grip"
  role="separator"
  aria-orientation="horizontal"
  aria-label={terminalTexts().height}
  title={terminalTexts().resize}
  aria-valuenow={heightPx}
  aria-valuemin={BAR_PX}
  aria-valuemax={Math.max(heightPx, mostPx(pagePx()))}
  tabindex="0"
  onpointerdown={drag}
  onkeydown={takeKey}
></div>

<style>
  .grip {
    position: absolute;
    z-index: 1;
    top: 0;
    left: 0;
    right: 0;
    height: 6px;
    cursor: row-resize;
    touch-action: none;
  }
  .grip::before {
    content: '';
    position: absolute;
    /* The handle's transparent border enlarges its hit area. */
    inset: 0 calc(50% - 26px) auto;
    box-sizing: content-box;
    height: 4px;
    border: solid transparent;
    border-width: 4px 4px 16px;
    border-radius: 6px / 6px 6px 18px 18px;
    background: var(--term-line) padding-box;
  }
  .grip:focus-visible {
    outline-color: var(--term-accent);
    outline-offset: -2px;
  }
</style>

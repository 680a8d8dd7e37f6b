<!-- Every step that can be undone, newest first, and the named snapshots. It opens from the time bar, on the side that has more room. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import NamedSnapshots from '../../workbench/saved-clusters/named-snapshots.svelte';
  import { undoTexts } from '../../../i18n/en/undo.ts';
  import { textOf } from '../../../i18n/text-of.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import { zoomOf } from '../../../components/styles/zoom-of.ts';
  import StepVerbs from './step-verbs.svelte';

  const GAP_PX = 8;

  const { lab } = getViews();
  const id = $props.id();
  const texts = $derived(undoTexts().history);
  const steps = $derived(lab.undo.loaded?.history.steps.toReversed() ?? []);
  let isOpen = $state(false);
  let opener: HTMLElement;
  let menu: HTMLElement;

  function place(): void {
    const zoom = zoomOf(opener);
    const { top, bottom, left } = opener.getBoundingClientRect();
    const [above, below] = [top / zoom, (innerHeight - bottom) / zoom];
    menu.style.top = above > below ? 'auto' : `${bottom / zoom + GAP_PX}px`;
    menu.style.bottom = above > below ? `${(innerHeight - top) / zoom + GAP_PX}px` : 'auto';
    menu.style.setProperty('--left', `${left / zoom}px`);
    menu.style.maxHeight = `${Math.max(above, below) - 2 * GAP_PX}px`;
  }

  function toggle({ newState }: ToggleEvent): void {
    isOpen = newState === 'open';
    if (isOpen) place();
  }

  function close(): void {
    menu.hidePopover();
    opener.focus();
  }
</script>

<svelte:window onresize={() => isOpen && place()} />

<button type="button" class="verb" popovertarget={id} aria-label={texts.title} bind:this={opener}
  ><span class="wide">{texts.title} ▴</span><span class="narrow">☰</span></button
>
<div {id} popover="auto" role="dialog" aria-label={texts.title} bind:this={menu} onbeforetoggle={toggle}>
  {#if isOpen}
    <h3>{texts.steps}</h3>
    <p class="soft">{steps.length === 0 ? texts.empty : texts.limits}</p>
    <ol>
      {#each steps as step (step.order)}
        <li>
          <span id="{id}-{step.order}"><time class="soft">{clockText(step.snapshot.wallMs)}</time> {textOf(step.label)}</span>
          <div role="group" aria-labelledby="{id}-{step.order}"><StepVerbs {step} onChoose={close} /></div>
        </li>
      {/each}
    </ol>
    <NamedSnapshots onChoose={close} />
  {/if}
</div>

<style>
  [popover] {
    --width: min(400px, 100% - 16px);
    inset-inline: max(8px, min(var(--left), 100% - var(--width) - 8px)) auto;
    width: var(--width);
    margin: 0;
    padding: var(--s3);
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
    background: var(--panel);
    box-shadow: var(--shadow);
    color: inherit;
    font-size: 13px;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  p {
    margin: 6px 0;
    font-size: 12.5px;
  }
  ol {
    max-height: 230px;
    margin: 0;
    padding: 0;
    overflow: auto;
    list-style: none;
  }
  li {
    padding: 6px 2px;
    border-top: 1px solid var(--line);
  }
  li div {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin-top: var(--s1);
  }
  @container page (min-width: 600px) {
    .narrow {
      display: none;
    }
  }
  @container page (max-width: 599.98px) {
    .wide {
      display: none;
    }
  }
</style>

<!-- The menu of a thing on the map, beside it. A verb that fails says why at the top of the page. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { clusterSceneTexts } from '../../../i18n/en/cluster-scene.ts';
  import { reasonOf } from '../../../i18n/reason-of.ts';
  import { perform, type Verb } from '../faults/verb.ts';
  import { zoomOf } from '../../../components/styles/zoom-of.ts';
  import { menuOf } from './menu-verbs.ts';

  const { anchor, close }: { anchor: HTMLElement; close: () => void } = $props();
  const GAP_PX = 6;
  const views = getViews();
  const menu = $derived(menuOf(views, anchor.dataset));
  let element = $state<HTMLElement>();
  // svelte-ignore state_referenced_locally (another thing gets another menu)
  const head = anchor.closest('article')?.querySelector('button');

  $effect(() => {
    if (!menu) leave();
  });

  function show(list: HTMLElement): void {
    list.showPopover();
    const [at, { width, height }] = [anchor.getBoundingClientRect(), list.getBoundingClientRect()];
    const left = at.right + width + 2 * GAP_PX <= innerWidth ? at.right + GAP_PX : at.left - width - GAP_PX;
    list.style.left = `${Math.max(GAP_PX, left) / zoomOf(list)}px`;
    list.style.top = `${Math.max(GAP_PX, Math.min(at.top, innerHeight - height - GAP_PX)) / zoomOf(list)}px`;
    list.querySelector('button')?.focus();
  }

  /** The keyboard goes back to the thing; to its machine where the thing is gone, or about to go. */
  function leave(isGoing = false): void {
    if (document.hasFocus()) (anchor.isConnected && anchor.matches('button') && !isGoing ? anchor : (head ?? anchor)).focus();
    close();
  }

  async function act(verb: Verb): Promise<void> {
    leave(verb.isDestructive);
    try {
      await perform(views.lab, verb);
    } catch (error) {
      views.lab.notify(() => `${verb.title}: ${reasonOf(error)}`, 'bad');
    }
  }

  function takeKey(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const items = [...event.currentTarget.querySelectorAll('button')];
    const at = items.findIndex((item) => item === event.target);
    const next = { ArrowDown: (at + 1) % items.length, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
    if (next !== undefined) items.at(next)?.focus();
    else if (event.key === 'Escape' || event.key === 'Tab') leave();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  function closeOutside({ target }: Event): void {
    if (!element?.contains(target as Node)) close();
  }
</script>

<svelte:window onpointerdown={closeOutside} onfocusin={closeOutside} onresize={close} />

{#if menu}
  <div
    role="menu"
    popover="manual"
    tabindex="-1"
    aria-label={clusterSceneTexts().menu.label(menu.name)}
    bind:this={element}
    onkeydown={takeKey}
    oncontextmenu={(event) => event.preventDefault()}
    {@attach show}
  >
    <b aria-hidden="true">{menu.name}</b>
    {#each menu.verbs as verb (verb.title)}
      <button type="button" role="menuitem" class:destructive={verb.isDestructive} onclick={() => act(verb)}>
        {verb.title}
        {#if verb.does}<small>{verb.does}</small>{/if}
      </button>
    {/each}
  </div>
{/if}

<style>
  div {
    inset: 0 auto auto 0;
    width: min(310px, 100% - 12px);
    max-height: calc(100% - 12px);
    margin: 0;
    padding: 4px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
    background: var(--panel);
    color: var(--ink);
    box-shadow: var(--shadow);
    font-size: 13px;
    overflow-wrap: anywhere;
    user-select: none;
  }
  b,
  button {
    display: block;
    width: 100%;
    padding: 6px 8px;
  }
  button {
    border: 0;
    border-radius: var(--radius-cell);
    background: none;
    text-align: left;
    outline-offset: -2px;
  }
  button:hover,
  button:focus {
    background: var(--sunk);
  }
  .destructive {
    color: var(--bad);
  }
  small {
    display: block;
    font-size: var(--text-small);
    color: var(--ink-soft);
  }
  @media (pointer: coarse) {
    button {
      min-height: 44px;
    }
  }
</style>

<!-- An expandable tree of etcd keys. Searching shows a flat list of the matching keys instead. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { etcdTexts } from '#texts/en/etcd.ts';
  import { branchesBelow, foldersOf, type KeyBranch } from './key-tree.ts';
  import Icon from '../../../components/icon.svelte';

  /** The maximum number of entries per folder. The others can be found by searching. */
  const SHOWN_MAX = 200;

  const { keys, chosen, onChoose }: { keys: readonly string[]; chosen: string | undefined; onChoose: (key: string) => void } = $props();
  const texts = $derived(etcdTexts().keys);
  const open = new SvelteSet(foldersOf('/registry/'));
  // A key can be chosen from outside, by a link or a lesson.
  $effect.pre(() => {
    const folders = foldersOf(chosen ?? '');
    untrack(() => folders.forEach((folder) => open.add(folder)));
  });
  let search = $state('');
  const top = $derived(
    search === ''
      ? branchesBelow(keys, '')
      : keys.filter((key) => key.includes(search)).map((key) => ({ name: key, path: key, keys: 1, isKey: true })),
  );

  /** Scrolls only the tree, because scrollIntoView would also move the view. */
  function keepInView(button: HTMLElement): void {
    const tree = button.closest<HTMLElement>('.tree');
    if (!tree) return;
    const top = button.offsetTop - tree.scrollTop;
    if (top < 0 || top + button.offsetHeight > tree.clientHeight) tree.scrollTop = button.offsetTop - tree.clientHeight / 3;
  }
</script>

{#snippet list(branches: readonly KeyBranch[])}
  <ul class="plain-list">
    {#each branches.slice(0, SHOWN_MAX) as { name, path, keys: count, isKey } (name)}
      <li>
        {#if isKey}
          <button
            class="breakable"
            type="button"
            aria-pressed={chosen === path}
            onclick={() => onChoose(path)}
            {@attach chosen === path && keepInView}
          >
            {name || path}
          </button>
        {:else}
          <button class="breakable" type="button" aria-expanded={open.has(path)} onclick={() => open.delete(path) || open.add(path)}>
            <Icon name={open.has(path) ? 'ChevronDown' : 'ChevronRight'} />
            {name} <span class="soft">{count}</span>
          </button>
          {#if open.has(path)}{@render list(branchesBelow(keys, path))}{/if}
        {/if}
      </li>
    {:else}<li class="soft">{texts.notFound}</li>{/each}
    {#if branches.length > SHOWN_MAX}<li class="soft">{etcdTexts().more(branches.length - SHOWN_MAX)}</li>{/if}
  </ul>
{/snippet}

<div>
  <input
    class="control"
    type="search"
    aria-label={texts.search}
    placeholder={texts.search}
    autocapitalize="off"
    spellcheck="false"
    bind:value={search}
  />
  <div class="tree">{@render list(top)}</div>
</div>

<style>
  input {
    width: 100%;
    margin-bottom: var(--s1);
  }
  .tree {
    position: relative;
    max-height: 312px;
    overflow: auto;
  }
  li > :global(ul) {
    margin-left: 11px;
    border-left: 1px solid var(--line-soft);
  }
  button {
    width: 100%;
    min-height: 25px;
    padding: var(--s0h) var(--s2);
    border-radius: var(--radius-cell);
    outline-offset: -2px;
    text-align: left;
    font: var(--text-small) var(--mono);
  }
  button:hover,
  [aria-pressed='true'] {
    background: var(--accent-soft);
  }
  [aria-pressed='true'] {
    font-weight: 600;
  }
</style>

<!-- A file or folder in the tree. Its actions unfold below it, so they work the same by touch, mouse and keyboard. -->
<script lang="ts">
  import { filesTexts } from '#texts/en/files.ts';
  import { getViews } from '../../../state/context.ts';
  import type { FileActions } from './file-actions.ts';
  import { folderOf, type FileTree, type Row } from './file-tree.svelte.ts';
  import FolderButtons from './folder-buttons.svelte';
  import { shownName } from './messages.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { row, tree, actions, isCurrent }: { row: Row; tree: FileTree; actions: FileActions; isCurrent: boolean } = $props();
  const { parameters } = getViews();
  const texts = $derived(filesTexts());
  const hasActions = $derived(tree.actionsAt === row.path);
  const tabindex = $derived(isCurrent ? 0 : -1);

  function sizeText(bytes: number): string {
    const power = bytes < 1024 ? 0 : bytes < 1024 ** 2 ? 1 : 2;
    return texts.size(Math.round((10 * bytes) / 1024 ** power) / 10, ['B', 'KiB', 'MiB'][power]!);
  }

  function activate(): void {
    tree.current = row.path;
    void (row.isFolder ? tree.toggle(row.path) : actions.open(row.path));
  }
</script>

<li aria-level={row.depth + 1} data-path={row.path} data-folder={row.isFolder ? row.path : folderOf(row.path)}>
  <div class={['file-line flex-row', { current: tree.current === row.path }]} style:--depth={Math.min(row.depth, 8)}>
    <button
      type="button"
      class="file-name flex-row breakable"
      {tabindex}
      aria-expanded={row.isFolder ? row.isOpen : undefined}
      onclick={activate}
    >
      <Icon name={row.isFolder ? (row.isOpen ? 'FolderOpen' : 'Folder') : 'FileText'} />
      <bdi>{shownName(row.name)}</bdi>
    </button>
    <span class="fine-print">{row.isLink ? texts.link : row.isFolder ? '' : sizeText(row.size)}</span>
    <button
      type="button"
      class="file-more"
      {tabindex}
      aria-label={texts.actionsFor(shownName(row.name))}
      aria-expanded={hasActions}
      onclick={() => ([tree.current, tree.actionsAt] = [row.path, hasActions ? '' : row.path])}
    >
      <Icon name="Ellipsis" />
    </button>
  </div>
  {#if hasActions}
    <div class="file-buttons" {@attach (buttons) => buttons.scrollIntoView({ block: 'nearest' })}>
      <Button onclick={() => actions.download(row.path)}>{row.isFolder ? texts.downloadZip : texts.download}</Button>
      {#if !parameters.readonly}
        <Button aria-keyshortcuts="F2" onclick={() => actions.rename(row)}>{texts.rename}</Button>
        {#if row.isFolder}<FolderButtons folder={row.path} {actions} />{/if}
        <Button variant="destructive" aria-keyshortcuts="Delete" onclick={() => actions.remove(row)}>{texts.delete}</Button>
      {/if}
    </div>
  {/if}
  {#if row.moreCount > 0}
    <div class="file-buttons">
      <Button variant="link" onclick={() => tree.showMore(folderOf(row.path))}>{texts.showMore(row.moreCount)}</Button>
    </div>
  {/if}
</li>

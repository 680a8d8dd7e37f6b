<!-- Catches files that are dropped anywhere on the page. It loads with the page, so it imports the hint and the upload code lazily. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import Lazy from '../../../components/lazy.svelte';

  const loadHint = () => import('./drop-hint.svelte');
  const views = getViews();
  let folder = $state('');

  function onDrag(event: DragEvent): void {
    const { dataTransfer, type } = event;
    const target = event.target as Partial<Element>;
    folder = '';
    // File inputs and elements with `data-takes-files` handle their own drops.
    if (!dataTransfer?.types.includes('Files') || target.closest?.('[type=file], [data-takes-files]')) return;
    event.preventDefault();
    event.stopPropagation();
    const into = target.closest?.<HTMLElement>('[data-folder]')?.dataset.folder ?? '~';
    if (type !== 'drop') return void (folder = into);
    // Collect the items now, because the browser clears them once this event has ended.
    const sources = [...dataTransfer.items].flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []);
    const isOnTerminal = !!target.closest?.('.terminal');
    void views.lab.notices
      .untilLoaded(() => import('./upload.ts'))
      .then(({ uploadDrop }) => uploadDrop(views, into, sources, isOnTerminal));
  }
</script>

<svelte:window ondragovercapture={onDrag} ondropcapture={onDrag} ondragleave={(event) => event.relatedTarget || (folder = '')} />
{#if folder}<Lazy load={loadHint} props={{ folder }} />{/if}

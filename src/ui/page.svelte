<!-- The page in one of its forms: whole, embedded in another, or as a still picture until it is started. -->
<script lang="ts">
  import './styles/tokens.css';
  import './styles/display-modes.css';
  import { setViews, type Views } from './context.ts';
  import { followSearchKey } from './dashboard/search-key.ts';
  import DropListener from './files/drop-listener.svelte';
  import Lazy from './frame/lazy.svelte';
  import { followAppearance } from './frame/appearance.ts';
  import { keepHistory } from './frame/page-history.svelte.ts';
  import { followPaneKeys } from './frame/pane-keys.ts';
  import WholePage from './frame/whole-page.svelte';

  const loadStill = () => import('./embed/still.svelte');
  const loadEmbedded = () => import('./embed/embedded-page.svelte');
  const loadRunQuestion = () => import('./frame/run-question.svelte');

  const { views }: { views: Views } = $props();
  // svelte-ignore state_referenced_locally (the views of a page never change)
  const { page, parameters } = setViews(views);

  keepHistory(page, parameters.embed);
  $effect(() => followAppearance(page.theme, page.looks));
</script>

<svelte:document onkeydown={(event) => followSearchKey(event, views)} />
<svelte:window onkeydown={followPaneKeys} />

{#if page.start}
  <Lazy load={loadStill} />
{:else if parameters.embed}
  <Lazy load={loadEmbedded} />
{:else}
  <WholePage />
{/if}
<DropListener />
{#if page.answerRun}<Lazy load={loadRunQuestion} />{/if}

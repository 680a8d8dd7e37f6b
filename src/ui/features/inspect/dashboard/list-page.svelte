<!-- A live list of one kind's objects, using the API server's Table format. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import { getViews } from '../../../state/context.ts';
  import { WatchedList } from '../../../state/lab/watched-list.svelte.ts';
  import ColumnChoice from './column-choice.svelte';
  import { follow } from './follow.svelte.ts';
  import { leftDraft } from './left-draft.ts';
  import ListFoot from './list-foot.svelte';
  import NamespaceChoice from './namespace-choice.svelte';
  import { accessTo, refusalsOf } from './permission.svelte.ts';
  import Refusals from './refusals.svelte';
  import { layOutColumns } from './table-columns.ts';
  import { listPath, pluralKindName, type Resource } from './resources.ts';
  import ResourceTable from './resource-table.svelte';
  import Broken from './states/broken.svelte';
  import Empty from './states/empty.svelte';
  import Starting from './states/starting.svelte';
  import { tableForm, type Column, type TableRow } from './table-rows.ts';
  import { getDashboard } from './context.ts';
  import Button from '../../../components/button.svelte';
  import Lazy from '../../../components/lazy.svelte';

  /** The combined width of a row's checkbox, its menu button and the scroll bar. */
  const EDGES_PX = 76;

  const { resource }: { resource: Resource } = $props();
  const views = getViews();
  const { lab, router, parameters } = views;
  const namespace = $derived(router.dashboard.namespace);
  let columns = $state.raw<readonly Column[]>([]);
  const { filter } = getDashboard();
  let isWide = $state(false);
  const left = untrack(() => leftDraft(views, listPath(resource, namespace || 'default')));
  let isMaking = $state(left !== undefined && !left.isAcknowledged && !parameters.readonly);
  let widthPx = $state(0);
  let field = $state<HTMLElement>();
  let createButton = $state<HTMLElement>();
  let menu = $state.raw<{ row: TableRow; button: HTMLElement }>();
  const chosen = $state<Record<string, boolean>>({});
  const selected = new SvelteSet<string>();
  const form = tableForm(
    (found) => (columns = found),
    () => lab.lab?.time.now,
  );
  const path = $derived(listPath(resource, namespace));
  const list = $derived(new WatchedList<TableRow>(path, { form, batched: lab.batched }));
  const rows = $derived([...list.items.values()]);
  const hasNamespaces = $derived(resource.isNamespaced && namespace === '');
  const all = $derived(layOutColumns(columns, rows, { availablePx: widthPx - EDGES_PX, hasNamespaces, isWide, chosen }));
  const shown = $derived(all.filter(({ isShown }) => isShown));
  const refusals = refusalsOf(() => [accessTo({ resource, namespace: namespace || 'default' }, 'create')]);
  const flag = $derived(resource.isNamespaced ? (namespace === '' ? ' -A' : ` -n ${namespace}`) : '');

  follow(() => list);

  /** `/` focuses the filter, if the focus is in the dashboard but not in the editor. */
  function takeKey(event: KeyboardEvent): void {
    const focused = document.activeElement;
    if (event.key !== '/' || !focused?.closest('.dashboard') || focused === field || focused.matches('[data-editor]')) return;
    event.preventDefault();
    field?.focus();
  }
</script>

<svelte:window onkeydown={takeKey} />

<div class="main flex-column" bind:clientWidth={widthPx}>
  <div class="tools wrapping-row">
    <h2>{pluralKindName(resource.kind)}</h2>
    {#if resource.isNamespaced}<NamespaceChoice />{/if}
    <input
      class="control"
      type="search"
      placeholder={dashboardTexts().list.filter}
      aria-label={dashboardTexts().list.filterRows}
      bind:value={filter.query}
      bind:this={field}
    />
    <label><input type="checkbox" bind:checked={isWide} /> {dashboardTexts().list.wide}</label>
    <ColumnChoice columns={all} onChoose={(name, isShown) => (chosen[name] = isShown)} />
    {#if !parameters.readonly}
      <Button
        disabled={refusals().some(Boolean)}
        aria-pressed={isMaking}
        bind:element={createButton}
        onclick={() => (isMaking = !isMaking)}
      >
        {dashboardTexts().list.create}
      </Button>
    {/if}
    <code class="soft">kubectl get {resource.plural}{flag}{isWide ? ' -o wide' : ''}</code>
    <Refusals refusals={refusals()} />
  </div>
  {#if list.problem !== '' && lab.phase !== 'booting'}
    <Broken {list} />
  {/if}
  {#if isMaking}
    <Lazy
      load={() => import('./create-object.svelte')}
      props={{ resource, namespace: namespace || 'default', onDone: () => ((isMaking = false), createButton?.focus()) }}
    />
  {:else if list.items.size > 0}
    <ResourceTable {resource} {columns} {shown} {rows} {selected} onMenu={(row, button) => (menu = { row, button })} />
  {:else if list.state === 'watching'}
    <Empty {resource} {namespace} />
  {:else if lab.isStarting}
    <Starting />
  {:else if list.problem === ''}
    <p class="soft" role="status">{dashboardTexts().asking}</p>
  {/if}
  {#if !isMaking}<ListFoot {resource} {rows} {selected} {menu} onClose={() => (menu = undefined)} />{/if}
</div>

<style>
  .main {
    min-width: 0;
    min-height: 0;
  }
  .tools {
    gap: var(--s1h) var(--s2);
    padding: var(--s2) var(--s4);
    border-bottom: 1px solid var(--line);
  }
  h2 {
    margin-right: var(--s1);
  }
  input.control {
    flex: 1 1 80px;
    min-width: 0;
    max-width: 220px;
  }
  code {
    margin-left: auto;
    font: var(--text-small) var(--mono);
  }
  p {
    padding: var(--s3) var(--s4);
  }
</style>

<!-- The dashboard: what the API server serves, as any client may read and change it. A list of a kind, or the page of one object. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getViews } from '../context.ts';
  import { dashboardWords } from '../language/en/dashboard.ts';
  import { WatchedList } from '../state/watched-list.svelte.ts';
  import { Api } from './api.svelte.ts';
  import { setDashboard } from './context.ts';
  import KindsNav from './kinds-nav.svelte';
  import ListPage from './list-page.svelte';
  import ObjectPage from './object-page.svelte';
  import Overview from './overview.svelte';
  import { definedResource, OVERVIEW, resourceOf, type Definition } from './resources.ts';
  import Search from './search.svelte';

  const { lab, page, terminals } = getViews();
  const api = new Api(() => lab.lab);
  const definitions = new WatchedList<Definition>('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', lab);
  const defined = $derived([...definitions.items.values()].map(definedResource));
  const sight = $derived(page.dashboard);
  const resource = $derived(resourceOf(sight.plural, defined));

  setDashboard({
    api,
    type(line) {
      terminals.waitingLines = [line];
      terminals.show();
      page.isTerminalShown = true;
    },
  });
  $effect(() => {
    if (lab.lab) definitions.start(api.fetch);
  });
  $effect(() => {
    if (lab.nowMs >= 0) definitions.nudge();
  });
  onDestroy(() => definitions.stop());
</script>

<section class="dashboard" aria-label={dashboardWords().label} data-pane>
  <KindsNav current={sight.plural} {defined} onSearch={() => (page.isSearching = true)} />
  {#key api.user}
    {#if sight.plural === OVERVIEW}
      <Overview />
    {:else if !resource}
      <p class="soft">{dashboardWords().noKind(sight.plural)}</p>
    {:else if sight.name === ''}
      {#key sight.plural}<ListPage {resource} />{/key}
    {:else}
      {#key JSON.stringify(sight)}<ObjectPage {resource} namespace={sight.namespace} name={sight.name} />{/key}
    {/if}
  {/key}
</section>
{#if page.isSearching}<Search {defined} onClose={() => (page.isSearching = false)} />{/if}

<style>
  .dashboard {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: 184px minmax(0, 1fr);
    background: var(--panel);
  }
  .soft {
    padding: var(--s5);
  }
  @container page (max-width: 899.98px) {
    .dashboard {
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    }
  }
</style>

<!--
  A web dashboard in the style of Headlamp, which reads and changes objects as an ordinary API client.
  Start with resources.ts for the supported kinds, and then list-page.svelte and object-page.svelte.
-->
<script lang="ts">
  import { tick } from 'svelte';
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import type { PodObject } from '#diagnoses';
  import ErrorBoundary from '../../../components/error-boundary.svelte';
  import Lazy from '../../../components/lazy.svelte';
  import { getViews } from '../../../state/context.ts';
  import { WatchedList } from '../../../state/lab/watched-list.svelte.ts';
  import { Api } from './api.svelte.ts';
  import { setDashboard } from './context.ts';
  import KindsNav from './kinds-nav.svelte';
  import ListPage from './list-page.svelte';
  import ObjectPage from './object-page.svelte';
  import Overview from './overview.svelte';
  import { ADDONS_PAGE, definedResource, LOGS, MONITORING, OVERVIEW, pluralOf, resourceOf, type Definition } from './resources.ts';
  import Search from './search.svelte';
  import { Task } from '../../../components/task.svelte.ts';
  import { follow } from './follow.svelte.ts';

  const { lab, router, layout, terminals } = getViews();
  const api = new Api(lab);
  const definitions = new WatchedList<Definition>('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', lab);
  const defined = $derived([...definitions.items.values()].map(definedResource));
  const route = $derived(router.dashboard);
  const resource = $derived(resourceOf(route.plural, defined));

  const filter = $state({ query: '' });
  const plural = $derived(route.plural);
  const task = new Task();
  const podsPath = $derived(
    route.namespace === '' || route.plural === OVERVIEW ? '/api/v1/pods' : `/api/v1/namespaces/${route.namespace}/pods`,
  );
  /** A separate pod watch while impersonating. As the administrator, the dashboard reuses the page's own watch. */
  const ownPods = $derived(api.user === '' ? undefined : new WatchedList<PodObject>(podsPath, lab));
  const place = $derived(JSON.stringify([api.user, route.plural, route.namespace, route.name]));

  function showTerminal(): void {
    terminals.show();
    router.showTerminal();
  }

  setDashboard({
    api,
    task,
    filter,
    async showPods(namespace, labels) {
      router.showKind('pods', namespace);
      await tick();
      filter.query = labels;
    },
    pods: () => ownPods ?? lab.pods,
    pluralOf: (kind) => defined.find((each) => each.kind === kind)?.plural ?? pluralOf(kind),
    openTab(title, line) {
      showTerminal();
      if (!terminals.addFor(title, api.asUser(line))) lab.notify(dashboardTexts().same.noTab);
    },
    type(line) {
      terminals.queue([api.asUser(line)]);
      showTerminal();
    },
  });
  // Watch CRDs as the administrator, since API discovery reveals the kinds to every user anyway.
  follow(() => definitions, new Api(lab));
  follow(() => ownPods, api);
  $effect(() => {
    if (place) task.reset();
  });
  $effect.pre(() => {
    if (plural) filter.query = '';
  });
</script>

<section class="dashboard fill" aria-label={dashboardTexts().label} data-pane>
  <KindsNav current={route.plural} {defined} onSearch={() => layout.show({ search: true })} />
  {#key api.user}
    {#if route.plural === OVERVIEW}
      <ErrorBoundary><Overview /></ErrorBoundary>
    {:else if route.plural === LOGS}
      <Lazy load={() => import('./logs-page.svelte')} />
    {:else if route.plural === ADDONS_PAGE}
      <Lazy load={() => import('./addons/addons-page.svelte')} />
    {:else if route.plural === MONITORING}
      <Lazy load={() => import('./monitoring/monitoring-page.svelte')} />
    {:else if !resource}
      <p class="soft">{dashboardTexts().noKind(route.plural)}</p>
    {:else if route.name === ''}
      {#key route.plural}<ErrorBoundary><ListPage {resource} /></ErrorBoundary>{/key}
    {:else}
      {#key place}<ErrorBoundary>
          <ObjectPage {resource} namespace={resource.isNamespaced ? route.namespace : ''} name={route.name} />
        </ErrorBoundary>{/key}
    {/if}
  {/key}
</section>
{#if layout.isSearching}<Search {defined} onClose={() => layout.show({ search: false })} />{/if}

<style>
  .dashboard {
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

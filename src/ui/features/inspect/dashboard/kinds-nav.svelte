<!-- The dashboard's navigation: the search button and the groups of kinds, including custom resources. -->
<script lang="ts">
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import { getViews } from '../../../state/context.ts';
  import Impersonate from './impersonate.svelte';
  import {
    ADDONS_PAGE,
    LOGS,
    MONITORING,
    OVERVIEW,
    RESOURCE_GROUPS,
    pluralKindName,
    type Resource,
    type ResourceGroup,
  } from './resources.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { current, defined, onSearch }: { current: string; defined: readonly Resource[]; onSearch: () => void } = $props();
  const { router } = getViews();
  const PAGES = [MONITORING, LOGS, ADDONS_PAGE] as const;
  const groups = $derived<readonly ResourceGroup[]>([...RESOURCE_GROUPS, { name: 'custom', resources: defined }]);
  /** The groups that the user has opened or closed. Cluster, Workloads and the current kind's group are open by default. */
  let chosen = $state.raw<Readonly<Partial<Record<ResourceGroup['name'], boolean>>>>({});
  const isOpen = ({ name, resources }: ResourceGroup): boolean =>
    chosen[name] ?? (name === 'cluster' || name === 'workloads' || resources.some(({ plural }) => plural === current));
</script>

{#snippet place(plural: string, title: string)}
  <li>
    <button type="button" aria-current={plural === current ? 'page' : undefined} onclick={() => router.showKind(plural)}>{title}</button>
  </li>
{/snippet}

<nav class="flex-column" aria-label={dashboardTexts().nav.label}>
  <Button class="search" onclick={onSearch}>{dashboardTexts().nav.find} <kbd>{dashboardTexts().nav.findKey}</kbd></Button>
  <select
    class="control narrow"
    aria-label={dashboardTexts().nav.kind}
    value={current}
    onchange={(event) => router.showKind(event.currentTarget.value)}
  >
    <option value={OVERVIEW}>{dashboardTexts().nav.overview}</option>
    {#each PAGES as name (name)}<option value={name}>{dashboardTexts().nav[name]}</option>{/each}
    {#each groups as { name, resources } (name)}
      <optgroup label={dashboardTexts().groups[name]}>
        {#each resources as { kind, plural } (plural)}<option value={plural}>{pluralKindName(kind)}</option>{/each}
      </optgroup>
    {/each}
  </select>
  <div class="groups fill">
    {#each groups as group (group.name)}
      <h2 class="fine-print">
        <button type="button" aria-expanded={isOpen(group)} onclick={() => (chosen = { ...chosen, [group.name]: !isOpen(group) })}>
          {dashboardTexts().groups[group.name]}<Icon name={isOpen(group) ? 'ChevronDown' : 'ChevronRight'} />
        </button>
      </h2>
      {#if isOpen(group)}
        <ul class="plain-list">
          {#if group.name === 'cluster'}{@render place(OVERVIEW, dashboardTexts().nav.overview)}{/if}
          {#each group.resources as { kind, plural } (plural)}{@render place(plural, pluralKindName(kind))}{:else}{@render place(
              'customresourcedefinitions',
              dashboardTexts().nav.define,
            )}{/each}
          {#if group.name === 'cluster'}{#each PAGES as name (name)}{@render place(name, dashboardTexts().nav[name])}{/each}{/if}
        </ul>
      {/if}
    {/each}
  </div>
  <Impersonate />
</nav>

<style>
  nav {
    gap: var(--s1h);
    min-height: 0;
    padding: var(--s3) var(--s2) var(--s2);
    border-right: 1px solid var(--line);
    background: var(--bg);
  }
  nav > :global(.search) {
    align-items: center;
    display: flex;
    justify-content: space-between;
    color: var(--ink-soft);
    background: var(--panel);
  }
  kbd {
    font: var(--text-small) var(--sans);
  }
  .groups {
    overflow: auto;
  }
  ul + h2 {
    margin-top: var(--s2);
  }
  button {
    width: 100%;
    min-height: 25px;
    padding: var(--s0h) var(--s2);
  }
  h2 button {
    display: flex;
    justify-content: space-between;
  }
  li button {
    border-radius: var(--radius-small);
    text-align: left;
    font-size: var(--text-compact);
    overflow: hidden;
    text-overflow: ellipsis;
  }
  li button[aria-current] {
    background: var(--accent-soft);
    color: var(--accent);
    font-weight: 600;
  }
  .narrow {
    display: none;
  }
  @container page (max-width: 899.98px) {
    nav {
      flex-flow: row wrap;
      padding: var(--s2) var(--s3) 0;
      border: 0;
      background: none;
    }
    .groups,
    kbd {
      display: none;
    }
    .narrow {
      display: block;
      flex: 1;
      min-width: 0;
    }
  }
</style>

<!-- Lets the user impersonate a ServiceAccount in the dashboard, to try out its permissions. -->
<script lang="ts">
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import type { KubeObject } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import { WatchedList } from '../../../state/lab/watched-list.svelte.ts';
  import { getDashboard } from './context.ts';
  import { Api } from './api.svelte.ts';
  import { follow } from './follow.svelte.ts';

  const { lab } = getViews();
  const { api } = getDashboard();
  /** The label for the administrator. In a cluster built by hand, the learner chose that user's name, so the label names the kubeconfig. */
  const administrator = $derived(lab.spec?.controlPlanes === 0 ? '~/.kube/config' : 'kubernetes-admin');
  const accounts = new WatchedList<KubeObject>('/api/v1/serviceaccounts', lab);
  const users = $derived(
    [...accounts.items.values()]
      .sort((a, b) => Number(a.metadata.namespace === 'kube-system') - Number(b.metadata.namespace === 'kube-system'))
      .map(({ metadata }) => ({
        name: `${metadata.namespace}/${metadata.name}`,
        user: `system:serviceaccount:${metadata.namespace}:${metadata.name}`,
      })),
  );

  // Always list as the administrator, so that the user can switch away from an account without permissions.
  follow(() => accounts, new Api(lab));
</script>

<label class="flex-row fine-print">
  {dashboardTexts().nav.as}
  <select class="control" aria-label={dashboardTexts().nav.askAs} bind:value={api.user}>
    <option value="">{administrator}</option>
    {#each users as { name, user } (user)}<option value={user}>{name}</option>{/each}
    <!-- Keep an option for the selected account even after it's deleted, because it's still being impersonated. -->
    {#if api.user !== '' && !users.some(({ user }) => user === api.user)}<option value={api.user}>{api.user}</option>{/if}
  </select>
</label>

<style>
  label {
    gap: var(--s1h);
  }
  select {
    flex: 1;
    min-width: 0;
    color: var(--ink);
  }
  @container page (max-width: 899.98px) {
    label {
      flex: 1;
      min-width: 0;
    }
  }
</style>

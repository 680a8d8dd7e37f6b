<!-- An add-on's card, with its status, description and actions. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { addonTexts } from '#texts/en/addons.ts';
  import { getDashboard } from '../context.ts';
  import AddonButton from './addon-button.svelte';
  import { Addon } from './addon.svelte.ts';
  import { ADDONS, type AddonName } from './addons.ts';
  import Unready from './unready.svelte';
  import Button from '../../../../components/button.svelte';

  const { name }: { name: AddonName } = $props();
  const { api } = getDashboard();
  const addon = new Addon(untrack(() => name));
  const sign = ADDONS[addon.name];
  const user = `system:serviceaccount:${sign.namespace}:${sign.name}`;
</script>

<section class="flex-column breakable surface" aria-label={name}>
  <header>
    <h3>{name}</h3>
    <span role="status" class="soft" data-phase={addon.phase}>{addonTexts().phases[addon.phase]}</span>
  </header>
  <p>{addonTexts().about[name]}</p>
  {#if addon.list.problem}
    <p class="soft">{addon.list.problem}</p>
  {:else if addon.phase === 'unready'}
    <Unready {name} />
  {:else if addon.phase === 'ready' && sign.plural === 'serviceaccounts'}
    <p>
      <Button variant="link" onclick={() => (api.user = api.user === user ? '' : user)}>
        {addonTexts().askAs(api.user === user ? 'kubernetes-admin' : sign.name)}
      </Button>
    </p>
  {/if}
  <AddonButton {addon} />
</section>

<style>
  section {
    gap: var(--s2);
    padding: var(--s3);
  }
  header {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
  }
  h3 {
    font-size: var(--text-read);
  }
  [data-phase='ready'] {
    color: var(--ok);
    font-weight: 600;
  }
</style>

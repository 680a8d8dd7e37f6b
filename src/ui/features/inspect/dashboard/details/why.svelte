<!-- Why an object is as it is, each cause with its way on. -->
<script lang="ts">
  import { getViews } from '../../../../state/context.ts';
  import type { EventObject } from '../../../../model/objects.ts';
  import { getDashboard, type AnyObject, type ShownObject } from '../context.ts';
  import Linked from '../linked.svelte';
  import { resourceOf, watchPath } from '../resources.ts';
  import { causesOf } from '../why.ts';
  import { followPath } from '../follow.svelte.ts';
  import { objectTexts } from '../../../../i18n/en/dashboard-objects.ts';
  import Marked from '../../../../i18n/marked.svelte';
  import { podsOf } from '../pods-of.ts';
  import KindLink from './kind-link.svelte';
  import Verdict from './verdict.svelte';

  const { shown }: { shown: ShownObject } = $props();
  const { pods, pluralOf } = getDashboard();
  const { lab } = getViews();
  const uid = $derived(shown.object.metadata.uid ?? '');
  const events = followPath<EventObject>(() =>
    shown.namespace === '' ? '/api/v1/events' : `/api/v1/namespaces/${shown.namespace}/events`,
  );
  const owners = followPath<AnyObject>(() => {
    const [owner] = shown.object.metadata.ownerReferences ?? [];
    const resource = owner && resourceOf(pluralOf(owner.kind));
    return resource && watchPath(resource, shown.namespace, owner.name);
  });
  const causes = $derived(causesOf(shown, events().all, podsOf(shown, pods().items.values()), owners()?.all[0], lab.nodes.all));
</script>

<ul class="compact-text breakable">
  {#each causes as { sentence, to, isFailure }, at (at)}
    <li class:failure={isFailure}>
      {#if to}
        <Linked {sentence}><KindLink kind={to.kind} namespace={to.namespace ?? shown.namespace} name={to.name} /></Linked>
      {:else}<Marked text={sentence('')} />{/if}
    </li>
  {:else}<li>{objectTexts().why.nothing}</li>{/each}
</ul>
<Verdict {uid} />

<style>
  ul {
    margin: 0;
    padding-left: 18px;
  }
  .failure {
    margin: var(--s1) 0 var(--s2) -18px;
    padding: var(--s0h) 0 var(--s0h) 15px;
    border-left: 3px solid var(--warn);
    list-style: none;
  }
</style>

<!-- Explains an object's problems and origin, with links to the related objects and scenes. -->
<script lang="ts">
  import { diagnose } from '#diagnoses';
  import { failureTexts } from '#texts/en/failures.ts';
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import { getViews } from '../../../../state/context.ts';
  import { followDiagnoses } from '../../../../state/diagnoses.svelte.ts';
  import { withholdsDiagnoses } from '../../../../state/neutral.ts';
  import { getDashboard, type AnyObject, type ShownObject } from '../context.ts';
  import Linked from '../linked.svelte';
  import { resourceOf, watchPath } from '../resources.ts';
  import { originsOf } from '../why.ts';
  import { followPath } from '../follow.svelte.ts';
  import Marked from '../../../../components/marked.svelte';
  import WhyLink from '../why-link.svelte';
  import KindLink from './kind-link.svelte';
  import Verdict from './verdict.svelte';

  const { shown }: { shown: ShownObject } = $props();
  const { pluralOf } = getDashboard();
  const views = getViews();
  const diagnoses = followDiagnoses(views);
  const uid = $derived(shown.object.metadata.uid ?? '');
  const owners = followPath<AnyObject>(() => {
    const [owner] = shown.object.metadata.ownerReferences ?? [];
    const resource = owner && resourceOf(pluralOf(owner.kind));
    return resource && watchPath(resource, shown.namespace, owner.name);
  });
  /** The kind to diagnose. A custom resource uses `plural.group`, because its kind may be the same as a built-in one. */
  const kind = $derived(shown.resource.plural.includes('.') ? shown.resource.plural : shown.resource.kind);
  const problems = $derived(diagnoses.from((facts) => diagnose({ ...shown.object, kind }, facts)) ?? []);
</script>

<ul class="compact-text breakable">
  {#each problems as diagnosis, at (at)}
    {const { cause, advice = '', subject } = $derived(diagnosis)}
    <li class="failure" data-diagnosis>
      {#if subject.kind !== kind}<KindLink kind={subject.kind} namespace={subject.namespace ?? ''} name={subject.name} />:{/if}
      <Marked text="{cause} {advice}" />
      <div><WhyLink {diagnosis} /></div>
    </li>
  {/each}
  {#each originsOf(shown, owners()?.all[0]) as { sentence, to }, at (at)}
    <li>
      {#if to}
        <Linked {sentence}><KindLink kind={to.kind} namespace={to.namespace ?? shown.namespace} name={to.name} /></Linked>
      {:else}{sentence('')}{/if}
    </li>
  {:else}<li>{objectTexts().why.nothing}</li>{/each}
</ul>
{#if withholdsDiagnoses(views.learning)}<p class="fine-print">{failureTexts().withheld}</p>{:else}<Verdict {uid} />{/if}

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

<!-- Draws how RBAC connects subjects to resources, through a binding and its role. A dashed box stands for what doesn't exist. -->
<script lang="ts">
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import { getViews } from '../../../../state/context.ts';
  import Outcome from '../parts/outcome.svelte';
  import { shortList } from '../parts/short-list.ts';
  import { coveredPods, kindOf, type Grant, type Role } from './grant.ts';

  const SHOWN = { rules: 3, subjects: 3, values: 6, pods: 3 };

  const { grant, hasVerdict }: { grant: Grant | undefined; hasVerdict: boolean } = $props();
  const { lab } = getViews();
  const { access, grant: texts, more } = $derived(controlPlaneSceneTexts());
  const { namespace = '', subjects = [], binding, role, namesake: found } = $derived<Partial<Grant>>(grant ?? {});
  const namesake = $derived(hasVerdict ? found : undefined);
  const rules = $derived((role ?? namesake?.role)?.rules ?? []);
  const resources = $derived([...new Set(rules.flatMap((rule) => rule.resources ?? rule.nonResourceURLs ?? []))]);
  const pods = $derived(grant && hasVerdict ? coveredPods(grant, lab.pods.all) : []);
  const isDangling = $derived(binding && !role && hasVerdict);
</script>

{#snippet roleFacts(each: Role)}
  {const all = $derived(each.rules ?? [])}
  <p><span class="soft">{kindOf(each, 'Role')}</span> <b>{each.metadata.name}</b></p>
  {#each all.slice(0, SHOWN.rules) as { verbs, resources: names, nonResourceURLs, apiGroups, resourceNames }, at (at)}
    {const groups = $derived(apiGroups?.some(Boolean) ? apiGroups.map((group) => group || '""') : [])}
    <p>
      {[verbs, names ?? nonResourceURLs, groups, resourceNames]
        .flatMap((list) => (list?.length ? shortList(list, SHOWN.values) : []))
        .join(' · ')}
    </p>
  {/each}
  {#if all.length > SHOWN.rules}<p class="soft">{more(all.length - SHOWN.rules)}</p>{/if}
{/snippet}

<div class="flex-wrap picture" data-grant>
  <div class="surface part chain">
    {#if namespace || binding || role}<h3>{texts.scope(namespace)}</h3>{/if}
    <div class="tile {subjects.length > 0 ? 'plain' : 'absent'}">
      {#each subjects.slice(0, SHOWN.subjects) as { kind, name, namespace: home, isMissing }, at (at)}
        <p class="spread">
          <span><span class="soft">{kind}</span> <b>{home && home !== namespace ? `${home}/${name}` : name}</b></span>
          {#if isMissing && hasVerdict}<Outcome isGood={false} text={access.notFound(home ?? '')} />
          {:else if isDangling}<Outcome isGood={false} text={texts.getsNothing} />{/if}
        </p>
      {:else}{texts.noSubject}{/each}
      {#if subjects.length > SHOWN.subjects}<p class="soft">{more(subjects.length - SHOWN.subjects)}</p>{/if}
    </div>
    <p class={['arrow upward soft', { unused: !binding }]}>{texts.grantsTo}</p>
    <div class="tile {binding ? 'plain' : 'absent'}">
      <p>
        {#if binding}<span class="soft">{kindOf(binding, 'RoleBinding')}</span> <b>{binding.metadata.name}</b>{:else}{texts.noBinding}{/if}
      </p>
    </div>
    <p class={['arrow soft', { unused: !binding, stopped: isDangling }]}>
      {isDangling && binding?.roleRef.kind === 'Role' ? texts.looksHere : texts.refersTo}
    </p>
    <div class="tile {role ? 'plain' : 'absent'}">
      {#if role}{@render roleFacts(role)}
      {:else if binding}
        <p>{binding.roleRef.kind} <b>{binding.roleRef.name}</b></p>
        {#if hasVerdict}<Outcome isGood={false} text={access.notFound(binding.roleRef.kind === 'Role' ? namespace : '')} />{/if}
      {:else}{texts.noRole}{/if}
    </div>
    <p class={['arrow soft', { unused: !binding || !role }]}>{binding && role ? texts.allows : texts.wouldAllow}</p>
    <div class="tile {resources.length > 0 ? 'plain' : 'absent'}">
      {#if resources.length > 0}<b>{shortList(resources, SHOWN.values)}</b>{:else}{texts.noResources}{/if}
      {#if pods.length > 0}
        <p class="flex-wrap pods">
          {#each pods.slice(0, SHOWN.pods) as { metadata } (metadata.uid)}<code>{metadata.name}</code>{/each}
          {#if pods.length > SHOWN.pods}{more(pods.length - SHOWN.pods)}{/if}
        </p>
      {/if}
    </div>
  </div>
  {#if namesake}
    <div class="surface part flex-column namesake" data-namesake>
      <h3>{texts.scope(namesake.role.metadata.namespace ?? '')}</h3>
      <div>
        <p class="warning">{texts.sameName}</p>
        <div class="tile faulty">{@render roleFacts(namesake.role)}</div>
        {#if !namesake.isBound}<p class="soft">{texts.unbound}</p>{/if}
      </div>
    </div>
  {/if}
</div>

<style>
  .picture {
    align-items: stretch;
    gap: var(--s2);
  }
  .picture > .part {
    min-width: 0;
    padding: var(--s2) var(--s3) var(--s3);
  }
  .picture .part h3 {
    margin-bottom: var(--s1h);
  }
  .chain {
    flex: 3 1 330px;
  }
  .namesake {
    flex: 2 1 220px;
  }
  .namesake > div {
    display: grid;
    gap: var(--s1h);
    margin-block: auto;
  }
  b {
    font-size: var(--text-compact);
  }
  .warning {
    color: var(--warn);
    font-weight: 600;
  }
  .pods {
    gap: var(--s1);
    margin-top: var(--s1);
  }
  .pods code {
    padding-inline: var(--s1h);
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
  }
</style>

<!-- A role's rules, or a binding's role and subjects. -->
<script lang="ts">
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import type { AnyObject, ShownObject } from '../context.ts';
  import KindLink from './kind-link.svelte';

  const FIELDS = ['apiGroups', 'resources', 'resourceNames', 'nonResourceURLs', 'verbs'] as const;
  interface Granting extends AnyObject {
    readonly rules?: readonly Partial<Record<(typeof FIELDS)[number], readonly string[]>>[] | null;
    readonly roleRef?: { readonly kind: string; readonly name: string };
    readonly subjects?: readonly { readonly kind: string; readonly name: string; readonly namespace?: string }[];
  }

  const { shown }: { shown: ShownObject } = $props();
  const { rules, roleRef, subjects } = $derived<Granting>(shown.object);
  const fields = $derived(FIELDS.filter((field) => rules?.some((rule) => rule[field])));
</script>

{#if roleRef}
  <p><KindLink kind={roleRef.kind} name={roleRef.name} namespace={shown.namespace} /></p>
  <ul>
    {#each subjects ?? [] as { kind, name, namespace }, at (at)}
      <li>
        {#if kind === 'ServiceAccount'}<KindLink {kind} {name} namespace={namespace ?? shown.namespace} />{:else}{kind} {name}{/if}
      </li>
    {/each}
  </ul>
{:else if rules?.length}
  <table style:overflow-wrap="anywhere" style:table-layout="fixed">
    <thead>
      <tr>
        {#each fields as field (field)}<th>{field}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rules as rule, at (at)}
        <tr>
          {#each fields as field (field)}<td>{rule[field]?.map((word) => word || '""').join(', ')}</td>{/each}
        </tr>
      {/each}
    </tbody>
  </table>
{:else}<p class="soft">{objectTexts().none}</p>{/if}

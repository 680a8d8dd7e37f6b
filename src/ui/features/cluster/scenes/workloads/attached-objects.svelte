<!-- Shows a workload's ConfigMaps, Secrets and claims, with each claim's volume. It must be remounted when the workload changes. -->
<script lang="ts">
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import { type KubeObject } from '#diagnoses';
  import { untrack } from 'svelte';
  import { isClaimOf, type Attachment } from './attachments.ts';
  import { getViews } from '../../../../state/context.ts';
  import { WatchedList } from '../../../../state/lab/watched-list.svelte.ts';
  import { followList } from '../../../../state/lab/follow-list.svelte.ts';
  import Outcome from '../parts/outcome.svelte';
  import Icon from '../../../../components/icon.svelte';
  import type { Workload } from './owner-tree.ts';
  import KindIcon from '../../../../components/kind-icon.svelte';

  const SHOWN_MAX = 6;
  type Claim = KubeObject & { spec: { volumeName?: string }; status: { phase: string; capacity?: { storage: string } } };

  const { used, workload }: { used: readonly Attachment[]; workload: Workload } = $props();
  const { lab, layout } = getViews();
  const { namespace } = untrack(() => workload.metadata);
  const texts = $derived(controlPlaneSceneTexts().workloads);
  const listOf = <T extends KubeObject>(plural: string) => new WatchedList<T>(`/api/v1/namespaces/${namespace}/${plural}`, lab);
  const claims = listOf<Claim>('persistentvolumeclaims');
  const lists = { PersistentVolumeClaim: claims, ConfigMap: listOf('configmaps'), Secret: listOf('secrets') };
  for (const list of Object.values(lists)) followList(lab, () => list);
  const kept = $derived(claims.all.filter((claim) => isClaimOf(workload, claim) && !used.some(({ name }) => name === claim.metadata.name)));
  const attachments = $derived([
    ...used,
    ...kept.map(({ metadata }) => ({ kind: 'PersistentVolumeClaim', name: metadata.name, path: texts.kept })),
  ]);
  const claimOf = ({ kind, name }: Attachment): Claim | undefined =>
    kind === 'PersistentVolumeClaim' ? claims.items.get(`${namespace}/${name}`) : undefined;

  function problemOf(attachment: Attachment): string | undefined {
    const list = lists[attachment.kind as keyof typeof lists];
    if (list.state === 'waiting' || attachment.isOptional) return undefined;
    const { phase = 'Bound' } = claimOf(attachment)?.status ?? {};
    return !list.items.has(`${namespace}/${attachment.name}`) ? texts.absent : phase === 'Bound' ? undefined : phase;
  }
  const isOpen = $derived(!layout.isShort || attachments.some(problemOf));
</script>

<details open={isOpen}>
  <summary>{texts.attached}</summary>
  <ul class="plain-list flex-wrap" data-attached>
    {#each attachments.toSorted((a, b) => Number(!problemOf(a)) - Number(!problemOf(b))).slice(0, SHOWN_MAX) as attachment, at (at)}
      {const { kind, name, path } = $derived(attachment)}
      {const [claim, problem] = $derived([claimOf(attachment), problemOf(attachment)])}
      <li class={['tile', { faulty: problem }]}>
        <h3>
          {#if path}<KindIcon kind="volume" />{/if}
          {kind} <code>{name}</code>
        </h3>
        <span class="soft">{path ?? texts.environment}</span>
        {#if claim || problem}
          <Outcome isGood={!problem} text={problem ?? claim!.status.phase} />
          {#if claim?.spec.volumeName}<span>
              <Icon name="ArrowRight" />
              {texts.volume} <code>{claim.spec.volumeName}</code>
              {claim.status.capacity?.storage}
            </span>{/if}
        {/if}
      </li>
    {/each}
    {#if attachments.length > SHOWN_MAX}<li class="tile">{controlPlaneSceneTexts().more(attachments.length - SHOWN_MAX)}</li>{/if}
  </ul>
</details>

<style>
  ul {
    gap: var(--s2);
    margin: 0;
  }
  li {
    flex: 1 1 200px;
  }
  h3 code {
    display: block;
  }
</style>

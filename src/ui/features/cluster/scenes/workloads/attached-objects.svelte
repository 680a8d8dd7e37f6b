<!-- Shows the configuration and the volumes of a workload's pods, and the volume that each claim is bound to. -->
<script lang="ts">
  import type { Attachment } from './attachments.ts';
  import { getViews } from '../../../../state/context.ts';
  import { controlPlaneSceneTexts } from '../../../../i18n/en/control-plane-scenes.ts';
  import { WatchedList } from '../../../../state/lab/watched-list.svelte.ts';
  import { followList } from '../../../../state/lab/follow-list.svelte.ts';
  import { type KubeObject } from '../../../../model/objects.ts';
  import Outcome from '../parts/outcome.svelte';
  import Icon from '../../../../components/icon.svelte';

  const SHOWN_MAX = 6;
  type Claim = KubeObject & { spec: { volumeName?: string }; status: { phase: string; capacity?: { storage: string } } };

  const { attachments, namespace }: { attachments: readonly Attachment[]; namespace: string } = $props();
  const { lab } = getViews();
  const texts = $derived(controlPlaneSceneTexts().workloads);
  const claims = new WatchedList<Claim>('/api/v1/persistentvolumeclaims', lab);
  followList(lab, () => claims);
</script>

<p><Icon name="ArrowUp" /> {texts.attached}</p>
<ul class="plain-list flex-wrap" data-attached>
  {#each attachments.slice(0, SHOWN_MAX) as { kind, name, path }, at (at)}
    <li class="tile">
      <h3>{kind} <code>{name}</code></h3>
      <span class="soft">{path ?? texts.environment}</span>
      {#if kind === 'PersistentVolumeClaim' && claims.state !== 'waiting'}
        {@const claim = claims.items.get(`${namespace}/${name}`)}
        <Outcome isGood={claim?.status.phase === 'Bound'} text={claim?.status.phase ?? texts.noClaim} />
        {#if claim?.spec.volumeName}<span
            ><Icon name="ArrowRight" /> {texts.volume} <code>{claim.spec.volumeName}</code> {claim.status.capacity?.storage}</span
          >{/if}
      {/if}
    </li>
  {/each}
  {#if attachments.length > SHOWN_MAX}<li class="tile">{controlPlaneSceneTexts().more(attachments.length - SHOWN_MAX)}</li>{/if}
</ul>

<style>
  ul {
    gap: var(--s2);
    margin: 0;
  }
  li {
    flex: 1 1 200px;
  }
</style>

<!-- Invites the learner to power off the etcd leader, and reports the failover. With `isBrief`, it's one line above the map. -->
<script lang="ts">
  import { etcdLeader } from '../../../model/cluster-summary.ts';
  import { getViews } from '../../../state/context.ts';
  import { invitationTexts } from '../../../i18n/en/invitation.ts';
  import Lazy from '../../../components/lazy.svelte';
  import { memberMachines } from '../../../model/etcd-reach.ts';
  import PowerOffLeader from './power-off-leader.svelte';

  const ENDING_SHOWN_MS = 20_000;
  const loadReport = () => import('./failover-report.svelte');

  const { isBrief = false }: { isBrief?: boolean } = $props();
  const { lab, router, learning, parameters } = getViews();
  const texts = $derived(invitationTexts());
  const story = $derived(lab.failover.story);
  const leader = $derived(etcdLeader(lab.machines.values()));
  const members = $derived(memberMachines(lab.machines));
  const isUnderWay = $derived(story !== undefined && story.phase !== 'over');
  const isRecent = $derived(story !== undefined && lab.nowMs < story.lostAtMs + story.steps.at(-1)!.afterMs + ENDING_SHOWN_MS);
  const isInPanel = $derived(router.panel === 'selected' && !router.selection);
</script>

{#if !parameters.embed && !parameters.readonly && !learning.session && (isBrief ? (isUnderWay || isRecent) && !isInPanel : story || (lab.phase === 'ready' && leader))}
  <section class="invitation" class:brief={isBrief} aria-label={isBrief ? texts.inBrief : texts.invitation}>
    {#if story}<Lazy load={loadReport} props={{ story, isBrief }} />{/if}
    {#if !isUnderWay && !isBrief && leader}
      <p>
        <b>{story ? texts.onceMore : texts.tryIt}</b>
        {(members.length > 1 ? texts.cutLeader : texts.cutOnly)(leader.machine)}
      </p>
      <PowerOffLeader />
    {/if}
  </section>
{/if}

<style>
  .invitation {
    border-top: 1px solid var(--line);
    padding: var(--s3) 0 var(--s0h);
  }
  .invitation :global(p) {
    margin-bottom: var(--s2);
  }
  .brief {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: var(--s1) var(--s3);
    padding: var(--s1h) var(--s4);
    border: 0;
    border-bottom: 1px solid var(--line);
    background: var(--panel);
    font-size: var(--text-compact);
  }
  .brief :global(p) {
    margin: 0;
    flex: 1 1 160px;
  }
</style>

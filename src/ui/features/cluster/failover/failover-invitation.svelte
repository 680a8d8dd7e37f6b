<!-- The part of the Details panel that invites the learner to power off the etcd leader, and reports the failover. -->
<script lang="ts">
  import { etcdLeader, memberMachines } from '#diagnoses';
  import { invitationTexts } from '#texts/en/invitation.ts';
  import { getViews } from '../../../state/context.ts';
  import Lazy from '../../../components/lazy.svelte';
  import PowerOffLeader from './power-off-leader.svelte';

  const loadReport = () => import('./failover-report.svelte');

  const { lab, learning, parameters } = getViews();
  const texts = $derived(invitationTexts());
  const story = $derived(lab.failover.story);
  const leader = $derived(etcdLeader(lab.machines.values()));
  const members = $derived(memberMachines(lab.machines));
  const isUnderWay = $derived(story !== undefined && story.phase !== 'over');
</script>

{#if !parameters.embed && !parameters.readonly && !learning.session && (story || (lab.phase === 'ready' && leader))}
  <section class={['invitation', { told: story }]} aria-label={texts.invitation}>
    {#if story}<Lazy load={loadReport} props={{ story }} />{/if}
    {#if !isUnderWay && leader}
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
  .told {
    border-top: 0;
    margin-top: calc(-1 * var(--s2));
    padding: 0 0 var(--s3);
  }
  p {
    margin-bottom: var(--s2);
  }
</style>

<!-- One invitation: cut the power of the machine that leads etcd, then watch in words who takes over, then switch it on again. `isBrief`: one line, for where the inspector is not in sight. -->
<script lang="ts">
  import { errorMessage } from '#stdlib';
  import { etcdLeader } from '../../../model/cluster-summary.ts';
  import { getViews } from '../../../state/context.ts';
  import { invitationTexts } from '../../../i18n/en/invitation.ts';
  import Lazy from '../../../components/lazy.svelte';
  import { memberMachines } from '../../../model/etcd-reach.ts';

  const loadReport = () => import('./failover-report.svelte');

  const { isBrief = false }: { isBrief?: boolean } = $props();
  const { lab, router, learning, parameters } = getViews();
  const texts = $derived(invitationTexts());
  const story = $derived(lab.failover.story);
  const leader = $derived(etcdLeader(lab.machines.values()));
  const members = $derived(memberMachines(lab.machines));
  const isUnderWay = $derived(story !== undefined && story.phase !== 'over');
  let isBusy = $state(false);

  async function act(what: string, action: () => Promise<void> | undefined): Promise<void> {
    isBusy = true;
    try {
      await lab.undo.run(what, action);
    } catch (error) {
      lab.notify(`${what}: ${errorMessage(error)}`, 'bad');
    } finally {
      isBusy = false;
    }
  }

  async function killLeader(machine: string): Promise<void> {
    const hasPeers = members.length > 1;
    const afterMs = lab.clock.exactMs;
    await lab.lab?.machines.powerOff(machine);
    if (hasPeers && router.reaches('map')) router.openReplay({ of: 'election', afterMs });
  }
</script>

{#snippet kill(machine: string)}
  <button type="button" class="verb destructive" disabled={isBusy} onclick={() => act(texts.kill, () => killLeader(machine))}
    >{texts.kill}<span class="visually-hidden">{texts.killMeans(machine)}</span></button
  >
{/snippet}

{#if !parameters.embed && !parameters.readonly && !learning.session && (story || (lab.phase === 'ready' && leader))}
  <section
    class="invitation"
    class:brief={isBrief}
    class:told={isBrief && isUnderWay && (router.selection !== undefined || router.panel !== 'selected')}
    aria-label={isBrief ? texts.inBrief : texts.invitation}
  >
    {#if story}<Lazy load={loadReport} props={{ story, isBrief, act, isBusy }} />{/if}
    {#if !isUnderWay && leader}
      <p>
        <b>{story ? texts.onceMore : texts.tryIt}</b>
        {(members.length > 1 ? texts.cutLeader : texts.cutOnly)(leader.machine)}
      </p>
      {@render kill(leader.machine)}
    {/if}
  </section>
{/if}

<style>
  .invitation {
    border-top: 1px solid var(--line);
    padding: 12px 0 2px;
  }
  .invitation :global(p) {
    margin-bottom: 8px;
  }
  .brief {
    display: none;
    align-items: center;
    flex-wrap: wrap;
    gap: 4px 12px;
    padding: 6px 16px;
    border: 0;
    border-bottom: 1px solid var(--line);
    background: var(--panel);
    font-size: 13px;
  }
  .brief :global(p) {
    margin: 0;
    flex: 1 1 160px;
  }
  /* Where the inspector is a sheet, or explains something else, the map says it itself. */
  .told {
    display: flex;
  }
  @container page (max-width: 1099.98px) {
    :global(.page:not(.panel-open)) .brief {
      display: flex;
    }
  }
</style>

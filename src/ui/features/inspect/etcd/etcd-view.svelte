<!--
  The etcd view: the members and their Raft logs, keys, clients, watchers, leases and maintenance.
  Start with its two data sources: etcdctl.ts for keys, and member-inspector.svelte.ts for the members' internal state.
-->
<script lang="ts">
  import './etcd-view.css';
  import { etcdTexts } from '#texts/en/etcd.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { memberMachines } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import LookOnly from '../dashboard/read-only-note.svelte';
  import Starting from '../dashboard/states/starting.svelte';
  import StateBox from '../dashboard/states/state-box.svelte';
  import { componentSentence } from '../../../model/explanations.ts';
  import KeySpace from './key-space.svelte';
  import Leases from './leases.svelte';
  import Maintenance from './maintenance.svelte';
  import { MemberInspector } from './member-inspector.svelte.ts';
  import Members from './members.svelte';
  import { bestFirst } from './log-comparison.ts';
  import Watchers from './watchers.svelte';
  import ClientList from './client-list.svelte';
  import KindIcon from '../../../components/kind-icon.svelte';

  const { lab, learning, parameters } = getViews();
  const insides = new MemberInspector();
  const best = $derived(bestFirst(insides.members)[0]);
  const second = $derived(Math.floor(lab.nowMs / 1_000));
  /** Whether to show the keys first. A step may be about a key, and with only one member, there are no Raft logs to compare. */
  const areKeysFirst = $derived(learning.stepKey !== undefined || memberMachines(lab.machines).length === 1);

  // Refresh whenever a machine reports its state, even while paused. Also refresh every simulated second, because leases count down.
  $effect(() => {
    const names = memberMachines(lab.machineList.reports).flatMap(({ name, state }) =>
      state === 'running' || state === 'frozen' ? name : [],
    );
    if (lab.lab && !lab.isRestoring && second >= 0) void insides.refresh(lab.lab, names);
  });
</script>

<section class="etcd-view fill" aria-label="etcd" data-pane>
  <h2><KindIcon kind="etcd" /> etcd</h2>
  <p class="lead">{componentSentence('etcd')}</p>
  {#if parameters.readonly}<LookOnly />{/if}
  {#if lab.isStarting}<Starting />{/if}
  {#if insides.failure}<p class="bad">{etcdTexts().members.notAsked(reasonOf(insides.failure))}</p>{/if}
  {#if !lab.isStarting && memberMachines(lab.machines).length === 0}
    <StateBox title={etcdTexts().none.title}><p>{etcdTexts().none.advice}</p></StateBox>
  {:else}
    {#if lab.lab && !lab.isStarting && areKeysFirst}<div class={['first', { alone: learning.stepKey }]}><KeySpace /></div>{/if}
    {#if lab.lab && (best || !lab.isStarting)}<Members insides={insides.members} indexes={insides.indexes} />{/if}
    {#if lab.lab && !lab.isStarting}
      <div class="parts">
        {#if !areKeysFirst}<div class="wide"><KeySpace /></div>{/if}
        {#if best}
          <ClientList insides={insides.members} />
          <div class="pair"><Watchers insides={insides.members} /><Leases member={best} /></div>
          <div class="pair"><Maintenance member={best} /></div>
        {/if}
      </div>
    {/if}
  {/if}
</section>

<style>
  h2 {
    --kind-icon: 26px;
    font-size: var(--text-title);
  }
  .lead {
    font-size: var(--text-read);
  }
  .parts,
  .pair {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--s5) 32px;
  }
  .parts {
    margin-top: var(--s4);
  }
  .first {
    margin-block: var(--s3) var(--s4);
  }
  /* If a step is about a key, the members start below the fold. */
  .alone {
    min-height: calc(100% - 56px);
  }
  .wide {
    grid-column: 1 / -1;
  }
  @container etcd (min-width: 900px) {
    .parts {
      grid-template-columns: repeat(3, minmax(0, 1fr));
    }
  }
</style>

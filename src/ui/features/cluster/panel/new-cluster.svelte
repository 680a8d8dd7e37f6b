<!-- A form for another cluster in place of this one. It asks once more before it deletes anything. -->
<script lang="ts">
  import { DEFAULT_SPEC, type ClusterSpec } from '#lab';
  import { errorMessage } from '#stdlib';
  import Confirm from '../../../components/confirm.svelte';
  import { getViews } from '../../../state/context.ts';
  import { specAddress } from '../../../state/parameters.ts';
  import { evenNotice, machineCosts } from '../../../model/topology.ts';
  import { panelTexts } from '../../../i18n/en/panel.ts';
  import { undoTexts } from '../../../i18n/en/undo.ts';

  const { present }: { present: ClusterSpec } = $props();
  const { lab, router, addressBar } = getViews();
  const words = $derived(panelTexts().newCluster);
  // svelte-ignore state_referenced_locally (the form begins with the present cluster, and is made anew for another)
  const wanted = $state({
    topology: present.topology,
    controlPlanes: present.controlPlanes,
    etcdMembers: present.etcdMembers,
    workers: present.workers,
    proxyMode: present.proxyMode,
    cloudProvider: present.cloudProvider,
  });
  // svelte-ignore state_referenced_locally (as above)
  /** A seed makes the cluster boot from cold, so there is none unless the learner chose one. */
  let seed = $state(present.seed === DEFAULT_SPEC.seed ? null : present.seed);
  const even = $derived(evenNotice(wanted));
  let isConfirming = $state(false);
  let isUnderWay = $state(false);
  let problem = $state('');

  function confirm(event: SubmitEvent): void {
    event.preventDefault();
    isConfirming = !isUnderWay;
  }

  async function answer(isConfirmed: boolean): Promise<void> {
    isConfirming = false;
    if (!isConfirmed) return;
    isUnderWay = true;
    problem = '';
    const shape = { ...wanted, ...(seed === null ? {} : { seed }) };
    try {
      await lab.undo.run(
        () => undoTexts().newCluster,
        () => {
          addressBar.replaceQuery(specAddress(location.search, { seed: undefined, ...shape }));
          router.deselect();
          return lab.lab?.reset(shape);
        },
      );
    } catch (error) {
      // What keeps a begun cluster from being ready is told at the top; here, what kept it from beginning.
      problem = errorMessage(error);
    } finally {
      isUnderWay = false;
    }
  }
</script>

<form onsubmit={confirm}>
  <label
    >{words.topology}
    <select class="verb" bind:value={wanted.topology}
      ><option value="stacked">{words.stacked}</option><option value="external">{words.external}</option></select
    ></label
  >
  <label>{words.planes} <input class="verb" type="number" min="1" max="5" required bind:value={wanted.controlPlanes} /></label>
  {#if wanted.topology === 'external'}
    <label>{words.members} <input class="verb" type="number" min="1" max="5" required bind:value={wanted.etcdMembers} /></label>
  {/if}
  <label>{words.workers} <input class="verb" type="number" min="0" max="57" required bind:value={wanted.workers} /></label>
  <label
    >{words.proxyMode}
    <select class="verb" required bind:value={wanted.proxyMode}
      >{#each ['iptables', 'ipvs', 'nftables'] as mode (mode)}<option value={mode}>{mode}</option>{/each}</select
    ></label
  >
  <label
    >{words.cloud}
    <select class="verb" required bind:value={wanted.cloudProvider}
      ><option value="none">{words.noCloud}</option><option value="lab">{words.labCloud}</option></select
    ></label
  >
  <label>{words.seed} <input class="verb" type="number" step="1" placeholder={words.noSeed} bind:value={seed} /></label>
  <p class="soft">{words.machines(machineCosts(wanted).all, machineCosts(wanted).parts)}</p>
  {#if even}<p class="even" role="status">{even}</p>{/if}
  <button type="submit" class="verb" aria-disabled={isUnderWay}>{words.begin}</button>
  {#if isConfirming}<Confirm question={words.deletes} action={words.confirm} onAnswer={answer} />{/if}
  <p role="alert" class:problem={problem !== ''}>{problem}</p>
</form>

<style>
  label {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 10px;
    padding: 2px 0;
    font-size: 13px;
  }
  .verb {
    background: var(--panel);
  }
  input {
    width: 92px;
  }
  .soft {
    color: var(--ink-soft);
    font-size: 12.5px;
    margin: 6px 0;
  }
  .even,
  .problem {
    border-left: 3px solid var(--warn);
    padding-left: 8px;
    margin: 6px 0;
    font-size: 13px;
  }
</style>

<!-- A form that replaces the current cluster with a new one, after a confirmation. -->
<script lang="ts">
  import { completeSpec, DEFAULT_SPEC, NO_CLUSTER, whySpecInvalid, withCourseVersion, type ClusterSpec } from '#spec';
  import { MINORS } from '#releases';
  import Confirm from '../../../components/confirm.svelte';
  import { getViews } from '../../../state/context.ts';
  import { pageCourse } from '../../../state/page-course.ts';
  import { specAddress } from '../../../state/parameters.ts';
  import { evenMembersNotice, machineCosts } from '../../../model/topology.ts';
  import { panelTexts } from '../../../i18n/en/panel.ts';
  import { undoTexts } from '../../../i18n/en/undo.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';
  import { Task } from '../../../components/task.svelte.ts';

  const { present }: { present: ClusterSpec } = $props();
  const { lab, router, addressBar, learning } = getViews();
  const words = $derived(panelTexts().newCluster);
  const course = learning.session ? undefined : pageCourse();
  /** The course's current cluster spec, which may have changed since the running cluster was stored. */
  const ofCourse = course && completeSpec(withCourseVersion(course.cluster, course));
  // svelte-ignore state_referenced_locally (the form begins with the present cluster, and is made anew for another)
  const { seed: firstSeed, ...first } = ofCourse ?? present;
  const wanted = $state({
    kubernetesVersion: first.kubernetesVersion,
    topology: first.topology,
    controlPlanes: first.controlPlanes,
    etcdMembers: first.etcdMembers,
    workers: first.workers,
    proxyMode: first.proxyMode,
    cloudProvider: first.cloudProvider,
  });
  /** The random seed field. It's empty for the default seed, because a custom seed makes the cluster boot from scratch. */
  let seed = $state(firstSeed === DEFAULT_SPEC.seed ? null : firstSeed);
  let hostNames = $state(first.hosts?.join(', ') ?? '');
  const hosts = $derived(hostNames.split(/[\s,]+/).filter((name) => name !== ''));
  const isBlank = $derived(wanted.controlPlanes === 0);
  const even = $derived(isBlank ? undefined : evenMembersNotice(wanted));
  const costs = $derived(machineCosts({ ...wanted, hosts }));
  let isConfirming = $state(false);
  /**
   * The task that creates the cluster. It shows only a failure to start: if the cluster starts but doesn't become ready, the top of the
   * page says why.
   */
  const task = new Task();

  function confirm(event: SubmitEvent): void {
    event.preventDefault();
    isConfirming = !task.isBusy;
  }

  async function answer(isConfirmed: boolean): Promise<void> {
    isConfirming = false;
    if (!isConfirmed) return;
    const { topology, workers, proxyMode, cloudProvider } = NO_CLUSTER;
    const shape = {
      ...wanted,
      ...(isBlank && { topology, workers, proxyMode, cloudProvider }),
      ...((hosts.length > 0 || present.hosts || first.hosts) && { hosts }),
      ...(seed === null ? {} : { seed }),
    };
    const [problem] = whySpecInvalid(completeSpec(shape));
    // Report an invalid spec before anything changes, so that the URL stays the same and the form stays open.
    if (problem) return void (await task.run(() => Promise.reject(new Error(problem))));
    const keepsRemoved = first.keepsRemoved === true && first.kubernetesVersion === shape.kubernetesVersion;
    await task.run(() =>
      lab.undo.run(
        () => undoTexts().newCluster,
        () => {
          // Put the new spec in the URL, except in a course, whose cluster opens from a URL without any spec parameters.
          if (!ofCourse)
            addressBar.replaceQuery(specAddress(location.search, { seed: undefined, ...(isBlank && { addons: undefined }), ...shape }));
          router.deselect();
          return lab.lab?.reset(ofCourse ? { ...first, ...(isBlank && NO_CLUSTER), ...shape, keepsRemoved } : shape);
        },
      ),
    );
  }
</script>

<form onsubmit={confirm}>
  <label
    >{words.version}
    <select class="control" required bind:value={wanted.kubernetesVersion}
      >{#each MINORS as minor (minor)}<option value={minor}>{minor}</option>{/each}</select
    ></label
  >
  <label
    >{words.topology}
    <select class="control" disabled={isBlank} bind:value={wanted.topology}
      ><option value="stacked">{words.stacked}</option><option value="external">{words.external}</option></select
    ></label
  >
  <label>{words.planes} <input class="control" type="number" min="0" max="5" required bind:value={wanted.controlPlanes} /></label>
  {#if !isBlank}
    {#if wanted.topology === 'external'}
      <label>{words.members} <input class="control" type="number" min="1" max="5" required bind:value={wanted.etcdMembers} /></label>
    {/if}
    <label>{words.workers} <input class="control" type="number" min="0" max="57" required bind:value={wanted.workers} /></label>
    <label
      >{words.proxyMode}
      <select class="control" required bind:value={wanted.proxyMode}
        >{#each ['iptables', 'ipvs', 'nftables'] as mode (mode)}<option value={mode}>{mode === 'ipvs' ? words.ipvs : mode}</option
          >{/each}</select
      ></label
    >
    <label
      >{words.cloud}
      <select class="control" required bind:value={wanted.cloudProvider}
        ><option value="none">{words.noCloud}</option><option value="lab">{words.labCloud}</option></select
      ></label
    >
  {/if}
  <label
    >{words.hosts}
    <input
      class="control names"
      placeholder={words.hostsExample}
      autocapitalize="off"
      spellcheck="false"
      required={isBlank}
      bind:value={hostNames}
    /></label
  >
  <label>{words.seed} <input class="control" type="number" step="1" placeholder={words.noSeed} bind:value={seed} /></label>
  <p class="fine-print">{isBlank ? words.onlyHosts : words.machines(costs.all, costs.parts)}</p>
  {#if even}<Notice class="compact-text" role="status">{even}</Notice>{/if}
  <Button type="submit" aria-disabled={task.isBusy}>{words.begin}</Button>
  {#if isConfirming}<Confirm question={words.deletes} action={words.confirm} onAnswer={answer} />{/if}
  {#if task.error}<Notice tone="error">{task.errorText}</Notice>{/if}
</form>

<style>
  label {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s2h);
    padding: var(--s0h) 0;
    font-size: var(--text-compact);
  }
  input {
    width: 92px;
  }
  .names {
    width: 55%;
  }
  .fine-print {
    margin: var(--s1h) 0;
  }
</style>

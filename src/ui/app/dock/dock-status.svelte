<!-- The cluster's status in the dock's bar. If kubectl can't work on the workstation, it says so instead, and offers a repair. -->
<script lang="ts">
  import { kubectlFault, type KubectlFault } from '#runner';
  import { ignoreFailure } from '#stdlib';
  import { dockTexts } from '#texts/en/dock.ts';
  import Button from '../../components/button.svelte';
  import { getViews } from '../../state/context.ts';
  import { runRepair } from '../../state/lab/run-repair.ts';
  import StatusLine from '../shell/status-line.svelte';
  import { dock } from './dock.svelte.ts';

  /** The most faults that one click repairs: the program, the stopped cluster and the kubeconfig. */
  const REPAIRS_MAX = 3;

  const { lab, learning, terminals, parameters } = getViews();
  const texts = $derived(dockTexts().kubectl);
  const controlPlanes = $derived([...lab.machines.values()].filter(({ roles }) => roles.includes('control-plane')));
  const isStopped = $derived(controlPlanes.length > 0 && controlPlanes.every(({ state }) => state === 'off'));
  // A stored cluster that is stopped, or has lost its kubeconfig, fails to resume.
  const isChecked = $derived(
    ['ready', 'failed'].includes(lab.phase) && !lab.isRestoring && Boolean(lab.spec?.controlPlanes) && !parameters.readonly,
  );
  let fault = $state.raw<KubectlFault>();
  let isRepairing = $state(false);

  async function check(): Promise<void> {
    const version = `v${lab.spec?.kubernetesVersion}.0`;
    fault = lab.lab && (await kubectlFault(lab.lab.files, version, isStopped));
  }

  // Check at each prompt, because it's a command that breaks kubectl, and when the cluster stops or starts.
  $effect(() => {
    if (!isChecked || learning.holdsDiagnoses) fault = undefined;
    else if (terminals.front?.tracker?.status !== 'running') void ignoreFailure(check(), 'the next prompt checks again');
  });

  $effect(() => {
    dock.offersRepair = isRepairing || fault !== undefined;
  });

  async function repairAll(): Promise<void> {
    for (let count = 0; fault && lab.lab && count < REPAIRS_MAX; count++) {
      const { repair: line } = fault;
      const { exitCode, stderr } = await lab.lab.run(line, { session: 'repair' });
      if (exitCode !== 0) throw new Error(texts.failed(line, stderr.trim()));
      await check();
    }
  }

  async function repair(): Promise<void> {
    isRepairing = true;
    await runRepair(lab, () => texts.step, repairAll);
    isRepairing = false;
  }
</script>

{#if isRepairing}
  <p class="truncated fill" role="status"><b>{texts.repairing}</b></p>
{:else if fault}
  <p class="truncated fill" role="alert"><b>{texts.faults[fault.kind]}</b></p>
  <Button variant="primary" title={fault.repair} onclick={repair}>{fault.kind === 'stopped' ? texts.start : texts.repair}</Button>
{:else}
  <StatusLine />
{/if}

<style>
  [role='alert'] {
    color: var(--bad);
  }
</style>

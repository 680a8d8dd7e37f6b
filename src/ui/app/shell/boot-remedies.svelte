<!-- Offers a fix for a cluster that doesn't become ready: powering on its control plane, renewing its certificates, or deleting it. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import Confirm from '../../components/confirm.svelte';
  import { getViews } from '../../state/context.ts';
  import { runRepair } from '../../state/lab/run-repair.ts';
  import Button from '../../components/button.svelte';

  const { lab, router } = getViews();
  const texts = $derived(frameTexts().notices);
  let isConfirming = $state(false);
  let isResetting = $state(false);

  /** The API doesn't depend on worker nodes. */
  const off = $derived([...lab.machines.values()].filter(({ power, roles }) => power === 'off' && roles.some((role) => role !== 'worker')));
  const powerOnLabel = $derived(off.length === 1 ? texts.powerOn(off[0]!.name) : texts.powerOnSeveral(off.length));

  function powerOn(): void {
    const names = off.map(({ name }) => name);
    void runRepair(lab, powerOnLabel, async () => {
      for (const name of names) await lab.lab?.machines.powerOn(name);
    });
  }

  async function answer(isConfirmed: boolean): Promise<void> {
    isConfirming = false;
    if (!isConfirmed) return;
    isResetting = true;
    try {
      // Load it only now, because this component is part of the first paint.
      const { runDestructive } = await import('../../state/undo/destructive.ts');
      if (await runDestructive(lab.undo, texts.deleteIt, () => lab.lab?.reset())) router.deselect();
    } catch (error) {
      lab.notify(() => frameTexts().notices.notStarted(reasonOf(error)), 'bad');
    } finally {
      isResetting = false;
    }
  }
</script>

{#if lab.boot.isRecoverable && off.length > 0}
  <Button onclick={powerOn}>{powerOnLabel}</Button>
{:else if lab.faults.some(({ kind }) => kind === 'certificates')}
  <Button onclick={() => runRepair(lab, texts.renew, () => lab.lab?.machines.renewCertificates())}>{texts.renew}</Button>
{:else}
  <Button aria-disabled={isResetting} onclick={() => (isConfirming = !isResetting)}>{texts.startAnew}</Button>
  {#if isConfirming}<Confirm question={texts.allDeleted} action={texts.deleteIt} onAnswer={answer} />{/if}
{/if}

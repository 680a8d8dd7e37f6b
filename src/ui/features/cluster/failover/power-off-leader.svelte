<!-- A button that powers off the etcd leader's machine. The failover report then offers a replay of the election. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { invitationTexts } from '../../../i18n/en/invitation.ts';
  import { reasonOf } from '../../../i18n/reason-of.ts';
  import { etcdLeader } from '../../../model/cluster-summary.ts';
  import Button from '../../../components/button.svelte';

  const { isLarge = false }: { isLarge?: boolean } = $props();
  const { lab, router, layout } = getViews();
  const leader = $derived(lab.phase === 'ready' ? etcdLeader(lab.machines.values())?.machine : undefined);
  let isBusy = $state(false);

  async function powerOff(machine: string): Promise<void> {
    isBusy = true;
    try {
      await lab.undo.run(
        () => invitationTexts().kill,
        () => lab.lab?.machines.powerOff(machine),
      );
      // Open the Details panel, which has the full report. A narrow page shows the latest step above the map instead.
      if (layout.hasRoomForPanel) router.open('selected');
    } catch (error) {
      lab.notify(() => `${invitationTexts().kill}: ${reasonOf(error)}`, 'bad');
    }
    isBusy = false;
  }
</script>

<Button {isLarge} disabled={isBusy || !leader} onclick={() => powerOff(leader!)}>{invitationTexts().kill}</Button>

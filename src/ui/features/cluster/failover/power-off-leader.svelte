<!-- A button that powers off the etcd leader's machine, and then plays the election on the map. If there can't be one, it tells the story. -->
<script lang="ts">
  import { invitationTexts } from '#texts/en/invitation.ts';
  import { etcdLeader, etcdReach } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import Button from '../../../components/button.svelte';
  import { setPower } from '../map/power.ts';
  import { showFailover } from './show-failover.ts';

  const views = getViews();
  const { lab, router } = views;
  const leader = $derived(lab.phase === 'ready' ? etcdLeader(lab.machines.values()) : undefined);
  let isBusy = $state(false);
  const isPossible = $derived(!isBusy && (lab.failover.story?.phase ?? 'over') === 'over');

  async function powerOff(): Promise<void> {
    if (!isPossible || !leader) return;
    const { machine, term } = leader;
    const { together, quorum } = etcdReach(lab.machines, lab.faults);
    isBusy = true;
    const isOff = await setPower(lab, machine, false, () => invitationTexts().kill);
    isBusy = false;
    if (!isOff) return;
    if (together > quorum && router.reaches('map')) router.openReplay({ of: 'election-steps', afterTerm: term });
    else showFailover(views);
  }
</script>

<!-- Use `aria-disabled` and not `disabled`, so that the button keeps the focus during the failover. -->
<Button aria-disabled={!isPossible || !leader} onclick={powerOff}>{invitationTexts().kill}</Button>

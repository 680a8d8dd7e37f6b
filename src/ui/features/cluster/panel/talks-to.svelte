<!-- Lists the components that a component connects to, and why. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { shortName } from '#diagnoses';
  import { panelTexts } from '#texts/en/panel.ts';
  import { getViews } from '../../../state/context.ts';
  import { partnersOf, type ConnectionPeer } from '../../../model/explanations.ts';
  import Button from '../../../components/button.svelte';
  import RuledList from './ruled-list.svelte';

  const { machine, name }: { machine: MachineInfo; name: string } = $props();
  const { lab, router } = getViews();
  const others = $derived(partnersOf(name, machine.name, [...lab.machines.values()], lab.spec?.topology ?? 'stacked'));
  const isBalancer = ({ component }: ConnectionPeer): boolean => component === 'load-balancer';

  function open(other: ConnectionPeer): void {
    if (isBalancer(other)) router.select({ kind: 'machine', machine: other.machine });
    else router.select({ kind: 'component', machine: other.machine, component: other.component });
  }
</script>

{#if others.length > 0}
  <RuledList title={panelTexts().talks.title}>
    {#each others as other (`${other.machine}/${other.component}`)}
      <li>
        <Button variant="link" onclick={() => open(other)}>
          {isBalancer(other) ? panelTexts().talks.balancer : shortName(other.component)}
        </Button>
        <span class="soft">
          {isBalancer(other) ? '' : other.machine === machine.name ? panelTexts().talks.sameMachine : panelTexts().talks.on(other.machine)}
        </span>
        <span class="about soft">{other.about}</span>
      </li>
    {/each}
  </RuledList>
{/if}

<style>
  li {
    gap: 5px;
  }
  .about {
    margin-left: auto;
    text-align: right;
  }
  li :global(.link) {
    flex: none;
  }
</style>

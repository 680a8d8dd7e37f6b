<!-- Whom a component talks to, and what about. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { getViews } from '../../../state/context.ts';
  import { partnersOf, type TalkedTo } from '../../../model/explanations.ts';
  import { shortName } from '../../../model/state-styles.ts';
  import { panelTexts } from '../../../i18n/en/panel.ts';
  import Button from '../../../components/button.svelte';

  const { machine, name }: { machine: MachineInfo; name: string } = $props();
  const { lab, router } = getViews();
  const others = $derived(partnersOf(name, machine.name, [...lab.machines.values()], lab.spec?.topology ?? 'stacked'));
  const isBalancer = ({ component }: TalkedTo): boolean => component === 'load-balancer';

  function open(other: TalkedTo): void {
    if (isBalancer(other)) router.select({ kind: 'machine', machine: other.machine });
    else router.select({ kind: 'component', machine: other.machine, component: other.component });
  }
</script>

{#if others.length > 0}
  <h3>{panelTexts().talks.title}</h3>
  <ul class="plain-list">
    {#each others as other (`${other.machine}/${other.component}`)}
      <li class="compact-text">
        <Button variant="link" onclick={() => open(other)}
          >{isBalancer(other) ? panelTexts().talks.balancer : shortName(other.component)}</Button
        >
        <span
          >{isBalancer(other)
            ? ''
            : other.machine === machine.name
              ? panelTexts().talks.sameMachine
              : panelTexts().talks.on(other.machine)}</span
        >
        <span class="about">{other.about}</span>
      </li>
    {/each}
  </ul>
{/if}

<style>
  h3 {
    margin-bottom: var(--s1);
  }
  ul {
    margin: 0 0 var(--s3h);
  }
  li {
    display: flex;
    gap: 5px;
    padding: 3px 0;
    border-top: 1px solid var(--line-soft);
  }
  span {
    color: var(--ink-soft);
  }
  .about {
    margin-left: auto;
    text-align: right;
  }
  li :global(.link) {
    flex: none;
  }
</style>

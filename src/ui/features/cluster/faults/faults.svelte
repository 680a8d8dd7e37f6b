<!--
  The Faults panel. It lists active faults with buttons to heal them, and lets the user partition the network or inject other faults.
  verb.ts turns the lab's faults into actions.
-->
<script lang="ts">
  import { unhealthyParts, unhealthyText, type UnhealthyPart } from '#diagnoses';
  import { isolateMachines } from '#lab/faults';
  import { panelTexts } from '#texts/en/panel.ts';
  import { getViews } from '../../../state/context.ts';
  import { healAll, healFault } from './fault-actions.ts';
  import { faultText, groupFaults } from '../../../model/fault-groups.ts';
  import RestartButton from './restart-button.svelte';
  import FaultMenu from './fault-menu.svelte';
  import { faultVerbs, type Verb } from './verb.ts';
  import Verbs from './verbs.svelte';

  const { lab, parameters } = getViews();
  const words = $derived(panelTexts().faults);
  const names = $derived([...lab.machines.keys()]);
  const injected = $derived(groupFaults(names, lab.faults));
  const ill = $derived(unhealthyParts(lab.machines.values(), lab.pods.all));
  /** Returns the currently available remedies for a failed machine or component. */
  const remediesFor = ({ machine, component }: UnhealthyPart): Verb[] =>
    faultVerbs(component ? 'component' : 'machine', { lab: lab.lab, machine, machines: names, faults: lab.faults }, component?.name).filter(
      ({ fault, isPossible }) => fault === undefined && isPossible,
    );
  let chosen = $state<string[]>([]);
  const apart = $derived(names.filter((name) => chosen.includes(name)));

  function choose(name: string, isChosen: boolean): void {
    chosen = isChosen ? [...chosen, name] : chosen.filter((other) => other !== name);
  }
</script>

<h2>{words.title}</h2>
<p class="fine-print">{words.about}</p>
{#if injected.length === 0 && ill.length === 0}<p>{words.none}</p>{/if}
<ul class="plain-list compact-text breakable">
  {#each injected as fault (fault.key)}
    <li>
      {faultText(fault)}
      <Verbs
        label={words.one(faultText(fault))}
        verbs={[
          {
            title: words.heal,
            does: words.heals(faultText(fault)),
            label: `${words.heal}: ${faultText(fault)}`,
            isPossible: true,
            act: () => lab.lab && healFault(lab.lab, fault),
          },
        ]}
      />
    </li>
  {/each}
  {#each ill as part (unhealthyText(part))}
    <li>
      {unhealthyText(part)}
      <RestartButton machine={part.machine.name} />
      <Verbs label={words.one(unhealthyText(part))} verbs={remediesFor(part)} />
    </li>
  {/each}
</ul>
<Verbs
  label={words.all}
  verbs={[
    {
      title: words.healAll,
      does: words.healsAll,
      label: words.healAll,
      isPossible: lab.faults.some(({ kind }) => kind === 'link' || kind === 'disk'),
      act: () => lab.lab && healAll(lab.lab, lab.faults),
    },
  ]}
/>
{#if !parameters.readonly}
  <h3>{words.partition}</h3>
  <fieldset class="flex-wrap compact-text">
    <legend class="fine-print">{words.together}</legend>
    {#each names as name (name)}
      <label>
        <input type="checkbox" value={name} bind:checked={() => chosen.includes(name), (isChosen) => choose(name, isChosen)} />
        {name}
      </label>
    {/each}
  </fieldset>
  <Verbs
    label={words.partition}
    verbs={[
      {
        title: words.cut,
        does: words.cuts,
        label: `${words.partition}: ${apart.join(', ')}`,
        isPossible: apart.length > 0 && apart.length < names.length,
        act: () => lab.lab && isolateMachines(lab.lab, apart),
      },
    ]}
  />
  <h3>{words.another}</h3>
  <FaultMenu />
{/if}

<style>
  .fine-print {
    margin-bottom: var(--s2h);
  }
  ul {
    margin: var(--s2) 0;
  }
  h3 {
    border-top: 1px solid var(--line);
    padding-top: var(--s2h);
    margin-bottom: var(--s1h);
  }
  fieldset {
    gap: var(--s0h) var(--s3h);
    margin: 0 0 var(--s2);
    padding: 0;
    border: 0;
  }
  label {
    display: inline-flex;
    align-items: center;
    gap: var(--s1h);
    min-height: 26px;
  }
  input {
    accent-color: var(--accent);
  }
</style>

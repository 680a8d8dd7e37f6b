<!-- A machine's Details panel: its purpose, components, links, faults and Node status. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { isNodeReady, taintText } from '#rules';
  import { panelTexts } from '#texts/en/panel.ts';
  import { componentLabel, drawnComponents, isHost, stateStyle } from '#diagnoses';
  import { statusTexts } from '#texts/en/status.ts';
  import { getViews } from '../../../state/context.ts';
  import RestartButton from '../faults/restart-button.svelte';
  import { machineSentence } from '../../../model/explanations.ts';
  import { ageText, clockText } from '../../../model/lab-clock.ts';
  import { nodeLease } from '../../../model/leases.ts';
  import { leaseSentence } from '../../../model/reasons.ts';
  import { describeMachineLoss } from '../../../model/without.ts';
  import LessonAbout from './lesson-about.svelte';
  import SceneButton from '../scenes/scene-button.svelte';
  import BreakIt from '../faults/break-it.svelte';
  import Facts from '../../../components/facts.svelte';
  import LinksOf from './links-of.svelte';
  import StateCharts from '../state-chart/state-charts.svelte';
  import DetailsLayout from '../../../components/details-layout.svelte';
  import { faultVerbs } from '../faults/verb.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import WhyLine from '../why/why-line.svelte';
  import RuledList from './ruled-list.svelte';
  import { isTemporary } from '../../../state/place.ts';
  import { hidesCause } from '../../../state/neutral.ts';
  import HostChecklist from './host-checklist.svelte';
  import { kindOf } from '../../../components/component-kinds.ts';

  const { machine }: { machine: MachineInfo } = $props();
  const views = getViews();
  const { lab, router } = views;
  const words = $derived(panelTexts());
  const look = $derived(stateStyle(machine.state));
  const isOn = $derived(machine.power === 'on');
  const node = $derived(lab.nodes.items.get(machine.name));
  const since = $derived(lab.machineList.since.get(machine.name));
  const lease = $derived(nodeLease(lab.leases.items, machine.name, lab.nowMs));
  const facts = $derived([
    [words.facts.state, look.label],
    [words.facts.since, since === undefined ? undefined : `${clockText(since)} (${ageText(lab.nowMs - since)})`],
    [words.facts.roles, machine.roles.join(', ')],
    [words.facts.address, machine.address],
    [words.facts.zone, machine.zone],
    [words.facts.node, node ? (isNodeReady(node) ? 'Ready' : 'NotReady') : undefined],
    [words.facts.nodeLease, lease && leaseSentence(lease)],
    ['Kubelet', node?.status?.nodeInfo?.kubeletVersion],
    [words.facts.taints, node?.spec?.taints?.map(taintText).join(', ')],
    [words.facts.pods, lab.pods.all.filter(({ spec }) => spec.nodeName === machine.name).length || undefined],
  ] as const);
  const seen = $derived({ lab: lab.lab, machine, machines: [...lab.machines.keys()], faults: lab.faults });
  const hasChecklist = $derived(isHost(machine) && machine.state === 'running' && !lab.isPast && !hidesCause(views.learning));
  const kept = $derived(isTemporary(views) ? words.machine.keptInTab : words.machine.kept);
</script>

<DetailsLayout
  name={machine.name}
  kind={kindOf(machine.name) ?? 'node'}
  sentence={machineSentence(machine)}
  why={machine.state === 'stuck' ? statusTexts().stuck.why : ''}
>
  {#snippet problem()}<WhyLine subject={{ kind: 'Node', name: machine.name }} hasAdvice />
    {#if hasChecklist}<HostChecklist {machine} />{/if}{/snippet}
  {#if machine.state === 'stuck'}<p class="restart"><RestartButton machine={machine.name} /></p>{/if}
  {#if drawnComponents(machine).includes('kubelet')}<SceneButton show="node" node={machine.name} />{/if}
  <BreakIt
    verbs={faultVerbs('machine', seen)}
    sentence={isOn ? describeMachineLoss(machine, { machines: lab.machines, faults: lab.faults }) : kept}
  />
  <LessonAbout thing={machine.roles[0] ?? ''} />
  {#if machine.components.length > 0}
    <RuledList title={words.machine.runs}>
      {#each machine.components as component (component.name)}
        <li>
          <Button variant="link" onclick={() => router.select({ kind: 'component', machine: machine.name, component: component.name })}>
            {component.name}
          </Button>
          <span class="soft"><Icon name={stateStyle(component.state).mark} /> {componentLabel(component)}</span>
        </li>
      {/each}
    </RuledList>
  {/if}
  <StateCharts subject={{ kind: 'machine', machine: machine.name }} />
  <Facts {facts} />
  <BreakIt verbs={faultVerbs('links', seen)} title={words.machine.links} />
  <LinksOf machine={machine.name} />
  <BreakIt verbs={faultVerbs('disk', seen)} title={words.machine.disk} />
  <BreakIt verbs={faultVerbs('clock', seen)} title={words.machine.clock} />
  {#if node?.status?.conditions}
    <h3>{words.machine.conditions}</h3>
    <Facts facts={node.status.conditions.map(({ type, status, reason }) => [type, `${status}${reason ? ` · ${reason}` : ''}`] as const)} />
  {/if}
</DetailsLayout>

<style>
  .restart {
    margin-bottom: var(--s3h);
  }
  h3 {
    margin-bottom: var(--s1);
  }
  li {
    justify-content: space-between;
  }
</style>

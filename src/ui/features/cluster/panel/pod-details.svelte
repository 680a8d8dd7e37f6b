<!-- A pod's Details panel: its owner, containers, events and log, all read from the API. -->
<script lang="ts">
  import type { ContainerStatus } from '#api';
  import { initAndAppContainers, initAndAppStatuses, isPodReady, readyText } from '#rules';
  import { panelTexts } from '#texts/en/panel.ts';
  import { podStatusLabel, workloadNameOf, type PodObject } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import { podSentence } from '../../../model/explanations.ts';
  import { ageText } from '../../../model/lab-clock.ts';
  import { describePodLoss } from '../../../model/without.ts';
  import { requestApi } from '../../../state/lab/api.ts';
  import LessonAbout from './lesson-about.svelte';
  import SceneButton from '../scenes/scene-button.svelte';
  import BreakIt from '../faults/break-it.svelte';
  import Facts from '../../../components/facts.svelte';
  import LogTail from './log-tail.svelte';
  import PodEvents from './pod-events.svelte';
  import PodOwner from './pod-owner.svelte';
  import WhyLine from '../why/why-line.svelte';
  import SimulatedNote from '../../inspect/dashboard/simulated-note.svelte';
  import StateCharts from '../state-chart/state-charts.svelte';
  import DetailsLayout from '../../../components/details-layout.svelte';
  import TypeLine from '../../workbench/terminal/type-line.svelte';
  import Button from '../../../components/button.svelte';
  import Lazy from '../../../components/lazy.svelte';

  const LOG_LINES = 60;

  const { pod }: { pod: PodObject } = $props();
  const { lab, router } = getViews();
  const words = $derived(panelTexts());
  const { name, namespace = 'default' } = $derived(pod.metadata);
  const path = $derived(`/api/v1/namespaces/${namespace}/pods/${name}`);
  const names = $derived(initAndAppContainers(pod.spec).map((container) => container.name));
  const statuses = $derived(initAndAppStatuses(pod.status));
  let picked = $state('');
  const container = $derived(names.includes(picked) ? picked : (pod.spec.containers[0]?.name ?? ''));
  const created = $derived(pod.metadata.creationTimestamp ? Date.parse(pod.metadata.creationTimestamp) : undefined);
  const facts = $derived([
    [words.facts.status, podStatusLabel(pod)],
    [words.facts.ready, `${readyText(pod)}${isPodReady(pod) ? '' : ` · ${words.pod.notReady}`}`],
    [words.facts.namespace, namespace],
    [words.facts.node, pod.spec.nodeName ?? words.pod.noNode],
    [words.facts.ip, pod.status?.podIP],
    [words.facts.age, created === undefined ? undefined : ageText(lab.nowMs - created)],
    [words.facts.madeBy, pod.metadata.ownerReferences?.map((owner) => `${owner.kind}/${owner.name}`).join(', ')],
    ...statuses.map((status) => [status.name, stateText(status)] as const),
  ] as const);

  function stateText({ state, restartCount }: ContainerStatus): string {
    const ended = state?.terminated;
    const text = state?.running
      ? words.pod.running
      : ended
        ? words.pod.ended(ended.reason, ended.exitCode)
        : (state?.waiting?.reason ?? words.pod.waiting);
    return restartCount > 0 ? `${text} · ${words.pod.restarts(restartCount)}` : text;
  }

  async function readLog(): Promise<readonly string[]> {
    if (!lab.lab) return [];
    const text = await requestApi(lab.lab, `${path}/log?container=${encodeURIComponent(container)}&tailLines=${LOG_LINES}`);
    return text === '' ? [] : text.replace(/\n$/, '').split('\n');
  }

  async function remove(): Promise<void> {
    if (lab.lab) await requestApi(lab.lab, path, { method: 'DELETE' });
  }
</script>

{#snippet way()}<TypeLine line="kubectl logs -n {namespace} {name} -c {container} --tail=20" text={words.component.inTerminal} />{/snippet}

<DetailsLayout {name} kind="pod" sentence={podSentence(pod)}>
  {#snippet problem()}<WhyLine subject={{ kind: 'Pod', name, namespace }} hasAdvice />{/snippet}
  <SimulatedNote {pod} />
  <PodOwner {pod} />
  {#if pod.spec.nodeName}<SceneButton show="node" node={pod.spec.nodeName} pod="{namespace}/{name}" />{/if}
  <BreakIt
    sentence={describePodLoss(pod)}
    verbs={[
      {
        title: words.pod.remove,
        does: `kubectl delete pod -n ${namespace} ${name}`,
        label: `${words.pod.remove}: ${name}`,
        isDestructive: true,
        isPossible: pod.metadata.deletionTimestamp === undefined,
        act: remove,
      },
    ]}
  />
  {#if namespace === 'kube-system'}<LessonAbout thing={workloadNameOf(pod)} />{/if}
  <StateCharts subject={{ kind: 'pod', pod }} />
  {#if lab.traffic}
    <Lazy load={() => import('../map/traffic/pod-calls.svelte')} props={{ pod, calls: lab.traffic?.calls ?? [] }} />
  {/if}
  <Facts {facts} />
  {#if router.reaches('dashboard')}<p class="compact-text">
      <Button variant="link" onclick={() => router.showObject('pods', namespace, name)}>{words.pod.page}</Button>
    </p>{/if}
  <PodEvents {pod} />
  {#if names.length > 1}
    <label class="compact-text">
      {words.pod.container}
      <select class="control" value={container} onchange={(change) => (picked = change.currentTarget.value)}>
        {#each names as each (each)}<option>{each}</option>{/each}
      </select>
    </label>
  {/if}
  {#key container}<LogTail title={words.pod.logOf(container)} read={readLog} grown={Math.floor(lab.nowMs / 2_000)} {way} />{/key}
</DetailsLayout>

<style>
  p {
    margin-bottom: var(--s3h);
  }
</style>

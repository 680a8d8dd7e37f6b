<!-- The Scheduling scene shows the scheduler's last decision about one pod: filters, scores, preemption and the binding. -->
<script lang="ts">
  import { isSystemObject, schedulerVerdictOf } from '#rules';
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import { failureTexts } from '#texts/en/failures.ts';
  import { keyOf, type PodObject, type EventObject } from '#diagnoses';
  import FilterTable from './filter-table.svelte';
  import ScoreTable from './score-table.svelte';
  import { getViews } from '../../../../state/context.ts';
  import { awaitsPrediction, withholdsDiagnoses } from '../../../../state/neutral.ts';
  import { hasLeader } from '../../../../state/lab/other-actors.ts';
  import { WatchedList } from '../../../../state/lab/watched-list.svelte.ts';
  import { followList } from '../../../../state/lab/follow-list.svelte.ts';
  import { schedulingDecisionOf } from '../../../../model/activity.ts';
  import { clientOf } from '../../../../model/trace/clients.ts';
  import { userOf } from '../../../../model/trace/span-fields.ts';
  import WhyLine from '../../why/why-line.svelte';
  import NodeFacts from '../parts/node-facts.svelte';
  import { isPreassigned, labelKeysOf, needsOf } from './pod-needs.ts';
  import SceneFrame from '../parts/scene-frame.svelte';
  import Marked from '../../../../components/marked.svelte';
  import Notice from '../../../../components/notice.svelte';
  import KindIcon from '../../../../components/kind-icon.svelte';

  const OPTIONS_MAX = 50;

  const { lab, router, learning } = getViews();
  const texts = $derived(controlPlaneSceneTexts().scheduling);
  const preemptions = new WatchedList<EventObject>('/api/v1/events?fieldSelector=reason%3DPreempted', lab);
  followList(lab, () => preemptions);

  const spanOf = (pod: PodObject | undefined) => lab.work.decisions.get(pod?.metadata.uid ?? '');
  const createdMs = ({ metadata }: PodObject): number => Date.parse(metadata.creationTimestamp ?? '');
  const pods = $derived(
    lab.pods.all
      .filter((each) => !isSystemObject(each.metadata) || !each.spec.nodeName || spanOf(each))
      .reverse()
      .sort((a, b) => createdMs(b) - createdMs(a) || Number(!b.spec.nodeName) - Number(!a.spec.nodeName)),
  );
  const chosen = $derived.by(() => {
    const name = router.scene.pod;
    return name
      ? (lab.pods.items.get(name) ?? lab.pods.items.get(`default/${name}`) ?? pods.find(({ metadata }) => metadata.name.startsWith(name)))
      : undefined;
  });
  const pod = $derived(
    router.scene.pod
      ? chosen
      : pods.find(({ metadata, spec }) => !spec.nodeName || !/^(kube-|local-path-storage$)/.test(metadata.namespace!)),
  );
  const scheduler = $derived(pod?.spec.schedulerName ?? 'default-scheduler');
  const binding = $derived(lab.work.bindings.get(pod?.metadata.uid ?? ''));
  const span = $derived(spanOf(pod));
  const recorded = $derived(schedulingDecisionOf(span));
  /** The scheduler's decision. It's ignored if another client has since bound the pod to a different node. */
  const decision = $derived(pod?.spec.nodeName && pod.spec.nodeName !== recorded?.node ? undefined : recorded);
  const options = $derived(
    [...(chosen ? [chosen] : []), ...pods.filter((each) => each !== chosen).slice(0, OPTIONS_MAX)].map(
      (each) => [keyOf(each), keyOf(each)] as const,
    ),
  );
  const victims = $derived(
    preemptions.all.filter(({ message }) => message?.includes(`${pod?.metadata.uid}`)).map(({ involvedObject }) => involvedObject?.name),
  );
  const noPreemption = $derived(pod && schedulerVerdictOf(pod).preemption);
  const headline = $derived.by(() => {
    if (!pod) return undefined;
    const { name } = pod.metadata;
    if (decision?.node) return texts.chose(name, decision.node);
    return pod.spec.nodeName ? texts.bound(name, pod.spec.nodeName) : decision ? texts.noFit(name) : texts.waiting(name);
  });
</script>

{#snippet startingFacts()}
  {#if pod}
    <div class="tile">
      <h3><KindIcon kind="pod" /> {texts.choose} <code>{pod.metadata.name}</code></h3>
      <p data-needs><Marked text={needsOf(pod).join(' · ')} /></p>
    </div>
  {:else if !router.scene.pod}<p class="tile absent">{texts.none}</p>{/if}
  <NodeFacts labelKeys={pod ? Object.values(labelKeysOf(pod)).flat() : []} />
{/snippet}

<SceneFrame
  {texts}
  {headline}
  {options}
  missing={chosen ? undefined : router.scene.pod}
  chosen={chosen && keyOf(chosen)}
  onChoose={(key) => router.showScene({ show: 'scheduling', ...(key && { pod: key }) })}
>
  {#if withholdsDiagnoses(learning)}
    {@render startingFacts()}
    <p class="soft">{awaitsPrediction(learning) ? texts.predictFirst : failureTexts().withheld}</p>
  {:else if !pod}{@render startingFacts()}
  {:else}
    {const { nodeName } = $derived(pod.spec)}
    {#if !nodeName}<WhyLine subject={{ kind: 'Pod', name: pod.metadata.name, namespace: pod.metadata.namespace! }} />
    {:else if !hasLeader(lab, 'kube-scheduler')}<Notice>{texts.inactive}</Notice>{/if}
    {#if decision}<FilterTable {pod} {decision} />{:else}{@render startingFacts()}{/if}
    {#if decision?.node}<ScoreTable {decision} />{/if}
    {#if victims.length > 0 || noPreemption}<div class="tile" data-preemption>
        <h3>{texts.preemption}</h3>
        <p>{victims.length > 0 ? texts.victims(victims.join(', ')) : noPreemption}</p>
      </div>{/if}
    <div class={['tile', { good: nodeName, absent: !nodeName }]} data-binding>
      <div class="spread">
        <p>
          <b>{texts.binding}</b> · <code>spec.schedulerName: {scheduler}</code>
          {#if nodeName}· <code>spec.nodeName: {nodeName}</code>{/if}
        </p>
        {#if !nodeName}{texts.notBound}
        {:else if binding}{texts.postedBy(controlPlaneSceneTexts().actor(clientOf(binding), userOf(binding)))}
        {:else if !decision}{isPreassigned(pod) ? texts.preassigned : texts.notRecorded}{/if}
      </div>
    </div>
  {/if}
</SceneFrame>

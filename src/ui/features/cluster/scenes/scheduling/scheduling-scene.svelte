<!-- The Scheduling scene shows the scheduler's last decision about one pod: filters, scores, preemption and the binding. -->
<script lang="ts">
  import FilterTable from './filter-table.svelte';
  import ScoreTable from './score-table.svelte';
  import { getViews } from '../../../../state/context.ts';
  import { controlPlaneSceneTexts } from '../../../../i18n/en/control-plane-scenes.ts';
  import { awaitsPrediction } from '../../../../state/neutral.ts';
  import { isActive } from '../../../../model/cluster-summary.ts';
  import { WatchedList } from '../../../../state/lab/watched-list.svelte.ts';
  import { followList } from '../../../../state/lab/follow-list.svelte.ts';
  import { keyOf, type PodObject, type EventObject } from '../../../../model/objects.ts';
  import { verdictOf } from '../../../../model/activity.ts';
  import { explainScheduling } from '../../../../model/failures/scheduling.ts';
  import SceneFrame from '../parts/scene-frame.svelte';
  import Marked from '../../../../i18n/marked.svelte';
  import Notice from '../../../../components/notice.svelte';

  const OPTIONS_MAX = 50;

  const { isSmall = false }: { isSmall?: boolean } = $props();
  const { lab, router, learning } = getViews();
  const texts = $derived(controlPlaneSceneTexts().scheduling);
  const preemptions = new WatchedList<EventObject>('/api/v1/events?fieldSelector=reason%3DPreempted', lab);
  followList(lab, () => preemptions);

  const spanOf = (pod: PodObject | undefined) => lab.work.decisions.get(pod?.metadata.uid ?? '');
  const createdMs = ({ metadata }: PodObject): number => Date.parse(metadata.creationTimestamp ?? '');
  const pods = $derived(
    lab.pods.all
      .filter((each) => each.metadata.namespace !== 'kube-system' || !each.spec.nodeName || spanOf(each))
      .reverse()
      .sort((a, b) => createdMs(b) - createdMs(a) || Number(!b.spec.nodeName) - Number(!a.spec.nodeName)),
  );
  const chosen = $derived.by(() => {
    const name = router.scene.pod;
    return name
      ? (lab.pods.items.get(name) ?? lab.pods.items.get(`default/${name}`) ?? pods.find(({ metadata }) => metadata.name.startsWith(name)))
      : undefined;
  });
  const pod = $derived(router.scene.pod ? chosen : pods[0]);
  const span = $derived(spanOf(pod));
  const recorded = $derived(verdictOf(span));
  /** Someone else may have bound the pod since. */
  const decision = $derived(pod?.spec.nodeName && pod.spec.nodeName !== recorded?.node ? undefined : recorded);
  const options = $derived(
    [...(chosen ? [chosen] : []), ...pods.filter((each) => each !== chosen).slice(0, OPTIONS_MAX)].map(
      (each) => [keyOf(each), keyOf(each)] as const,
    ),
  );
  const victims = $derived(
    preemptions.all.filter(({ message }) => message?.includes(`${pod?.metadata.uid}`)).map(({ involvedObject }) => involvedObject?.name),
  );
  const noPreemption = $derived(pod?.status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message?.split('preemption: ')[1]);
  const headline = $derived.by(() => {
    if (!pod) return undefined;
    const { name } = pod.metadata;
    if (decision?.node) return texts.chose(name, decision.node);
    return pod.spec.nodeName ? undefined : decision ? texts.noFit(name) : texts.waiting(name);
  });
</script>

<SceneFrame
  {texts}
  {headline}
  {isSmall}
  {options}
  missing={chosen ? undefined : router.scene.pod}
  chosen={chosen && keyOf(chosen)}
  onChoose={(key) => router.showScene({ show: 'scheduling', ...(key && { pod: key }) })}
>
  {#if awaitsPrediction(learning)}<p class="soft">{texts.predictFirst}</p>
  {:else if !pod}<p class="soft">{texts.none}</p>
  {:else}
    {@const { nodeName } = pod.spec}
    {#if !isActive(lab.machines.values(), 'kube-scheduler')}<Notice>{texts.inactive}</Notice>{/if}
    {#if decision}<FilterTable pod={pod.metadata.name} {decision} />
    {:else}<div class="tile">
        <h3>{pod.metadata.name}</h3>
        {#each nodeName ? [texts.notRecorded] : explainScheduling(pod, lab.nodes.all) as text (text)}<p><Marked {text} /></p>{/each}
      </div>{/if}
    {#if decision?.node}<ScoreTable {decision} />{/if}
    {#if victims.length > 0 || noPreemption}<div class="tile" data-preemption>
        <h3>{texts.preemption}</h3>
        <p>{victims.length > 0 ? texts.victims(victims.join(', ')) : noPreemption}</p>
      </div>{/if}
    {#if nodeName || decision?.node}<div class="tile" class:good={nodeName}>
        <h3>{texts.binding}</h3>
        {#if nodeName}<code>spec.nodeName: {nodeName}</code>{:else}{texts.notBound}{/if}
      </div>{/if}
  {/if}
</SceneFrame>

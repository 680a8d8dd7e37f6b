<!-- The Workloads scene shows one workload with all that it owns and uses. Its watches last only while it's open. -->
<script lang="ts">
  import AttachedObjects from './attached-objects.svelte';
  import { attachmentsOf } from './attachments.ts';
  import OwnerBranch from './owner-branch.svelte';
  import { hasGap, podsOf, rootsOf, WORKLOAD_PATHS, type Owner, type Workload } from './owner-tree.ts';
  import { getViews } from '../../../../state/context.ts';
  import { controlPlaneSceneTexts } from '../../../../i18n/en/control-plane-scenes.ts';
  import { awaitsPrediction } from '../../../../state/neutral.ts';
  import { isActive } from '../../../../model/cluster-summary.ts';
  import { WatchedList } from '../../../../state/lab/watched-list.svelte.ts';
  import { followList } from '../../../../state/lab/follow-list.svelte.ts';
  import { podTone, podStatusLabel, type EventObject, conditionHolds } from '../../../../model/objects.ts';
  import SceneFrame from '../parts/scene-frame.svelte';
  import Notice from '../../../../components/notice.svelte';

  const { isSmall = false }: { isSmall?: boolean } = $props();
  const { lab, router, learning } = getViews();
  const texts = $derived(controlPlaneSceneTexts().workloads);
  const lists = Object.entries(WORKLOAD_PATHS).map(([kind, path]) => [kind, new WatchedList<Workload>(path, lab)] as const);
  const eventList = new WatchedList<EventObject>('/api/v1/events?fieldSelector=involvedObject.kind!%3DPod', lab);
  for (const list of [...lists.map(([, each]) => each), eventList]) followList(lab, () => list);

  const isLoaded = $derived(lists.every(([, { state }]) => state !== 'waiting'));
  const roots = $derived(
    isLoaded
      ? rootsOf(
          lists.map(([kind, { all }]) => [kind, all]),
          lab.pods.all,
        )
      : [],
  );
  const chosen = $derived(roots.find(({ key }) => router.scene.workload && `/${key}`.endsWith(`/${router.scene.workload}`)));
  const owner = $derived(router.scene.workload ? chosen : roots.find(({ key }) => !/^(kube-|local-path-storage\/)/.test(key)));
  const events = $derived(eventList.all.toSorted((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion)));
  const pods = $derived(owner ? podsOf(owner) : []);
  const attachments = $derived(attachmentsOf(pods));
  const isRunning = $derived(isActive(lab.machines.values(), 'kube-controller-manager'));
  const options = $derived(
    roots
      .map(({ key }) => key)
      .sort()
      .map((key) => [key, key] as const),
  );
  const headline = $derived.by(() => {
    if (!owner) return undefined;
    if (owner.kind === 'Pod') return texts.unowned;
    const name = `${owner.kind} ${owner.object.metadata.name}`;
    if (!hasGap(owner)) return owner.kind === 'CronJob' ? name : texts.settled(name);
    if (conditionHolds(owner.object.status?.conditions, 'Failed')) return texts.failed(name);
    const failing = pods.find((pod) => podTone(pod) === 'bad');
    return failing ? texts.failing(name, podStatusLabel(failing)) : texts.gap(name);
  });
</script>

{#snippet branch(each: Owner)}<OwnerBranch owner={each} {events} {isRunning} {branch} />{/snippet}

<SceneFrame
  {texts}
  {headline}
  {isSmall}
  {options}
  chosen={chosen?.key}
  missing={isLoaded && !chosen ? router.scene.workload : undefined}
  onChoose={(key) => router.showScene({ show: 'workloads', ...(key && { workload: key }) })}
>
  {#if owner}
    {#if !isRunning && !awaitsPrediction(learning)}<Notice>{texts.inactive}</Notice>{/if}
    <div>{@render branch(owner)}</div>
    {#if attachments.length > 0 || owner.object.spec?.volumeClaimTemplates}{#key owner.key}<AttachedObjects
          used={attachments}
          workload={owner.object}
        />{/key}{/if}
  {:else}<p class="soft">{isLoaded ? texts.none : texts.loading}</p>{/if}
</SceneFrame>

<!-- The header's links to the places. On a compact page, they're a menu that also has the lab's views and the header's buttons. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Lazy from '../../components/lazy.svelte';
  import Menu from '../../components/menu.svelte';
  import NotLoaded from '../../features/cluster/map/not-loaded.svelte';
  import { getViews } from '../../state/context.ts';
  import { offeredViews } from '../../state/offered-views.ts';
  import { offeredPlaces, offersDrill, offersNewCluster } from '../../state/places.ts';
  import type { MainPlace } from '../../state/router/route.ts';

  const loadNewCluster = () => import('../../features/cluster/new-cluster/new-cluster-dialog.svelte');

  const { hasViews }: { hasViews: boolean } = $props();
  const views = getViews();
  const { lab, router, layout, learning, startup } = views;
  const texts = $derived(frameTexts().views);
  const places = $derived(hasViews ? offeredPlaces(views) : []);
  let isCreating = $state(false);

  /** In an exam, Files is all that the lab has. */
  const titleOf = (place: MainPlace): string => texts[place === 'lab' && learning.isExam ? 'files' : place];

  /** Lab leaves a lesson. In a task, it shows the task's cluster, and if that is showing already, the learner is looking for their own. */
  async function choose(place: MainPlace): Promise<void> {
    const leavesTask = learning.task !== undefined && !learning.isExam && router.isAtLabHome && !layout.isCompact;
    if (place !== 'lab' || !(learning.lesson || leavesTask)) return router.choose(place);
    const { leaveLesson, offerOwnCluster } = await lab.notices.untilLoaded(() => import('../../state/course/leave-task.ts'));
    await (learning.lesson ? leaveLesson(views) : offerOwnCluster(views));
  }

  /** The views that Lab doesn't open by itself. */
  const otherViews = $derived(hasViews && offeredViews(views).length > 1 ? offeredViews(views).filter((view) => view !== 'map') : []);
  const actions = $derived(
    [
      hasViews && offersDrill(views) && !learning.session && { title: texts.drill, onChoose: () => router.go('drill') },
      offersNewCluster(views) && { title: frameTexts().head.newCluster, onChoose: () => (isCreating = true) },
      router.reaches('cluster') && !startup.elsewhere && { title: frameTexts().head.settings, onChoose: () => router.open('cluster') },
    ].filter((action) => action !== false),
  );
  const items = $derived(
    [
      places.map((place) => ({ title: titleOf(place), onChoose: () => choose(place) })),
      otherViews.map((view) => ({ title: texts[view], onChoose: () => router.go(view) })),
      actions,
    ].flatMap((group) => group.map((item, at) => ({ ...item, startsGroup: at === 0 }))),
  );
</script>

{#if layout.isCompact && items.length > 0}
  <nav class="views flex-row" aria-label={texts.label}>
    <Menu label={texts.label} {items}>
      {#snippet trigger(props)}<Button variant="quiet" aria-label={texts.label} {...props}><Icon name="Menu" /></Button>{/snippet}
    </Menu>
  </nav>
{:else if places.length > 0}
  <nav class="views flex-row" aria-label={texts.label}>
    {#each places as place (place)}
      <button type="button" aria-current={place === router.place ? 'page' : undefined} onclick={() => choose(place)}>
        {titleOf(place)}
      </button>
    {/each}
  </nav>
{/if}
{#if isCreating && lab.spec}
  <Lazy load={loadNewCluster} props={{ present: lab.spec, onClose: () => (isCreating = false) }} Failure={NotLoaded} />
{/if}

<style>
  nav {
    --icon: 20px;
  }
  button {
    height: 30px;
    padding: 0 clamp(var(--s1h), 1.4cqw - 7px, 11px);
    border-radius: var(--radius-small);
    color: var(--ink-soft);
  }
  button:hover {
    color: var(--ink);
  }
  button[aria-current] {
    background: var(--accent-soft);
    color: var(--accent);
  }
</style>

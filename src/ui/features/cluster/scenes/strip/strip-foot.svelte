<!-- The last line of the compact cluster view: a diagnosis or the cluster's headline, and the button that opens the step's scene. -->
<script lang="ts">
  import { failureTexts } from '#texts/en/failures.ts';
  import { frameTexts } from '#texts/en/frame.ts';
  import { mapTexts } from '#texts/en/map.ts';
  import { reasonTexts } from '#texts/en/reasons.ts';
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import { withoutMarkup } from '#texts/markup.ts';
  import { namedCause } from '#diagnoses';
  import Button from '../../../../components/button.svelte';
  import Icon from '../../../../components/icon.svelte';
  import Marked from '../../../../components/marked.svelte';
  import { getViews } from '../../../../state/context.ts';
  import { followDiagnoses } from '../../../../state/diagnoses.svelte.ts';
  import { hasNeutralHeadline, hidesCause, isInYourTurn } from '../../../../state/neutral.ts';
  import { leasesOfOthers } from '../../../../state/lab/other-actors.ts';
  import WhyLink from '../../../inspect/dashboard/why-link.svelte';
  import { clusterHeadline, outageOf } from '../../map/cluster-headline.ts';
  import { stripDiagnosis } from './strip-subject.ts';

  const { lab, router, learning, spotlight } = getViews();
  const diagnoses = followDiagnoses({ lab, learning });
  const cluster = $derived({
    phase: lab.phase,
    machines: lab.machines,
    faults: lab.faults,
    nodes: lab.nodes.all,
    pods: lab.pods.all,
    hidesCause: hidesCause(learning),
    get leases() {
      return leasesOfOthers(lab);
    },
  });
  const found = $derived(outageOf(cluster) ? undefined : diagnoses.from((facts) => stripDiagnosis(router.scene, facts)));
  const isOnRequest = $derived(isInYourTurn(learning));
  let isShown = $derived(!isOnRequest);
  const diagnosis = $derived(isShown ? found : undefined);
  const view = $derived(router.stage === 'dashboard' || router.stage === 'etcd' ? router.stage : undefined);
</script>

<div class="strip-foot">
  {#if found && isOnRequest}
    <Button data-does="ask-why" aria-expanded={isShown} onclick={() => (isShown = !isShown)}>{reasonTexts().why}</Button>
  {/if}
  {#if spotlight.hint}<p class="hint"><Icon name="Circle" /> {spotlight.hint}</p>
  {:else if diagnosis}
    <p data-diagnosis title={withoutMarkup(namedCause(diagnosis))}>
      {#if !isOnRequest}<b>{reasonTexts().why}</b>{/if}
      <Marked text={namedCause(diagnosis)} />
    </p>
    <WhyLink {diagnosis} />
  {:else}
    <p class="soft">
      {#if !hasNeutralHeadline(learning)}{clusterHeadline(cluster)}
      {:else if lab.pods.state === 'broken'}{clusterSceneTexts().strip.lastKnown}{/if}
    </p>
  {/if}
  {#if router.reaches(view ?? 'map') && (view || diagnosis?.scene?.show !== router.scene.show)}
    <Button data-does="open-scene" onclick={() => (view ? router.go(view) : router.showScene(router.scene))}>
      {failureTexts().open(view ? frameTexts().views[view] : mapTexts().scenes[router.scene.show])}
      <Icon name="ChevronRight" />
    </Button>
  {/if}
</div>

<style>
  .strip-foot {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 40px;
  }
  .strip-foot > :global(.control) {
    flex: none;
    font-size: var(--text-compact);
  }
  p {
    flex: 1;
    min-width: 0;
    margin: 0;
    line-height: 19px;
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
  }
  .hint {
    color: var(--accent);
    font-weight: 600;
  }
  b {
    margin-right: var(--s1);
    color: var(--warn);
  }
</style>

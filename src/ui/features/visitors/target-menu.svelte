<!-- The visitors' box on the map. It opens a list of the Services and Ingresses, to send visitors to each or to stop them. -->
<script lang="ts">
  import type { VisitedTarget } from '#lab';
  import { isSystemObject } from '#rules';
  import { visitorTexts } from '#texts/en/visitors.ts';
  import type { KubeObject } from '#diagnoses';
  import Icon from '../../components/icon.svelte';
  import KindIcon from '../../components/kind-icon.svelte';
  import Menu from '../../components/menu.svelte';
  import { visitRate } from '../../model/visitors/on-map.ts';
  import { targetTitle } from '../../model/visitors/targets.ts';
  import { getViews } from '../../state/context.ts';
  import { followList } from '../../state/lab/follow-list.svelte.ts';
  import { WatchedList } from '../../state/lab/watched-list.svelte.ts';
  import { isVisited, toggleVisitors } from './send.ts';

  const { lab, parameters } = getViews();
  const texts = $derived(visitorTexts().map);
  const services = new WatchedList<KubeObject>('/api/v1/services', lab);
  const ingresses = new WatchedList<KubeObject>('/apis/networking.k8s.io/v1/ingresses', lab);
  for (const list of [services, ingresses]) followList(lab, () => (parameters.readonly ? undefined : list));
  const visits = $derived(lab.visitors.record?.visits ?? []);
  const rate = $derived(visitRate(visits, lab.nowMs));
  const own = $derived([...targetsIn(services, 'Service'), ...targetsIn(ingresses, 'Ingress')].filter((each) => !isSystemObject(each)));
  const items = $derived.by(() => {
    const visited = visits.map(({ target: { kind, namespace, name } }) => ({ kind, namespace, name }));
    const byTitle = new Map([...own, ...visited].map((target) => [targetTitle(target), target]));
    return [...byTitle].map(([title, target]) => ({
      title,
      isChecked: isVisited(lab, target),
      onChoose: () => toggleVisitors(lab, target),
    }));
  });

  function targetsIn(list: WatchedList<KubeObject>, kind: VisitedTarget['kind']): VisitedTarget[] {
    return list.all.map(({ metadata }) => ({ kind, namespace: metadata.namespace ?? '', name: metadata.name }));
  }
</script>

{#snippet content()}
  <KindIcon kind="visitors" /> <b>{texts.visitors}</b> <span class="rate soft">{rate > 0 ? texts.rate(rate) : ''}</span>
{/snippet}

{#if parameters.readonly || items.length === 0}
  <p class="visitors-box">{@render content()}</p>
{:else}
  <Menu label={texts.choose} heading={texts.choose} {items}>
    {#snippet trigger(props)}<button type="button" tabindex="-1" class="visitors-box" data-does="choose-targets" {...props}>
        {@render content()}<Icon name="ChevronDown" />
      </button>{/snippet}
  </Menu>
{/if}

<style>
  .rate {
    min-width: 3ch;
    margin-left: auto;
  }
  @media (pointer: coarse) {
    button::after {
      content: '';
      position: absolute;
      inset: -14px 0 -4px;
    }
  }
</style>

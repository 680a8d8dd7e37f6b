<!-- One of the handbook's diagrams, with its caption and a link to the live figure of the same name. -->
<script lang="ts">
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import type { FigureId } from '#texts/handbook-pages.ts';
  import Icon from '../../../components/icon.svelte';
  import { clusterOf } from '../../../state/lab/shown-picture.svelte.ts';
  import ClusterPicture from '../../cluster/map/cluster-picture.svelte';
  import { FIGURES } from './figures.ts';
  import { handbookTexts } from './pages.ts';

  const { id, caption }: { id: FigureId; caption: string } = $props();
  const { picture, hasSeats, ...drawn } = $derived(FIGURES[id](handbookTexts().labels));
</script>

<figure data-figure={id}>
  <ClusterPicture
    cluster={clusterOf(picture)}
    label={handbookTexts().figures[id]}
    details={hasSeats ? ['quorum'] : []}
    tilePx={36}
    {...drawn}
  />
  <figcaption class="soft">
    {caption}
    <a class="link" href="?figure={id}&lang={activeLanguage()}" target="_blank" rel="noopener">
      {handbookTexts().liveFigure}
      <Icon name="ExternalLink" />
    </a>
  </figcaption>
</figure>

<style>
  figure {
    max-width: 640px;
    margin: var(--s4) auto;
    break-inside: avoid;
  }
  /* A phone's text column is too narrow for three control plane nodes' names, so the picture uses its margins too. */
  @media (max-width: 399px) {
    figure > :global(.cluster-picture) {
      width: calc(100% + 2 * var(--s4));
      margin-inline: calc(-1 * var(--s4));
    }
  }
  @media print {
    a {
      display: none;
    }
  }
  figcaption {
    margin-top: var(--s2);
    font-size: var(--text);
  }
</style>

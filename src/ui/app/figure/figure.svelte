<!-- A figure: the map, one sentence and its buttons. It fills its frame, and its sentence and buttons never move. -->
<script lang="ts">
  import { completeSpec, SPEC_PARAMETERS } from '#spec';
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { beatTexts } from '#texts/en/beats.ts';
  import { figureTexts } from '#texts/en/figure.ts';
  import { announceChanges } from '../../components/announce.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Marked from '../../components/marked.svelte';
  import ClusterPicture from '../../features/cluster/map/cluster-picture.svelte';
  import BeatText from '../../features/cluster/replay/beats/beat-text.svelte';
  import { specAddress } from '../../state/parameters.ts';
  import type { FigureState } from './figure-state.svelte.ts';
  import { markupOf, pictureText, remarksOf } from './shown-figure.ts';

  /** `notices` are about invalid values in the URL. */
  const { figure, notices }: { figure: FigureState; notices: readonly string[] } = $props();
  const texts = $derived(figureTexts());
  const player = $derived(beatTexts().player);
  const { stage, cluster, sentence, spots, arrows } = $derived(figure.shown);
  const { title, lang, button, parts, details } = $derived(figure.head);
  const { position, length } = $derived(figure.replay);
  const remarks = $derived([...notices, ...remarksOf(figure.shown, parts)]);
  const isBusy = $derived(stage === 'starting' || stage === 'experiment');
  /** The main button is the same element throughout, so it keeps the keyboard focus. */
  const main = $derived.by(() => {
    if (!figure.isInUse || isBusy) return { does: 'act', label: markupOf(button), press: () => figure.experiment() };
    if (stage === 'replay') return { does: 'next', label: position < length - 1 ? player.next : texts.answer, press: () => figure.step(1) };
    return { does: 'reset', label: texts.reset, press: () => figure.reset() };
  });
  const labUrl = $derived.by(() => {
    const { topology, controlPlanes, workers, kubernetesVersion } = completeSpec(figure.source.spec);
    const own = Object.entries(figure.head.cluster).filter(([name]) => name in SPEC_PARAMETERS);
    return specAddress(`lang=${activeLanguage()}`, { ...Object.fromEntries(own), topology, controlPlanes, workers, kubernetesVersion });
  });
  let mainButton = $state<HTMLElement>();
  let widthPx = $state(0);
  let heightPx = $state(0);

  /** The second half of a double click mustn't reset the answer that the first has brought up. */
  function press(clicks: number): void {
    if (clicks < 2 || main.does !== 'reset') void main.press();
  }

  function reset(): void {
    figure.reset();
    mainButton?.focus({ preventScroll: true });
  }
</script>

<main class={['flex-column', { alone: parent === window }]} data-figure={stage} {lang}>
  <h1 class="visually-hidden">{title}</h1>
  <div class="picture" bind:offsetWidth={widthPx} bind:offsetHeight={heightPx} style:--width="{widthPx}px">
    {#if heightPx > 0}
      <ClusterPicture
        {cluster}
        label={pictureText(cluster, parts)}
        {parts}
        {details}
        {spots}
        {arrows}
        heightPx={heightPx - 1}
        onPower={(machine, isOn) => figure.setPower(machine, isOn)}
      />
    {/if}
  </div>
  {#if remarks.length > 0}<div class="remarks small-text" data-remarks>{remarks.join(' · ')}</div>{/if}
  <div class="foot flex-column">
    <p data-sentence {@attach announceChanges}>
      {#if stage === 'replay' && length > 0}<b class="position">{player.position(position + 1, length)}</b>{/if}
      <BeatText text={sentence} />
    </p>
    <div class="buttons flex-row">
      <a class="link" href={labUrl} target="_blank" rel="noopener" aria-label={texts.openLab} title={texts.openLab}>
        <span class={{ optional: length > 0 || (stage !== 'question' && main.does === 'act') }}>{texts.openLab}</span>
        <Icon name="ExternalLink" />
      </a>
      {#if stage !== 'question' && main.does !== 'reset'}<Button variant="quiet" data-does="reset" onclick={reset}>
          {texts.reset}
        </Button>{/if}
      {#if length > 0}
        <Button
          variant="quiet"
          data-does="back"
          aria-label={player.back}
          title={player.back}
          aria-disabled={position === 0}
          onclick={() => figure.step(-1)}
        >
          <Icon name="ChevronLeft" /><span class="optional">{player.back}</span>
        </Button>
      {/if}
      <Button
        variant={main.does !== 'reset' && 'primary'}
        data-does={main.does}
        aria-disabled={isBusy}
        bind:element={mainButton}
        onclick={({ detail: clicks }) => press(clicks)}
      >
        <Marked text={main.label} />
      </Button>
    </div>
  </div>
</main>

<style>
  main {
    height: 100%;
  }
  .alone {
    max-width: 900px;
    max-height: 600px;
    margin: auto;
    outline: 1px solid var(--line);
  }
  .picture {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: hidden auto;
  }
  .remarks {
    padding: 0 var(--s2) var(--s1);
    font-weight: 600;
    text-align: center;
  }
  .foot {
    flex: none;
    gap: var(--s1);
    padding: var(--s2) var(--s3h);
    border-top: 1px solid var(--line);
    background: var(--panel);
  }
  p {
    height: 2lh;
    overflow: auto;
    font-size: var(--text-read);
    line-height: 21px;
  }
  .position {
    color: var(--accent);
  }
  .buttons {
    gap: var(--s1);
    white-space: nowrap;
  }
  .buttons > :global(button) {
    flex: none;
    height: 34px;
  }
  .buttons > :global(button:last-child) {
    flex: 0 1 auto;
    padding-block: 0;
    line-height: 1.1;
    white-space: normal;
  }
  a {
    flex: none;
    margin-right: auto;
    min-width: 24px;
    font-size: var(--text-small);
    line-height: 24px;
  }
  @container page (max-width: 679.98px) {
    p {
      height: 3lh;
    }
  }
  @container page (max-width: 519.98px) {
    .foot {
      padding-inline: var(--s2h);
    }
    p {
      height: 4lh;
      font-size: var(--text-compact);
      line-height: 18px;
    }
    .buttons > :global(button) {
      min-width: 44px;
      height: 44px;
    }
    .optional {
      display: none;
    }
  }
  /* No script measures the picture for paper, so it's scaled to fit. `tan` and `atan2` divide two lengths. */
  @media print {
    .picture {
      overflow: visible;
      scale: min(1, tan(atan2(100vw, var(--width))));
      transform-origin: left;
    }
    .buttons {
      display: none;
    }
    p {
      height: auto;
    }
  }
</style>

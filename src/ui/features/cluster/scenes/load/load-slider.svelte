<!-- A slider with fixed stops. It applies its value once per gesture: after a drag, or after the last of several key presses. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { reasonOf } from '#texts/reason-of.ts';
  import type { ComponentKind } from '../../../../components/component-kinds.ts';
  import KindIcon from '../../../../components/kind-icon.svelte';
  import { getViews } from '../../../../state/context.ts';
  import { nearestStop } from './slider-values.ts';

  /** The pause that ends a gesture. It's longer than the usual delay before a held key repeats. */
  const GESTURE_END_MS = 700;

  interface Props {
    kind: ComponentKind;
    label: string;
    stops: readonly number[];
    /** The cluster's current value, if it's known. */
    value: number | undefined;
    /** Describes the current value, if `textOf` doesn't say enough. */
    valueText?: string | undefined;
    textOf: (value: number) => string;
    isPossible: boolean;
    apply: (value: number) => Promise<void>;
  }

  const { kind, label, stops, value, valueText, textOf, isPossible, apply }: Props = $props();
  const { lab } = getViews();
  const id = $props.id();
  /** The user's choice, until it has been applied. */
  let draft = $state<number>();
  const actual = $derived(value);
  /** The cluster's value. After a change it's set ahead, because the cluster reports the change a moment later. */
  let current = $derived(actual);
  const shown = $derived(draft ?? current);
  const text = $derived((draft === undefined && valueText) || (shown === undefined ? '–' : textOf(shown)));
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The changes run one after another. It never rejects. */
  let queue = Promise.resolve();
  /** The cluster on which the user last moved the slider. Undo and a change of cluster replace this object. */
  let movedOn: typeof lab.spec;

  async function commit(wanted: number, name: string, cluster: typeof lab.spec): Promise<void> {
    try {
      await lab.undo.run(name, async () => {
        // Check only now, because the action has waited for any Undo in progress.
        if (lab.isRestoring || lab.spec !== cluster) return;
        await apply(wanted);
        current = wanted;
      });
    } catch (error) {
      lab.notify(() => `${name}: ${reasonOf(error)}`, 'bad');
    }
    if (draft === wanted && timer === undefined) draft = undefined;
  }

  function cancelTimer(): void {
    // eslint-disable-next-line no-restricted-globals -- the user's clock
    clearTimeout(timer);
    timer = undefined;
  }

  function endGesture(): void {
    const wanted = draft;
    const cluster = movedOn;
    cancelTimer();
    if (wanted === undefined) return;
    const name = `${label}: ${textOf(wanted)}`;
    queue = queue.then(async () => {
      if (wanted !== current || valueText) await commit(wanted, name, cluster);
      else if (draft === wanted) draft = undefined;
    });
  }

  function move(stop: number): void {
    cancelTimer();
    draft = stops[stop];
    movedOn = lab.spec;
  }

  function release(): void {
    cancelTimer();
    // eslint-disable-next-line no-restricted-globals -- the user's clock
    timer = setTimeout(endGesture, GESTURE_END_MS);
  }

  onDestroy(() => timer !== undefined && endGesture());
</script>

<div class={['slider', { on: !!shown }]}>
  <label class="flex-row" for={id}><KindIcon {kind} /> {label}</label>
  <!-- A drag that ends where it began has no change event, so the pointer's events end a gesture too. -->
  <input
    {id}
    type="range"
    max={stops.length - 1}
    value={nearestStop(stops, shown ?? 0)}
    aria-valuetext={text}
    disabled={!isPossible}
    oninput={({ currentTarget }) => move(currentTarget.valueAsNumber)}
    onchange={release}
    onpointerup={release}
    onpointercancel={release}
  />
  <span aria-hidden="true">{text}</span>
</div>

<style>
  .slider {
    display: grid;
    grid-template-columns: auto minmax(70px, 1fr) 13em;
    align-items: center;
    gap: 0 var(--s2h);
  }
  label {
    gap: var(--s1h);
    font-weight: 700;
  }
  input {
    width: 100%;
    height: 24px;
    margin: 0;
    accent-color: var(--accent);
    cursor: pointer;
    touch-action: pan-y;
  }
  span {
    color: var(--ink-soft);
  }
  .on span {
    color: var(--warn);
    font-weight: 700;
  }
  :global(.tabbed) input {
    height: 44px;
  }
  @container scene (width < 840px) {
    .slider {
      grid-template-columns: 1fr auto;
    }
    input {
      grid-area: 2 / 1 / 3 / -1;
    }
  }
</style>

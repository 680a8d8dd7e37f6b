<!-- A container with its probes. Selecting it opens its state chart. -->
<script lang="ts">
  import { nodeSceneTexts } from '#texts/en/node-scene.ts';
  import { getViews } from '../../../../state/context.ts';
  import { isSame } from '../../../../state/router/route.ts';
  import type { ContainerView } from './node-pods.ts';
  import Icon from '../../../../components/icon.svelte';

  const MARKS = { running: 'Check', frozen: 'Pause', waiting: 'CircleDashed', exited: 'X', completed: 'Check' } as const;
  const PROBE_MARKS = { passing: 'Check', failing: 'X', pending: '', idle: '', unattended: 'Pause' } as const;

  const { node, pod, container }: { node: string; pod: string; container: ContainerView } = $props();
  const { router } = getViews();
  const texts = $derived(nodeSceneTexts());
  const { name, image, role, reason, exitCode, restarts, retrySeconds, isFailing, probes } = $derived(container);
  const selection = $derived({ kind: 'container', machine: node, pod, container: name } as const);
  const facts = $derived(
    [
      exitCode !== undefined && isFailing && texts.container.exitCode(exitCode),
      restarts > 0 && texts.container.restarts(restarts),
      retrySeconds !== undefined && texts.container.retry(retrySeconds),
    ].filter(Boolean),
  );
</script>

<button
  type="button"
  tabindex="-1"
  class={[
    'box container',
    container.state,
    'flex-column',
    { trouble: isFailing || container.state === 'frozen', hatched: container.state === 'frozen' },
  ]}
  data-container={name}
  title={texts.container.hint}
  aria-pressed={isSame(router.selection, selection)}
  onclick={() => router.select(selection)}
>
  <span class="pair">
    <span>
      <b>{name}</b>{#if role !== 'app'}<span class="soft">{` ${texts.container.roles[role]}`}</span>{/if}
    </span>
    <span class="status">
      <Icon name={reason?.endsWith('BackOff') ? 'RotateCw' : MARKS[container.state]} />
      {reason ?? texts.container.states[container.state]}
    </span>
  </span>
  <span class="pair soft"><span class="mono" title={image}>{image.split('/').at(-1)}</span> <span>{facts.join(' · ')}</span></span>
  {#if probes.length > 0}<span class="probes">
      {#each probes as { kind, result, failures } (kind)}
        <span class="pair probe surface">
          <span>{texts.probes.kinds[kind]}</span>
          <span class={result}>
            <Icon name={PROBE_MARKS[result]} />
            {result === 'failing' ? texts.probes.failing(failures) : texts.probes.results[result]}
          </span>
        </span>
      {/each}
    </span>{/if}
</button>

<style>
  .container {
    gap: 3px;
    padding: var(--s1h) var(--s2);
    border-width: 1.5px;
    text-align: left;
  }
  .running {
    border-color: var(--ok);
  }
  .waiting:not(.trouble) {
    border-style: dashed;
  }
  .running .status,
  .passing {
    color: var(--ok);
  }
  .pair {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    column-gap: var(--s2);
    width: 100%;
    overflow-wrap: anywhere;
    font-variant-numeric: tabular-nums;
  }
  .probes {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(200px, 100%), 1fr));
    gap: 3px;
    width: 100%;
  }
  .probe {
    padding: var(--s0h) var(--s1h);
    border-radius: var(--radius-cell);
  }
  .failing,
  .unattended {
    color: var(--warn);
    font-weight: 600;
  }
  .pending,
  .idle {
    color: var(--ink-soft);
  }
</style>

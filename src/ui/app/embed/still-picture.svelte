<!-- A cluster of the shape that the address asks for, drawn without any machine running. -->
<script lang="ts">
  import type { ClusterSpec } from '#lab';
  import { embedTexts } from '../../i18n/en/embed.ts';
  import type { RowNeeds } from '../../features/cluster/map/layout.ts';
  import { rowsOf } from './heights.ts';

  /** Of a row; more would have no room for their names. */
  const DRAWN_MAX = 5;
  const AGENTS = ['kubelet', 'containerd'];

  const { shape }: { shape: Partial<ClusterSpec> } = $props();
  const texts = $derived(embedTexts().still);

  function nameOf({ hasPlane, hasEtcd, machines }: RowNeeds, at: number): string {
    const role = hasPlane ? 'control-plane' : hasEtcd ? 'etcd' : 'worker';
    if (at === DRAWN_MAX - 1 && machines > DRAWN_MAX) return `… ${role}-${machines}`;
    return hasPlane && machines === 1 ? role : `${role}-${at + 1}`;
  }

  function partsOf({ hasPlane, hasEtcd }: RowNeeds): readonly string[] {
    const { apiServer, scheduler, controllers } = texts.parts;
    return hasPlane || hasEtcd ? [...(hasPlane ? [apiServer, scheduler, controllers] : []), ...(hasEtcd ? ['etcd'] : [])] : AGENTS;
  }
</script>

<div class="picture small-text" role="img" aria-label={texts.picture}>
  <div class="balancer surface">{texts.parts.balancer}</div>
  {#each rowsOf(shape) as row, index (index)}
    {@const length = Math.min(row.machines, DRAWN_MAX)}
    <div class="row" class:wired={index === 0} style:--count={length}>
      {#each Array.from({ length }, (_, at) => nameOf(row, at)) as name (name)}
        <div class="card surface">
          <b class="truncated">{name}</b>{#each partsOf(row) as part (part)}<span class="truncated well">{part}</span>{/each}
        </div>
      {/each}
    </div>
  {/each}
</div>

<style>
  .picture {
    --wire: var(--hair) solid var(--link);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
  }
  .balancer,
  .card {
    position: relative;
    box-shadow: var(--shadow);
  }
  .balancer {
    padding: var(--s2) var(--s6);
  }
  .row {
    position: relative;
    display: flex;
    width: min(100%, var(--count) * 256px);
    padding-top: 36px;
  }
  .wired::before,
  .wired::after,
  .wired .card::before {
    content: '';
    position: absolute;
  }
  .wired::before {
    inset: 18px calc(50% / var(--count)) auto;
    border-top: var(--wire);
  }
  .wired::after,
  .wired .card::before {
    top: 0;
    left: 50%;
    height: 18px;
    border-left: var(--wire);
  }
  .wired .card::before {
    top: -19px;
  }
  .card {
    flex: 1;
    min-width: 0;
    display: grid;
    gap: var(--s1h);
    margin: 0 clamp(3px, 3cqw - 9px, var(--s3h));
    padding: 7px clamp(5px, 1.3cqw, var(--s2h)) var(--s2h);
  }
  span {
    padding: var(--s1) 7px;
    border: 1px solid var(--line);
    color: var(--ink-soft);
  }
</style>

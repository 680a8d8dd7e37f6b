<!-- A table of the queues, seats and rejections of each API Priority and Fairness level. -->
<script lang="ts">
  import { loadSceneTexts } from '#texts/en/load-scene.ts';
  import type { LevelRow } from './level-rows.ts';
  import { rateText } from './number-texts.ts';

  /** Up to this many seats are drawn individually. More are drawn as a bar. */
  const SEATS_MAX = 30;
  const QUEUES_MAX = 6;

  interface Props {
    rows: readonly LevelRow[];
    isHot: (row: LevelRow) => boolean;
    isLit: (row: LevelRow) => boolean;
  }

  const { rows, isHot, isLit }: Props = $props();
  const texts = $derived(loadSceneTexts().server);
</script>

<table aria-label={texts.title}>
  <thead>
    <tr>
      <th scope="col">{texts.level}</th>
      <th scope="col">{texts.queues}</th>
      <th scope="col" class="seat-column">{texts.seats}</th>
      <th scope="col" class="rate">{texts.rejected}</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as row (row.name)}
      {const full = $derived(row.queues.filter((share) => share >= 1).length)}
      <tr class={{ hot: isHot(row), lit: isLit(row) }} data-level={row.name}>
        <th scope="row" title={row.name}><div><b>{row.name || texts.noLevel}</b></div></th>
        <td>
          {#if row.waiting > 0}
            {#each row.queues.slice(0, isHot(row) ? QUEUES_MAX : 1) as share, at (at)}<i class="gauge queue" style:--share={share}
              ></i>{/each}
            <b class="amber">{full > 0 ? texts.full(full, row.waiting) : texts.waiting(row.waiting)}</b>
          {:else}<span class="soft">{row.type === 'Queue' ? texts.empty : texts.noQueues}</span>{/if}
        </td>
        <td>
          {#if row.type === 'Exempt'}<span class="soft">{texts.unlimited}</span>
          {:else if row.type}
            <div class="seat-use">
              {#if row.seats > SEATS_MAX}<i class="gauge" style:--share={row.seatsInUse / row.seats}></i>
              {:else}<span class="seats">
                  {#each { length: row.seats }, at (at)}<i class={{ taken: at < row.seatsInUse }}></i>{/each}
                </span>{/if}
              <span class={row.waiting > 0 || row.seatsInUse >= Math.max(1, row.seats) ? 'amber' : 'soft'}>
                {texts.taken(row.seatsInUse, row.seats)}
              </span>
              {#if row.hasLargeRequest}<span>{texts.largeRequest}</span>{/if}
            </div>
          {/if}
        </td>
        <td class="rate">
          {#if row.rejected > 0}<div class="value">{rateText(row.rejected)}</div>
            <b class="amber">{texts.rejectedStatus}</b>
          {:else}<span class="soft">0</span>{/if}
          {#if row === rows[0]}<i class="flow"></i>{/if}
        </td>
      </tr>
    {/each}
  </tbody>
</table>

<!-- etcd's leases, with each one's remaining time and attached keys. -->
<script lang="ts">
  import type { etcdInside } from '#lab';
  import { etcdTexts } from '#texts/en/etcd.ts';
  import TypeLine from '../../workbench/terminal/type-line.svelte';
  import { ageText } from '../../../model/lab-clock.ts';
  import { leaseText, lineOf } from './etcdctl.ts';

  const { member }: { member: etcdInside.Member } = $props();
  const texts = $derived(etcdTexts().leases);
</script>

<section aria-label={texts.title}>
  <h3>{texts.title}</h3>
  <p class="soft">{texts.what}</p>
  {#if member.leaseCount === 0}<p>{texts.count(0)}</p>{:else}
    <details>
      <summary>{texts.count(member.leaseCount)}</summary>
      <ul class="rows">
        {#each member.leases as { id, ttlSeconds, remainingSeconds, keys, firstKey } (id)}
          {const granted = $derived(ageText(ttlSeconds * 1_000))}
          <li>
            <code>{leaseText(id)}</code>
            {remainingSeconds === undefined ? texts.stands(granted) : texts.left(ageText(remainingSeconds * 1_000), granted)}
            <div class="soft">
              {#if keys === 0}{texts.noKeys}{:else}<code>{firstKey}</code>{/if}
              {#if keys > 1}{etcdTexts().more(keys - 1)}{/if}
            </div>
          </li>
        {/each}
        {#if member.leaseCount > member.leases.length}<li>{etcdTexts().more(member.leaseCount - member.leases.length)}</li>{/if}
      </ul>
    </details>
  {/if}
  <TypeLine text={texts.list} line={lineOf('lease list')} />
</section>

<!-- A list of name and value pairs. Pairs whose value is undefined or empty are left out. -->
<script lang="ts">
  const { facts }: { facts: readonly (readonly [string, string | number | undefined])[] } = $props();
  /** Lets camelCase names wrap before a capital letter. */
  const wordsOf = (text: string | number | undefined): string[] => String(text).split(/(?<=[a-z])(?=[A-Z])/);
  const shown = $derived(facts.filter(([, value]) => value !== undefined && value !== ''));
</script>

<dl class="compact-text">
  {#each shown as [name, value] (name)}
    <dt class="breakable">
      {#each wordsOf(name) as part, index (index)}{part}<wbr />{/each}
    </dt>
    <dd class="breakable">
      {#each wordsOf(value) as part, index (index)}{part}<wbr />{/each}
    </dd>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: minmax(80px, 108px) minmax(0, 1fr);
    gap: 5px var(--s2h);
    margin: 0 0 var(--s3h);
  }
  dt {
    color: var(--ink-soft);
  }
  dd {
    margin: 0;
    font-variant-numeric: tabular-nums;
  }
</style>

<!--
  Checkboxes for lessons or tasks, in groups. Picked IDs keep their order, and a newly picked one is inserted at its position in the list.
-->
<script lang="ts" generics="Head extends { readonly id: string; readonly title: string; readonly minutes: number }">
  import { homeTexts } from '#texts/en/home.ts';

  interface Props {
    title: string;
    heads: readonly Head[];
    groupOf: (head: Head) => string;
    ids: readonly string[];
    onPicked: (ids: readonly string[]) => void;
  }

  const { title, heads, groupOf, ids, onPicked }: Props = $props();
  const groups = $derived([...new Set(heads.map(groupOf))]);

  function pick(picked: readonly Head[], isOn: boolean): void {
    if (!isOn) return onPicked(ids.filter((id) => !picked.some((head) => head.id === id)));
    const order = heads.map(({ id }) => id);
    const next = [...ids];
    for (const { id } of picked)
      if (!next.includes(id)) next.splice(next.findLastIndex((each) => order.indexOf(each) < order.indexOf(id)) + 1, 0, id);
    onPicked(next);
  }
</script>

<div>
  <h3>{title}</h3>
  {#each groups as group (group)}
    {const members = $derived(heads.filter((head) => groupOf(head) === group))}
    {const count = $derived(members.filter(({ id }) => ids.includes(id)).length)}
    <fieldset class="lesson-choices">
      <legend>
        <label class="tick">
          <input
            type="checkbox"
            checked={count === members.length}
            indeterminate={count > 0 && count < members.length}
            onchange={({ currentTarget }) => pick(members, currentTarget.checked)}
          />
          <b>{group}</b>
        </label>
      </legend>
      {#each members as head (head.id)}
        <label class="tick">
          <input type="checkbox" checked={ids.includes(head.id)} onchange={({ currentTarget }) => pick([head], currentTarget.checked)} />
          <span>{head.title} <span class="soft">· {homeTexts().path.minutes(head.minutes)}</span></span>
        </label>
      {/each}
    </fieldset>
  {/each}
</div>

<style>
  fieldset {
    margin: 0 0 var(--s2);
  }
  fieldset > label {
    margin-left: var(--s5);
  }
</style>

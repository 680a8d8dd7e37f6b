<!-- A table with a row for each student and a column for each lesson or task. A large class is split into pages. -->
<script lang="ts">
  import { teachTexts } from '#texts/en/teach.ts';
  import type { Column } from './columns.ts';
  import type { Student } from './students.ts';
  import Button from '../../../../components/button.svelte';

  const PAGE_ROWS = 60;

  const { students, columns, hasTotals }: { students: readonly Student[]; columns: readonly Column[]; hasTotals: boolean } = $props();
  const texts = $derived(teachTexts().class);
  let shown = $state(PAGE_ROWS);
  const hasOneAssignment = $derived(new Set(students.map(({ assignments }) => assignments.join())).size === 1);

  /** Returns what tells a row from the others, besides its name. */
  const detailsOf = ({ studentIds, hasNamesake, files, assignments }: Student): readonly string[] => [
    ...(hasNamesake && studentIds.length === 0 ? files : studentIds),
    ...(hasOneAssignment ? [] : assignments),
  ];
</script>

<table>
  <thead>
    <tr>
      <th scope="col">{texts.name}</th>
      {#each columns as column, at (at)}
        <th scope="col">
          {column.title}
          {#if hasTotals}
            <small class="fine-print">{texts.doneBy(students.filter((each) => column.cellOf(each)?.isDone).length, students.length)}</small>
          {/if}
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each students.slice(0, shown) as student, row (row)}
      <tr>
        <th scope="row" title={student.files.join('\n')}>
          {student.name}
          {#each detailsOf(student) as detail, at (at)}<small class="fine-print">{detail}</small>{/each}
        </th>
        {#each columns as column, at (at)}
          {const cell = $derived(column.cellOf(student))}
          <td class={{ done: cell?.isDone }}>{cell?.isDone ? '✓ ' : ''}{cell?.text ?? '–'}</td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>
{#if students.length > shown}
  <p class="action"><Button onclick={() => (shown += PAGE_ROWS)}>{texts.more(students.length - shown)}</Button></p>
{/if}

<style>
  table {
    border-spacing: 0;
  }
  th,
  td {
    padding: var(--s1) var(--s3) var(--s1) var(--s1);
    border-bottom: 1px solid var(--line-soft);
    text-align: left;
  }
  td {
    white-space: nowrap;
  }
  th {
    position: sticky;
    min-width: 120px;
    max-width: 220px;
    background: var(--panel);
    overflow-wrap: anywhere;
  }
  thead th {
    top: 0;
    z-index: 1;
    border-color: var(--line-control);
    vertical-align: bottom;
  }
  th:first-child {
    left: 0;
  }
  thead th:first-child {
    z-index: 2;
  }
  small {
    display: block;
    font-weight: 400;
  }
  .done {
    color: var(--ok);
  }
  .action {
    position: sticky;
    left: 0;
    margin-top: var(--s2);
  }
</style>

<!-- The tasks of one CKA domain or the incidents, with the learner's best result in each. -->
<script lang="ts">
  import { DOMAIN_WEIGHTS, type TaskHead } from '#lessons';
  import { getViews } from '../../../state/context.ts';
  import { homeTexts } from '../../../i18n/en/home.ts';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import { practiceTexts } from '../../../i18n/en/practice.ts';
  import ListItem from '../learn/list-item.svelte';
  import type { TaskList } from '../../../state/course/task-list.svelte.ts';

  const { list, group, onChoose }: { list: TaskList; group: TaskHead['domain'] | 'incidents'; onChoose: (id: string) => void } = $props();
  const { learning } = getViews();
  const texts = $derived(practiceTexts().list);
  const heads = $derived(list.heads.filter((head) => (head.isIncident ? 'incidents' : head.domain) === group));

  function statusOf({ id, minutes }: TaskHead): string {
    const best = list.bestOf(id);
    if (learning.task?.task.id === id) return texts.isOpen;
    return !best ? homeTexts().path.minutes(minutes) : list.isSolved(id) ? texts.isSolved : texts.best(best.points, best.of);
  }
</script>

<div class="home-card" data-domain={group}>
  <h3>{group === 'incidents' ? texts.incidents : learnTexts().end.domains[group]}</h3>
  <p class="soft">
    {group === 'incidents' ? texts.incidentsLead : texts.weight(DOMAIN_WEIGHTS[group])} · {texts.solved(
      list.countSolved(heads),
      heads.length,
    )}
  </p>
  <ol class="home-list">
    {#each heads as head, at (head.id)}
      <ListItem
        mark={at + 1}
        isDone={list.isSolved(head.id)}
        isCurrent={learning.task?.task.id === head.id}
        title={head.title}
        status={statusOf(head)}
        onclick={() => onChoose(head.id)}
      />
    {/each}
  </ol>
</div>

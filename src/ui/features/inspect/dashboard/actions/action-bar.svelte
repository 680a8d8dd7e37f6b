<!-- An object's action buttons. Actions that the API server would forbid are disabled, with the reason. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { componentTexts } from '#texts/en/components.ts';
  import { actionTexts } from '#texts/en/dashboard-actions.ts';
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import Confirm from '../../../../components/confirm.svelte';
  import { runApiTask } from '../api-task.ts';
  import { getViews } from '../../../../state/context.ts';
  import { getDashboard, type ShownObject } from '../context.ts';
  import ReadOnlyNote from '../read-only-note.svelte';
  import { accessTo, refusalsOf } from '../permission.svelte.ts';
  import Refusals from '../refusals.svelte';
  import type { Action } from './action.ts';
  import { actionsFor } from './index.ts';
  import Button from '../../../../components/button.svelte';

  const { shown, onEdit }: { shown: ShownObject; onEdit?: (button: HTMLElement) => void } = $props();
  const { lab, parameters } = getViews();
  const { api, task, openTab } = getDashboard();
  const hasTerminal = $derived(parameters.panels.includes('terminal'));
  const actions = $derived(
    actionsFor(shown.resource.kind).filter((action) => (action.act || hasTerminal) && (action.isPossible?.(shown) ?? true)),
  );
  let confirming = $state.raw<Action>();
  let replicas = $state(0);
  let field = $state<HTMLElement>();
  let group = $state<HTMLElement>();
  const nowMs = (): number => lab.lab?.time.now ?? lab.nowMs;
  const refusals = refusalsOf(() => actions.map((action) => ({ ...accessTo(shown, 'get'), ...action.needs(shown) })));
  const editRefusals = refusalsOf(() => (onEdit ? [accessTo(shown, 'update')] : []));

  $effect(() => {
    if (confirming) task.reset(confirming.line(shown, { replicas: replicas ?? 0, nowMs: untrack(nowMs) }));
  });

  async function begin(action: Action): Promise<void> {
    if (task.isBusy) return;
    const question = action.question?.(shown);
    confirming = question && action;
    if (!question) return act(action);
    replicas = question.replicas ?? 0;
    await tick();
    field?.focus();
  }

  /** Returns the focus to the button that opened the prompt. */
  function closeQuestion(): void {
    if (confirming) group?.querySelectorAll('button')[actions.indexOf(confirming) + (onEdit ? 1 : 0)]?.focus();
    confirming = undefined;
    task.reset();
  }

  function answer(isConfirmed: boolean): void {
    if (isConfirmed && confirming) void act(confirming);
    else closeQuestion();
  }

  async function act(action: Action): Promise<void> {
    const input = { replicas: action.question?.(shown).replicas === undefined ? undefined : replicas, nowMs: nowMs() };
    const line = action.line(shown, input);
    closeQuestion();
    if (!action.act) {
      task.reset(line, action.request ? [action.request(shown)] : []);
      return openTab(`${action.title()} ${shown.name}`, line);
    }
    await runApiTask(task, api, line, async (client) => {
      const wanted = await action.act?.(shown, input, client);
      return typeof wanted === 'object' ? void (await client.send(wanted)) : wanted;
    });
  }
</script>

{#if parameters.readonly}
  <div class="actions wrapping-row"><ReadOnlyNote /></div>
{:else}
  <div class="actions wrapping-row" role="group" aria-label={actionTexts().label} bind:this={group}>
    {#if onEdit}
      <Button disabled={editRefusals()[0] !== undefined} title={editRefusals()[0]} onclick={(event) => onEdit(event.currentTarget)}>
        {objectTexts().yaml.edit}
      </Button>
    {/if}
    <!-- Keyed by index, so that the focus stays when Cordon becomes Uncordon. -->
    {#each actions as action, at (at)}
      <Button
        variant={action.isDestructive && 'destructive'}
        disabled={refusals()[at] !== undefined}
        aria-disabled={task.isBusy}
        title={refusals()[at]}
        onclick={() => begin(action)}
      >
        {action.title()}
      </Button>
    {/each}
  </div>
  <Refusals refusals={[...editRefusals(), ...refusals()]} />
  {#if confirming}
    {const question = $derived(confirming.question?.(shown))}
    {#if question?.replicas === undefined}
      {#key confirming}<Confirm
          question={question?.text}
          action={actionTexts().confirm(confirming.title(), shown.name)}
          onAnswer={answer}
        />{/key}
    {:else}
      <form
        class="wrapping-row"
        onsubmit={(event) => {
          event.preventDefault();
          answer(true);
        }}
      >
        <label>
          {question.text}
          <input class="control" type="number" min="0" max="5000" required bind:this={field} bind:value={replicas} />
        </label>
        <Button variant="primary" type="submit">{confirming.title()}</Button>
        <Button onclick={closeQuestion}>{componentTexts().cancel}</Button>
      </form>
    {/if}
  {/if}
{/if}

<style>
  .actions,
  form {
    gap: var(--s1h);
  }
  .actions {
    margin-left: auto;
  }
  form {
    flex: 1 1 100%;
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
  }
  input {
    width: 84px;
  }
</style>

<!-- A lesson or a task in a list: its number or status icon, its title, and its length or the learner's result. -->
<script lang="ts">
  import Icon from '../../../components/icon.svelte';

  interface Props {
    mark: string | number;
    isDone: boolean;
    isCurrent: boolean;
    title: string;
    detail?: string;
    status: string;
    onclick: () => void;
  }

  const { mark, isDone, isCurrent, title, detail, status, onclick }: Props = $props();
</script>

<li>
  <button type="button" aria-current={isCurrent ? 'step' : undefined} {onclick}>
    <span class={['mark lesson-mark', { done: isDone }]} aria-hidden="true">
      {#if isDone}<Icon name="Check" />{:else}{mark}{/if}
    </span>
    <span class="words breakable">
      <b>{title}</b>
      {#if detail}<small class="fine-print">{detail}</small>{/if}
    </span>
    <small class="fine-print">{status}</small>
  </button>
</li>

<style>
  button {
    display: flex;
    align-items: start;
    gap: var(--s2);
    width: calc(100% + 2 * var(--s2));
    margin: 0 calc(-1 * var(--s2));
    padding: var(--s1h) var(--s2);
    border-radius: var(--radius-small);
    text-align: left;
  }
  button:hover {
    background: var(--sunk);
  }
  button[aria-current] {
    background: var(--accent-soft);
  }
  .words {
    flex: 1;
    display: grid;
  }
  b {
    font-weight: 600;
  }
</style>

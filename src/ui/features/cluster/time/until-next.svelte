<!-- A menu that runs the clock until the next election, fault or event and then pauses it, so that the user can step from there. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { timeTexts } from '../../../i18n/en/time.ts';
  import { AWAITABLE } from '../../../state/lab/until-next.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Menu from '../../../components/menu.svelte';

  const { lab } = getViews();
  const texts = $derived(timeTexts());
  const awaited = $derived(lab.clock.until.awaited);
  const items = $derived(
    AWAITABLE.map((next) => ({ title: texts.next[next].title, description: texts.next[next].means, onChoose: () => lab.runUntil(next) })),
  );
</script>

<Menu label={texts.until} {items}>
  {#snippet trigger(props)}
    {@const cancel = { 'aria-pressed': true, title: texts.giveUp, onclick: () => lab.clock.until.wait(undefined) }}
    <Button variant="quiet" disabled={!lab.lab} {...awaited ? cancel : props}
      >{awaited ? texts.next[awaited].waiting : texts.until} <Icon name={awaited ? 'X' : 'ChevronUp'} /></Button
    >
  {/snippet}
</Menu>

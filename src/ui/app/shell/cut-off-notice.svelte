<!-- Names the commands that were cut off when the learner last left this cluster, and offers the way back. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { savingTexts } from '#texts/en/saving.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { textOf } from '#texts/text-of.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Notice from '../../components/notice.svelte';
  import { ask } from '../../components/question.ts';
  import Marked from '../../components/marked.svelte';
  import { clockText } from '../../model/lab-clock.ts';
  import { getViews } from '../../state/context.ts';
  import { UnfinishedCommands } from '../../state/unfinished/unfinished.svelte.ts';

  const CURES = [
    ['helm', /\bhelm\b.* (?:install|upgrade|rollback)\b/],
    ['kubeadm', /\bkubeadm (?:init|join)\b(?! phase)/],
    ['drain', / drain /],
  ] as const;

  const views = getViews();
  const { lab, layout, parameters, terminals } = views;
  const commands = new UnfinishedCommands(views, lab.lab!);
  const { cutOff, hasGoneBack } = $derived(commands);
  const texts = $derived(savingTexts().cutOff);
  const cures = $derived(CURES.filter(([, pattern]) => !hasGoneBack && cutOff?.running.some(({ line }) => pattern.test(line))));
  const isAtPrompt = $derived(['ready', 'typed', 'login'].includes(terminals.front?.tracker?.status ?? ''));
  let isBusy = $state(false);

  async function goBack(): Promise<void> {
    const { label, wallMs } = cutOff!.before!;
    const later = lab.undo.loaded?.history.steps.map((step) => textOf(step.label)) ?? [];
    const lines = [texts.discards(clockText(wallMs)), ...(later.length > 0 ? [texts.includes(later.join('; '))] : []), texts.keeps];
    if (!(await ask({ title: texts.question, code: label, lines, answers: [{ id: 'back', label: texts.act, isDestructive: true }] })))
      return;
    isBusy = true;
    await commands.goBack().catch((error: unknown) => lab.notify(() => reasonOf(error), 'bad'));
    isBusy = false;
    terminals.focus();
  }

  function paste(line: string): void {
    if (parameters.dock || layout.isCompact) layout.show({ terminal: true });
    terminals.focus();
    terminals.front?.paste(line);
  }
</script>

{#if cutOff}
  <Notice isBanner tone={hasGoneBack ? 'info' : 'warning'} data-cut-off>
    <p role="alert">{hasGoneBack ? texts.isBack : texts.lead}</p>
    {#if commands.canGoBack}
      <Button disabled={isBusy || lab.phase === 'booting'} onclick={goBack}>{texts.act}…</Button>
    {/if}
    <Button variant="quiet" disabled={isBusy} aria-label={frameTexts().notices.putAway(texts.lead)} onclick={() => commands.dismiss()}>
      <Icon name="X" />
    </Button>
    <ul>
      {#each cutOff.running as { line, login }, at (at)}{@render command(texts.running, line, login)}{/each}
      {#each cutOff.queued as line, at (at)}{@render command(texts.queued, line)}{/each}
    </ul>
    {#each cures as [name] (name)}<p><Marked text={texts.cures[name]} /></p>{/each}
  </Notice>
{/if}

{#snippet command(status: string, line: string, login?: string)}
  <li>
    <b>{status}</b>
    <code class="truncated" title={line}>{line}{login ? ` (${login})` : ''}</code>
    <Button disabled={isBusy || !isAtPrompt} aria-label="{texts.paste}: {line}" onclick={() => paste(line)}>{texts.paste}</Button>
  </li>
{/snippet}

<style>
  ul {
    width: 100%;
    margin: 0;
    padding: 0;
  }
  li {
    display: grid;
    grid-template-columns: max-content minmax(0, max-content) max-content;
    align-items: center;
    gap: var(--s2);
    margin-bottom: var(--s0h);
  }
</style>

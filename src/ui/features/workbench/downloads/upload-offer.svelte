<!-- Explains why a command couldn't download a file, and offers an upload instead. The focus stays in the terminal. -->
<script lang="ts">
  import { causeOf, downloadTexts } from '#texts/en/downloads.ts';
  import { frameTexts } from '#texts/en/frame.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';
  import { fileNameOf } from '../../../model/download-urls.ts';
  import { getViews } from '../../../state/context.ts';
  import SupplyDialog from './supply-dialog.svelte';

  const { downloads, terminals } = getViews();
  const texts = $derived(downloadTexts());
  /** The URL that the open dialog is for. It doesn't change if another command fails meanwhile. */
  let dialogUrl = $state('');

  function onClose(answer: string): void {
    if (answer) {
      downloads.showOffer({ url: dialogUrl });
      terminals.focus();
    }
    dialogUrl = '';
  }
</script>

{#if downloads.offer}
  {const { url, failure } = $derived(downloads.offer)}
  {const text = $derived(failure ? texts.offer.failed(fileNameOf(url), causeOf(texts, failure)) : texts.offer.supplied(fileNameOf(url)))}
  <Notice isBanner tone={failure ? 'warning' : 'info'}>
    <p role="alert">{failure === 'notTyped' ? `${text} ${texts.offer.pasteIt}` : text}</p>
    {#if failure}<Button onclick={() => (dialogUrl = url)}>{texts.offer.open}</Button>{/if}
    <Button variant="quiet" aria-label={frameTexts().notices.putAway(text)} onclick={() => downloads.showOffer(undefined)}>
      <Icon name="X" />
    </Button>
  </Notice>
{/if}
{#if dialogUrl}<SupplyDialog url={dialogUrl} {onClose} />{/if}

<!-- Puts a text on the clipboard. -->
<script lang="ts">
  import { errorMessage } from '#stdlib';
  import { getViews } from '../state/context.ts';
  import { dashboardTexts } from '../i18n/en/dashboard.ts';

  const { text }: { text: string } = $props();
  const { lab } = getViews();

  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
    } catch (error) {
      lab.notify(dashboardTexts().same.noClipboard(errorMessage(error)));
    }
  }
</script>

<button type="button" class="link" onclick={copy}>{dashboardTexts().same.copy}</button>

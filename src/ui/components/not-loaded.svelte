<!-- In the place of a part whose code could not be fetched. -->
<script lang="ts">
  import { frameTexts } from '../i18n/en/frame.ts';
  import { reasonOf } from '../i18n/reason-of.ts';
  import FailureText from './failure-text.svelte';
  import Notice from './notice.svelte';

  const { error }: { error: unknown } = $props();
</script>

<Notice tone="error"><FailureText text={frameTexts().notLoaded(reasonOf(error))} /></Notice>

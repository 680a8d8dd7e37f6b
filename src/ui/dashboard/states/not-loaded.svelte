<!-- In the place of a part whose code could not be fetched. -->
<script lang="ts">
  import { frameWords } from '../../language/en/frame.ts';
  import { reasonOf } from '../../language/reason-of.ts';

  const { error }: { error: unknown } = $props();
</script>

<p role="alert">{frameWords().notLoaded(reasonOf(error))}</p>

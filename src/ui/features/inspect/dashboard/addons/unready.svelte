<!-- The way to the cause, for an add-on that is installed and does not answer. -->
<script lang="ts">
  import { addonTexts } from '../../../../i18n/en/addons.ts';
  import Linked from '../linked.svelte';
  import ObjectLink from '../object-link.svelte';
  import { ADDONS, type AddonName } from './addons.ts';

  const { name }: { name: AddonName } = $props();
</script>

<p><Linked sentence={addonTexts().unready}><ObjectLink {...ADDONS[name]} /></Linked></p>

<!-- Why there is nothing to click in a page that a teacher embeds, and the way to one where there is. -->
<script lang="ts">
  import { dashboardTexts } from '../../../i18n/en/dashboard.ts';
  import WholeLabLink from './whole-lab-link.svelte';
</script>

<p class="soft">
  {dashboardTexts().lookOnly}
  <WholeLabLink />
</p>

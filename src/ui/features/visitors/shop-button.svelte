<!-- The map's button that deploys the example shop, or whatever is missing of it, and sends visitors to it. -->
<script lang="ts">
  import { visitorTexts } from '#texts/en/visitors.ts';
  import Icon from '../../components/icon.svelte';
  import { getViews } from '../../state/context.ts';

  const { offer }: { offer: 'deploy' | 'visit' } = $props();
  const views = getViews();
  const { visitors, notices } = views.lab;
  const texts = $derived(visitorTexts().shop);

  async function deploy(): Promise<void> {
    const { deployShop } = await notices.untilLoaded(() => import('./deploy-shop.ts'));
    await deployShop(views);
  }
</script>

<button type="button" tabindex="-1" data-does="deploy-shop" aria-disabled={visitors.isShopStarting} onclick={deploy}>
  <span class="truncated"><Icon name="Users" /> {visitors.isShopStarting ? texts.waiting : texts[offer]}</span>
</button>

<style>
  button {
    position: relative;
    display: flex;
    align-items: center;
    justify-content: center;
    min-width: 0;
    padding: 0 var(--s3);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
    background: var(--panel);
    color: var(--accent);
    outline-offset: -2px;
  }
  button:hover {
    background: var(--accent-soft);
  }
  button[aria-disabled='true'] {
    border-color: transparent;
    background: var(--off);
    color: var(--ink-soft);
    cursor: default;
  }
  @media (pointer: coarse) {
    button::after {
      content: '';
      position: absolute;
      inset: -10px 0 -8px;
    }
  }
</style>

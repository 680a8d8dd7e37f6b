<!-- A button. Use `aria-disabled` instead of `disabled` if it has to keep the focus. -->
<script lang="ts">
  import type { HTMLButtonAttributes } from 'svelte/elements';

  interface Props extends HTMLButtonAttributes {
    /** A screen has at most one `primary` button. A `quiet` one has no border, and belongs in a bar. */
    variant?: 'primary' | 'destructive' | 'quiet' | 'link' | false | undefined;
    isLarge?: boolean;
    element?: HTMLElement | undefined;
  }

  // eslint-disable-next-line prefer-const -- Svelte allows only one $props(), and a bindable prop needs let
  let { variant, isLarge, element = $bindable(), class: className, children, ...rest }: Props = $props();
</script>

<button type="button" class={[variant !== 'link' && 'control', variant, isLarge && 'large', className]} bind:this={element} {...rest}>
  {@render children?.()}
</button>

<!-- A menu and a popover with their buttons, in the corner where they have the least room. -->
<script lang="ts">
  import Button from '../../../../src/ui/components/button.svelte';
  import Menu from '../../../../src/ui/components/menu.svelte';
  import Popover from '../../../../src/ui/components/popover.svelte';

  const { onChoose }: { onChoose: (title: string) => void } = $props();
  const items = ['Kill', 'Stop', 'Freeze'].map((title) => ({ title, onChoose: () => onChoose(title) }));
</script>

<div style="position: fixed; right: 0; bottom: 0; overflow: hidden">
  <Menu label="Actions" items={[...items, false]}>{#snippet trigger(props)}<Button {...props}>Actions</Button>{/snippet}</Menu>
  <Popover label="Columns">
    {#snippet trigger(props)}<Button {...props}>Columns</Button>{/snippet}
    <label><input type="checkbox" /> A column with a long name</label>
  </Popover>
  <Button>Other</Button>
</div>

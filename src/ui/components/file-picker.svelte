<!-- A button that asks for a file, by default a lesson's. The same one may be chosen again. -->
<script lang="ts">
  interface Props {
    label: string;
    accept?: string;
    isMultiple?: boolean;
    onChosen: (file: File, ...more: File[]) => unknown;
  }

  const { label, accept = '.md,.markdown,.txt', isMultiple = false, onChosen }: Props = $props();
  let input: HTMLInputElement;

  function take(): void {
    const [file, ...more] = input.files ?? [];
    input.value = '';
    if (file) onChosen(file, ...more);
  }
</script>

<button type="button" class="verb" onclick={() => input.click()}>{label}</button>
<input type="file" {accept} multiple={isMultiple} hidden bind:this={input} onchange={take} />

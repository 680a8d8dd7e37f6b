<!-- An image in a lesson. A course's own images come from its archives. -->
<script lang="ts">
  import { encodeBase64 } from '#stdlib';
  import { courseFile } from '../../../state/course/course-file.ts';

  const { address, alt }: { address: string; alt: string } = $props();

  /** Browsers detect every format but SVG. Unlike a blob, a `data:` SVG that is opened in a tab can't script the lab's origin. */
  async function sourceOf(path: string): Promise<string> {
    const bytes = await courseFile(path);
    return bytes ? `data:image/${/\.svg($|[?#])/i.test(path) ? 'svg+xml' : 'png'};base64,${encodeBase64(bytes)}` : path;
  }
</script>

{#await sourceOf(address) then src}<img {src} {alt} />{:catch}{alt}{/await}

<style>
  img {
    max-width: 100%;
  }
</style>

<!-- An image in a lesson. If it belongs to an author's course, it's read from that course's files. -->
<script lang="ts">
  import { encodeBase64 } from '#stdlib';
  import { courseFile } from '../../../state/course/course-file.ts';

  const { address, alt }: { address: string; alt: string } = $props();

  /**
   * Returns a `data:` URL for a course's image. Unlike a blob URL, it can't script the lab's origin if an SVG is opened in a tab. Any
   * format but SVG is labeled PNG, and browsers detect the real one.
   */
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

<!-- The placeholder that is shown until the lab is clicked or scrolled into view. It starts no machine and locks no cluster. -->
<script lang="ts">
  import type { ClusterSpec } from '#spec';
  import { componentTexts } from '#texts/en/components.ts';
  import { embedTexts } from '#texts/en/embed.ts';
  import { frameTexts } from '#texts/en/frame.ts';
  import { builtInLanguage } from '#texts/languages.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { getViews } from '../../state/context.ts';
  import { needsOwnFile } from '../../state/offered.ts';
  import { mapHeightPx, reportHeight, WANTED_PX } from './heights.ts';
  import { STILL_HEADS, type StillHead } from './still-heads.ts';
  import StillPicture from './still-picture.svelte';
  import { isView } from '../../state/named-panels.ts';
  import { newClusterSpec } from '../../state/parameters.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';

  /** The height of the lab's header, task and collapsed terminal. Reserving it keeps the host page from shifting when the lab starts. */
  const AROUND_MAP_PX = 148;
  /** The default cluster spec. The lesson, task or URL can override each field. */
  const SMALLEST: Partial<ClusterSpec> = { controlPlanes: 1, workers: 1 };

  const { parameters, startup } = getViews();
  const texts = $derived(embedTexts().still);
  const kind = parameters.task !== undefined ? 'task' : parameters.lesson !== undefined ? 'lesson' : undefined;
  const id = parameters.task?.id ?? parameters.lesson;
  const file = id && needsOwnFile(id) ? id : undefined;
  let head = $state.raw<StillHead | undefined>(file ? undefined : STILL_HEADS[`${kind}/${id}`]);
  let problem = $state.raw<unknown>();
  let widthPx = $state(0);
  const shape = $derived({ ...SMALLEST, ...(kind ? head?.shape : newClusterSpec(parameters)) });
  const isEtcd = parameters.panels.find(isView) === 'etcd';

  async function readOwnFile(url: string): Promise<void> {
    const { title, cluster } = await (await import('../../features/course/teach/own-lessons.ts')).readOwnHead(url);
    head = { title: { en: title }, shape: cluster };
  }

  async function load(): Promise<void> {
    problem = undefined;
    if (file) await readOwnFile(file).catch((error: unknown) => (problem = error));
  }
  let loading = load();

  /**
   * Starts the lab only if the lesson's file has loaded, and retries a failed load first. Otherwise the cluster wouldn't match the lesson.
   */
  async function start(): Promise<void> {
    if (problem) loading = load();
    await loading;
    if (!problem) startup.start();
  }

  function startWhenVisible(element: HTMLElement): () => void {
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) void start();
    });
    observer.observe(element);
    return () => observer.disconnect();
  }

  $effect(() => {
    const labPx = isEtcd ? WANTED_PX.view : mapHeightPx(shape, widthPx) + AROUND_MAP_PX;
    if (widthPx > 0) reportHeight(labPx);
  });
</script>

<main class="flex-column" bind:clientWidth={widthPx} {@attach parameters.start === 'visible' && startWhenVisible}>
  <h1 class={{ 'visually-hidden': !head }}>{head ? (head.title[builtInLanguage()] ?? head.title.en) : frameTexts().title}</h1>
  {#if problem}<p role="alert">{reasonOf(problem)}</p>{/if}
  <StillPicture {shape} {isEtcd} />
  <Button variant="primary" isLarge onclick={start}>
    {#if !problem}<Icon name="Play" />{/if}
    {problem ? componentTexts().retry : kind === 'task' ? texts.startTask : kind ? texts.startLesson : texts.start}
  </Button>
  <p class="soft">{texts.means}</p>
</main>

<style>
  main {
    position: relative;
    height: 100%;
    justify-content: center;
    gap: var(--s2);
    padding: var(--s2);
  }
  main > :global(button) {
    flex: none;
    align-self: center;
  }
  /* Stretches the button's click area over the whole picture. */
  main > :global(button::after) {
    content: '';
    position: absolute;
    inset: 0;
  }
  h1 {
    margin-bottom: var(--s2);
    font-size: var(--text-title);
  }
  h1,
  p {
    text-align: center;
  }
</style>

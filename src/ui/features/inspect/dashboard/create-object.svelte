<!-- The editor for creating objects from YAML. A server-side dry run validates them first. -->
<script lang="ts">
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import { getViews } from '../../../state/context.ts';
  import type { Saved } from './plan.ts';
  import { listPath, type Resource } from './resources.ts';
  import { skeletonOf } from './skeletons.ts';
  import YamlEditor from './yaml-editor.svelte';

  interface Props {
    resource: Resource;
    namespace: string;
    onDone: () => void;
  }
  const { resource, namespace, onDone }: Props = $props();
  const { router } = getViews();

  /** Goes to the new object if it's the only one, and of this list's kind. Otherwise the list names them all. */
  function close(saved?: Saved): void {
    const [first, ...others] = saved?.created ?? [];
    const { name, namespace: own = '' } = first?.metadata ?? {};
    if (first?.kind === resource.kind && name && others.length === 0) router.showObject(resource.plural, own, name);
    onDone();
  }
</script>

<section class="flex-column fill" aria-label={dashboardTexts().list.newObject(resource.kind)}>
  <YamlEditor
    original={skeletonOf(resource, namespace)}
    path={listPath(resource, namespace)}
    createsIn={namespace}
    line="kubectl create -f {resource.kind.toLowerCase()}.yaml"
    onClose={close}
  />
</section>

<style>
  section {
    overflow: auto;
    padding: var(--s2h) var(--s4);
  }
</style>

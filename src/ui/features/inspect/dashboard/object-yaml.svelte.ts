/** Reads an object's YAML from the API server, and reads it again whenever the object changes. */
import { errorMessage } from '#stdlib';
import { getDashboard, type ShownObject } from './context.ts';
import { objectPath } from './resources.ts';
import { withoutManagedFields } from './yaml-text.ts';

/** Follows an object's YAML. While `shown` returns undefined, it keeps the last text. Call it during component initialization. */
export function followYaml(shown: () => ShownObject | undefined): { readonly text: string; readonly problem: string } {
  const { api } = getDashboard();
  const yaml = $state({ text: '', problem: '' });
  const object = $derived(shown());
  const path = $derived(object && objectPath(object.resource, object.namespace, object.name));
  const version = $derived(object?.object.metadata.resourceVersion);
  let [requested, applied] = [0, 0];

  async function read(from: string, request: number): Promise<void> {
    try {
      const text = withoutManagedFields(await api.text(from, 'application/yaml'));
      if (request < applied) return;
      [applied, yaml.text, yaml.problem] = [request, text, ''];
    } catch (error) {
      yaml.problem = errorMessage(error);
    }
  }
  $effect(() => {
    if (path && version) void read(path, ++requested);
  });
  return yaml;
}

/** Whether the dashboard's user may do something, asked of the API server before it is tried. */
import { errorMessage } from '#stdlib';
import { actionTexts } from '../../../i18n/en/dashboard-actions.ts';
import type { Access } from './api.svelte.ts';
import { getDashboard } from './context.ts';
import { pathName, type Resource } from './resources.ts';

/** A verb on an object, or on a list. */
export function accessTo({ resource, namespace, name }: { resource: Resource; namespace: string; name?: string }, verb: string): Access {
  const group = resource.root.startsWith('/apis/') ? (resource.root.split('/')[2] ?? '') : '';
  return { verb, group, resource: pathName(resource), namespace: resource.isNamespaced ? namespace : '', name };
}

/** For each access why it is refused, in words; nothing where it is allowed, or not yet known. Called while a component begins. */
export function refusalsOf(accesses: () => readonly Access[]): () => readonly (string | undefined)[] {
  const { api } = getDashboard();
  /** Text, which stays the same however often the object changes. */
  const asked = $derived(JSON.stringify(accesses()));
  let refusals = $state.raw<readonly (string | undefined)[]>([]);

  async function review(access: Access): Promise<string | undefined> {
    try {
      const what = [access.resource, access.subresource].filter(Boolean).join('/');
      return (await api.may(access)) ? undefined : actionTexts().mayNot(`${access.verb} ${what}`);
    } catch (error) {
      return errorMessage(error);
    }
  }
  $effect(() => {
    let isCurrent = true;
    void Promise.all((JSON.parse(asked) as Access[]).map(review)).then((answers) => isCurrent && (refusals = answers));
    return () => (isCurrent = false);
  });
  return () => refusals;
}

/** Saves the user's edit of one object, and keeps what others have changed in the meantime. */
import { deepEqual } from '#apimachinery';
import { readYaml } from '#stdlib/yaml';
import { dashboardTexts } from '#texts/en/dashboard.ts';
import { Refusal } from '../../../state/lab/refusal.ts';
import type { Client } from './api-task.ts';
import type { Api } from './api.svelte.ts';
import { mergeEdit, type Conflict } from './merge-edit.ts';
import { readObjects, sendObject, YAML, type Plan } from './plan.ts';
import { withoutManagedFields } from './yaml-text.ts';

/** How often to try if the object keeps changing between the read and the write. */
const TRIES_MAX = 10;

const fieldsOf = (conflicts: readonly Conflict[]): string => conflicts.map(({ field }) => field).join(', ');

/** Dry-runs the changes from the text `base` to `text`. Saving replaces only those changes of others that the plan has warned about. */
export async function checkUpdate(api: Client & Pick<Api, 'text'>, path: string, base: string, text: string): Promise<Plan> {
  const [mine, ...others] = readObjects(text);
  if (others.length > 0) throw new Error(dashboardTexts().yaml.onlyOne);

  async function send(client: Client, reviewed?: readonly Conflict[]): Promise<{ before: string; after: string; conflicts: Conflict[] }> {
    for (let tries = 1; ; tries++) {
      const before = withoutManagedFields(await api.text(path, YAML));
      const { merged, conflicts } = mergeEdit(readYaml(base) as object, mine!, readYaml(before) as object);
      const unseen = conflicts.filter((conflict) => reviewed?.every((each) => !deepEqual(each, conflict)));
      if (unseen.length > 0) throw new Error(dashboardTexts().yaml.newConflict(fieldsOf(unseen)));
      try {
        return { before, after: await sendObject(client, 'PUT', path, merged, !reviewed), conflicts };
      } catch (error) {
        if (!(error instanceof Refusal) || error.code !== 409 || tries === TRIES_MAX) throw error;
      }
    }
  }

  const { before, after, conflicts } = await send(api);
  return {
    before,
    after,
    warnings: conflicts.length > 0 ? [dashboardTexts().yaml.conflict(fieldsOf(conflicts))] : [],
    async save(client) {
      await send(client, conflicts);
      return { summary: () => dashboardTexts().yaml.stored, created: [] };
    },
  };
}

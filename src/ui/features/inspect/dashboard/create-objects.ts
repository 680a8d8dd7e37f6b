/** Creates every object in a text, as `kubectl create -f` does: in order, each in its own namespace, and continuing after an error. */
import { errorMessage } from '#stdlib';
import { readYaml, writeYaml } from '#stdlib/yaml';
import { dashboardTexts } from '#texts/en/dashboard.ts';
import { Refusal } from '../../../state/lab/refusal.ts';
import type { Client } from './api-task.ts';
import { readObjects, sendObject, type Manifest, type Plan, type Saved } from './plan.ts';
import { listPath } from './resources.ts';

/**
 * The refusals that don't say that the object itself is invalid. A dry run stores nothing, so it also gives them for an object that needs
 * an earlier one, such as its Namespace or ServiceAccount.
 */
const CIRCUMSTANTIAL_CODES = [403, 404, 409];

interface Discovery {
  readonly resources: readonly { readonly name: string; readonly kind: string; readonly namespaced: boolean }[];
}

/** An object, and a key that stays the same for as long as the user doesn't change it. */
interface Wanted {
  readonly object: Manifest;
  readonly key: string;
}

const isNotFound = (error: unknown): boolean => error instanceof Refusal && error.code === 404;

function titleOf({ kind, metadata }: Manifest): string {
  const name = metadata?.name ?? metadata?.generateName ?? '';
  return `${kind} ${metadata?.namespace ? `${metadata.namespace}/` : ''}${name}`.trim();
}

/** One editor's new objects. It remembers those that it has created, so that a second try sends only the rest. */
export class Creation {
  readonly #created = new Map<string, { readonly path: string; readonly object: Manifest }>();

  /** Dry-runs the objects. `namespace` is for those that name none. Rejects if one is invalid, or if none can be created. */
  async check(client: Client, text: string, namespace: string): Promise<Plan> {
    const texts = dashboardTexts().yaml;
    const counts = new Map<string, number>();
    const wanted = readObjects(text).map((object): Wanted => {
      const yaml = writeYaml(object);
      counts.set(yaml, (counts.get(yaml) ?? 0) + 1);
      return { object, key: `${counts.get(yaml)} ${yaml}` };
    });
    const [shown, refusals, skipped]: [string[], string[], string[]] = [[], [], []];
    let isValid = true;
    for (const { object, key } of wanted) {
      try {
        const earlier = await this.#existing(client, key);
        if (earlier) skipped.push(texts.createdEarlier(titleOf(earlier)));
        else shown.push(await sendObject(client, 'POST', await pathFor(client, object, namespace), object, true));
      } catch (error) {
        isValid &&= error instanceof Refusal && CIRCUMSTANTIAL_CODES.includes(error.code);
        refusals.push(`${titleOf(object)}: ${errorMessage(error)}`);
        shown.push(writeYaml(object));
      }
    }
    // Refusals come first, because a small screen shows only a few lines.
    if (!isValid || refusals.length === wanted.length) throw new Error([...refusals, ...skipped].join('\n'));
    return {
      before: '',
      after: shown.join('---\n'),
      warnings: refusals.length > 0 ? [...refusals, texts.triedInOrder, ...skipped] : skipped,
      save: (saving) => this.#save(saving, wanted, namespace),
    };
  }

  /** Rejects with a line for each object if any of them fails. */
  async #save(client: Client, wanted: readonly Wanted[], namespace: string): Promise<Saved> {
    const [created, failures]: [Manifest[], string[]] = [[], []];
    for (const { object, key } of wanted) {
      try {
        if (!this.#created.has(key)) {
          const path = await pathFor(client, object, namespace);
          const stored = readYaml(await sendObject(client, 'POST', path, object, false)) as Manifest;
          this.#created.set(key, { path: `${path}/${encodeURIComponent(stored.metadata?.name ?? '')}`, object: stored });
        }
        created.push(this.#created.get(key)!.object);
      } catch (error) {
        failures.push(dashboardTexts().yaml.notCreated(titleOf(object), errorMessage(error)));
      }
    }
    const summary = (): string => dashboardTexts().yaml.created(created.map(titleOf).join(', '));
    if (failures.length > 0) throw new Error([...failures, ...(created.length > 0 ? [summary()] : [])].join('\n'));
    return { summary, created };
  }

  /** Returns the object that an earlier try has created, unless it was deleted or undone since. */
  async #existing(client: Client, key: string): Promise<Manifest | undefined> {
    const earlier = this.#created.get(key);
    if (!earlier) return undefined;
    try {
      if ((await client.read<Manifest>(earlier.path)).metadata?.uid === earlier.object.metadata?.uid) return earlier.object;
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    this.#created.delete(key);
    return undefined;
  }
}

/** Asks the API server where objects of this kind are created. */
async function pathFor(client: Client, { apiVersion, kind, metadata }: Manifest, namespace: string): Promise<string> {
  const root = `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion.split('/').map(encodeURIComponent).join('/')}`;
  const discovery = await client.read<Partial<Discovery>>(root).catch((error: unknown) => {
    if (!isNotFound(error)) throw error;
  });
  const found = discovery?.resources?.find((each) => each.kind === kind && !each.name.includes('/'));
  if (!found) throw new Refusal(dashboardTexts().yaml.unknownKind(kind, apiVersion), 404);
  return listPath({ kind, root, plural: found.name, isNamespaced: found.namespaced }, encodeURIComponent(metadata?.namespace || namespace));
}

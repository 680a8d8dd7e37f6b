/** What the YAML editor's dry run produces, for creating and for updating. */
import type { KubeObject } from '#diagnoses';
import { isObject } from '#stdlib';
import { readYamlDocuments, readYamlStrict, writeYaml } from '#stdlib/yaml';
import { dashboardTexts } from '#texts/en/dashboard.ts';
import type { Client } from './api-task.ts';
import { withoutManagedFields } from './yaml-text.ts';

export const YAML = 'application/yaml';

export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata?: Partial<KubeObject['metadata']> & { readonly generateName?: string };
  readonly items?: unknown;
}

export interface Saved {
  readonly summary: () => string;
  /** The new objects, as the API server returned them. */
  readonly created: readonly Manifest[];
}

/** A change that the user can review, and then save. */
export interface Plan {
  readonly before: string;
  readonly after: string;
  /** What the user should know before saving, one line each. */
  readonly warnings: readonly string[];
  save(client: Client): Promise<Saved>;
}

function objectsIn(value: unknown, number: number): Manifest[] {
  if (!isObject(value) || typeof value.apiVersion !== 'string' || typeof value.kind !== 'string')
    throw new Error(dashboardTexts().yaml.noKind(number));
  const { apiVersion, kind, items } = value;
  if (!kind.endsWith('List') || !Array.isArray(items)) return [value as unknown as Manifest];
  // The items of a typed list, such as a PodList, may leave out their own type.
  const type = kind === 'List' ? {} : { apiVersion, kind: kind.slice(0, -'List'.length) };
  return items.flatMap((item: unknown) => objectsIn(isObject(item) ? { ...type, ...item } : item, number));
}

/** Returns the objects in all documents and Lists of a text. Throws if there are none, or if one has no type. */
export function readObjects(text: string): Manifest[] {
  const objects = readYamlDocuments(text, readYamlStrict).flatMap((value, at) => objectsIn(value, at + 1));
  if (objects.length === 0) throw new Error(dashboardTexts().yaml.noObject);
  return objects;
}

/** Sends an object, and returns the API server's version of it as YAML. */
export async function sendObject(client: Client, method: 'POST' | 'PUT', path: string, object: object, isDryRun: boolean): Promise<string> {
  const query = `?fieldValidation=Strict${isDryRun ? '&dryRun=All' : ''}`;
  return withoutManagedFields(await client.send({ method, path: path + query, body: writeYaml(object), type: YAML, accept: YAML }));
}

/** Parses manifests into objects. Pure. */
import { errorMessage, isObject } from '#stdlib';
import { readYaml, readYamlDocuments } from '#stdlib/yaml';

/** A reason why the drill can't run, worded for the user. */
export class InputError extends Error {}

/** An object as the user wrote it. Only the API server validates it, so any field may have the wrong type. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name?: string; readonly namespace?: string; readonly [field: string]: unknown };
  readonly [field: string]: unknown;
}

export interface Entry {
  readonly object: Manifest;
  /** The file, kustomization or chart that it came from. */
  readonly source: string;
}

/** Returns the value at a path of fields, or undefined. */
export const fieldOf = (value: unknown, ...path: string[]): unknown =>
  path.reduce((parent, field) => (isObject(parent) ? parent[field] : undefined), value);

export function textAt(value: unknown, ...path: string[]): string | undefined {
  const found = fieldOf(value, ...path);
  return typeof found === 'string' ? found : undefined;
}

export function listAt(value: unknown, ...path: string[]): unknown[] {
  const found = fieldOf(value, ...path);
  return Array.isArray(found) ? found : [];
}

export const groupOf = ({ apiVersion }: Manifest): string => (apiVersion.includes('/') ? apiVersion.split('/')[0]! : '');

export const nameOf = ({ metadata }: Pick<Manifest, 'metadata'>): string =>
  [metadata.namespace, metadata.name ?? textAt(metadata, 'generateName')].filter(Boolean).join('/');

export const labelOf = (object: Manifest): string => `${object.kind} ${nameOf(object)}`.trim();

function jsonDocuments(text: string): unknown[] | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  try {
    // jq prints one object after another.
    return JSON.parse(`[${text.replace(/\}\n+\{/g, '},{')}]`) as unknown[];
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Returns the documents of a YAML or JSON text that has Unix line endings. An error names the line in the whole text. */
export function parseDocuments(text: string, source: string): unknown[] {
  let current = '';
  try {
    return jsonDocuments(text) ?? readYamlDocuments(text, (part) => readYaml((current = part)));
  } catch (error) {
    const linesBefore = text.slice(0, Math.max(0, text.indexOf(current))).split('\n').length - 1;
    const message = errorMessage(error).replace(/\bline (\d+)/, (_, line: string) => `line ${Number(line) + linesBefore}`);
    const advice = current.includes('{{') ? "\nIf it's a template, render it first, or name its chart's folder." : '';
    throw new InputError(`${source}: ${message}${advice}`);
  }
}

/** Whether a document is meant for a cluster, even if it's incomplete. Other tools' settings can have a kind too. */
export function looksLikeManifest(document: unknown): boolean {
  if (Array.isArray(document)) return document.some(looksLikeManifest);
  const [apiVersion, kind] = [textAt(document, 'apiVersion'), textAt(document, 'kind')];
  if (kind === 'Config' && /^(v1$|skaffold\/)/.test(apiVersion ?? '')) return false;
  return [apiVersion, kind, fieldOf(document, 'metadata')].filter(Boolean).length >= 2;
}

/** Returns the objects of some documents, with each List replaced by its items. */
export function entriesOf(documents: readonly unknown[], source: string): Entry[] {
  return documents.flatMap((document, index): Entry[] => {
    if (Array.isArray(document)) return entriesOf(document, source);
    const [apiVersion, kind] = [textAt(document, 'apiVersion'), textAt(document, 'kind')];
    if (!isObject(document) || !apiVersion || !kind)
      throw new InputError(
        `${source}: document ${index + 1} isn't a Kubernetes object, because it has no ${kind ? 'apiVersion' : 'kind'}.`,
      );
    if (kind.endsWith('List') && 'items' in document) {
      // The items of a typed list, such as a DeploymentList, needn't repeat their kind.
      const items = listAt(document, 'items').map((item) => (isObject(item) ? { apiVersion, kind: kind.slice(0, -4), ...item } : item));
      return entriesOf(items, source);
    }
    const metadata = isObject(document['metadata']) ? document['metadata'] : {};
    for (const field of ['name', 'namespace'])
      if (typeof (metadata[field] ?? '') !== 'string')
        throw new InputError(`${source}: the metadata.${field} of a ${kind} isn't a string. Put it in quotes.`);
    return [{ object: { ...document, apiVersion, kind, metadata }, source }];
  });
}

/** Reads the kuberc file, which holds a user's aliases and default flags (pkg/kuberc). */
import type { Process } from '#host';
import { releaseOf, type Release } from '#releases';
import { readYaml, YamlError } from '#stdlib/yaml';
import { CommandError } from '../errors.ts';
import type { KubercFile } from './location.ts';

/** An entry in `aliases` or `defaults`. Only an alias has a name and arguments. */
export interface Entry {
  readonly name?: string;
  readonly command?: string;
  readonly prependArgs?: readonly string[];
  readonly appendArgs?: readonly string[];
  readonly options?: readonly { readonly name?: string; readonly default?: string }[] | null;
}

export interface Preferences {
  readonly aliases?: readonly Entry[];
  readonly defaults?: readonly Entry[];
}

export const PREFERENCE_TYPE = { apiVersion: 'kubectl.config.k8s.io/v1beta1', kind: 'Preference' } as const;

/** For each kuberc API version, the names that it uses instead of `defaults` and `options`. */
const FIELD_NAMES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  [PREFERENCE_TYPE.apiVersion]: {},
  'kubectl.config.k8s.io/v1alpha1': { defaults: 'overrides', options: 'flags' },
};

type Shape = 'string' | [Shape] | { readonly [field: string]: Shape };

function preferenceShape(release: Release): Shape {
  const options: Shape = [{ name: 'string', default: 'string' }];
  return {
    apiVersion: 'string',
    kind: 'string',
    defaults: [{ command: 'string', options }],
    aliases: [{ name: 'string', command: 'string', prependArgs: ['string'], appendArgs: ['string'], options }],
    // These fields are accepted but have no effect, because the lab never runs credential plugins.
    ...(release.has('kubercPluginPolicy') && { credentialPluginPolicy: 'string', credentialPluginAllowlist: [{ name: 'string' }] }),
  };
}

interface Decoded {
  readonly preferences: Preferences;
  readonly unknownFields: readonly string[];
}

/** Decodes one YAML document. Throws CommandError or YamlError. */
function decode(text: string, release: Release): Decoded {
  const document = readYaml(text) as { apiVersion?: string; kind?: string } | null;
  const names = Object.entries(FIELD_NAMES).find(([version]) => version === document?.apiVersion)?.[1];
  if (!names || document?.kind !== PREFERENCE_TYPE.kind) throw new CommandError(`it isn't a Preference of ${PREFERENCE_TYPE.apiVersion}`);
  const unknownFields: string[] = [];
  const read = (value: unknown, shape: Shape, path: string): unknown => {
    if (value === null) return shape === 'string' ? '' : {};
    if (typeof value !== typeof shape || Array.isArray(value) !== Array.isArray(shape))
      throw new CommandError(`${path} must be a ${shape === 'string' ? shape : Array.isArray(shape) ? 'list' : 'map'}`);
    if (shape === 'string') return value;
    if (Array.isArray(shape)) return (value as unknown[]).map((item, at) => read(item, shape[0], `${path}[${at}]`));
    const fields: Record<string, unknown> = {};
    for (const [key, item] of Object.entries(value as object)) {
      const field = Object.keys(shape).find((name) => (names[name] ?? name) === key);
      const below = path ? `${path}.${key}` : key;
      if (!field) unknownFields.push(below);
      else if (item !== null) fields[field] = read(item, shape[field]!, below);
    }
    return fields;
  };
  return { preferences: read(document, preferenceShape(release), '') as Preferences, unknownFields: unknownFields.sort() };
}

/** Returns the file's first valid document, and calls `onSkipped` for each one before it. Throws CommandError. */
export function readKuberc(process: Process, { name, path }: KubercFile, onSkipped: (reason: string) => void): Decoded {
  const stat = process.files.stat(path);
  if (stat?.kind !== 'file') throw new CommandError(stat ? `read ${name}: is a directory` : `open ${name}: no such file or directory`);
  const documents = process.files
    .readText(path)
    .split(/^---.*$/m)
    .filter((text) => text.trim() !== '');
  if (documents.length === 0) return { preferences: {}, unknownFields: [] };
  for (const [at, text] of documents.entries()) {
    try {
      return decode(text, releaseOf(process));
    } catch (error) {
      if (!(error instanceof CommandError || error instanceof YamlError)) throw error;
      onSkipped(`strict decoding error for entry ${at + 1} in ${name}: ${error.message}`);
    }
  }
  throw new CommandError(`no valid preferences found in ${name}, use --v=5 to see details`);
}

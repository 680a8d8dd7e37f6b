/** Completes flag values: output formats, namespaces, contexts, containers and fixed choices. */
import type { FlagSpec } from '../flags.ts';
import type { Session } from '../session.ts';
import { configNames, containersOf, namesOf } from './names.ts';
import { files, manifests, offerValues, type Offer } from './offer.ts';

const OBJECT_FORMATS = [
  'json',
  'yaml',
  'kyaml',
  'name',
  'go-template',
  'go-template-file',
  'template',
  'templatefile',
  'jsonpath',
  'jsonpath-as-json',
  'jsonpath-file',
];
const TABLE_FORMATS = ['custom-columns', 'custom-columns-file', 'wide'];

/** Flags with a fixed set of values. */
const FIXED_CHOICES: Readonly<Record<string, readonly string[]>> = {
  'dry-run': ['none', 'server', 'client'],
  cascade: ['background', 'orphan', 'foreground'],
  restart: ['Always', 'OnFailure', 'Never'],
  'image-pull-policy': ['Always', 'IfNotPresent', 'Never'],
  'override-type': ['json', 'merge', 'strategic'],
  validate: ['strict', 'warn', 'ignore'],
};

/** Returns the output formats that a command supports, by reading them from the help text of its -o flag. */
const formatsOf = ({ help }: FlagSpec): string[] =>
  [...OBJECT_FORMATS, ...TABLE_FORMATS].filter((format) => help.split(/[^\w-]+/).includes(format));

/** Returns the completions for a flag's value. `args` holds the positional arguments so far. */
export async function completeFlagValue(session: Session, spec: FlagSpec, typed: string, args: readonly string[]): Promise<Offer> {
  const among = (texts: readonly string[]): Offer => offerValues(texts.filter((text) => text.startsWith(typed)));
  const { name } = spec;
  if (name === 'namespace') return among(await namesOf(session, 'namespaces'));
  if (name === 'container') return among(await containersOf(session, args[0]));
  if (['context', 'cluster', 'user'].includes(name)) return among(configNames(session, name));
  if (name === 'filename') return manifests();
  if (name === 'output') return among(formatsOf(spec));
  const choices = FIXED_CHOICES[name];
  return choices ? among(choices) : files();
}

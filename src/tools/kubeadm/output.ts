/** The structured formats of `--output`: JSON, YAML and JSONPath. */
import { parseJsonPath } from '#apimachinery';
import type { Flags } from '#stdlib';
import { writeYaml } from '#stdlib/yaml';
import { CommandError } from './command-error.ts';

const API_VERSION = 'output.kubeadm.k8s.io/v1alpha3';
const FORMATS = 'go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,template,templatefile,text,yaml';

/** Prints objects of one kind. */
export type ObjectPrinter = (kind: string, objects: readonly object[]) => string;

function sortedByKey(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortedByKey);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(([, inner]) => inner !== undefined);
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, inner]) => [key, sortedByKey(inner)]));
}

const printEach =
  (print: (object: object) => string, separator = ''): ObjectPrinter =>
  (kind, objects) =>
    objects.map((object) => print({ kind, apiVersion: API_VERSION, ...object })).join(separator);

/**
 * Returns the printer for `--output`, or undefined for plain text, which each command formats itself. Throws CommandError for an
 * unsupported format.
 */
export function printerOf(flags: Flags): ObjectPrinter | undefined {
  const given = flags.text('output') || 'text';
  const [format = ''] = given.split('=');
  if (given === 'text') return undefined;
  if (given === 'json') return printEach((object) => `${JSON.stringify(object, undefined, 4)}\n`);
  if (given === 'yaml') return printEach((object) => writeYaml(sortedByKey(object)), '---\n');
  if (format === 'jsonpath') {
    const template = given.slice('jsonpath='.length);
    if (template === '') throw new CommandError('could not construct output printer: template format specified but no template given');
    const path = parseJsonPath(template);
    return printEach((object) => path.execute(sortedByKey(object), { allowMissingKeys: flags.on('allow-missing-template-keys') }));
  }
  throw new CommandError(
    FORMATS.split(',').includes(format)
      ? `--output is not simulated for "${format}": the lab supports only "text", "json", "yaml" and "jsonpath"`
      : `could not construct output printer: unable to match a printer suitable for the output format "${given}", allowed formats are: ${FORMATS}`,
  );
}

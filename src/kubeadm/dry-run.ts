/** What --dry-run says instead of doing it: the files that would be written and the objects that would be created. */
import { kindOf } from '#api';
import { writeYaml } from '#stdlib/yaml';
import type { ApiObject } from './api-objects.ts';
import type { GeneratedFile } from './configuration.ts';

const isSecret = ({ path }: GeneratedFile): boolean => /\.(key|crt|pub|pem)$|\.conf$/.test(path);

/** Certificates, keys and kubeconfigs are named; the rest is shown with its content. */
export function wouldWrite(files: readonly GeneratedFile[]): string {
  const hidden = files.filter(isSecret).map(({ path }) => `[dryrun] Would write file "${path}"\n`);
  const shown = files.filter((file) => !isSecret(file));
  return [...hidden, ...shown.map(({ path, content }) => `[dryrun] Would write file "${path}" with content:\n${content}`)].join('');
}

/** One request that would change the API, in the words of kubeadm's dry-run client. */
export function wouldCreate(object: ApiObject): string {
  const [group, version] = object.apiVersion.includes('/') ? object.apiVersion.split('/') : ['core', object.apiVersion];
  const resource = kindOf(object.apiVersion, object.kind)?.plural ?? `${object.kind.toLowerCase()}s`;
  return `[dryrun] Would perform action CREATE on resource "${resource}" in API group "${group}/${version}"\n[dryrun] Attached object:\n${writeYaml(object)}`;
}

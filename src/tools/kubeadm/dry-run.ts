/** How phases change the machine and the cluster, and what --dry-run prints instead. */
import { kindOf } from '#api';
import type { RestClient } from '#client';
import { writeYaml } from '#stdlib/yaml';
import type { ApiObject } from './api-objects.ts';
import { writeFiles } from './write-files.ts';
import type { GeneratedFile } from './configuration.ts';
import { storeObjects } from './create-objects.ts';
import type { Waiter } from './waiter.ts';

const isSecret = ({ path }: GeneratedFile): boolean => /\.(key|crt|pub|pem)$|\.conf$/.test(path);

/** Returns the dry-run output for writing files. It shows each file's content, except for certificates, keys and kubeconfigs. */
function wouldWrite(files: readonly GeneratedFile[]): string {
  const hidden = files.filter(isSecret).map(({ path }) => `[dryrun] Would write file "${path}"\n`);
  const shown = files.filter((file) => !isSecret(file));
  return [...hidden, ...shown.map(({ path, content }) => `[dryrun] Would write file "${path}" with content:\n${content}`)].join('');
}

/** Returns kubeadm's dry-run output for creating an object. */
export function wouldCreate(object: ApiObject): string {
  const [group, version] = object.apiVersion.includes('/') ? object.apiVersion.split('/') : ['core', object.apiVersion];
  const resource = kindOf(object.apiVersion, object.kind)?.plural ?? `${object.kind.toLowerCase()}s`;
  return `[dryrun] Would perform action CREATE on resource "${resource}" in API group "${group}/${version}"\n[dryrun] Attached object:\n${writeYaml(object)}`;
}

/** The interface through which phases make all their changes, so that a dry run can print them instead. */
export interface Changes {
  readonly isDryRun: boolean;
  write(files: readonly GeneratedFile[]): Promise<void>;
  /** Creates or updates objects. A dry run never calls `client`. */
  apply(client: () => RestClient, objects: readonly ApiObject[]): Promise<void>;
  /** Runs any other side effect. A dry run prints "Would " and `what` instead. */
  perform(what: string, act: () => Promise<unknown>): Promise<void>;
}

export function changesOf(waiter: Waiter, isDryRun: boolean): Changes {
  const { process } = waiter;
  const { files, stdout } = process;
  if (isDryRun)
    return {
      isDryRun,
      write: (generated) => stdout.write(wouldWrite(generated)),
      apply: (_client, objects) => stdout.write(objects.map(wouldCreate).join('')),
      perform: (what) => stdout.write(`[dryrun] Would ${what}\n`),
    };
  return {
    isDryRun,
    async write(generated) {
      for (const { prepare } of generated) if (prepare) await prepare(process);
      writeFiles(files, generated);
      return files.sync();
    },
    apply: (client, objects) => storeObjects(waiter, client(), objects),
    perform: async (_what, act) => void (await act()),
  };
}

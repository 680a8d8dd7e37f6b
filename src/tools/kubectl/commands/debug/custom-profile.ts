/** kubectl debug --custom: a partial container spec that is merged into the debugging container. */
import { applyStrategicMergePatch, type JsonObject } from '#apimachinery';
import { patchSchemaOf } from '#api';
import { resolvePath } from '#shell';
import { isObject } from '#stdlib';
import type { Invocation } from '../../command.ts';
import { parseDocuments } from '../../documents.ts';
import { CommandError } from '../../errors.ts';

const FIXED_FIELDS = ['name', 'command', 'image', 'lifecycle', 'volumeDevices'];

/** Reads the --custom file, or returns undefined without the flag. Throws CommandError if the file is missing or sets a forbidden field. */
export function readCustomProfile({ session, flags }: Invocation): object | undefined {
  const path = flags.text('custom');
  if (path === '') return undefined;
  const { files, cwd } = session.process;
  if (files.stat(resolvePath(cwd, path))?.kind !== 'file')
    throw new CommandError(`must pass a container spec json file for custom profile: open ${path}: no such file or directory`);
  const [profile = {}] = parseDocuments(files.readText(resolvePath(cwd, path)), path);
  if (!isObject(profile)) throw new CommandError(`${path} does not contain a valid container spec`);
  if (FIXED_FIELDS.some((field) => profile[field]))
    throw new CommandError('name, command, image, lifecycle and volume devices are not modifiable via custom profile');
  return profile;
}

/** Merges the custom profile into the container. */
export function customized<T extends { name: string }>(invocation: Invocation, container: T): T {
  const profile = readCustomProfile(invocation);
  if (!profile) return container;
  const podWith = (only: object): JsonObject => ({ spec: { containers: [only] } }) as JsonObject;
  const merged = applyStrategicMergePatch(
    podWith(container),
    podWith({ ...profile, name: container.name }),
    patchSchemaOf({ apiVersion: 'v1', kind: 'Pod' })!,
  );
  return (merged as unknown as { spec: { containers: [T] } }).spec.containers[0];
}

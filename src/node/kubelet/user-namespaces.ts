/** Gives each pod with `hostUsers: false` its own range of the node's user IDs. A file in the pod's directory holds the range. */
import { USER_NAMESPACE_IDS, type Files } from '#host';
import { podDirectory } from './context.ts';

const recordPath = (uid: string): string => `${podDirectory(uid)}/userns`;

function recordedId(files: Files, uid: string): number | undefined {
  if (files.stat(podDirectory(uid))?.kind !== 'directory' || !files.stat(recordPath(uid))) return undefined;
  return Number(/"hostId":(\d+)/.exec(files.readText(recordPath(uid)))?.[1]) || undefined;
}

/** Returns the host UID that the pod's root user maps to. The pod's directory must exist. */
export function firstHostIdOf(files: Files, uid: string): number {
  const known = recordedId(files, uid);
  if (known) return known;
  const taken = new Set(files.list(podDirectory('')).map((other) => recordedId(files, other)));
  let hostId = USER_NAMESPACE_IDS;
  while (taken.has(hostId)) hostId += USER_NAMESPACE_IDS;
  const mappings = [{ hostId, containerId: 0, length: USER_NAMESPACE_IDS }];
  files.write(recordPath(uid), JSON.stringify({ uidMappings: mappings, gidMappings: mappings }));
  return hostId;
}

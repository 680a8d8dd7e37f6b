/** Lists the files of an image's single layer: its base system, its programs, its own files and its user. */
import { executablesOf, type ImageFile, type LayerEntries, type ResolvedImage } from '#containerd/oci';
import { executableText } from '#shell';
import { systemFiles } from '../base/system-files.ts';

/** Returns /etc/passwd and /etc/group with the image's user added, as `useradd` in a Dockerfile leaves them. */
function userFiles(user: string, groups: readonly string[], files: Readonly<Record<string, ImageFile>>): LayerEntries {
  const { '/etc/passwd': passwd, '/etc/group': group } = files;
  if (typeof passwd !== 'string' || typeof group !== 'string') return [];
  const [name, , uid, gid] = user.split(':');
  const added = uid === gid ? [`${name}:x:${gid}:`, ...groups] : groups;
  return [
    ['/etc/passwd', `${passwd}${user}\n`],
    ['/etc/group', group + added.map((line) => `${line}\n`).join('')],
  ];
}

export function layerEntries(resolved: ResolvedImage): LayerEntries {
  const { programs, links = {}, files = {}, user, groups = [] } = resolved.image;
  const paths = Object.keys(executablesOf(programs));
  // An image without programs holds only data, so it gets no base system.
  const system = paths.length > 0 ? systemFiles(resolved) : {};
  return [
    ...Object.entries(system),
    ...paths.filter((path) => path.startsWith('/')).map((path) => [path, { content: executableText(path), mode: 0o755 }] as const),
    ...Object.entries(links).map(([path, link]) => [path, { link }] as const),
    ...Object.entries(files),
    ...(user ? userFiles(user, groups, { ...system, ...files }) : []),
  ];
}

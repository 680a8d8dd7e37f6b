/** Detects the mounts and environment variables that would make runc refuse to start a container. */
import { cleanPath, isWithin, type Files } from '#host';
import type { CreateTaskRequest } from './task.ts';

/**
 * Matches the paths of volumes that the kubelet fills from API objects. Mounting a directory over a file is only an error for these
 * volumes. Any other volume's source may be a directory only because the lab doesn't create the file that a real node has.
 */
const OBJECT_VOLUME = /kubernetes\.io~(configmap|secret|projected|downward-api)\//;

/**
 * Returns runc's error if it would refuse to start the container. The mounts' sources are looked up in `machine`, and their targets in
 * `image`.
 */
export function startRefusal(machine: Files, image: Files, { mounts, env }: CreateTaskRequest): string | undefined {
  const name = Object.keys(env).find((key) => env[key]!.includes('\0'));
  if (name) return `invalid environment variable "${name}": contains nul byte (\\x00)`;
  for (const mount of mounts) {
    const path = cleanPath(`/${mount.containerPath}`);
    if (mount.image || mounts.some((other) => other !== mount && isWithin(path, cleanPath(`/${other.containerPath}`)))) continue;
    const [source, target] = [machine.stat(mount.hostPath)?.kind, image.stat(path)?.kind];
    const isMismatch = source === 'file' ? target === 'directory' : target === 'file' && OBJECT_VOLUME.test(mount.hostPath);
    if (isMismatch) return `error mounting "${mount.hostPath}" to rootfs at "${path}": not a directory`;
  }
  return undefined;
}

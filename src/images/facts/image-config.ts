/** Turns an entry in the table of image facts into an image's configuration and directories. */
import type { Image, ImageFile } from '#containerd/oci';
import { imageFactsOf, type ImageFacts } from './index.ts';

const NOBODY = 65_534;

/** Returns the facts about an image, and throws if the table has no entry for it. */
export function requireFacts(image: string): ImageFacts {
  const facts = imageFactsOf(image);
  if (!facts) throw new Error(`the table of image facts has no row for ${image}`);
  return facts;
}

/** Returns the user that the image's software runs as, even if its entrypoint starts as root. */
function ownerOf({ user = 0, account }: ImageFacts): { uid: number; gid: number } {
  if (user === 'nobody') return { uid: NOBODY, gid: NOBODY };
  const [, , uid = user, gid = 0] = account?.split(':') ?? [];
  return { uid: Number(uid), gid: Number(gid) };
}

type ImageConfig = Pick<Image, 'entrypoint' | 'cmd' | 'workingDir' | 'exposedPorts' | 'uid' | 'username' | 'user' | 'volumes' | 'files'>;

/** Returns the settings that the image's Dockerfile declares. */
export function imageConfig(facts: ImageFacts): ImageConfig {
  const { entrypoint, cmd, workingDir, ports, user = 0, account, volumes = [], directories = {} } = facts;
  const owner = ownerOf(facts);
  const files: Record<string, ImageFile> = {};
  for (const path of [...(workingDir ? [workingDir] : []), ...volumes]) files[path] = { directory: true };
  for (const [path, mode] of Object.entries(directories)) files[path] = { directory: true, mode, owner };
  return {
    entrypoint,
    cmd,
    workingDir,
    exposedPorts: ports,
    uid: typeof user === 'number' ? user : owner.uid,
    username: typeof user === 'string' ? user : '',
    user: account,
    volumes,
    files,
  };
}

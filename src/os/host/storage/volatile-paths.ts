/** Decides which paths live in memory only, so that a power cut loses them. */

export const VOLATILE_DIRECTORIES: readonly string[] = ['/run', '/tmp', '/proc', '/sys', '/dev'];
/** Matches those directories and everything below them. */
const VOLATILE_PATHS = /^\/(?:run|tmp|proc|sys|dev)(?:\/|$)/;

export interface TmpfsMounts {
  /** Matches the mount points and everything below them. */
  readonly paths: RegExp;
  /** Matches the directories above the mount points. */
  readonly parents: RegExp;
}

export const isVolatile = (path: string, tmpfs: TmpfsMounts | undefined): boolean => tmpfs?.paths.test(path) || VOLATILE_PATHS.test(path);

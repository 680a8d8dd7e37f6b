/** Finds a lesson or an image in the archives of the page's course. */
import { decodePercent } from '#stdlib';
import { pageCourse } from '../page-course.ts';

/** Returns the file path that a URL's path stands for, without the leading slash. */
export const filePathOf = ({ pathname }: URL): string => decodePercent(pathname.slice(1));

/** `address` is a path from the course's folder, as it is or as a relative URL. */
export async function courseFile(address: string): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const course = pageCourse();
  if (!course || /^(\w+:|[/\\]{2})/.test(address)) return undefined;
  const paths = [address, filePathOf(new URL(address, 'file:///'))];
  for (const part of ['content', 'files'] as const) {
    const files = await course.read(part);
    const path = paths.find((each) => Object.hasOwn(files, each));
    if (path) return files[path] as Uint8Array<ArrayBuffer>;
  }
  return undefined;
}

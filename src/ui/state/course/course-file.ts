/** Finds a lesson or an image in the archives of the page's course. */
import { decodePercent } from '#stdlib';
import { pageCourse } from '../page-course.ts';

/** Returns the file path that a URL's path stands for, without the leading slash. */
export const filePathOf = ({ pathname }: URL): string => decodePercent(pathname.slice(1));

/** Reads a file from the course's archives. `address` is relative to the course's folder, either as a plain path or as a URL. */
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

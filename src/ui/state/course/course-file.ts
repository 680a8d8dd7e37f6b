/** Finds a lesson or an image in the archives of the page's course. */
import { pageCourse } from '../page-course.ts';

/** Returns the file path that a URL's path stands for, without the leading slash. */
export function filePathOf({ pathname }: URL): string {
  try {
    return decodeURIComponent(pathname.slice(1));
  } catch {
    // A percent sign that starts no escape is part of the name.
    return pathname.slice(1).replaceAll('%20', ' ');
  }
}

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

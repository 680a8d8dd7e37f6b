/** An assignment is a set of lessons and tasks that a teacher chose. It exists only in the URL, as `lessons=`, `tasks=` and `title=`. Pure. */
import type { Assignment } from '#course';

/** Returns the link to an assignment. Of the teacher's own URL parameters, it keeps only `lang`. */
export function assignmentLink(page: string, { lessons, tasks, title }: Assignment): string {
  const url = new URL(page);
  const language = url.searchParams.get('lang');
  const lists = { lessons, tasks, title: title ? [title] : [], lang: language ? [language] : [] };
  url.search = Object.entries(lists)
    .flatMap(([name, values]) => (values.length > 0 ? `${name}=${values.map(encodeURIComponent).join(',')}` : []))
    .join('&');
  url.hash = '';
  return url.href;
}

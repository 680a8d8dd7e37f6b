/** Warns about the tags that pages lose. An imported course may have hundreds, so there's one warning for each name. */
import type { Problem } from '#lessons';
import { isKnownTag } from './markdown/filter.ts';
import { tagsIn } from './markdown/find-tags.ts';
import type { Page } from './page.ts';

function fateOf(name: string): string {
  if (name === 'iframe') return 'shows as a link. To show the lab, use <tabernetes-lab>';
  if (name === 'audio' || name === 'video') return 'shows as a link';
  return isKnownTag(name) ? 'is dropped' : 'is dropped, and only its content stays';
}

/** `dropped` has the names of the tags that each page has lost. */
export function droppedTagWarnings(dropped: ReadonlyMap<Page, readonly string[]>): Problem[] {
  const lines = new Map<Page, ReturnType<typeof tagsIn>>();
  return [...new Set([...dropped.values()].flat())].flatMap((name) => {
    const pages = [...dropped.keys()].filter((page) => dropped.get(page)!.includes(name));
    const first = pages[0]!;
    if (!lines.has(first)) lines.set(first, tagsIn(first.text));
    const tag = lines.get(first)!.find((each) => each.name === name);
    // A component's stand-in isn't in the page's text, and has a warning of its own.
    if (!tag && name === 'video') return [];
    const others = pages.length > 1 ? ` (${pages.length} pages have this tag)` : '';
    return { file: first.source ?? first.path, line: tag?.line ?? 1, message: `<${name}> ${fateOf(name)}${others}` };
  });
}

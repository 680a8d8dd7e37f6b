/** Finds the Markdown file behind a page of the author's own site. Site generators keep the end of a file's path in its URL. */
import type { PageFolder } from '#course';
import { baseName, decodePercent } from '#stdlib';

function partsOf(path: string): string[] {
  const stem = path.toLowerCase().replace(/\.(?:md|html?)$/, '');
  const parts = stem.replaceAll(' ', '-').split('/').filter(Boolean);
  return /^(?:readme|_?index)$/.test(parts.at(-1) ?? '') ? parts.slice(0, -1) : parts;
}

/** Docusaurus leaves out the numbers that put files in order. */
const unnumberedPartsOf = (path: string): string[] => partsOf(path).map((part) => part.replace(/^\d+[-_.]+(?=.)/, ''));

/** Returns the pages whose paths share the most with the URL's end, each with the rest of its path, such as `docs/`. */
function closest(pages: readonly PageFolder[], url: string, split: typeof partsOf): { page: PageFolder; shared: number; rest: string }[] {
  const wanted = split(url).reverse();
  const matches = pages.map((page) => {
    const parts = split(page.path);
    const shared = [...parts.toReversed(), ''].findIndex((part, at) => part !== wanted[at]);
    return { page, shared, rest: [...parts.slice(0, parts.length - shared), ''].join('/') };
  });
  const most = matches.reduce((max, { shared }) => Math.max(max, shared), 1);
  return matches.filter(({ shared }) => shared === most);
}

/**
 * `name` is a file's path in the course or in the home directory, or a URL's path and fragment, which start with a slash. An ambiguous URL
 * finds no page.
 */
export function findPage(pages: readonly PageFolder[], name: string): PageFolder | undefined {
  if (!name.startsWith('/'))
    return (
      pages.find(({ path }) => path === name) ?? pages.find(({ path, folder }) => `${folder}/${baseName(path)}`.replace(/^\//, '') === name)
    );
  // A router such as Docsify's has the page's path in the fragment.
  const url = decodePercent(name.replace(/^[^#]*#(?=\/)/, '').replace(/[#?].*/, ''));
  const [exact, loose] = [closest(pages, url, partsOf), closest(pages, url, unnumberedPartsOf)];
  const matches = (loose[0]?.shared ?? 0) > (exact[0]?.shared ?? 0) ? loose : exact;
  // The URL of a page in a deeper folder would name that folder too.
  const [top, ...others] = matches.toSorted((one, other) => one.rest.length - other.rest.length);
  return top && others.every(({ rest }) => rest !== top.rest && rest.startsWith(top.rest)) ? top.page : undefined;
}

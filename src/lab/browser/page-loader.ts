/** Loads the page's lazy modules and their style sheets. */
import { download, missingFile, moduleLoader, succeedsWithin, supervise, type Manifest } from '#loader';

/** scripts/lazy-imports.mjs injects these two globals. They don't exist in the dev server or the single-file build. */
declare const PAGE_MANIFEST: Manifest | undefined;
declare const importFile: (url: string) => Promise<unknown>;

const STYLE_RETRY_LIMIT_MS = 20_000;

function hasRules({ sheet }: HTMLLinkElement): boolean {
  try {
    return Boolean(sheet?.cssRules.length);
  } catch {
    // The style sheet failed to load: reading its rules then throws, as for a cross-origin sheet.
    return false;
  }
}

function addStyle(href: string): Promise<unknown> {
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', crossOrigin: '', href });
  document.head.append(link);
  return new Promise((resolve, reject) => (link.onload = link.onerror = (event) => (hasRules(link) ? resolve : reject)(event)));
}

async function loadStyle(url: string): Promise<void> {
  const links = () => [...document.querySelectorAll('link')].filter(({ href }) => href.startsWith(url));
  if (links().some(hasRules)) return;
  const first = addStyle(url);
  if ((await supervise(first, () => download(url))) || (await succeedsWithin(first))) return;
  // Retry under a new URL. With the same URL, the browser would keep waiting for the stalled request.
  if (!(await succeedsWithin(addStyle(`${url}?retry=${links().length}`), STYLE_RETRY_LIMIT_MS))) throw missingFile(url);
}

/** Installs the loader that the build's lazy imports go through. Call it before the first `import()`. */
export function installLoader(): void {
  if (typeof PAGE_MANIFEST === 'undefined') return;
  const downloadText = async (url: string): Promise<string> => (await download(url)).text();
  Object.assign(window, {
    importLazy: moduleLoader({ manifest: PAGE_MANIFEST, base: import.meta.url, importFile, downloadText, loadStyle }),
  });
}

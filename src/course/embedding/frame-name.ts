/**
 * A server with clean URLs redirects `index.html`, and some drop the query on the way. So whoever frames the lab repeats the query in the
 * frame's name, which survives a redirect.
 */
/** scripts/clean-urls-script.txt reads this prefix too. */
const PREFIX = 'tabernetes?';

export const frameNameFor = (url: string): string => PREFIX + new URL(url, location.href).search.slice(1);

/** Returns the query in this frame's name, or ''. It clears the name, so that a server that drops every query can't cause a loop. */
function takeFrameQuery(): string {
  const { name } = window;
  if (parent === window || !name.startsWith(PREFIX)) return '';
  window.name = '';
  return `?${name.slice(PREFIX.length)}`;
}

/** Loads the page again with its query if the server has dropped that. Returns whether it does. */
export function restoreFrameQuery(): boolean {
  const query = takeFrameQuery();
  if (query === '' || location.search !== '') return false;
  location.replace(query + location.hash);
  return true;
}

/** xterm and the pages of pods have style elements, which a site with `style-src 'self'` refuses. Constructed sheets it allows. */

/** Makes the refused style elements within `element` count, also as they change. Gives what ends that. */
export function adoptRefusedStyles(element: HTMLElement): () => void {
  const refused = [...element.querySelectorAll('style')].filter(({ sheet }) => sheet === null);
  if (refused.length === 0) return () => undefined;
  // A sheet counts only in the document that constructed it, which may be a frame's.
  const document = element.ownerDocument;
  const sheet = new document.defaultView!.CSSStyleSheet();
  const copy = (): void => sheet.replaceSync(refused.map(({ textContent }) => textContent).join('\n'));
  const observer = new MutationObserver(copy);
  for (const style of refused) observer.observe(style, { childList: true, characterData: true, subtree: true });
  copy();
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  return () => {
    observer.disconnect();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
  };
}

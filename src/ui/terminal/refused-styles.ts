/** xterm writes its font, sizes and colours into style elements, which a site with `style-src 'self'` refuses. Constructed sheets it allows. */

/** Makes the refused style elements within `element` count, also as they change. Gives what ends that. */
export function adoptRefusedStyles(element: HTMLElement): () => void {
  const refused = [...element.querySelectorAll('style')].filter(({ sheet }) => sheet === null);
  if (refused.length === 0) return () => undefined;
  const sheet = new CSSStyleSheet();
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

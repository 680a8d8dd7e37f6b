/** Rectangles and pointers come in pixels of the window, lengths in styles are drawn larger by the page's zoom: this is the ratio. */

/** How much larger an element is drawn. Browsers that do not tell measure in its own pixels. */
export const zoomOf = (element: Element): number => (element as { readonly currentCSSZoom?: number }).currentCSSZoom ?? 1;

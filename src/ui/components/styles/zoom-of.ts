/** Gives the CSS zoom factor, which converts between viewport pixels (rectangles, pointer events) and lengths in styles. */

/** Returns an element's CSS zoom. It's 1 in browsers without `currentCSSZoom`, which already measure in the element's own pixels. */
export const zoomOf = (element: Element): number => (element as { readonly currentCSSZoom?: number }).currentCSSZoom ?? 1;

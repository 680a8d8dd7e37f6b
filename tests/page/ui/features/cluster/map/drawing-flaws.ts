/** Measures a drawing of the cluster in the page. */

/** For `evaluate` on a sheet: names each text that is cut off, leaves its box, is covered, or has a wire through it. */
export async function drawingFlaws(sheet: Element): Promise<string[]> {
  // The links follow the boxes, which are measured after a frame.
  for (let drawn = 0; drawn < 3; drawn++) await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const LABELS = '.labels > span, .urgent, [data-beat-arrows] > span';
  const SLACK_PX = 1;
  /** A line of text is taller than its letters. */
  const LEADING_PX = 3;
  const overlap = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > SLACK_PX && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > SLACK_PX;
  const isInside = (inner: DOMRect, outer: DOMRect): boolean =>
    inner.left >= outer.left - SLACK_PX &&
    inner.right <= outer.right + SLACK_PX &&
    inner.top >= outer.top - SLACK_PX &&
    inner.bottom <= outer.bottom + SLACK_PX;

  const texts: { words: string; parent: Element; box: DOMRect }[] = [];
  const walker = document.createTreeWalker(sheet, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const parent = walker.currentNode.parentElement!;
    const words = walker.currentNode.textContent!.trim();
    if (!words || parent.closest('.visually-hidden') || !parent.checkVisibility()) continue;
    const range = new Range();
    range.selectNodeContents(walker.currentNode);
    for (const { x, y, width, height } of range.getClientRects())
      texts.push({ words, parent, box: new DOMRect(x, y + LEADING_PX, width, height - 2 * LEADING_PX) });
  }
  const things = [...sheet.querySelectorAll(`.kind-icon, .badge, [data-does=power], .tile, article, ${LABELS}`)].map((element) => ({
    element,
    box: element.getBoundingClientRect(),
  }));
  const wirePoints = [...sheet.querySelectorAll<SVGPathElement>('[data-wire], [data-beat-arrows] .line')].flatMap((wire) => {
    const origin = wire.ownerSVGElement!.getBoundingClientRect();
    return Array.from({ length: Math.ceil(wire.getTotalLength() / 3) }, (_, at) => {
      const { x, y } = wire.getPointAtLength(at * 3);
      return { x: origin.x + x, y: origin.y + y };
    });
  });

  function frames(parent: Element): Element[] {
    const box = parent.closest(`.tile, article, ${LABELS}`);
    const all = box && sheet.contains(box) ? [sheet, box] : [sheet];
    for (let each = parent; each !== sheet; each = each.parentElement!) if (getComputedStyle(each).overflow !== 'visible') all.push(each);
    return all;
  }

  return texts.flatMap((text) => {
    const { words, parent, box } = text;
    // A label lies on its wire, and may lie on the blank part of a card.
    const isLabel = parent.closest(LABELS) !== null;
    const isCovering = ({ element, box: other }: (typeof things)[number]): boolean =>
      !element.contains(parent) && overlap(box, other) && (!isLabel || element.matches(LABELS));
    const cover = texts.find((other) => other !== text && overlap(box, other.box))?.words ?? things.find(isCovering)?.element.className;
    const isCrossed = wirePoints.some(({ x, y }) => x > box.left && x < box.right && y > box.top && y < box.bottom);
    return [
      frames(parent).some((frame) => !isInside(box, frame.getBoundingClientRect())) && `"${words}" is cut off`,
      cover !== undefined && `"${words}" is covered by "${cover}"`,
      isCrossed && !isLabel && `a wire crosses "${words}"`,
      parseFloat(getComputedStyle(parent).fontSize) < 12 && `"${words}" is smaller than 12 px`,
    ].filter((flaw) => flaw !== false);
  });
}

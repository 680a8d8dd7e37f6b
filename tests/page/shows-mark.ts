/** Returns whether a mark's words are drawn under its highlight, with nothing over them. Of long words, the start counts. It runs in the page. */
export const showsMark = (highlights: Element[]): boolean =>
  highlights.some((highlight) => {
    const [box] = highlight.getClientRects();
    if (!box) return false;
    const y = box.top + box.height / 2;
    const ends = [box.left + 3, Math.min(box.right, box.left + innerWidth / 2) - 3].map((x) => document.elementFromPoint(x, y));
    if (highlight.matches('mark')) return ends.every((end) => end === highlight);
    if (!ends.every((end) => end?.closest('.xterm-screen'))) return false;
    const rows = ends[0]!.closest('.xterm')!.querySelectorAll('.xterm-rows > div');
    const row = [...rows].find((each) => each.getBoundingClientRect().bottom > y)!;
    const texts = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
    const letter = document.createRange();
    let drawn = '';
    for (let text = texts.nextNode(); text; text = texts.nextNode())
      for (let at = 0; at < text.textContent!.length; at++) {
        letter.setStart(text, at);
        letter.setEnd(text, at + 1);
        const { left, width } = letter.getBoundingClientRect();
        if (left + width / 2 > box.left && left + width / 2 < box.right) drawn += letter.toString().trim();
      }
    return drawn !== '' && highlight.getAttribute('data-mark-words')!.replace(/\s/g, '').startsWith(drawn.slice(0, 40));
  });

/** Reads code out of the markup that site generators make: its text, language, file name and `tabernetes:` marker. */
import { markerIn, type Surroundings } from '#code-blocks';

/** Selects the parts of a code block that aren't code: line numbers, annotations and buttons. */
const NOT_CODE = 'button,.linenos,.lineno,.ln,.line-number,.line-numbers-rows,.md-annotation,.conum,.conum+b,[style*="user-select"]';
const WRAPPER = /highlight|chroma|language-|code-?block|literal-block|sourceCode/i;
const TITLE = '.filename,.caption-text,figcaption,[class*=title i]';

/** Returns the page's code blocks and inline code, except inside links, buttons, headings, navigation and editable text. */
export const findCode = (): HTMLElement[] =>
  [...document.querySelectorAll<HTMLElement>('pre,code:not(pre *)')].filter(
    (element) => !element.querySelector('pre') && !element.closest('a[href],button,summary,label,nav,h1,h2,h3,h4,h5,h6,[contenteditable]'),
  );

/** Returns the page's content, if it belongs to a scenario. */
export const scenarioPage = (): HTMLElement | null => document.querySelector('main[data-tabernetes-scenario]');

/** Names the page that has this code, so that the lab can find its folder. */
export const pageOf = (code: HTMLElement): string =>
  code.closest('[data-tabernetes-source]')?.getAttribute('data-tabernetes-source') ?? location.pathname + location.hash;

/** Lists the code's text nodes, with a newline wherever the markup implies one, as for `<br>` or a `<div>` per line. */
export function codeParts(element: Element): (Text | '\n')[] {
  const parts: (Text | '\n')[] = [];
  function visit(node: Node): void {
    if (node instanceof Text) parts.push(node);
    if (!(node instanceof Element) || node.matches(NOT_CODE)) return;
    node.childNodes.forEach(visit);
    if (node.matches('br') || (node.matches('div,tr') && !textOf(parts.slice(-1)).endsWith('\n'))) parts.push('\n');
  }
  element.childNodes.forEach(visit);
  return parts;
}

export const textOf = (parts: readonly (Text | string)[]): string =>
  parts.map((part) => (part instanceof Text ? part.data : part)).join('');

/** Returns the element that holds both the code and its line numbers, which may be in a neighboring table cell. */
export function boxOf(code: HTMLElement): HTMLElement {
  const numbers = code.matches('pre') && code.closest('td')?.previousElementSibling?.querySelector('pre');
  const table = numbers && !/[^\d\s]/.test(numbers.textContent) && code.closest('table');
  return table ? (table.closest('pre') ?? table) : code;
}

/** Returns the code element and the wrappers around it that hold nothing but this block, innermost first. */
export function wrappersOf(code: HTMLElement): Element[] {
  const wrappers = [code.querySelector('code') ?? code, code, boxOf(code)];
  for (let at = wrappers[2]!.parentElement; at && WRAPPER.test(at.className) && !at.querySelector(':scope>p'); at = at.parentElement)
    wrappers.push(at);
  return wrappers;
}

export const languageOf = (code: HTMLElement): string | undefined =>
  wrappersOf(code)
    .map((element) => /\b(?:language|lang|highlight)-([\w-]+)/.exec(element.className)?.[1] ?? element.getAttribute('data-language') ?? '')
    .find(Boolean);

export function markerOf(code: HTMLElement): ReturnType<typeof markerIn> {
  const wrappers = wrappersOf(code);
  let before = wrappers.at(-1)!.previousSibling;
  while (before instanceof Text && !before.data.trim()) before = before.previousSibling;
  const marked = wrappers[0]!.closest('[data-tabernetes],.tabernetes-run,.tabernetes-skip,.tabernetes-fails');
  const value = marked && (marked.getAttribute('data-tabernetes') ?? /tabernetes-(\w+)/.exec(marked.className)?.[1]);
  return markerIn(before instanceof Comment ? before.data : '') ?? markerIn(`tabernetes: ${value}`);
}

/** The label of a block's tab in one of VitePress's code groups. */
function tabLabel(block: Element): Element | undefined {
  return block.closest('.vp-code-group')?.querySelectorAll('label')[[...block.parentElement!.children].indexOf(block)];
}

export function surroundingsOf(code: HTMLElement): Surroundings {
  const block = wrappersOf(code).at(-1)!;
  const contentOf = (element?: Element | null): string => (element ? textOf(codeParts(element.querySelector('pre code') ?? element)) : '');
  const title = [...block.querySelectorAll(TITLE)].find((element) => !code.contains(element)) ?? tabLabel(block);
  // Look past the parent too, because a block may be the last child of a `<details>` or a list item.
  const next = block.nextElementSibling ?? block.parentElement!.nextElementSibling;
  return {
    title: block.getAttribute('title') ?? title?.textContent,
    before: contentOf(block.previousElementSibling),
    after: `${contentOf(next)}\n${contentOf(next?.nextElementSibling)}`,
  };
}

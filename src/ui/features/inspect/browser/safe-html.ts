/**
 * Sanitizes a pod's HTML with an allowlist of elements and attributes. Link and form URLs move to data attributes, so the real browser
 * can't follow them. As a second defense, a Content Security Policy forbids scripts and requests.
 */
import head from './page-head.html?raw';

const KEPT =
  /^(a|b|i|u|s|p|q|br|hr|h[1-6]|[uod]l|li|d[dt]|em|strong|small|su[bp]|code|pre|kbd|span|div|center|blockquote|header|footer|main|nav|section|article|aside|details|summary|table|caption|t(head|body|foot|[rdh])|form|fieldset|legend|label|input|button|select|option|textarea|body)$/;
const DROPPED = /^(script|title|template|iframe|svg|math|noembed|noframes)$/;
const ATTRIBUTES =
  /^(id|class|style|title|lang|for|name|value|type|placeholder|checked|selected|disabled|readonly|hidden|multiple|open|rows|cols|(col|row)span|align|bgcolor|method|aria-label)$/;

const escaped = (text: string): string => text.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);
/** Disables `url()` and `@import` in CSS, which would only cause Content Security Policy errors in the console. */
const withoutFetches = (css: string): string => css.replace(/url\(/gi, 'none(').replace(/@import/gi, '@none');

function sanitize(node: Node): string {
  if (node instanceof Text) return escaped(node.data);
  if (!(node instanceof Element)) return '';
  // Read from the prototype, because a form's named fields shadow its properties (DOM clobbering).
  const own = <Key extends keyof Element>(key: Key): Element[Key] => Reflect.get(Element.prototype, key, node);
  const tag = own('localName');
  if (DROPPED.test(tag)) return '';
  if (tag === 'style') return `<style>${withoutFetches(node.textContent ?? '').replaceAll('<', '')}</style>`;
  if (tag === 'img') return escaped(node.getAttribute('alt') ?? '');
  const inner = [...own('childNodes')].map(sanitize).join('');
  if (!KEPT.test(tag)) return inner;
  const attributes = [...own('attributes')].map(({ name, value }) => {
    if (tag === 'a' && name === 'href') return ` role="link" tabindex="0" data-to="${escaped(value)}"`;
    if (name === 'action') return ` data-to="${escaped(value)}"`;
    // Never offer the user's files or saved passwords to a pod.
    if (!ATTRIBUTES.test(name) || (name === 'type' && /file|password/i.test(value))) return '';
    return ` ${name}="${escaped(name === 'style' ? withoutFetches(value) : value)}"`;
  });
  return `<${tag}${attributes.join('')}>${tag === 'br' ? '' : `${inner}</${tag}>`}`;
}

/** A whole document for a frame's `srcdoc`. */
export const safeHtml = (html: string): string =>
  head + sanitize(Reflect.get(Document.prototype, 'documentElement', new DOMParser().parseFromString(html, 'text/html')));

/** Returns the link target or form submission for a click or Enter in a sanitized document, if there is one. */
export function chosenBy({ target, type }: Event): { to: string; body?: string } | undefined {
  const closest = (selector: string): Element | null => Element.prototype.closest.call(target, selector);
  const link = closest('a[data-to]');
  if (link) return { to: link.getAttribute('data-to')! };
  const field = closest('button,input') as HTMLInputElement | null;
  if (!field?.form || (field.type !== 'submit' && (type === 'click' || /button|reset/.test(field.type)))) return undefined;
  const ofForm = (name: string): string => Element.prototype.getAttribute.call(field.form, name) ?? '';
  const body = new URLSearchParams([...new FormData(field.form, field.type === 'submit' ? field : null)] as string[][]).toString();
  return /^post$/i.test(ofForm('method')) ? { to: ofForm('data-to'), body } : { to: `${ofForm('data-to').split(/[?#]/)[0]}?${body}` };
}

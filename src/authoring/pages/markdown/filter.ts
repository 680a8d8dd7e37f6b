/** Reduces a page's HTML to the elements and attributes that can't run code, load anything from elsewhere or restyle the site. */
import type { SiteTexts } from '#texts/en/site.ts';
import { FILE_ATTRIBUTES, isLabAttribute, LAB_TAG } from './lab-tag.ts';
import { attributeOf, createElement, elementsIn, isElement, setAttributes, textIn, type Child, type Element, type Parent } from './tree.ts';

/** Each function gets a target as it's written, and returns its URL, or undefined if there's nothing to show. */
export interface Links {
  /** It never gets a URL with a scheme or a host. */
  link(target: string): string | undefined;
  /** It gets other hosts' URLs, and returns the site's own if they name something that the site has. */
  ownLink?(url: string): string | undefined;
  /** It gets other hosts' URLs too, and may return a local copy. Without one, the picture becomes a link. */
  picture(target: string): string | undefined;
  /** Returns the path in the course of a figure, lesson or task, or undefined if the target isn't one of its files. */
  embedded?(target: string): string | undefined;
}

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

const KEPT = words(`a abbr b blockquote br caption cite code dd del details div dl dt em figcaption figure h1 h2 h3 h4 h5 h6 hr i img input
  ins kbd li mark ol p pre q s samp small span strike strong sub summary sup table tbody td tfoot th thead tr tt u ul var wbr ${LAB_TAG}`);
const PLAYERS = words('audio iframe video');
const UNWRAPPED = words('article big center col colgroup font picture section source');
const ATTRIBUTES = words('align alt checked colspan dir height id lang open reversed rowspan start title width');
const MARKER_ATTRIBUTE = /^data-tabernetes(-[a-z-]+)?$/;
const CLASS = /^((language|tabernetes|hljs|callout)-[\w+#-]+|callout|code-block|code-title)$/;
/** Deeper elements are reduced to their text, so that no later step overflows the stack. */
const DEPTH_MAX = 100;

/** Whether a tag has a meaning in a page. Any other, such as `<pod-name>` or `<script>`, shows as text. */
export const isKnownTag = (name: string): boolean => [KEPT, PLAYERS, UNWRAPPED].some((names) => names.has(name.toLowerCase()));

/** Browsers ignore these characters in a URL, so they could hide its scheme. */
const cleaned = (url = ''): string => url.replace(/\p{Cc}/gu, '').trim();
export const isElsewhere = (url: string): boolean => /^([a-z][a-z\d+.-]*:|[/\\]{2})/i.test(url);
export const isWeb = (url: string): boolean => /^(https?:)?\/\//i.test(url);

interface Context {
  readonly links: Links;
  readonly texts: SiteTexts;
  readonly onDropped: (name: string) => void;
  readonly isInLink: boolean;
  readonly depth: number;
}

function hrefOf(target: string, { links }: Context): string | undefined {
  if (!isElsewhere(target)) return links.link(target);
  if (isWeb(target)) return links.ownLink?.(target) ?? target;
  return /^(mailto|tel):/i.test(target) ? target : undefined;
}

/** Stands in for a picture or player that isn't shown, and links to it if it can. */
function standIn(label: string, href: string | undefined, { isInLink }: Context): Element {
  if (isInLink || href === undefined) return createElement('span', { class: 'stand-in' }, label);
  return createElement('a', { class: 'stand-in', href, target: '_blank', rel: 'noreferrer' }, label);
}

function pictureOf(element: Element, target: string, context: Context): Element {
  const alt = attributeOf(element, 'alt') ?? '';
  const src = /^data:image\//i.test(target) ? target : context.links.picture(target);
  if (src !== undefined) {
    setAttributes(element, { src, alt });
    return element;
  }
  const { picture, pictureOn } = context.texts;
  if (context.isInLink || !isWeb(target) || !URL.canParse(target, 'https://host.invalid'))
    return standIn(alt || picture, undefined, context);
  const place = pictureOn.replace('{0}', () => new URL(target, 'https://host.invalid').host);
  return standIn(alt ? `${alt} (${place})` : place, target, context);
}

function labOf(element: Element, { links }: Context): Element {
  element.attrs = element.attrs.filter(({ name }) => isLabAttribute(name));
  for (const attribute of element.attrs)
    if (FILE_ATTRIBUTES.some((name) => name === attribute.name)) attribute.value = links.embedded?.(attribute.value) ?? attribute.value;
  return element;
}

function filterElement(element: Element, context: Context): Child[] {
  const { tagName } = element;
  const [href, src, name, type] = ['href', 'src', 'name', 'type'].map((each) => attributeOf(element, each));
  if (PLAYERS.has(tagName)) {
    context.onDropped(tagName);
    const target = cleaned(src ?? elementsIn(element).map((each) => attributeOf(each, 'src'))[0]);
    return target ? [standIn(attributeOf(element, 'title') ?? target, hrefOf(target, context), context)] : [];
  }
  if (context.depth > DEPTH_MAX) return [createElement('span', {}, textIn(element))];
  filterTree(element, { ...context, isInLink: context.isInLink || (tagName === 'a' && href !== undefined), depth: context.depth + 1 });
  if (tagName === 'center') return [createElement('div', { align: 'center' }, element.childNodes)];
  if (tagName === LAB_TAG) return [labOf(element, context)];
  if (!KEPT.has(tagName)) return element.childNodes;
  const classes = (attributeOf(element, 'class') ?? '').split(/\s+/).filter((each) => CLASS.test(each));
  element.attrs = element.attrs.filter((each) => ATTRIBUTES.has(each.name) || MARKER_ATTRIBUTE.test(each.name));
  setAttributes(element, { class: classes.join(' ') || undefined });
  if (tagName === 'img') return [pictureOf(element, cleaned(src), context)];
  if (tagName === 'a')
    setAttributes(element, { id: attributeOf(element, 'id') ?? name, href: href === undefined ? href : hrefOf(cleaned(href), context) });
  // These can scroll sideways, which has to work by keyboard too.
  if (tagName === 'pre' || tagName === 'table') setAttributes(element, { tabindex: '0' });
  if (tagName !== 'input') return [element];
  const label = attributeOf(element, 'checked') === undefined ? context.texts.notDone : context.texts.done;
  setAttributes(element, { type, disabled: '', 'aria-label': label });
  if (type === 'checkbox') return [element];
  context.onDropped(tagName);
  return [];
}

function filterTree(parent: Parent, context: Context): void {
  parent.childNodes = parent.childNodes.flatMap((node) => {
    if (isElement(node)) return filterElement(node, context);
    const isMarker = node.nodeName === '#comment' && /^\s*tabernetes:[\w\s]+(\([^<>]*\)\s*)?$/.test(node.data);
    return node.nodeName === '#text' || isMarker ? [node] : [];
  });
  // The serializer escapes a text according to its parent.
  for (const node of parent.childNodes) node.parentNode = parent;
}

/** `onDropped` gets the name of each element whose function is lost. One that only styles or groups its content doesn't count. */
export const filterHtml = (root: Parent, links: Links, texts: SiteTexts, onDropped: Context['onDropped']): void =>
  filterTree(root, { links, texts, onDropped, isInLink: false, depth: 0 });

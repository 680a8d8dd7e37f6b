/** The HTML around a page: the header, the contents, the page's own headings, and the links to its neighbors. It needs no script. */
import type { SiteTexts } from '#texts/en/site.ts';
import { HOME, urlBetween } from './addresses.ts';
import { attributesText, escapeHtml, type Attributes } from './html.ts';
import type { Heading } from './markdown/render.ts';

export interface Entry {
  readonly address: string;
  readonly query?: string;
  readonly title: string;
  readonly group?: string;
  /** Whether its group is shown even if it has no other entry. */
  readonly keepsGroup?: boolean;
  /** Names a scenario's step that has a check. scenario.js ticks it once it has passed. */
  readonly step?: string | undefined;
}

/** What all pages of a site share. */
export interface Frame {
  readonly title: string;
  readonly language: string;
  readonly texts: SiteTexts;
  readonly labFolder: string;
  /** It changes with the lab and the site's own script and styles. A page with another version is loaded in full. */
  readonly version: string;
  readonly isStoredOffline: boolean;
  readonly pages: readonly Entry[];
  readonly lessons: readonly Entry[];
  /** The preview's own HTML, for the head and for the top of each page. */
  readonly head?: string;
  readonly banner?: string;
}

export interface Content {
  readonly address: string;
  readonly title: string;
  readonly html: string;
  readonly headings?: readonly Heading[];
  readonly attributes?: Attributes;
}

export const PAGE_POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; frame-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'none'";

/**
 * In a larger course, only the home page has the whole contents, or the site's size would grow with the square of its pages. Other pages
 * get one link for each other group, and lists of at most this length.
 */
const LISTED_PAGES_MAX = 150;
/** In a smaller course, every group starts open. */
const OPEN_PAGES_MAX = 20;
/** With more headings than this, only the top level is listed. */
const HEADINGS_MAX = 24;

const hrefOf = (from: string, { address, query = '' }: Entry): string => escapeHtml(urlBetween(from, address) + query);

const itemOf = (from: string, entry: Entry): string =>
  `<li><a href="${hrefOf(from, entry)}"${attributesText({ 'aria-current': entry.address === from ? 'page' : undefined, 'data-tabernetes-step': entry.step })}>${escapeHtml(entry.title)}</a></li>`;

export const linkList = (from: string, entries: readonly Entry[]): string =>
  `<ul>${entries.map((each) => itemOf(from, each)).join('')}</ul>`;

/** Splits entries into runs of neighbors with the same group. */
export function runsOf(entries: readonly Entry[]): [Entry, ...Entry[]][] {
  const runs: [Entry, ...Entry[]][] = [];
  for (const entry of entries) {
    const last = runs.at(-1);
    if (last && last[0].group === entry.group) last.push(entry);
    else runs.push([entry]);
  }
  return runs;
}

function contentsOf({ pages, lessons, texts }: Frame, from: string): string {
  const entries = [...pages, ...lessons];
  const isShortened = pages.length > LISTED_PAGES_MAX && from !== HOME;
  const isCurrent = ({ address }: Entry): boolean => address === from;
  const hasCurrent = (run: readonly Entry[]): boolean => run.some(isCurrent);
  function listOf<Item>(items: readonly Item[], isCenter: (item: Item) => boolean, htmlOf: (item: Item) => string): string {
    if (!isShortened || items.length <= LISTED_PAGES_MAX) return items.map(htmlOf).join('');
    const start = Math.max(0, items.findIndex(isCenter) - LISTED_PAGES_MAX / 2);
    const near = items.slice(start, start + LISTED_PAGES_MAX);
    const gap = itemOf(from, { address: HOME, title: texts.allPages });
    return (start > 0 ? gap : '') + near.map(htmlOf).join('') + (start + near.length < items.length ? gap : '');
  }
  function runHtml(run: readonly [Entry, ...Entry[]]): string {
    const [first] = run;
    const items = (): string => listOf(run, isCurrent, (entry) => itemOf(from, entry));
    if (first.group === undefined || (run.length === 1 && !first.keepsGroup)) return items();
    if (isShortened && !hasCurrent(run) && !first.query) return itemOf(from, { address: first.address, title: first.group });
    const open = hasCurrent(run) || entries.length <= OPEN_PAGES_MAX ? ' open' : '';
    return `<li><details${open}><summary>${escapeHtml(first.group)}</summary><ul>${items()}</ul></details></li>`;
  }
  return `<ul>${listOf(runsOf(entries), hasCurrent, runHtml)}</ul>`;
}

/** The list follows the disclosure instead of being inside it, so that a wide screen can show it without a script. */
const menu = (name: string, label: string, list: string): string =>
  `<nav class="${name}" aria-label="${escapeHtml(label)}"><details><summary>${escapeHtml(label)}</summary></details><p>${escapeHtml(label)}</p>${list}</nav>`;

function headingsMenu({ texts }: Frame, { headings = [] }: Content): string {
  const below = headings.slice(1);
  const top = Math.min(...below.map(({ level }) => level));
  const two = below.filter(({ level }) => level <= top + 1);
  const tops = two.filter(({ level }) => level === top);
  const items = (two.length > HEADINGS_MAX && tops.length > 2 ? tops : two).map(
    ({ level, id, text }) => `<li${level > top ? ' class="inner"' : ''}><a href="#${encodeURIComponent(id)}">${escapeHtml(text)}</a></li>`,
  );
  return items.length < 2 ? '' : menu('headings', texts.onThisPage, `<ul>${items.join('')}</ul>`);
}

function neighborsOf({ pages, texts }: Frame, from: string): string {
  const at = pages.findIndex(({ address }) => address === from);
  const link = (rel: string, label: string, entry: Entry | undefined): string =>
    entry ? `<a rel="${rel}" href="${hrefOf(from, entry)}"><span>${escapeHtml(label)}</span> ${escapeHtml(entry.title)}</a>` : '';
  // Readers arrive at the home page, wherever it is in the reading order.
  const back = from === HOME && at !== 0 ? link('first', texts.start, pages[0]) : link('prev', texts.previous, pages[at - 1]);
  const links = back + (at < 0 ? '' : link('next', texts.next, pages[at + 1]));
  return links && `<nav class="neighbors" aria-label="${escapeHtml(texts.previousAndNext)}">${links}</nav>`;
}

export function framed(frame: Frame, content: Content): string {
  const { texts, version } = frame;
  const { address } = content;
  const [home, lab] = [urlBetween(address, HOME), urlBetween(address, frame.labFolder)];
  const { title } = frame.pages.find((page) => page.address === address) ?? content;
  const site = { content: version, 'data-home': home, 'data-lab': lab, 'data-offline': frame.isStoredOffline ? '' : undefined };
  return `<!doctype html>
<html lang="${escapeHtml(frame.language)}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${PAGE_POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="tabernetes-site"${attributesText(site)}>
<title>${escapeHtml([...new Set([title, frame.title])].join(' · '))}</title>
<link rel="icon" href="${lab}favicon.svg">
<link rel="stylesheet" href="${lab}pages.css?${version}">
<script src="${lab}live.js?${version}" defer></script>
<script src="${lab}pages.js?${version}" type="module"></script>${frame.head ?? ''}
</head>
<body>
<div class="site">
<header><a class="skip" href="#:main">${escapeHtml(texts.skip)}</a><a class="home" href="${home}">${escapeHtml(frame.title)}</a><a class="lab" href="${lab}">${escapeHtml(texts.openLab)}</a></header>
${menu('contents', texts.contents, contentsOf(frame, address))}
${headingsMenu(frame, content)}
<main id=":main"${attributesText(content.attributes)}>${frame.banner ?? ''}
<article>
${content.html}
</article>
${neighborsOf(frame, address)}
</main>
</div>
</body>
</html>
`;
}

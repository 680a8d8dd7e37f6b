/**
 * Names the clusters of elements without `cluster`. On a reader's first visit they're `lab-1`, `lab-2` and so on, in the page's order. The
 * page then remembers how to recognize each element, so that it keeps its cluster when the teacher adds, moves or removes others.
 */
import { fnv1a } from '#stdlib';

/** The prefix of a page's key in local storage, which names the stored format. */
const KEY = 'tabernetes-elements-1';
/** How many elements that have left a page are remembered. Their clusters aren't given to new elements. */
const GONE_MAX = 50;

/** Hashes of what an element is recognized by. */
export interface Traits {
  readonly id?: number | undefined;
  readonly attributes: number;
  readonly heading: number;
  /** The text just above it. */
  readonly text: number;
}

export interface Entry extends Traits {
  readonly name: string;
  readonly isGone?: true;
}

/** An element of the page. It has a `name` if its frame is open. */
export interface Seen extends Traits {
  readonly name?: string | undefined;
}

const WEIGHTS = { id: 16, attributes: 4, text: 3, heading: 2 } as const;
const TRAITS = Object.keys(WEIGHTS) as (keyof Traits)[];

const likeness = (one: Traits, other: Traits): number =>
  TRAITS.reduce((sum, key) => sum + (one[key] !== undefined && one[key] === other[key] ? WEIGHTS[key] : 0), 0);

/** Returns the entries for a page's elements, in their order, followed by those that are gone. `reserved` names are in use otherwise. */
export function matchElements(seen: readonly Seen[], stored: readonly Entry[], reserved: readonly string[]): Entry[] {
  // If only attributes match, another page may have had this URL, as in a single-page application.
  const isSamePage = seen.some((each) => stored.some((entry) => ![0, WEIGHTS.attributes].includes(likeness(each, entry))));
  const known = isSamePage ? stored : [];
  const names = seen.map(({ name }) => name);
  const isFree = (name: string): boolean => !names.includes(name) && !reserved.includes(name);
  const pairs = seen.flatMap((each, at) => known.map((entry) => ({ at, entry, score: likeness(each, entry) })));
  for (const { at, entry, score } of pairs.sort((a, b) => b.score - a.score))
    if (score > (entry.isGone ? WEIGHTS.attributes : 0) && isFree(entry.name)) names[at] ??= entry.name;
  let number = 1;
  for (const at of seen.keys())
    while (!names[at]) {
      const name = `lab-${number++}`;
      if (isFree(name) && !known.some((entry) => entry.name === name)) names[at] = name;
    }
  const gone = known.filter(({ name }) => !names.includes(name)).slice(0, GONE_MAX);
  return [...seen.map((each, at) => ({ ...each, name: names[at]! })), ...gone.map((entry) => ({ ...entry, isGone: true as const }))];
}

const hashOf = (text: string | null | undefined): number => fnv1a((text ?? '').replace(/\s+/g, ' ').trim());

/** Returns the nearest text above an element, other than that of scripts and of elements like it. */
function textAbove(element: Element): string {
  for (let inner: Node | null = element; inner && inner !== document.body; inner = inner.parentNode)
    for (let node = inner.previousSibling; node; node = node.previousSibling)
      if (![element.nodeName, 'SCRIPT', 'STYLE', '#comment'].includes(node.nodeName) && node.textContent?.trim()) return node.textContent;
  return '';
}

export function traitsOf(element: Element, attributeNames: readonly string[]): Traits {
  const headings = [...document.querySelectorAll('h1,h2,h3,h4,h5,h6')];
  const heading = headings.filter((each) => each.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING).at(-1);
  return {
    id: element.id ? hashOf(element.id) : undefined,
    attributes: hashOf(JSON.stringify(attributeNames.map((name) => element.getAttribute(name)))),
    heading: hashOf(heading?.textContent),
    text: hashOf(textAbove(element)),
  };
}

const pageKey = (): string => `${KEY} ${location.pathname.replace(/(?:index)?\.html$/, '')}${location.search}`;

function readEntries(): Entry[] {
  try {
    return (JSON.parse(localStorage.getItem(pageKey()) ?? '[]') as Entry[]).filter(({ name }) => /^lab-\d+$/.test(name));
  } catch {
    // The storage is blocked or damaged, so the elements are numbered as on a first visit.
    return [];
  }
}

/**
 * Returns the name for the element `at`, and stores the page's entries. While the page is loading, it returns undefined if the answer
 * depends on elements that may still follow.
 */
export function nameCluster(seen: readonly Seen[], at: number, reserved: readonly string[]): string | undefined {
  const stored = readEntries();
  const entries = matchElements(seen, stored, reserved);
  const own = entries[at]!;
  const awaited = stored.filter(({ name, isGone }) => !isGone && !seen.some((each) => each.name === name));
  if (document.readyState === 'loading' && awaited.length > 0)
    return awaited.some((entry) => entry.name === own.name && TRAITS.every((key) => entry[key] === own[key])) ? own.name : undefined;
  try {
    localStorage.setItem(pageKey(), JSON.stringify(entries));
  } catch (error) {
    // If the storage is blocked or full, the next visit goes by the earlier entries, or else by position.
    if (!(error instanceof DOMException)) throw error;
  }
  return own.name;
}

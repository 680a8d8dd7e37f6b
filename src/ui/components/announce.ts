/**
 * Speaks through the page's one live region. Use it for results, and for anything with markup. A live region of their own would repeat
 * such content for each element that changes, and lose it if the focus moves at the same moment.
 */
/* eslint-disable no-restricted-globals -- the user's clock */
import type { Attachment } from 'svelte/attachments';

/** A screen reader drops what it was about to say when the focus moves, so a message waits for a move that has the same cause. */
const DELAY_MS = 300;
/** How long a message stays in the page, where a screen reader may still be fetching it. */
const KEPT_MS = 10_000;
const BLOCKS = 'p,div,li,h1,h2,h3,h4,pre,tr,small,br';
const UNSPOKEN = '[aria-hidden=true],[hidden],[data-unspoken],button,details';

/** A function is called when the message is due, so it can read what has been rendered by then. */
export type Message = string | (() => string);

let region: HTMLElement | undefined;
let waiting: Message[] = [];

export const receiveAnnouncements: Attachment<HTMLElement> = (element) => {
  region = element;
  return () => (region = undefined);
};

function speak(): void {
  const messages = waiting;
  waiting = [];
  const lines = messages.flatMap((message) => (typeof message === 'string' ? message : message()).split('\n'));
  const sentences = lines.map((line) => line.replace(/\s+/g, ' ').trim()).filter(Boolean);
  if (sentences.length === 0) return;
  const paragraph = document.createElement('p');
  // Punctuation makes the voice pause between lines.
  paragraph.textContent = sentences.map((line) => (/[.!?:;,…]$/.test(line) ? line : `${line}.`)).join(' ');
  region?.append(paragraph);
  setTimeout(() => paragraph.remove(), KEPT_MS);
}

export function announce(message: Message): void {
  if (waiting.length === 0) setTimeout(speak, DELAY_MS);
  waiting.push(message);
}

/** Returns a node's text without its controls, with a line for each block. It needs no layout, so it works in a tab that is covered. */
export function spokenText(node: Node): string {
  if (node instanceof Text) return node.data.replaceAll('\n', ' ');
  if (!(node instanceof Element) || node.matches(UNSPOKEN)) return '';
  const text = [...node.childNodes].map(spokenText).join('');
  if (node.matches('td,th') && node.nextElementSibling) return `${text}, `;
  return node.matches(BLOCKS) ? `\n${text}\n` : text;
}

function follow(element: HTMLElement, spoken: string): () => void {
  let isWaiting = false;
  const read = (): string => {
    const before = spoken;
    isWaiting = false;
    spoken = element.isConnected ? spokenText(element) : '';
    return spoken === before ? '' : spoken;
  };
  const onChange = (): void => {
    if (!isWaiting) announce(read);
    isWaiting = true;
  };
  const observer = new MutationObserver(onChange);
  observer.observe(element, { subtree: true, childList: true, characterData: true });
  onChange();
  return () => observer.disconnect();
}

/** Announces an element's text when it appears, and whenever it changes. */
export const announceText: Attachment<HTMLElement> = (element) => follow(element, '');

/** Announces an element's text whenever it changes. */
export const announceChanges: Attachment<HTMLElement> = (element) => follow(element, spokenText(element));

/** Decides where a link leads, and whether an image may load. Nothing is ever loaded from another site. */
import { decodePercent } from '#stdlib';
import type { Place } from '../lesson-error.ts';
import type { Inline } from '../lesson.ts';
import { isPage, warn } from '../reading.ts';

const MAP_TARGET = /^#([a-z0-9-]+(?:\/[a-z0-9-]+)?)$/;
const OTHER_SITE = /^(?:https?:\/\/|mailto:)[^\s"<>]+$/i;
/**
 * Matches a URL on the lab's own site. It rejects control characters and backslashes, because browsers drop the former and read the
 * latter as slashes, which could turn a path into `//other-host`.
 */
const OWN_SITE = /^\/?[^\s\p{Cc}:\\/][^\p{Cc}:\\]*$/u;

const folderOf = (href: string, { file }: Place): string =>
  href.startsWith('/') ? '' : file.replace(/[?#].*/, '').slice(0, file.replace(/[?#].*/, '').lastIndexOf('/') + 1);

const normalized = (href: string): string => href.replace(/(?<=[\w.])\\/g, '/').replace(/^\/\//, 'https://');

function pathOf(href: string, place: Place): string {
  const names: string[] = [];
  for (const name of (folderOf(href, place) + decodePercent(href.replace(/[?#].*/, ''))).split('/')) {
    if (name === '..' && names.at(-1) && names.at(-1) !== '..') names.pop();
    else if (name !== '.') names.push(name);
  }
  return names.join('/');
}

export function linkOf(written: string, parts: Inline[], place: Place): Inline[] {
  const [, target] = MAP_TARGET.exec(written) ?? [];
  if (target !== undefined && !isPage(place)) return [{ kind: 'see', target, parts }];
  const href = normalized(written);
  if (/^(?:[#?]|$)/.test(href)) return parts;
  if (OTHER_SITE.test(href)) return [{ kind: 'link', address: href, parts }];
  if (href === '/' || OWN_SITE.test(href)) return [{ kind: 'file', path: pathOf(href, place), parts }];
  warn(place, `the link to "${written}" is shown as text, because it's neither a path nor an http URL`);
  return parts;
}

/** Reads an image. A relative URL is resolved against the lesson's folder, and an image on another site becomes a link. */
export function imageOf(written: string, alternative: string, place: Place): Inline[] {
  const href = normalized(written);
  const plain = (text: string): Inline[] => [{ kind: 'text', text: [text] }];
  if (href.startsWith('data:image/')) return [{ kind: 'image', address: href, parts: plain(alternative) }];
  if (OWN_SITE.test(href)) return [{ kind: 'image', address: folderOf(href, place) + href, parts: plain(alternative) }];
  const isLink = OTHER_SITE.test(href);
  warn(place, `the image "${written}" is shown as ${isLink ? 'a link' : 'text'}, because it isn't on the lab's own site`);
  return isLink ? [{ kind: 'link', address: href, parts: plain(alternative || href) }] : plain(alternative);
}

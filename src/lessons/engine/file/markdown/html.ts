/** Reads the HTML tags in Markdown as data. No tag ever reaches the page. */
import { decodeEntities } from './entities.ts';

export interface Tag {
  readonly raw: string;
  readonly name: string;
  readonly isEnd: boolean;
  readonly attributes: Readonly<Partial<Record<string, string>>>;
}

const TAG = /^<(\/?)([a-z][a-z0-9-]*)(?=[\s/>])((?:[^<>"']|"[^"]*"|'[^']*')*)>/i;
const ATTRIBUTE = /([\w:-]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S+)))?/g;
const BLOCK =
  /^(?:details|summary|aside|blockquote|div|p|section|article|center|figure|figcaption|h[1-6]|hr|[uod]l|li|d[td]|table|caption|t(?:head|body|foot|[rhd]))$/;

export function leadingTag(text: string): Tag | undefined {
  const [raw, slash, name = '', rest = ''] = TAG.exec(text) ?? [];
  if (raw === undefined) return undefined;
  const pairs = [...rest.matchAll(ATTRIBUTE)].map(([, key, ...values]) => [key!.toLowerCase(), decodeEntities(values.join(''))] as const);
  return { raw, name: name.toLowerCase(), isEnd: slash === '/', attributes: Object.fromEntries(pairs) };
}

export const isBlockTag = ({ name }: Tag): boolean => BLOCK.test(name);

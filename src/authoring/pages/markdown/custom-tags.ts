/** Hides pairs of unknown lowercase tags, as GitHub does. A tag that nothing closes stays, because it's a placeholder such as `<namespace>`. */
import type { MarkedExtension, Tokens } from 'marked';
import { isKnownTag } from './filter.ts';

const TAG = /<(\/?)([a-z][a-z\d-]*)(?:\s[^<>]*)?>/g;
/** GitHub shows these as text too. */
const SHOWN = /^(script|style|title|textarea|xmp|noembed|noframes|plaintext)$/;

/** Whether a piece of HTML is a comment, or is inside a tag for code. */
export const isQuotedHtml = (token: Tokens.HTML | Tokens.Tag): boolean =>
  (token as Tokens.Tag).inRawBlock || /^\s*<(!--|pre\b|script\b|style\b)/i.test(token.text);

/** `onDropped` gets the name of each pair. */
export function customTagSyntax(onDropped: (name: string) => void): MarkedExtension {
  const unclosed = new Map<string, (() => void)[]>();
  return {
    walkTokens(token) {
      if (token.type !== 'html' || isQuotedHtml(token as Tokens.HTML)) return;
      const html = token as Tokens.HTML;
      for (const { 0: tag, 1: slash, 2: name = '', index } of html.text.matchAll(TAG)) {
        if (isKnownTag(name) || SHOWN.test(name)) continue;
        // A comment of the same length keeps the other tags in their places, and filter.ts removes it.
        const hide = (): void =>
          void (html.text = html.text.slice(0, index) + `<!${' '.repeat(tag.length - 3)}>` + html.text.slice(index + tag.length));
        if (!unclosed.has(name)) unclosed.set(name, []);
        if (!slash) unclosed.get(name)!.push(hide);
        const hideStart = slash && unclosed.get(name)!.pop();
        if (!hideStart) continue;
        hideStart();
        hide();
        onDropped(name);
      }
    },
  };
}

/** Decodes the percent escapes in a URL's path. A stray percent sign, and escapes that aren't UTF-8, are left unchanged. */
export const decodePercent = (path: string): string =>
  path.replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });

/** Returns whether a URL's path has a percent sign that doesn't start an escape. Most servers answer that with 400 Bad Request. */
export const hasStrayPercent = (path: string): boolean => /%(?![\da-f]{2})/i.test(path);

/** Like `encodeURIComponent`, but doesn't throw on lone surrogates, which hold raw bytes (see raw-text.ts). They become U+FFFD. */
export const encodePercent = (text: string): string => encodeURIComponent(text.replace(/\p{Cs}/gu, '\ufffd'));

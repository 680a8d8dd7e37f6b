/** Decodes the escapes in a URL's path. A stray percent sign, and escapes that aren't UTF-8, stay as part of the name. */
export const decodePercent = (path: string): string =>
  path.replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });

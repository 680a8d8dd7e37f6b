/**
 * Regular expressions for patterns that users supply. Importing this module loads re2js, so only code that is itself loaded on first use
 * imports it. All other code calls `process.load(loadRegexps)`. Start with compile.ts, which chooses the engine.
 */
import type { Pattern, Regexps } from '../patterns.ts';
import { compilePattern } from './compile.ts';

export { compilePattern };

/** The most patterns in the cache, and the longest cache key. */
const CACHED_MAX = 128;
const CACHED_LENGTH_MAX = 4_096;

/** Creates an engine with an LRU cache of compiled patterns. */
export function createRegexps(): Regexps {
  const cache = new Map<string, Pattern>();
  return {
    compile(source, options) {
      const key = JSON.stringify([source, options]);
      const pattern = cache.get(key) ?? compilePattern(source, options);
      cache.delete(key);
      if (key.length <= CACHED_LENGTH_MAX) cache.set(key, pattern);
      if (cache.size > CACHED_MAX) cache.delete(cache.keys().next().value!);
      return pattern;
    },
  };
}

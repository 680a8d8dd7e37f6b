/** Caches what `load` returns for each language. Failures aren't cached, so the next call tries again. */
export function cachedByLanguage<T>(load: (language: string) => Promise<T>): (language: string) => Promise<T> {
  const cache = new Map<string, Promise<T>>();
  return (language) => {
    const loading = cache.get(language) ?? load(language);
    cache.set(language, loading);
    loading.catch(() => cache.delete(language));
    return loading;
  };
}

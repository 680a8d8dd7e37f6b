// @ts-check
/** Speeds up a bundle that has only scripts. Rolldown resolves and compiles them itself, so Vite's plugins for that would repeat its work. */

const REDUNDANT = /^builtin:vite-(alias|resolve|transform|dynamic-import-vars|build-import-analysis|load-fallback)$|^vite:resolve-builtin/;

/** @returns {import('vite').Plugin} */
export function scriptsOnly() {
  return {
    name: 'scripts-only',
    options(options) {
      const plugins = /** @type {import('vite').Plugin[]} */ (options.plugins);
      return { ...options, plugins: plugins.filter(({ name }) => !REDUNDANT.test(name)) };
    },
  };
}

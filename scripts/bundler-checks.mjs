// @ts-check
/** All of the bundler's warnings stay on except these. */
export const BUNDLER_CHECKS = {
  // The report on slow plugins counts waiting, and appears on any busy computer.
  bundlerTimings: false,
  // Unused re-exports of lazily loaded index.ts files close cycles, so the bundler skips one way of merging chunks.
  ineffectiveChunkOptimization: false,
};

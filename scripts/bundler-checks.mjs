// @ts-check
/** All of the bundler's warnings stay on except its report on slow plugins, which counts waiting and appears on any busy computer. */
export const BUNDLER_CHECKS = { bundlerTimings: false };

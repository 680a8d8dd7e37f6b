/** The standard library: small, pure helpers that every folder may import. It imports no other folder. */
export { humanDuration, shortHumanDuration } from './age.ts';
export { DurationError, formatDuration, parseDuration, parseTimeSpan, tryParseDuration } from './duration.ts';
export { errorMessage } from './errors.ts';
export { quoteGo } from './quote.ts';

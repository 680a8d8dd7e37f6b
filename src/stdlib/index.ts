/** The standard library: small, pure helpers that every folder may import. It imports no other folder. */
export { errorMessage } from './errors.ts';

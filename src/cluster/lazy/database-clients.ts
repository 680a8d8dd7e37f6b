/** Lazy code: the database clients. The workstation loads them on first use. */
export { databaseClient } from '#images';

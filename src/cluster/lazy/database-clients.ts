/** The workstation loads this code when a database client is first typed. */
export { databaseClient } from '#images';

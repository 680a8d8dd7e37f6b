/**
 * A placeholder for the URLs of the prepared clusters. The page's build replaces this file (scripts/prepared/plugin.ts). Outside that
 * build, there are no prepared clusters.
 */
import type { PreparedAddresses } from './prepared-files.ts';

export const addresses: PreparedAddresses = {};

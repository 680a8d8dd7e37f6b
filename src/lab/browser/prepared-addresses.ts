/** The build of the page replaces this file (scripts/prepared/plugin.ts). Anywhere else there are no prepared clusters. */
import type { PreparedAddresses } from './prepared-clusters.ts';

export const addresses: PreparedAddresses = {};

/** The Web Worker that holds in-memory disks, and reads and writes whole disks for saves and snapshots. */
import { createMemoryDisks } from '#host/browser';
import { exposeService } from './expose-service.ts';

exposeService(createMemoryDisks);

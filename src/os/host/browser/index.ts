/**
 * Implements the host in a browser, with workers as machines, IndexedDB as disks and MessagePorts as network links.
 * Start with data-centre.ts for the page's side, and browser-machine.ts for the worker's.
 */
export * from './browser-machine.ts';
export * from './data-centre.ts';
export { migrateDatabases } from './database-migrations.ts';
export { DATA_CENTRE, databaseName, openIndexedDbDisk } from './indexeddb-disk.ts';
export { createMemoryDisks } from './memory-disks.ts';
export { peekRecord, peekVersion } from './peek-record.ts';
export { allowRelayedProxies, openPort, type PortEnd } from './relayed-port.ts';
export { referenceWork } from './reference-work.ts';
export { createSharedClock, type SharedClock } from './shared-clock.ts';
export * from './time-keeper.ts';
export { claimCluster, type Ownership } from './ownership.ts';
export { storedClusters } from './stored-clusters.ts';
export { paceTelemetry } from './telemetry-pace.ts';
export { valueStore } from './value-store.ts';
export { WorkerPool, type WorkerEntry } from './worker-pool.ts';
export { collectAfterResume } from './forced-gc.ts';
export { connectService, keepErrorFields } from './service-calls.ts';
export { createOrderedTurns } from './turns.ts';

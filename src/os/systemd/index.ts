/** systemd starts a machine's units, restarts them when they exit, and keeps the journal. */
export { journalOf } from './journal.ts';
export type { Journal, JournalEntry, NodeServices, ServiceManager, Shutdown, ShutdownPlan, UnitStatus } from './service-manager.ts';
export type { Unit } from './service.ts';
export { startSystemd, type Systemd } from './systemd.ts';
export { LOCAL_UNITS, VENDOR_UNITS } from './unit-files.ts';
export { createShutdown } from './shutdown.ts';

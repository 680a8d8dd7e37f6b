/** A standby scheduler runs no plugins, so this part loads when it starts to lead or has a configuration file to check. */
export { readConfiguration } from './configuration.ts';
export { startScheduler } from './scheduler.ts';

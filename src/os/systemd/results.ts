/** How systemd classifies a process's exit, following the tables in systemd.service(5) and systemd.exec(5). */
import { SIGNAL_NUMBERS, type ExitStatus } from '#host';
import type { UnitDefinition } from './unit-definition.ts';

export type ServiceResult =
  'success' | 'exit-code' | 'signal' | 'timeout' | 'protocol' | 'resources' | 'start-limit-hit' | 'exec-condition';

export const EXIT_CODES = {
  SUCCESS: 0,
  FAILURE: 1,
  INVALIDARGUMENT: 2,
  NOTIMPLEMENTED: 3,
  NOPERMISSION: 4,
  NOTINSTALLED: 5,
  NOTCONFIGURED: 6,
  NOTRUNNING: 7,
  CHDIR: 200,
  EXEC: 203,
  STDOUT: 209,
  GROUP: 216,
  USER: 217,
  STATE_DIRECTORY: 238,
  EXCEPTION: 255,
} as const;

/** Formats an exit status as systemctl shows it, such as `code=exited, status=203/EXEC`. */
export function exitText({ code, signal }: ExitStatus): string {
  if (signal) return `code=killed, status=${SIGNAL_NUMBERS[signal]}/${signal}`;
  return `code=exited, status=${code}/${Object.entries(EXIT_CODES).find(([, known]) => known === code)?.[0] ?? 'n/a'}`;
}

export const isFailure = (result: ServiceResult): boolean => result !== 'success' && result !== 'exec-condition';

const isListed = (list: readonly string[], { code, signal }: ExitStatus): boolean =>
  list.some((item) => item.replace(/^SIG/, '') === (signal ?? String(code)));

/** Whether a process exited successfully. Termination by HUP, INT or TERM counts too, except for a oneshot service. */
export function isCleanExit(unit: UnitDefinition, status: ExitStatus): boolean {
  return isListed(['0', ...(unit.type === 'oneshot' ? [] : ['HUP', 'INT', 'TERM']), ...unit.list('SuccessExitStatus')], status);
}

export function shouldRestart(unit: UnitDefinition, result: ServiceResult, status: ExitStatus | undefined): boolean {
  if (result === 'start-limit-hit' || result === 'exec-condition' || unit.loadState !== 'loaded') return false;
  if (status && isListed(unit.list('RestartPreventExitStatus'), status)) return false;
  const byPolicy: Readonly<Record<string, boolean>> = {
    always: true,
    'on-success': result === 'success',
    'on-failure': result !== 'success',
    'on-abnormal': result !== 'success' && result !== 'exit-code',
    'on-abort': result === 'signal',
  };
  return byPolicy[unit.restart] ?? false;
}

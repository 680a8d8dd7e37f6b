/** The names and numbers of Linux's signals, as `trap` and `kill` read and list them. The lab delivers only some of them. */
import type { Dialect } from '../dialect.ts';

/** The signal names, indexed by signal number. */
export const SIGNALS: readonly string[] = [
  ...`EXIT HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM
    PROF WINCH IO PWR SYS 32 33 RTMIN`.split(/\s+/),
  ...Array.from({ length: 29 }, (_, at) => (at < 15 ? `RTMIN+${at + 1}` : `RTMAX-${29 - at}`)),
  'RTMAX',
];

/** Returns a signal's canonical name, such as `TERM` for `15`, `term` or `SIGTERM`. dash doesn't accept the `SIG` prefix. */
export function signalNamed(word: string, dialect: Dialect): string | undefined {
  const name = word.toUpperCase();
  return /^\d+$/.test(word)
    ? SIGNALS[Number(word)]
    : SIGNALS.find((known) => name === known || (dialect !== 'dash' && name === `SIG${known}`));
}

/** Returns the lines of `kill -l`. */
export function signalTable(dialect: Dialect): string[] {
  if (dialect === 'dash') return SIGNALS.with(0, '0').with(16, '16');
  const cells = SIGNALS.flatMap((name, at) =>
    at === 0 || Number(name) ? [] : `${String(at).padStart(2)}) ${dialect === 'bash' ? 'SIG' : ''}${name}`,
  );
  return dialect === 'ash'
    ? cells.slice(0, 31).with(28, '29) POLL')
    : [cells.map((cell, at) => cell + (at % 5 === 4 ? '\n' : '\t')).join('')];
}

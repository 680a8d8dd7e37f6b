/** Recognizes the well-known errors with which shells, tools and database images exit. The patterns follow the real messages. Pure. */
import { failureTexts, type english } from '#texts/en/failures.ts';

const ERRORS: readonly (readonly [pattern: RegExp, cure: keyof typeof english.exit.cures])[] = [
  [/: ([Ii]llegal (option|number)|(syntax error: b|B)ad substitution|bad trap|bad variable name|arg count|invalid directive)/, 'shell'],
  [/\[Server\] unknown (variable|option)|parsing command line: unrecognised option/, 'removedSetting'],
  [/: (unrecognized|invalid) option/, 'option'],
  [/failed switching to ".+": operation not permitted/, 'switchUser'],
  [/"root" execution of the PostgreSQL server/, 'rootUser'],
  [/\/var\/lib\/postgresql\/data \(unused mount/, 'postgresMount'],
  [/security\.keyFile is required/, 'keyFile'],
  [/default discovery settings are unsuitable/, 'discovery'],
  [/^Could not connect to database/, 'database'],
];

/** Returns the last line of a log that has a well-known error, and what to do about it. */
export function knownErrorIn(log: string): { line: string; cure: string } | undefined {
  for (const line of log.split('\n').reverse()) {
    const [, cure] = ERRORS.find(([pattern]) => pattern.test(line)) ?? [];
    if (cure) return { line: line.trim(), cure: failureTexts().exit.cures[cure] };
  }
  return undefined;
}

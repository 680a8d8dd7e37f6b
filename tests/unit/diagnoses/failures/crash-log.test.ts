import { expect, test } from 'vitest';
import { knownErrorIn } from '../../../../src/diagnoses/failures/crash-log.ts';

test.each([
  ['sh: 1: Bad substitution', 'run it with `bash`'],
  ['sh: syntax error: bad substitution', 'run it with `bash`'],
  ['trap: ERR: bad trap', 'run it with `bash`'],
  ["grep: invalid option -- 'P'", 'BusyBox'],
  ["[ERROR] [MY-000068] [Server] unknown option '--ignore-db-dir'.", 'Remove it from `args`'],
  ["Error parsing command line: unrecognised option '--smallfiles'", 'Remove it from `args`'],
  ['error: failed switching to "mysql": operation not permitted', '`runAsUser`'],
  ['"root" execution of the PostgreSQL server is not permitted.', '`args` instead of `command`'],
  ['BadValue: security.keyFile is required when authorization is enabled with replica sets', '`--keyFile`'],
  ['[1]: the default discovery settings are unsuitable for production use', '`single-node`'],
])('knows the cure for %s', (line, cure) => {
  expect(knownErrorIn(`starting\n${line}\nUsage: see the manual\n`)).toEqual({ line, cure: expect.stringContaining(cure) });
});

test('prefers the last error, and has no cure for an unknown one', () => {
  expect(knownErrorIn("ls: invalid option -- 'z'\nsh: 2: Bad substitution\n")?.line).toBe('sh: 2: Bad substitution');
  expect(knownErrorIn('no database\n')).toBeUndefined();
});

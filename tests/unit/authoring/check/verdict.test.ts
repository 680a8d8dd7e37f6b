import { expect, test } from 'vitest';
import { errorIn } from '../../../../src/authoring/check/verdict.ts';

const ATTACH = "warning: couldn't attach to pod/a, falling back to streaming logs: unable to upgrade connection: container a not found";
const ENDING = ['pod "a" deleted from default namespace', 'pod default/a terminated (Error)'];

test.each([
  [[ATTACH, "** server can't find db: NXDOMAIN", ...ENDING], "** server can't find db: NXDOMAIN"],
  [[ATTACH, "wget: bad address 'db'", ...ENDING], "wget: bad address 'db' … pod default/a terminated (Error)"],
  [[ATTACH, ...ENDING], 'pod default/a terminated (Error)'],
  [['error: Unable to use a TTY - container a did not allocate one', 'cat: x: No such file'], 'cat: x: No such file'],
  [['\t[WARNING Swap]: swap is not found', 'W0101 1 a.go:1] cannot read', 'port 1 refused'], 'port 1 refused'],
  [['Warning: a field is invalid'], undefined],
])('the cause in %j', (lines, cause) => expect(errorIn(lines.join('\n'))).toBe(cause));

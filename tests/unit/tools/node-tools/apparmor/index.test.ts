import { expect, test } from 'vitest';
import { rootShell } from '../../../cluster/shells/root-shell-bench.ts';

test.each([
  ['apparmor_parser -N /p', 'no-writes\n'],
  ['apparmor_parser -C /p; aa-status | tail -2', '1 profiles are in complain mode.\n   no-writes\n'],
  ['apparmor_parser /p; apparmor_parser /p', 'apparmor_parser: Unable to add "no-writes".  Profile already exists\n[1]'],
  ['apparmor_parser /p; apparmor_parser -rv /p', 'Replacement succeeded for "no-writes".\n'],
  ['apparmor_parser /p; apparmor_parser -R /p; aa-status | grep no-writes', '[1]'],
  ['head -2 /p | apparmor_parser', expect.stringContaining('AppArmor parser error')],
])('%s', async (line, answer) => {
  const { machine, run } = await rootShell();
  machine.files.write('/p', 'profile no-writes flags=(attach_disconnected) {\n  file,\n  deny /** w,\n}\n');
  expect(await run(line)).toEqual(answer);
});

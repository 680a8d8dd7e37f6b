/** jq's options, and what jq and yq make of files from Windows. */
import { expect, it } from 'vitest';
import { yq } from '../../../../../src/os/shell/programs/lazy.ts';
import { createWorkbench } from '../workbench.ts';
import { check } from './check-lines.ts';

it.each([
  ['jq -a .a f', '{"a":"ü"}', '"\\u00fc"\n'],
  ['jq -n -f f', '1 + 1\n', '2\n'],
  ['jq -C . f', '"a"', '\x1b[0;32m"a"\x1b[0m\n'],
  ['jq --raw-output0 ".[]" f', '["a",1]', 'a\x001\x00'],
  ['jq -y . f 2>&1 | head -n 1', '1', 'jq: Unknown option -y\n'],
  ['jq --indent x . f; echo $?', '1', '2\n'],
  ['jq .a f; jq .a <f; jq -n --slurpfile x f "\\$x[0].a"', '\uFEFF{"a":1}\r\n', '1\n1\n1\n'],
  ['jq -r . f', Buffer.from('"ü"', 'latin1'), '\uFFFD\n'],
  ['yq .a f; yq -n \'load("f").a\'', Buffer.from('\uFEFFa: ü\r\n', 'utf16le'), 'ü\nü\n'],
  ['yq -i .b=2 f; cat f', Buffer.from('\uFEFFa: ü\r\nb: 1\r\n', 'utf16le'), 'a: ü\nb: 2\n'],
  ['yq -i -p json .b=2 f || wc -c <f', Buffer.from('\uFEFF{}', 'utf16le'), '6\n'],
  ['yq -p json -o json -I0 . f', '\uFEFF{"a": [",]",],}', '{"a":[",]"]}\n'],
])('%s', async (line, content, stdout) => {
  const bench = await createWorkbench({ yq });
  bench.machine.files.write('/home/student/f', content);
  expect((await bench.run(line)).stdout).toBe(stdout);
});

check([
  ['debug prints its input to standard error', "jq -n '{a: 1} | debug | .a'", '1\n', 0, '["DEBUG:",{"a":1}]\n'],
  ['debug prints each message, even if no result follows', "jq -n 'debug(1, 2) | empty'", '', 0, '["DEBUG:",1]\n["DEBUG:",2]\n'],
  ['debug prints before an error', `jq -n '"x" | debug | error'`, '', 5, '["DEBUG:","x"]\njq: error (at <stdin>:0): x\n'],
]);

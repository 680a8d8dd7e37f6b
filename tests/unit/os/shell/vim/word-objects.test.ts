/** The expected results are those of Vim 9.0. `^` marks the cursor. */
import { beforeAll, expect, test } from 'vitest';
import { createWorkbench, openPrompt, type Workbench } from '../workbench.ts';

const FILE = '/home/student/f';
let bench: Workbench;
let prompt: ReturnType<typeof openPrompt>;
let onSaved: () => void;

beforeAll(async () => {
  bench = await createWorkbench({
    saved: () => {
      onSaved();
      return Promise.resolve(0);
    },
  });
  prompt = openPrompt(bench, { columns: 200, rows: 24 }, () => undefined);
});

test.each([
  ['diw', 'aa b^b  cc', 'aa ^  cc'],
  ['daw', 'aa b^b  cc', 'aa ^cc'],
  ['d2iw', 'aa b^b  cc', 'aa ^cc'],
  ['d3iw', 'aa b^b  cc', 'aa^ '],
  ['d2aw', 'aa b^b  cc', 'a^a'],
  ['d3aw', 'aa b^b  cc', 'aa bb  c^c'],
  ['diw', 'aa ^ bb cc', 'aa^bb cc'],
  ['daw', 'aa ^ bb cc', 'aa^ cc'],
  ['d2aw', 'aa ^ bb cc', 'a^a'],
  ['daw', 'aa b^b.cc d', 'aa^.cc d'],
  ['daW', 'aa b^b.cc d', 'aa ^d'],
  ['daw', '  a^a', ' ^ '],
  ['daw', 'x a^a\n  bb cc', '^x\n  bb cc'],
  ['d2iw', 'x a^a\n  bb cc', 'x ^bb cc'],
  ['d2aw', 'x a^a\n  bb cc', 'x^ cc'],
  ['diw', 'aa^  \n  bb c', 'a^a\n  bb c'],
  ['daw', 'aa^  \n  bb c', 'aa^ c'],
  ['diw', 'aa^  ', 'a^a'],
  ['daw', 'aa^  ', 'aa ^ '],
  ['diw', 'aa\n^\nbb c', 'aa\n^\nbb c'],
  ['daw', 'aa\n^\nbb c', 'aa\n^ c'],
  ['viwd', 'aa\n^\nbb c', 'aa\n^bb c'],
  ['diw', 'aa\n^\n  bb c', 'aa\n^\n  bb c'],
  ['diw', 'aa\n^\n\nbb', 'aa\n^\n\nbb'],
  ['daw', 'aa\n^\n\nbb', 'aa\n^bb'],
  ['diw', 'aa\n^', '^a'],
  ['daw', 'aa\n^', 'aa\n^'],
  ['d2iw', 'x ^aa\n\nbb c', 'x^ \nbb c'],
  ['d3iw', 'x ^aa\n\nbb c', 'x ^ c'],
  ['d2aw', 'x ^aa\n\nbb c', 'x^ c'],
  ['v2iwd', 'x ^aa\n\nbb c', 'x ^b c'],
  ['diw', 'x ^a', 'x^ '],
  ['daw', 'x ^a', '^x'],
  ['d2iw', 'x ^a', 'x ^a'],
  ['vliwd', '^aa bb cc', '^bb cc'],
  ['vlawd', '^aa bb cc', '^ cc'],
  ['vllawd', '^aa bb cc', '^cc'],
  ['vhiwd', 'aa bb cc^c', 'aa bb^ '],
  ['vhawd', 'aa bb cc^c', 'aa b^b'],
  ['vhhiwd', 'aa bb cc^c', 'aa b^b'],
  ['vhhawd', 'aa bb cc^c', 'aa^ '],
  ['vhawd', 'aa.bb^b', 'aa^.'],
  ['vhiwd', 'aa bb\nc^c', 'aa^ '],
  ['vhawd', 'aa bb\nc^c', 'a^a'],
  ['vhiwd', 'a^a', '^aa'],
  ['vhawd', 'abc^d', '^a'],
  ['daw', 'a 😀^😀 b', 'a ^b'],
  ['diW', 'a e\u0301.^x b', 'a ^ b'],
])('%s in %j', async (keys, before, after) => {
  bench.machine.files.write(FILE, `${before}\n`);
  const saved = new Promise<void>((resolve) => (onSaved = resolve));
  const commands = ['g/\\\\^/normal 0f^', 'normal x', `normal ${keys}`, 'normal \\e', 'normal i^', 'wq'];
  await prompt.keyboard.write(`vim -u NONE f ${commands.map((command) => `-c $'${command}'`).join(' ')}; saved\r`);
  await bench.drive(saved);
  expect(bench.machine.files.readText(FILE)).toBe(`${after}\n`);
});

/** yq prints what the real one printed, and fails clearly where it can't. */
import { expect, test } from 'vitest';
import { readYqRecording, runWithLabYq, YQ_LINES } from '../../../../real/yq.ts';

const recording = readYqRecording();

test.each(YQ_LINES.map((line) => ({ line })))('the output equals the recording: $line', async ({ line }) => {
  expect(await runWithLabYq(line)).toEqual(recording[line]);
});

test.each([
  ['-o xml .', "doesn't support xml output"],
  [`'"/w==" | @base64d'`, "doesn't support binary data"],
  ['--csv-separator ab .', 'must be one character'],
  ['-p toml .', "doesn't support toml input"],
  ['--front-matter=process .', "doesn't support --front-matter"],
  [`'now | tz("UTC")'`, "doesn't support the tz operator"],
  [`'.a[999999999] = 1'`, 'stopped after 1000000 steps'],
  [`'${'[.] + [.] | '.repeat(40)}.'`, 'stopped after 1000000 steps'],
  [`'.kind${' | . + .'.repeat(40)}'`, 'memory exhausted'],
  [`'"a" * 20000 | match("a"; "g")'`, 'stopped after 1000000 steps'],
  [`'"a" * 5000 | split("") | contains(.)'`, 'stopped after 1000000 steps'],
  [`'1e30 | from_unix'`, 'error converting number of seconds'],
  [`'getpath(["kind"])'`, 'lexer: invalid input text'],
  [`'"eval(.)" | eval(.)'`, 'stack overflow'],
  [`'"&a [*a]" | from_yaml | explode(.)'`, 'stack overflow'],
  [`'"*a" | from_yaml'`, "unknown anchor 'a'"],
  [`'to_json(9999999999)'`, 'memory exhausted'],
  [`'1 | to_json(9999999999)'`, 'memory exhausted'],
])('yq -i %s fails and leaves the file as it was', async (args, message) => {
  const { stdout, stderr } = await runWithLabYq(`cp d.yaml old; yq -i ${args} d.yaml; echo $?; cmp old d.yaml`);
  expect(stdout).toBe('1\n');
  expect(stderr).toMatch(/^Error: .*\n$/);
  expect(stderr).toContain(message);
});

test('yq -i keeps documents that are commented out', async () => {
  const rest = '---\n# b: 1\n\n# c: 1\n---\nd: 1\n---\n# e: 1\n';
  const { stdout } = await runWithLabYq(`printf 'a: 1\n${rest}' >f; yq -i 'select(.a).a = 2' f; cat f`);
  expect(stdout).toBe(`a: 2\n${rest}`);
});

test('yq -i leaves a Latin-1 file as it was', async () => {
  const ran = await runWithLabYq('echo YTog6Qo= | base64 -d >f; yq -i . f; base64 f');
  expect(ran).toMatchObject({ stdout: 'YTog6Qo=\n', stderr: "Error: bad file 'f': invalid UTF-8\n" });
});

test('envsubst does not freeze on a long name without a closing brace', async () => {
  expect((await runWithLabYq(`yq -n '"\${" + ("a" * 300000) | envsubst | length'`)).stdout).toBe('300002\n');
});

test('comments inside a flow collection and between items are kept', async () => {
  const { stdout } = await runWithLabYq(`printf 'a: [ # one\n 1, # two\n # three\n 2 ]\nb:\n- x: 1\n# four\n\n- # five\n  y: 2\n' | yq`);
  expect(stdout).toBe('a: # one\n  - 1 # two\n  # three\n  - 2\nb:\n  - x: 1\n  # four\n\n  # five\n  - y: 2\n');
});

test.each(['', 'single', 'literal', 'folded', 'flow'])('short strings of special characters survive the style "%s"', async (style) => {
  const chars = ['', 'a', ' ', '\n', '\t', '#', ':', '-'];
  const json = JSON.stringify(chars.flatMap((a) => chars.flatMap((b) => chars.map((c) => ({ k: a + b + c, l: [`a\n${a}${b}${c}`] })))));
  const ran = await runWithLabYq(`echo '${json}' | yq -pj '.. style="${style}"' | yq -oj -I0`);
  expect(ran.stderr).toBe('');
  expect(JSON.parse(ran.stdout)).toEqual(JSON.parse(json));
});

test('a large input gets the steps to search all of its nodes', async () => {
  const pods = `jq -nc '[range(500) | {image: "nginx", fields: [range(100)]}]'`;
  const { stdout, stderr } = await runWithLabYq(`${pods} | yq -p json -o yaml '.. | select(has("image")) | .image'`);
  expect([stdout, stderr]).toEqual(['nginx\n'.repeat(500), '']);
});

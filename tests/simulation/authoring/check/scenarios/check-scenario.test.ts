/** Runs `tabernetes check` on scenarios with commands that have no {{exec}}. */
import { expect, test } from 'vitest';
import { check, fence } from '../check-course.ts';

const exec = (command: string): string => `\n\`${command}\`{{exec}}\n`;
const block = (...lines: string[]): string => fence('sh', ...lines);

/** Each step is its text, and perhaps its verify script. */
function scenario(name: string, ...steps: string[][]): Record<string, string> {
  const files: Record<string, string> = {};
  const entries = steps.map(([text, verify], at) => {
    files[`${name}/${at + 1}.md`] = text!;
    if (verify) files[`${name}/${at + 1}.sh`] = verify;
    return { text: `${at + 1}.md`, verify: verify && `${at + 1}.sh` };
  });
  const index = { details: { steps: entries }, backend: { imageid: 'kubernetes-kubeadm-1node' } };
  return { ...files, [`${name}/index.json`]: JSON.stringify(index) };
}

test('a mistyped command in a plain block stops the scenario', async () => {
  const { exitCode, verdicts } = await check(scenario('a', [block('kubectl create deployment web --image=nginx --replica=2')]), '--strict');
  expect(verdicts).toEqual([
    'a/index.json: stopped at line 3 of a/1.md: error: unknown flag: --replica (a warning, which fails only with --strict)',
  ]);
  expect(exitCode).toBe(1);
});

test('every command with a button is played, in reading order', async () => {
  const text = [
    block('kubectl create cm a'),
    exec('kubectl label cm a b=c'),
    '\nRun `kubectl label cm a d=e` too.\n',
    '\n```\nkubectl get cm a\n```{{copy}}\n',
    block('# tabernetes: fails', 'kubectl get cm b'),
    `\n<!-- tabernetes: skip -->${block('kubectl delete cm a')}`,
    '\n```\nkubectl delete cm a\n```{{}}\n',
  ].join('');
  const { exitCode, verdicts, output } = await check(scenario('a', [text]), '--strict', '--verbose');
  expect(output.match(/^a\/1.md:\d+: \$ .*/gm)).toEqual([
    'a/1.md:3: $ kubectl create cm a',
    'a/1.md:6: $ kubectl label cm a b=c',
    'a/1.md:8: $ kubectl label cm a d=e',
    'a/1.md:11: $ kubectl get cm a',
    'a/1.md:16: $ kubectl get cm b',
  ]);
  expect({ exitCode, verdicts }).toEqual({ exitCode: 0, verdicts: ['a/index.json: all commands ran'] });
});

test("alternatives, templates and tasks for the reader aren't confirmed, and never fail", async () => {
  const [create, get] = ['kubectl create cm a', 'kubectl get cm a'];
  const { exitCode, verdicts } = await check(
    {
      ...scenario('alternative-after', [exec(create) + block(create), get]),
      ...scenario('alternative-before', [block(create) + exec(create)]),
      ...scenario('clean-up', [exec(create) + block('kubectl delete cm a'), get]),
      ...scenario('editor', [exec(create) + exec('vim a.txt'), get]),
      ...scenario('hidden-solution', [`<details><summary>Solution</summary>\n${block(create)}\n</details>`, get]),
      ...scenario('task', [`Create the ConfigMap, and look at it.\n${block(get)}`]),
      ...scenario('template', [block('kubectl create cm <name>') + exec(create)]),
      ...scenario('text', ['Only text.']),
    },
    '--strict',
  );
  expect(verdicts).toMatchInlineSnapshot(`
    [
      "alternative-after/index.json: not confirmed: line 5 of alternative-after/1.md: a command without {{exec}} fails: error: failed to create configmap: configmaps "a" already exists",
      "alternative-before/index.json: not confirmed: line 6 of alternative-before/1.md: the commands without {{exec}} were left out, because they lead to this: exit code 1: kubectl create cm a (line 3 of alternative-before/1.md: skipped, because it has no {{exec}})",
      "clean-up/index.json: not confirmed: line 1 of clean-up/1.sh: the commands without {{exec}} were left out, because they lead to this: step-1: verify fails before the step's commands, and fails after them (line 5 of clean-up/1.md: skipped, because it has no {{exec}})",
      "editor/index.json: not confirmed: line 4 of editor/1.md: skipped, because it waits for input",
      "hidden-solution/index.json: all commands ran",
      "task/index.json: not confirmed: line 4 of task/1.md: a command without {{exec}} fails: Error from server (NotFound): configmaps "a" not found",
      "template/index.json: not confirmed: line 3 of template/1.md: skipped, because it needs a value for <name>",
      "text/index.json: not confirmed: line 1: no page has a command to play",
    ]
  `);
  expect(exitCode).toBe(0);
});

test('an entry that structure.json repeats is named, and fails nothing', async () => {
  const files = { ...scenario('a', [exec('true')]), 'structure.json': '{"items": [{"path": "a"}, {"path": "./a"}]}' };
  const { exitCode, output } = await check(files, '--strict');
  expect(output).toContain('structure.json:1: skipped: "./a" is in the contents already');
  expect(exitCode).toBe(0);
});

test('a warning that the optional commands have nothing to do with remains', async () => {
  const { exitCode, verdicts, output } = await check(scenario('a', [block('kubectl get nodes') + exec('kubectl delete cm a')]), '--strict');
  expect(verdicts).toEqual([expect.stringContaining('stopped at line 6 of a/1.md')]);
  expect(output).toContain('with 2 commands');
  expect(exitCode).toBe(1);
});

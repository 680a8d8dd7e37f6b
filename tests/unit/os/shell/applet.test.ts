import { expect, it } from 'vitest';
import { createWorkbench } from './workbench.ts';

it.each([
  ['busybox', 'echo YQ== | base64 --decode'],
  ['busybox', 'echo a | head -c 1M'],
  ['busybox', 'echo a | tail -c 1K'],
  ['busybox', 'dirname a/b c/d'],
  ['busybox', 'echo a | sort -k 1V'],
  ['bash', 'echo " YQ==" | base64 -d'],
  ['bash', 'echo YQ== | base64 -D'],
] as const)("%s refuses `%s`, which needs another system's program", async (shell, line) => {
  expect((await (await createWorkbench()).alone(line, shell)).code).not.toBe(0);
});

/** The lab's screen equals what the real bash showed for the same keys. */
// @covers src/os/shell/complete-line.ts
// @covers src/os/shell/prompt.ts
import type { Lab } from '#lab';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DIALOGUES } from '../../../../real/bash-dialogues.ts';
import { readBashRecording, RECORDED_EDITS, ROUTES, startShellLab, typeInLab } from '../../../../real/bash.ts';
import { isInSample } from '../../../../sample.ts';

const recorded = readBashRecording();
let lab: Lab;
beforeAll(async () => void (lab = await startShellLab()));
afterAll(() => lab.close());

describe.each(Object.entries(ROUTES))('the terminal (%s)', (route, login) => {
  const dialogues = Object.entries(DIALOGUES).filter(([name]) => !login || isInSample(`${route} ${name}`, 3));
  it.each(dialogues)('shows what bash shows for %s', async (name, steps) => {
    expect(await typeInLab(lab, steps, login)).toBe(recorded.dialogues[name]);
  });
});

it('edits lines as Readline does', async () => {
  for (const [index, steps] of RECORDED_EDITS.entries())
    if (isInSample(JSON.stringify(steps), 3)) expect.soft(await typeInLab(lab, steps), JSON.stringify(steps)).toBe(recorded.edits[index]);
});

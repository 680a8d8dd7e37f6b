/** This test replays the recorded editing sessions in the lab. It needs no Vim. */
import { expect, onTestFinished, test } from 'vitest';
import { RARE_CASES } from '../../../../real/vim-cases.ts';
import { editInLab, openLab, readRecording } from '../../../../real/vim.ts';
import { isInSample } from '../../../../sample.ts';

test('vim saves the files that the real Vim saved', async () => {
  const lab = await openLab();
  onTestFinished(() => lab.close());
  const answers = readRecording();
  expect(answers.length).toBeGreaterThan(200);
  for (const [at, answer] of answers.entries()) {
    const isGenerated = at < answers.length - RARE_CASES.length;
    if (isGenerated && !isInSample(JSON.stringify(answer.steps), 3)) continue;
    expect.soft(await editInLab(lab, answer), `line ${at + 1}: ${JSON.stringify(answer.steps)}`).toBe(answer.saved);
  }
});

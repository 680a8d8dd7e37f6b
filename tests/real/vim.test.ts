/** This test replays the recorded editing sessions in the lab. It needs no Vim. */
import { expect, onTestFinished, test } from 'vitest';
import { editInLab, openLab, readRecording } from './vim.ts';

/** The sessions in these lines of the recording still end differently. The test also fails if one of them starts to match. */
const KNOWN_DIFFERENCES: readonly number[] = [44, 137, 246];

test('vim saves the files that the real Vim saved', async () => {
  const lab = await openLab();
  onTestFinished(() => lab.close());
  const answers = readRecording();
  expect(answers.length).toBeGreaterThan(200);
  for (const [at, answer] of answers.entries()) {
    const saved = expect.soft(await editInLab(lab, answer), `line ${at + 1}: ${JSON.stringify(answer.steps)}`);
    (KNOWN_DIFFERENCES.includes(at + 1) ? saved.not : saved).toBe(answer.saved);
  }
});

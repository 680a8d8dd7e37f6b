/** Replays what bash 5.2, dash and BusyBox 1.35 did after each kind of error. */
import { expect, it } from 'vitest';
import { SHELLS } from '../../../real/shell-error-cases.ts';
import { findDifferences, KNOWN_DIFFERENCES, readRecording } from '../../../real/shell-errors.ts';

it.each(SHELLS)('errors end what they end in %s, with the same message and status', async (shell) => {
  const differences = await findDifferences(shell, readRecording()[shell]);
  expect(differences.filter(({ name }) => !KNOWN_DIFFERENCES[shell].includes(name))).toEqual([]);
  expect(differences).toHaveLength(KNOWN_DIFFERENCES[shell].length);
});

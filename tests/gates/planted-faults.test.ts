/** A fault can only be planted while the text that it replaces is still in its source file. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PLANTED_FAULTS } from '../simulation/control-plane/etcd/planted-faults.ts';

test.each(PLANTED_FAULTS)('the source has the text for the fault $what', ({ file, find }) => {
  expect(readFileSync(file, 'utf8').includes(find), `${file} has no ${find}`).toBe(true);
});

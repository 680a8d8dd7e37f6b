/** The lab's kubectl prints what the real one printed, given the replies of a real API server. */
// @covers src/tools/kubectl/printers
// @covers src/tools/kubectl/printers/go-template.ts
import { expect, it } from 'vitest';
import { get } from '../../../../../src/tools/kubectl/commands/get.ts';
import { readPrinters, replay } from '../../../../real/printers/compare.ts';
import { generateLines } from '../../../../real/printers/generate.ts';
import { podRowDifferences } from '../../../../real/printers/pod-states.ts';

const recording = readPrinters();

it('prints the generated lines as the real kubectl did', async () => {
  expect(await replay(recording, recording.generated)).toEqual([]);
});

it("fills a pod's columns as the real API server did", () => {
  expect(podRowDifferences(recording.pods, recording.wallMs, recording.version)).toEqual([]);
});

it('generates every flag of get, apart from those that only choose another source', () => {
  const words = new Set(generateLines('flags', 2000).flatMap((line) => line.split(/[ =]/)));
  const unused = get.flags!.filter(({ name, short }) => !words.has(`--${name}`) && !words.has(`-${short}`));
  expect(unused.map(({ name }) => name)).toEqual(['kustomize', 'recursive', 'raw']);
});

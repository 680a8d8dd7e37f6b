import { expect, it, vi } from 'vitest';
import { ClickTrial } from '../../../../../src/authoring/check/pages/click-trial.ts';
import { readPage } from '../../../../../src/authoring/check/pages/page.ts';

it('only warns if the second play breaks, and then tries no more pages', async () => {
  const page = readPage('```sh\nkubectl run web --image=nginx\nkubectl get pods\n```\n');
  const report = { add: vi.fn(), command: vi.fn() };
  const reader = { passedAtOnce: new Set<number>(), waitedAfter: new Set([page.blocks[0]!.commands[0]!.line]) };
  const trial = new ClickTrial(() => Promise.reject(new Error('no cluster')));
  await trial.follow({ page, folder: undefined, report, reader });
  await trial.follow({ page, folder: undefined, report, reader });
  expect(report.add.mock.calls).toEqual([[{ level: 'warning', at: 1, message: "couldn't be tried with one click per block: no cluster" }]]);
});

/** Replays scenarios against the lab, and compares their endings with those recorded from the real controllers. It needs no binaries. */
import { expect, test } from 'vitest';
import { readEndings, runScenarios } from '../../../real/controllers.ts';
import { RECORDED_VERSION, startLab } from '../../../real/lab-server.ts';

const SETTLE_MS = 4000;

test("the lab's controllers and scheduler end each recorded scenario as the real ones did", async () => {
  const recorded = readEndings();
  const names = [...recorded.keys()];
  expect(names.length).toBeGreaterThan(10);
  const lab = await startLab({ hasControllers: true, version: RECORDED_VERSION });
  const endings = await runScenarios(lab, names, SETTLE_MS).finally(lab.close);
  for (const [index, name] of names.entries()) expect.soft(endings[index], name).toEqual(recorded.get(name));
});

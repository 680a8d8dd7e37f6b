/** A drill runs on the simulator, but speaks of a cluster on real workers. So each design has to get the same verdict on both. */
// @covers src/lab/simulated/copies.ts
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { encodeSnapshot, internalsOf, type DrillReport } from '#lab';
import { bundleForPages } from '../../../../scripts/package/build.mjs';
import { deploy } from '../../../simulation/lab/drill/deploy.ts';
import { CONTROL_PLANE_DESIGNS } from '../../../simulation/lab/drill/designs/control-plane-designs.ts';
import type { Setup } from '../../../simulation/lab/drill/designs/design.ts';
import { expectVerdict } from '../../../simulation/lab/drill/designs/expect-verdict.ts';
import { WORKER_DESIGNS } from '../../../simulation/lab/drill/designs/worker-designs.ts';
import { openLab, type LabPage } from '../../lab-page.ts';
import { builtSite } from '../../serve.ts';
import type { ChosenTrial, playBoth } from './both-drills.ts';

declare global {
  var bothDrills: { playBoth: typeof playBoth };
}

const PAGE = `<link rel="icon" href="data:,">
<script type="module">import * as bothDrills from './both-drills.js'; window.bothDrills = bothDrills;</script>`;

/** Several designs have the same cure, which is played once. */
const NAMES = new Map<Setup, string>();
for (const { name, flawed, cured } of [...WORKER_DESIGNS, ...CONTROL_PLANE_DESIGNS]) {
  if (!NAMES.has(flawed)) NAMES.set(flawed, name);
  if (!NAMES.has(cured)) NAMES.set(cured, `${name}, cured`);
}

let folder: string;
let tab: LabPage;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'tabernetes-designs-'));
  cpSync(builtSite(), join(folder, 'site'), { recursive: true });
  await bundleForPages('tests/page/lab/drill/both-drills.ts', folder, builtSite());
  writeFileSync(join(folder, 'index.html'), PAGE);
  tab = await openLab(null, {}, folder);
});

afterAll(async () => {
  await tab?.close();
  rmSync(folder, { recursive: true, force: true });
});

async function play(setup: Setup): ReturnType<typeof playBoth> {
  const { student, nodes } = await deploy(setup);
  const { snapshot } = await student.settle(internalsOf(student.lab).copy());
  student.lab.close();
  const { action, zone, machine = nodes[0]! } = setup.trial;
  const trial: ChosenTrial = { action, machine: zone ?? machine, isZone: zone !== undefined };
  await tab.page.goto(tab.url);
  return tab.page.evaluate((args) => bothDrills.playBoth(...args), [JSON.stringify(encodeSnapshot(snapshot)), trial] as const);
}

/** It leaves out the seconds, which depend on random timers, such as those of elections. The design gives a range for them. */
function verdictsOf({ trials, workloads }: DrillReport) {
  return {
    trials: trials.map(({ action, machine, blocked, isSinglePointOfFailure }) => ({ action, machine, blocked, isSinglePointOfFailure })),
    workloads: workloads.map(({ kind, name, verdict, finding }) => ({ kind, name, verdict, finding: finding.what })),
  };
}

for (const [setup, name] of NAMES) {
  test(`real workers and the simulator agree on ${name}`, async () => {
    const { onSimulator, onWorkers } = await play(setup);
    for (const { trials } of [onSimulator, onWorkers]) {
      expect(trials).toHaveLength(1);
      expectVerdict(trials[0]!, setup.verdict);
    }
    expect(verdictsOf(onSimulator)).toEqual(verdictsOf(onWorkers));
    expect(tab.errors).toEqual([]);
  });
}

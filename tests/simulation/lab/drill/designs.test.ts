/** Runs each design and its cure through `lab.drill`, and compares with the verdicts from the documentation and with a real control plane. */
import { describe, expect, it } from 'vitest';
import type { DrillReport, DrillTrial } from '../../../../src/lab/api/drill.ts';
import { readDesignEndings, reportDesigns } from '../../../real/designs.ts';
import { sampleOf } from '../../../sample.ts';
import { deploy } from './deploy.ts';
import { CONTROL_PLANE_DESIGNS } from './designs/control-plane-designs.ts';
import type { ExpectedResult, Setup } from './designs/design.ts';
import { expectVerdict, MEASURES, ownPods } from './designs/expect-verdict.ts';
import { WORKER_DESIGNS } from './designs/worker-designs.ts';

const DESIGNS = [...WORKER_DESIGNS, ...CONTROL_PLANE_DESIGNS];
const RECORDED = readDesignEndings();

/** Two designs per run, whose trials cover up to ten lab minutes each. */
const ONE_IN = 8;
/** In the lab time of the original cluster, which may keep running during the trials. */
const DRILL_LIMIT_MS = 3_600_000;

async function runTrial(setup: Setup): Promise<DrillTrial> {
  const { student, nodes } = await deploy(setup);
  const { action, zone, machine = nodes[0]! } = setup.trial;
  // A drill can't choose one zone, so it tries them all.
  const where = zone ? { machines: [], zones: true } : { machines: [machine] };
  const report: DrillReport = await student.settle(student.lab.drill({ actions: [action], ...where }), DRILL_LIMIT_MS, 'the drill ends');
  const trials = report.trials.filter((trial) => !zone || trial.machine === zone);
  expect(trials).toMatchObject([{ action, machine: zone ?? machine }]);
  return trials[0]!;
}

/** Whether no result can fit both. */
function excludes(one: ExpectedResult, other: ExpectedResult): boolean {
  const sharesOutcome = one.outcomes.some((outcome) => other.outcomes.includes(outcome));
  return !sharesOutcome || one.seconds[1] < other.seconds[0] || other.seconds[1] < one.seconds[0];
}

describe('the verdicts', () => {
  it.each(DESIGNS)('differ between $name and its cure', ({ flawed: { verdict: flawed }, cured: { verdict: cured } }) => {
    expect(flawed.blocked !== cured.blocked || MEASURES.some((measure) => excludes(flawed[measure], cured[measure]))).toBe(true);
  });

  it('agree with the real scheduler and controller manager', () => {
    const { isPassed, lines } = reportDesigns(RECORDED);
    expect(isPassed, lines.join('\n')).toBe(true);
  });
});

describe('a drill', () => {
  for (const design of sampleOf(DESIGNS, ONE_IN)) {
    for (const [name, setup] of [
      [design.name, design.flawed],
      [`${design.name}, cured`, design.cured],
    ] as const) {
      it(`gives the verdict for ${name}`, async () => {
        const trial = await runTrial(setup);
        expectVerdict(trial, setup.verdict);
        if (WORKER_DESIGNS.includes(design)) expect(ownPods(trial), 'the pods on a real control plane').toEqual(RECORDED[name]?.pods);
      });
    }
  }
});

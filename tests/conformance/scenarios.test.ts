/**
 * This test replays the recorded sessions with the lab's kubectl in a simulated cluster. Exactly the steps in floors.json must differ.
 * After you edit that file, run `npm run conformance -- --print` to update docs/reference/CONFORMANCE.md.
 */
// @covers src/tools/kubectl/commands/apply-last-applied.ts
import { describe, expect, it } from 'vitest';
import { bootedCluster, resumedCluster } from '../simulation/student.ts';
import { play } from './play.ts';
import { agreeing, differencesOf, loadFloors, loadScenarios, oneLine, RECORDED_CLUSTER } from './scenarios.ts';
import { workstationShell, type LabRun } from './shells.ts';

/** Its listed step depends on the second in which a rollout ends, and agrees by chance on a prepared cluster. */
const NEEDS_BOOT = '18-server-side-apply';

describe.each(loadScenarios((process.env['SCENARIOS'] ?? '').split(',').filter(Boolean)))('$name', ({ name, scenario, steps, text }) => {
  it('agrees with a real cluster except in the listed steps', { timeout: 600_000 }, async () => {
    const start = name === NEEDS_BOOT ? bootedCluster : resumedCluster;
    const { lab, simulation, settle } = await start(`conformance ${name}`, RECORDED_CLUSTER);
    const run: LabRun = async (line, { stdin, session, timeoutMs }) => {
      const aborter = new AbortController();
      const running = lab.run(line, { session, signal: aborter.signal, ...(stdin === undefined ? {} : { stdin }) });
      try {
        const { exitCode, stdout, stderr } = await settle(running, timeoutMs, line);
        return { code: exitCode, stdout, stderr };
      } catch (error) {
        if (!String(error).includes('not within')) throw error;
        aborter.abort();
        const { stdout, stderr } = await settle(running, 10_000, `${line} ends after Ctrl-C`);
        return { code: 'timeout', stdout, stderr };
      }
    };
    const shell = await workstationShell(
      run,
      (seconds) => simulation.run(seconds * 1000),
      () => simulation.nowMs,
    );
    const verdicts = await play(shell, scenario, steps, text);
    lab.close();
    const differing = Object.fromEntries(verdicts.flatMap(({ agrees, run }, at) => (agrees ? [] : [[at + 1, oneLine(run)]])));
    if (process.env['SHOW']) console.log(`${name}: ${agreeing(verdicts)} of ${verdicts.length}\n${differencesOf(name, verdicts)}`);
    expect(differing, differencesOf(name, verdicts)).toEqual(loadFloors()[name]);
  });
});

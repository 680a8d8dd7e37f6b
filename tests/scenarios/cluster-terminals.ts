/** Terminals at the workstation of a simulated cluster: what a course's exercises are typed into. */
import type { RunOutput } from '#lab';
import { learn, normalise } from '../conformance/normalise.ts';
import { bootedCluster } from '../simulation/student.ts';
import { withExit, type Terminals } from './terminals.ts';

/** Lab time a command may take. */
const LIMIT_MS = 300_000;
/** Lab time in which what was started gets going, and what was interrupted comes to its end. */
const MOMENT_MS = 2_000;

/** What has random parts in its name. */
const NAMED = ['/api/v1/pods', '/apis/apps/v1/replicasets', '/apis/apps/v1/controllerrevisions', '/apis/batch/v1/jobs'];

interface Running {
  /** Both streams as a terminal shows them: in the order in which they were written. */
  output: string;
  readonly aborter: AbortController;
  readonly ended: Promise<RunOutput>;
}

/** How often a rollout says that it waits is a matter of moments, and debuggers of nodes have random names of which no object tells. */
const withoutMoments = (printed: string): string =>
  printed.replace(/^Waiting for deployment .*\n/gm, '').replace(/(node-debugger-worker-\d-)[a-z0-9]{5}/g, '$1<rand>');

/** A cluster of one control plane and `workers` workers. `text`: the transcript, whose own numbers are no ages. */
export async function clusterTerminals(seed: string, workers: number, kubernetesVersion: string, text: string): Promise<Terminals> {
  const student = await bootedCluster(seed, { kubernetesVersion, topology: 'stacked', controlPlanes: 1, workers });
  const { lab, simulation, settle } = student;
  const known = new Map<string, string>();
  const running = new Map<string, Running>();
  const start = (terminal: string, line: string): Running => {
    const aborter = new AbortController();
    const run: Running = {
      output: '',
      aborter,
      ended: lab.run(line, {
        session: `terminal ${terminal}`,
        signal: aborter.signal,
        onOutput: ({ text: printed }) => {
          run.output += printed;
        },
      }),
    };
    return run;
  };
  const look = async (): Promise<void> => {
    for (const path of NAMED) learn(await student.list(path), known);
  };
  return {
    plain: (printed) => normalise(withoutMoments(printed), known, text),
    close: () => lab.close(),
    async take({ kind, terminal, text: line, waitMs }) {
      if (kind === 'wait') {
        await simulation.run(waitMs);
        return '';
      }
      if (kind === 'start') {
        running.set(terminal, start(terminal, line));
        await simulation.run(MOMENT_MS);
        return '';
      }
      if (kind === 'command') {
        const run = start('', line);
        const { exitCode } = await settle(run.ended, LIMIT_MS, line);
        await look();
        return withExit(run.output, exitCode);
      }
      const run = running.get(terminal);
      if (!run) throw new Error(`nothing runs in ${terminal}`);
      running.delete(terminal);
      await simulation.run(MOMENT_MS);
      run.aborter.abort();
      const { exitCode } = await settle(run.ended, LIMIT_MS, `${terminal}^C`);
      // What Ctrl-C ends has ended well as far as a transcript goes.
      return withExit(run.output, exitCode === 130 ? 0 : exitCode);
    },
  };
}

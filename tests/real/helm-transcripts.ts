/** Runs a scenario of Helm commands in a simulated cluster, and writes down what they print. */
import type { RunOutput } from '#lab';
import { bootedCluster, type Student } from '../simulation/student.ts';
import { FILES, SCENARIOS } from './helm-release-steps.ts';
import { RECORDED_RELEASE, type Output } from './helm-template.ts';

export const TRANSCRIPTS_FOLDER = 'tests/real/recorded/helm-releases';

const LINE_LIMIT_MS = 120_000;
const PENDING_SECRETS = `secrets?labelSelector=${encodeURIComponent('status in (pending-install,pending-upgrade,pending-rollback)')}`;
const LOOK_EVERY_MS = 500;
const LOOKS_MAX = 60;
/** The time that Helm gets to apply its manifest before Ctrl-C. */
const APPLY_MS = 3_000;

/** Starts a Helm command. Time passes only inside `pass` and `finish`. */
export type Helm = (line: string) => { pass(ms: number): Promise<unknown>; interrupt(): void; finish(): Promise<RunOutput> };

export function labHelm({ lab, simulation, settle }: Student): Helm {
  return (line) => {
    const aborter = new AbortController();
    const quoted = line.split(' ').map((word) => `'${word}'`);
    const output = lab.run(quoted.join(' '), { signal: aborter.signal });
    return { pass: (ms) => simulation.run(ms), interrupt: () => aborter.abort(), finish: () => settle(output, LINE_LIMIT_MS, line) };
  };
}

/** Boots a cluster whose workstation has the scenarios' files. */
export async function bootWithChart(): Promise<Student> {
  const student = await bootedCluster('helm', { kubernetesVersion: RECORDED_RELEASE, controlPlanes: 1, workers: 1 });
  await student.sh('mkdir -p app/crds app/templates');
  for (const [path, content] of Object.entries(FILES)) await student.settle(student.lab.files.write(path, content), LINE_LIMIT_MS, path);
  return student;
}

/** Masks generated values, and the padding that depends on their length. It drops the times of a chart's files, which the lab doesn't store. */
const mask = (text: string): string =>
  text
    .replace(/,"modtime":"[^"]*"|^ *modtime: .*\n/gm, '')
    .replace(/(?<=(?:uid|resourceVersion|modifiedAt|createdAt)"?[:=] ?)"?[\da-f-]+"?/g, '<generated>')
    .replace(/\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d 2\d{3}/g, '<ansic time>')
    .replace(/"?2\d{3}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z"?/g, '<time>')
    .replace(/2\d{3}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d+)? \+0000 UTC */g, '<listed time>')
    .replace(/"2\d{3}"/g, '<year>')
    .replace(/UPDATED +\tSTATUS/, 'UPDATED\tSTATUS')
    .replace(/ (\d+m\d*s?|\d+s)$/gm, ' <age>')
    .replace(/[ \t]+$/gm, '');

async function runHelm(student: Student, namespace: string, line: string, helm: Helm): Promise<RunOutput> {
  const countPending = async (): Promise<number> => (await student.list(`/api/v1/namespaces/${namespace}/${PENDING_SECRETS}`)).length;
  const isInterrupted = line.endsWith('^C');
  const before = isInterrupted ? await countPending() : 0;
  const running = helm(`${line.replace(/ \^C$/, '')} -n ${namespace}`);
  if (isInterrupted) {
    for (let looks = 0; looks < LOOKS_MAX && (await countPending()) === before; looks++) await running.pass(LOOK_EVERY_MS);
    await running.pass(APPLY_MS);
    running.interrupt();
  }
  return running.finish();
}

/** Returns a line and its masked output, as a part of a transcript. */
export function stepText(line: string, { stdout, stderr, exitCode }: Output): string {
  const errors = stderr && `[stderr]\n${stderr}`;
  // `lab.run` reports 130 for every line that it interrupts, whatever the program's own exit code is.
  const exit = exitCode === 0 || line.endsWith('^C') ? '' : `[exit ${exitCode}]\n`;
  return `$ ${line}\n${mask(stdout + errors).replace(/(?<=[^\n])$/, '\n')}${exit}`;
}

/** Returns the scenario's transcript. kubectl always runs in the lab. */
export async function runScenario(student: Student, name: string, helm: Helm): Promise<string> {
  let transcript = '';
  for (const line of SCENARIOS[name]!.trim().split(/\n\s*/)) {
    const output = line.startsWith('helm ')
      ? await runHelm(student, name, line, helm)
      : await student.settle(student.lab.run(`${line} -n ${name}`), LINE_LIMIT_MS, line);
    transcript += stepText(line, output);
  }
  return transcript;
}

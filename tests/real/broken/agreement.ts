/**
 * Decides whether the lab agrees with the real programs. The outcome is the exit, the health endpoints and kubectl's exit codes. The main
 * errors are what kubectl prints, the real log's most frequent error, and its last one if the program exits. The peer's log is a detail.
 */
import { asOfEtcd35 } from './exceptions.ts';
import { masked, type LoggedError } from './log.ts';
import type { Trace } from './play.ts';

export interface Observation {
  readonly name: string;
  readonly level: 'outcome' | 'main error' | 'detail';
  readonly real: string;
  readonly lab: string;
}

/** A side's trace of a state, and of the same component's restart with nothing broken. */
export interface Side {
  readonly trace: Trace;
  readonly healthy: Trace;
}

const NONE = 'no error';

function errorsOf({ trace, healthy }: Side, log: 'errors' | 'peerErrors'): LoggedError[] {
  const noise = new Set(healthy[log].map(({ text }) => masked(text)));
  const counts = new Map<string, number>();
  for (const { text, count } of trace[log]) {
    const kind = masked(text);
    const total = (counts.get(kind) ?? 0) + count;
    counts.delete(kind);
    if (!noise.has(kind)) counts.set(kind, total);
  }
  return [...counts].map(([text, count]) => ({ text: asOfEtcd35(text), count }));
}

const mostFrequent = (errors: readonly LoggedError[]): string => errors.toSorted((a, b) => b.count - a.count).at(0)?.text ?? NONE;

/** The lab has to log the real program's most frequent error, but may log another more often, because the two retry at their own pace. */
function frequentErrors(real: readonly LoggedError[], lab: readonly LoggedError[]): Pick<Observation, 'real' | 'lab'> {
  const wanted = mostFrequent(real);
  return { real: wanted, lab: lab.some(({ text }) => text === wanted) ? wanted : mostFrequent(lab) };
}

export const exitOf = ({ exitCode }: Trace): string => (exitCode === undefined ? 'runs' : `exits with ${exitCode}`);

export function observe(real: Side, lab: Side): Observation[] {
  const observations: Observation[] = [];
  function add(name: string, level: Observation['level'], read: (side: Side) => string): void {
    observations.push({ name, level, real: read(real), lab: read(lab) });
  }
  add('exit', 'outcome', ({ trace }) => exitOf(trace));
  for (const url of Object.keys(lab.trace.health))
    add(new URL(url).pathname, 'outcome', ({ trace }) => trace.health[url] ?? 'not recorded');
  for (const line of Object.keys(lab.trace.kubectl)) {
    if (!real.trace.kubectl[line]) throw new Error(`The recording of ${real.trace.state} lacks "kubectl ${line}". Record it again.`);
    const command = `kubectl ${line.replace(/ -.*/, '')}`;
    add(`exit of ${command}`, 'outcome', ({ trace }) => String(trace.kubectl[line]!.code));
    add(`output of ${command}`, 'main error', ({ trace }) => masked(trace.kubectl[line]!.output));
  }
  if (real.trace.exitCode !== undefined) add('last error', 'main error', (side) => errorsOf(side, 'errors').at(-1)?.text ?? NONE);
  // An error that a program logs once before its last one is no more typical than any other.
  const isRepeated = real.trace.exitCode === undefined || errorsOf(real, 'errors').some(({ count }) => count > 1);
  if (isRepeated)
    observations.push({
      name: 'most frequent error',
      level: 'main error',
      ...frequentErrors(errorsOf(real, 'errors'), errorsOf(lab, 'errors')),
    });
  observations.push({
    name: "peer's error",
    level: 'detail',
    ...frequentErrors(errorsOf(real, 'peerErrors'), errorsOf(lab, 'peerErrors')),
  });
  return observations;
}

export const differs = ({ real, lab }: Observation): boolean => real !== lab;

export const agrees = (observations: readonly Observation[]): boolean =>
  observations.every((each) => each.level === 'detail' || !differs(each));

/** Reads a fault's observations from the trace of one run, in the same way for both sides. */
import { masked, PERIODS_S, type Observation, type Period } from './agreement.ts';
import { isSignal, kindOf, processesOf, type Fault, type Probe, type ProcessName } from './fault.ts';
import { isSuccess, type Call, type Trace } from './play.ts';

const textOf = ({ code, output }: Call): string => masked(`[${code ?? 'still running'}] ${output}`);
const inSeconds = (ms: number | undefined): number | undefined => (ms === undefined || !Number.isFinite(ms) ? undefined : ms / 1000);
const firstAnswerMs = (calls: readonly Call[]): number => Math.min(...calls.map(({ atMs, tookMs }) => atMs + tookMs));

function observeProbe({ name, period = 'sampling', untilS, isWaiting }: Probe, trace: Trace): Observation[] {
  const calls = trace.calls.filter(({ probe }) => probe === name);
  const first = calls[0];
  if (!first) throw new Error(`The recording lacks the probe "${name}", so the fault has to be recorded again.`);
  if (untilS === undefined)
    return [
      { name: `${name} ends after`, period, texts: [textOf(first)], seconds: first.code === undefined ? undefined : first.tookMs / 1000 },
    ];

  const time = (what: string, ms: number | undefined): Observation => ({
    name: `${name}: ${what}`,
    period,
    texts: [],
    seconds: inSeconds(ms),
  });
  if (isWaiting) return [time('first success after', firstAnswerMs(calls.filter(isSuccess)) - first.atMs)];
  const failures = calls.filter((call) => !isSuccess(call));
  const lostS = failures.length * PERIODS_S.sampling;
  return [
    { name: `${name}: failures add up to`, period, texts: [...new Set(failures.map(textOf))].sort(), seconds: lostS },
    time('first success after', firstAnswerMs(calls.filter((call) => call.atMs > 0 && isSuccess(call)))),
    time('last failure sent at', Math.max(0, ...failures.map(({ atMs }) => atMs))),
    time('longest wait', Math.max(...calls.map(({ tookMs }) => tookMs))),
  ];
}

function exitPeriodOf(process: ProcessName, { steps }: Fault): Period {
  if (steps.some((step) => isSignal(step) && step.action === 'start' && step.processes.includes(process))) return 'startup';
  return ['scheduler', 'controllers'].includes(kindOf(process)) ? 'leaseRenewal' : 'sampling';
}

/** The list has the same names in the same order for every trace of a fault. */
export function observe(fault: Fault, trace: Trace): Observation[] {
  const probes = fault.steps.flatMap((step) => (isSignal(step) ? [] : observeProbe(step, trace)));
  const logs = (fault.logs ?? []).map(({ name, processes, pattern, period }): Observation => {
    const line = trace.lines.find(({ process, text }) => processes.includes(process) && pattern.test(text));
    return { name: `${name} at`, period, texts: line ? [masked(pattern.exec(line.text)![0])] : [], seconds: inSeconds(line?.atMs) };
  });
  const exits = processesOf(fault.shape).map((process): Observation => {
    const own = trace.exits.filter((exit) => exit.process === process);
    const texts = own.length > 0 ? [own.map(({ code }) => `[${code}]`).join(' ')] : [];
    return { name: `${process} exits at`, period: exitPeriodOf(process, fault), texts, seconds: inSeconds(own.at(-1)?.atMs) };
  });
  return [...probes, ...logs, ...exits];
}

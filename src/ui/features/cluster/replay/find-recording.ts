/** Looks up the recording that a replay asks for, among the spans that the page has kept. */
import { balancerName } from '#diagnoses';
import type { Views } from '../../../state/context.ts';
import type { RecordingChoice } from '../../../state/router/route.ts';
import { followRequest } from '../../../model/trace/hops.ts';
import { electionRecording } from './election-recording.ts';
import { isElectionSettled, latestElection, termOf, type Election } from './election-spans.ts';
import type { Recording } from './recording.ts';
import { requestRecording } from './request-recording.ts';
import { commandToReplay, isRequestSettled, replayableCommands } from './request-spans.ts';

type Sources = Pick<Views, 'lab' | 'trace'>;

/** A recording that was found, built from the spans that have arrived so far. */
export interface Found {
  /** Builds the recording in the current language. Spans that arrive later don't change it. */
  readonly recording: () => Recording;
  /** False while more spans are likely to arrive. */
  readonly isSettled: boolean;
  readonly election?: Election;
}

function findElection({ afterTerm = 0 }: RecordingChoice, { lab, trace }: Sources): Found | undefined {
  const nowMs = lab.clock.exactMs;
  const election = latestElection(trace.electionSpans, nowMs);
  if (!election?.events.some((span) => termOf(span) > afterTerm)) return undefined;
  const machines = [...lab.machines.values()];
  const context = { story: lab.failover.story, machineAt: (at: string) => machines.find(({ address }) => address === at)?.name };
  return { recording: () => electionRecording(election, context), isSettled: isElectionSettled(election, nowMs), election };
}

function findRequest({ traceId }: RecordingChoice, { lab, trace }: Sources, mustChange: boolean): Found | undefined {
  const spans = [...trace.spans];
  const commands = replayableCommands(spans, lab.traffic?.fetches.roots ?? []);
  const root = traceId === undefined ? commandToReplay(commands, spans, mustChange) : commands.find((each) => each.traceId === traceId);
  if (!root) return undefined;
  // Assume the load balancer only for kubectl, because curl may have called an API server directly.
  const balancer = root.name === 'kubectl' ? balancerName(lab.machines.values()) : undefined;
  const follow = (): ReturnType<typeof followRequest> => followRequest(spans, root, balancer);
  return { recording: () => requestRecording(follow()), isSettled: isRequestSettled(follow(), root, lab.clock.exactMs) };
}

/** Returns undefined if there's no matching recording. With `mustChange`, read-only commands are ignored. */
export const findRecording = (choice: RecordingChoice, sources: Sources, mustChange = false): Found | undefined =>
  choice.of === 'election' ? findElection(choice, sources) : findRequest(choice, sources, mustChange);

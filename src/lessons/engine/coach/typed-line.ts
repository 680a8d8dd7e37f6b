/** A finished command line, and what it did to the cluster. */
import { onlyReads, type Call } from '../command-lines/calls.ts';
import { isClusterWide, kindOf } from '../command-lines/kinds.ts';
import { valuesOf } from '../command-lines/terms.ts';
import type { Effect, FinishedCommand } from './advice.ts';
import { isRepairable } from './fixes.ts';
import { changeBy, isSingularOf, requestsSentBy, type Candidates } from './line-requests.ts';
import type { Plan } from './plan.ts';
import type { NearMiss } from './similarity/differences.ts';
import type { Verdict } from './verdict.ts';

/** What the coach knew when a line ended. */
export interface Circumstances {
  /** How many lines the learner had typed before. */
  readonly number: number;
  readonly ran: readonly string[];
  readonly canTellSkipped: boolean;
  readonly namespace: string;
}

/** A command line that has finished. */
export interface TypedLine extends Verdict {
  readonly command: FinishedCommand;
  readonly step: number;
  readonly plan: Plan;
  readonly candidates: Candidates;
  readonly circumstances: Circumstances;
  /** Whether the line's step has passed since the line ran. */
  readonly hasPassed?: boolean;
}

/** Returns the objects that a line changed. */
export function effectsOf({ candidates }: TypedLine): Effect[] {
  const groupKinds = [...candidates.words].filter((word) => word.includes('.'));
  const succeeded = requestsSentBy(candidates).filter(({ code }) => code < 300);
  return succeeded.map((request) => {
    const resource = request.resource.split('/')[0]!;
    // Take a custom resource's singular name from the output, because the request has only the plural.
    const singular = groupKinds.find((word) => isSingularOf(word, resource))?.split('.')[0];
    const kind = kindOf(resource) === resource ? (singular ?? resource) : kindOf(resource);
    return { did: changeBy(request), resource, kind, name: request.name, namespace: isClusterWide(resource) ? '' : request.namespace };
  });
}

/** Whether the mistyped call changed anything. In a chain such as `a && b`, it may have done so even though a later call failed. */
export function hasTakenEffect({ hasFailed, calls, command }: TypedLine, { typed }: NearMiss): boolean {
  if (!hasFailed) return !/^No resources found|\(no change\)/.test(command.output);
  const isFollowed = calls.some(({ pos, isPiped }) => pos > typed.pos && !isPiped);
  const blamed = [typed.program, ...valuesOf(typed.terms, '>'), ...valuesOf(typed.terms, '>>')];
  return isFollowed && typed.verb === '' && !blamed.some((name) => command.output.includes(`${name}:`));
}

export const writes = ({ calls }: TypedLine): boolean => !calls.every(onlyReads);

/** Whether the line is a near miss whose effect only a reset can undo. */
export const spoils = (line: TypedLine): boolean => !!line.nearMiss && hasTakenEffect(line, line.nearMiss) && !isRepairable(line.nearMiss);

export const hasArgument = ({ terms }: Call, name: string): boolean =>
  valuesOf(terms, 'argument').some((each) => each.split('=')[0] === name);

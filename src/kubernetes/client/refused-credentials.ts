/** Words the reasons why a server refuses a request's credentials, as the authenticators of k8s.io/apiserver do. */
import type { Peer } from '#host';

/** Joins errors as Go's `errors.NewAggregate` does. */
export const aggregateText = (problems: readonly string[]): string => (problems.length === 1 ? problems[0]! : `[${problems.join(', ')}]`);

/** Returns each authenticator's reason. The front proxy's comes first, and it checks the dates before it looks for the CA. */
export function certificateProblems(problem: Peer['certificateProblem'], hasFrontProxy: boolean): string[] {
  if (!problem) return [];
  // The lab's certificates have no key identifiers, so those are empty.
  const own = `verifying certificate SN=${BigInt(`0x0${problem.serial}`)}, SKID=, AKID= failed: ${problem.message}`;
  if (!hasFrontProxy) return [own];
  return [problem.isExpired ? problem.message : 'x509: certificate signed by unknown authority', own];
}

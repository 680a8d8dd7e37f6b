import type { Clock, Telemetry } from '#host';
import type { RoleMachine } from '#raft';
import { MemberLifecycle } from '../../../../src/control-plane/etcd/member-lifecycle.ts';

const ignore = () => undefined;
const clock = { wallMs: () => 0 } as Clock;
const telemetry = { report: ignore, trackLifecycle: ignore, takeLifecycle: ignore, leaveLifecycle: ignore } as unknown as Telemetry;

/** The state machine of a real member, without a process around it. */
export function roleMachine({ hasPreVote = false, isLearner = false }): RoleMachine {
  const lifecycle = new MemberLifecycle(clock, telemetry, hasPreVote);
  lifecycle.recovered(isLearner);
  return lifecycle;
}

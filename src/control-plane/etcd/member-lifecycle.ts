/** Runs the member's XState lifecycle machine, which decides its Raft role, and publishes the member's state for the cluster map. */
import type { management } from '#contracts';
import type { Clock, ComponentFacts, Telemetry } from '#host';
import { etcdMemberMachine, startProcessLifecycle, type LifecycleActor } from '#lifecycle';
import type { Role, RoleEvent, RoleMachine } from '#raft';

/** The member details that the cluster map displays. */
interface MemberFacts extends ComponentFacts {
  readonly raft: NonNullable<ComponentFacts['raft']>;
}

const END_STATES: readonly string[] = ['removed', 'corrupt', 'stopped'];

/**
 * Converts a role change for `lab.machines.lifecycles`: it names the event after the new role, such as `LEADER`, and reports the term in
 * which the member has that role.
 */
function namedAfterRole(transition: management.LifecycleTransition): management.LifecycleTransition {
  const { to, event, detail } = transition;
  const role = to.split('.')[1];
  if (!role) return transition;
  const startsTerm = role === 'candidate' && event !== 'ALARM_DISARMED';
  const term = Number(detail?.['term']) + (startsTerm ? 1 : 0);
  return { ...transition, event: role.toUpperCase().replace('-', '_'), cause: event, detail: { term } };
}

export class MemberLifecycle implements RoleMachine {
  readonly #actor: LifecycleActor<typeof etcdMemberMachine>;
  readonly #telemetry: Telemetry;
  #joinsAs: Role = 'follower';
  #published: MemberFacts['raft'] | undefined;

  constructor(clock: Clock, telemetry: Telemetry, hasPreVote: boolean) {
    this.#telemetry = telemetry;
    this.#actor = startProcessLifecycle(etcdMemberMachine, {
      kind: 'etcd-member',
      name: 'etcd',
      clock,
      telemetry,
      input: { hasPreVote },
      onState: (state) => telemetry.report({ type: 'own-state', state }),
      describeTransition: namedAfterRole,
    });
  }

  /** Whether the member was removed, found corrupt or stopped. It then answers no more requests. */
  get hasEnded(): boolean {
    return END_STATES.includes(this.#actor.state);
  }

  get role(): Role {
    const { value } = this.#actor.getSnapshot();
    return typeof value === 'string' ? this.#joinsAs : (String(Object.values(value)[0]).replace('_', '') as Role);
  }

  recovered(isLearner: boolean): void {
    if (isLearner) this.#joinsAs = 'learner';
    this.#actor.send({ type: 'RECOVERED' });
  }

  send(type: 'REMOVED' | 'CORRUPT' | 'EXITED'): void {
    this.#actor.send({ type });
  }

  decide(type: RoleEvent, term: number): Role | undefined {
    // While a starting member replays its log, don't change its role yet. Only remember the role from the log, which may be newer than the
    // snapshot's, so that the member joins in that role later.
    if (this.#actor.state === 'joining' && (type === 'ADDED_AS_LEARNER' || type === 'PROMOTED')) {
      this.#joinsAs = type === 'PROMOTED' ? 'follower' : 'learner';
      return this.#joinsAs;
    }
    this.#join(term);
    if (!this.#actor.getSnapshot().can({ type })) return undefined;
    this.#actor.send({ type, detail: { term } });
    return this.role;
  }

  /** Publishes the member's facts and out-of-space state. It runs on every tick, so it only sends what has changed. */
  publish(facts: MemberFacts, isOutOfSpace: boolean): void {
    const { role, term, commit, applied } = facts.raft;
    this.#join(term);
    if (isOutOfSpace !== (this.#actor.state === 'no-space'))
      this.#actor.send(isOutOfSpace ? { type: 'NO_SPACE' } : { type: 'ALARM_DISARMED', detail: { term } });
    const last = this.#published;
    if (last?.role === role && last.term === term && last.commit === commit && last.applied === applied) return;
    this.#published = facts.raft;
    this.#telemetry.facts(facts);
  }

  /** Moves the member out of the `joining` state. It's called once the member ticks or hears from a peer. */
  #join(term: number): void {
    if (this.#actor.state !== 'joining') return;
    this.#actor.send({ type: this.#joinsAs === 'learner' ? 'ADDED_AS_LEARNER' : 'JOINED', detail: { term } });
  }
}

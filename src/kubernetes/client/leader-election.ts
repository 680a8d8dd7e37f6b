/**
 * Leader election by Lease (client-go's `tools/leaderelection`). The candidate that holds and renews the Lease leads. Another candidate
 * takes over once it has seen no change for the lease duration. `leaderElectionMachine` drives the loop, and this file makes its requests.
 */
import type { Clock, Random, Telemetry, Checkpoint } from '#host';
import {
  leaderElectionMachine,
  startProcessLifecycle,
  type LeaderElectionEvent,
  type LeaseCandidate,
  type SavedLifecycle,
} from '#lifecycle';
import { errorMessage } from '#stdlib';
import type { EventRecorder } from './event-recorder.ts';
import { LeaseLock } from './lease-lock.ts';
import type { RestClient } from './rest-client.ts';

/**
 * The election's settings. The lease duration, renew deadline and retry period default to 15, 10 and 2 seconds, as in the real components.
 */
export interface LeaderElectionOptions {
  readonly client: RestClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly telemetry: Telemetry;
  /** A leader that resumes from a snapshot keeps leading, and its renew deadline keeps running. */
  readonly checkpoint?: Checkpoint;
  /** The component's name, such as `kube-scheduler`. The election's state machine is listed under it. */
  readonly component: string;
  readonly name: string;
  /** Default `kube-system`. */
  readonly namespace?: string;
  /** The candidate's unique name, in the form `<host name>_<uuid>`. */
  readonly identity: string;
  readonly leaseDurationMs?: number;
  readonly renewDeadlineMs?: number;
  readonly retryPeriodMs?: number;
  /** Releases the Lease when the election ends, so that a standby doesn't have to wait for it to expire. */
  readonly releasesOnCancel?: boolean | undefined;
  /** Writes the released Lease without reading it first, as client-go did up to 1.33. */
  readonly releasesWithoutRead?: boolean | undefined;
  /** Records the `LeaderElection` event "x became leader". */
  readonly events?: EventRecorder;
  /** Called once, when this process holds the Lease. */
  onStartedLeading(): void;
  /** Called when the Lease has a new holder, which may be this process. A leader hears of it only when its round of renewal ends. */
  onNewLeader?(identity: string): void;
}

const JITTER = 1.2;

export const RENEW_DEADLINE_MS = 10_000;

/**
 * Waits for the Lease and leads. Resolves with `lost` when the renew deadline passes, or with `released` when `signal` aborts.
 * The caller must then exit, as the real components do. Nothing stops it from acting until then, so two leaders can overlap.
 */
export function leaderElect(options: LeaderElectionOptions, signal: AbortSignal): Promise<'lost' | 'released'> {
  const { clock, random, telemetry, component, name, identity, namespace = 'kube-system' } = options;
  const { leaseDurationMs = 15_000, renewDeadlineMs = RENEW_DEADLINE_MS, retryPeriodMs = 2_000 } = options;
  const requests = new AbortController();
  const requestLimits = { signal: requests.signal, timeoutMs: renewDeadlineMs / 2, isTrimmed: true };
  const lock = new LeaseLock({ ...options, namespace, leaseDurationMs, requestLimits });
  const status = telemetry.metrics.gauge('leader_election_master_status', '1 while this process holds the Lease.', ['name']);
  const report = (leader: boolean): void => {
    telemetry.facts({ leader, displacedBy: '' });
    status.set(Number(leader), name);
  };
  let rival = '';
  const reportRival = (): void => {
    const displacedBy = lock.holder === identity ? '' : lock.holder;
    if (displacedBy !== rival) telemetry.facts({ displacedBy });
    rival = displacedBy;
  };
  return new Promise((resolve, reject) => {
    const finish = (result: 'lost' | 'released'): void => {
      if (requests.signal.aborted) return;
      requests.abort(new Error('context canceled'));
      report(false);
      if (!options.releasesOnCancel) return resolve(result);
      const released = lock.release().catch((error: unknown) => telemetry.log('error', `Failed to release lock: ${errorMessage(error)}`));
      resolve(released.then(() => result));
    };
    const sendResult = (request: Promise<boolean>, success: LeaderElectionEvent, failure: LeaderElectionEvent): void => {
      const send = (hasSucceeded: boolean): void => {
        if (requests.signal.aborted) return;
        if (actor.state === 'leading') reportRival();
        if (hasSucceeded || actor.state !== 'leading') lock.reportNewHolder();
        actor.send(hasSucceeded ? success : failure);
      };
      request.then(send).catch(reject);
    };
    const input: LeaseCandidate = {
      retryPeriodMs,
      renewDeadlineMs,
      jitter: () => 1 + random.next() * JITTER,
      check: () => sendResult(lock.isAvailable(), { type: 'LEASE_FREE' }, { type: 'LEASE_UNAVAILABLE' }),
      acquire: () => sendResult(lock.write(), { type: 'ACQUIRED', detail: { holder: identity } }, { type: 'LEASE_UNAVAILABLE' }),
      renew: () => sendResult(lock.renew(), { type: 'RENEWED' }, { type: 'RENEWAL_FAILED' }),
      startLeading() {
        telemetry.log('info', `successfully acquired lease ${namespace}/${name}`);
        report(true);
        options.events?.event(lock.lease!, 'Normal', 'LeaderElection', `${identity} became leader`);
        options.onStartedLeading();
      },
      stopLeading() {
        lock.reportNewHolder();
        telemetry.log('info', `failed to renew lease ${namespace}/${name}: context deadline exceeded`);
        finish('lost');
      },
    };
    if (signal.aborted) return resolve('released');
    signal.addEventListener('abort', () => finish('released'), { once: true });
    const saved = options.checkpoint?.keep('election', (): SavedLifecycle => actor.save('isRenewing'));
    const resumeFrom = saved?.state === 'leading' ? saved : undefined;
    report(resumeFrom !== undefined);
    if (!saved) telemetry.log('info', `attempting to acquire leader lease ${namespace}/${name}...`);
    const kind = 'leader-election';
    const actor = startProcessLifecycle(leaderElectionMachine, { kind, name: component, clock, telemetry, input, resumeFrom });
    actor.send({ type: 'RETRY' });
    // Resume leading only if the renew deadline hasn't passed. A leader that was frozen within a round is about to give up.
    if (resumeFrom && actor.describe().delay?.remainingMs) options.onStartedLeading();
  });
}

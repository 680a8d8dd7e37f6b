/** Finds the PersistentVolumeClaims that stay Pending, and those that a pod waits for. */
import type { SimulatedLab } from '#lab/simulated';
import { listObjects } from './cluster.ts';
import { oneLine, type Remark } from './verdict.ts';

type Place = Omit<Remark, 'message'>;

interface Named {
  readonly name: string;
  readonly namespace: string;
}

interface Claim {
  readonly metadata: Named & { readonly uid: string };
  readonly status?: { readonly phase?: string };
}

interface WaitingPod {
  readonly metadata: Named;
  readonly spec: { readonly volumes?: readonly { readonly persistentVolumeClaim?: { readonly claimName: string } }[] };
}

interface ClaimEvent {
  readonly involvedObject: { readonly uid: string };
  readonly reason: string;
  readonly message: string;
}

/** How long a provisioner gets after the last command. */
const BINDING_MS = 15_000;

const keyOf = ({ namespace, name }: Named): string => `${namespace}/${name}`;

/** Follows one cluster. It looks after each change, because a page often deletes its claims at its end. */
export class Claims {
  /** The notes by claim, since the last call of `take`. */
  readonly #notes = new Map<string, Remark>();
  /** What has been said already, so that later pages don't repeat it. */
  readonly #told = new Set<string>();
  #isAnyWaiting = false;

  constructor(private readonly cluster: SimulatedLab) {}

  /** Returns a message for each claim that is in trouble, and forgets those that are bound by now. */
  async #waiting(): Promise<Map<string, string>> {
    const claims = await listObjects<Claim>(this.cluster, '/api/v1/persistentvolumeclaims');
    const pods = await listObjects<WaitingPod>(this.cluster, '/api/v1/pods?fieldSelector=status.phase%3DPending');
    const users = new Map<string, string>();
    const messages = new Map<string, string>();
    for (const { metadata, spec } of pods)
      for (const name of (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])) {
        const key = keyOf({ ...metadata, name });
        users.set(key, metadata.name);
        messages.set(key, `the pod ${metadata.name} waits for the PersistentVolumeClaim ${name}, which doesn't exist`);
      }
    const isPending = ({ status }: Claim): boolean => status?.phase === 'Pending';
    const eventsPath = '/api/v1/events?fieldSelector=involvedObject.kind%3DPersistentVolumeClaim';
    const events = claims.some(isPending) ? await listObjects<ClaimEvent>(this.cluster, eventsPath) : [];
    for (const claim of claims) {
      const { name, uid } = claim.metadata;
      const key = keyOf(claim.metadata);
      messages.delete(key);
      if (!isPending(claim)) {
        this.#notes.delete(key);
        continue;
      }
      const pod = users.get(key);
      // It's normal for a claim to wait for its first pod.
      const event = events.findLast(({ involvedObject, reason }) => involvedObject.uid === uid && !reason.startsWith('WaitFor'));
      const cause = event ? `: ${oneLine(event.message)}` : '';
      if (pod) messages.set(key, `the pod ${pod} waits for the PersistentVolumeClaim ${name}, which stays Pending${cause}`);
      else if (event) messages.set(key, `the PersistentVolumeClaim ${name} stays Pending${cause}`);
    }
    return messages;
  }

  /** Looks at the cluster after the command at `place`. With `isIntended`, the author expects what it has caused. */
  async look(place: Place, isIntended = false): Promise<void> {
    const waiting = await this.#waiting();
    this.#isAnyWaiting = waiting.size > 0;
    for (const [key, message] of waiting) {
      if (this.#told.has(`${key} ${message}`)) continue;
      this.#told.add(`${key} ${message}`);
      // While a page cleans up, the claim outlasts its pod.
      const saysLess = this.#notes.has(key) && !message.startsWith('the pod');
      if (!isIntended && !saysLess) this.#notes.set(key, { ...place, message });
    }
  }

  /** Returns the notes about the claims that never got a volume. */
  async take(): Promise<Remark[]> {
    if (this.#isAnyWaiting && this.#notes.size > 0) {
      await this.cluster.simulation.run(BINDING_MS);
      await this.#waiting();
    }
    const notes = [...this.#notes.values()];
    this.#notes.clear();
    return notes;
  }
}

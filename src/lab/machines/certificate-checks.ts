/**
 * Decides whether a machine has to check or rewrite its certificates when it boots. It does if its last check is a month old or unknown,
 * or if the `expire-certificates` fault began or ended while it was off.
 */
import type { management } from '#contracts';
import { decodeBase64Text } from '#stdlib';
import type { LabOptions } from '../api/lab-options.ts';
import type { LabState } from '../state/lab-state.ts';
import type { LabTime } from '../state/lab-time.ts';
import { diskName, type StoredCertificates } from '../storage/lab-store.ts';
import { FILES } from '../storage/saved-cluster.ts';

/** How often certificates are checked. They're renewed in their last 90 days, so three checks fall into that window. */
const CHECK_EVERY_MS = 30 * 24 * 60 * 60 * 1_000;
/** How long new certificates need no renewal: about one year, minus the 90-day renewal window. */
export const UNCHANGED_FOR_MS = 270 * 24 * 60 * 60 * 1_000;
const AUTHORITIES: readonly string[] = ['ca', 'front-proxy-ca', 'etcd/ca'];

/** Returns the stored certificate state for a new cluster, whose certificates were all issued at `wallMs`. */
export const freshCertificates = (wallMs: number): StoredCertificates => ({ issuedWallMs: wallMs, checkedWallMs: {}, faults: {} });

function authoritiesOn({ records }: management.DiskImage): management.AuthorityFiles[] {
  const textOf = (name: string): string => {
    const record = records.find(({ set, key }) => set === FILES && key === `/etc/kubernetes/pki/${name}`);
    const { c: text, b: bytes = '' } = JSON.parse(record?.value ?? '{}') as { c?: string; b?: string };
    return text ?? decodeBase64Text(bytes);
  };
  return AUTHORITIES.map((name) => ({ certificate: textOf(`${name}.crt`), key: textOf(`${name}.key`) })).filter(({ key }) => key !== '');
}

export class CertificateChecks {
  #reading: Promise<management.AuthorityFiles[]> | undefined;

  constructor(
    private readonly options: LabOptions,
    private readonly state: LabState,
    private readonly time: LabTime,
  ) {}

  /** Whether the last certificate check, at `checkedWallMs`, is too old. If there was none, the cluster's creation time is used. */
  isDue(checkedWallMs = this.state.stored.certificates.issuedWallMs): boolean {
    return checkedWallMs === undefined || Math.abs(this.time.nowMs - checkedWallMs) > CHECK_EVERY_MS;
  }

  /** Returns the action that the machine has yet to run for the `expire-certificates` fault, if any. */
  pendingAction(name: string): management.CertificateAction | undefined {
    const { faults, sparesKubelets } = this.state.stored.certificates;
    const expiring = sparesKubelets ? 'expire-control-plane' : 'expire';
    return ({ expiring, healing: 'heal', expired: undefined } as const)[faults[name] ?? 'expired'];
  }

  /** Returns the certificate action to run before the machine starts its programs, or undefined for an ordinary boot. */
  orderFor(name: string): Promise<management.CertificateChange> | undefined {
    const action = this.pendingAction(name) ?? (this.isDue(this.state.stored.certificates.checkedWallMs[name]) ? 'renew' : undefined);
    return action && this.readAuthorities().then((authorities) => ({ action, authorities }));
  }

  /** Reads the CAs from the disks of the machines that can hold their keys. Concurrent calls share one read. */
  readAuthorities(): Promise<management.AuthorityFiles[]> {
    return (this.#reading ??= this.#readDisks().finally(() => (this.#reading = undefined)));
  }

  async #readDisks(): Promise<management.AuthorityFiles[]> {
    const { dataCentre, cluster } = this.options;
    const { state } = this;
    const holders = state.plan.filter(({ role }) => role !== 'load-balancer' && role !== 'workstation');
    const found: management.AuthorityFiles[] = [];
    // The disks are read one at a time, because a few full ones together would exhaust the page's memory.
    for (const { name } of holders) {
      // Skip an unreadable disk, so that it doesn't keep other machines from booting. Its own machine reports the error.
      const [disk] = await Promise.allSettled([dataCentre.readDisk(cluster, diskName(state.stored, name)).then(authoritiesOn)]);
      if (disk.status === 'fulfilled') found.push(...disk.value);
    }
    return [...new Map(found.map((files) => [files.certificate + files.key, files])).values()];
  }
}

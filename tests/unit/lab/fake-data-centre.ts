/** A data centre without machines behind it: notes what the lab asks of it, boots when the test says so, and has a clock that the test turns. */
import type { management } from '#contracts';
import { createLab, memoryStore, type Lab, type LabStore, type LessonOptions } from '#lab';
import { labFile } from '#lab/file';
import { CURRENT } from '#releases';

/** One power-on, under way until it is ended. */
export interface AskedBoot {
  readonly message: management.BootMessage;
  succeed(): void;
  fail(reason: string): void;
}

export interface FakeDataCentre extends management.DataCentre {
  /** Every power-on there was, the newest last. */
  readonly boots: AskedBoot[];
  /** Names of machines that run, one for each that was started and not cut. */
  readonly running: string[];
  readonly disks: Map<string, management.DiskImage>;
  readonly wiped: string[][];
  /** What machines were told of links and disks: `worker-1 link 10.0.0.11 {"down":true}`. */
  readonly told: string[];
  /** Ends the expiry of a machine's certificates, as a learner does by hand. */
  readonly cures: Map<string, () => void>;
  /** Whether API objects hold certificates that are due. */
  hasOldObjects: boolean;
  isFastForwarding: boolean;
  isHeld: boolean;
  rate: number;
  labMs: number;
  /** Lets lab time pass and tells so, as the keeper of time does every few seconds. */
  pass(ms: number): void;
  /** Machines of these names boot only when the test ends their boot. */
  readonly held: Set<string>;
  /** Machines of these names answer no call. It fails when they lose power. */
  readonly blocked: Set<string>;
  /** What a machine reports as changed in its memory at the next snapshot. */
  readonly memoryChanges: Map<string, management.MachineChanges['memory']>;
  /** What the watchdog reports. */
  report(name: string, isSilent: boolean): void;
}

export function fakeDataCentre(): FakeDataCentre {
  let onStatus: (status: management.TimeStatus) => void = () => undefined;
  const cuts = new Map<string, ((reason: Error) => void)[]>();
  const centre: FakeDataCentre = {
    boots: [],
    running: [],
    wiped: [],
    disks: new Map(),
    told: [],
    held: new Set(),
    blocked: new Set(),
    memoryChanges: new Map(),
    report: () => undefined,
    cures: new Map(),
    hasOldObjects: false,
    isFastForwarding: false,
    isHeld: false,
    rate: 1,
    labMs: 0,
    pass(ms) {
      centre.labMs += ms;
      onStatus(centre.time.status());
    },
    powerOn(message) {
      const { machine: name } = message;
      centre.running.push(name);
      return new Promise((resolve, reject) => {
        cuts.set(name, [reject]);
        const machine = {
          linkFault: (peer: string, fault: object) =>
            Promise.resolve(void centre.told.push(`${name} link ${peer} ${JSON.stringify(fault)}`)),
          diskFault: (fault: string, latencyMs: number) =>
            Promise.resolve(void centre.told.push(`${name} disk ${latencyMs > 0 ? 'slow' : fault}`)),
          clockSkew: (ms: number) => Promise.resolve(void centre.told.push(`${name} clock ${ms}`)),
          changeCertificates: ({ action }: management.CertificateChange) =>
            Promise.resolve(void centre.told.push(`${name} certificates ${action}`)),
          awaitCertificateCure: () => new Promise<void>((cure) => centre.cures.set(name, cure)),
          renewObjectCertificates: () => Promise.resolve(centre.hasOldObjects),
          signal: () => Promise.resolve(true),
          counts: () => Promise.resolve({}),
          pageCache: () => Promise.resolve({ batches: [], records: [] }),
          hold: () => Promise.resolve({ usedBytes: 0, changeCount: 0, hasWork: false, hasCommands: false }),
          release: () => Promise.resolve(),
          collect() {
            const memory = centre.memoryChanges.get(name) ?? [];
            centre.memoryChanges.delete(name);
            return Promise.resolve({ uptimeMs: 0, memory, files: [], disk: centre.disks.get(message.disk), writes: [] });
          },
          components: () => Promise.resolve([]),
          awaitAnswer: () => Promise.resolve(true),
          planChanged: () => Promise.resolve(),
          awaitReady: () => Promise.resolve(),
          connectLab: () => Promise.resolve(),
          run: (_id: string, _line: string, _options: object, onOutput: (fd: 1 | 2, text: string) => Promise<void>) =>
            onOutput(1, 'kubeadm join').then(() => ({ exitCode: 0 })),
        };
        const unanswered = (): Promise<never> => new Promise((_, fail) => cuts.get(name)!.push(fail));
        const calls = new Proxy(machine, {
          get: (target, call: keyof typeof machine) => (centre.blocked.has(name) && call in target ? unanswered : target[call]),
        }) as unknown as management.MachineManagement;
        const boot: AskedBoot = { message, succeed: () => resolve(calls), fail: (reason) => reject(new Error(reason)) };
        centre.boots.push(boot);
        if (!centre.held.has(name)) boot.succeed();
      });
    },
    powerOff(name) {
      const at = centre.running.indexOf(name);
      if (at >= 0) centre.running.splice(at, 1);
      for (const fail of cuts.get(name) ?? []) fail(new Error(`${name} was switched off`));
    },
    time: {
      setRate: (rate) => Promise.resolve(void (centre.rate = rate)),
      setFastForward: (isFastForwarding) => Promise.resolve(void (centre.isFastForwarding = isFastForwarding)),
      setHeld: (isHeld) => Promise.resolve(void (centre.isHeld = isHeld)),
      step: (ms) => Promise.resolve(void (centre.labMs += ms)),
      status: () => ({ labMs: centre.labMs, rate: centre.rate, mode: 'free', trueRate: 1, stuck: [] }),
      onStatus: (listener) => void (onStatus = listener),
    },
    onTelemetry: () => undefined,
    onFailure: () => undefined,
    onDied: () => undefined,
    onSilence: (listener) => void (centre.report = listener),
    wipe(_cluster, machines) {
      for (const machine of machines) centre.disks.delete(machine);
      return Promise.resolve(void centre.wiped.push([...machines]));
    },
    readDisk: (_cluster, machine) => Promise.resolve(centre.disks.get(machine) ?? { batches: [], records: [] }),
    writeDisk: (_cluster, machine, image) => Promise.resolve(void centre.disks.set(machine, image)),
    close: () => undefined,
  };
  return centre;
}

/** Opens a lab of one control plane and one worker over a data centre of its own. */
export async function openFake({
  store = memoryStore(),
  realWallMs = () => 1_000_000,
  lessons,
  spec = { kubernetesVersion: CURRENT },
  storage = 'memory',
  prepare = () => undefined,
}: {
  store?: LabStore;
  lessons?: LessonOptions;
  spec?: Partial<Lab['spec']>;
  storage?: Lab['storage'];
  realWallMs?: () => number;
  /** Called before the machines boot. */
  prepare?: (dataCentre: FakeDataCentre) => void;
} = {}): Promise<{ lab: Lab; dataCentre: FakeDataCentre; errors: string[] }> {
  const dataCentre = fakeDataCentre();
  prepare(dataCentre);
  const lab = await createLab({
    spec,
    dataCentre,
    store,
    ...(lessons ? { lessons } : {}),
    cluster: 'fake',
    version: 'test',
    storage,
    realWallMs,
    file: labFile,
    fetchThrough: () => () => Promise.reject(new TypeError('there is no network')),
  });
  const errors: string[] = [];
  lab.on('error', ({ message }) => errors.push(message));
  return { lab, dataCentre, errors };
}

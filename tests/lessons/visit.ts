/** A learner's visit with the whole course, as `lab.lessons` gives it. */
import { setImmediate } from 'node:timers/promises';
import { catchUpClock, type ClusterSnapshot, type LessonOptions } from '#lab';
import type { ClusterSpec } from '#spec';
import { Course, type Device, type PageScenario } from '#lessons';
import { simulatedLab, type SimulatedLab } from '#lab/simulated';
import { openFake } from '../unit/lab/fake-data-centre.ts';
import { prepared } from '../simulation/student.ts';
import { FakeDevice } from './fake-device.ts';

const LIMIT_MS = 60 * 60_000;

/** A page load on a device. The learner's own cluster is one of pretence, those of lessons are simulated. By default, it's ephemeral. */
export async function visit(
  device: {
    storage?: FakeDevice;
    keepsAttempts?: boolean;
    link?: string;
    mayReplace?: () => Promise<boolean>;
    after?: Device['after'];
    picture?: Device['picture'];
    kubernetesVersion?: string;
    nowMs?: number;
    scenario?: PageScenario;
    course?: ConstructorParameters<typeof Course>[0]['course'];
    files?: Record<string, string>;
  },
  first?: { id: string; onRefused(error: unknown): void },
  hasMemory = true,
) {
  /** Every lesson's cluster that was started, and the ones that haven't been closed. */
  const sites: SimulatedLab[] = [];
  const running = new Set<SimulatedLab>();
  const timers = new Set<{ ms: number; callback: () => void }>();
  const downloaded: Partial<ClusterSpec>[] = [];
  let course: Course | undefined;
  async function openLab(spec: Partial<ClusterSpec>, _mayStart?: unknown, from?: ClusterSnapshot) {
    const site = await simulatedLab('course', spec, undefined, { prepared, from });
    const close = site.lab.close.bind(site.lab);
    sites.push(site);
    running.add(site);
    return Object.assign(site.lab, { close: () => void (running.delete(site), close()) });
  }
  const load: LessonOptions['load'] = (classroom) => {
    course = new Course({
      classroom,
      language: 'en',
      ...(device.storage ??= new FakeDevice()).tab({
        keepsAttempts: device.keepsAttempts ?? false,
        link: device.link,
        mayReplace: device.mayReplace,
        ...(device.after && { after: device.after }),
        ...(device.picture && { picture: device.picture }),
      }),
      openLab,
      scenario: device.scenario,
      course: device.course,
      kubernetesVersion: device.kubernetesVersion,
      ownText: (id) => Promise.resolve(device.files?.[id] ?? ''),
      schedule: queueMicrotask,
      realWallMs: () => device.nowMs ?? 1_000,
      standby: {
        hasMemory,
        catchUp: catchUpClock,
        download: (spec) => Promise.resolve(downloaded.push(spec)),
        after(ms, callback) {
          const timer = { ms, callback };
          timers.add(timer);
          return () => void timers.delete(timer);
        },
      },
    });
    return Promise.resolve(course);
  };
  const { lab, dataCentre } = await openFake({
    lessons: { load, ...(first ? { first: { ...first, open: async (lessons) => (await lessons()).open(first.id) } } : {}) },
  });
  async function advance(ms: number): Promise<void> {
    for (const site of running) if (site.lab.time.rate > 0) await site.simulation.run(ms);
    await setImmediate();
  }
  async function settle<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    for (let ms = 0; !isSettled; ms += 100) {
      if (ms > LIMIT_MS) throw new Error('the lesson has not settled');
      await advance(100);
    }
    await advance(500);
    return promise;
  }
  /** Lets the course's real timers of at most `ms` fire, and waits for what they start. */
  async function read(ms: number, until: () => boolean): Promise<void> {
    for (const timer of [...timers]) if (timer.ms <= ms && timers.delete(timer)) timer.callback();
    while (!until()) await advance(100);
  }
  return {
    lab,
    own: dataCentre,
    settle,
    advance,
    read,
    course: () => course!,
    sites,
    running,
    downloaded,
    passed: () => course?.present?.session.state.passed,
  };
}

export type Visit = Awaited<ReturnType<typeof visit>>;

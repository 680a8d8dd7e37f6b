/** A page is reloaded, left or crashed at seeded moments while kubectl and pods write. `SEED` chooses other moments. */
import { expect, it, onTestFinished } from 'vitest';
import { seededRandom } from '#host';
import { isSampled } from '../../../sample.ts';
import { CURRENT_VERSION, openLab, until } from '../../lab-page.ts';

const RUNS = isSampled ? 3 : 200;
const POD = `---
{apiVersion: v1, kind: Pod, metadata: {name: box}, spec: {restartPolicy: Never, volumes: [{name: data, hostPath: {path: /data}}],
  containers: [{name: main, image: "busybox:1.36", command: [sleep, "999999"], volumeMounts: [{name: data, mountPath: /data}]}]}}`;
const CONTAINERS = 'kubectl get pods -A -o custom-columns=:.metadata.name,:.status.podIP,:..restartCount,:..containerID,:.status.phase';
const PLACES = [
  { write: 'kubectl create cm ID', read: 'kubectl get cm' },
  { write: `kubectl exec box -- sh -c 'echo ID >> /data/log'`, read: 'kubectl exec box -- cat /data/log' },
  { write: 'kubectl exec redis -- redis-cli -h redis rpush log ID', read: 'kubectl exec redis -- redis-cli lrange log 0 -1' },
  { write: 'echo ID >> log', read: 'cat log' },
];

it(`loses no acknowledged write and restarts no container in ${RUNS} returns`, { timeout: 120_000 + RUNS * 30_000 }, async () => {
  const tab = await openLab(`?controlPlanes=1&workers=2&${CURRENT_VERSION}`);
  onTestFinished(() => tab.close());
  const acknowledged = PLACES.map((): string[] => []);
  await tab.context.exposeFunction('acknowledge', (id: string, place: number) => acknowledged[place]!.push(id));
  await tab.ready();
  await tab.sh('kubectl apply -f -', POD);
  await tab.sh('kubectl run redis --image=redis --port=6379 --expose; kubectl wait --for=condition=Ready pod --all; sleep 1');
  const containers = await tab.sh(CONTAINERS);
  const random = seededRandom(process.env['SEED'] ?? 'resume');
  const ways = [() => tab.reload(), () => tab.page.goto('about:blank').then(() => tab.open()), () => tab.crash().then(() => tab.open())];
  for (let run = 0; run < RUNS; run++) {
    const counts = acknowledged.map(({ length }) => length);
    await tab.page.evaluate(
      ([places, prefix]) => {
        const writeOn = async ({ write }: { write: string }, place: number) => {
          for (let count = 0; ; count++) {
            const { exitCode } = await lab.run(write.replace('ID', prefix + count), { session: write });
            if (exitCode === 0) window.acknowledge(prefix + count, place);
          }
        };
        // These end with the page.
        void Promise.allSettled(places.map(writeOn));
      },
      [PLACES, `w${run}-`] as const,
    );
    await until('each writer has written', () => acknowledged.every(({ length }, place) => length > counts[place]!));
    await tab.page.waitForTimeout(random.below(300));
    await ways[run % ways.length]!();
    // Some pages end again while their cluster is resuming.
    if (random.below(8) === 0) await tab.page.waitForTimeout(random.below(800)).then(() => tab.reload());
    await tab.ready();
    for (const [place, { read }] of PLACES.entries()) {
      const found = new Set((await tab.sh(read)).split(/\s+/));
      expect(
        acknowledged[place]!.filter((id) => !found.has(id)),
        `${read} after run ${run}`,
      ).toEqual([]);
    }
    expect(await tab.sh(CONTAINERS), `after run ${run}`).toBe(containers);
  }
});

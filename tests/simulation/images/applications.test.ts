/** The nine applications of tests/applications, each in its namespace of one cluster: they come up, talk, stay, feel a fault and heal. */
// @covers src/images/stand-in/pod-hints.ts
import { readFileSync } from 'node:fs';
import type { LabEvents } from '#lab';
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, hereDocument, isRunningAndReady, type ApiObject, type Student } from '../student.ts';
import { isSampled } from '../../sample.ts';
import { step } from '../step.ts';

/** Who calls whom in the real applications. */
const CALLS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  shop: {
    loadgenerator: 'frontend',
    frontend: 'adservice cartservice checkoutservice currencyservice productcatalogservice recommendationservice shippingservice',
    checkoutservice: 'cartservice currencyservice emailservice paymentservice productcatalogservice shippingservice',
    recommendationservice: 'productcatalogservice',
    cartservice: 'redis-cart',
  },
  socks: {
    'front-end': 'carts catalogue orders session-db user',
    carts: 'carts-db',
    catalogue: 'catalogue-db',
    orders: 'carts orders-db payment shipping user',
    shipping: 'rabbitmq',
    'queue-master': 'rabbitmq',
    user: 'user-db',
  },
  books: { 'productpage-v1': 'details-v1 reviews-v1 reviews-v2 reviews-v3', 'reviews-v2': 'ratings-v1', 'reviews-v3': 'ratings-v1' },
  wordpress: { wordpress: 'wordpress-mysql' },
  guestbook: { frontend: 'redis-follower redis-leader', 'redis-follower': 'redis-leader' },
  cassandra: { cassandra: 'cassandra' },
  voting: { vote: 'redis', worker: 'db redis', result: 'db' },
  tls: { web: 'api' },
  deny: { web: 'api', api: 'cache', stray: 'cache(failed)' },
};
const NAMES = Object.keys(CALLS);
const STEADY_MINUTES = isSampled ? 2 : 10;

/** The part that is switched off, a caller of it, and the caller's port. */
const FAULTS = [
  ['shop', 'cartservice', 'frontend', 8080],
  ['socks', 'catalogue-db', 'catalogue', 80],
  ['books', 'ratings', 'reviews-v2', 9080],
  ['wordpress', 'wordpress-mysql', 'wordpress', 80],
  ['guestbook', 'redis-leader', 'frontend', 80],
  ['voting', 'db', 'result', 80],
  ['tls', 'api', 'web', 9898],
  ['deny', 'cache', 'api', 3000],
] as const;

const namespaceOf = ({ metadata }: ApiObject): string => String(metadata['namespace']);
const partOf = ({ metadata: { labels = {} } }: ApiObject): string => [labels['app'], labels['version']].filter(Boolean).join('-');

describe('applications in the shape of public ones', () => {
  let student: Student;
  const pods = async (): Promise<ApiObject[]> => (await student.list('/api/v1/pods')).filter((pod) => NAMES.includes(namespaceOf(pod)));
  const unwell = async (): Promise<string[]> =>
    (await pods())
      .filter(
        (pod) =>
          !isRunningAndReady(pod) || pod.status.containerStatuses.some(({ restartCount }: { restartCount: number }) => restartCount > 0),
      )
      .map((pod) => `${namespaceOf(pod)}/${pod.metadata.name}`);

  /** The calls of the next `ms` in the form of CALLS, by the addresses of the pods at both ends. */
  async function callsDuring(ms: number): Promise<typeof CALLS> {
    const byAddress = new Map<unknown, ApiObject>((await pods()).map((pod) => [pod.status.podIP, pod]));
    const calls: Record<string, Record<string, string>> = {};
    const stop = student.lab.on('span', ({ name, attributes }: LabEvents['span']) => {
      const [from, to] = [byAddress.get(attributes['client.address']), byAddress.get(attributes['network.peer.address'])];
      if (name !== 'call' || !from) return;
      const elsewhere = `${attributes['server.address']}(${attributes['call.outcome']})`;
      const callee = attributes['call.outcome'] === 'ok' && to && namespaceOf(to) === namespaceOf(from) ? partOf(to) : elsewhere;
      const own = (calls[namespaceOf(from)] ??= {});
      own[partOf(from)] = [...new Set(own[partOf(from)]?.split(' ')).add(callee)].sort().join(' ');
    });
    await student.simulation.run(ms);
    stop();
    return calls;
  }

  beforeAll(async () => {
    student = await resumedCluster('applications', { controlPlanes: 1, workers: 2 });
  });

  it('include the shop of the home directory', async () => {
    await expect(await student.sh('cat applications/shop.yaml')).toMatchFileSnapshot('../../applications/shop.yaml');
  });

  it('come up, call each other, feel a fault and heal', async () => {
    await step('are all ready within a minute', async () => {
      const startMs = student.simulation.nowMs;
      for (const name of NAMES) {
        await student.sh(hereDocument(`${name}.yaml`, readFileSync(new URL(`../../applications/${name}.yaml`, import.meta.url), 'utf8')));
        await student.sh(`kubectl create namespace ${name} && kubectl apply -n ${name} -f ${name}.yaml`);
      }
      await student.simulation.run(startMs + 60_000 - student.simulation.nowMs);
      expect(await unwell()).toEqual([]);
      expect(await pods()).toHaveLength(52);
      expect(await student.sh('curl -sS worker-1:30081')).toContain('"failing":[]');
    });

    await step('stay ready while the parts that belong together call each other, and no others', async () => {
      const versions = async (): Promise<string[]> => (await pods()).map(({ metadata }) => `${metadata.name} ${metadata.resourceVersion}`);
      const before = await versions();
      expect(await callsDuring(STEADY_MINUTES * 60_000)).toEqual(CALLS);
      expect(await versions()).toEqual(before);
    });

    await step('are reached through their Ingresses, by host and path, and with the certificate of the Secret', async () => {
      await student.sh(
        'openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out crt -subj /CN=site.example.com -addext subjectAltName=DNS:site.example.com',
      );
      await student.sh('kubectl -n tls create secret tls site --key key --cert crt && kubectl apply -f addons/ingress.yaml && sleep 20');
      const address = await student.sh('kubectl -n tls get ingress site -o jsonpath={.status.loadBalancer.ingress[0].ip}');
      const site = `curl -sS --cacert crt --resolve site.example.com:443:${address} https://site.example.com`;
      expect(await student.sh(`${site}/`)).toMatch(/\bweb-\w+-/);
      expect(await student.sh(`${site}/api/info`)).toMatch(/^(?!.*\bweb-\w+-).*\bapi-\w+-/s);
      expect(await student.sh(`curl -sS -H 'Host: books.example.com' ${address}/productpage`)).toContain('productpage-v1-');
    });

    await step("show a part that is switched off in its callers' pages and logs, and heal", async () => {
      for (const replicas of [0, 1]) {
        for (const [name, part] of FAULTS)
          await student.sh(`kubectl -n ${name} scale deploy ${part}${name === 'books' ? '-v1' : ''} --replicas=${replicas}`);
        await student.sh(`kubectl -n cassandra scale statefulset cassandra --replicas=${2 + replicas}`);
        await student.simulation.run(45_000);
        expect
          .soft((await student.sh('kubectl -n cassandra exec cassandra-0 -- nodetool status')).match(/^UN /gm))
          .toHaveLength(2 + replicas);
        for (const [name, part, caller, port] of FAULTS) {
          const broken = new RegExp(`\\b${part}:\\d+.*(refused|no such host|no route to host)`);
          const page = await student.sh(`kubectl -n ${name} exec deploy/${caller} -- curl -s localhost:${port}`);
          const log = await student.sh(`kubectl -n ${name} logs deploy/${caller} --since=${replicas === 0 ? 50 : 5}s`);
          expect.soft(page).toContain(`${part}:`);
          // Only these two front pages fail with the part.
          expect.soft(page.includes('"error":'), page).toBe(replicas === 0 && ['shop', 'wordpress'].includes(name));
          for (const text of [page, log])
            expect.soft(broken.test(text), `${name} with ${replicas} ${part}:\n${text.slice(-900)}`).toBe(replicas === 0);
        }
      }
      expect(await unwell()).toEqual([]);
    });
  });

  it('may have the backup sidecar of the tutorial on replicated MySQL', async () => {
    const command = 'bash -c "exec ncat --listen --send-only 3307 -c xtrabackup"';
    await student.sh(`kubectl run backup --image=gcr.io/google-samples/xtrabackup:1.0 --port=3307 --command -- ${command} && sleep 5`);
    expect(await student.sh('kubectl logs backup')).toMatch(/accepts connections.* port 3307/);
  });
});

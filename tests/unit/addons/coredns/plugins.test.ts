/** Server blocks of a Corefile at work: stub domains, hosts, rewrites, forwards. */
import { describe, expect, it } from 'vitest';
import type { DnsAnswer } from '../../../../src/os/host/index.ts';
import { parseCorefile } from '../../../../src/addons/coredns/corefile.ts';
import { answerBy, blockFor, rewritten, upstreamsOf, type PluginContext } from '../../../../src/addons/coredns/plugins.ts';

const COREFILE = `
.:53 {
    errors
    rewrite name old.example.com web.default.svc.cluster.local
    rewrite stop name suffix .short .default.svc.cluster.local
    hosts {
        10.1.2.3 printer.example.com printer
        fallthrough
    }
    kubernetes cluster.local in-addr.arpa {
        ttl 30
    }
    forward . /etc/resolv.conf
    reload
}
corp.example:53 {
    forward . 10.9.9.9
}
`;
const blocks = parseCorefile(COREFILE, 'Corefile');
const asked: string[] = [];
const surroundings: PluginContext = {
  names: {
    domain: 'cluster.local',
    ttl: 30,
    service: (_namespace, name) =>
      name === 'web' ? ({ metadata: { name, namespace: 'default' }, spec: { clusterIP: '10.96.0.7' } } as never) : undefined,
    slices: () => [],
    hasNamespace: () => true,
    reverse: () => undefined,
  },
  forward: ({ servers: [server] }, query) => {
    asked.push(`${server} ${query.name}`);
    const answers = [{ name: query.name, type: 'A' as const, ttl: 5, data: '192.0.2.1' }];
    return Promise.resolve({ id: query.id, rcode: 'NOERROR', authoritative: false, answers });
  },
  serversOf: () => ['10.0.0.2'],
  linesOf: () => [],
};
const ask = (name: string): Promise<DnsAnswer> => answerBy(blockFor(blocks, name)!, { id: 7, name, type: 'A' }, surroundings);

describe('the blocks of a Corefile', () => {
  it('answer for the longest zone a name is in', () => {
    expect(blockFor(blocks, 'db.corp.example')?.zone).toBe('corp.example');
    expect(blockFor(blocks, 'notcorp.example')?.zone).toBe('.');
  });

  it('rewrite names exactly and by suffix, and answer under the name that was asked', async () => {
    expect(rewritten(blocks[0]!, 'web.short')).toBe('web.default.svc.cluster.local');
    expect(await ask('old.example.com')).toMatchObject({
      id: 7,
      rcode: 'NOERROR',
      answers: [{ name: 'old.example.com', data: '10.96.0.7' }],
    });
  });

  it('know the hosts that are written into them', async () => {
    expect(await ask('printer.example.com')).toMatchObject({ rcode: 'NOERROR', answers: [{ data: '10.1.2.3' }] });
  });

  it('forward what is not theirs: a stub domain to its own server, the rest to the resolver', async () => {
    expect(await ask('db.corp.example')).toMatchObject({ id: 7, answers: [{ data: '192.0.2.1' }] });
    await ask('kubernetes.io');
    expect(asked).toEqual(['10.9.9.9 db.corp.example', '10.0.0.2 kubernetes.io']);
  });
});

const blockOf = (plugins: string) => parseCorefile(`.:53 {\n${plugins}\n}`, 'Corefile')[0]!;

it.each([
  ['exact old.test new.test', 'a.old.test', 'a.old.test'],
  ['prefix old- new-', 'old-web.test', 'new-web.test'],
  ['prefix old- new-', 'web.old-shop.test', 'web.old-shop.test'],
  ['substring staging prod', 'web.staging.test', 'web.prod.test'],
  ['suffix .old .new', 'web.old.test', 'web.old.test'],
])('rewrite name %s turns %s into %s', (rule, name, expected) => {
  expect(rewritten(blockOf(`rewrite name ${rule}`), name)).toBe(expected);
});

it.each([
  ['db', ['10.1.0.2 60', '10.1.0.3 60']],
  ['web.test', ['10.1.0.1 60']],
])('hosts answers for %s from every line that lists it, with its TTL', async (name, expected) => {
  const block = blockOf('hosts {\n10.1.0.1 web.test\n10.1.0.2 db.test db\n10.1.0.3 db # a standby\nttl 60\n}');
  const { answers } = await answerBy(block, { id: 1, name, type: 'A' }, surroundings);
  expect(answers.map(({ data, ttl }) => `${data} ${ttl}`)).toEqual(expected);
});

it('forwards to all listed servers, in their order', () => {
  expect(upstreamsOf(blockOf('forward . 10.9.9.9:53 10.8.8.8'), 'db.test', surroundings)?.servers).toEqual(['10.9.9.9', '10.8.8.8']);
});

// @covers src/images/redis/commands
import { describe, expect, it } from 'vitest';
import type { cri } from '../../../../src/kubernetes/contracts/index.ts';
import { containerConfig, createBench, sandboxConfig, type Bench } from '../../node/containerd/machine.ts';

async function runRedis(bench: Bench, name: string, args: readonly string[] = [], mounts: cri.ContainerConfig['mounts'] = []) {
  await bench.call('Image/PullImage', { image: 'redis:7-alpine' });
  const { podSandboxId } = await bench.call<cri.PodSandboxReference>('Runtime/RunPodSandbox', { config: sandboxConfig(name) });
  const { containerId } = await bench.call<cri.ContainerReference>('Runtime/CreateContainer', {
    podSandboxId,
    config: { ...containerConfig('redis', 'redis:7-alpine'), args, mounts },
  });
  await bench.call('Runtime/StartContainer', { containerId });
  await bench.simulation.run(5);
  const { status } = await bench.call<{ status: cri.PodSandboxStatus }>('Runtime/PodSandboxStatus', { podSandboxId });
  const sh = async (command: string): Promise<string> => {
    const { stdout, stderr } = await bench.call<cri.ExecSyncResponse>('Runtime/ExecSync', {
      containerId,
      command: ['sh', '-c', command],
      timeoutSeconds: 10,
    });
    return stdout + stderr;
  };
  return { containerId, podSandboxId, sh, ip: status.ip };
}

describe('the redis image', () => {
  it('does what redis-cli asks of strings, lists, hashes, sets, sorted sets and transactions', async () => {
    const { sh } = await runRedis(await createBench(), 'redis');
    const script = [
      'SET name "hello world" EX 100',
      'GET name',
      'TTL name',
      'INCRBY n 5',
      'LPUSH list a b c',
      'LRANGE list 0 -1',
      'HSET h f 1 g 2',
      'HGETALL h',
      'SADD s x x y',
      'ZADD z 2 two 1 one',
      'ZRANGE z 0 -1 WITHSCORES',
      'LPUSH name x',
      'NOSUCH a b',
      'GET',
      'MULTI',
      'INCR n',
      'EXEC',
      'KEYS l*',
      'CONFIG GET appendonly',
    ].join('\n');
    expect(await sh(`redis-cli <<'EOF'\n${script}\nEOF`)).toBe(
      [
        'OK',
        'hello world',
        '100',
        '5',
        '3',
        'c\nb\na',
        '2',
        'f\n1\ng\n2',
        '2',
        '2',
        'one\n1\ntwo\n2',
        'WRONGTYPE Operation against a key holding the wrong kind of value\n',
        "ERR unknown command 'NOSUCH', with args beginning with: 'a' 'b' \n",
        "ERR wrong number of arguments for 'get' command\n",
        'OK',
        'QUEUED',
        '6',
        'list',
        'appendonly\nno\n',
      ].join('\n'),
    );
    expect(await sh('redis-cli CONFIG SET maxmemory 2k; redis-cli CONFIG SET maxmemory 1k timeout x; redis-cli CONFIG GET maxmemory')).toBe(
      "OK\nERR CONFIG SET failed (possibly related to argument 'timeout') - argument couldn't be parsed into an integer\n\nmaxmemory\n2000\n",
    );
    expect(await sh('redis-cli INFO keyspace')).toBe('# Keyspace\ndb0:keys=6,expires=1,avg_ttl=0\n\n');
    expect(await sh("printf 'PING\\r\\nQUIT\\r\\n' | nc 127.0.0.1 6379")).toBe('+PONG\r\n+OK\r\n');
  });

  it('is process 1 of its container, sees only what runs there, and ends when it is told to from inside', async () => {
    const bench = await createBench();
    const { sh, containerId } = await runRedis(bench, 'redis');
    expect(await sh('ps')).toMatch(
      /^PID +USER +TIME +COMMAND\n +1 root +0:00 redis-server\n +2 root +0:00 sh -c ps\n +\d root +0:00 ps\n$/,
    );
    expect(await sh('kill 99')).toContain('No such process');
    expect(await sh('kill -9 1; pidof redis-server')).toBe('1\n');
    await sh('kill 1');
    await bench.simulation.run(50);
    const { status } = await bench.call<{ status: cri.ContainerStatus }>('Runtime/ContainerStatus', { containerId });
    expect(status).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 0 });
  });

  it('tells subscribers what others publish, also by pattern', async () => {
    const { sh } = await runRedis(await createBench(), 'redis');
    const heard = await sh('(redis-cli PSUBSCRIBE "new*" > /tmp/heard & sleep 1; redis-cli PUBLISH news hello; cat /tmp/heard)');
    expect(heard).toBe('1\npsubscribe\nnew*\n1\npmessage\nnew*\nnews\nhello\n');
  });

  it('changes nothing for a word that it does not understand, or for another database', async () => {
    const { sh } = await runRedis(await createBench(), 'redis');
    await sh('redis-cli SET a 1; redis-cli SADD s m; redis-cli RPUSH l x y');
    for (const [line, answer] of [
      ['redis-cli -n 1 FLUSHDB', 'OK'],
      ['redis-cli -u redis://127.0.0.1:6379/2 DEL a', '0'],
      ['redis-cli -n 99 FLUSHDB', 'SELECT 99 failed: ERR DB index is out of range'],
      ['redis-cli -n "" FLUSHDB', "Invalid value for -n: ''"],
      ['redis-cli --dry-run FLUSHALL', "Unrecognized option or bad number of args for: '--dry-run'"],
      ['redis-cli --help FLUSHALL', 'Usage: redis-cli'],
      ['redis-cli FLUSHALL a', 'ERR syntax error'],
      ['redis-cli EXPIRE a 0 NX BOGUS', 'ERR Unsupported option BOGUS'],
      ['redis-cli SHUTDOWN ABORT', 'ERR No shutdown in progress.'],
      ['redis-cli SPOP s 0', '\n'],
      ['redis-cli LPOP l -1', 'must be positive'],
      ['printf "MULTI\\nDEL a\\nBOGUS\\nEXEC\\n" | redis-cli', 'EXECABORT'],
      ['redis-cli --scan --pattern "a*"', 'a\n'],
    ] as const) {
      expect(await sh(line), line).toContain(answer);
      expect(await sh('redis-cli GET a; redis-cli SCARD s; redis-cli LLEN l'), line).toBe('1\n1\n2\n');
    }
  });

  it('keeps its data over a restart, by dump and by append-only file', async () => {
    const bench = await createBench();
    for (const [name, args] of [
      ['dump', []],
      ['aof', ['--appendonly', 'yes']],
    ] as const) {
      bench.machine.files.makeDirectory(`/data-${name}`, { recursive: true });
      const mounts = [{ containerPath: '/data', hostPath: `/data-${name}`, readOnly: false }];
      const first = await runRedis(bench, `${name}-1`, args, mounts);
      expect(await first.sh('redis-cli RPUSH jobs a b; redis-cli SET gone x; redis-cli DEL gone')).toBe('2\nOK\n1\n');
      await first.sh('redis-cli -n 3 SET other y');
      await bench.call('Runtime/StopContainer', { containerId: first.containerId, timeoutSeconds: name === 'dump' ? 10 : 0 });
      const second = await runRedis(bench, `${name}-2`, args, mounts);
      expect(await second.sh('redis-cli LRANGE jobs 0 -1; redis-cli DBSIZE; redis-cli -n 3 GET other')).toBe('a\nb\n1\ny\n');
    }
  });

  it.each([
    ['RPUSH a x; SET b 1; RPOPLPUSH a b; LMOVE a b LEFT LEFT; LLEN a', /^1\nOK\n(WRONGTYPE.*\n\n){2}1\n$/],
    ['RPUSH a x; LMOVE a b UP LEFT; LINSERT a NEAR x y; LLEN a', /^1\n(ERR syntax error\n\n){2}1\n$/],
    ['HINCRBY a f x; HINCRBYFLOAT b f x; ZINCRBY c x m; DBSIZE', /^(ERR value is not.*\n\n){3}0\n$/],
    ['MULTI; PUBLISH news hello; EXEC', /^OK\nQUEUED\n0\n$/],
    ['SHUTDOWN SAVE NOSAVE', /^ERR syntax error/],
  ])('answers %s', async (script, replies) => {
    const { sh } = await runRedis(await createBench(), 'redis');
    expect(await sh(`echo '${script.replaceAll('; ', '\n')}' | redis-cli`)).toMatch(replies);
  });

  it.each([
    ['', '60 1', true],
    ['NOSAVE', '60 1', false],
    ['', '', false],
    ['SAVE', '', true],
  ])('SHUTDOWN %s with the save points "%s" saves: %s', async (option, points, isSaved) => {
    const { sh } = await runRedis(await createBench(), 'redis');
    const server = `redis-server --port 7000 --dir /tmp --save '${points}' >/dev/null &`;
    const files = await sh(`${server} sleep 1; redis-cli -p 7000 SHUTDOWN ${option}; wait; ls /tmp`);
    expect(files.includes('dump.rdb')).toBe(isSaved);
  });

  it('switches to another master, and takes writes right after REPLICAOF NO ONE', async () => {
    const bench = await createBench();
    const [first, second] = [await runRedis(bench, 'first'), await runRedis(bench, 'second')];
    const replica = await runRedis(bench, 'replica', ['--replicaof', first.ip, '6379']);
    await second.sh('redis-cli SET a second');
    await replica.sh(`redis-cli REPLICAOF ${second.ip} 6379; sleep 1`);
    expect(await first.sh('redis-cli SET a first; redis-cli INFO replication')).toContain('connected_slaves:0');
    expect(await replica.sh('redis-cli GET a; redis-cli REPLICAOF NO ONE; redis-cli SET a own')).toBe('second\nOK\nOK\n');
  });

  it('asks for its password, and a replica has what its master has and takes no writes', async () => {
    const bench = await createBench();
    const master = await runRedis(bench, 'master', ['--requirepass', 'secret']);
    expect(await master.sh('redis-cli GET a; redis-cli -a secret SET a 1')).toBe('NOAUTH Authentication required.\n\nOK\n');
    const replica = await runRedis(bench, 'replica', ['--replicaof', master.ip, '6379', '--masterauth', 'secret']);
    await bench.simulation.run(100);
    await master.sh('redis-cli -a secret -n 1 SET a 7; redis-cli -a secret INCR a');
    expect(await replica.sh('redis-cli -n 1 GET a')).toBe('7\n');
    expect(await replica.sh('redis-cli GET a; redis-cli SET a 5; redis-cli INFO replication | head -5')).toBe(
      `2\nREADONLY You can't write against a read only replica.\n\n# Replication\nrole:slave\nmaster_host:${master.ip}\nmaster_port:6379\nmaster_link_status:up\n`,
    );
  });
});

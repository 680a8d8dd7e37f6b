// @covers src/images/catalog/entries
import { describe, expect, it } from 'vitest';
import { createBench } from '../../node/containerd/machine.ts';
import { logOf, start } from '../start-image.ts';

describe('images of small servers', () => {
  it('are the conformance suite agnhost: arguments, netexec and its endpoints, a controlled end', async () => {
    const bench = await createBench();
    const image = 'registry.k8s.io/e2e-test-images/agnhost:2.53';
    const tester = await start(bench, 'tester', image, { args: ['entrypoint-tester', 'a', 'b c'] });
    expect(await logOf(bench, tester)).toBe('[/agnhost entrypoint-tester a b c]\n');
    expect(await tester.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 0 });
    const other = await start(bench, 'other', image, { args: ['netexec', '--http-port=80', '--udp-port=90'] });
    const netexec = await start(bench, 'netexec', image, { args: ['netexec'] });
    expect(await netexec.sh('wget -qO- http://127.0.0.1:8080/hostName')).toBe('netexec');
    expect(await netexec.sh('wget -qO- "http://127.0.0.1:8080/echo?msg=hello"')).toBe('hello');
    expect(await netexec.sh('wget -qO- "http://127.0.0.1:8080/shell?cmd=echo%20one"')).toBe('{"output":"one\\n"}');
    for (const [protocol, port] of [
      ['http', 80],
      ['udp', 90],
    ] as const)
      expect(
        await netexec.sh(
          `wget -qO- "http://127.0.0.1:8080/dial?request=hostname&protocol=${protocol}&host=${other.ip}&port=${port}&tries=2"`,
        ),
      ).toBe('{"responses":["other","other"]}');
    await netexec.sh('wget -qO- "http://127.0.0.1:8080/exit?code=3"');
    await bench.simulation.run(100);
    expect(await netexec.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 3, reason: 'Error' });
  });

  it('are agnhost as a guestbook with a replica, and as the tester of mounts', async () => {
    const bench = await createBench();
    const image = 'registry.k8s.io/e2e-test-images/agnhost:2.53';
    const primary = await start(bench, 'primary', image, { args: ['guestbook', '--http-port=6379'] });
    const replica = await start(bench, 'replica', image, { args: ['guestbook', '--http-port=6379', `--replicaof=${primary.ip}`] });
    expect(await primary.sh('wget -qO- "http://127.0.0.1:6379/set?key=a&value=b"')).toBe('{"message":"Updated"}');
    expect(await replica.sh('wget -qO- "http://127.0.0.1:6379/get?key=a"')).toBe('{"data":"b"}');
    expect(await replica.sh('wget -qO- "http://127.0.0.1:6379/get"')).toBe('{"data":{"a":"b"}}');
    const args = ['mounttest', '--new_file_0666=/tmp/f', '--file_mode=/tmp', '--file_owner=/tmp/f', '--file_content=/nope'];
    const mounts = await start(bench, 'mounts', image, { args });
    expect(await logOf(bench, mounts)).toBe(
      'content of file "/tmp/f": mount-tester new file\n\nmode of file "/tmp": dtrwxrwxrwx\nowner UID of "/tmp/f": 0\nowner GID of "/tmp/f": 0\nerror reading file content for "/nope": open /nope: no such file or directory\n',
    );
    expect((await mounts.status()).exitCode).toBe(1);
  });
});

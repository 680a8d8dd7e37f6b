// @covers src/images/base/go-log.ts
// @covers src/images/base/quantity-bytes.ts
import { describe, expect, it } from 'vitest';
import type { cri } from '../../../../../src/kubernetes/contracts/index.ts';
import { createBench } from '../../../node/containerd/machine.ts';
import { logOf, start } from '../../start-image.ts';

describe('images of small servers', () => {
  it('answer who they are: http-echo, hello-app in two versions, the bootcamp, whoami, echo-server', async () => {
    const bench = await createBench();
    const echo = await start(bench, 'echo', 'hashicorp/http-echo', { args: ['-text=hi there', '-listen=:5678'] });
    expect(await echo.sh('wget -qO- http://127.0.0.1:5678')).toBe('hi there\n');
    expect(await logOf(bench, echo)).toMatch(/^2026\/01\/05 09:00:\d\d \[INFO\] server is listening on :5678$/m);
    for (const version of ['1.0', '2.0']) {
      const hello = await start(bench, `hello-${version[0]}`, `gcr.io/google-samples/hello-app:${version}`);
      expect(await hello.sh('wget -qO- http://127.0.0.1:8080')).toBe(
        `Hello, world!\nVersion: ${version}.0\nHostname: hello-${version[0]}\n`,
      );
    }
    const bootcamp = await start(bench, 'boot', 'gcr.io/google-samples/kubernetes-bootcamp:v1');
    expect(await bootcamp.sh('wget -qO- http://127.0.0.1:8080')).toBe('Hello Kubernetes bootcamp! | Running on: boot | v=1\n');
    const whoami = await start(bench, 'who', 'traefik/whoami');
    expect(await whoami.sh('wget -qO- http://127.0.0.1/')).toContain(`Hostname: who\nIP: 127.0.0.1\nIP: ${whoami.ip}\nRemoteAddr: `);
    const request = await start(bench, 'request', 'kicbase/echo-server:1.0');
    expect(await request.sh('wget -qO- "http://127.0.0.1:8080/a?b=c"')).toMatch(
      /^Request served by request\n\nGET \/a\?b=c HTTP\/1\.1\n\nHost: /,
    );
  });

  it('goproxy forwards a request for a full URL, and explains why others fail', async () => {
    const bench = await createBench();
    const proxy = await start(bench, 'proxy', 'registry.k8s.io/goproxy:0.1');
    await proxy.sh('mkdir /tmp/www; echo behind the proxy > /tmp/www/page');
    const send = (line: string, before = ''): Promise<string> =>
      proxy.sh(`${before} (printf '${line} HTTP/1.0\\r\\n\\r\\n'; sleep 1) | nc 127.0.0.1 8080`);
    expect(await send('GET http://localhost:9000/page', 'httpd -p 9000 -h /tmp/www; sleep 1;')).toMatch(/200 OK.*behind the proxy/s);
    expect(await send('GET http://localhost:9001/')).toMatch(/ 500 .*refused/s);
    expect(await send('GET /')).toMatch(/ 500 .*This is a proxy server/s);
    expect(await send('GET http://[')).toContain('400 Bad Request');
    expect(await send('CONNECT localhost:9000')).toMatch(/ 501 .*no CONNECT tunnels/s);
  });

  it('are what courses look at: a coloured page, a pod that says its name, an Ubuntu that sleeps', async () => {
    const bench = await createBench();
    const color = await start(bench, 'color', 'kodekloud/webapp-color:v2');
    expect(await color.sh('wget -qO- http://127.0.0.1:8080')).toMatch(/background: green[^]*Hello from color!/);
    const kubia = await start(bench, 'kubia-1', 'luksa/kubia');
    expect(await kubia.sh('wget -qO- http://127.0.0.1:8080')).toBe("You've hit kubia-1\n");
    const sleeper = await start(bench, 'sleeper', 'mmumshad/ubuntu-sleeper');
    expect((await sleeper.status()).state).toBe('CONTAINER_RUNNING');
    await bench.simulation.run(5_000);
    expect(await sleeper.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 0 });
  });

  it('compute pi as the Job of the documentation does, and say hello to the world', async () => {
    const bench = await createBench();
    const pi = await start(bench, 'pi', 'perl:5.34.0', { command: ['perl'], args: ['-Mbignum=bpi', '-wle', 'print bpi(50)'] });
    await bench.simulation.run(1_000);
    expect(await logOf(bench, pi)).toBe('3.1415926535897932384626433832795028841971693993751\n');
    expect(await pi.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 0 });
    const other = await start(bench, 'other', 'perl:5.34.0', { command: ['perl'], args: ['-e', 'while (1) {}'] });
    expect(await logOf(bench, other)).toContain('SIMULATED');
    expect(await other.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 2 });
    const hello = await start(bench, 'hello', 'hello-world');
    expect(await logOf(bench, hello)).toContain('Hello from Docker!\n');
  });

  it('end with OOMKilled when they take more memory than their limit, and are capped to their processor limit', async () => {
    const bench = await createBench();
    const config = { command: ['stress'], args: ['--vm', '1', '--vm-bytes', '250M'], memoryLimitBytes: 100 * 1024 ** 2 };
    const killed = await start(bench, 'killed', 'polinux/stress', config);
    expect(await killed.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 137, reason: 'OOMKilled' });
    const fits = await start(bench, 'fits', 'polinux/stress', { ...config, memoryLimitBytes: 400 * 1024 ** 2 });
    expect((await fits.status()).state).toBe('CONTAINER_RUNNING');
    const cpu = await start(bench, 'cpu', 'vish/stress', { args: ['-cpus', '2'], cpuLimitMillis: 500 });
    const stats = async () =>
      (await bench.call<{ stats: cri.ContainerStats }>('Runtime/ContainerStats', { containerId: cpu.containerId })).stats;
    const before = (await stats()).cpuUsageNanoseconds;
    await bench.simulation.run(10_000);
    expect(((await stats()).cpuUsageNanoseconds - before) / 1e9).toBeCloseTo(5, 1);
  });
});

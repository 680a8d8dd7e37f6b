/** nginx in a container. nginx-recording.json holds what Debian's nginx 1.22.1 answered to the same configurations and requests. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import type { cri } from '../../../../src/kubernetes/contracts/index.ts';
import { containerConfig, createBench, sandboxConfig } from '../../node/containerd/machine.ts';

interface Recording {
  readonly files: Readonly<Record<string, string>>;
  readonly broken: readonly [string, string][];
  readonly site: string;
  readonly requests: readonly [string, string][];
}

type Shell = (line: string) => Promise<string>;

const recording = JSON.parse(readFileSync(new URL('./recording.json', import.meta.url), 'utf8')) as Recording;
const write = (path: string, text: string): string => `printf %s '${text.replaceAll("'", "'\\''")}' > ${path}`;
const START = '/docker-entrypoint.sh nginx -g "daemon off;" > /tmp/out 2>&1 & sleep 1';

/** Starts an idle container with empty volumes on the given paths, and returns a shell in it. */
async function container(image: string, security: cri.ContainerSecurity = {}, volumes: readonly string[] = []): Promise<Shell> {
  const bench = await createBench();
  await bench.call('Image/PullImage', { image });
  const { podSandboxId } = await bench.call<cri.PodSandboxReference>('Runtime/RunPodSandbox', { config: sandboxConfig('web') });
  const mounts = volumes.map((containerPath, index) => ({ containerPath, hostPath: `/volume-${index}`, readOnly: false }));
  for (const { hostPath } of mounts) bench.machine.files.makeDirectory(hostPath, { mode: 0o777 });
  const config = containerConfig('web', image, { command: ['sleep', '3600'], security, mounts });
  const { containerId } = await bench.call<cri.ContainerReference>('Runtime/CreateContainer', { podSandboxId, config });
  await bench.call('Runtime/StartContainer', { containerId });
  return async (line) => {
    const request = { containerId, command: ['sh', '-c', line], timeoutSeconds: 0 };
    const { stdout, stderr } = await bench.call<cri.ExecSyncResponse>('Runtime/ExecSync', request);
    return stdout + stderr;
  };
}

/** Reduces the output of `curl -i` to its status, its stable headers in order, and its body or the title of a built-in page. */
function essentials(output: string): string {
  const text = output
    .replaceAll('\r', '')
    .replace(/nginx\/[\d.]+/g, 'nginx/VERSION')
    .replace(/^HTTP\/1.1 (\d+).*/, '$1')
    .replace(/^(Date|Connection|Last-Modified|ETag|Content-Length): .*\n/gm, '')
    .replace(/<html>.*<title>(.*)<\/title>.*/s, '$1');
  const [head = '', ...body] = text.split('\n\n');
  return `${head.split('\n').sort().join('\n')}\n\n${body.join('\n\n')}`;
}

describe('nginx, compared with the real one', () => {
  let sh: Shell;
  beforeAll(async () => {
    sh = await container('nginx:1.27');
    await sh(['mkdir -p /srv/www/dir', ...Object.entries(recording.files).map(([name, text]) => write(`/srv/${name}`, text))].join('; '));
    await sh(`${write('/srv/site.conf', recording.site)}; nginx -c /srv/nginx.conf`);
  });

  it.each(recording.requests)('answers curl %s', async (args, expected) => {
    expect(essentials(await sh(`curl -si ${args}`))).toBe(expected);
  });

  it('closes without an answer, and curl -v still shows the request', async () => {
    expect(await sh('curl -sv --json {} 127.0.0.1:8080/close 2>&1')).toMatch(
      /> POST \/close [^]*> Accept: application\/json\n> Content-Type: application\/json\n> \n$/,
    );
  });

  it('writes the logs that the configuration names', async () => {
    expect(await sh('curl -s 127.0.0.1:8080/logged; tail -1 /srv/short.log')).toBe('okGET /logged 202 -\n');
    expect(await sh('curl -so /dev/null 127.0.0.1:8080/dead; tail -1 /srv/error.log')).toMatch(
      /connect\(\) failed \(111: Connection refused\) while connecting to upstream, .* upstream: "http:\/\/127.0.0.1:8082\/dead"/,
    );
  });

  it.each(recording.broken)('refuses %j', async (text, expected) => {
    const output = await sh(`${write('/srv/site.conf', `${text}\n`)}; nginx -t -c /srv/nginx.conf; echo $? >&2`);
    expect(/nginx: \[emerg\] (.*)/.exec(output)?.[1]?.replace(/ \(SSL: .*/, '')).toBe(expected);
    expect(output).toMatch(/test failed\n1\n$/);
  });
});

describe('the nginx image', () => {
  const READ_ONLY = { readOnlyRootFilesystem: true };
  const configure = (text: string): string => write('/etc/nginx/conf.d/default.conf', text);

  it.each<[string, cri.ContainerSecurity, string[], string]>([
    ['nginx', { runAsUser: 1000 }, [], 'mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)'],
    ['nginx', READ_ONLY, [], 'mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'],
    ['nginx', READ_ONLY, ['/var/cache/nginx'], 'open() "/run/nginx.pid" failed (30: Read-only file system)'],
    ['nginx', { dropCapabilities: ['ALL'] }, [], 'chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)'],
    ['nginx', { dropCapabilities: ['SETGID'] }, [], 'setgid(101) failed (1: Operation not permitted)'],
    ['nginxinc/nginx-unprivileged', READ_ONLY, [], 'mkdir() "/tmp/client_temp" failed (30: Read-only file system)'],
  ])('%s fails with %j and the volumes %j', async (image, security, volumes, message) => {
    const sh = await container(image, security, volumes);
    expect(await sh('nginx')).toContain(message);
  });

  it.each<[string, cri.ContainerSecurity, string[], number]>([
    ['nginx', { ...READ_ONLY, runAsUser: 1000 }, ['/var/cache/nginx', '/var/run'], 80],
    ['nginx:alpine', READ_ONLY, ['/var/cache/nginx', '/var/run'], 80],
    ['nginx', READ_ONLY, ['/var/cache/nginx', '/run'], 80],
    ['nginx', { dropCapabilities: ['ALL'], addCapabilities: ['CHOWN', 'SETUID', 'SETGID'] }, [], 80],
    ['nginxinc/nginx-unprivileged', { ...READ_ONLY, runAsUser: 1000, dropCapabilities: ['ALL'] }, ['/tmp'], 8080],
  ])('%s serves with %j and the volumes %j', async (image, security, volumes, port) => {
    const sh = await container(image, security, volumes);
    expect(await sh(`/docker-entrypoint.sh nginx && nginx -s reload && sleep 1 && curl -s 127.0.0.1:${port}`)).toContain(
      'Welcome to nginx!',
    );
  });

  it('writes access.log into a volume, and its workers read only what their user may', async () => {
    const sh = await container('nginx', {}, ['/var/log/nginx']);
    expect(await sh('nginx; chmod 600 /usr/share/nginx/html/index.html; curl -so /dev/null 127.0.0.1; cat /var/log/nginx/*')).toMatch(
      /^127.0.0.1 - - \[.*\] "GET \/ HTTP\/1.1" 403 \d+ "-" "curl.*" "-"\n.*index.html" failed \(13: Permission denied\)/,
    );
  });

  it('renders templates, runs added scripts, and warns about a directive that it ignores', async () => {
    const sh = await container('nginx');
    const template = write('/etc/nginx/templates/default.conf.template', 'server { gzip on; return 200 "${GREETING} $uri"; }');
    const script = `${write('/docker-entrypoint.d/40-own.sh', '#!/bin/sh\necho own script\n')}; chmod +x /docker-entrypoint.d/*`;
    const output = await sh(
      `mkdir /etc/nginx/templates; ${template}; ${script}; export GREETING=hello; ${START}; curl -s 127.0.0.1/a; cat /tmp/out`,
    );
    expect(output).toMatch(/^hello \/a[^]*\nown script\n[^]*the lab ignores the "gzip" directive in \/etc\/nginx\/conf.d\/default.conf:1/);
  });

  it('keeps the old configuration after a failed reload, prints it with -T, and stops', async () => {
    const sh = await container('nginx');
    expect(await sh('nginx; nginx -T')).toMatch(/# configuration file \/etc\/nginx\/conf.d\/default.conf:\nserver \{/);
    expect(await sh(`${configure('oops;')}; kill -HUP $(cat /run/nginx.pid); sleep 1; curl -s 127.0.0.1`)).toContain('Welcome');
    expect(await sh(`${configure('server { return 200 new; }')}; nginx -s reload 2> /dev/null; sleep 1; curl -s 127.0.0.1`)).toBe('new');
    expect(await sh('nginx -s quit; sleep 1; curl -sS 127.0.0.1')).toContain('Failed to connect');
  });

  it('ends a proxy loop and lists directories', async () => {
    const sh = await container('nginx');
    const site = 'server { location /loop { proxy_pass http://127.0.0.1; } location / { root /usr/share/nginx; autoindex on; } }';
    await sh(`sed -i s/1024/16/ /etc/nginx/nginx.conf; ${configure(site)}; nginx`);
    expect(await sh('curl -s 127.0.0.1/loop')).toContain('500 Internal Server Error');
    expect(await sh('curl -s 127.0.0.1/')).toContain('<a href="html/">html/</a>');
  });
});

/** Well-known images run correct manifests, and they fail on mistakes as the real ones do. These tests need only containerd. */
// @covers src/images/catalog/entries
// @covers src/images/facts
import { beforeAll, describe, expect, it } from 'vitest';
import type { Container, Pod } from '#api';
import { RpcError } from '#host';
import type { cri } from '../../../../src/kubernetes/contracts/index.ts';
import { IMAGE_FACTS, imageFactsOf } from '../../../../src/images/facts/index.ts';
import { podHints } from '../../../../src/images/stand-in/pod-hints.ts';
import { containerConfig, createBench, sandboxConfig, type Bench } from '../../node/containerd/machine.ts';

interface Manifest {
  readonly command?: string[];
  readonly args?: string[];
  readonly env?: Record<string, string>;
  /** The port that the pod declares. */
  readonly port?: number;
  readonly probe?: string[];
  readonly limitMiB?: number;
  readonly security?: cri.ContainerSecurity;
  /** The files of a ConfigMap, by the path of each one's mount. */
  readonly files?: Record<string, string>;
  /** The modes of empty volumes that belong to root, by path. */
  readonly volumes?: Record<string, number>;
  /** A directory of the machine to mount at /shared. */
  readonly shared?: string;
}

const READ_ONLY = { readOnlyRootFilesystem: true };
const POSTGRES = { POSTGRES_PASSWORD: 'pw' };
const OLD_DATA_PATH = { env: POSTGRES, volumes: { '/var/lib/postgresql/data': 0o777 } };
const MYSQL = { MYSQL_ROOT_PASSWORD: 'pw' };

let bench: Bench;
let count = 0;

function podOf({ command, args, port, probe, files = {}, volumes = {} }: Manifest): [Pod, Container] {
  const container: Container = {
    name: 'main',
    command,
    args,
    ports: port ? [{ containerPort: port }] : [],
    readinessProbe: probe && { exec: { command: probe } },
    volumeMounts: Object.keys({ ...files, ...volumes }).map((path) => ({ name: path, mountPath: path })),
  };
  const sources = [
    ...Object.keys(files).map((name) => ({ name, configMap: { name } })),
    ...Object.keys(volumes).map((name) => ({ name, hostPath: { path: name } })),
  ];
  return [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'pod' }, spec: { containers: [container], volumes: sources } }, container];
}

function mountsOf(name: string, { files = {}, volumes = {} }: Manifest): cri.ContainerConfig['mounts'] {
  return Object.entries({ ...files, ...volumes }).map(([containerPath, content], at) => {
    const hostPath = `/${name}-${at}`;
    if (typeof content === 'string') bench.machine.files.write(hostPath, content, { mode: 0o644 });
    else {
      bench.machine.files.makeDirectory(hostPath);
      bench.machine.files.changeMode(hostPath, content);
    }
    return { containerPath, hostPath, readOnly: false };
  });
}

const messageOf = (error: unknown): string => (error instanceof RpcError ? error.message : expect.fail(String(error)));

/** Starts a pod, with a busybox beside its container from which to connect. */
async function start(image: string, manifest: Manifest = {}) {
  const name = `pod-${count++}`;
  const { command = [], args = [], env = {}, limitMiB = 0, security = {} } = manifest;
  await bench.call('Image/PullImage', { image });
  const { podSandboxId } = await bench.call<cri.PodSandboxReference>('Runtime/RunPodSandbox', { config: sandboxConfig(name) });
  const create = async (config: cri.ContainerConfig): Promise<string> =>
    (await bench.call<cri.ContainerReference>('Runtime/CreateContainer', { podSandboxId, config })).containerId;
  const containerId = await create(
    containerConfig('main', image, {
      command,
      args,
      security,
      env: Object.entries(env).map(([key, value]) => ({ key, value })),
      mounts: manifest.shared ? [{ containerPath: '/shared', hostPath: manifest.shared, readOnly: false }] : mountsOf(name, manifest),
      memoryLimitBytes: limitMiB * 1024 ** 2,
      imageData: podHints(...podOf(manifest)),
    }),
  );
  const startError = await bench.call('Runtime/StartContainer', { containerId }).then(() => '', messageOf);
  await bench.simulation.run(500);
  const exec = (id: string, words: string[]): Promise<string> =>
    bench
      .call<cri.ExecSyncResponse>('Runtime/ExecSync', { containerId: id, command: words, timeoutSeconds: 20 })
      .then(({ stdout, stderr, exitCode }) => `${stdout}${stderr}[${exitCode}]`, messageOf);
  return {
    exec: (words: string[]) => exec(containerId, words),
    async beside(script: string): Promise<string> {
      const id = await create(containerConfig(`client-${count++}`, 'busybox', { command: ['sleep', '60'] }));
      await bench.call('Runtime/StartContainer', { containerId: id });
      return exec(id, ['sh', '-c', script]);
    },
    ip: async () => (await bench.call<{ status: cri.PodSandboxStatus }>('Runtime/PodSandboxStatus', { podSandboxId })).status.ip,
    /** `running`, or the reason, the exit code and the log of a container that exited. */
    async outcome(): Promise<string> {
      const { status } = await bench.call<{ status: cri.ContainerStatus }>('Runtime/ContainerStatus', { containerId });
      if (status.state === 'CONTAINER_RUNNING') return 'running';
      const { files } = bench.machine;
      return `${status.reason} ${status.exitCode} ${startError}${files.stat(status.logPath) ? files.readText(status.logPath) : ''}`;
    },
    remove: () => bench.call('Runtime/RemovePodSandbox', { podSandboxId }),
  };
}

async function outcomeOf(image: string, manifest: Manifest): Promise<string> {
  const pod = await start(image, manifest);
  const outcome = await pod.outcome();
  await pod.remove();
  return outcome;
}

async function openPorts(image: string, manifest: Manifest, ports: readonly number[]): Promise<number[]> {
  const pod = await start(image, manifest);
  expect(await pod.outcome()).toBe('running');
  const text = await pod.beside(`for p in ${ports.join(' ')}; do nc -z 127.0.0.1 $p && echo open $p; done`);
  await pod.remove();
  return [...text.matchAll(/^open (\d+)/gm)].map(([, port]) => Number(port));
}

beforeAll(async () => {
  bench = await createBench();
  await bench.call('Image/PullImage', { image: 'busybox' });
});

it.each(['gosu', 'su-exec'])('%s runs a command as the user', async (name) => {
  const command = [name, 'postgres', 'bash', '-c', 'echo "I am $(id -un)"; exit 3'];
  expect(await outcomeOf('postgres:14.5', { command, env: POSTGRES })).toMatch(/^Error 3 .*I am postgres/);
});

describe('a well-known image', () => {
  const TAGS: Record<string, string> = {
    'library/elasticsearch': ':8.15.5',
    'library/kibana': ':8.15.5',
    'gcr.io/google-samples/hello-app': ':1.0',
    'registry.k8s.io/echoserver': ':1.10',
  };
  // The add-ons bring the lab's Prometheus and node exporter, and their own tests start them. mongo-express needs a database.
  const servers = Object.keys(IMAGE_FACTS).filter(
    (name) => IMAGE_FACTS[name]!.ports?.length && !/^prom\/(prometheus|node)|mongo-express/.test(name),
  );

  it.each(servers)('%s listens on its ports and on no other, with the least memory that it needs', async (name) => {
    const image = name + (TAGS[name] ?? '');
    const { ports = [], requires = [], memoryMiB } = imageFactsOf(image)!;
    const env = Object.fromEntries(requires.map(({ anyOf }) => [anyOf[0]!, 'localhost']));
    expect(await openPorts(image, { env, port: 1234, limitMiB: Math.max(4, memoryMiB) }, [...ports, 1234])).toEqual(ports);
  });

  it.each<[string, Manifest, number[]]>([
    ['stefanprodan/podinfo', { command: ['./podinfo', '--port=81', '--port-metrics', '82'] }, [81, 82]],
    ['stefanprodan/podinfo', { env: { PODINFO_PORT: 'tcp://10.96.0.9:80', PODINFO_SERVICE_PORT: '80' }, port: 80 }, [9898]],
    ['stefanprodan/podinfo', { command: ['./podinfo', '--backend-url=http://api:80'], port: 80 }, [9898]],
    ['grafana/grafana', { env: { GF_SERVER_HTTP_PORT: '81' } }, [81]],
    ['grafana/grafana', { files: { '/etc/grafana/grafana.ini': '' }, port: 81 }, [81, 3000]],
    ['grafana/grafana', { files: { '/etc/grafana/provisioning/a.yaml': '' }, port: 81 }, [3000]],
    ['wordpress', { env: { PORT: '81' }, volumes: { '/var/www/html': 0o777 }, port: 81 }, [80]],
    ['wordpress', { files: { '/etc/apache2/ports.conf': 'Listen 81' }, port: 81 }, [80, 81]],
    ['httpd', { files: { '/usr/local/apache2/conf/httpd.conf': '#Listen 82\nListen 81' } }, [81]],
    ['tomcat', { env: { CATALINA_OPTS: '-Dcom.sun.management.jmxremote.port=81' }, port: 81 }, [81]],
    ['traefik', { args: ['--entrypoints.web.address=:81'] }, [80, 81]],
    ['minio/minio', { args: ['server', '/data', '--console-address', ':81'] }, [81, 9000]],
    ['postgres:16', { env: POSTGRES, args: ['-p', '81'] }, [81]],
    ['php:8.3-apache', { command: ['php', 'artisan', 'serve'], files: { '/var/www/html/artisan': '' }, port: 81 }, [80, 81]],
    ['python:3.12', { command: ['python', '/app.py'], files: { '/app.py': '' }, port: 81 }, [81]],
    ['node:22', { args: ['/app.js'], files: { '/app.js': '' }, port: 81 }, [81]],
  ])('%s takes its ports from %j', async (image, manifest, ports) => {
    expect(await openPorts(image, manifest, [80, 81, 82, 3000, 5432, 9000, 9898])).toEqual(ports);
  });

  it.each<[string, Manifest, RegExp]>([
    ['python:3.12', { command: ['pyhton', 'app.py'] }, /^StartError 128 .*"pyhton": executable file not found/],
    ['python:3.12-alpine', { command: ['bash'] }, /^StartError 128 .*"bash": executable file not found/],
    ['tomcat', { args: ['catalna.sh', 'run'] }, /^StartError 128 .*"catalna.sh": executable file not found/],
    ['stefanprodan/podinfo', { command: ['./podnfo'] }, /^StartError 128 .*no such file or directory/],
    ['postgres', { args: ['postgress'] }, /^Error 127 .*docker-entrypoint.sh: exec: postgress: not found/],
    ['bitnami/nginx', { args: ['slep', '100'] }, /^Error 127 .*exec: slep: not found/],
    ['nginx', { args: ['ngnix'] }, /^Error 127 .*exec: ngnix: not found/],
    ['kibana:8.15.5', { args: ['kibanna'] }, /^Error 127 .*exec kibanna failed/],
    ['tomcat', { command: ['sh', '-c', 'catalna.sh run'] }, /^Error 127 .*catalna.sh: not found/],
    ['python:3.12', { command: ['python', '-u', 'missing.py'] }, /^Error 2 .*can't open file '\/missing.py'/],
    ['node:22', { args: ['nodee'] }, /^Error 1 .*Cannot find module '\/nodee'/],
    ['node:22', { command: ['sh', '-c', 'npm start'] }, /^Error 254 .*package.json/],
    ['eclipse-temurin:21', { args: ['java', '-jar', 'app.jar'] }, /^Error 1 .*Unable to access jarfile app.jar/],
    ['python:3.12', {}, /^Completed 0 $/],
    ['node:22', {}, /^Completed 0 $/],
    ['ruby', {}, /^Completed 0 $/],
    ['httpd', { security: { runAsUser: 1000 } }, /^Error 1 .*\(13\)Permission denied: AH00099/],
    ['wordpress', { security: READ_ONLY }, /^Error 1 [^]*\(30\)Read-only file system: AH00099/],
    ['grafana/grafana', { security: READ_ONLY }, /^Error 1 [^]*'\/var\/lib\/grafana' is not writable/],
    ['haproxy:3.0', {}, /^Error 1 [^]*Cannot open configuration file.* \/usr\/local\/etc\/haproxy\/haproxy.cfg/],
    ['postgres:16', { env: POSTGRES, security: READ_ONLY }, /^Error 1 [^]*lock file .*: Read-only file system/],
    ['postgres:16', { env: POSTGRES, security: { runAsUser: 1000 } }, /^Error 1 [^]*change permissions .*: Operation not permitted/],
    ['mysql:8', { env: MYSQL, security: READ_ONLY }, /^Error 1 [^]*'\/tmp\/.*errno 30/],
    ['jenkins/jenkins', { volumes: { '/var/jenkins_home': 0o755 } }, /^Error 1 [^]*Wrong volume permissions/],
    ['bitnami/redis', {}, /^Error 1 [^]*REDIS_PASSWORD environment variable is empty/],
    ['dpage/pgadmin4', { env: { PGADMIN_DEFAULT_EMAIL: 'a@example.com' } }, /^Error 1 [^]*You need to specify PGADMIN_/],
    ['busybox', { limitMiB: 2 }, /^StartError 128 .*container init was OOM-killed \(memory limit too low\?\)/],
    ['nginx', { limitMiB: 4 }, /^OOMKilled 137/],
    ['mysql:8', { env: MYSQL, limitMiB: 128 }, /^OOMKilled 137/],
    ['jenkins/jenkins', { limitMiB: 16 }, /^OOMKilled 137/],
    ['acme/tool', { command: ['cp', '/data/a', '/tmp'], volumes: { '/data': 0o777 } }, /^Error 1 .*cannot stat/],
  ])('%s exits with %j', async (image, manifest, outcome) => {
    expect(await outcomeOf(image, manifest)).toMatch(outcome);
  });

  it.each<[string, Manifest]>([
    ['mysql:8', { command: ['sleep', '60'], limitMiB: 8, security: READ_ONLY }],
    ['mysql:8', { env: MYSQL, args: ['--performance-schema=OFF'], limitMiB: 128 }],
    ['mysql:8', { env: MYSQL, security: { ...READ_ONLY, runAsUser: 999 }, volumes: { '/tmp': 0o777, '/run/mysqld': 0o777 } }],
    ['postgres:16-alpine', { env: POSTGRES, security: { ...READ_ONLY, runAsUser: 70 }, volumes: { '/var/run/postgresql': 0o777 } }],
    ['postgres:16', { env: { ...POSTGRES, PGDATA: '/pg/data' }, security: { runAsUser: 1000 }, volumes: { '/pg': 0o777 } }],
    ['postgres:16', { env: POSTGRES, command: ['bash', '-c', 'exec docker-entrypoint.sh postgres'] }],
    ['jenkins/jenkins', { args: ['--prefix=/ci'], security: READ_ONLY }],
    ['tomcat', { command: ['sh', '/usr/local/bin/catalina.sh', 'run'] }],
    ['grafana/grafana', { command: ['sh', '/run.sh'] }],
    ['mysql:8', { env: MYSQL, command: ['bash', '-ec', 'source /usr/local/bin/docker-entrypoint.sh; mysql_check_config; sleep 60'] }],
    ['httpd', { command: ['httpd', '-DFOREGROUND'] }],
    ['python:3.12', { command: ['sh', '-c', 'pip3.12 install flask && flask run'] }],
    ['python:3.12', { command: ['python', '/src/app.py'], volumes: { '/src': 0o777 } }],
    ['golang', { command: ['/src/server'], volumes: { '/src': 0o777 } }],
    ['node:22', { args: ['sleep', '60'] }],
    ['bitnami/redis', { command: ['bash', '-c', '/opt/bitnami/scripts/start-scripts/start.sh'], env: { ALLOW_EMPTY_PASSWORD: 'yes' } }],
    ['quay.io/argoproj/argocd', { args: ['/usr/local/bin/argocd-server'], security: READ_ONLY }],
  ])('%s runs with %j', async (image, manifest) => {
    expect(await outcomeOf(image, manifest)).toBe('running');
  });

  it.each<[string, string[], RegExp]>([
    ['stefanprodan/podinfo', ['podcli', 'check', 'http', 'localhost:9898/healthz'], /\[0\]$/],
    ['stefanprodan/podinfo', ['podcli', 'check', 'http', 'localhost:1234/healthz'], /connection refused\n\[1\]$/],
    ['tomcat', ['/healthcheck.sh'], /no such file or directory/],
    ['tomcat', ['sh', '/healthcheck.sh'], /not found\n\[127\]$/],
    ['prom/alertmanager', ['curl', 'localhost:9093'], /"curl": executable file not found/],
    ['acme/web', ['/healthcheck.sh'], /\[0\]$/],
  ])('%s responds to the probe %j', async (image, probe, result) => {
    expect(await (await start(image, { probe })).exec(probe)).toMatch(result);
  });

  it.each([
    ['quay.io/argoproj/argocd', ['/bin/cp', '-n', '/usr/local/bin/argocd', '/shared/tool']],
    ['acme/plugin', ['install', '-m', '0755', '/plugins/tool', '/shared/']],
  ])('%s copies its program for another image to run', async (image, command) => {
    const filled = `/pod-${count}-0`;
    expect(await outcomeOf(image, { command, volumes: { '/shared': 0o777 } })).toMatch(/^Completed 0/);
    const other = await start('ghcr.io/dexidp/dex', { command: ['/shared/tool', 'rundex'], port: 5556, shared: filled });
    expect(await other.outcome()).toBe('running');
  });

  it('WordPress responds with 500 unless it can log in to its database', async () => {
    const database = await start('mysql:8', { env: { ...MYSQL, MYSQL_DATABASE: 'wordpress', MYSQL_USER: 'wp', MYSQL_PASSWORD: 'a' } });
    const host = `${await database.ip()}:3306`;
    const statuses = async (image: string, env: Record<string, string>): Promise<string> => {
      const pod = await start(image, { env: { WORDPRESS_DB_HOST: host, ...env } });
      const text = await pod.beside('for path in / / /readme.html; do wget -S -O /dev/null 127.0.0.1$path 2>&1 | grep -m1 HTTP/; done');
      return text.match(/\b[25]00\b/g)!.join(' ');
    };
    const right = { WORDPRESS_DB_USER: 'wp', WORDPRESS_DB_PASSWORD: 'a' };
    expect(await statuses('wordpress', right)).toBe('200 200 200');
    expect(await statuses('wordpress:4.8-apache', { WORDPRESS_DB_PASSWORD: 'pw' })).toBe('200 200 200');
    expect(await statuses('wordpress', { ...right, WORDPRESS_DB_PASSWORD: 'b' })).toBe('500 500 200');
    expect(await statuses('wordpress', { ...right, WORDPRESS_DB_NAME: 'other' })).toBe('500 500 200');
    await database.remove();
    expect(await statuses('wordpress', right)).toBe('500 500 200');
  });

  it.each<[string, Manifest, RegExp]>([
    ['mysql:8.4', { env: MYSQL, args: ['--default_authentication_plugin=a'] }, /^Error 1 .*unknown variable/s],
    ['mysql:8.0', { env: MYSQL, args: ['--default_authentication_plugin=a'] }, /^running/],
    ['mongo:4.2', { args: ['--smallfiles'] }, /^Error 2 .*unrecognised option/s],
    ['mongo:4.0', { args: ['--smallfiles'] }, /^running/],
    ['mongo:7', { args: ['--auth', '--replSet', 'a'] }, /^Error 2 .*keyFile is required/s],
    ['mongo:7', { args: ['--replSet', 'a'] }, /^running/],
    ['postgres:16', { env: POSTGRES, command: ['postgres'] }, /^Error 1 .*"root" execution/s],
    ['postgres:16', { env: POSTGRES, args: ['postgres'] }, /^running/],
    ['postgres:18', OLD_DATA_PATH, /^Error 1 .*unused mount/s],
    ['postgres:alpine3.19', OLD_DATA_PATH, /^running/],
    [`postgres:16@sha256:${'b'.repeat(64)}`, OLD_DATA_PATH, /^running/],
    ['mysql:8-debian', { env: MYSQL, args: ['--default_authentication_plugin=a'] }, /^running/],
    ['mongo:7', { security: { dropCapabilities: ['ALL'] } }, /^Error 1 .*failed switching/s],
    ['mongo:7', { security: { dropCapabilities: ['ALL'], runAsUser: 999 } }, /^running/],
    ['mongo:7', { security: { dropCapabilities: ['all'], addCapabilities: ['CHOWN', 'SETGID', 'SETUID'] } }, /^running/],
    [
      'mongo:7',
      { args: ['sh', '-c', 'mongod --replSet a'], env: { MONGO_INITDB_ROOT_USERNAME: 'u', MONGO_INITDB_ROOT_PASSWORD: 'pw' } },
      /^running/,
    ],
    ['nginx', { files: { '/etc/nginx/conf.d': '' } }, /error mounting.*not a directory/],
    ['nginx', { files: { '/usr/share/nginx/html/index.html': 'Hello' } }, /^running/],
    ['nginx', { env: { A: 'a\0' } }, /contains nul byte/],
    ['elasticsearch:7.17.0', {}, /^Error 78 /],
    ['elasticsearch:7.17.0', { env: { 'discovery.type': 'single-node' } }, /^running/],
    ['acme/app', { command: ['npm start'] }, /executable file not found/],
  ])('%s checks the settings %j', async (image, manifest, outcome) => expect(await outcomeOf(image, manifest)).toMatch(outcome));

  it.each(['--bind_ip_all', '--replSet a --bind_ip 0.0.0.0', '--bind_ip=localhost,db-0'])('mongod %s is reachable', async (flags) => {
    const pod = await start('mongo:7', { command: ['mongod', ...flags.split(' ')] });
    expect(await pod.beside(`nc -z ${await pod.ip()} 27017`)).toBe('[0]');
  });

  it('mongo-express exits if MongoDB refuses its password', async () => {
    const database = await start('mongo', { env: { MONGO_INITDB_ROOT_USERNAME: 'u', MONGO_INITDB_ROOT_PASSWORD: 'pw' } });
    const host = `${await database.ip()}:27017`;
    const env = { ME_CONFIG_MONGODB_URL: `mongodb://${host}`, ME_CONFIG_MONGODB_SERVER: host, ME_CONFIG_MONGODB_ADMINUSERNAME: 'u' };
    const inUrl = (password: string) => ({ env: { ME_CONFIG_MONGODB_URL: `mongodb://u:${password}@${host}/` }, port: 1234, limitMiB: 24 });
    expect(await openPorts('mongo-express', inUrl('p%77'), [8081, 1234])).toEqual([8081]);
    expect(await outcomeOf('mongo-express', inUrl('wrong'))).toContain('Authentication failed');
    const withPassword = (password: string) => outcomeOf('mongo-express', { env: { ...env, ME_CONFIG_MONGODB_ADMINPASSWORD: password } });
    expect(await withPassword('pw')).toBe('running');
    expect(await withPassword('wrong')).toMatch(/^Error 1 [^]*Could not connect to database: .*Authentication failed/);
  });
});

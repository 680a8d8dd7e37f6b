/**
 * Stubs for interpreters and compilers. They print their version, but can't run code. `python -m http.server` works, because many exercises
 * use it.
 */
import type { Image } from '#containerd/oci';
import type { Process, Program } from '#host';
import { resolvePath } from '#shell';
import { decodePercent } from '#stdlib';
import { commandOf } from '../base/entrypoint.ts';
import { json, serveUntilTerminated, targetOf, text } from '../base/http-server.ts';
import type { ImageFacts } from '../facts/index.ts';
import { checkedServer } from '../facts/startup.ts';
import { mayAddFiles, mayExist } from './binaries.ts';
import { MAIN_VARIABLE, readHints, scriptsOf } from './hints.ts';

interface Interpreter {
  readonly commands: readonly string[];
  readonly versionFlags: readonly string[];
  readonly formatVersion: (version: string) => string;
}

const of = (commands: string, versionFlags: string, formatVersion: (version: string) => string): Interpreter => ({
  commands: commands.split(' '),
  versionFlags: versionFlags.split(' '),
  formatVersion,
});

const INTERPRETERS: Readonly<Record<string, Interpreter>> = Object.freeze({
  'library/python': of('python python3', '--version -V', (version) => `Python ${version}`),
  'library/node': of('node', '--version -v', (version) => `v${version}`),
  'library/ruby': of('ruby', '--version -v', (version) => `ruby ${version}`),
  'library/php': of('php', '--version -v', (version) => `PHP ${version} (cli)`),
  'library/golang': of('go', 'version', (version) => `go version go${version} linux/amd64`),
  'library/openjdk': of('java', '--version -version', (version) => `openjdk ${version}`),
  'library/eclipse-temurin': of('java', '--version -version', (version) => `openjdk ${version}`),
});

/** A file that a command line needs, with the message and the exit code if it's missing. */
type Script = readonly [file: string, error: string, exitCode: number];

/** Flags without a value that may come before a script. After any other flag, the lab can't tell which word is the script. */
const PLAIN_FLAG = /^(-[uBOEsw]+|--[\w-]+=.*)$/;

function scriptOf({ name, argv, cwd }: Process): Script | undefined {
  if (name === 'java') {
    const jar = argv.includes('-jar') ? argv[argv.indexOf('-jar') + 1] : undefined;
    return jar?.endsWith('ar') ? [jar, `Error: Unable to access jarfile ${jar}`, 1] : undefined;
  }
  const [first, second] = argv.filter((word) => !PLAIN_FLAG.test(word));
  if (first === undefined || first.startsWith('-')) return undefined;
  if (name === 'go')
    return first === 'run' && second?.endsWith('.go') ? [second, `stat ${second}: no such file or directory`, 1] : undefined;
  if (name === 'npm') {
    const path = resolvePath(cwd, 'package.json');
    const error = `npm error enoent Could not read package.json: Error: ENOENT: no such file or directory, open '${path}'`;
    return /^(start|run|test)$/.test(first) && !argv.some((word) => word.startsWith('--prefix')) ? [path, error, 254] : undefined;
  }
  if (name === 'node') return [first, `Error: Cannot find module '${resolvePath(cwd, first)}'`, 1];
  if (name === 'ruby') return [first, `ruby: No such file or directory -- ${first} (LoadError)`, 1];
  if (name === 'php') return [first, `Could not open input file: ${first}`, 1];
  return [first, `${name}: can't open file '${resolvePath(cwd, first)}': [Errno 2] No such file or directory`, 2];
}

/** Returns the script that a command line runs if it's certain to be missing, because interpreter images contain no application. */
function missingScript(process: Process, facts: ImageFacts): Script | undefined {
  const { files, cwd, name, pid } = process;
  const script = scriptOf(process);
  if (!script) return undefined;
  const path = resolvePath(cwd, script[0]);
  const hints = readHints(files);
  if (files.stat(path) || (name === 'node' && files.stat(`${path}.js`)) || mayExist(facts, hints, path)) return undefined;
  return pid !== 1 && mayAddFiles(facts, hints, cwd, scriptsOf(files, hints).replace(/\bnpm (start|run|test)/g, '')) ? undefined : script;
}

/** Returns whether the container's own command opens the interpreter's prompt. */
export const isPrompt = ({ argv, env, files, name, pid }: Process, { isInteractive, cmd = [] }: ImageFacts): boolean =>
  isInteractive === true &&
  MAIN_VARIABLE in env &&
  (pid === 1 || readHints(files).command === '') &&
  cmd[0]?.startsWith(name) === true &&
  /^(-a|-i)?$/.test(argv.join(' '));

/** Runs a shell instead of an interpreter's interactive prompt. Like that prompt, it exits when its input ends. */
export async function prompt(process: Process, programs: Image['programs']): Promise<number> {
  if (process.terminal) await process.stderr.write(`SIMULATED: the lab has no ${process.name}, so this is a shell.\n`);
  return process.exec(commandOf(programs, 'bash') ?? commandOf(programs, 'sh')!, { name: 'sh', argv: [] });
}

/** `python -m http.server [PORT]`: lists directories, serves files, logs each request on standard error. */
const fileServer: Program = async (process) => {
  const { argv, clock, cwd, files, stderr, stdout } = process;
  const port = Number(argv.find((word) => /^\d+$/.test(word)) ?? 8000);
  await stdout.write(`Serving HTTP on 0.0.0.0 port ${port} (http://0.0.0.0:${port}/) ...\n`);
  return serveUntilTerminated(process, port, async (request) => {
    const path = decodePercent(targetOf(request.path).path);
    const full = `${cwd === '/' ? '' : cwd}${path}`.replace(/(.)\/$/, '$1') || '/';
    const stat = path.split('/').includes('..') ? undefined : files.stat(full);
    const time = new Date(clock.wallMs()).toUTCString().replace(/^\w+, (\d+) (\w+) (\d+) ([\d:]+) GMT$/, '$1/$2/$3 $4');
    await stderr.write(`${request.peer.address} - - [${time}] "${request.method} ${request.path} HTTP/1.1" ${stat ? 200 : 404} -\n`);
    if (!stat) return text('File not found\n', 404);
    if (stat.kind !== 'directory') return text(files.readText(full));
    const items = files.list(full).map((name) => `<li><a href="${name}">${name}</a></li>\n`);
    const title = `Directory listing for ${path}`;
    return {
      ...json(''),
      headers: [['content-type', 'text/html; charset=utf-8']],
      body: `<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<title>${title}</title>\n</head>\n<body>\n<h1>${title}</h1>\n<hr>\n<ul>\n${items.join('')}</ul>\n<hr>\n</body>\n</html>\n`,
    };
  });
};

/** Returns a Docker Hub image's interpreters by path, if it has any. `application` runs in place of the code that the manifest starts. */
export function interpretersOf(
  path: string,
  version: string,
  facts: ImageFacts | undefined,
  application: Program,
  programs: () => Image['programs'],
): Record<string, Program> {
  const known = Object.hasOwn(INTERPRETERS, path) ? INTERPRETERS[path]! : undefined;
  if (!known || !facts) return {};
  const withScript =
    (run: Program): Program =>
    (process) => {
      const [, error, exitCode] = missingScript(process, facts) ?? [];
      return exitCode ? process.stderr.write(`${error}\n`).then(() => exitCode) : run(process);
    };
  const program: Program = async (process) => {
    const { argv, name, stderr, stdout } = process;
    if (known.versionFlags.includes(argv[0] ?? '')) return stdout.write(`${known.formatVersion(version)}\n`).then(() => 0);
    if (argv[0] === '-m' && argv[1] === 'http.server') return checkedServer(facts, fileServer)(process);
    if (isPrompt(process, facts)) return prompt(process, programs());
    const { ports, checks } = readHints(process.files);
    // Inline code (-c, -e or -r) is usually run for its output or exit code, so treat it as a server only if there are ports.
    const isApplication = ports.length > 0 || (argv.length > 0 && !/^-[cer]$/.test(argv[0]!));
    if (MAIN_VARIABLE in process.env ? isApplication : checks.includes([name, ...argv].join(' '))) return application(process);
    return stderr.write(`SIMULATED: the lab has no ${name}: it tells its version and runs no code.\n`).then(() => 1);
  };
  const own = known.commands.map((command) => [`/usr/local/bin/${command}`, withScript(program)] as const);
  return { ...Object.fromEntries(own), ...(known.commands.includes('node') && { '/usr/local/bin/npm': withScript(application) }) };
}

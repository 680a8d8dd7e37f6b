/** systemctl: status, start, stop, restart, cat, edit, show and the other verbs for the units this machine runs. */
import type { Process, Program } from '#host';
import { genericPrograms, shell, UsageError, type GivenOptions, waitingEdit } from '#shell';
import type { NodeServices, UnitStatus } from '#systemd';
import { requestShutdown } from '../power.ts';
import { HELP, listed, readSystemctlOptions } from './options.ts';
import { listUnits } from './unit-lists.ts';
import { propertiesOf, statusText } from './unit-text.ts';

/** Exit codes of systemctl: not active, no such unit. */
const NOT_ACTIVE = 3;
const NO_SUCH_UNIT = 4;
const NOT_LOADED = 5;
const NOT_APPLICABLE = 3;
const LINES = 10;
/** Real units without ExecReload=. The lab reloads the others by restarting them. */
const NOT_RELOADABLE: readonly string[] = ['kubelet', 'containerd'];

type Verb = (process: Process, services: NodeServices, unit: UnitStatus, options: GivenOptions) => Promise<number>;

/** Opens an editor on a file, made with `template` where there is none; tells whether it ended well. */
async function edited(
  { files, env, spawn, terminal, stdin, stdout, stderr, cwd }: Process,
  path: string,
  template: string,
): Promise<boolean> {
  if (!files.stat(path)) {
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { recursive: true });
    files.write(path, template, { mode: 0o644 });
  }
  const child = spawn(shell({ programs: genericPrograms().set('edit', waitingEdit) }), {
    name: 'sh',
    argv: ['-c', `${env['SYSTEMD_EDITOR'] ?? env['EDITOR'] ?? 'vi'} ${path}`],
    env,
    cwd,
    stdin,
    stdout,
    stderr,
    ...(terminal ? { terminal } : {}),
  });
  const { code } = await child.exit;
  return code === 0;
}

const verbs: Readonly<Record<string, Verb>> = Object.freeze({
  async status(process, { journal }, unit, options) {
    const count = Number(options.value('n') ?? LINES);
    const lines = count > 0 ? journal.entries(unit.name).slice(-count) : [];
    await process.stdout.write(statusText(unit, process.clock.wallMs(), process.hostname, lines));
    return unit.state === 'active' ? 0 : NOT_ACTIVE;
  },
  async start(_, { services }, unit) {
    if (unit.state !== 'active') services.start(unit.name);
    return Promise.resolve(0);
  },
  async stop(_, { services }, unit) {
    await services.stop(unit.name);
    return 0;
  },
  async restart(_, { services }, unit) {
    await services.restart(unit.name);
    return 0;
  },
  async 'try-restart'(_, { services }, unit) {
    if (unit.state === 'active' || unit.state === 'activating') await services.restart(unit.name);
    return 0;
  },
  async reload({ stderr }, { services }, { name }) {
    if (NOT_RELOADABLE.includes(name)) {
      await stderr.write(`Failed to reload ${name}.service: Job type reload is not applicable for unit ${name}.service.\n`);
      return NOT_APPLICABLE;
    }
    await services.restart(name);
    return 0;
  },
  async cat({ files, stdout }, { services }, unit) {
    await stdout.write(
      services
        .filesOf(unit.name)
        .map((path) => `# ${path}\n${files.readText(path)}`)
        .join('\n'),
    );
    return 0;
  },
  async show(process, _, unit, options) {
    const wanted = [...listed(options, 'p'), ...listed(options, 'P')];
    const isBare = options.has('value') || options.has('P');
    const rows = [...propertiesOf(unit)].filter(([name]) => wanted.length === 0 || wanted.includes(name));
    await process.stdout.write(rows.map(([name, value]) => (isBare ? `${value}\n` : `${name}=${value}\n`)).join(''));
    return 0;
  },
  async edit(process, { services }, unit, options) {
    const isFull = options.has('l');
    const local = `/etc/systemd/system/${unit.name}.service`;
    const path = isFull ? local : `${local}.d/override.conf`;
    const template = isFull ? process.files.readText(unit.fragmentPath) : '[Service]\n';
    if (!(await edited(process, path, template))) return 1;
    services.reload();
    await process.stderr.write(`Successfully installed edited file '${path}'.\n`);
    return 0;
  },
  async 'is-active'(process, _, unit, options) {
    if (!options.has('q')) await process.stdout.write(`${unit.state}\n`);
    return unit.state === 'active' ? 0 : NOT_ACTIVE;
  },
  async 'is-failed'(process, _, unit, options) {
    if (!options.has('q')) await process.stdout.write(`${unit.state}\n`);
    return unit.state === 'failed' ? 0 : 1;
  },
  async 'is-enabled'(process, _, unit, options) {
    if (!options.has('q')) await process.stdout.write(`${unit.isEnabled ? 'enabled' : 'disabled'}\n`);
    return unit.isEnabled ? 0 : 1;
  },
  async enable(process, { services }, unit, options) {
    if (!unit.isEnabled)
      await process.stderr.write(
        `Created symlink /etc/systemd/system/multi-user.target.wants/${unit.name}.service → /usr/lib/systemd/system/${unit.name}.service.\n`,
      );
    await services.setEnabled(unit.name, true);
    if (options.has('now') && unit.state !== 'active') services.start(unit.name);
    return 0;
  },
  async disable(process, { services }, unit, options) {
    if (unit.isEnabled) await process.stderr.write(`Removed "/etc/systemd/system/multi-user.target.wants/${unit.name}.service".\n`);
    await services.setEnabled(unit.name, false);
    if (options.has('now')) await services.stop(unit.name);
    return 0;
  },
} satisfies Record<string, Verb>);

/** Other names of verbs. */
const ALIASES: Readonly<Record<string, string>> = { 'reload-or-restart': 'restart' };
/** Verbs that only look: they say so where systemd has older files than the disk. */
const QUIET: readonly string[] = ['status', 'cat', 'show', 'is-active', 'is-enabled', 'is-failed', 'edit'];

/** Verbs that need no unit; undefined for the others. */
async function general(process: Process, { services, shutdown }: NodeServices, options: GivenOptions): Promise<number | undefined> {
  const [verb = 'list-units', ...names] = options.operands;
  if (options.has('h')) return process.stdout.write(HELP).then(() => 0);
  if (options.has('version')) return process.stdout.write('systemd 252\n').then(() => 0);
  if (verb === 'daemon-reload' || verb === 'daemon-reexec') {
    if (names.length > 0) return process.stderr.write('Too many arguments.\n').then(() => 1);
    if (options.has('dry-run')) return 0;
    services.reload();
    process.kernel?.noteChange();
    return 0;
  }
  if (verb === 'reboot' || verb === 'poweroff' || verb === 'halt') {
    if (names.length > 0) return process.stderr.write('Too many arguments.\n').then(() => 1);
    return options.has('dry-run') ? 0 : requestShutdown(process, shutdown, verb === 'reboot' ? verb : 'poweroff', options);
  }
  const isList = verb === 'list-units' || verb === 'list-unit-files' || (verb === 'status' && names.length === 0);
  return isList ? listUnits(process, services.units(), options) : undefined;
}

async function noSuchUnit({ stdout, stderr }: Process, verb: string, name: string, isQuiet: boolean): Promise<number> {
  const full = name.includes('.') ? name : `${name}.service`;
  if (verb === 'is-active' || verb === 'is-failed') await stdout.write(isQuiet ? '' : 'inactive\n');
  else if (verb === 'status') await stderr.write(`Unit ${full} could not be found.\n`);
  else if (verb === 'cat') await stderr.write(`No files found for ${full}.\n`);
  else await stderr.write(`Failed to ${verb} ${full}: Unit ${full} not found.\n`);
  return verb === 'status' || verb === 'is-active' ? NO_SUCH_UNIT : verb === 'cat' ? 1 : NOT_LOADED;
}

async function run(process: Process, node: NodeServices, options: GivenOptions): Promise<number> {
  const [given = '', ...names] = options.operands;
  const done = await general(process, node, options);
  if (done !== undefined) return done;
  const word = ALIASES[given] ?? given;
  const verb = Object.hasOwn(verbs, word) ? verbs[word] : undefined;
  if (!verb) {
    await process.stderr.write(`Unknown command verb '${given}'.\n`);
    return 1;
  }
  if (names.length === 0) {
    await process.stderr.write('Too few arguments.\n');
    return 1;
  }
  if (names.includes('')) {
    await process.stderr.write('Failed to mangle name: Invalid argument\n');
    return 1;
  }
  let status = 0;
  for (const name of names) {
    const unit = node.services.units().find((candidate) => candidate.name === name.replace(/\.service$/, ''));
    if (!unit) {
      status = await noSuchUnit(process, given, name, options.has('q'));
      continue;
    }
    if (!QUIET.includes(word) && !options.has('dry-run')) process.kernel?.noteChange();
    if (unit.needsReload && !QUIET.includes(word))
      await process.stderr.write(
        `Warning: The unit file, source configuration file or drop-ins of ${unit.name}.service changed on disk. Run 'systemctl daemon-reload' to reload units.\n`,
      );
    if (!options.has('dry-run') || QUIET.includes(word)) status = (await verb(process, node, unit, options)) || status;
  }
  return status;
}

export const systemctl =
  (node: NodeServices): Program =>
  async (process) => {
    try {
      return await run(process, node, readSystemctlOptions(process.argv));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      await process.stderr.write(`systemctl: ${error.message}\n`);
      return 1;
    }
  };

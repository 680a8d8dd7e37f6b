/**
 * The generic server that stands in for a real application. It starts a simulated database if the image has one, opens its ports, calls the
 * services that it's configured with, and logs that it's simulated.
 */
import type { Process, Program } from '#host';
import { untilTerminated } from '../base/http-server.ts';
import type { Software } from '../databases/index.ts';
import type { ImageFacts } from '../facts/index.ts';
import { isConfigured } from '../facts/settings.ts';
import { checkStartup } from '../facts/startup.ts';
import { isListed } from './binaries.ts';
import { demoOf } from './demos.ts';
import { CALLS_PER_REQUEST_MAX, createDependencies, type Dependencies } from './dependencies.ts';
import { configFiles, type Hints } from './hints.ts';
import { prepareMongoExpress } from './mongo-express.ts';
import { namedServices, settingsOfArguments, type NamedService } from './named-services.ts';
import { failuresOf, pageHandler } from './page.ts';
import { knownPortsOf, listenWhereFree, portsOf } from './ports.ts';
import { checkSettings } from './refused-settings.ts';
import { markRequired, waitForRequired } from './required-services.ts';
import { createTraffic, type Traffic } from './traffic.ts';

/** The real image that the generic server replaces. */
export interface ReplacedImage {
  readonly repository: string;
  readonly tag: string;
  /** The software version that the tag resolves to. */
  readonly version: string;
  /** The ports on which such software usually listens. */
  readonly ports: readonly number[];
  readonly software: Software | undefined;
  readonly facts: ImageFacts | undefined;
  /** The program that runs instead of the generic server. */
  readonly server?: Program | undefined;
}

const DEFAULT_PORTS = [80, 8080] as const;
/** The wait before opening default ports, so that the pod's other containers can bind them first. */
const DEFAULT_PORTS_DELAY_MS = 5_000;
const POLL_INTERVAL_MS = 5_000;
const LOAD_GENERATOR =
  /(^|[\s/_-])((load|traffic)[-_]?(gen|test)|rs-load|locust|k6\b|vegeta|jmeter|gatling|siege|artillery|vote-bot|virtual-customer)/;
const USERS_KEY = /^(LOCUST_|NUM_|K6_)?(USERS|CLIENTS|VUS|U)$/;
const USERS = { usual: 10, max: 100, thinkMs: 20_000 } as const;

/** Matches interpreters, which may run any code rather than the image's own server. */
const INTERPRETER = /^(php|python3?|flask|node|npm|npx|yarn|ruby|bundle|java)$/;

/** Returns the image's facts if this process is the image's own server. Their ports and requirements don't apply to other programs. */
function serverFacts({ name }: Process, { facts }: ReplacedImage): ImageFacts | undefined {
  if (!facts?.ports) return facts;
  const isDefault = [...(facts.entrypoint ?? []), ...(facts.cmd ?? [])].includes(name);
  return isListed(facts, name) && (isDefault || !INTERPRETER.test(name)) ? facts : undefined;
}

/** The time between two requests of a load generator. */
function loadPauseMs({ env, argv }: Process): number {
  const given = [...settingsOfArguments(argv), ...Object.entries(env)].find(([key, value]) => USERS_KEY.test(key) && /^\d+$/.test(value));
  return Math.round(USERS.thinkMs / Math.min(USERS.max, Number(given?.[1] ?? USERS.usual)));
}

/** Sends one request of a simulated load generator, and records its result. The generator doesn't wait for it before sending the next. */
async function sendRequest({ clock }: Process, dependencies: Dependencies, traffic: Traffic): Promise<void> {
  const startMs = clock.monotonicMs();
  const calls = await dependencies.callAll({ traceparent: undefined, via: [], budget: CALLS_PER_REQUEST_MAX });
  await traffic.served(undefined, failuresOf(calls), clock.monotonicMs() - startMs);
}

/** Returns the services that the container's settings name. */
async function servicesOf(process: Process, repository: string, facts: ImageFacts | undefined, hints: Hints): Promise<NamedService[]> {
  const env = facts && repository.endsWith('/mongo-express') ? await prepareMongoExpress(process) : process.env;
  const own = [process.hostname, ...process.network.addresses];
  const files = configFiles(process.files, hints);
  return markRequired(
    { ...process, env },
    facts,
    namedServices({ env, argv: process.argv, files, builtIn: demoOf(repository).services, own }),
  );
}

/** Serves until SIGTERM or SIGINT. In an init container or a Job, it calls its services once and exits with 0. */
export async function serve(process: Process, original: ReplacedImage, hints: Hints): Promise<number> {
  const { repository, tag, ports: usual, software } = original;
  const facts = serverFacts(process, original);
  const { clock, network, stdout } = process;
  const image = `${repository}:${tag}`;
  const print = (sentence: string): Promise<void> => stdout.write(`SIMULATED: ${sentence}.\n`);
  const log = (line: string): Promise<void> => stdout.write(`${new Date(clock.wallMs()).toISOString()} ${line}\n`);
  const demo = demoOf(repository);
  const services = await servicesOf(process, repository, facts, hints);
  const dependencies = createDependencies(process, image, services, log);
  await print(
    `the lab has no program for the image ${image}. ${software ? `A small ${software.name}` : 'This generic server'} stands in for it`,
  );
  if (hints.isOneShot) {
    await dependencies.poll();
    await print(`${process.name} counts as done; none of its work was carried out`);
    return 0;
  }
  // Skip the required variables for a database, which checks them itself, and only when its data directory is new.
  const failure =
    facts &&
    ((await checkSettings(process, original, hints)) ?? (await checkStartup(process, software ? { ...facts, requires: [] } : facts)));
  if (failure !== undefined) return failure;
  const lost = facts?.services && !facts.services.pages ? await waitForRequired(process, services, dependencies) : undefined;
  if (lost) return process.stderr.write(`${facts?.services?.error}: ${lost.service}: ${lost.answer}\n`).then(() => 1);
  const terminated = untilTerminated(process);
  // Start the background calls before `software.start`, because for Redis it doesn't return until Redis exits.
  if (services.length) clock.every(POLL_INTERVAL_MS, () => void dependencies.poll());
  const exitCode = await software?.start(process);
  if (exitCode !== undefined) return exitCode;
  const traffic = createTraffic(process, hints.memoryLimitBytes, log);
  const handler = pageHandler(process, image, hints, dependencies, traffic, { services, facts });
  const listen = async (wanted: readonly number[], acceptsOtherPorts = false): Promise<void> => {
    const bound = await listenWhereFree(process, wanted, hints, handler, acceptsOtherPorts);
    if (bound.length) await print(`it accepts connections and answers HTTP on ${bound.map((port) => `port ${port}`).join(' and ')}`);
  };
  const isFree = (port: number): boolean =>
    !hints.neighbourPorts.includes(port) && !network.sockets().some(({ state, local }) => state === 'LISTEN' && local.port === port);
  const isKnown = facts?.ports !== undefined && !isConfigured(process, facts);
  const ports = isKnown
    ? knownPortsOf(process, hints, facts)
    : portsOf(process, hints, software && !facts ? [] : [...usual, ...demo.ports]);
  if (software) await listen(ports.filter((port) => isFree(port) && !software.ports.includes(port)));
  else if (isKnown || ports.length) await listen(ports);
  // With no known port, guess the common ones. If the pod has other containers, wait for them to start and take only the free ports.
  // Don't accept connections on all ports then, or a closed port of another container would look open.
  else if (hints.isAlone) await listen(DEFAULT_PORTS, hints.isInCourse);
  else clock.after(DEFAULT_PORTS_DELAY_MS, () => void listen(DEFAULT_PORTS.filter(isFree)));
  if (services.length) {
    void dependencies.poll();
    const pauseMs = LOAD_GENERATOR.test(`${repository} ${hints.name} ${process.name}`) ? loadPauseMs(process) : Infinity;
    if (pauseMs < Infinity) {
      await print(
        `it generates load: a request every ${pauseMs} ms. USERS sets the rate (${USERS.usual} unless given, at most ${USERS.max})`,
      );
      clock.every(pauseMs, () => void sendRequest(process, dependencies, traffic));
    }
  }
  await terminated;
  return 0;
}

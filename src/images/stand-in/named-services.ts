/** Finds service addresses in a container's environment, arguments and configuration files. */
import { isInternetHost } from '#shell';
import type { Login } from '../databases/index.ts';
import type { BuiltInService } from './demos.ts';

export interface NamedService {
  readonly host: string;
  readonly port: number;
  /** The URL's scheme, or empty if there's none. */
  readonly scheme: string;
  readonly path: string;
  /** Whether the text may not be an address at all, in which case it's ignored until it resolves. */
  readonly isGuess: boolean;
  /** Whether the application fails without this service. */
  readonly isRequired?: boolean;
  readonly login?: Login;
}

/** The sources to search for addresses. */
export interface Settings {
  readonly env: Readonly<Record<string, string>>;
  readonly argv: readonly string[];
  readonly files: readonly (readonly [name: string, text: string])[];
  readonly builtIn: readonly BuiltInService[];
  /** The pod's own name and addresses. */
  readonly own: readonly string[];
}

type Setting = readonly [key: string, value: string];

const SERVICES_MAX = 16;
const WORD_LENGTH_MAX = 512;

/** Default ports, by a pattern for the scheme, host or key. */
const USUAL_PORTS: readonly (readonly [RegExp, number])[] = [
  [/^https$|^wss$/, 443],
  [/^http$|^ws$/, 80],
  [/redis|valkey/i, 6379],
  [/mysql|maria|wordpress_d|^pma_/i, 3306],
  [/postgres|^pg/i, 5432],
  [/mongo/i, 27017],
  [/rabbit|amqp/i, 5672],
  [/zookeeper/i, 2181],
  [/kafka/i, 9092],
  [/memcache/i, 11211],
  [/cassandra/i, 9042],
  [/elastic|opensearch/i, 9200],
  [/nats/i, 4222],
];

const HOST_KEY = /(HOST(?:_?NAME)?|ADDR(?:ESS)?|SERVER|ENDPOINT|UR[LI]|BROKER|SEED|SERVICE|UPSTREAM|BACKEND|TARGET|^H)S?$/;
/** Matches the setting names that hold the program's own address or no address at all, and so aren't dependencies. */
const OTHER_KEY =
  /^HOSTNAME$|ADVERTISE|LISTEN|BIND|NO_PROXY|ORIGIN|ALLOWED|PUBLIC|VIRTUAL_HOST|(IMAGE|PASSWORD|PASS|SECRET|TOKEN|KEY|AUTH)$/;
/** Matches the settings for optional services, such as tracing, which manifests name even if they aren't installed. */
const OPTIONAL_KEY = /ZIPKIN|JAEGER|OTEL|OTLP|TRACING|COLLECTOR|STATSD|ASSISTANT/;
const NO_SERVICE = /^(localhost|true|false|none|null|yes|no|on|off|kubernetes(\.default.*)?|(0|127|169\.254)\..*|.*\.internal)$/;
const ADDRESS = /^(?:(?:\w+:)?([a-z][\w+]*):\/{2,3})?(?:.*@)?([a-z][a-z\d.-]*|\d+(?:\.\d+){3})(?::(\d{2,5}))?([/?].*)?$/;

const isServiceLink = ([key, value]: Setting): boolean => /_PORT(_\d+_[A-Z]+)?$/.test(key) && /^(tcp|udp|sctp):\/\/\d/.test(value);
const keyOf = (text: string): string => text.replace(/^-+/, '').replace(/\W/g, '_').toUpperCase();

/** Converts command-line flags, both `--key=value` and `--key value`, to key and value pairs. */
export const settingsOfArguments = (argv: readonly string[]): Setting[] =>
  argv.map((word, at) => {
    const [, key, value = word] = /^([\w.-]+)=(.*)$/.exec(word) ?? [];
    return [keyOf(key ?? /^-[\w.-]+$/.exec(argv[at - 1] ?? '')?.[0] ?? ''), value];
  });

/** Parses lines of YAML, JSON, properties and similar formats. For a file with a single word, the file's name is the key. */
function settingsOfFile(name: string, text: string): Setting[] {
  if (/^[^\s={]+$/.test(text.trim())) return [[keyOf(name), text.trim()]];
  const lines = text.split(/\n|[,{] ?(?=")/).map((line) => line.trim().replace(/["']/g, ' '));
  return lines
    .filter((line) => !/^(#|\/\/|;)/.test(line))
    .map((line) => {
      const [, key = '', value = line] = /^(?:- )? ?(\w[\w.-]*)(?: *=| :|: )(.*)$/.exec(line) ?? [];
      return [keyOf(key), value.replace(/[,}]/g, ' ').trim()];
    });
}

function servicesIn(settings: readonly Setting[], { env, builtIn }: Settings, isFile: boolean): NamedService[] {
  return settings.flatMap(([key, value], at) => {
    if (OTHER_KEY.test(key) || isServiceLink([key, value])) return [];
    const namesHost = HOST_KEY.test(key);
    const portBeside = (): string | undefined => {
      const near = isFile ? [...settings.slice(at, at + 4), ...settings.slice(Math.max(0, at - 2), at)] : settings;
      const wanted = key.replace(HOST_KEY, 'PORT');
      return near.find(([other]) => other === wanted || other === `${wanted}_NUMBER`)?.[1];
    };
    // Find the host in a connection string, such as `host=db port=5432` or `Server=db;Port=5432`.
    const inner = /\b(?:host|server)=([\w.-]+)/i.exec(value)?.[1];
    return value.split(/[\s,;="'()[\]<>]+/).flatMap((word) => {
      const [, scheme = '', host, given, path = ''] = ADDRESS.exec(word.slice(0, WORD_LENGTH_MAX)) ?? [];
      if (!host || /^(file|unix|udp|sqlite\d?|s3|gs)$/.test(scheme)) return [];
      const isBare = !scheme && !given;
      if (isBare && (/^\d/.test(host) || word !== host || !(host === inner || (namesHost && !/[=:]/.test(value))))) return [];
      const usual = (text: string): number | undefined => USUAL_PORTS.find(([names]) => names.test(text))?.[1];
      const port = [
        given,
        host === inner ? /\bport=(\d+)/i.exec(value)?.[1] : undefined,
        namesHost && (isBare || key.includes('_')) ? portBeside() : undefined,
        usual(scheme),
        builtIn.find(({ variable }) => key && variable === key)?.port,
        env[`${keyOf(host.split('.')[0]!)}_SERVICE_PORT`],
        usual(host),
        usual(key),
      ]
        .map(Number)
        .find((number) => number > 0 && number < 65_536);
      const isSure = isBare ? host === inner || /.(HOST|HOSTNAME|ADDR)$/.test(key) : namesHost || scheme !== '';
      const isGuess = isFile || !isSure || OPTIONAL_KEY.test(key) || isInternetHost(host);
      return { host, port: port ?? 0, scheme, path: (scheme.startsWith('http') && path.split('?')[0]) || '/', isGuess };
    });
  });
}

/** Whether a host may be in the cluster. That includes names such as `api.dev`, which look public but may be SERVICE.NAMESPACE. */
const isInCluster = (host: string): boolean => !isInternetHost(host) || /^[^.]+\.(?!(com|org|net|io|edu|gov)$)[^.]+$/.test(host);

/** Returns the services without duplicates, with guesses last. Port 0 means unknown. */
export function namedServices(settings: Settings): NamedService[] {
  const { env, argv, files, builtIn, own } = settings;
  const all = [
    ...servicesIn(
      Object.entries(env).map(([key, value]) => [keyOf(key), value]),
      settings,
      false,
    ),
    ...servicesIn(settingsOfArguments(argv), settings, false),
    ...builtIn.filter(({ variable }) => !env[variable]).map(({ host, port, isGuess }) => ({ host, port, isGuess, scheme: '', path: '/' })),
    ...files.flatMap(([name, text]) => servicesIn(settingsOfFile(name, text), settings, true)),
  ].filter(({ host }) => isInCluster(host) && !NO_SERVICE.test(host) && !own.some((name) => `${host}.`.startsWith(`${name}.`)));
  return all
    .sort((a, b) => Number(a.isGuess) - Number(b.isGuess))
    .filter(({ host, port }, at) => all.findIndex((other) => other.host === host && (other.port === port || port === 0)) === at)
    .slice(0, SERVICES_MAX);
}

/** Loads prometheus.yml and the rule files that it names. */
import type { Files } from '#host';
import { compileGlob, errorMessage } from '#stdlib';
import { fail, Unsupported, type Labels } from './model.ts';
import { readRelabel, type Relabel } from './relabel.ts';
import { readGroups, type Group } from './rules.ts';
import { readSections, type Section } from './section.ts';

/** One of `kubernetes_sd_configs`. */
export interface Discovery {
  readonly role: string;
  readonly namespaces: readonly string[];
  readonly inOwnNamespace: boolean;
  readonly selectors: readonly { readonly role: string; readonly labelSelector: string; readonly fieldSelector: string }[];
}

/** An entry in `scrape_configs`. Unset strings are empty. */
export interface Job {
  readonly name: string;
  readonly intervalMs: number;
  readonly timeoutMs: number;
  /** The labels that each target has before relabeling, unless discovery overrides them. */
  readonly defaults: Labels;
  readonly honorsLabels: boolean;
  readonly sampleLimit: number;
  readonly authorization: Readonly<Record<'type' | 'credentials' | 'file', string>>;
  readonly tls: Readonly<Record<'caFile' | 'certFile' | 'keyFile' | 'serverName', string>> & { readonly skipsVerify: boolean };
  readonly statics: readonly Labels[];
  readonly discoveries: readonly Discovery[];
  readonly relabel: Relabel;
  readonly relabelMetric: Relabel;
}

export interface Config {
  readonly text: string;
  readonly jobs: readonly Job[];
  readonly groups: readonly Group[];
  readonly ignored: ReadonlySet<string>;
}

/** The path of the image's default configuration. */
export const DEFAULT_PATH = '/etc/prometheus/prometheus.yml';
const OTHER_SCRAPE_FIELDS =
  /_sd_configs$|_limit$|histogram|proxy|protocol|timestamps|log_file$|^(metric_name_|enable_|extra_)|^(basic_auth|oauth2|follow_redirects|http_headers|keep_dropped_targets|external_labels|rule_query_offset)$/;

/** Runs `act`, and prefixes any error with `context`, like Go's error wrapping. */
export function withErrorPrefix<T>(context: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    throw new Error(`${context}: ${errorMessage(error)}`, { cause: error });
  }
}

/** Reads a text file, or throws a Go-style `open PATH: …` error. */
export const readFile = (files: Files, path: string): string => withErrorPrefix(`open ${path}`, () => files.readText(path));

export const resolvePath = (directory: string, path: string): string =>
  path && decodeURI(new URL(encodeURI(path).replace(/\?/g, '*'), `file://${directory.replace(/\/?$/, '/')}`).pathname);

function readDiscovery(section: Section): Discovery {
  const role = section.text('role') || fail('role missing (one of: pod, service, endpoints, endpointslice, node, ingress)');
  if (role === 'ingress') throw new Unsupported('role "ingress"');
  if (!/^(node|pod|service|endpoints|endpointslice)$/.test(role)) fail(`unknown Kubernetes SD role "${role}"`);
  const namespaces = section.section('namespaces');
  return {
    role,
    namespaces: namespaces.texts('names'),
    inOwnNamespace: namespaces.text('own_namespace') === 'true',
    selectors: section.each('selectors', (one) => ({
      role: one.text('role'),
      labelSelector: one.text('label'),
      fieldSelector: one.text('field'),
    })),
  };
}

function readJob(section: Section, globalIntervalMs: number, globalTimeoutMs: number, directory: string): Job {
  const name = section.text('job_name');
  const intervalMs = section.durationMs('scrape_interval', globalIntervalMs);
  const timeoutMs = section.durationMs('scrape_timeout', Math.min(intervalMs, globalTimeoutMs));
  if (timeoutMs > intervalMs) fail(`scrape timeout greater than scrape interval for scrape config with job name "${name}"`);
  const [tls, authorization, params] = [section.section('tls_config'), section.section('authorization'), section.section('params')];
  const path = (of: Section, field: string): string => resolvePath(directory, of.text(field));
  const job: Job = {
    name,
    intervalMs,
    timeoutMs,
    defaults: {
      job: name,
      __scheme__: section.text('scheme', 'http'),
      __metrics_path__: section.text('metrics_path', '/metrics'),
      ...Object.fromEntries(params.names.map((param) => [`__param_${param}`, params.texts(param)[0] ?? ''])),
    },
    honorsLabels: section.text('honor_labels') === 'true',
    sampleLimit: Number(section.text('sample_limit')) || Infinity,
    authorization: {
      type: authorization.text('type', 'Bearer'),
      credentials: authorization.text('credentials', section.text('bearer_token')),
      file: path(section, 'bearer_token_file') || path(authorization, 'credentials_file'),
    },
    tls: {
      caFile: path(tls, 'ca_file'),
      certFile: path(tls, 'cert_file'),
      keyFile: path(tls, 'key_file'),
      serverName: tls.text('server_name'),
      skipsVerify: tls.text('insecure_skip_verify') === 'true',
    },
    statics: section
      .each('static_configs', (group) => group.texts('targets').map((address) => ({ ...group.labels('labels'), __address__: address })))
      .flat(),
    discoveries: section.each('kubernetes_sd_configs', readDiscovery),
    relabel: readRelabel(section, 'relabel_configs'),
    relabelMetric: readRelabel(section, 'metric_relabel_configs'),
  };
  section.refuseOthers('config.ScrapeConfig', OTHER_SCRAPE_FIELDS);
  return name ? job : fail('job_name is empty');
}

/** Expands a glob to file paths. Only the last path segment may contain `*`. */
function glob(files: Files, path: string): string[] {
  const cut = path.lastIndexOf('/');
  const directory = path.slice(0, cut);
  const pattern = compileGlob(path.slice(cut + 1));
  const names = files.stat(directory || '/')?.kind === 'directory' ? files.list(directory || '/') : [];
  return names
    .filter((name) => pattern.matches(name))
    .map((name) => `${directory}/${name}`)
    .filter((file) => files.stat(file)?.kind === 'file');
}

/** Loads the configuration and its rule files. Throws Prometheus's real error messages. */
export function loadConfig(files: Files, path: string): Config {
  const directory = path.slice(0, path.lastIndexOf('/'));
  const text = readFile(files, path);
  const ignored = new Set<string>();
  const readTop = (top: Section): [Job[], string[], number] => {
    const global = top.section('global');
    const intervalMs = global.durationMs('scrape_interval', 60_000);
    const timeoutMs = global.durationMs('scrape_timeout', Math.min(intervalMs, 10_000));
    if (timeoutMs > intervalMs) fail('global scrape timeout greater than scrape interval');
    const all = top.each('scrape_configs', (job) => readJob(job, intervalMs, timeoutMs, directory));
    const twin = all.find((job) => job !== all.find(({ name }) => name === job.name));
    if (twin) fail(`found multiple scrape configs with job name "${twin.name}"`);
    const read: [Job[], string[], number] = [all, top.texts('rule_files'), global.durationMs('evaluation_interval', 60_000)];
    global.refuseOthers('config.plain', OTHER_SCRAPE_FIELDS);
    top.refuseOthers('config.plain', /^(alerting|remote_write|remote_read|storage|tracing|runtime|otlp|scrape_config_files)$/);
    return read;
  };
  const [jobs, patterns, evaluationMs] = withErrorPrefix(`parsing YAML file ${path}`, () => readSections(text, ignored, readTop));
  const groups = [...new Set(patterns.flatMap((pattern) => glob(files, resolvePath(directory, pattern))))].flatMap((file) => {
    const rules = readFile(files, file);
    if (!/^\s*ALERT \w/m.test(rules))
      return withErrorPrefix(file, () => readSections(rules, ignored, (top) => readGroups(top, file, evaluationMs)));
    ignored.add(`${file}: rules in the format of Prometheus 1`);
    return [];
  });
  return { text, jobs, groups, ignored };
}

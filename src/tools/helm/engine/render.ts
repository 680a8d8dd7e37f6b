/** Renders the templates of a chart and its subcharts, as Helm's `pkg/engine` does. */
import type { Process } from '#host';
import { baseName, errorMessage, loadRegexps, type Regexps } from '#stdlib';
import {
  BUILTINS,
  fail,
  goFunction,
  isMap,
  isNil,
  newMap,
  parseTemplate,
  TemplateError,
  textOf,
  type GoFunctions,
  type GoMap,
  type Template,
} from '#stdlib/template';
import type { Chart, Values } from '../chart/chart.ts';
import { cleanPath } from '../clean-path.ts';
import { HelmError } from '../command.ts';
import { logLine } from '../log.ts';
import { fromData } from './data.ts';
import { filesValue } from './files.ts';
import { certificateFunctions } from './functions/certificates.ts';
import { dateFunctions } from './functions/dates.ts';
import { DICTIONARY_FUNCTIONS } from './functions/dictionaries.ts';
import { encodingFunctions } from './functions/encodings.ts';
import { FORMAT_FUNCTIONS } from './functions/formats.ts';
import { CASE_FUNCTIONS } from './functions/letter-case.ts';
import { LIST_FUNCTIONS } from './functions/lists.ts';
import { NUMBER_FUNCTIONS } from './functions/numbers.ts';
import { passwordFunctions } from './functions/passwords.ts';
import { randomFunctions } from './functions/random.ts';
import { REFLECTION_FUNCTIONS } from './functions/reflection.ts';
import { regexpFunctions } from './functions/regexps.ts';
import { STRING_FUNCTIONS } from './functions/strings.ts';
import { TOML_FUNCTIONS } from './functions/toml.ts';
import { URL_FUNCTIONS } from './functions/urls.ts';
import { VERSION_FUNCTIONS } from './functions/versions.ts';
import { TemplateRunner } from './includes.ts';
import { capabilitiesValue, chartValue, withValuesMethods } from './objects.ts';
import { Passes, type Lookup } from './passes.ts';
import { traceOf } from './trace.ts';

export interface RenderInput {
  readonly process: Pick<Process, 'clock' | 'crypto' | 'random' | 'load' | 'stderr'>;
  /** The user's values merged with the chart's defaults. Templates work on a copy. */
  readonly values: Values;
  readonly release: {
    readonly name: string;
    readonly namespace: string;
    readonly revision: number;
    readonly isInstall: boolean;
    readonly isUpgrade: boolean;
  };
  readonly capabilities: { readonly kubeVersion: string; readonly apiVersions: readonly string[] };
  /**
   * Implements the template function `lookup`: returns an object, a list if the name is empty, or `{}` if nothing is found. If it's
   * undefined, every lookup finds nothing.
   */
  readonly lookup?: Lookup | undefined;
  /** Whether reading a missing map key is an error. */
  readonly isStrict?: boolean | undefined;
  /** Whether this is a run of `helm lint`, in which `required` and `fail` only write a line to stderr. */
  readonly isLint?: boolean | undefined;
}

/** A template file, and the root context (`.`) that it shares with its chart's other files. */
interface Source {
  readonly path: string;
  readonly basePath: string;
  readonly data: Uint8Array;
  readonly dot: GoMap;
}

/** Markers around the message of `required` or `fail`, so that it can be extracted from the errors that wrap it. */
const MESSAGE_START = 'HELM_ERR_START';
const MESSAGE_END = 'HELM_ERR_END';
/** Limits the length of a chain of lookups in which each depends on the previous result. */
const PASSES_MAX = 20;
const SCANNED_CHARACTERS_PER_STEP = 4;

/** Makes text-processing functions use up the step budget in proportion to the text's length. */
function withTextStepCost(functions: GoFunctions): GoFunctions {
  const steps = (result: unknown, values: readonly unknown[]): number =>
    [result, ...values].reduce<number>(
      (sum, value) => sum + (typeof value === 'string' ? value.length / SCANNED_CHARACTERS_PER_STEP : 1),
      0,
    );
  return Object.fromEntries(Object.entries(functions).map(([name, one]) => [name, { ...one, steps }]));
}

function functionsFor({ process, isLint }: RenderInput, regexps: Regexps, passes: Passes, log: string[], nowMs: number): GoFunctions {
  const refuse = (level: 'INFO' | 'WARN', label: string, message: string): string => {
    if (!isLint) fail(MESSAGE_START + message + MESSAGE_END);
    log.push(logLine(level, label, { message }));
    return '';
  };
  return {
    ...BUILTINS,
    ...STRING_FUNCTIONS,
    ...CASE_FUNCTIONS,
    ...NUMBER_FUNCTIONS,
    ...LIST_FUNCTIONS,
    ...DICTIONARY_FUNCTIONS,
    ...REFLECTION_FUNCTIONS,
    ...withTextStepCost({ ...FORMAT_FUNCTIONS, ...TOML_FUNCTIONS, ...regexpFunctions(regexps) }),
    ...VERSION_FUNCTIONS,
    ...URL_FUNCTIONS,
    ...encodingFunctions(process.crypto),
    ...dateFunctions(nowMs),
    ...passes.replaying(randomFunctions(process.random), 'fast'),
    ...passes.replaying({ ...certificateFunctions(process.crypto, nowMs), ...passwordFunctions(process) }, 'slow'),
    lookup: passes.lookup,
    required: goFunction(['string', 'any'], (message, value) =>
      isNil(value) || value === '' ? refuse('WARN', value === '' ? 'missing required values' : 'missing required value', message) : value,
    ),
    fail: goFunction(['string'], (message) => refuse('INFO', 'funcMap fail', message)),
  };
}

/** Lists the files in Helm's order, deepest first, so that a parent's definitions replace those of its subcharts. */
function sourcesOf(root: Chart, { values, release, capabilities }: RenderInput, regexps: Regexps): Source[] {
  const sources: Source[] = [];
  const { name, namespace, revision, isInstall, isUpgrade } = release;
  const facts = {
    Name: name,
    Namespace: namespace,
    Revision: BigInt(revision),
    IsInstall: isInstall,
    IsUpgrade: isUpgrade,
    Service: 'Helm',
  };
  const shared = {
    Release: newMap(Object.entries(facts)),
    Capabilities: capabilitiesValue(capabilities.kubeVersion, capabilities.apiVersions),
  };
  const visit = (chart: Chart, directory: string, own: unknown): GoMap => {
    const scoped = withValuesMethods(isMap(own) ? own : newMap());
    const subcharts = chart.dependencies.map((one) => {
      const child = one.metadata.name;
      return [child, visit(one, `${directory}/charts/${child}`, scoped[child])] as const;
    });
    const objects = { Chart: chartValue(chart.metadata, chart === root), Files: filesValue(chart.files, regexps), Values: scoped };
    const dot = withValuesMethods(newMap(Object.entries({ ...shared, ...objects, Subcharts: newMap(subcharts) })));
    const isLibrary = chart.metadata.type?.toLowerCase() === 'library';
    for (const file of chart.templates.filter((one) => !isLibrary || isPartial(one.name)))
      sources.push({ path: cleanPath(`${directory}/${file.name}`), basePath: `${directory}/templates`, data: file.data, dot });
    return dot;
  };
  visit(root, root.metadata.name, fromData(values, 'values'));
  return sources.sort((a, b) => b.path.split('/').length - a.path.split('/').length || (a.path < b.path ? 1 : -1));
}

const isPartial = (path: string): boolean => baseName(path).startsWith('_');

function parse({ path, data }: Source, functions: GoFunctions): Template {
  try {
    return parseTemplate(path, textOf(data), functions);
  } catch (error) {
    const parts = errorMessage(error).split(': ');
    throw new HelmError(parts.length === 1 ? `parse error in (${path}): ${parts[0]!}` : `parse error at (${parts[1]!}): ${parts.at(-1)!}`);
  }
}

/** Returns the files' texts, or the error of the first file that fails. */
function renderPass(runner: TemplateRunner, sources: readonly Source[], templates: readonly Template[]): Map<string, string> | HelmError {
  const rendered = new Map<string, string>();
  runner.define(templates);
  try {
    for (const [at, { path, basePath, dot }] of sources.entries()) {
      if (isPartial(path)) continue;
      dot.Template = newMap(Object.entries({ Name: path, BasePath: basePath }));
      rendered.set(path, runner.render(templates[at]!, dot));
    }
    return rendered;
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    const { message } = error;
    const [start, end] = [message.indexOf(MESSAGE_START), message.lastIndexOf(MESSAGE_END)];
    if (start < 0 || end < start) return new HelmError(traceOf(error) ?? message);
    return new HelmError(`execution error at (${message.split(': ')[1]!}): ${message.slice(start + MESSAGE_START.length, end)}`);
  }
}

/** Returns the text of each template by its path, such as `mychart/templates/service.yaml`. Throws a HelmError with Helm's message. */
export async function renderChart(chart: Chart, input: RenderInput): Promise<Map<string, string>> {
  const { process } = input;
  const regexps = await process.load(loadRegexps);
  const passes = new Passes(input.isLint ? undefined : input.lookup);
  const log: string[] = [];
  const functions = functionsFor(input, regexps, passes, log, process.clock.wallMs());
  let templates: readonly Template[] | undefined;
  for (let pass = 0; pass < PASSES_MAX; pass++) {
    const runner = new TemplateRunner(functions, input.isStrict ?? false);
    const sources = sourcesOf(chart, input, regexps);
    templates ??= sources.map((source) => parse(source, runner.functions));
    const outcome = renderPass(runner, sources, templates);
    if (!(await passes.settle())) continue;
    if (log.length > 0) await process.stderr.write(log.join(''));
    if (outcome instanceof HelmError) throw outcome;
    return outcome;
  }
  throw new HelmError(`the chart exceeds the lab's limit of ${PASSES_MAX} lookups that each depend on the one before`);
}

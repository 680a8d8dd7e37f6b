/** The lint rules for templates, the objects that they render, and `crds/`, as in Helm's `lint/rules`. */
import { formatFieldErrors, invalid, isDns1035Label, isDns1123Label, isDns1123Subdomain, isPathSegmentName, path } from '#apimachinery';
import type { Process } from '#host';
import { quoteGo } from '#stdlib';
import { HelmError } from '../../command.ts';
import { renderChart } from '../../engine/render.ts';
import { coalesceValues } from '../../values/coalesce.ts';
import { checkValues } from '../../values/schema/check.ts';
import type { Capabilities } from '../capabilities.ts';
import type { Chart, Values } from '../chart.ts';
import { decodeYaml, splitDocuments, STRING_MAP, type GoType } from '../decode.ts';
import { resolveDependencies } from '../dependencies.ts';
import { collectCrds } from '../prepare.ts';
import { withWarnings } from '../warnings.ts';
import { deprecationWarning } from './deprecations.ts';
import { attempt, finding, type Finding } from './findings.ts';

export interface LintOptions {
  readonly process: Process;
  readonly config: Values;
  readonly namespace: string;
  readonly capabilities: Capabilities;
  readonly skipSchema: boolean;
}

interface LintedObject {
  readonly apiVersion?: string;
  readonly Kind?: string;
  readonly Metadata?: { readonly Name?: string };
}

const OBJECT: GoType = {
  name: 'rules.k8sYamlStruct',
  fields: {
    apiVersion: 'string',
    Kind: 'string',
    Metadata: { name: 'rules.k8sYamlMetadata', fields: { Namespace: 'string', Name: 'string' } },
  },
};

const LIST: GoType = {
  name: 'struct',
  fields: {
    Items: { name: '[]struct', items: { name: 'struct', fields: { Metadata: { name: 'struct', fields: { Annotations: STRING_MAP } } } } },
  },
};

function nameProblem(kind: string, name: string): string | false {
  let check = isDns1123Subdomain;
  if (/^service$/i.test(kind)) check = isDns1035Label;
  else if (/^namespace$/i.test(kind)) check = isDns1123Label;
  else if (/^(?:cluster)?role(?:binding)?$/i.test(kind)) check = isPathSegmentName;
  else if (/^certificatesigningrequest$/i.test(kind)) return false;
  const errors = check(name).map((message) => invalid(path('metadata', 'name'), name, message));
  return (
    errors.length > 0 && `object name does not conform to Kubernetes naming requirements: ${quoteGo(name)}: ${formatFieldErrors(errors)}`
  );
}

function hasPolicyInList(document: string): boolean {
  const list = decodeYaml(document, LIST) as { Items?: ({ Metadata?: { Annotations?: Values } } | null)[] };
  return list.Items?.some((item) => item?.Metadata?.Annotations?.['helm.sh/resource-policy'] !== undefined) ?? false;
}

/** Lints one rendered YAML document. Like Helm, it searches the whole file for a workload's selector. Throws HelmError on invalid YAML. */
function lintDocument(name: string, document: string, wholeFile: string, kubeVersion: string): Finding[] {
  const object: LintedObject | null = decodeYaml(document, OBJECT);
  if (!object) return [];
  const { apiVersion = '', Kind: kind = '', Metadata: { Name: objectName = '' } = {} } = object;
  const lacksSelector = /^(?:Deployment|ReplicaSet|DaemonSet|StatefulSet)$/.test(kind) && !/matchLabels|matchExpressions/.test(wholeFile);
  const hasPolicy = kind === 'List' && hasPolicyInList(document);
  return [
    ...finding('WARNING', name, nameProblem(kind, objectName)),
    ...finding('WARNING', name, deprecationWarning(apiVersion, kind, kubeVersion)),
    ...finding(
      'ERROR',
      name,
      lacksSelector && `a ${kind} must contain matchLabels or matchExpressions, and ${quoteGo(objectName)} does not`,
    ),
    ...finding('ERROR', name, hasPolicy && "annotation 'helm.sh/resource-policy' within List objects are ignored"),
  ];
}

function lintExtension(name: string): Finding[] {
  const extension = /\.[^./]*$/.exec(name)?.[0] ?? '';
  const isAllowed = ['.yaml', '.yml', '.tpl', '.txt'].includes(extension);
  return finding('ERROR', name, !isAllowed && `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`);
}

function indentProblem(text: string): string | false {
  const first = text.split(/\r?\n/).find((line) => line.trim() !== '') ?? '';
  return /^[ \t]/.test(first) && `document starts with an illegal indent: ${quoteGo(first)}, which may cause parsing problems`;
}

async function render(loaded: Chart, { process, config, namespace, capabilities, skipSchema }: LintOptions): Promise<Map<string, string>> {
  const chart = await withWarnings(process, (warn) => resolveDependencies(loaded, config, warn));
  const values = await withWarnings(process, (warn) => coalesceValues(chart, config, warn));
  if (!skipSchema) await checkValues(process, chart, values);
  const release = { name: 'test-release', namespace, revision: 0, isInstall: false, isUpgrade: false };
  return renderChart(chart, { process, values, release, capabilities, isLint: true });
}

/** Renders a chart and checks its own templates. It stops at the first document that isn't YAML. */
export async function lintTemplates(chart: Chart, options: LintOptions): Promise<Finding[]> {
  const rendered = await attempt(() => render(chart, options));
  if (rendered instanceof HelmError) return finding('ERROR', 'templates/', rendered.message);
  const findings: Finding[] = [];
  for (const { name } of chart.templates) {
    const text = name.endsWith('.yaml') ? (rendered.get(`${chart.metadata.name}/${name}`) ?? '') : '';
    findings.push(...lintExtension(name), ...finding('WARNING', name, indentProblem(text)));
    for (const document of splitDocuments(text)) {
      await options.process.yield();
      const found = await attempt(() => lintDocument(name, document, text, options.capabilities.kubeVersion));
      if (found instanceof HelmError) return [...findings, ...finding('ERROR', name, `unable to parse YAML: ${found.message}`)];
      findings.push(...found);
    }
  }
  return findings;
}

/** Checks that the files in `crds/` hold CustomResourceDefinitions. It stops at the first document that isn't YAML. */
export async function lintCrds(chart: Chart): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const { name: path, data } of collectCrds(chart)) {
    const name = path.slice(path.indexOf('/crds/') + 1);
    for (const document of splitDocuments(new TextDecoder().decode(data))) {
      const object: LintedObject | HelmError | null = await attempt(() => decodeYaml(document, OBJECT));
      if (object instanceof HelmError) return [...findings, ...finding('ERROR', name, `unable to parse YAML: ${object.message}`)];
      if (!object) continue;
      findings.push(
        ...finding('ERROR', name, !object.apiVersion?.startsWith('apiextensions.k8s.io') && "apiVersion is not in 'apiextensions.k8s.io'"),
        ...finding('ERROR', name, object.Kind !== 'CustomResourceDefinition' && "object kind is not 'CustomResourceDefinition'"),
      );
    }
  }
  return findings;
}

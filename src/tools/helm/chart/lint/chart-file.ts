/** The lint rules for Chart.yaml, as in Helm's `lint/rules/chartfile.go`. */
import { quoteGo } from '#stdlib';
import { HelmError } from '../../command.ts';
import { parseVersion, satisfies } from '../../engine/semver.ts';
import { goTypeName } from '../../values/tables.ts';
import type { Maintainer, Values } from '../chart.ts';
import { decodeValues } from '../decode.ts';
import { decodeMetadata, type UncheckedMetadata } from '../metadata.ts';
import { attempt, finding, type Finding } from './findings.ts';

const PATH = 'Chart.yaml';

const isEmail = (text: string): boolean => /^[^\s@<>(),;:]+@[^\s@<>(),;:.]+(?:\.[^\s@<>(),;:.]+)+\.?$/.test(text);
const isAbsoluteUrl = (text: string): boolean => /^[a-z][a-z\d+.-]*:(?!\/\/[^/]*\s)/i.test(text);
/** Whether a text is valid as a maintainer's URL. The scheme is optional. */
const isAddress = (text: string): boolean => /^(?:[a-z]+:\/\/|[^\s./:]+\.)[^\s./]\S*$/i.test(text);

/** Chart.yaml as Helm's types read it, and as the YAML has it. */
type Subject = UncheckedMetadata & { readonly written: Values };

/** Returns a message if the rule is broken. */
type Rule = (chart: Subject) => string | false | undefined;

/** Makes a rule for a field that must be set. `judge` is only asked about a value that is there. */
const required =
  (field: 'name' | 'apiVersion' | 'version', judge: (value: string) => string | false, advice = ''): Rule =>
  (chart) => {
    const value = chart[field];
    const problem = value ? judge(value) : `${field} is required`;
    return problem && problem + advice;
  };

/** Makes a rule for a field that YAML would read as a number unless it's quoted. */
const quoted =
  (field: string): Rule =>
  ({ written: { [field]: value } }) =>
    value !== undefined && typeof value !== 'string' && `${field} should be of type string but it's of type ${goTypeName(value)}`;

/** Makes a rule for a field that apiVersion v2 introduced. */
const sinceV2 =
  (field: 'type' | 'dependencies', problem: string, remedy: string): Rule =>
  ({ [field]: value, apiVersion = '' }) =>
    value && apiVersion !== 'v2' && `${problem} apiVersion '${apiVersion}'. ${remedy} in apiVersion 'v2'`;

/** Makes a rule that reports the first bad item of a list. */
const firstOf =
  <Item>(itemsOf: (chart: Subject) => readonly Item[] | undefined, judge: (item: Item) => string | false | undefined): Rule =>
  (chart) =>
    itemsOf(chart)?.map(judge).find(Boolean);

const badUrl = (role: string) => (url: string) => !isAbsoluteUrl(url) && `invalid ${role} URL '${url}'`;

const CONTACTS = [
  ['email', isEmail],
  ['url', isAddress],
] as const;

function maintainerProblem(maintainer: Maintainer | null): string | undefined {
  if (!maintainer?.name) return maintainer ? 'each maintainer requires a name' : 'a maintainer entry is empty';
  const [field] = CONTACTS.find(([key, isValid]) => maintainer[key] && !isValid(maintainer[key])) ?? [];
  return field && `invalid ${field} '${maintainer[field]}' for maintainer '${maintainer.name}'`;
}

/** Whether a version has all three numbers, without a `v` or leading zeros. */
const isStrictVersion = (version: string): boolean =>
  /^(?:(?:0|[1-9]\d*)\.){2}(?:0|[1-9]\d*)(?:[-+]|$)/.test(version) && parseVersion(version) !== undefined;

function versionProblem(version: string): string | false {
  if (!parseVersion(version)) return `version '${version}' is not a valid SemVer`;
  return !satisfies(version, '>0.0.0-0') && `version ${version} is less than or equal to 0.0.0-0`;
}

/** The rules, in the order of the report. */
const RULES: readonly (readonly [Finding['severity'], Rule])[] = [
  ['ERROR', required('name', (name) => name.includes('/') && `chart name ${quoteGo(name)} is invalid`)],
  [
    'ERROR',
    required(
      'apiVersion',
      (value) => !/^v[12]$/.test(value) && `apiVersion '${value}' is not valid`,
      '. The value must be either "v1" or "v2"',
    ),
  ],
  ['ERROR', quoted('version')],
  ['ERROR', required('version', versionProblem)],
  ['ERROR', quoted('appVersion')],
  ['ERROR', firstOf(({ maintainers }) => maintainers, maintainerProblem)],
  ['ERROR', firstOf(({ sources }) => sources, badUrl('source'))],
  ['INFO', ({ icon }) => !icon && 'icon is recommended'],
  ['ERROR', ({ icon }) => icon && badUrl('icon')(icon)],
  ['ERROR', sinceV2('type', 'chart type is not valid in', 'It is valid')],
  ['ERROR', sinceV2('dependencies', 'dependencies are not valid in the Chart file with', 'They are valid')],
  ['WARNING', ({ version = '' }) => !isStrictVersion(version) && `version '${version}' is not a valid SemVerV2`],
];

export async function lintChartFile(content: Uint8Array): Promise<Finding[]> {
  const metadata = await attempt(() => decodeMetadata(content));
  if (metadata instanceof HelmError) return finding('ERROR', PATH, `unable to parse YAML\n\t${metadata.message}`);
  const chart = { ...metadata, written: decodeValues(content) };
  const strict = await attempt(() => decodeMetadata(content, true));
  return [
    ...finding('WARNING', PATH, strict instanceof HelmError && `failed to strictly parse chart metadata file\n\t${strict.message}`),
    ...RULES.flatMap(([severity, rule]) => finding(severity, PATH, rule(chart))),
  ];
}

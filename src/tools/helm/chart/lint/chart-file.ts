/** The lint rules for Chart.yaml, as in Helm's `lint/rules/chartfile.go`. */
import { quoteGo } from '#stdlib';
import { HelmError } from '../../command.ts';
import { parseVersion, satisfies } from '../../engine/semver.ts';
import { goTypeName } from '../../values/tables.ts';
import type { Values } from '../chart.ts';
import { decodeValues } from '../decode.ts';
import { decodeMetadata, type UncheckedMetadata } from '../metadata.ts';
import { attempt, finding, type Finding } from './findings.ts';

const PATH = 'Chart.yaml';

const isEmail = (text: string): boolean => /^[^\s@<>(),;:]+@[^\s@<>(),;:.]+(?:\.[^\s@<>(),;:.]+)+\.?$/.test(text);
const isAbsoluteUrl = (text: string): boolean => /^[a-z][a-z\d+.-]*:(?!\/\/[^/]*\s)/i.test(text);
/** Whether a text is valid as a maintainer's URL. The scheme is optional. */
const isAddress = (text: string): boolean => /^(?:[a-z]+:\/\/|[^\s./:]+\.)[^\s./]\S*$/i.test(text);

function typeProblem(fields: Values, key: string): string | false {
  const value = fields[key];
  return value !== undefined && typeof value !== 'string' && `${key} should be of type string but it's of type ${goTypeName(value)}`;
}

function apiVersionProblem({ apiVersion }: UncheckedMetadata): string | false {
  const problem = apiVersion ? `'${apiVersion}' is not valid` : 'is required';
  return apiVersion !== 'v1' && apiVersion !== 'v2' && `apiVersion ${problem}. The value must be either "v1" or "v2"`;
}

function versionProblem({ version }: UncheckedMetadata): string | false {
  if (!version) return 'version is required';
  if (!parseVersion(version)) return `version '${version}' is not a valid SemVer`;
  return !satisfies(version, '>0.0.0-0') && `version ${version} is less than or equal to 0.0.0-0`;
}

function maintainerProblem({ maintainers = [] }: UncheckedMetadata): string | undefined {
  for (const maintainer of maintainers) {
    if (!maintainer) return 'a maintainer entry is empty';
    const { name, email, url } = maintainer;
    if (!name) return 'each maintainer requires a name';
    if (email && !isEmail(email)) return `invalid email '${email}' for maintainer '${name}'`;
    if (url && !isAddress(url)) return `invalid url '${url}' for maintainer '${name}'`;
  }
  return undefined;
}

export async function lintChartFile(content: Uint8Array): Promise<Finding[]> {
  const metadata = await attempt(() => decodeMetadata(content));
  if (metadata instanceof HelmError) return finding('ERROR', PATH, `unable to parse YAML\n\t${metadata.message}`);
  const fields = decodeValues(content);
  const { name, apiVersion = '', icon, type, dependencies } = metadata;
  const badSource = metadata.sources?.find((source) => !isAbsoluteUrl(source));
  const errors = (...messages: (string | false | undefined)[]): Finding[] => messages.flatMap((message) => finding('ERROR', PATH, message));
  return [
    ...errors(
      name ? name.includes('/') && `chart name ${quoteGo(name)} is invalid` : 'name is required',
      apiVersionProblem(metadata),
      typeProblem(fields, 'version'),
      versionProblem(metadata),
      typeProblem(fields, 'appVersion'),
      maintainerProblem(metadata),
      badSource !== undefined && `invalid source URL '${badSource}'`,
    ),
    ...finding('INFO', PATH, !icon && 'icon is recommended'),
    ...errors(
      icon && !isAbsoluteUrl(icon) && `invalid icon URL '${icon}'`,
      type && apiVersion !== 'v2' && `chart type is not valid in apiVersion '${apiVersion}'. It is valid in apiVersion 'v2'`,
      dependencies &&
        apiVersion !== 'v2' &&
        `dependencies are not valid in the Chart file with apiVersion '${apiVersion}'. They are valid in apiVersion 'v2'`,
    ),
  ];
}

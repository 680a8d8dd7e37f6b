/** Tells from a failed command's output what went wrong, whose fault that is, and which setting would cure it. */
import { MISSING_FILE } from '#runner';
import { vendorPath, type Cure } from '../cure.ts';
import { gapsInOutput, isRemovedApi, URL_IN_TEXT } from '../gaps.ts';
import type { Cause } from '../verdict.ts';
import { valuesToSet, variablesIn } from './templates.ts';

export interface Symptom extends Pick<Cause, 'blame' | 'message' | 'cure'> {
  /**
   * - `gap`: the lab lacks a program, API, URL or feature.
   * - `mistake`: the command or its manifest is wrong in itself.
   * - `unset`: the command uses a shell variable that has no value.
   * - `no-file` and `no-object`: something called `name` doesn't exist.
   * - `no-answer`: a connection or a wait has failed.
   * - `no-cluster`: kubectl can't reach the API server.
   * - `refused`: authorization or admission has said no.
   * - `exists`: the object is there already.
   */
  readonly kind: 'gap' | 'mistake' | 'unset' | 'no-file' | 'no-object' | 'no-answer' | 'no-cluster' | 'refused' | 'exists' | 'other';
  readonly name?: string | undefined;
}

const MESSAGE_LENGTH = 160;
const KUBECTL_PLUGIN = /unknown command "(krew|convert|ns|ctx|neat|tree|argo|who-can|access-matrix|view-\w+|ingress-nginx|cert-manager)"/;
/** Matches the URL of a compiled program or its package, which couldn't run in the lab. */
const BINARY =
  /(?:\b|_)(?:amd64|arm64|aarch64|x86_64|64bit|linux|darwin)(?:\b|_)(?!.*\.(?:ya?ml|json|sh|txt|md|conf)$)|\.(?:exe|deb|rpm|dmg|msi)$/i;
const COMPLAINT = /error|fail|fatal|denied|invalid|unable|cannot|can't|not found|no such|refused|timed out/i;

/** The first pattern that matches decides. Its first group that matches is the symptom's name. */
const KINDS: readonly (readonly [Symptom['kind'], RegExp])[] = [
  [
    'no-cluster',
    /Unable to connect to the server|connection to the server .* was refused|failed to create \w+:? Post "|cluster unreachable|kubectl: (?:line \d|cannot exec)/,
  ],
  ['exists', /"([^"]+)" already exists|already has a value|cannot re-?use a name|: File exists|already exists and is not an empty/],
  [
    'refused',
    /\(Forbidden\)|is forbidden|denied (?:the )?request|\(Unauthorized\)|disruption budget|Read-only file system|Permission denied|not permitted/,
  ],
  ['no-file', MISSING_FILE],
  [
    'no-object',
    /"([^"]+)" not found|repo (\S+) not found|release: not found|no matching resources|No such image: (\S+)|context exists with the name: "(.+)"/,
  ],
  [
    'mistake',
    /unknown (?:shorthand )?(?:flag|command|field)|is invalid|error (?:parsing|validating)|cannot be handled as|syntax error|is not supported anymore/,
  ],
  [
    'no-answer',
    /^(?:curl|wget): |timed out|refused|can't (?:resolve|find)|NXDOMAIN|is waiting to start|not running|container not found|host assigned|doesn't end|progress deadline/m,
  ],
];

export const oneLine = (text: string): string => {
  const line = text.trim().split('\n', 1)[0]!.replace(/\s+/g, ' ').replace(/\.$/, '');
  return line.length > MESSAGE_LENGTH ? `${line.slice(0, MESSAGE_LENGTH)}…` : line;
};

export const addonGap = (addon: string): Symptom => ({
  kind: 'gap',
  blame: 'lab',
  message: `the add-on ${addon} is off`,
  cure: { addons: [addon] },
});

export function cureForUrl(command: string, url: string): Cure | undefined {
  const isRepository = /\bgit clone |\bhelm repo add /.test(command);
  const named = URL_IN_TEXT.exec(command)?.[0];
  const base = /(?:-k|kustomize|build) +["']?(?:https:\/\/)?(github\.com\/[\w.-]+\/[\w.-]+)/.exec(command)?.[1];
  const repository = isRepository ? (named ?? url) : base && `https://${base}`;
  if (repository) return { repositories: { [repository.replace(/\.git$|\/$/, '')]: vendorPath(repository, true) } };
  return /^https?:\/\/[^/]+\/.*\w/.test(url) && !BINARY.test(url) ? { downloads: { [url]: vendorPath(url, false) } } : undefined;
}

function gapOf(command: string, output: string): Symptom | undefined {
  const lab = (message: string, cure?: Cure): Symptom => ({ kind: 'gap', blame: 'lab', message: oneLine(message), cure });
  const cloned = /unable to access '([^']+)'/.exec(output)?.[1];
  if (cloned) return lab(`the lab doesn't have the repository ${cloned}`, cureForUrl(command, cloned));
  if (/Metrics API not available/.test(output)) return addonGap('metrics-server');
  const plugin = KUBECTL_PLUGIN.exec(output)?.[1];
  if (plugin) return lab(`the lab doesn't have the kubectl plugin ${plugin}`);
  // A flag that the lab only warns about isn't why a command has failed.
  const gap = gapsInOutput(command, output).find((each) => !/^\w+: (?:Warning:|!)/.test(each));
  const [, kind, what = ''] = /^([^:]+): (.*)/s.exec(gap ?? '') ?? [];
  if (kind === 'API' && /gateway\.networking|^(?:gateway|httproute|grpcroute|gtw)/.test(what)) return addonGap('gateway');
  if (kind === 'API' || kind === 'program') return lab(`the lab doesn't have the ${kind} ${what}`);
  if (kind === 'outside URL') return lab(`the lab can't reach ${what}`, cureForUrl(command, what));
  return kind ? lab(what.replace(/^(?:Error:|X) /, '')) : undefined;
}

/** `reason` describes the failure if the command has printed nothing. */
export function diagnose(command: string, output: string, reason: string): Symptom {
  const variables = variablesIn(command);
  if (variables.length > 0)
    return { kind: 'mistake', blame: 'course', message: `${variables[0]} needs a value`, cure: { values: valuesToSet(command) } };
  const lines = output.split('\n').filter((line) => line.trim() && !/^(?:Warning:|E\d{4} )/.test(line));
  if (isRemovedApi(output)) {
    const api = /no matches for kind "(\w+)" in version "([^"]+)"/.exec(output)?.slice(1).join(' in ') ?? /type "(.*)"/.exec(output)?.[1];
    return { kind: 'mistake', blame: 'course', message: `this version of Kubernetes has no ${api}` };
  }
  const field = /strict decoding error: (.*)/.exec(output)?.[1];
  if (field) return { kind: 'mistake', blame: 'course', message: oneLine(field) };
  const gap = gapOf(command, output);
  if (gap) return gap;
  for (const [kind, pattern] of KINDS) {
    const line = [...lines, reason].find((each) => pattern.test(each));
    if (!line) continue;
    const message = oneLine(line.replace(/^(?:Error from server(?: \(\w+\))?|error|Error): (?:error when \w+ "[^"]*": )?/, ''));
    return { kind, blame: 'course', message, name: pattern.exec(line)!.slice(1).find(Boolean) };
  }
  return { kind: 'other', blame: 'course', message: oneLine(lines.find((line) => COMPLAINT.test(line)) ?? `${reason}: ${command}`) };
}

/** Whether a command has failed although its exit code is 0, as in a pipe or a command substitution. */
export const hidesFailure = (command: string, output: string): boolean =>
  /[^|]\|[^|]|\$\(|`/.test(command) &&
  !/\|\||\b(?:logs|describe|events?|cat|journalctl)\b/.test(command) &&
  /^(?:error: |Error from server|curl: \(\d+\)|\S*sh: \S+: command not found)/m.test(output);

/** yq's flags and its help. */
import { declareFlags, limitsHelp, parseFlags, type Flags, type FlagSpec } from '#stdlib';
import { unsupported } from './node.ts';
import { UNSUPPORTED_OPERATORS } from './syntax.ts';

const flag = (names: string, type: FlagSpec['type'], usage: string): FlagSpec & { readonly usage: string } => ({
  ...declareFlags({ [type]: names })[0]!,
  usage,
});

const FLAGS = [
  flag('csv-separator', 'string', 'the separator of CSV output (default ",")'),
  flag('exit-status,e', 'bool', 'fail unless there is a result other than null or false'),
  flag('expression', 'string', 'the expression, if a file has the same name'),
  flag('from-file', 'string', 'read the expression from a file'),
  flag('help,h', 'bool', 'help for yq'),
  flag('indent,I', 'int', 'the width of one level of indentation (default 2)'),
  flag('inplace,i', 'bool', 'write the result to the first file'),
  flag('input-format,p', 'string', 'yaml, json, base64 or uri (default: by file extension)'),
  flag('no-colors,M', 'bool', "print no colors, which the lab's yq never does"),
  flag('no-doc,N', 'bool', 'print no --- between documents'),
  flag('nul-output,0', 'bool', 'end each result with NUL instead of a newline'),
  flag('null-input,n', 'bool', 'read no input, and start from an empty document'),
  flag('output-format,o', 'string', 'yaml, json, props, csv, tsv, shell, base64 or uri'),
  flag('prettyPrint,P', 'bool', 'use block style, and quotes only where they are needed'),
  flag('properties-array-brackets', 'bool', 'write a[0] instead of a.0'),
  flag('properties-separator', 'string', 'the text between a key and its value (default " = ")'),
  flag('split-exp,s', 'string', 'write each result to the file that this expression names'),
  flag('tojson,j', 'bool', 'deprecated: use -o=json'),
  flag('unwrapScalar,r', 'bool', 'print scalars without quotes (default true for YAML)'),
  flag('version,V', 'bool', 'print the version'),
  flag('yaml-compact-seq-indent,c', 'bool', "don't indent the dashes of a list, like kubectl"),
  flag('yaml-fix-merge-anchor-to-spec', 'bool', "let a map's own keys win over those from <<"),
] as const;

const UNSUPPORTED: readonly FlagSpec[] = declareFlags({
  bool: `colors,C verbose,v csv-auto-parse tsv-auto-parse debug-node-info header-preprocess string-interpolation lua-globals lua-unquoted
    security-disable-env-ops security-disable-file-ops security-enable-system-operator xml-keep-namespace xml-raw-token
    xml-skip-directives xml-skip-proc-inst xml-strict-mode`,
  string: `front-matter,f split-exp-file shell-key-separator lua-prefix lua-suffix xml-attribute-prefix xml-content-name xml-directive-name
    xml-proc-inst-prefix`,
});

/** Throws FlagError, or YqError for a real flag that the lab doesn't have. */
export function readFlags(argv: readonly string[]): Flags {
  const flags = parseFlags(argv, [...FLAGS, ...UNSUPPORTED]);
  const refused = UNSUPPORTED.find(({ name }) => flags.given(name));
  if (refused) throw unsupported(`--${refused.name}`);
  return flags;
}

const LIMITS = limitsHelp([...UNSUPPORTED.map(({ name }) => `--${name}`), ...UNSUPPORTED_OPERATORS]);

export const helpText = (): string => `yq queries and edits YAML and JSON, and keeps comments and the order of keys.

Usage:
  yq [eval|eval-all] [flags] [EXPRESSION] [FILE...]

Examples:
  yq '.spec.replicas' deploy.yaml
  yq -i '.spec.replicas = 3' deploy.yaml
  yq 'select(.kind == "Service") | .metadata.name' all.yaml
  yq '(.spec.containers[] | select(.name == "web")).image = "nginx"' pod.yaml
  yq '. * load("patch.yaml")' deploy.yaml
  kubectl get pod web -o yaml | yq 'del(.status)'
  kubectl get secret db -o yaml | yq '.data.password | @base64d'

Available Commands:
  eval        Run the expression on each document in turn (the default, or e)
  eval-all    Read all documents, and run the expression once (or ea)

Flags:
${FLAGS.map(({ name, short, type, usage }) => `  ${short ? `-${short}, ` : ''}--${name}${type === 'bool' ? '' : ` ${type}`}\n        ${usage}\n`).join('')}${LIMITS}`;

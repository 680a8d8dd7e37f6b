/** Tells from a command's text how a reader would treat it. */

/** A command is judged by its start, which also bounds the cost of the patterns. */
const JUDGED_LENGTH = 500;

/** Leaves out a here-document's text and a comment. */
const headOf = (command: string): string =>
  command
    .slice(0, JUDGED_LENGTH)
    .replaceAll('\\\n', ' ')
    .replace(/(<<.*)\n[^]*/, '$1')
    .replace(/ # .*/g, '')
    .trim();

const KINDS = [
  ['exit', /^(?:exit|logout)(?: \d+)?$/],
  ['background', /[^&]&$/],
  ['other', / (?:--help|-h)$|EDITOR=["']?(?:sed|cat|true)/],
  ['editor', /(?:^|[;&] )(?:sudo |\w+=\S+ )*(?:vim?|nano|emacs|code|gedit|notepad|edit|k(?:ubectl)? (?:-n \S+ |--\S+ )*edit)(?: |$)/],
  [
    'server',
    /(?:^|; |&& )(?:sudo )?(?:k(?:ubectl)? +(?:(?:-n|--namespace|--context|--kubeconfig) [^\s-]\S* +|-\S+ +)*(?:port-forward|proxy)|minikube tunnel)(?: (?:[^&]|&(?=[\d>]))*)?$/,
  ],
  [
    'watch',
    /(?:^|[;&] )watch |\b(?:get|events) [^|;]*(?<= )(?:-A?wA?o?|--watch(?:-only|=true)?)(?:[ |;]|$)|\b(?:logs|tail|journalctl) [^|;]*(?<= )(?:-[fF]u?|--follow)\b/,
  ],
  [
    'watch',
    /\bwhile (?:true|:|sleep)(?![^]*\bbreak\b)|(?:^|-- )(?:ping (?!.*-[cw])|top$|yes$)|\betcdctl .*\bwatch |^k(?:ubectl)? attach(?!.* -(?:t?i|-stdin))/,
  ],
  ['shell', / (?:-it|-ti|-t|--tty)\b.*[ /](?:ba|a|z)?sh$|^(?:ssh \S+|minikube ssh|sudo (?:-[is]|su.*))$/],
  [
    'other',
    /[;&>`]|\$\(|\| *(?! |grep|jq|head|tail|base64|wc|sort)|\b(?:curl|wget) .*(?<= )(?:-[a-zA-Z]*[XdFT]|--(?:request|data|form|json|post|upload|method))/,
  ],
  ['query', /^k(?:ubectl)? (?:-n \S+ )?(?:get|describe|logs|top) |^(?:k(?:ubectl)? exec .* -- )?(?:curl|wget|nslookup|dig) /],
] as const;

/** A `server` and a `watch` run until they're stopped. A `query` changes nothing, so it may be repeated. */
export type CommandKind = (typeof KINDS)[number][0];

export function kindOfCommand(command: string): CommandKind {
  const head = headOf(command);
  const kind = KINDS.find(([, pattern]) => pattern.test(head))?.[0] ?? 'other';
  return kind === 'query' && command.length > JUDGED_LENGTH ? 'other' : kind;
}

/** Returns the relative paths that the first command of a line expects to exist. */
export function pathsReadBy(command: string): string[] {
  const words = headOf(command)
    .split(/[;&|>\n]| -- /)[0]!
    .replace(/["']/g, '')
    .split(/[\s=]+/);
  if (/^(?:curl|wget|touch|mkdir|echo|rm|cp|mv|tee|git|ssh|export)$/.test(words[0]!) || words.includes('logs')) return [];
  const isPath = (word: string, index: number): boolean =>
    /^(?:cd|-f|-k|--filename|--from-(?:env-)?file)$/.test(words[index - 1] ?? '') || /^\.\/|\.(?:ya?ml|json|sh)$/.test(word);
  return words.filter((word, index) => isPath(word, index) && /^[\p{L}\d_.][\p{L}\d_./-]*$/u.test(word));
}

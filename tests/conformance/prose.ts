/** The recordings don't hold Kubernetes' documentation. This takes it out of a command's output in the same way. */
import { createHash } from 'node:crypto';

/** Matches the indented lines below DESCRIPTION or below a field. A field's own line has a tab before its type. */
const DESCRIPTION = /(?<=^DESCRIPTION:\n|^ +enum: .*\n|\t<.*\n)(?! +<)(?:\n* {4}(?!.*\t<).*\n)+/gm;

/** Replaces each description with a hash, so that its words and line breaks still count. The text about quantities is the lab's own. */
const hashDescriptions = (text: string): string =>
  text.replace(DESCRIPTION, (prose) =>
    /^FIELD: .*Quantity>/m.test(text) ? '    <text>\n' : `    <text ${createHash('sha256').update(prose).digest('hex').slice(0, 8)}>\n`,
  );

/** Keeps the fields and types of `kubectl explain`, and the subcommands and usage of a command group's help. */
export function withoutProse(text: string): string {
  if (/^KIND: .*\nVERSION: /m.test(text)) return hashDescriptions(text);
  return text.replace(
    /^[^]*\n(Available Commands:\n(?: .*\n)+)/,
    (_help, list: string) => `<text>\n\n${list.replace(/^( +\S+ +).*/gm, '$1<text>')}`,
  );
}

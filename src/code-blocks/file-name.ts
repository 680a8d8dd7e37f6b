/** Finds the name that a page gives to a manifest's file. */

const FILE_NAME = /^(~\/)?[\p{L}\d_.][\p{L}\d_./-]{0,200}\.(ya?ml|json)$/u;

const namesIn = (text: string): string[] => text.split(/[\s"'`*=“”„()[\],]|[.:](?!\S)/).filter((word) => FILE_NAME.test(word));

/**
 * Looks in the block's title, then in the paragraph or block `before` it, and then in the two `after` it. They may be text or Markdown.
 * Between two manifests, a command that applies a file belongs to the first, and a sentence to the second.
 */
export function fileNameNear({ title = '', before = '', after = '' }): string | undefined {
  const mentioned = namesIn(/ -f |apiVersion/.test(before) ? '' : before).findLast((name) => !name.endsWith('.json'));
  const used = namesIn(after.includes('apiVersion') ? '' : after);
  const name = namesIn(title)[0] ?? mentioned;
  // A sentence often leaves out the folder that the command needs.
  return used.find((path) => path.endsWith(`/${name}`)) ?? name ?? used[0];
}

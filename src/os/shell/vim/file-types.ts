/** Detects a file's type, applies that type's settings and runs autocommands. */
import { baseName } from '../paths.ts';
import { matchesPattern } from '../pattern.ts';
import type { Editor } from './editor.ts';
import { pathOf } from './files.ts';

export const EVENTS = ['filetype', 'bufread', 'bufreadpost', 'bufnewfile', 'bufenter', 'bufwritepre'] as const;

/** Splits `*.{yaml,yml},*.json` into plain patterns. */
const alternatives = (pattern: string): string[] =>
  [...pattern.matchAll(/([^,{]*)(?:\{([^}]*)\}([^,]*))?/g)]
    .flatMap(([, head, choices = '', tail = '']) => choices.split(',').map((one) => head + one + tail))
    .filter(Boolean);

export async function runAutocommands(editor: Editor, ...events: (typeof EVENTS)[number][]): Promise<void> {
  const path = pathOf(editor, editor.file.name);
  for (const { event, pattern, command } of editor.autocommands.filter((one) => events.some((wanted) => wanted === one.event))) {
    const subject = event === 'filetype' ? editor.options.filetype : pattern.includes('/') ? path : baseName(path);
    if (alternatives(pattern).some((one) => matchesPattern(subject, one)))
      await editor.modes.runEx(editor, command).catch((error: unknown) => editor.report(error));
  }
}

export async function setFileType(editor: Editor, type: string): Promise<void> {
  const { options, features } = editor;
  options.filetype = options.syntax = type;
  if (type === 'yaml' && features.plugin)
    Object.assign(options, { expandtab: true, shiftwidth: 2, softtabstop: 2, formatoptions: 'croql' });
  if (type === 'yaml' && features.indent) Object.assign(options, { indentexpr: 'GetYAMLIndent(v:lnum)', smartindent: false });
  await runAutocommands(editor, 'filetype');
}

export async function detectFileType(editor: Editor): Promise<void> {
  const extension = /\.(ya?ml|json|sh)(\.bak|\.orig|~)?$/.exec(editor.file.name)?.[1];
  if (extension && editor.features.detection) await setFileType(editor, extension.replace('yml', 'yaml'));
}

/** Runs `tabernetes check` on a temporary course. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { onTestFinished } from 'vitest';
import { checkCourse } from '../../../../src/authoring/check/index.ts';
import { prepared } from '../../student.ts';

/** Each finding comes with the text of the line that it names. */
export async function check(files: Record<string, string>, ...args: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'my course '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries({ 'course.yaml': 'cluster: { workers: 1 }\npublish: { .: true }', ...files })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), `\ufeff${text.replaceAll('\n', '\r\n')}`);
  }
  const printed: string[] = [];
  const print = (text: string): void => void printed.push(text.replace(folder + sep, ''));
  const exitCode = await checkCourse([folder, ...args], { print, printError: print, prepared });
  const findings = printed.flatMap((text) => {
    const [, file, line, finding] = /^(\S+):(\d+): ((?:error|lacks|warning|skipped): .*)/.exec(text) ?? [];
    return file ? `${files[file]!.split('\n')[Number(line) - 1]!.trim()} ⇒ ${finding}` : [];
  });
  const verdicts = printed.filter((text) => /^\S+: (?:all commands ran|not confirmed|stopped at)/.test(text));
  return { exitCode, findings, verdicts, output: printed.join('\n') };
}

export const fence = (info: string, ...lines: string[]): string => `\n\`\`\`${info}\n${lines.join('\n')}\n\`\`\`\n`;
export const sh = (...lines: string[]): string => fence('sh', '# tabernetes: run', ...lines);
export const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}`;

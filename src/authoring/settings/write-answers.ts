/** Adds entries to `publish` in course.yaml. The rest of the file keeps its comments and its layout. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isMap, parseDocument, stringify } from 'yaml';
import { decode } from '../folder/encoding.ts';
import { COURSE_FILE } from './course-file.ts';

export type Answers = ReadonlyMap<string, boolean>;

export const answerLines = (answers: Answers): string[] => stringify(answers, { lineWidth: 0 }).trimEnd().split('\n');

export function withAnswers(text: string, answers: Answers): string {
  const document = parseDocument(text);
  const old = document.get('publish', true);
  const around = [old, document.contents].find(isMap);
  if (around?.flow) {
    for (const [path, answer] of answers) document.setIn(['publish', path], answer);
    return document.toString({ lineWidth: 0 });
  }
  const lines = isMap(old) ? answerLines(answers) : ['publish:', ...answerLines(answers).map((line) => `  ${line}`)];
  const [start, end] = around?.range ?? [0, text.length];
  const indent = ' '.repeat(around ? start - text.lastIndexOf('\n', start) - 1 : 0);
  const before = text.slice(0, end).replace(/(?<=[^\n])$/, '\n');
  return before + lines.map((line) => `${indent}${line}\n`).join('') + text.slice(end);
}

export function writeAnswers(folder: string, answers: Answers): void {
  const path = join(folder, COURSE_FILE);
  const old = existsSync(path) ? decode(readFileSync(path)) : '';
  const text = withAnswers(old.replace(/\r\n?/g, '\n'), answers);
  writeFileSync(path, old.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text);
}

import { readLesson } from '#lessons';

const file = (body: string, head = ''): string => `---\nid: one\ntitle: One\nminutes: 5\n${head}\n---\n${body}\n`;
export const read = (body: string, head = '', name = 'one.md') => readLesson(file(body, head), name);
export const blocksOf = (text: string, name?: string) => read(`## A\n\n${text}`, '', name).steps[0]!.text;
export const fence = (name: string, text: string): string => `\n~~~${name}\n${text}\n~~~\n`;
export const plain = (text: string) => [{ kind: 'text', text: [text] }];
export const TASK = `## Your turn\n\nDo it.${fence('task', 'setup: [ls]')}${fence('checks', 'a: { says: A, when: "true" }')}${fence('solution', '- ls')}`;

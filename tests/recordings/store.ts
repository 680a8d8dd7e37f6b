/** Keeps recordings beside the compiled sources. A change to the cluster or a lesson thus discards them, and a change to the page doesn't. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compiledFolder } from '../../scripts/compiled-sources.mjs';
import { writeAtomically } from '../../scripts/whole-build.mjs';

const folder: string = process.env['COMPILED_SOURCES'] ?? (await compiledFolder());
const fileOf = (name: string): string => join(folder, `${name}.recording.json`);

export const saveRecording = (name: string, recording: unknown): void =>
  writeAtomically(
    fileOf(name),
    JSON.stringify(recording, (key, value) => (key === 'managedFields' ? undefined : value)),
  );

/** Returns the recording as JSON, which reaches a page much faster than an object. `record` makes one that is missing. */
export async function loadRecording(name: string, record: () => Promise<unknown>): Promise<string> {
  if (!existsSync(fileOf(name))) saveRecording(name, await record());
  return readFileSync(fileOf(name), 'utf8');
}

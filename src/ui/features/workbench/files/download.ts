/** Saves a file or folder of the workstation on the user's device. */
import type { Lab } from '#lab';
import { saveFile } from '../../../components/save-file.ts';

/** Downloads a file, or a folder as a zip archive. Rejects with the errors of `lab.files`. */
export async function downloadPath(lab: Lab, path: string): Promise<void> {
  const entry = await lab.files.stat(path);
  const name = entry?.name || 'files';
  if (entry?.type === 'directory') saveFile(`${name}.zip`, [await lab.files.zip(path)]);
  else saveFile(name, [await lab.files.read(path)]);
}

/** Saves a file or folder of the workstation on the user's device. */
import type { Lab } from '#lab';
import { saveFile } from '../../../components/save-file.ts';

/** A folder becomes a zip archive. Rejects as `lab.files` does. */
export async function downloadPath(lab: Lab, path: string): Promise<void> {
  const entry = await lab.files.stat(path);
  const name = entry?.name || 'files';
  if (entry?.type === 'directory') saveFile(`${name}.zip`, [await lab.files.zip(path)]);
  else saveFile(name, [await lab.files.read(path)]);
}

/** Stands in for the dialog of `showOpenFilePicker`, which a driver can't operate. The page gets a real handle to a real file. */
import type { Page } from 'playwright';

/** Saves the file as an editor would. A handle that the page has kept sees the new text. */
export const saveFile = (page: Page, name: string, text: string): Promise<void> =>
  page.evaluate(
    async (file) => {
      const handle = await (await navigator.storage.getDirectory()).getFileHandle(file.name, { create: true });
      await new Blob([file.text]).stream().pipeTo(await handle.createWritable());
    },
    { name, text },
  );

/** Clicks a button and picks the file. Any later dialog is canceled. */
export async function pickFile(page: Page, button: string, name: string, text: string): Promise<void> {
  await saveFile(page, name, text);
  await page.evaluate(async (picked) => {
    const handles = [await (await navigator.storage.getDirectory()).getFileHandle(picked)];
    const showOpenFilePicker = async () => {
      if (handles.length === 0) throw new DOMException('The user aborted a request.', 'AbortError');
      return handles.splice(0);
    };
    Object.assign(window, { showOpenFilePicker });
  }, name);
  await page.getByRole('button', { name: button }).click();
}

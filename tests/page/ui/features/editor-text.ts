/** Reads a code editor's whole text. Only its visible lines are in the DOM, so this copies it as a user would. */
import type { Locator } from 'playwright';

export async function editorText(textbox: Locator): Promise<string> {
  await textbox.press('ControlOrMeta+a');
  return textbox.evaluate((element) => {
    const clipboardData = new DataTransfer();
    element.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }));
    return clipboardData.getData('text/plain');
  });
}

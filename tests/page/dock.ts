/** Opens the panels and uses the terminal's menu, by real clicks. */
import type { Page } from 'playwright';

type Root = Pick<Page, 'getByRole'>;

export const openTab = (root: Root, name: string | RegExp): Promise<void> => root.getByRole('tab', { name }).click();

export async function terminalMenu(root: Root, item: string): Promise<void> {
  await root.getByRole('button', { name: 'More terminal options' }).click();
  await root.getByRole('menu').getByText(item).click();
}

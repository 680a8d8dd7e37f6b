/** Opens views, scenes, tabs and panels, and uses the terminal's menu, by real clicks. */
import type { Page } from 'playwright';

type Root = Pick<Page, 'getByRole' | 'locator'>;

export const openTab = (root: Root, name: string | RegExp): Promise<void> => root.getByRole('tab', { name }).click();

/** Only a compact page has these tabs. */
export const showTab = (root: Root, tab: 'lesson' | 'view' | 'terminal'): Promise<void> => root.locator(`[data-page-tab=${tab}]`).click();

/** Uses a compact page's menu. */
export async function openView(root: Root, name: string): Promise<void> {
  await root.locator('nav.views [aria-haspopup]').click();
  await root.getByRole('menuitem', { name }).click();
}

/** Uses free play's switcher. */
export const openScene = (root: Root, name: string): Promise<void> =>
  root.locator('.switcher').getByRole('radio', { name, exact: true }).click();

export async function terminalMenu(root: Root, item: string): Promise<void> {
  await root.getByRole('button', { name: 'More terminal options' }).click();
  await root.getByRole('menu').getByText(item).click();
}

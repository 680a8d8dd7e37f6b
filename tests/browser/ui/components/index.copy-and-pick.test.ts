/** The components that take text out of the page, and files into it. */
// @covers src/texts/en/components.ts
import { afterEach, expect, test, vi } from 'vitest';
import { render } from 'vitest-browser-svelte';
import { page, userEvent } from 'vitest/browser';
import CopyField from '../../../../src/ui/components/copy-field.svelte';
import FilePicker from '../../../../src/ui/components/file-picker.svelte';
import { violations } from './support.ts';

afterEach(() => vi.restoreAllMocks());

const press = (name: string) => userEvent.type(page.getByRole('button', { name }), '{Enter}');

test('a copy field says that it has copied, until its text changes', async () => {
  const write = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const { rerender } = await render(CopyField, { label: 'Link', text: 'first' });
  await press('Copy');
  await expect.element(page.getByText('Copied.')).toBeVisible();
  expect(write.mock.calls).toEqual([['first']]);
  expect(await violations()).toEqual([]);
  await rerender({ text: 'second' });
  await expect.element(page.getByRole('textbox', { name: 'Link' })).toHaveValue('second');
  await expect.element(page.getByText('Copied.')).not.toBeInTheDocument();
});

test.each(['one line', 'two\nlines'])('without a clipboard, it shows and selects %j', async (text) => {
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValue(new Error('blocked'));
  await render(CopyField, { text });
  await expect.element(page.getByRole('textbox')).not.toBeInTheDocument();
  await press('Copy');
  await expect.element(page.getByRole('textbox')).toHaveFocus();
  await expect.element(page.getByRole('textbox')).toHaveSelection(text);
  expect(await violations()).toEqual([]);
  await page.getByText(/blocked access/).click();
  await expect.element(page.getByRole('textbox')).not.toBeInTheDocument();
});

test('a file picker opens by keyboard, and forgets its files so that they can be chosen again', async () => {
  const onChosen = vi.fn();
  const { container } = await render(FilePicker, { label: 'Upload', picks: 'files', onChosen });
  const input = container.querySelector('input')!;
  const open = vi.spyOn(input, 'click').mockReturnValue();
  await press('Upload');
  expect(open).toHaveBeenCalledOnce();
  await userEvent.upload(input, [new File(['a'], 'a.yaml'), new File(['b'], 'b.yaml')]);
  expect(onChosen.mock.calls.map(([files]) => files.map(({ name }: File) => name))).toEqual([['a.yaml', 'b.yaml']]);
  expect(input.files).toHaveLength(0);
  expect(await violations()).toEqual([]);
});

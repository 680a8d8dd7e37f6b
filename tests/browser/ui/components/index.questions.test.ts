/** Dialogs and confirmations, by keyboard. */
import { createRawSnippet } from 'svelte';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { render } from 'vitest-browser-svelte';
import { page, userEvent } from 'vitest/browser';
import Confirm from '../../../../src/ui/components/confirm.svelte';
import Dialog from '../../../../src/ui/components/dialog.svelte';
import { ask } from '../../../../src/ui/components/question.ts';
import { violations } from './support.ts';

const button = (name: string) => page.getByRole('button', { name });

beforeEach(() => {
  const opener = document.body.appendChild(Object.assign(document.createElement('button'), { textContent: 'Open' }));
  opener.focus();
  return () => opener.remove();
});

test.each([
  ['{Enter}', false],
  ['{Escape}', false],
  ['{Shift>}{Tab}{/Shift}{Enter}', true],
])('a confirmation answers %s with %s, and returns the focus', async (keys, isConfirmed) => {
  const [onAnswer, onOuterKey] = [vi.fn(), vi.fn()];
  addEventListener('keydown', onOuterKey);
  onTestFinished(() => removeEventListener('keydown', onOuterKey));
  await render(Confirm, { question: 'Delete web?', action: 'Delete', onAnswer });
  expect(await violations()).toEqual([]);
  await userEvent.keyboard(keys);
  expect(onAnswer.mock.calls).toEqual([[isConfirmed]]);
  expect(onOuterKey.mock.calls.map(([{ key }]) => key)).not.toContain('Escape');
  await expect.element(button('Open')).toHaveFocus();
});

test.each([
  ['{Enter}', ''],
  ['{Escape}', ''],
  ['{Tab}{Enter}', 'delete'],
])('a modal question answers %s with "%s", and returns the focus', async (keys, expected) => {
  const answer = ask({ title: 'Delete web?', lines: ['Its pods stop.'], answers: [{ id: 'delete', label: 'Delete' }] });
  await expect.element(page.getByRole('alertdialog', { name: 'Delete web?' })).toHaveAccessibleDescription('Its pods stop.');
  expect(await violations()).toEqual([]);
  await userEvent.keyboard(keys);
  expect(await answer).toBe(expected);
  await expect.element(button('Open')).toHaveFocus();
});

test('a question for a name keeps the extension, and stays open if the name is refused', async () => {
  const submit = vi.fn().mockRejectedValueOnce('The name is taken.');
  const answer = ask({ title: 'Rename', answers: [{ id: 'ok', label: 'Rename' }], field: { value: 'a.yaml', submit, errorText: String } });
  await expect.element(page.getByRole('textbox', { name: 'Name' })).toHaveFocus();
  await userEvent.keyboard('web{Enter}');
  await expect.element(page.getByRole('alert')).toMatchTextContent('The name is taken.');
  await userEvent.keyboard('2{Enter}');
  expect(await answer).toBe('ok');
  expect(submit.mock.calls).toEqual([['web.yaml'], ['web2.yaml']]);
});

test('a full dialog fits the window, and starts on its Close button', async () => {
  const onClose = vi.fn();
  await render(Dialog, { heading: 'Class', size: 'full', onClose, children: createRawSnippet(() => ({ render: () => '<p>Results</p>' })) });
  await expect.element(page.getByRole('dialog', { name: 'Class' })).toBeInViewport({ ratio: 0.999 });
  expect(await violations()).toEqual([]);
  await userEvent.keyboard('{Enter}');
  await expect.poll(() => onClose.mock.calls).toEqual([['']]);
});

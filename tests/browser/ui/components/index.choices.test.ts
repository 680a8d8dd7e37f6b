/** Buttons, notices, tabs, toggle groups and choice cards, by keyboard. */
import { createRawSnippet } from 'svelte';
import { expect, test, vi } from 'vitest';
import { render } from 'vitest-browser-svelte';
import { page, userEvent } from 'vitest/browser';
import Button from '../../../../src/ui/components/button.svelte';
import ChoiceCards from '../../../../src/ui/components/choice-cards.svelte';
import Notice from '../../../../src/ui/components/notice.svelte';
import Tabs from '../../../../src/ui/components/tabs.svelte';
import ToggleGroup from '../../../../src/ui/components/toggle-group.svelte';
import { violations } from './support.ts';

const items = ['one', 'two', 'three'];
const choices = items.map((id) => ({ id }));
const text = createRawSnippet(() => ({ render: () => '<span>Text</span>' }));
const children = createRawSnippet((item: () => string | { id: string }) => ({
  render: () => `<span>${Object(item()).id ?? item()}</span>`,
}));

async function press(role: 'tab' | 'radio' | 'button', keys: string): Promise<void> {
  expect(await violations()).toEqual([]);
  page.getByRole(role).first().element().focus();
  await userEvent.keyboard(keys);
}

test.each([undefined, 'primary', 'destructive', 'quiet', 'link'])(
  'a button of the variant %s submits no form by itself',
  async (variant) => {
    const onclick = vi.fn();
    await render(Button, { variant, onclick, children: text });
    await press('button', '{Enter} ');
    expect(onclick).toHaveBeenCalledTimes(2);
    await expect.element(page.getByRole('button')).toHaveAttribute('type', 'button');
  },
);

test.each([
  ['info', 0],
  ['warning', 0],
  ['error', 1],
])('a notice of the tone %s makes %i alerts', async (tone, alerts) => {
  await render(Notice, { tone, children: text });
  expect(page.getByRole('alert').elements()).toHaveLength(alerts);
  expect(await violations()).toEqual([]);
});

test.each([
  ['{ArrowRight}', [], []],
  ['{ArrowRight}{Enter}', ['two'], []],
  ['{ArrowLeft} ', ['three'], []],
  ['{Enter}', ['one'], []],
  ['{Tab}{Enter}', [], ['one']],
])('among tabs, %s opens %j and closes %j', async (keys, opened, closed) => {
  const [onChoose, onClose] = [vi.fn(), vi.fn()];
  await render(Tabs, { label: 'Files', items, chosen: 'one', onChoose, onClose, closeLabel: (item: string) => `Close ${item}`, children });
  await press('tab', keys);
  expect([onChoose.mock.calls.flat(), onClose.mock.calls.flat()]).toEqual([opened, closed]);
});

test('a toggle group always keeps one choice, and shows the one that its owner names', async () => {
  const onChoose = vi.fn();
  const { rerender } = await render(ToggleGroup, { label: 'Scene', items, labelOf: String, chosen: 'one', onChoose });
  await press('radio', ' {End} ');
  expect(onChoose.mock.calls).toEqual([['three']]);
  await expect.element(page.getByRole('radio', { checked: true })).toHaveTextContent('one');
  await rerender({ chosen: 'two' });
  await expect.element(page.getByRole('radio', { checked: true })).toHaveTextContent('two');
});

test('the arrow keys pass over choice cards without answering, and the verdict is in words', async () => {
  const onChoose = vi.fn();
  const { rerender } = await render(ChoiceCards, { choices, chosen: undefined, onChoose, children });
  await press('radio', '{ArrowDown}{ArrowDown} ');
  expect(onChoose.mock.calls).toEqual([['three']]);
  await rerender({ chosen: 'three', answer: 'one' });
  for (const name of ['one Correct answer', 'three Your answer']) await expect.element(page.getByRole('radio', { name })).toBeVisible();
  expect(await violations()).toEqual([]);
});

test('choice cards can be put in order, and taken out again', async () => {
  const onChoose = vi.fn();
  await render(ChoiceCards, { choices, chosen: ['three', 'one'], onChoose, children });
  await expect.element(page.getByRole('button', { name: '2 one', pressed: true })).toBeVisible();
  await press('button', ' {ArrowDown} ');
  expect(onChoose.mock.calls).toEqual([['one'], ['two']]);
});

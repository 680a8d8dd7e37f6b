/** Lets the learner type a command without clicking the terminal first. The first letter opens it, and isn't lost. */
import type { Views } from '../../state/context.ts';

/** The places that use letters themselves. */
const OWN_KEYS = 'input,textarea,select,dialog,[contenteditable],[popover],[role=menu],.replay';

/** Handles the window's `keydown` while the terminal is below the map. */
export function typeIntoTerminal(event: KeyboardEvent, { terminals }: Views): void {
  const { key = '', target, ctrlKey, altKey, metaKey, defaultPrevented, isComposing } = event;
  if (ctrlKey || altKey || metaKey || defaultPrevented || isComposing || !terminals.front) return;
  // A screen reader uses letters to move around the page.
  if (terminals.isScreenReaderMode) return;
  if (!(target instanceof Element) || target.closest(OWN_KEYS)) return;
  // The focus may take a moment to arrive. Until then, every key that is part of a line follows the first.
  const isPartOfLine = terminals.isKeyboardWanted && (key.length === 1 || key === 'Enter');
  if (!/^[a-z]$/i.test(key) && !isPartOfLine) return;
  event.preventDefault();
  terminals.focus();
  terminals.front.send(key === 'Enter' ? '\r' : key, true);
}

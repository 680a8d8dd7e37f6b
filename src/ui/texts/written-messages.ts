/** The messages that can't be derived from their functions, because those compute with an argument or look it up. */
import type { FlatTexts } from '../i18n/overlay.ts';

export const writtenMessages = (): FlatTexts => ({});

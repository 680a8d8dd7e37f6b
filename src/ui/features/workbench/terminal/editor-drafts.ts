/** Backs up the unsaved text of vim and nano, which they send to their terminal in escape sequences (src/os/shell/command-marks.ts). */
import { decodeBase64Text } from '#stdlib';
import type { Views } from '../../../state/context.ts';
import { placeOf } from '../../../state/place.ts';
import { newFileId } from '../../../state/device/recovered-files.svelte.ts';

export interface EditorDrafts {
  /** Records an editor's unsaved text. The arguments are the fields of a `draft` escape sequence. */
  report(editor: string, name?: string, text?: string): void;
  /** Call it when the editors have exited. Any unsaved text that they left becomes a recovered file. */
  release(): void;
}

export function editorDrafts(views: Views): EditorDrafts {
  const { recovered } = views;
  const { key: place, title: origin } = placeOf(views);
  const ids = new Map<string, string>();
  return {
    report(editor, name = '', text) {
      const id = ids.get(editor) ?? newFileId();
      ids.set(editor, id);
      if (text === undefined) recovered.remove(id);
      else
        recovered.keepDraft({ id, path: decodeBase64Text(name) || 'unnamed.txt', data: decodeBase64Text(text), origin, draft: { place } });
    },
    release: () => ids.forEach((id) => recovered.release(id)),
  };
}

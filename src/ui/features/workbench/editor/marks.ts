/** Draws errors in the editor: a tinted line, a wavy underline, and the message after the line's text. */
import { StateEffect, StateField, type EditorState, type Range } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';

export interface Mark {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

class MessageWidget extends WidgetType {
  readonly message: string;

  constructor(message: string) {
    super();
    this.message = message;
  }

  override eq(other: MessageWidget): boolean {
    return other.message === this.message;
  }

  /** The message is hidden from screen readers, which would read it as part of the file. They get an announcement instead. */
  toDOM(): HTMLElement {
    const element = Object.assign(document.createElement('span'), { className: 'cm-problemMessage', textContent: `✕ ${this.message}` });
    element.setAttribute('aria-hidden', 'true');
    return element;
  }

  override ignoreEvent(): boolean {
    return false;
  }
}

function decorate(marks: readonly Mark[], { doc }: EditorState): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  for (const [index, { from, to, message }] of marks.entries()) {
    const line = doc.lineAt(from);
    const end = Math.min(to, line.to);
    if (end > from) ranges.push(Decoration.mark({ class: 'cm-problem' }).range(from, end));
    // Show only the first message of a line. F8 moves to the other errors.
    if (index > 0 && marks[index - 1]!.from >= line.from) continue;
    ranges.push(Decoration.line({ class: 'cm-problemLine' }).range(line.from));
    ranges.push(Decoration.widget({ widget: new MessageWidget(message), side: 1 }).range(line.to));
  }
  return Decoration.set(ranges, true);
}

/** Creates the extension that holds an editor's marks, and the effect that replaces them. Marks are sorted by position. */
export function createMarks() {
  const replace = StateEffect.define<readonly Mark[]>();
  const field = StateField.define<readonly Mark[]>({
    create: () => [],
    update(marks, { effects, changes, docChanged, startState }) {
      const replacement = effects.findLast((effect) => effect.is(replace));
      if (replacement) return replacement.value;
      if (!docChanged) return marks;
      // An edited line loses its mark until the next check.
      const isUntouched = ({ from }: Mark): boolean =>
        !changes.touchesRange(startState.doc.lineAt(from).from, startState.doc.lineAt(from).to);
      return marks.filter(isUntouched).map((mark) => ({ ...mark, from: changes.mapPos(mark.from), to: changes.mapPos(mark.to) }));
    },
    provide: (self) => EditorView.decorations.compute([self], (state) => decorate(state.field(self), state)),
  });
  return { field, replace };
}

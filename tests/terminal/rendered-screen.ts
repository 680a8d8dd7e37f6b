/** This terminal emulator turns a program's output into what a person would see. It's the page's xterm.js without the DOM. */
import { createRequire } from 'node:module';
import { useShellWidths } from '../../src/ui/features/workbench/terminal/cell-widths.ts';

// Both packages are CommonJS bundles whose names Node can't import.
const load = createRequire(import.meta.url);
const { Terminal } = load('@xterm/headless') as typeof import('@xterm/headless');

export interface Size {
  readonly columns: number;
  readonly rows: number;
}

export class RenderedScreen {
  readonly xterm;
  /** Everything that was written, with its escape sequences. */
  output = '';

  constructor({ columns, rows }: Size) {
    this.xterm = new Terminal({ cols: columns, rows, scrollback: 100_000, allowProposedApi: true });
    useShellWidths(this.xterm.unicode);
  }

  write(text: string): void {
    this.output += text;
    this.xterm.write(text);
  }

  /** Waits until everything that was written is on the screen. */
  flush(): Promise<void> {
    return new Promise((resolve) => this.xterm.write('', resolve));
  }

  /** The visible rows, without trailing blanks. */
  get rows(): string[] {
    const buffer = this.xterm.buffer.active;
    return Array.from({ length: this.xterm.rows }, (_, row) =>
      buffer
        .getLine(buffer.baseY + row)!
        .translateToString()
        .trimEnd(),
    );
  }

  /** The visible rows as one text. */
  get text(): string {
    return this.rows.join('\n').trimEnd();
  }

  /** The scrollback and the visible rows, with wrapped rows joined. */
  get buffer(): string {
    const buffer = this.xterm.buffer.active;
    let text = '';
    for (let row = 0; row < buffer.length; row++) {
      const line = buffer.getLine(row)!;
      text += (row === 0 || line.isWrapped ? '' : '\n') + line.translateToString(true);
    }
    return text.trimEnd();
  }

  get cursor(): { row: number; column: number } {
    const { cursorX, cursorY } = this.xterm.buffer.active;
    return { row: cursorY, column: cursorX };
  }
}

/** Remembers what the page has called saved and which results it has had, and finds them again. */
import { storedText, storedValues, until, type LabPage } from '../../lab-page.ts';

/** After a click on one of these, the user can't expect to find their earlier files. */
const DESTRUCTIVE =
  /^(Delete|Löschen|Endgültig|Alles löschen|Rename|Umbenennen|Don’t save|Nicht speichern|Discard (my )?changes|.*Änderungen verwerfen)/;

interface Entry {
  readonly path: string;
  /** It's a single character, so later typing can't split it. */
  readonly text: string;
  readonly query: string;
}

export class Ledger {
  entries: Entry[] = [];
  readonly results = new Map<string, number>();
  #count = 0;

  constructor(private readonly tab: LabPage) {}

  async start() {
    await this.tab.context.exposeFunction('noteClick', (label: string) => void (DESTRUCTIVE.test(label) && (this.entries = [])));
    await this.tab.context.addInitScript(
      `addEventListener('click', ({ target }) => noteClick(target.closest?.('button')?.textContent.trim() ?? ''), true)`,
    );
  }

  nextFile(): Entry {
    const count = ++this.#count;
    return { path: `file-${count}.txt`, text: String.fromCodePoint(0x4e00 + count), query: new URL(this.tab.page.url()).search };
  }

  async checkResults() {
    for (const [key, name] of [
      ['progress', 'lessons'],
      ['tasks', 'tasks'],
      ['quizzes', 'quizzes'],
    ] as const) {
      const { resets = 0, [name]: records = {} } = JSON.parse((await storedText(this.tab.page, `tabernetes-${key}`)) ?? '{}');
      const prefix = `${name} after ${resets} resets: `;
      const known = [...this.results.keys()].flatMap((each) => (each.startsWith(prefix) ? each.slice(prefix.length) : []));
      for (const id of [...known, ...Object.keys(records)]) {
        const { passed, best } = records[id] ?? {};
        const now: number = passed?.length ?? best?.points ?? best?.right ?? 0;
        if (now < (this.results.get(prefix + id) ?? 0)) throw new Error(`${prefix}${id} fell to ${now}`);
        this.results.set(prefix + id, now);
      }
    }
  }

  /** Each file has to be in Recovered files or on the cluster where it was written. Which exam task that was, the URL doesn't say. */
  async findFiles() {
    const { tab } = this;
    let reopened: string | undefined;
    for (const { path, text, query } of this.entries) {
      const isRecovered = async () =>
        ((await storedValues(tab.page, 'files', '')) as { data: string }[]).some(({ data }) => Buffer.from(data).toString().includes(text));
      if ((await isRecovered()) || JSON.stringify(await storedValues(tab.page, 'attempts', 'body/exam/')).includes(`/${path}`)) continue;
      if (query !== reopened) await tab.page.goto('about:blank').then(() => tab.open(query));
      reopened = query;
      const read = (name: string) => lab.files.readText(name).catch(() => lab.machines.powerOn('workstation').then(String, String));
      await until(
        `${path} of ${query} is found`,
        async () => (await isRecovered()) || (await tab.page.evaluate(read, path)).includes(text),
        30_000,
      );
    }
  }
}

/** Reads a mapping in a configuration file as strictly as Go's YAML decoder. Fields that are never read are reported as ignored. */
import { readYamlStrict } from '#stdlib/yaml';
import { errorMessage } from '#stdlib';
import { durationMs, fail, ownValue, Unsupported, type Labels } from './model.ts';

interface Source {
  readonly text: string;
  /** One set for each section, with the names of its unread fields, or the reason why the whole section was skipped. */
  readonly ignored: Set<string>[];
}

/** One mapping of a configuration file. Its read methods throw if a field has the wrong type. */
export class Section {
  private readonly fields: Readonly<Record<string, unknown>>;
  private readonly unread: Set<string>;

  constructor(
    private readonly source: Source,
    value: unknown,
    name: string,
  ) {
    this.fields = (value ?? {}) as Record<string, unknown>;
    if (typeof this.fields !== 'object' || Array.isArray(value)) this.mistyped(name, value, 'config.plain');
    this.unread = new Set(Object.keys(this.fields));
    source.ignored.push(this.unread);
  }

  /** Throws a YAML unmarshal error. The reported line is that of the first field in the file with this name. */
  private refuse(name: string, why: string): never {
    const line = this.source.text.split('\n').findIndex((text) => text.split(/[\s{,]/).includes(`${name}:`));
    return fail(`yaml: unmarshal errors:\n  line ${line + 1 || 1}: ${why}`);
  }

  private mistyped(name: string, value: unknown, type: string): never {
    return this.refuse(
      name,
      `cannot unmarshal !!${Array.isArray(value) ? 'seq' : typeof value === 'object' ? 'map' : `str \`${value as string}\``} into ${type}`,
    );
  }

  private read(name: string): unknown {
    this.unread.delete(name);
    return ownValue(this.fields, name) ?? undefined;
  }

  private list(name: string, type: string): unknown[] {
    const value = this.read(name) ?? [];
    return Array.isArray(value) ? value : this.mistyped(name, value, type);
  }

  get names(): string[] {
    return Object.keys(this.fields);
  }

  text(name: string, fallback = ''): string {
    const value = this.read(name) ?? fallback;
    return typeof value === 'object' ? this.mistyped(name, value, 'string') : `${value as string}`;
  }

  durationMs(name: string, fallbackMs = 0): number {
    return durationMs(this.text(name, '0')) || fallbackMs;
  }

  texts(name: string): string[] {
    return this.list(name, '[]string').map(String);
  }

  labels(name: string): Labels {
    const section = this.section(name);
    return Object.fromEntries(section.names.map((label) => [label, section.text(label)]));
  }

  section(name: string): Section {
    return new Section(this.source, this.read(name), name);
  }

  /** Reads each entry of a list, and leaves out those that throw Unsupported. */
  each<T>(name: string, read: (entry: Section) => T): T[] {
    return this.list(name, '[]config.plain').flatMap((value) => {
      const entry = new Section(this.source, value, name);
      try {
        return [read(entry)];
      } catch (error) {
        if (!(error instanceof Unsupported)) throw error;
        entry.unread.clear();
        entry.unread.add(`an entry of ${name}: ${error.message}`);
        return [];
      }
    });
  }

  /** Throws for an unread field, unless its name matches `real`, the pattern of other fields that the real Prometheus accepts. */
  refuseOthers(type: string, real?: RegExp): void {
    for (const name of this.unread) if (!real?.test(name)) this.refuse(name, `field ${name} not found in type ${type}`);
  }
}

/** Parses a file with `read`, and adds the unread fields to `ignored`. */
export function readSections<T>(text: string, ignored: Set<string>, read: (top: Section) => T): T {
  const source: Source = { text, ignored: [] };
  let value: unknown;
  try {
    value = readYamlStrict(text);
  } catch (error) {
    fail(errorMessage(error));
  }
  const result = read(new Section(source, value, ''));
  for (const names of source.ignored) for (const name of names) ignored.add(name);
  return result;
}

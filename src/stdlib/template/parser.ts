/**
 * Parses a Go template into nodes, with the error messages of Go's text/template.
 * It reads the actions in one flat loop. A node joins the tree as soon as it opens, and a stack of open sections says where the next one goes.
 */
import { stringValue } from './constants.ts';
import type { Block, Node } from './nodes.ts';
import { checkDepth, readPipeline, type Scope } from './pipelines.ts';
import { TokenReader } from './token-reader.ts';
import type { GoFunctions } from './values.ts';

/** A named template. The offsets in its nodes refer to `source`, which is the text of the whole file. */
export interface Definition {
  readonly name: string;
  readonly file: string;
  readonly source: string;
  readonly nodes: readonly Node[];
}

/** A parsed file, with the templates of its `define` and `block` actions. */
export interface Template extends Definition {
  readonly defined: ReadonlyMap<string, Definition>;
}

/** The file itself, or the part from an opening action to its `{{end}}`. */
interface Section {
  readonly keyword: Block['type'] | 'define' | 'block' | undefined;
  readonly scope: Scope;
  /** The list that the next node is added to. */
  nodes: Node[];
  canBreak: boolean;
  /** The node that an `{{else}}` would attach to. */
  branch?: { other: Block['other'] } | undefined;
  /** The name of the template that the section defines. */
  readonly name?: string;
}

const hasContent = ({ nodes }: Definition): boolean => nodes.some((node) => node.type !== 'text' || node.text.trim() !== '');

/** Stores a definition by its name. An empty definition never replaces an existing one. */
export function addDefinition(set: Map<string, Definition>, definition: Definition): void {
  if (!set.has(definition.name) || hasContent(definition)) set.set(definition.name, definition);
}

/** Builds a template's tree from its tokens. Each method that reads an action stops at its `}}`, because most errors point there. */
class TreeBuilder {
  readonly #defined = new Map<string, Definition>();
  readonly #outer: Section[] = [];
  #section: Section;

  constructor(
    private readonly tokens: TokenReader,
    functions: GoFunctions,
  ) {
    const scope = { functions, variables: new Map(), isOpen: true };
    this.#section = { keyword: undefined, scope, nodes: [], canBreak: false };
  }

  build(): Template {
    const { tokens } = this;
    while (tokens.current.kind !== 'end') {
      if (tokens.current.kind === 'error') tokens.refuse(tokens.current.text);
      const { kind, text } = tokens.take();
      if (kind === 'text') {
        this.#section.nodes.push({ type: 'text', text });
      } else {
        this.#readAction();
        tokens.take();
      }
    }
    if (this.#section.keyword) tokens.refuse('unexpected EOF');
    return { ...this.#definition(tokens.file), defined: this.#defined };
  }

  #readAction(): void {
    const { tokens } = this;
    const { nodes, scope, canBreak } = this.#section;
    if (tokens.current.text === 'define' && this.#section.keyword) tokens.refuseIn('command');
    const keyword = tokens.current.kind === 'keyword' ? tokens.take().text : undefined;
    if (keyword === 'if' || keyword === 'with' || keyword === 'range') {
      this.#open({ keyword, scope: { ...scope }, nodes, canBreak: canBreak || keyword === 'range' });
      this.#addBranch(keyword);
    } else if (keyword === 'define' || keyword === 'block' || keyword === 'template') {
      this.#readNamed(keyword);
    } else if (keyword === 'break' || keyword === 'continue') {
      this.#requireBraces(`{{${keyword}}}`);
      nodes.push(canBreak ? { type: keyword } : tokens.refuse(`{{${keyword}}} outside {{range}}`));
    } else if (keyword === 'else') {
      this.#switchBranch();
    } else if (keyword === 'end') {
      this.#close();
    } else {
      nodes.push({ type: 'action', pipe: readPipeline(tokens, scope, 'command', this.#outer.length) });
    }
  }

  /** Reads an action that names a template: `template` calls it, `define` starts it, and `block` does both. */
  #readNamed(keyword: 'define' | 'block' | 'template'): void {
    const { tokens } = this;
    const { nodes, scope } = this.#section;
    const context = `${keyword} clause`;
    const { kind, text, at } = tokens.current;
    const name = kind === 'string' ? stringValue(text, tokens.refuse) : tokens.refuseIn(context);
    tokens.take();
    const hasPipe = keyword === 'block' || tokens.current.kind !== 'right';
    if (keyword === 'define') this.#requireBraces(context);
    else nodes.push({ type: 'template', at, name, pipe: hasPipe ? readPipeline(tokens, scope, context, this.#outer.length) : undefined });
    if (keyword !== 'template') this.#open({ keyword, name, scope: { ...scope, variables: new Map() }, nodes: [], canBreak: false });
  }

  /** Adds a conditional node, and continues in its body. */
  #addBranch(type: Block['type']): void {
    const section = this.#section;
    const pipe = readPipeline(this.tokens, section.scope, type, this.#outer.length - 1);
    const branch = { type, pipe, body: [], other: undefined };
    section.nodes.push(branch);
    section.nodes = branch.body;
    section.branch = branch;
  }

  /** Handles `{{else}}`. It reuses the open section, so that one `{{end}}` closes a whole chain of `{{else if}}`. */
  #switchBranch(): void {
    const { tokens } = this;
    const section = this.#section;
    const { text } = tokens.current;
    const isChained = text === 'if' || text === 'with';
    if (!isChained) this.#requireBraces('else');
    if (!section.keyword) tokens.refuse('unexpected {{else}}');
    if (section.name !== undefined) tokens.refuse(`unexpected {{else}} in ${section.keyword} clause`);
    const branch = section.branch ?? tokens.refuse('expected end; found {{else}}');
    branch.other = section.nodes = [];
    section.branch = undefined;
    section.canBreak = this.#outer.at(-1)!.canBreak;
    if (!isChained) return;
    if (text !== section.keyword) tokens.refuseIn('input');
    tokens.take();
    this.#addBranch(text);
  }

  #open(section: Section): void {
    this.#outer.push(this.#section);
    this.#section = section;
    checkDepth(this.tokens, this.#outer.length);
  }

  #close(): void {
    this.#requireBraces('end');
    const { name, scope } = this.#section;
    if (name !== undefined) {
      const [earlier, definition] = [this.#defined.get(name), this.#definition(name)];
      if (earlier && hasContent(definition) && hasContent(earlier))
        this.tokens.refuse(`template: multiple definition of template ${JSON.stringify(name)}`);
      addDefinition(this.#defined, definition);
    }
    scope.isOpen = false;
    this.#section = this.#outer.pop() ?? this.tokens.refuse('unexpected {{end}}');
  }

  #requireBraces(context: string): void {
    if (this.tokens.current.kind !== 'right') this.tokens.refuseIn(context);
  }

  #definition(name: string): Definition {
    return { name, file: this.tokens.file, source: this.tokens.source, nodes: this.#section.nodes };
  }
}

/** Throws an Error for the first problem in the source. A template may call only the given functions. */
export function parseTemplate(name: string, source: string, functions: GoFunctions): Template {
  return new TreeBuilder(new TokenReader(name, source), functions).build();
}

/** Runs the templates of a chart, with `include` and `tpl`, which run templates from inside a template. */
import { errorMessage, quoteGo } from '#stdlib';
import {
  addDefinition,
  executeTemplate,
  fail,
  goFunction,
  parseTemplate,
  TemplateError,
  TemplateLimitError,
  type Budget,
  type Definition,
  type GoFunctions,
  type Template,
} from '#stdlib/template';

/** The maximum nesting depth of templates. Helm allows 1,000 levels, but that would overflow a web worker's stack. */
const INCLUDE_DEPTH_MAX = 200;
/** The maximum number of execution steps for all templates of a chart and its subcharts together. */
const STEPS_MAX = 10_000_000;
/** Parsing costs about one step for this many characters. */
const CHARACTERS_PER_STEP = 2;
/** The template name that Helm gives to the string passed to `tpl`. */
const TPL_NAME = 'gotpl';

/** `include` was given a name that no file defines. */
export class MissingTemplateError extends Error {}

type Definitions = ReadonlyMap<string, Definition>;

/** Finds the templates of a chart and its subcharts by name, and runs them. */
export class TemplateRunner {
  readonly functions: GoFunctions;
  readonly #missingKey: 'zero' | 'error';
  readonly #budget: Budget = { steps: 0, stepsMax: STEPS_MAX };
  /**
   * A stack of template definitions: the chart's first, then one set for each running `tpl` call. This has the same effect as Helm's
   * copying all definitions for each call.
   */
  readonly #scopes: Definitions[] = [];
  readonly #parsed = new Map<string, Template>();
  #depth = 0;

  constructor(functions: GoFunctions, isStrict: boolean) {
    this.#missingKey = isStrict ? 'error' : 'zero';
    this.functions = {
      ...functions,
      include: goFunction(['string', 'any'], (name, data) => this.#include(name, data)),
      tpl: goFunction(['string', 'any'], (text, data) => this.#tpl(text, data)),
    };
  }

  /** Registers the files and their named templates. A later definition replaces an earlier one. */
  define(templates: readonly Template[]): void {
    const definitions = new Map<string, Definition>();
    for (const template of templates) for (const one of [template, ...template.defined.values()]) addDefinition(definitions, one);
    this.#scopes.push(definitions);
  }

  /** Returns a file's text. Go prints `<no value>` for nil, and Helm removes that afterward. */
  render(template: Definition, data: unknown): string {
    return this.#execute(template, data).replaceAll('<no value>', '');
  }

  readonly #find = (name: string): Definition | undefined => this.#scopes.findLast((scope) => scope.has(name))?.get(name);

  #execute(definition: Definition, data: unknown): string {
    // Throw a RangeError, which isn't wrapped at every nesting level like other errors, so that the message stays short.
    if (this.#depth >= INCLUDE_DEPTH_MAX)
      throw new RangeError(`rendering template has a nested reference name: ${definition.name}: unable to execute template`);
    this.#depth++;
    try {
      const options = { functions: this.functions, missingKey: this.#missingKey, find: this.#find, budget: this.#budget };
      return executeTemplate(definition, data ?? undefined, options);
    } finally {
      this.#depth--;
    }
  }

  #include(name: string, data: unknown): string {
    const definition = this.#find(name);
    if (!definition) throw new MissingTemplateError(`template: no template ${quoteGo(name)} associated with template "${TPL_NAME}"`);
    return this.#execute(definition, data);
  }

  #parse(text: string): Template {
    try {
      const template = this.#parsed.get(text) ?? parseTemplate(TPL_NAME, text, this.functions);
      if (!this.#parsed.has(text)) this.#budget.steps += text.length / CHARACTERS_PER_STEP;
      this.#parsed.set(text, template);
      return template;
    } catch (error) {
      return fail(`cannot parse template ${quoteGo(text)}: ${errorMessage(error)}`);
    }
  }

  #tpl(text: string, data: unknown): string {
    if (!text.includes('{{')) return text.replaceAll('<no value>', '');
    const template = this.#parse(text);
    this.#scopes.push(template.defined);
    try {
      return this.render(template, data);
    } catch (error) {
      if (!(error instanceof TemplateError) || error instanceof TemplateLimitError) throw error;
      return fail(`error during tpl function execution for ${quoteGo(text)}: ${error.message}`);
    } finally {
      this.#scopes.pop();
    }
  }
}

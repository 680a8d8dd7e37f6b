/** Checks a file document by document. It remembers each result, so typing in one document doesn't parse the others again. */
import { checkDocument, type CheckOptions, type DocumentResult } from './document.ts';

/** Size limits for checking, because parsing a document can't be interrupted. Comment lines are cheap, so they don't count. */
const DOCUMENT_MAX = 150_000;
const DOCUMENT_LINES_MAX = 4000;
const FILE_MAX = 5_000_000;

/** A document's result, with offsets into the file. */
export interface CheckedDocument extends DocumentResult {
  readonly from: number;
}

/** Matches the `---` lines at which Kubernetes splits a file before parsing it. */
const DOCUMENT_SEPARATOR = /^---(?:[ \t].*|\r)?$/gm;

/**
 * Whether the text is a Go template rather than YAML. `{{ }}` in a block scalar or in quotes may be plain data, such as a Prometheus rule,
 * so it counts only if it uses Helm's objects, such as `.Values`.
 */
function isTemplate(text: string): boolean {
  if (!text.includes('{{')) return false;
  const isManifest = /^kind:/m.test(text);
  let blockIndent = Infinity;
  for (const line of text.split('\n')) {
    const indent = line.search(/\S/);
    if (indent < 0) continue;
    const isComment = line[indent] === '#';
    if (isManifest && !isComment && /\{\{[^{}]{0,200}(?:\.(?:Values|Release|Chart|Files)\b|include ")/.test(line)) return true;
    if (indent > blockIndent || isComment) continue;
    if (/^[ -]*(?:[^\s"'#]+: +)?\{\{/.test(line)) return true;
    blockIndent = /[:-] +[|>][-+\d]*\s*(?:#.*)?$/.test(line) ? indent : Infinity;
  }
  return false;
}

export class FileChecker {
  readonly #options: CheckOptions;
  #results = new Map<string, DocumentResult>();

  /** Create a new checker when the options or the schemas change. */
  constructor(options: CheckOptions) {
    this.#options = options;
  }

  /** Yields after each document, so that the caller can pause. */
  *check(text: string): Generator<CheckedDocument> {
    if (text.length > FILE_MAX) return yield { from: 0, problems: [], note: ['tooLarge'] };
    if (!this.#options.isJson && isTemplate(text)) return yield { from: 0, problems: [], note: ['template'] };
    const used = new Map<string, DocumentResult>();
    let from = 0;
    for (const separator of [...text.matchAll(DOCUMENT_SEPARATOR), undefined]) {
      const document = text.slice(from, separator?.index);
      const result = used.get(document) ?? this.#results.get(document) ?? this.#checkDocument(document);
      used.set(document, result);
      const problems = result.problems.map((problem) => ({ ...problem, from: from + problem.from, to: from + problem.to }));
      yield { from, problems, note: result.note };
      from += document.length + (separator?.[0].length ?? 0);
    }
    this.#results = used;
  }

  #checkDocument(document: string): DocumentResult {
    const isTooLarge = document.length > DOCUMENT_MAX || (document.match(/^ *[^\s#]/gm)?.length ?? 0) > DOCUMENT_LINES_MAX;
    return isTooLarge ? { problems: [], note: ['tooLarge'] } : checkDocument(document, this.#options);
  }
}

// @ts-check
/**
 * Collects the descriptions that OpenAPI serves and `kubectl explain` prints. Kubernetes' texts are comments in the type declarations of
 * kubernetes-models, and own-descriptions.json fills the gaps. The labs load the result as an asset.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from './paths.mjs';
import { writeAtomically } from './whole-build.mjs';

/** @typedef {Record<string, string>} Texts The descriptions of a type's fields. That of the type itself is under ''. */

const MODELS = join(root, 'node_modules/kubernetes-models');
const SHARED_MODELS = join(root, 'node_modules/@kubernetes-models/apimachinery');
const FACTS = join(root, 'src/kubernetes/api/schema/facts.json');
const OWN = join(root, 'src/kubernetes/api/schema/own-descriptions.json');
const TARGET = join(root, 'node_modules/.cache/tabernetes/descriptions.json');

/** The folders of the packages whose texts ship with the lab. */
export const DESCRIPTION_PACKAGES = [MODELS, SHARED_MODELS];

/** Matches a comment before a field or a type. Classes repeat the comments of their interfaces, and don't match. */
const DOCUMENTED = /\/\*\*\n((?: +\*(?!\/).*\n)+) +\*\/\s+(?:"([^"]+)"|export (?:interface|type|declare type) )/g;

/**
 * @param {string} name A type in facts.json, such as `rbac.v1.Role`.
 * @param {string[]} folders The package's folders, which have the full names of the API groups.
 */
function declarationOf(name, folders) {
  if (/^(apis|api|util|runtime|version)\./.test(name)) return join(SHARED_MODELS, `${name.replaceAll('.', '/')}.d.ts`);
  const [group = '', version = '', type] = name.split('.');
  const folder = group === 'core' ? '' : (folders.find((each) => each.startsWith(`${group}.`)) ?? group);
  return join(MODELS, folder, version, `${type}.d.ts`);
}

/** @param {string} file */
function readComments(file) {
  /** @type {Texts} */
  const texts = {};
  if (!existsSync(file)) return texts;
  for (const [, comment = '', field = ''] of readFileSync(file, 'utf8').matchAll(DOCUMENTED))
    texts[field] ??= comment
      .replace(/^ +\* ?/gm, '')
      .replaceAll('*\\/', '*/')
      .replaceAll('\\*', '*')
      .trim();
  return texts;
}

/** Returns the descriptions of every type in facts.json. */
export function collectDescriptions() {
  /** @type {{ schemas: Record<string, { f?: object }> }} */
  const { schemas } = JSON.parse(readFileSync(FACTS, 'utf8'));
  /** @type {Record<string, Texts>} */
  const own = JSON.parse(readFileSync(OWN, 'utf8'));
  const folders = readdirSync(MODELS);
  // These two fields mean the same in every kind, and the package leaves most of their comments out.
  const { apiVersion, kind } = readComments(declarationOf('apis.meta.v1.DeleteOptions', folders));
  return Object.fromEntries(
    Object.entries(schemas).map(([name, { f: fields = {} }]) => {
      const texts = { ...('metadata' in fields && { apiVersion, kind }), ...own[name], ...readComments(declarationOf(name, folders)) };
      return [name, Object.fromEntries(Object.entries(texts).filter(([field]) => field === '' || field in fields))];
    }),
  );
}

/**
 * Writes the asset before Vite reads any source. An unchanged file is left alone, because another run may be reading it.
 * @returns {import('vite').Plugin}
 */
export function apiDescriptions() {
  return {
    name: 'api-descriptions',
    config() {
      const text = JSON.stringify(collectDescriptions());
      if (existsSync(TARGET) && readFileSync(TARGET, 'utf8') === text) return;
      mkdirSync(dirname(TARGET), { recursive: true });
      writeAtomically(TARGET, text);
    },
  };
}

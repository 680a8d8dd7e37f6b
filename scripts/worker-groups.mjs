// @ts-check
/**
 * The bundler divides code by who uses it, so each lazy module cuts the code of a boot into more files. These groups join the chunks of a
 * trial bundle again. A chunk goes into the first group that lists it with all its imports, so no cycle can form.
 */
import { minifySync } from 'vite';
import { graphOf } from './worker-entries.mjs';

/** @typedef {import('vite').Rolldown.OutputChunk} Chunk */

/** A request costs a worker more time than reading this much code. */
const SMALL_BYTES = 4_000;

/**
 * Minifying is slow, so the trial bundle isn't minified, and this does it only for a chunk that may turn out small.
 * @param {Chunk} chunk
 */
const isSmall = ({ isEntry, isDynamicEntry, fileName, code }) =>
  !isEntry &&
  !isDynamicEntry &&
  code.length < 5 * SMALL_BYTES &&
  minifySync(fileName, code, { mangle: { toplevel: true } }).code.length < SMALL_BYTES;

/** @type {(some: Chunk[], others: Chunk[]) => Chunk[]} */
const shared = (some, others) => some.filter((chunk) => others.includes(chunk));

/**
 * Returns the bundler's `codeSplitting` option.
 * @param {Chunk[]} chunks
 */
export function groupsOf(chunks) {
  /** @type {(module: string) => Chunk[]} */
  const graph = (module) => {
    const entry = chunks.find(({ name, isEntry, isDynamicEntry }) => (isEntry || isDynamicEntry) && name === module);
    if (!entry) throw new Error(`No worker or lazy module is named ${module}.`);
    return graphOf(entry, chunks).filter(({ isEntry }) => !isEntry);
  };
  /** @type {(name: string, parts: Chunk[]) => { name: string, test: (id: string) => boolean }} */
  const group = (name, parts) => {
    /** @param {Chunk} chunk */
    const fits = (chunk) => graphOf(chunk, chunks).every((each) => parts.includes(each));
    const modules = new Set(chunks.filter(fits).flatMap(({ moduleIds }) => moduleIds));
    return { name, test: (id) => modules.has(id) };
  };
  const [balancer, node] = [graph('load-balancer'), graph('worker-host')];
  const [controlPlane, workstation] = [graph('control-plane-host'), graph('workstation')];
  const schema = graph('static-pod-defaults');
  const small = chunks.filter(isSmall);
  const client = [...balancer, ...shared(controlPlane, workstation), ...shared(node, [...schema, ...small])];
  const programs = [...client, ...shared(workstation, [...graph('common-images'), ...small])];
  const groups = [
    group('foundation', balancer),
    group('client', client),
    group('node', [...client, ...node]),
    group('control-plane-parts', [...client, ...shared(controlPlane, small)]),
    // A control plane node boots with this file, so its kubelet gets the defaults of static pods without another request.
    group('schema', [...client, ...schema]),
    group('kinds', [...client, ...shared(controlPlane, graph('tools')).filter((chunk) => !node.includes(chunk))]),
    // The workstation boots with the next three. A node needs the first for any image, and the second for a container's shell.
    group('programs', programs),
    group('shell', [...programs, ...shared(workstation, graph('basic'))]),
    group('kubectl', workstation),
    group('lazy-parts', [...programs, ...small]),
  ];
  return { includeDependenciesRecursively: false, groups };
}

/** The package's types: of the compiler's declarations those that the entries reach, with paths in the place of front doors. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { promisify } from 'node:util';
import { compiler } from '../check-types.mjs';
import { root } from '../paths.mjs';

const doors = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).imports;

function targetOf(name, specifier) {
  if (specifier.startsWith('.')) return posix.join(posix.dirname(name), specifier);
  if (specifier in doors) return posix.relative('src', doors[specifier]);
  throw new Error(`the types of src/${name}.ts need "${specifier}", which the package's users do not have`);
}

function copyReached(entries, from, to) {
  const reached = new Set(entries);
  for (const name of reached) {
    const text = readFileSync(join(from, `${name}.d.ts`), 'utf8').replace(
      /(?<=^(?:import|export) .* from ['"]|import\(['"])[^'"]+/gm,
      (specifier) => {
        const target = targetOf(name, specifier).replace(/\.ts$/, '');
        reached.add(target);
        return `./${posix.relative(posix.dirname(name), target)}.js`;
      },
    );
    mkdirSync(dirname(join(to, name)), { recursive: true });
    writeFileSync(join(to, `${name}.d.ts`), text);
  }
}

/** Writes the declarations of `entries` (paths from src/, without their ending) into `folder`. */
export async function writeDeclarations(entries, folder) {
  const all = mkdtempSync(join(tmpdir(), 'tabernetes-types-'));
  try {
    await promisify(execFile)(process.execPath, [compiler, '-p', 'config/tsconfig.library.json', '--outDir', all], { cwd: root });
    copyReached(entries, all, folder);
  } finally {
    rmSync(all, { recursive: true, force: true });
  }
}

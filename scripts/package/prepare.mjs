/**
 * npm's `prepare`, the one script that it runs both for `npm pack` and for a git URL: builds the package. npm also runs it after
 * installing a checkout's own tools, where nobody needs the package. Uses nothing but Node until the tools are there.
 */
import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

// npm says where a package came from only when it packs it or installs it for somebody else.
const { npm_command: command = '', npm_package_resolved: source } = process.env;
const installsOwnTools = source === undefined && /^(ci$|install)/.test(command);

if (!installsOwnTools) {
  // The flags undo those of the npm that runs this; standard output stays its own, for the name of the packed file.
  if (!existsSync(join(root, 'node_modules/vite')))
    execSync('npm ci --ignore-scripts --include=dev --no-dry-run --no-global', { cwd: root, stdio: ['ignore', 2, 2] });
  process.env.NODE_ENV = 'production';
  const { buildPackage } = await import('./build.mjs');
  await buildPackage(join(root, 'lib'));
}

/** The licences of the libraries that are bundled into the site and the package, found by what the builds took in. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { DESCRIPTION_PACKAGES } from './api-descriptions.mjs';
import { root } from './paths.mjs';

const opening = `# Licences of what is bundled

The descriptions of the API's fields and the help texts of kubectl are those of Kubernetes: Copyright The Kubernetes Authors, under the
Apache License 2.0, whose text is that of Tabernetes' own licence.

Under the same license, parts of the code, texts and manifests follow etcd (Copyright The etcd Authors), Kubernetes and metrics-server
(The Kubernetes Authors), Helm (The Helm Authors), flannel and Prometheus. Others follow Go and go-cmp (Copyright The Go Authors,
BSD-3-Clause), jq and Sprig (MIT), and Vim (Vim license). The built-in examples are adapted from kubernetes.io, under CC BY 4.0.
`;

function section(folder) {
  const { name, version, license = 'see below' } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
  if (files.length === 0) throw new Error(`${name} is bundled, and has no text of its licence`);
  const text = files.map((file) => readFileSync(join(folder, file), 'utf8').trim()).join('\n\n');
  return `## ${name} ${version} (${license})\n\n~~~text\n${text}\n~~~\n`;
}

/** `plugin` goes into each build; afterwards `text()` is Markdown. It throws for a library without a licence. */
export function collectLicences() {
  const folders = new Set(DESCRIPTION_PACKAGES);
  const plugin = {
    name: 'collect-licences',
    renderChunk(_code, { moduleIds }) {
      for (const id of moduleIds) {
        const [folder] = /^[^\0]*\/node_modules\/(@[^/]+\/)?[^/.][^/]*/.exec(id.replaceAll('\\', '/')) ?? [];
        if (folder) folders.add(folder);
      }
    },
  };
  return { plugin, text: () => [opening, ...[...folders].sort().map(section)].join('\n') };
}

/** Our own licence, and those of the libraries in these built files. */
export function licencesOf(files) {
  const { plugin, text } = collectLicences();
  for (const file of files) if (file.type === 'chunk') plugin.renderChunk(file.code, file);
  return `${text()}\n${section(root)}`;
}

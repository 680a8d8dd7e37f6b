import { expect, test } from 'vitest';
import { readBlock, type Surroundings } from '#code-blocks';
import { withinCpuSeconds } from '../../cpu-limit.ts';

const DOCKERFILE = 'FROM nginx:1.27\nCOPY index.html /usr/share/nginx/html/';
const PYTHON = 'from flask import Flask\napp = Flask(__name__)';
const TEMPLATE = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}';

const read = (text: string, language: string, near: Surroundings) => readBlock(text, { language, near: () => near });

test.each<[string, string, string, Surroundings]>([
  ['Dockerfile', DOCKERFILE, '', { before: 'It copies index.html.' }],
  ['Dockerfile.dev', DOCKERFILE, 'dockerfile', { before: 'Lege `Dockerfile.dev` an:' }],
  ['site/Dockerfile', DOCKERFILE, 'docker', { after: 'docker build -t site:1 ./site' }],
  ['main.go', 'package main\n\nfunc main() {}', 'go', {}],
  ['server.go', 'package main\n\nfunc main() {}', 'go', { before: '新建一个server.go文件，复制代码。' }],
  ['app.py', PYTHON, 'python', { before: 'Créez « app.py » et requirements.txt :' }],
  ['src/app.js', '// src/app.js\nconsole.log(1);', 'js', {}],
  ['notes.txt', 'Hello there', 'text', { title: 'text title="notes.txt"' }],
  ['index.html', '<h1>Hello</h1>', 'html', { before: 'Создайте файл index.html:' }],
  ['nginx.conf', 'server {\n  listen 80;\n}', '', { after: 'kubectl create configmap web --from-file=nginx.conf' }],
  ['serve.sh', '#!/bin/sh\n# serve.sh\necho hello', 'sh', {}],
  ['values-dev.yaml', 'replicas: 2', 'yaml', { before: 'Create `values-dev.yaml`.' }],
  ['shop/values.yaml', 'replicas: 2', 'yaml', { before: 'Edit values.yaml', after: 'helm install shop ./shop' }],
  ['Chart.yaml', 'apiVersion: v2\nname: shop\nversion: 0.1.0', 'yaml', {}],
  ['templates/settings.yaml', TEMPLATE, 'yaml', { before: '`settings.yaml` reads `values.yaml`:' }],
  ['templates/configmap.yaml', TEMPLATE, 'yaml', { before: 'It reads values.yaml.' }],
])('finds the file %s', (name, text, language, near) => expect(read(text, language, near)).toEqual({ kind: 'file', name }));

test.each<[string, string, Surroundings]>([
  ['app.run(port=80)', 'python', { before: 'Change the last line of app.py:' }],
  [`${PYTHON}\n# ...`, 'python', { title: 'app.py' }],
  [PYTHON, 'python', {}],
  ['--instanceType=m5.large', '', {}],
  ['spec:\n  replicas: 2', 'yaml', { title: 'web.yaml' }],
  ['replicas: 2', 'yaml', { before: 'Change web.yaml:' }],
  ['Listening on port 80', '', { before: 'app.py prints:' }],
  ["const http = require('http');", 'js', { before: 'A server in Node.js:' }],
  [`# tabernetes: skip\n${DOCKERFILE}`, '', {}],
])('%j is not a file', (text, language, near) => expect(read(text, language, near)).toEqual({ kind: 'text' }));

test.each(['a\n', 'ARG a\n', 'name: a\n', ' ', 'a'])('reads a long run of %j', (piece) => {
  expect(withinCpuSeconds(10, () => read(`x\n${piece.repeat(20_000)}!`, 'yaml', { before: piece.repeat(20_000) })).kind).toBe('text');
});

# Command lines for `helm template` and `helm lint`, with what they need. Each case starts in a directory with the `common` files
# and its own. recorded/helm-cases.json holds what the real Helm printed for each line.
common:
  app/Chart.yaml: |
    apiVersion: v2
    name: app
    version: 1.0.0
  app/templates/values.yaml: |
    values: {{ toJson .Values }}

cases:
  the --set flags:
    files:
      app/values.yaml: |
        image: {name: nginx, tag: stable}
        big: 1000000
        list: [1, 2]
      app/templates/kinds.yaml: |
        kinds: {{ range $key, $value := .Values }}{{ $key }}={{ kindOf $value }},{{ if kindIs "float64" $value }}{{ $value }}{{ end }} {{ end }}
      one.yaml: 'image: {tag: one, pull: Never}'
      two.yaml: 'image: {tag: null}'
      list.yaml: '- a'
      broken.yaml: "a: 1\n b: 2\n"
      note.txt: "two\nlines\n"
    lines:
      - helm template app --set a=1,b=true,c=007,d=1.5,e=,f=NULL,g=-3,h=99999999999999999999,big=1000000
      - helm template app --set 'a.b[1].c=x,a.b[0][1]=y,d={1,two},e=a\,b,f\.g=h,list[0]=z,i={}'
      - helm template app --set-string a=1,b=null --set-literal 'c.d=x,y={z}\n' --set-file e=note.txt
      - helm template app --set a=set --set-json 'a={"x":[1,"}"]},b=2, c=,d[0]="s"'
      - helm template app -f one.yaml,two.yaml
      - helm template app --set image=null --set __proto__.x=1
      - helm template app --set image=text
      - helm template app --set big.x=1
      - "echo 'a: 1' | helm template app -f -"
      - helm template app --set a
      - helm template app --set a,b=1
      - helm template app --set 'a={1'
      - helm template app --set 'a[x]=1'
      - helm template app --set 'a[-1]=1'
      - helm template app --set 'a[70000]=1'
      - helm template app --set 'a[0]b=1'
      - helm template app --set a=1,a.b=2
      - helm template app --set 'a=1,a[0]=2'
      - helm template app --set a.=1
      - helm template app --set-json 'a={x}'
      - helm template app --set-file a=missing.txt
      - helm template app -f missing.yaml
      - helm template app -f app
      - helm template app -f list.yaml
      - helm template app -f broken.yaml

  subcharts:
    files:
      app/Chart.yaml: |
        apiVersion: v2
        name: app
        version: 1.0.0
        dependencies:
          - {name: db, version: 1.x, condition: 'db.enabled,global.db', import-values: [shared, {child: auth, parent: imported.auth}]}
          - {name: db, version: ^1.0.0, alias: cache, tags: [extra]}
          - {name: lib, version: '*'}
      app/values.yaml: |
        global: {region: eu, labels: {team: a}}
        db: {auth: {user: parent}}
        port: 1
      app/templates/name.yaml: |
        name: {{ include "lib.name" . }}
        dependencies: {{ toJson .Chart.Dependencies }}
      app/charts/db/Chart.yaml: |
        apiVersion: v2
        name: db
        version: 1.2.0
        dependencies: [{name: metrics, version: 0.1.0, condition: metrics.enabled}]
      app/charts/db/values.yaml: |
        global: {region: us, own: true, labels: {team: b, tier: db}}
        auth: {user: db, password: secret}
        exports: {shared: {port: 5432, driver: sql}}
        metrics: {enabled: false}
      app/charts/db/templates/values.yaml: '{{ .Chart.Name }}: {{ toJson .Values }}'
      app/charts/db/crds/crd.yaml: "kind: CustomResourceDefinition\n"
      app/charts/db/charts/metrics/Chart.yaml: '{apiVersion: v2, name: metrics, version: 0.1.0}'
      app/charts/db/charts/metrics/templates/values.yaml: 'metrics: {{ toJson .Values }}'
      app/charts/lib/Chart.yaml: '{apiVersion: v2, name: lib, version: 2.0.0, type: library}'
      app/charts/lib/templates/_name.tpl: '{{ define "lib.name" }}{{ .Release.Name }}-{{ .Chart.Name }}{{ end }}'
      app/charts/lib/templates/unused.yaml: 'kind: Unused'
      app/charts/_draft/notes.md: not a chart
    lines:
      - helm template app --include-crds
      - helm template app --set db.enabled=false --include-crds
      - helm template app --set global.db=false,tags.extra=false
      - helm template app --set db.auth.password=null,db.auth.user=null,db.metrics.enabled=true,tags.extra=false
      - helm template app --set db.enabled=no,tags.extra=1 -s charts/cache/templates/values.yaml
      - helm template app --set cache=5
      - helm template app/charts/lib
      - helm lint app --with-subcharts
      - tar czf app/charts/db-1.2.0.tgz -C app/charts db && rm -r app/charts/db && helm template app -s 'charts/*/templates/*'
      - rm app/charts/db-1.2.0.tgz; helm template app
      - helm lint app --strict
      - mkdir app/charts/empty; touch app/charts/empty/x; helm template app

  apiVersion v1:
    files:
      app/Chart.yaml: '{name: app, version: 1.0.0}'
      app/requirements.yaml: 'dependencies: [{name: db, version: 1.0.0, alias: store, condition: store.enabled}]'
      app/charts/db/Chart.yaml: '{apiVersion: v1, name: db, version: 1.0.0}'
      app/charts/db/templates/name.yaml: 'name: {{ .Chart.Name }}'
    lines:
      - helm template app
      - helm template app --set store.enabled=false
      - helm lint app
      - "echo '{apiVersion: v2, name: app, version: 1.0.0}' > app/Chart.yaml; helm template app"

  files:
    files:
      app/.helmignore: "\uFEFF# Comment\r\n*.bak\r\n/top.txt\r\ndocs/\r\nconf/[a-c]?.ini\r\n"
      app/values.yaml: "\uFEFFa: 1\r\ntext: |\r\n  one\r\n  two\r\n"
      app/templates/files.yaml: "\uFEFFfiles: {{ range $name, $_ := .Files }}{{ $name }} {{ end }}\r\n---\r\nkind: Pod\r\n"
      app/templates/.hidden.yaml: '{{ broken'
      app/templates/old.bak: '{{ broken'
      app/top.txt: x
      app/conf/top.txt: x
      app/conf/a1.ini: x
      app/conf/d1.ini: x
      app/conf/docs: x
      app/docs/index.md: x
    lines:
      - helm template app
      - ln -s conf/d1.ini app/link; helm template app -s templates/files.yaml; rm app/link
      - ln -s nowhere app/link; helm template app; rm app/link
      - echo 'a/**' > app/.helmignore; helm template app
      - echo '[a' > app/.helmignore; helm template app
      - echo 'Chart.yaml' > app/.helmignore; helm template app

  archives:
    files:
      other/x: x
    lines:
      - tar czf app.tgz app && helm template app.tgz && helm lint app.tgz
      - head -c 100 app.tgz > cut.tgz; helm template cut.tgz; helm lint cut.tgz
      - tar czf flat.tgz -C app Chart.yaml; helm template flat.tgz
      - tar czf other.tgz other; helm template other.tgz
      - tar cf plain.tar app; helm template plain.tar
      - seq 1000 > text.tgz; helm template text.tgz
      - seq 1000 | gzip > numbers.tgz; helm template numbers.tgz
      - helm template app/Chart.yaml
      - mkdir app/charts; cp text.tgz app/charts; helm template app

  mistakes in Chart.yaml:
    lines:
      - helm template ./missing; helm lint missing
      - helm template app/templates; helm lint app/templates
      - "echo 'name: app' > app/Chart.yaml; helm template app; helm lint app"
      - "echo '{apiVersion: v3, name: a/b, version: one}' > app/Chart.yaml; helm template app; helm lint app"
      - "echo '{apiVersion: v2, name: app, version: 1.0, appVersion: 1.10}' > app/Chart.yaml; helm lint app"
      - "echo '{apiVersion: v1, name: app, version: 1.0.0, type: tool}' > app/Chart.yaml; helm lint app"
      - "echo '{name: app, version: 1.0.0, keywords: web}' > app/Chart.yaml; helm template app; helm lint app"
      - "echo '{name: app, version: 1.0.0, dependencies: [{name: a, tags: b}]}' > app/Chart.yaml; helm template app"
      - "echo '{name: app, version: 1.0.0, dependencies: [{name: a}, {name: a}]}' > app/Chart.yaml; helm template app"
      - "echo '{name: app, version: 1.0.0, maintainers: [me]}' > app/Chart.yaml; helm template app"
      - "echo '{name: app, version: 1.0.0, maintainers: [{name: me, email: me}], sources: [git], icon: a.png}' > app/Chart.yaml; helm lint app"
      - "echo '{name: app, version: 1.0.0, kubeVersion: <1.30, deprecated: true}' > app/Chart.yaml; helm template app"
      - helm template app --kube-version 1.29
      - helm template app --kube-version latest
      - echo text > app/Chart.yaml; helm template app

  mistakes in templates:
    lines:
      - "printf 'kind: Pod\\nspec:\\n  a: 1\\n    b: 2\\n' > app/templates/values.yaml; helm template app; helm lint app"
      - helm template app --debug 2>/dev/null
      - echo 'just text' > app/templates/values.yaml; helm template app; helm lint app
      - "echo 'metadata: {name: {a: b}}' > app/templates/values.yaml; helm template app; helm lint app"
      - "echo 'metadata: {annotations: [a]}' > app/templates/values.yaml; helm template app"
      - "echo 'metadata: text' > app/templates/values.yaml; helm template app"
      - "echo 'metadata: {name: 1, annotations: {a: true}}' > app/templates/values.yaml; helm template app"
      - "echo 'a: {{ .Values.a.b }}' > app/templates/values.yaml; helm template app; helm lint app"
      - "echo 'a: {{ 0x1p10 }} {{ -0x1.8p-1 }}' > app/templates/values.yaml; helm template app"
      - "echo 'a: {{ nothing }}' > app/templates/values.yaml; helm template app"
      - 'echo ''a: {{ required "set a" .Values.a }}'' > app/templates/values.yaml; helm template app'
      - "printf 'a: 1\\n\\tb: 2\\n' > app/values.yaml; helm template app; helm lint app"
      - "echo '- a' > app/values.yaml; helm template app"

  null and several documents in values:
    files:
      app/values.yaml: |
        top: null
        map: {unset: null, set: 1, deep: {unset: null}, list: [null, {a: null}]}
        db: {own: null, gone: null}
        ---
        map: {later: 2}
      app/charts/db/Chart.yaml: '{apiVersion: v2, name: db, version: 1.0.0}'
      app/charts/db/values.yaml: '{gone: 1, unset: null, auth: {user: null, password: a}}'
      two.yaml: "a: {b: 1}\n--- # second\na: {c: 2}\n---\n"
    lines:
      - helm template app
      - helm template app --set top=null,map.unset=null,map.set=null,map.new=null,db.auth.password=null
      - helm template app -f two.yaml --set-json '{"a":{"d":[1]},"map":{"set":3}}'
      - helm template app --set-json '{"a"'
      - "echo 'dependencies: [{name: db, version: 1.0.0}]' >> app/Chart.yaml; helm template app"

  the flags of Helm 3:
    lines:
      - helm template app --dry-run
      - helm template app --dry-run=true
      - helm template app --dry-run=none
      - helm template app --hide-notes --render-subchart-notes
      - helm template app --validate --dry-run=server
      - helm install web app --dry-run=client --atomic --force --wait=false | grep -v DEPLOYED
      - helm install web app --dry-run=maybe
      - helm install web app --server-side=auto
      - helm rollback web --recreate-pods
      - helm status web --show-desc
      - helm test web --hide-notes
      - helm repo update --fail-on-repo-update-fail
      - helm version --client

  errors in nested templates, and more lint rules:
    files:
      app/templates/_helpers.tpl: '{{ define "outer" }}{{ include "inner" . }}{{ end }}{{ define "inner" }}{{ .Values.a.b }}{{ end }}'
    lines:
      - echo '{{ include "outer" . }}' > app/templates/values.yaml; helm template app
      - echo '{{ include "none" . }}' > app/templates/values.yaml; helm template app
      - echo '{{ tpl "{{ .Values.a.b }}" . }}' > app/templates/values.yaml; helm template app
      - echo '# {{ required "set a" .Values.a }}{{ required "set b" "" }}{{ fail "no way" }}' > app/templates/values.yaml; helm lint app
      - echo '# {{ mustToYaml (list 1) }} {{ mustToToml (dict "a" 1) }}' > app/templates/values.yaml; helm template app
      - "rm -r app/templates; echo 'owner: me' >> app/Chart.yaml; helm lint app"
      - "mkdir app/crds; echo '{apiVersion: v1, kind: Pod}' > app/crds/a.yaml; echo 'a: b: c' > app/crds/b.yaml; helm lint app"

  the flags of template:
    files:
      app/templates/values.yaml: |
        release: {{ toJson .Release }}
        version: {{ .Capabilities.KubeVersion }} {{ .Capabilities.KubeVersion.Minor }} {{ .Capabilities.APIVersions.Has "example.com/v1" }}
      app/templates/objects.yaml: |
        ---
        kind: Zebra
        ---
        # Only a comment
        ---
        kind: Deployment
        ---
        kind: Namespace
        ---
        kind: Apple
        ---
        kind: Job
        metadata: {name: migrate, annotations: {helm.sh/hook: 'pre-install, Post-Upgrade'}}
      app/templates/tests/test.yaml: |
        kind: Pod
        metadata: {annotations: {helm.sh/hook: test-success}}
      app/templates/empty.yaml: '{{ if false }}kind: Pod{{ end }}'
      app/templates/NOTES.txt: 'Not: YAML: at all'
      app/crds/crd.yaml: "---\nkind: CustomResourceDefinition\n"
    lines:
      - helm template app --include-crds
      - helm template web app -n shop --no-hooks --is-upgrade --kube-version v1.33.2-gke.1 -a example.com/v1
      - helm template app --skip-tests --name-template '{{ "web" | upper | lower }}'
      - helm template app -s templates/tests/test.yaml -s templates/values.yaml
      - helm template app -s templates/empty.yaml
      - helm template app --output-dir out --include-crds && cat out/app/templates/objects.yaml
      - helm template web app --output-dir out --release-name --no-hooks
      - helm template Web app
      - helm template a b c
      - "echo 'metadata: {annotations: {helm.sh/hook: crd-install}}' > app/templates/objects.yaml; helm template app"

  lint rules:
    files:
      app/values.yaml: ''
      app/templates/values.yaml: |
        apiVersion: extensions/v1beta1
        kind: Deployment
        metadata: {name: Web}
        ---
        apiVersion: batch/v1beta1
        kind: CronJob
        metadata: {name: nightly}
      app/templates/service.yaml: "  kind: Service\n  metadata: {name: 1web}\n"
      app/templates/list.yaml: '{kind: List, metadata: {name: a}, items: [{metadata: {annotations: {helm.sh/resource-policy: keep}}}]}'
      app/templates/data.json: '{}'
    lines:
      - helm lint app
      - rm app/templates/list.yaml app/templates/data.json; helm lint app --quiet --kube-version 1.20
      - rm app/templates/values.yaml; cd app; helm lint; helm lint .; helm lint . --strict; cd ..
      - rm app/templates/service.yaml; helm lint app --quiet
      - helm lint app missing

  schemas:
    files:
      app/values.yaml: 'name: web'
      app/values.schema.json: |
        {
          "$schema": "http://json-schema.org/draft-07/schema#",
          "required": ["name"],
          "additionalProperties": false,
          "definitions": {
            "port": {"type": "integer", "minimum": 1, "maximum": 65535},
            "tree": {"type": "object", "additionalProperties": {"$ref": "#/definitions/tree"}},
            "unused": {"$ref": "#/nowhere"}
          },
          "properties": {
            "db": true,
            "name": {"type": "string", "minLength": 2, "pattern": "^[a-z]+$"},
            "port": {"$ref": "#/definitions/port", "type": "string"},
            "tree": {"$ref": "#/definitions/tree"},
            "policy": {"enum": ["Always", "Never", 3, null]},
            "size": {"anyOf": [{"type": ["string", "null"]}, {"type": "number", "multipleOf": 0.1}]},
            "one": {"oneOf": [{"type": "integer"}, {"minimum": 5}]},
            "mail": {"format": "email"},
            "hosts": {"type": "array", "uniqueItems": true, "maxItems": 2, "items": {"not": {"const": "localhost"}}},
            "labels": {"propertyNames": {"maxLength": 3}, "patternProperties": {"^a": {"type": "string"}}},
            "tls": {"if": {"required": ["on"]}, "then": {"required": ["cert", "key"]}, "dependencies": {"ca": ["cert"]}}
          }
        }
      app/charts/db/Chart.yaml: '{apiVersion: v2, name: db, version: 1.0.0}'
      app/charts/db/values.schema.json: |
        {
          "$id": "https://example.com/db.json",
          "$defs": {"user": {"$anchor": "user", "properties": {"user": {"type": "string", "format": "email"}}}},
          "allOf": [{"$ref": "#user"}],
          "properties": {"global": true, "pair": {"prefixItems": [{"type": "string"}], "items": false}},
          "unevaluatedProperties": false
        }
    lines:
      - helm template app --set port=80,tree.a.b.c=null --skip-schema-validation
      - helm template app --set port=80,policy=3,one=1,db.user=me --set-json 'size=0.3,tree={"a":{}}'
      - helm template app --set name=null
      - helm template app --set name=A,extra=1
      - helm template app --set port=70000; helm lint app --set port=http
      - helm template app --set tree.a.b=1
      - helm template app --set policy=Sometimes
      - helm template app --set size=true
      - helm template app --set one=7
      - helm template app --set mail=me
      - helm template app --set 'hosts={localhost,a,a}'
      - helm template app --set labels.long=1
      - helm template app --set labels.a=1
      - helm template app --set tls.on=true,tls.ca=x
      - helm template app --set db.other=1
      - helm template app --set 'db.pair={1}'
      - 'echo ''{"type": "object",}'' > app/values.schema.json; helm template app'
      - 'echo ''{"$ref": "#/missing"}'' > app/values.schema.json; helm template app'
      - 'echo ''{"properties": {"a": {"type": "int"}}}'' > app/values.schema.json; helm template app'
      - 'echo ''{"$schema": "http://json-schema.org/draft-07/schema#", "required": true}'' > app/values.schema.json; helm template app'

  files that aren't UTF-8:
    lines:
      - echo YTogZvxyCg== | base64 -d > v.yaml; helm template app -f v.yaml # a: f\374r
      - echo YTogY2Fm6Qo= | base64 -d > v.yaml; helm template app -f v.yaml # a: caf\351
      - echo YToggAo= | base64 -d > v.yaml; helm template app -f v.yaml # a: \200
      - echo YTogwIAK | base64 -d > v.yaml; helm template app -f v.yaml # a: \300\200
      - echo YTog7aCACg== | base64 -d > v.yaml; helm template app -f v.yaml # a: \355\240\200
      - echo YTog77+98J+SgAo= | base64 -d > v.yaml; helm template app -f v.yaml # a: \357\277\275\360\237\222\200
      - echo YTogMSAjIHNjaPZuZXIK | base64 -d > v.yaml; helm template app -f v.yaml # a: 1 # sch\366ner
      - echo YTogc2No9m5lcgo= | base64 -d > v.yaml; helm template app -f v.yaml # a: sch\366ner
      - helm template app -f - < v.yaml
      - cp v.yaml app/values.yaml; helm template app
      - helm lint app; rm app/values.yaml
      - cp v.yaml app/templates/t.yaml; helm template app
      - helm lint app
      - >-
        echo 'b: {{ .Values.a | b64enc }}' > app/templates/t.yaml; rm app/templates/values.yaml; helm template app --set-file a=v.yaml
      - cp v.yaml app; echo '{{ .Files.Get "v.yaml" | fromYaml | toJson }}' > app/templates/t.yaml; helm template app
      - cat v.yaml >> app/Chart.yaml; helm template app

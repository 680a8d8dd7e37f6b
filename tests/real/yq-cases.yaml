# Each line runs in a new directory with these files. The lines and the files are model-written.
files:
  d.yaml: |
    # The shop
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web # keep
      labels: {app: web, app.kubernetes.io/part-of: 'shop'}

    spec:
      # Two for now
      replicas: 2
      template:
        spec:
          containers:
          - name: web
            image: "nginx:1.27"
            args: ["-g", "daemon off;"]
            env:
            - name: DEBUG
              value: "no"
          # The sidecar
          - name: log-agent
            image: busybox:1.37
            resources: {}
  all.yaml: |
    ---
    # Source: a
    kind: Service
    metadata:
      name: web
    spec:
      ports:
        - {name: http, port: 80}
        - {name: https, port: 443}
    ---
    # Source: b
    kind: Secret
    metadata:
      name: db-login
    data:
      user: YWRtaW4=
      tls.key: YQpiCg==
    ---
    kind: ConfigMap
    metadata:
      name: db-config
    data:
      9000: tcp
      53: udp
      app.yaml: |
        level: info # or debug
        size: 1.50
  p.yaml: |
    # A patch
    metadata:
      labels:
        tier: front
    spec:
      replicas: 5 # more
      template:
        spec:
          containers:
            - image: httpd
  l.json: |
    {"items": [{"name": "b", "node": "w1", "restarts": 10, "ready": true, "at": "2026-01-02T10:00:00Z"},
      {"name": "a, \"x\"", "node": "w2", "restarts": 2, "ready": false, "at": "2026-01-01T10:00:00Z"},
      {"name": "c", "node": "w1", "restarts": 0, "ready": null}], "10": "1", "2": 1.5}
  a.yaml: |
    base: &base
      cpu: 100m
      mode: 0644
    web:
      <<: *base
      cpu: 1
    copy: *base
  c.yaml: |
    a: # on the key
      # above
      b: 'x'
      # below

      c: [1,   "2"] # flow
      # last
    d: | # block
      text # no comment
    e: >-
      one
      two
    f:
    g: # empty
    h: !Ref x
    # end
lines: |
  # Reading
  yq d.yaml; yq . all.yaml; yq <c.yaml; yq e . - <a.yaml; yq l.json
  yq '.metadata.name, .nope, .nope.deeper, .kind.x' d.yaml
  yq '.metadata.labels | (."app.kubernetes.io/part-of", .["app"], .a*)' d.yaml
  yq '.spec.template.spec.containers | (length, .[-1], .[0].args, .[1:], .[5])' d.yaml
  yq '.. | select(has("image")) | .image' d.yaml
  yq '.. | select(. == "nginx*") | path | join(".")' d.yaml
  yq '.. | select(.name? == "DEBUG") | parent | key' d.yaml
  yq .metadata.name all.yaml d.yaml; yq -N .kind all.yaml
  yq '.kind, .metadata.name' all.yaml
  yq 'select(.kind == "Secret")' all.yaml; yq 'select(di != 1)' all.yaml
  yq 'select(.metadata.name == "db-*" and .kind != "Secret") | .data | keys' all.yaml
  yq '.kind + "/" + .metadata.name' all.yaml; yq '"\(.kind) \(.metadata)"' all.yaml
  yq '[.kind, filename, fi, di] | @tsv' all.yaml d.yaml
  yq '{"kind": .kind, .metadata.name: 1}' all.yaml
  yq '.metadata.namespace // "default"' all.yaml
  yq 'select(.kind == "Secret") | .metadata.namespace // "default"' all.yaml
  yq 'select(.kind == "Secret") | .metadata.name == "x"' all.yaml
  yq 'select(.kind == "Secret") | .kind + ": " + .metadata.name' all.yaml
  yq 'select(.kind == "Secret") | .data | map_values(@base64d)' all.yaml
  yq 'select(.kind == "Secret").data | to_entries[] | .key + "=" + (.value | @base64d)' all.yaml
  yq '.spec.ports[] | select(.port > 80 or .name == "x") | .name' all.yaml
  yq -oy '.items | (sort_by(.restarts) | map(.name), sort_by(.node, .at) | reverse | .[0])' l.json
  yq -oy '.items | group_by(.node) | map({"node": .[0].node, "count": length})' l.json
  yq -I0 '.items | ([.[].node] | unique, unique_by(.node) | length, any_c(.ready), all_c(.ready), map(.restarts) | (min, max))' l.json
  yq '.items[].restarts as $n ireduce (0; . + $n)' l.json
  yq -r '.items[] | select(.at > "2026-01-01T12:00:00Z") | (.name, .at | to_unix)' l.json
  yq -oy '.items[] | pick(["node", "name"]) | split_doc' l.json
  yq -I0 '.items | (filter(.restarts < 5) | map(omit(["at"])), first(.node == "w2").name)' l.json
  yq '.metadata.name as $n | .spec.template.spec.containers[] | $n + ":" + (.image | split(":") | .[1])' d.yaml
  yq -n '"nginx:1.27" | (test("^ng"), capture("(?P<name>.*):(?P<tag>.*)"), match("n(.)"; "g"), upcase, contains("x:"), .[0:2])'
  yq -n '2 * 3 + 1, 10 - 2 - 3, 7 / 2, 7 % 2, 1.5 + 1, "a" * 2, [1, 2] - [2], 4000000 / 2, "1" == 1, [[1, [2]]] | flatten(1)'
  yq -n '.a = 4 / 2 | .b = ("3" | to_number) | .c = (3 | to_string) | .d = 9007199254740993 + 1'
  yq '.[] | tag' c.yaml; yq 'head_comment, .metadata.name | line_comment' d.yaml
  # Editing
  yq -i '.spec.replicas = 3 | .metadata.name = "shop" | .spec.template.spec.containers[0].image = "httpd"' d.yaml; cat d.yaml
  chmod 600 c.yaml; yq -i '.a.b = "y" | .f.x = 1 | .g = 2 | .d = "z" | .new[1].a-b = true' c.yaml; cat c.yaml; stat -c %a c.yaml
  yq -i '(select(.kind == "Service") | .spec.ports[].port) += 8000' all.yaml; cat all.yaml
  yq -i '.items |= length' l.json; cat l.json
  yq '(.spec.template.spec.containers[] | select(.name == "log-*")).resources.limits.cpu = "1"' d.yaml
  yq '.spec.template.spec.containers[].env += [{"name": "A", "value": "1"}]' d.yaml
  yq '.spec.template.spec.containers[0] | .args += "-v" | .args -= ["-g"] | .image |= sub("(.*):.*", "${1}:2")' d.yaml
  yq '.spec.template.spec.containers[] | .image += .name' d.yaml
  yq 'with(.metadata; .labels += {"a": "b"} | .annotations."x.io/y" = "true") | del(.spec, .nope.x)' d.yaml
  yq 'del(.spec.template.spec.containers[] | select(.name == "web"))' d.yaml
  yq 'del(select(.kind == "Secret")) | del(.. | select(. == "http*"))' all.yaml
  yq '.metadata |= with_entries(.key |= "x-" + .) | (.kind | key) = "type" | del(.spec)' d.yaml
  yq 'select(di == 2) | .data."app.yaml" |= (from_yaml | .level = "warn" | to_yaml)' all.yaml
  yq 'sort_keys(..)' d.yaml; yq '... comments=""' c.yaml; yq -P d.yaml
  yq '.. style="double" | .spec.replicas line_comment="why" | . head_comment="top"' p.yaml
  yq -n '.a = 1, .b = 2'; yq -n 'setpath(["a", 0]; 1) | .b = 2 | delpaths([["b"]]) | .a[0] tag = "!!str"'
  yq -n '.a = ["", "yes", "1", "a: b", "a\nb", " a", "a \nb", "*", "2020-01-01", "a\tb", "null", "é😀", "-", " a\n\n"] | .b = .a | .b style="flow"'
  N=3 M='{a: 1}' P=.x.y yq -n '.a = env(N) | .b = strenv(N) | .c = env(M) | .d = ("$N ${Z:-z}" | envsubst) | eval(strenv(P)) = 1'
  yq -s '.kind + "-" + $index' all.yaml; tail *.yml
  echo '.kind # the kind' >e; yq --from-file e d.yaml; yq --expression .kind d.yaml
  yq -n '(.a // (.a = 0)) += 1'
  # Merging
  echo '[&a {x: 1}, &b {x: 2, y: 2}, {<<: [*a, *b]}, {<<: [*a, *b], x: 3}]' | yq -oj -I0
  yq '. * load("p.yaml")' d.yaml
  yq ea 'select(fi == 0) *+ select(fi == 1)' d.yaml p.yaml
  yq eval-all '. as $item ireduce ({}; . *d $item)' d.yaml p.yaml
  yq '. *? load("p.yaml")' d.yaml; yq '. *=n load("p.yaml")' d.yaml
  yq ea '[.] | sort_by(.kind) | .[] | split_doc' all.yaml
  yq ea '[.kind] | join(",")' all.yaml d.yaml; yq ea . p.yaml all.yaml
  yq ea -i 'select(fi == 0).spec = select(fi == 1).spec | select(fi == 0)' d.yaml p.yaml; cat d.yaml
  yq -n '.data.a = load_str("a.yaml") | .data.b = (load_str("a.yaml") | @base64)'
  yq '.web.mode, .copy, .copy.cpu, .web[], explode(.)' a.yaml; yq -oj a.yaml
  yq '.base.cpu = 2 | .web anchor = "w" | .x alias = "w"' a.yaml
  # Formats
  yq -o json all.yaml; yq -o=json -I=0 c.yaml; yq -oj .kind d.yaml; yq -oj -r .kind d.yaml
  yq -p json <l.json; yq -P <l.json; yq <l.json
  yq -I4 d.yaml; yq -I0 p.yaml; yq -c d.yaml
  yq -o props d.yaml; yq -op --properties-array-brackets --properties-separator== p.yaml; yq -o shell d.yaml
  yq -o csv .items l.json; yq -o tsv '[.items[] | [.name, .restarts]]' l.json
  yq -r=false '.metadata.name, .spec.template.spec.containers[].image' d.yaml; yq -0 '.kind, .kind' d.yaml | tr '\0' @
  yq '.metadata | (@json, to_json, @yaml, @props)' d.yaml; yq -n '"a b&c" | (@uri, @sh, @uri | @urid)'
  : | yq .a; : | yq '.a = 1'; echo '# only' | yq; printf 'a: 1\n---\n---\nb: 2\n---\n' | yq; printf 'a: 1\r\nb: 2\r\n' | yq
  printf "a: 'x\n\n  y'\n" | yq; yq -n '{"a": 1, "b": .c[], "d": (1, 2)}'
  printf 'conf: |\n  server {\n  \tlisten 80;\n  }\n' | yq
  # Errors
  yq -e .nope d.yaml; echo $?; yq -e 'select(.kind == "Pod")' all.yaml; echo $?; yq -e .kind d.yaml
  yq . nope.yaml; yq . /tmp; yq -i .a; yq -n . d.yaml; yq -o foo . d.yaml; yq 'load("nope")' d.yaml
  yq '.a |' d.yaml; yq '.a = nginx' d.yaml; yq 'if .a then 1 else 2 end' d.yaml; yq '{name: .a}' d.yaml; yq 'select(.a' d.yaml; yq '.a[' d.yaml
  yq .spec.template.spec.containers.name d.yaml; yq '.kind | keys' d.yaml; yq '.metadata + 1' d.yaml; yq -o csv d.yaml
  yq -n 'env(NOPE)'; yq -n '"a!b" | @base64d'; yq -n '1 | test("a")'; yq -n '"a" | test("(")'; yq -n 'error("stop")'
  cp all.yaml old; yq -i '.spec | keys' all.yaml; yq -ie .nope all.yaml; cmp all.yaml old
  printf 'a: 1\n---\na: 2\n b: 3\n' | yq .a 2>&1 | cut -c1-33
  yq --nope 2>&1 | head -1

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
  k.yaml: |
    apiVersion: v1
    kind: List
    items:
    - metadata:
        name: api-1
        namespace: prod
        creationTimestamp: "2026-03-02T08:00:00Z"
        labels: {app: api, version: 1.10}
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: |
            {"kind":"Pod","spec":{"priority":1}}
      spec:
        nodeName: w2
        containers:
        - name: api
          image: ghcr.io/acme/api:2.0 # pinned
          command:
          - server
          - --port=8080 # the default
          - '--v=2'
          ports:
          - containerPort: 8080
        volumes:
        - name: keys
          secret: {secretName: keys, defaultMode: 0400}
      status: {phase: Running, uid: 9007199254740993, mask: 0x1F}
    # Not scheduled yet
    - metadata:
        name: cache
        namespace: dev
        creationTimestamp: "2026-03-01T08:00:00Z"
        labels:
      spec:
        containers:
        - name: redis
          image: redis
      status: {phase: Pending, reason: ~}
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
  # Everyday work on manifests
  yq '.items[] | select(.status.phase != "Running") | .metadata.name' k.yaml
  yq '.items[] | [.metadata.namespace, .metadata.name, .spec.nodeName // "none"] | join(" ")' k.yaml
  yq '.items[] | {"name": .metadata.name, "images": [.spec.containers[].image]}' k.yaml
  yq '.items | map({"name": .metadata.name, "node": .spec.nodeName})' k.yaml
  yq '.items[] | (.metadata.name, .status.phase)' k.yaml
  yq -i '.items |= sort_by(.metadata.creationTimestamp)' k.yaml; cat k.yaml
  yq -i 'del(.items[].status, .items[].metadata.creationTimestamp)' k.yaml; cat k.yaml
  yq -i '.items[].metadata.labels.team = "core"' k.yaml; cat k.yaml
  yq '.items[0].spec.containers[0] | .command += ["--audit-log-path=/var/log/a.log"]' k.yaml
  yq '.items[0].spec.containers[0] | (.command[] | select(test("^--port"))) = "--port=9090"' k.yaml
  yq '.items[0].spec.containers[0] | .command |= map(select(. != "--v=*"))' k.yaml
  yq '.items[0].spec.containers[0].command | .[:1] + ["-x"] + .[1:]' k.yaml
  yq -P '.items[0].metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] | fromjson' k.yaml
  yq '.items[] | select(.spec | has("volumes") | not) | .metadata' k.yaml
  yq '[.items[].spec.containers[].image | select(contains(":") | not)] | length' k.yaml
  yq '.items[0].metadata.labels | to_entries | map("\(.key)=\(.value)") | join(",")' k.yaml
  yq '.items[] as $p ireduce ({}; .[$p.metadata.name] = $p.status)' k.yaml
  yq '.items | group_by(.metadata.namespace) | .[] | .[0].metadata.namespace + ": " + length' k.yaml
  yq 'del(.. | select(tag == "!!null")) | .items[1]' k.yaml
  yq '.items[0] | (.. | select(tag == "!!int")) |= to_string | .status' k.yaml
  yq -s '.metadata.name' '.items[]' k.yaml; cat cache.yml
  yq -oj -I0 '.items[0] | [.status, .metadata.labels, .spec.volumes]' k.yaml
  yq '.items[] | select(.spec.containers[].ports[].containerPort >= 1024) | path' k.yaml
  yq '.items | to_entries | .[] | select(.value.metadata.name == "cache") | .key' k.yaml
  yq '.. | select(key == "image") | sub("^ghcr.io/"; "mirror/")' k.yaml
  yq '.items[1].spec.volumes = .items[0].spec.volumes | .items[1].spec' k.yaml
  yq -e '.items | all_c(.status.phase == "Running")' k.yaml
  NS=prod yq -i '.metadata.namespace = strenv(NS)' all.yaml; cat all.yaml
  yq -i 'select(.kind == "ConfigMap").data.80 = "http"' all.yaml; tail -8 all.yaml
  yq 'select(.kind == "Service") |= (.spec.type = "NodePort" | .spec.ports[0].nodePort = 30080)' all.yaml
  yq 'with(select(.kind == "Secret"); .stringData = (.data | with_entries(.value |= @base64d)) | del(.data))' all.yaml
  yq 'select(.kind == "Secret") | .data.password = ("s3cret" | @base64)' all.yaml
  yq 'select(.kind == "Service") | {"name": .metadata.name, "ports": [.spec.ports[].port]}' all.yaml
  yq 'select(.kind == "Service") | "\(.metadata.name):\(.spec.ports[0].port)"' all.yaml
  yq 'select(.data) | .data | keys | .[]' all.yaml
  yq 'has("data")' all.yaml; yq '.metadata | length' all.yaml; yq '.data and .kind' all.yaml
  yq 'select(.kind | test("(?i)^se")) | .kind | downcase' all.yaml
  yq ea '[.] | {"apiVersion": "v1", "kind": "List", "items": .}' all.yaml
  yq ea '[.metadata.name] | sort | unique' all.yaml d.yaml
  yq ea -oj -I0 '[select(.kind != "Secret") | pick(["kind", "metadata"])]' all.yaml
  yq ea '. as $d ireduce ({}; . *+ $d) | ... comments=""' d.yaml p.yaml
  yq ea 'select(fi == 1).spec.replicas as $n | select(fi == 0) | .spec.replicas = $n' d.yaml p.yaml
  cat p.yaml | yq ea 'select(fileIndex == 0) * select(fileIndex == 1) | .metadata' d.yaml /dev/stdin
  cat p.yaml | yq /dev/stdin; echo .kind | yq --from-file /dev/stdin d.yaml
  echo 'a: 1' | yq '.metadata.labels *= load("/dev/stdin") | .metadata' d.yaml
  yq '.spec.template.spec.containers += load("k.yaml").items[1].spec.containers | .spec' d.yaml
  yq 'with(.spec.template.spec.containers[]; .imagePullPolicy = "Always" | .securityContext.runAsUser = 1000) | .spec' d.yaml
  yq '.spec.template.spec.containers[] |= . * {"resources": {"limits": {"memory": "1Gi"}}} | .spec' d.yaml
  TAG=1.30 yq '.spec.template.spec.containers[0] | .image = "nginx:" + env(TAG) | .tag = env(TAG)' d.yaml
  K=app yq '.metadata.labels[strenv(K)], (.metadata.labels | has(env(K)))' d.yaml
  yq '.spec.selector.matchLabels = .metadata.labels | .spec.replicas |= . * 2 | del(.spec.template)' d.yaml
  yq '.metadata.labels |= with_entries(select(.key | test("kubernetes.io") | not)) | .metadata' d.yaml
  yq '.spec.template.spec.containers[0].env | map({"key": .name, "value": .value}) | from_entries' d.yaml
  yq '.spec.template.spec.containers[0].env |= ([{"name": "DEBUG", "value": "yes"}] + . | unique_by(.name)) | .spec' d.yaml
  yq 'pick((["kind", "metadata"] + keys) | unique) | omit(["spec"])' d.yaml
  yq -P 'sort_keys(..) | .items[0]' k.yaml
  echo 'a: "${X}-1" # c' | X=web yq '(.. | select(tag == "!!str")) |= envsubst(nu)'
  yq -i '.web.memory = "1Gi" | .base.mode = 0600' a.yaml; cat a.yaml; yq 'explode(.) | del(.base)' a.yaml
  echo '{"v": 1.0, "w": 1.10, "e": 1e3, "s": "<a&b>"}' >v.json; yq -i '.n = 1' v.json; cat v.json
  yq '.items[0].spec.containers[0] | .command style="" | .ports style="flow" | .name style="single"' k.yaml
  # Where jq's own rules would give another result
  yq -n '[1, null, 3] | (array_to_map, omit([1]), pick([2, 0]), has(1), join("-"), contains([1]), sort)'
  yq '.kind | capture("(?P<a>.)")' all.yaml; yq '.kind | match("(?P<a>e)(x)?")' all.yaml
  yq -n '1700000000 | from_unix | (., tag, to_unix)'; yq -n 'now | tag'
  yq -n '"x" | to_number'; yq -n '"1.50" | to_number'; yq -n '"é😀" | split("")'
  yq -n '3 * "a"'
  yq -n '"a" * -1'
  yq '.nope * 2' d.yaml; yq '.nope += 1 | .nope' d.yaml;  yq '.nope *= 2 | .nope' d.yaml
  yq '.a = .nope | .b = $x | .c |= .d | .kind |= select(false) | del(.spec)' d.yaml
  yq '.metadata ref $m | $m.x = 1 | .metadata' d.yaml; yq '.metadata as $m | $m.x = 1 | .metadata' d.yaml
  yq '.kind as $k | eval("$k")' d.yaml; yq '.metadata["name", "x"]' d.yaml
  yq '.a.c |= flatten | .a.c |= reverse | .a' c.yaml; yq '.a.c | flatten' c.yaml
  echo 'a: 2020-01-01' | yq '.a | sub("-"; "/")'
  printf 'a: 1\na: 2\nb: 0\n' | yq 'sort_by(.)'
  printf 'a: 1\na: 2\nb: 0\n' | yq 'omit(["b"])'
  echo '{__proto__: 1, "*": 2, start: 1}' | yq 'with_entries(.) | sort | .constructor = 1'
  yq -n '.a = load("all.yaml") | .a | length'; : >e; yq -n '.a = load("e")'; yq -n 'load("p.yaml")'
  yq 'select(.kind == "x") | (.a = 1, [.a], 1 + 1, .a or true, length, {})' d.yaml
  yq -n '[1,2,3] | (.[-2:], .[1:9], .["a"]?, del(.[0, 2]))'
  yq '.metadata | with_entries(.value = (path | join(".")))' d.yaml
  printf 'a: 1\r# c\rb: 2\r' >f; yq -i '.z = 1' f; cat f
  { echo 77u/ | base64 -d; printf '# BOM\r\na: |\r\n  x\r\n'; } >f; yq -i '.z = 1' f; cat f
  printf 'a: 1\n...\n# end\n' | yq
  yq -n -oc --csv-separator '\t' '[1, 2]'; yq -s '' .kind d.yaml; yq --expression '' .kind d.yaml
  # Errors
  yq -i '.base anchor = "x y"' a.yaml; cat a.yaml; echo '["Infinity", 1e999]' | yq -pj
  yq -e .nope d.yaml; echo $?; yq -e 'select(.kind == "Pod")' all.yaml; echo $?; yq -e .kind d.yaml
  yq . nope.yaml; yq . /tmp; yq -i .a; yq -n . d.yaml; yq -o foo . d.yaml; yq 'load("nope")' d.yaml
  yq '.a |' d.yaml; yq '.a = nginx' d.yaml; yq 'if .a then 1 else 2 end' d.yaml; yq '{name: .a}' d.yaml; yq 'select(.a' d.yaml; yq '.a[' d.yaml
  yq .spec.template.spec.containers.name d.yaml; yq '.kind | keys' d.yaml; yq '.metadata + 1' d.yaml; yq -o csv d.yaml
  yq -n 'env(NOPE)'; yq -n '"a!b" | @base64d'; yq -n '1 | test("a")'; yq -n '"a" | test("(")'; yq -n 'error("stop")'
  cp all.yaml old; yq -i '.spec | keys' all.yaml; yq -ie .nope all.yaml; cmp all.yaml old
  printf 'a: 1\n---\na: 2\n b: 3\n' | yq .a 2>&1 | cut -c1-33
  yq --nope 2>&1 | head -1

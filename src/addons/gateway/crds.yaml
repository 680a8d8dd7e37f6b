# The kinds of the Gateway API's standard channel, v1.3. These are the lab's own CRDs, with the API's fields, defaults and validation.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gatewayclasses.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/3328
    gateway.networking.k8s.io/bundle-version: v1.3.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Cluster
  names:
    kind: GatewayClass
    listKind: GatewayClassList
    plural: gatewayclasses
    singular: gatewayclass
    shortNames: [gc]
    categories: [gateway-api]
  versions:
    - &v1
      name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Controller, type: string, jsonPath: '.spec.controllerName'}
        - {name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        - {name: Description, type: string, jsonPath: '.spec.description', priority: 1}
      schema:
        openAPIV3Schema:
          description: A GatewayClass names the controller that runs the Gateways of this class.
          type: object
          required: [spec]
          properties:
            apiVersion: {type: string, description: The API group and version of this object.}
            kind: {type: string, description: The kind of this object.}
            metadata: {type: object}
            spec:
              description: The desired state of the class.
              type: object
              required: [controllerName]
              properties:
                controllerName: {<<: &controller {type: string, minLength: 1, maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&''()*+,;=:]+$'}, x-kubernetes-validations: [{message: Value is immutable, rule: self == oldSelf}], description: "The controller that handles this class, as a domain and a path."}
                description: {type: string, maxLength: 64, description: What this class is for.}
                parametersRef:
                  description: An object with settings for the controller.
                  type: object
                  required: [group, kind, name]
                  properties:
                    group: {<<: &group {type: string, maxLength: 253, pattern: '^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}, description: The API group of the object. The core group is empty.}
                    kind: {<<: &kind {type: string, minLength: 1, maxLength: 63, pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$'}, description: The kind of the object.}
                    name: {<<: &name {type: string, minLength: 1, maxLength: 253}, description: The name of the object.}
                    namespace: {<<: &namespace {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'}, description: "The namespace of the object, if it has one."}
            status:
              description: "The current state, written by the controller."
              type: object
              default:
                conditions: &pending [{type: Accepted, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: "1970-01-01T00:00:00Z"}]
              properties:
                conditions:
                  description: Accepted tells whether the controller handles this class.
                  type: array
                  maxItems: 8
                  default: *pending
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items: &condition
                    type: object
                    required: [lastTransitionTime, message, reason, status, type]
                    properties:
                      type: {type: string, maxLength: 316, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$', description: "What the condition is about, such as Accepted."}
                      status: {type: string, enum: ["True", "False", Unknown], description: Whether the condition holds.}
                      reason: {type: string, minLength: 1, maxLength: 1024, pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$', description: "The cause, as one CamelCase word."}
                      message: {type: string, maxLength: 32768, description: "The cause, for people to read."}
                      observedGeneration: {type: integer, format: int64, minimum: 0, description: The metadata.generation that the controller saw.}
                      lastTransitionTime: {type: string, format: date-time, description: When the status last changed.}
    - {<<: *v1, name: v1beta1, storage: false}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/3328
    gateway.networking.k8s.io/bundle-version: v1.3.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names:
    kind: Gateway
    listKind: GatewayList
    plural: gateways
    singular: gateway
    shortNames: [gtw]
    categories: [gateway-api]
  versions:
    - &v1
      name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Class, type: string, jsonPath: '.spec.gatewayClassName'}
        - {name: Address, type: string, jsonPath: '.status.addresses[*].value'}
        - {name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: A Gateway accepts traffic at an IP address. Routes attach to its listeners and decide where the traffic goes.
          type: object
          required: [spec]
          properties:
            apiVersion: {type: string, description: The API group and version of this object.}
            kind: {type: string, description: The kind of this object.}
            metadata: {type: object}
            spec:
              description: The desired state of the Gateway.
              type: object
              required: [gatewayClassName, listeners]
              properties:
                gatewayClassName: {<<: &name {type: string, minLength: 1, maxLength: 253}, description: The GatewayClass whose controller runs this Gateway.}
                listeners:
                  description: "The ports, protocols and hostnames that the Gateway accepts."
                  type: array
                  maxItems: 64
                  minItems: 1
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  x-kubernetes-validations:
                    - message: "tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']"
                      rule: "self.all(l, !has(l.tls) || !(l.protocol in ['HTTP', 'TCP', 'UDP']))"
                    - message: tls mode must be Terminate for protocol HTTPS
                      rule: "self.all(l, l.protocol != 'HTTPS' || !has(l.tls) || l.tls.mode == 'Terminate')"
                    - message: "hostname must not be specified for protocols ['TCP', 'UDP']"
                      rule: "self.all(l, !has(l.hostname) || !(l.protocol in ['TCP', 'UDP']))"
                    - message: Listener name must be unique within the Gateway
                      rule: "self.all(a, self.exists_one(b, a.name == b.name))"
                    - message: "Combination of port, protocol and hostname must be unique for each listener"
                      rule: >-
                        self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol && has(a.hostname) ==
                        has(b.hostname) && (!has(a.hostname) || a.hostname == b.hostname)))
                  items:
                    type: object
                    required: [name, port, protocol]
                    properties:
                      name: {<<: &dns {type: string, minLength: 1, maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}, description: A route can choose this listener with sectionName.}
                      hostname: {<<: &host {type: string, minLength: 1, maxLength: 253, pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}, description: "The host to accept, such as *.example.com. The default is every host."}
                      port: {<<: &port {type: integer, format: int32, minimum: 1, maximum: 65535}, description: The port that clients connect to.}
                      protocol: {type: string, minLength: 1, maxLength: 255, pattern: '^[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?$|[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9]+$', description: "HTTP, HTTPS, TLS, TCP or UDP."}
                      tls:
                        description: The TLS settings of an HTTPS or TLS listener.
                        type: object
                        x-kubernetes-validations:
                          - message: certificateRefs or options must be specified when mode is Terminate
                            rule: >-
                              self.mode != 'Terminate' || (has(self.certificateRefs) && size(self.certificateRefs) > 0) ||
                              (has(self.options) && size(self.options) > 0)
                        properties:
                          mode: {type: string, default: Terminate, enum: [Terminate, Passthrough], description: Terminate decrypts traffic at the Gateway. Passthrough leaves that to the backend.}
                          certificateRefs:
                            description: The TLS Secrets that hold the certificates and their keys.
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required: [name]
                              properties:
                                group: {<<: &group {type: string, maxLength: 253, pattern: '^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}, default: "", description: The API group of the Secret. The core group is empty.}
                                kind: {<<: &kind {type: string, minLength: 1, maxLength: 63, pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$'}, default: Secret, description: The kind of the Secret.}
                                name: {<<: *name, description: The name of the Secret.}
                                namespace: {<<: &namespace {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'}, description: Another namespace needs a ReferenceGrant there. The default is this namespace.}
                          options:
                            description: TLS settings that the controller defines.
                            type: object
                            maxProperties: 16
                            additionalProperties: {type: string, maxLength: 4096}
                      allowedRoutes:
                        description: Which routes can attach to this listener.
                        type: object
                        default: {namespaces: {from: Same}}
                        properties:
                          kinds: &kinds
                            description: The kinds of routes. The default depends on the protocol.
                            type: array
                            maxItems: 8
                            items:
                              type: object
                              required: [kind]
                              properties:
                                group: {<<: *group, default: gateway.networking.k8s.io, description: The API group of the route.}
                                kind: {<<: *kind, description: "The kind of the route, such as HTTPRoute."}
                          namespaces:
                            description: The namespaces that routes can come from.
                            type: object
                            default: {from: Same}
                            properties:
                              from: {type: string, default: Same, enum: [All, Selector, Same], description: "Same allows the Gateway's namespace, Selector the selected ones, and All every one."}
                              selector:
                                description: "Selects namespaces by their labels, if from is Selector."
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels: {type: object, additionalProperties: {type: string}, description: Labels that a namespace must have.}
                                  matchExpressions:
                                    description: Requirements that a namespace must meet.
                                    type: array
                                    x-kubernetes-list-type: atomic
                                    items:
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key: {type: string, description: The key of the label.}
                                        operator: {type: string, description: "In, NotIn, Exists or DoesNotExist."}
                                        values: {type: array, items: {type: string}, x-kubernetes-list-type: atomic, description: The values for In and NotIn.}
                addresses:
                  description: "The addresses to ask for. By default, the controller assigns one."
                  type: array
                  maxItems: 16
                  x-kubernetes-validations:
                    - message: IPAddress values must be unique
                      rule: >-
                        self.all(a, a.type != 'IPAddress' || !has(a.value) || self.exists_one(b, b.type == a.type && has(b.value) &&
                        b.value == a.value))
                    - message: Hostname values must be unique
                      rule: >-
                        self.all(a, a.type != 'Hostname' || !has(a.value) || self.exists_one(b, b.type == a.type && has(b.value) &&
                        b.value == a.value))
                  items:
                    type: object
                    oneOf:
                      - properties: {type: {enum: [IPAddress]}, value: {anyOf: [{format: ipv4}, {format: ipv6}]}}
                      - properties: {type: {not: {enum: [IPAddress]}}}
                    x-kubernetes-validations:
                      - message: Hostname value must only contain valid characters
                        rule: >-
                          self.type != 'Hostname' ||
                          self.value.matches(r'^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    properties:
                      type: {<<: *name, default: IPAddress, pattern: '^Hostname|IPAddress|NamedAddress|[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&''()*+,;=:]+$', description: "IPAddress, Hostname, or a type that the controller defines."}
                      value: {type: string, maxLength: 253, description: The IP address or the hostname.}
                infrastructure:
                  description: "Settings for the objects that the controller creates, such as a Service."
                  type: object
                  properties:
                    labels:
                      description: Labels for those objects.
                      type: object
                      maxProperties: 8
                      additionalProperties: {type: string, maxLength: 63, pattern: '^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$'}
                      x-kubernetes-validations:
                        - message: "Label keys must be a name of up to 63 characters, with an optional DNS subdomain as a prefix"
                          rule: >-
                            self.all(key,
                            key.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?([A-Za-z0-9][-A-Za-z0-9_.]{0,61})?[A-Za-z0-9]$'))
                        - message: Label key prefixes must be shorter than 253 characters
                          rule: "self.all(key, key.split('/')[0].size() < 253)"
                    annotations:
                      description: Annotations for those objects.
                      type: object
                      maxProperties: 8
                      additionalProperties: {type: string, maxLength: 4096}
                      x-kubernetes-validations:
                        - message: "Annotation keys must be a name of up to 63 characters, with an optional DNS subdomain as a prefix"
                          rule: >-
                            self.all(key,
                            key.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?([A-Za-z0-9][-A-Za-z0-9_.]{0,61})?[A-Za-z0-9]$'))
                        - message: Annotation key prefixes must be shorter than 253 characters
                          rule: "self.all(key, key.split('/')[0].size() < 253)"
                    parametersRef:
                      description: An object with settings for the controller.
                      type: object
                      required: [group, kind, name]
                      properties:
                        group: {<<: *group, description: The API group of the object. The core group is empty.}
                        kind: {<<: *kind, description: The kind of the object.}
                        name: {<<: *name, description: The name of the object.}
            status:
              description: "The current state, written by the controller."
              type: object
              default:
                conditions: &pending [{type: Accepted, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: "1970-01-01T00:00:00Z"}, {type: Programmed, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: "1970-01-01T00:00:00Z"}]
              properties:
                addresses:
                  description: The addresses that clients can connect to.
                  type: array
                  maxItems: 16
                  items:
                    type: object
                    required: [value]
                    oneOf:
                      - properties: {type: {enum: [IPAddress]}, value: {anyOf: [{format: ipv4}, {format: ipv6}]}}
                      - properties: {type: {not: {enum: [IPAddress]}}}
                    x-kubernetes-validations:
                      - message: Hostname value must only contain valid characters
                        rule: >-
                          self.type != 'Hostname' ||
                          self.value.matches(r'^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    properties:
                      type: {<<: *name, default: IPAddress, pattern: '^Hostname|IPAddress|NamedAddress|[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&''()*+,;=:]+$', description: "IPAddress, Hostname, or a type that the controller defines."}
                      value: {type: string, minLength: 1, maxLength: 253, description: The IP address or the hostname.}
                conditions:
                  description: "Accepted means that the Gateway is valid, and Programmed that it serves traffic."
                  type: array
                  maxItems: 8
                  default: *pending
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items: &condition
                    type: object
                    required: [lastTransitionTime, message, reason, status, type]
                    properties:
                      type: {type: string, maxLength: 316, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$', description: "What the condition is about, such as Accepted."}
                      status: {type: string, enum: ["True", "False", Unknown], description: Whether the condition holds.}
                      reason: {type: string, minLength: 1, maxLength: 1024, pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$', description: "The cause, as one CamelCase word."}
                      message: {type: string, maxLength: 32768, description: "The cause, for people to read."}
                      observedGeneration: {type: integer, format: int64, minimum: 0, description: The metadata.generation that the controller saw.}
                      lastTransitionTime: {type: string, format: date-time, description: When the status last changed.}
                listeners:
                  description: The state of each listener.
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [attachedRoutes, conditions, name, supportedKinds]
                    properties:
                      name: {<<: *dns, description: The name of the listener.}
                      attachedRoutes: {type: integer, format: int32, description: The number of routes that are attached.}
                      supportedKinds: {<<: *kinds, description: The kinds of routes that can attach.}
                      conditions:
                        description: "Accepted, Programmed, ResolvedRefs and Conflicted."
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items: *condition
    - {<<: *v1, name: v1beta1, storage: false}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/3328
    gateway.networking.k8s.io/bundle-version: v1.3.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names:
    kind: HTTPRoute
    listKind: HTTPRouteList
    plural: httproutes
    singular: httproute
    categories: [gateway-api]
  versions:
    - &v1
      name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Hostnames, type: string, jsonPath: '.spec.hostnames'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: "An HTTPRoute sends a Gateway's HTTP requests to Services, by host, path, method, header or query parameter."
          type: object
          required: [spec]
          properties:
            apiVersion: {type: string, description: The API group and version of this object.}
            kind: {type: string, description: The kind of this object.}
            metadata: {type: object}
            spec:
              description: The desired state of the route.
              type: object
              properties:
                parentRefs:
                  description: The Gateways that this route attaches to.
                  type: array
                  maxItems: 32
                  x-kubernetes-validations:
                    - message: sectionName must be specified when parentRefs includes 2 or more references to the same parent
                      rule: >-
                        self.all(a, self.all(b, !(a.group == b.group && a.kind == b.kind && a.name == b.name && has(a.__namespace__)
                        == has(b.__namespace__) && (!has(a.__namespace__) || a.__namespace__ == b.__namespace__)) ||
                        has(a.sectionName) == has(b.sectionName)))
                    - message: sectionName must be unique when parentRefs includes 2 or more references to the same parent
                      rule: >-
                        self.all(a, self.exists_one(b, a.group == b.group && a.kind == b.kind && a.name == b.name &&
                        has(a.__namespace__) == has(b.__namespace__) && (!has(a.__namespace__) || a.__namespace__ == b.__namespace__)
                        && has(a.sectionName) == has(b.sectionName) && (!has(a.sectionName) || a.sectionName == b.sectionName)))
                  items: &parent
                    type: object
                    required: [name]
                    properties:
                      group: {<<: &group {type: string, maxLength: 253, pattern: '^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}, default: gateway.networking.k8s.io, description: The API group of the parent. The core group is empty.}
                      kind: {<<: &kind {type: string, minLength: 1, maxLength: 63, pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$'}, default: Gateway, description: The kind of the parent.}
                      name: {<<: &name {type: string, minLength: 1, maxLength: 253}, description: The name of the parent.}
                      namespace: {<<: &namespace {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'}, description: "The namespace of the parent. The default is the route's namespace."}
                      sectionName: {<<: &dns {type: string, minLength: 1, maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}, description: Attaches only to the listener with this name.}
                      port: {<<: &port {type: integer, format: int32, minimum: 1, maximum: 65535}, description: Attaches only to listeners on this port.}
                hostnames:
                  description: "The hosts that this route handles, such as *.example.com. The default is the listener's hostname."
                  type: array
                  maxItems: 16
                  items: {<<: &host {type: string, minLength: 1, maxLength: 253, pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}}
                rules:
                  description: The rule with the most specific match handles a request.
                  type: array
                  maxItems: 16
                  default: [{matches: [{path: {type: PathPrefix, value: /}}]}]
                  x-kubernetes-validations:
                    - message: the total number of matches across all rules in a route must not exceed 128
                      rule: >-
                        (size(self) > 0 ? size(self[0].matches) : 0) + (size(self) > 1 ? size(self[1].matches) : 0) + (size(self) > 2
                        ? size(self[2].matches) : 0) + (size(self) > 3 ? size(self[3].matches) : 0) + (size(self) > 4 ?
                        size(self[4].matches) : 0) + (size(self) > 5 ? size(self[5].matches) : 0) + (size(self) > 6 ?
                        size(self[6].matches) : 0) + (size(self) > 7 ? size(self[7].matches) : 0) + (size(self) > 8 ?
                        size(self[8].matches) : 0) + (size(self) > 9 ? size(self[9].matches) : 0) + (size(self) > 10 ?
                        size(self[10].matches) : 0) + (size(self) > 11 ? size(self[11].matches) : 0) + (size(self) > 12 ?
                        size(self[12].matches) : 0) + (size(self) > 13 ? size(self[13].matches) : 0) + (size(self) > 14 ?
                        size(self[14].matches) : 0) + (size(self) > 15 ? size(self[15].matches) : 0) <= 128
                  items:
                    type: object
                    x-kubernetes-validations:
                      - message: RequestRedirect filter must not be used together with backendRefs
                        rule: >-
                          !has(self.backendRefs) || size(self.backendRefs) == 0 || !has(self.filters) || !self.filters.exists(f,
                          has(f.requestRedirect))
                      - message: "When using RequestRedirect filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified"
                        rule: >-
                          (size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix') || !(has(self.filters) &&
                          self.filters.exists(f, has(f.requestRedirect) && has(f.requestRedirect.path) &&
                          has(f.requestRedirect.path.replacePrefixMatch)))
                      - message: "When using URLRewrite filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified"
                        rule: >-
                          (size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix') || !(has(self.filters) &&
                          self.filters.exists(f, has(f.urlRewrite) && has(f.urlRewrite.path) &&
                          has(f.urlRewrite.path.replacePrefixMatch)))
                      - message: "Within backendRefs, when using RequestRedirect filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified"
                        rule: >-
                          (size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix') || !has(self.backendRefs) ||
                          !self.backendRefs.exists(b, has(b.filters) && b.filters.exists(f, has(f.requestRedirect) &&
                          has(f.requestRedirect.path) && has(f.requestRedirect.path.replacePrefixMatch)))
                      - message: "Within backendRefs, when using URLRewrite filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified"
                        rule: >-
                          (size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix') || !has(self.backendRefs) ||
                          !self.backendRefs.exists(b, has(b.filters) && b.filters.exists(f, has(f.urlRewrite) && has(f.urlRewrite.path)
                          && has(f.urlRewrite.path.replacePrefixMatch)))
                    properties:
                      matches:
                        description: "A request has to match one of these entries, with all of its fields."
                        type: array
                        maxItems: 64
                        default: [{path: {type: PathPrefix, value: /}}]
                        items:
                          type: object
                          properties:
                            path:
                              description: The path to match.
                              type: object
                              default: {type: PathPrefix, value: /}
                              x-kubernetes-validations:
                                - message: "value must be an absolute path and start with '/' when type one of ['Exact', 'PathPrefix']"
                                  rule: "self.type == 'RegularExpression' || self.value.startsWith('/')"
                                - message: "must not contain '//' when type one of ['Exact', 'PathPrefix']"
                                  rule: "self.type == 'RegularExpression' || !self.value.contains('//')"
                                - message: "must not contain '/./' when type one of ['Exact', 'PathPrefix']"
                                  rule: "self.type == 'RegularExpression' || !self.value.contains('/./')"
                                - message: "must not contain '/../' when type one of ['Exact', 'PathPrefix']"
                                  rule: "self.type == 'RegularExpression' || !self.value.contains('/../')"
                                - message: "must not contain '%2f' when type one of ['Exact', 'PathPrefix']"
                                  rule: "self.type == 'RegularExpression' || !self.value.contains('%2f')"
                                - message: "must not contain '%2F' when type one of ['Exact', 'PathPrefix']"
                                  rule: "self.type == 'RegularExpression' || !self.value.contains('%2F')"
                                - message: "must not contain '#' when type one of ['Exact', 'PathPrefix']"
                                  rule: "self.type == 'RegularExpression' || !self.value.contains('#')"
                                - message: "must not end with '/..' when type one of ['Exact', 'PathPrefix']"
                                  rule: "self.type == 'RegularExpression' || !self.value.endsWith('/..')"
                                - message: "must not end with '/.' when type one of ['Exact', 'PathPrefix']"
                                  rule: "self.type == 'RegularExpression' || !self.value.endsWith('/.')"
                                - message: "must only contain valid characters when type one of ['Exact', 'PathPrefix']"
                                  rule: >-
                                    self.type == 'RegularExpression' || self.value.matches("^([-A-Za-z0-9/._~!$&'()*+,;=:@]|%[0-9a-fA-F]{2})+$")
                              properties:
                                type: {type: string, default: PathPrefix, enum: [Exact, PathPrefix, RegularExpression], description: "PathPrefix matches whole segments, so /a matches /a/b but not /ab."}
                                value: {type: string, default: /, maxLength: 1024, description: "The path, the prefix or the regular expression."}
                            method: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH], description: The HTTP method to match.}
                            headers:
                              description: Headers that must all match.
                              type: array
                              maxItems: 16
                              x-kubernetes-list-type: map
                              x-kubernetes-list-map-keys: [name]
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type: {type: string, default: Exact, enum: [Exact, RegularExpression], description: How to compare the value.}
                                  name: {<<: &header {type: string, minLength: 1, maxLength: 256, pattern: '^[A-Za-z0-9!#$%&''*+\-.^_\x60|~]+$'}, description: "The name of the header, in any case."}
                                  value: {type: string, minLength: 1, maxLength: 4096, description: The value to match.}
                            queryParams:
                              description: Query parameters that must all match.
                              type: array
                              maxItems: 16
                              x-kubernetes-list-type: map
                              x-kubernetes-list-map-keys: [name]
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type: {type: string, default: Exact, enum: [Exact, RegularExpression], description: How to compare the value.}
                                  name: {<<: *header, description: The name of the query parameter.}
                                  value: {type: string, minLength: 1, maxLength: 1024, description: The value to match.}
                      filters: &filters
                        description: "Filters that change, redirect or copy the matching requests."
                        type: array
                        maxItems: 16
                        x-kubernetes-validations:
                          - message: "May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both"
                            rule: "self.all(f, f.type != 'RequestRedirect') || self.all(f, f.type != 'URLRewrite')"
                          - message: RequestHeaderModifier filter cannot be repeated
                            rule: "size(self.filter(f, f.type == 'RequestHeaderModifier')) < 2"
                          - message: ResponseHeaderModifier filter cannot be repeated
                            rule: "size(self.filter(f, f.type == 'ResponseHeaderModifier')) < 2"
                          - message: RequestRedirect filter cannot be repeated
                            rule: "size(self.filter(f, f.type == 'RequestRedirect')) < 2"
                          - message: URLRewrite filter cannot be repeated
                            rule: "size(self.filter(f, f.type == 'URLRewrite')) < 2"
                        items:
                          type: object
                          required: [type]
                          x-kubernetes-validations:
                            - message: filter.requestHeaderModifier must be nil if the filter.type is not RequestHeaderModifier
                              rule: "self.type == 'RequestHeaderModifier' || !has(self.requestHeaderModifier)"
                            - message: filter.requestHeaderModifier must be specified for RequestHeaderModifier filter.type
                              rule: "self.type != 'RequestHeaderModifier' || has(self.requestHeaderModifier)"
                            - message: filter.responseHeaderModifier must be nil if the filter.type is not ResponseHeaderModifier
                              rule: "self.type == 'ResponseHeaderModifier' || !has(self.responseHeaderModifier)"
                            - message: filter.responseHeaderModifier must be specified for ResponseHeaderModifier filter.type
                              rule: "self.type != 'ResponseHeaderModifier' || has(self.responseHeaderModifier)"
                            - message: filter.requestMirror must be nil if the filter.type is not RequestMirror
                              rule: "self.type == 'RequestMirror' || !has(self.requestMirror)"
                            - message: filter.requestMirror must be specified for RequestMirror filter.type
                              rule: "self.type != 'RequestMirror' || has(self.requestMirror)"
                            - message: filter.requestRedirect must be nil if the filter.type is not RequestRedirect
                              rule: "self.type == 'RequestRedirect' || !has(self.requestRedirect)"
                            - message: filter.requestRedirect must be specified for RequestRedirect filter.type
                              rule: "self.type != 'RequestRedirect' || has(self.requestRedirect)"
                            - message: filter.urlRewrite must be nil if the filter.type is not URLRewrite
                              rule: "self.type == 'URLRewrite' || !has(self.urlRewrite)"
                            - message: filter.urlRewrite must be specified for URLRewrite filter.type
                              rule: "self.type != 'URLRewrite' || has(self.urlRewrite)"
                            - message: filter.extensionRef must be nil if the filter.type is not ExtensionRef
                              rule: "self.type == 'ExtensionRef' || !has(self.extensionRef)"
                            - message: filter.extensionRef must be specified for ExtensionRef filter.type
                              rule: "self.type != 'ExtensionRef' || has(self.extensionRef)"
                          properties:
                            type: {type: string, enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestMirror, RequestRedirect, URLRewrite, ExtensionRef], description: The type of the filter. Set the field of the same name too.}
                            requestHeaderModifier: &modifier
                              description: "Changes the request's headers."
                              type: object
                              properties:
                                set: &headers
                                  description: "Headers to set, replacing their values."
                                  type: array
                                  maxItems: 16
                                  x-kubernetes-list-type: map
                                  x-kubernetes-list-map-keys: [name]
                                  items:
                                    type: object
                                    required: [name, value]
                                    properties:
                                      name: {<<: *header, description: "The name of the header, in any case."}
                                      value: {type: string, minLength: 1, maxLength: 4096, description: The value of the header.}
                                add: {<<: *headers, description: "Headers to add, after any existing values."}
                                remove: {type: array, items: {type: string}, maxItems: 16, x-kubernetes-list-type: set, description: The names of headers to remove.}
                            responseHeaderModifier: {<<: *modifier, description: "Changes the response's headers."}
                            requestMirror:
                              description: "Sends a copy of the request to another backend, and ignores its response."
                              type: object
                              required: [backendRef]
                              x-kubernetes-validations:
                                - message: Only one of percent or fraction may be specified in HTTPRequestMirrorFilter
                                  rule: "!has(self.percent) || !has(self.fraction)"
                              properties:
                                backendRef:
                                  description: The backend that gets the copies.
                                  type: object
                                  required: [name]
                                  x-kubernetes-validations:
                                    - message: Must have port for Service reference
                                      rule: "has(self.port) || self.group != '' || self.kind != 'Service'"
                                  properties:
                                    group: {<<: *group, default: "", description: The API group of the backend. The core group is empty.}
                                    kind: {<<: *kind, default: Service, description: The kind of the backend.}
                                    name: {<<: *name, description: The name of the backend.}
                                    namespace: {<<: *namespace, description: Another namespace needs a ReferenceGrant there. The default is this namespace.}
                                    port: {<<: *port, description: "The Service's port, not its targetPort."}
                                percent: {type: integer, format: int32, minimum: 0, maximum: 100, description: The percentage of requests to copy. The default is all of them.}
                                fraction:
                                  description: The fraction of requests to copy.
                                  type: object
                                  required: [numerator]
                                  x-kubernetes-validations:
                                    - message: numerator must be less than or equal to denominator
                                      rule: "self.numerator <= self.denominator"
                                  properties:
                                    numerator: {type: integer, format: int32, minimum: 0, description: How many requests to copy.}
                                    denominator: {type: integer, format: int32, default: 100, minimum: 1, description: Out of how many requests.}
                            requestRedirect:
                              description: Responds with a redirect. What you leave out comes from the request.
                              type: object
                              properties:
                                scheme: {type: string, enum: [http, https], description: The new scheme.}
                                hostname: {<<: *dns, description: The new host.}
                                port: {<<: *port, description: "The new port. The default is the new scheme's port, or else the listener's."}
                                path: &path
                                  description: The new path.
                                  type: object
                                  required: [type]
                                  x-kubernetes-validations:
                                    - message: "replaceFullPath must be specified when type is set to 'ReplaceFullPath'"
                                      rule: "self.type != 'ReplaceFullPath' || has(self.replaceFullPath)"
                                    - message: "type must be 'ReplaceFullPath' when replaceFullPath is set"
                                      rule: "self.type == 'ReplaceFullPath' || !has(self.replaceFullPath)"
                                    - message: "replacePrefixMatch must be specified when type is set to 'ReplacePrefixMatch'"
                                      rule: "self.type != 'ReplacePrefixMatch' || has(self.replacePrefixMatch)"
                                    - message: "type must be 'ReplacePrefixMatch' when replacePrefixMatch is set"
                                      rule: "self.type == 'ReplacePrefixMatch' || !has(self.replacePrefixMatch)"
                                  properties:
                                    type: {type: string, enum: [ReplaceFullPath, ReplacePrefixMatch], description: Which part of the path to replace.}
                                    replaceFullPath: {type: string, maxLength: 1024, description: The new path.}
                                    replacePrefixMatch: {type: string, maxLength: 1024, description: Replaces the prefix that the rule matched.}
                                statusCode: {type: integer, default: 302, enum: [301, 302], description: "301 is permanent, and 302 is temporary."}
                            urlRewrite:
                              description: Changes the URL that the backend sees.
                              type: object
                              properties:
                                hostname: {<<: *dns, description: The new Host header.}
                                path: {<<: *path, description: The new path.}
                            extensionRef:
                              description: A custom filter that the controller defines.
                              type: object
                              required: [group, kind, name]
                              properties:
                                group: {<<: *group, description: The API group of the filter. The core group is empty.}
                                kind: {<<: *kind, description: The kind of the filter.}
                                name: {<<: *name, description: The name of the filter.}
                      backendRefs:
                        description: The Services that share the matching requests.
                        type: array
                        maxItems: 16
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations:
                            - message: Must have port for Service reference
                              rule: "has(self.port) || self.group != '' || self.kind != 'Service'"
                          properties:
                            group: {<<: *group, default: "", description: The API group of the backend. The core group is empty.}
                            kind: {<<: *kind, default: Service, description: The kind of the backend.}
                            name: {<<: *name, description: The name of the backend.}
                            namespace: {<<: *namespace, description: Another namespace needs a ReferenceGrant there. The default is this namespace.}
                            port: {<<: *port, description: "The Service's port, not its targetPort."}
                            weight: {type: integer, format: int32, default: 1, minimum: 0, maximum: 1000000, description: "This backend's share of the requests, relative to the sum of the weights."}
                            filters: {<<: *filters, description: Filters for the requests that go to this backend.}
                      timeouts:
                        description: How long the Gateway waits before it responds with 504. 0s turns a timeout off.
                        type: object
                        x-kubernetes-validations:
                          - message: backendRequest timeout cannot be longer than request timeout
                            rule: >-
                              !has(self.request) || !has(self.backendRequest) || duration(self.request) == duration('0s') ||
                              duration(self.backendRequest) <= duration(self.request)
                        properties:
                          request: {type: string, pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$', description: "The limit for the whole request, such as 10s."}
                          backendRequest: {type: string, pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$', description: The limit for each request to a backend.}
            status:
              description: "The current state, written by the controller of each parent."
              type: object
              required: [parents]
              properties:
                parents:
                  description: "The route's state for each parent. A parent that doesn't exist has no entry."
                  type: array
                  maxItems: 32
                  items:
                    type: object
                    required: [controllerName, parentRef]
                    properties:
                      parentRef: {<<: *parent, description: The entry of spec.parentRefs that this is about.}
                      controllerName: {<<: &controller {type: string, minLength: 1, maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&''()*+,;=:]+$'}, description: The controller that wrote this entry.}
                      conditions:
                        description: "Accepted means that the route is attached, and ResolvedRefs that its backends are valid."
                        type: array
                        maxItems: 8
                        minItems: 1
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items: &condition
                          type: object
                          required: [lastTransitionTime, message, reason, status, type]
                          properties:
                            type: {type: string, maxLength: 316, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$', description: "What the condition is about, such as Accepted."}
                            status: {type: string, enum: ["True", "False", Unknown], description: Whether the condition holds.}
                            reason: {type: string, minLength: 1, maxLength: 1024, pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$', description: "The cause, as one CamelCase word."}
                            message: {type: string, maxLength: 32768, description: "The cause, for people to read."}
                            observedGeneration: {type: integer, format: int64, minimum: 0, description: The metadata.generation that the controller saw.}
                            lastTransitionTime: {type: string, format: date-time, description: When the status last changed.}
    - {<<: *v1, name: v1beta1, storage: false}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: grpcroutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/3328
    gateway.networking.k8s.io/bundle-version: v1.3.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names:
    kind: GRPCRoute
    listKind: GRPCRouteList
    plural: grpcroutes
    singular: grpcroute
    categories: [gateway-api]
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Hostnames, type: string, jsonPath: '.spec.hostnames'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: "A GRPCRoute sends a Gateway's gRPC calls to Services. The lab's controller doesn't serve GRPCRoutes."
          type: object
          properties:
            apiVersion: {type: string, description: The API group and version of this object.}
            kind: {type: string, description: The kind of this object.}
            metadata: {type: object}
            spec:
              description: The desired state of the route.
              type: object
              properties:
                parentRefs:
                  description: The Gateways that this route attaches to.
                  type: array
                  maxItems: 32
                  x-kubernetes-validations:
                    - message: sectionName must be specified when parentRefs includes 2 or more references to the same parent
                      rule: >-
                        self.all(a, self.all(b, !(a.group == b.group && a.kind == b.kind && a.name == b.name && has(a.__namespace__)
                        == has(b.__namespace__) && (!has(a.__namespace__) || a.__namespace__ == b.__namespace__)) ||
                        has(a.sectionName) == has(b.sectionName)))
                    - message: sectionName must be unique when parentRefs includes 2 or more references to the same parent
                      rule: >-
                        self.all(a, self.exists_one(b, a.group == b.group && a.kind == b.kind && a.name == b.name &&
                        has(a.__namespace__) == has(b.__namespace__) && (!has(a.__namespace__) || a.__namespace__ == b.__namespace__)
                        && has(a.sectionName) == has(b.sectionName) && (!has(a.sectionName) || a.sectionName == b.sectionName)))
                  items: &parent
                    type: object
                    required: [name]
                    properties:
                      group: {<<: &group {type: string, maxLength: 253, pattern: '^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}, default: gateway.networking.k8s.io, description: The API group of the parent. The core group is empty.}
                      kind: {<<: &kind {type: string, minLength: 1, maxLength: 63, pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$'}, default: Gateway, description: The kind of the parent.}
                      name: {<<: &name {type: string, minLength: 1, maxLength: 253}, description: The name of the parent.}
                      namespace: {<<: &namespace {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'}, description: "The namespace of the parent. The default is the route's namespace."}
                      sectionName: {<<: &dns {type: string, minLength: 1, maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}, description: Attaches only to the listener with this name.}
                      port: {<<: &port {type: integer, format: int32, minimum: 1, maximum: 65535}, description: Attaches only to listeners on this port.}
                hostnames:
                  description: "The hosts that this route handles, such as *.example.com. The default is the listener's hostname."
                  type: array
                  maxItems: 16
                  items: {<<: &host {type: string, minLength: 1, maxLength: 253, pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}}
                rules:
                  description: The rule with the most specific match handles a call.
                  type: array
                  maxItems: 16
                  x-kubernetes-validations:
                    - message: the total number of matches across all rules in a route must not exceed 128
                      rule: >-
                        (size(self) > 0 && has(self[0].matches) ? size(self[0].matches) : 0) + (size(self) > 1 && has(self[1].matches)
                        ? size(self[1].matches) : 0) + (size(self) > 2 && has(self[2].matches) ? size(self[2].matches) : 0) +
                        (size(self) > 3 && has(self[3].matches) ? size(self[3].matches) : 0) + (size(self) > 4 && has(self[4].matches)
                        ? size(self[4].matches) : 0) + (size(self) > 5 && has(self[5].matches) ? size(self[5].matches) : 0) +
                        (size(self) > 6 && has(self[6].matches) ? size(self[6].matches) : 0) + (size(self) > 7 && has(self[7].matches)
                        ? size(self[7].matches) : 0) + (size(self) > 8 && has(self[8].matches) ? size(self[8].matches) : 0) +
                        (size(self) > 9 && has(self[9].matches) ? size(self[9].matches) : 0) + (size(self) > 10 &&
                        has(self[10].matches) ? size(self[10].matches) : 0) + (size(self) > 11 && has(self[11].matches) ?
                        size(self[11].matches) : 0) + (size(self) > 12 && has(self[12].matches) ? size(self[12].matches) : 0) +
                        (size(self) > 13 && has(self[13].matches) ? size(self[13].matches) : 0) + (size(self) > 14 &&
                        has(self[14].matches) ? size(self[14].matches) : 0) + (size(self) > 15 && has(self[15].matches) ?
                        size(self[15].matches) : 0) <= 128
                  items:
                    type: object
                    properties:
                      matches:
                        description: "A call has to match one of these entries, with all of its fields."
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          properties:
                            method:
                              description: The gRPC service and method to match.
                              type: object
                              x-kubernetes-validations:
                                - message: "One or both of 'service' or 'method' must be specified"
                                  rule: "has(self.service) || has(self.method)"
                                - message: service must only contain valid characters
                                  rule: >-
                                    self.type != 'Exact' || !has(self.service) ||
                                    self.service.matches(r'^(?i)\.?[a-z_][a-z_0-9]*(\.[a-z_][a-z_0-9]*)*$')
                                - message: method must only contain valid characters
                                  rule: "self.type != 'Exact' || !has(self.method) || self.method.matches('^[A-Za-z_][A-Za-z_0-9]*$')"
                              properties:
                                type: {type: string, default: Exact, enum: [Exact, RegularExpression], description: How to compare the names.}
                                service: {type: string, maxLength: 1024, description: The service. The default is every service.}
                                method: {type: string, maxLength: 1024, description: The method. The default is every method.}
                            headers:
                              description: Headers that must all match.
                              type: array
                              maxItems: 16
                              x-kubernetes-list-type: map
                              x-kubernetes-list-map-keys: [name]
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type: {type: string, default: Exact, enum: [Exact, RegularExpression], description: How to compare the value.}
                                  name: {<<: &header {type: string, minLength: 1, maxLength: 256, pattern: '^[A-Za-z0-9!#$%&''*+\-.^_\x60|~]+$'}, description: "The name of the header, in any case."}
                                  value: {type: string, minLength: 1, maxLength: 4096, description: The value to match.}
                      filters: &filters
                        description: Filters that change or copy the matching calls.
                        type: array
                        maxItems: 16
                        x-kubernetes-validations:
                          - message: RequestHeaderModifier filter cannot be repeated
                            rule: "size(self.filter(f, f.type == 'RequestHeaderModifier')) < 2"
                          - message: ResponseHeaderModifier filter cannot be repeated
                            rule: "size(self.filter(f, f.type == 'ResponseHeaderModifier')) < 2"
                        items:
                          type: object
                          required: [type]
                          x-kubernetes-validations:
                            - message: filter.requestHeaderModifier must be nil if the filter.type is not RequestHeaderModifier
                              rule: "self.type == 'RequestHeaderModifier' || !has(self.requestHeaderModifier)"
                            - message: filter.requestHeaderModifier must be specified for RequestHeaderModifier filter.type
                              rule: "self.type != 'RequestHeaderModifier' || has(self.requestHeaderModifier)"
                            - message: filter.responseHeaderModifier must be nil if the filter.type is not ResponseHeaderModifier
                              rule: "self.type == 'ResponseHeaderModifier' || !has(self.responseHeaderModifier)"
                            - message: filter.responseHeaderModifier must be specified for ResponseHeaderModifier filter.type
                              rule: "self.type != 'ResponseHeaderModifier' || has(self.responseHeaderModifier)"
                            - message: filter.requestMirror must be nil if the filter.type is not RequestMirror
                              rule: "self.type == 'RequestMirror' || !has(self.requestMirror)"
                            - message: filter.requestMirror must be specified for RequestMirror filter.type
                              rule: "self.type != 'RequestMirror' || has(self.requestMirror)"
                            - message: filter.extensionRef must be nil if the filter.type is not ExtensionRef
                              rule: "self.type == 'ExtensionRef' || !has(self.extensionRef)"
                            - message: filter.extensionRef must be specified for ExtensionRef filter.type
                              rule: "self.type != 'ExtensionRef' || has(self.extensionRef)"
                          properties:
                            type: {type: string, enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestMirror, ExtensionRef], description: The type of the filter. Set the field of the same name too.}
                            requestHeaderModifier: &modifier
                              description: "Changes the request's headers."
                              type: object
                              properties:
                                set: &headers
                                  description: "Headers to set, replacing their values."
                                  type: array
                                  maxItems: 16
                                  x-kubernetes-list-type: map
                                  x-kubernetes-list-map-keys: [name]
                                  items:
                                    type: object
                                    required: [name, value]
                                    properties:
                                      name: {<<: *header, description: "The name of the header, in any case."}
                                      value: {type: string, minLength: 1, maxLength: 4096, description: The value of the header.}
                                add: {<<: *headers, description: "Headers to add, after any existing values."}
                                remove: {type: array, items: {type: string}, maxItems: 16, x-kubernetes-list-type: set, description: The names of headers to remove.}
                            responseHeaderModifier: {<<: *modifier, description: "Changes the response's headers."}
                            requestMirror:
                              description: "Sends a copy of the request to another backend, and ignores its response."
                              type: object
                              required: [backendRef]
                              x-kubernetes-validations:
                                - message: Only one of percent or fraction may be specified in HTTPRequestMirrorFilter
                                  rule: "!has(self.percent) || !has(self.fraction)"
                              properties:
                                backendRef:
                                  description: The backend that gets the copies.
                                  type: object
                                  required: [name]
                                  x-kubernetes-validations:
                                    - message: Must have port for Service reference
                                      rule: "has(self.port) || self.group != '' || self.kind != 'Service'"
                                  properties:
                                    group: {<<: *group, default: "", description: The API group of the backend. The core group is empty.}
                                    kind: {<<: *kind, default: Service, description: The kind of the backend.}
                                    name: {<<: *name, description: The name of the backend.}
                                    namespace: {<<: *namespace, description: Another namespace needs a ReferenceGrant there. The default is this namespace.}
                                    port: {<<: *port, description: "The Service's port, not its targetPort."}
                                percent: {type: integer, format: int32, minimum: 0, maximum: 100, description: The percentage of requests to copy. The default is all of them.}
                                fraction:
                                  description: The fraction of requests to copy.
                                  type: object
                                  required: [numerator]
                                  x-kubernetes-validations:
                                    - message: numerator must be less than or equal to denominator
                                      rule: "self.numerator <= self.denominator"
                                  properties:
                                    numerator: {type: integer, format: int32, minimum: 0, description: How many requests to copy.}
                                    denominator: {type: integer, format: int32, default: 100, minimum: 1, description: Out of how many requests.}
                            extensionRef:
                              description: A custom filter that the controller defines.
                              type: object
                              required: [group, kind, name]
                              properties:
                                group: {<<: *group, description: The API group of the filter. The core group is empty.}
                                kind: {<<: *kind, description: The kind of the filter.}
                                name: {<<: *name, description: The name of the filter.}
                      backendRefs:
                        description: The Services that share the matching requests.
                        type: array
                        maxItems: 16
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations:
                            - message: Must have port for Service reference
                              rule: "has(self.port) || self.group != '' || self.kind != 'Service'"
                          properties:
                            group: {<<: *group, default: "", description: The API group of the backend. The core group is empty.}
                            kind: {<<: *kind, default: Service, description: The kind of the backend.}
                            name: {<<: *name, description: The name of the backend.}
                            namespace: {<<: *namespace, description: Another namespace needs a ReferenceGrant there. The default is this namespace.}
                            port: {<<: *port, description: "The Service's port, not its targetPort."}
                            weight: {type: integer, format: int32, default: 1, minimum: 0, maximum: 1000000, description: "This backend's share of the requests, relative to the sum of the weights."}
                            filters: {<<: *filters, description: Filters for the requests that go to this backend.}
            status:
              description: "The current state, written by the controller of each parent."
              type: object
              required: [parents]
              properties:
                parents:
                  description: "The route's state for each parent. A parent that doesn't exist has no entry."
                  type: array
                  maxItems: 32
                  items:
                    type: object
                    required: [controllerName, parentRef]
                    properties:
                      parentRef: {<<: *parent, description: The entry of spec.parentRefs that this is about.}
                      controllerName: {<<: &controller {type: string, minLength: 1, maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&''()*+,;=:]+$'}, description: The controller that wrote this entry.}
                      conditions:
                        description: "Accepted means that the route is attached, and ResolvedRefs that its backends are valid."
                        type: array
                        maxItems: 8
                        minItems: 1
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items: &condition
                          type: object
                          required: [lastTransitionTime, message, reason, status, type]
                          properties:
                            type: {type: string, maxLength: 316, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$', description: "What the condition is about, such as Accepted."}
                            status: {type: string, enum: ["True", "False", Unknown], description: Whether the condition holds.}
                            reason: {type: string, minLength: 1, maxLength: 1024, pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$', description: "The cause, as one CamelCase word."}
                            message: {type: string, maxLength: 32768, description: "The cause, for people to read."}
                            observedGeneration: {type: integer, format: int64, minimum: 0, description: The metadata.generation that the controller saw.}
                            lastTransitionTime: {type: string, format: date-time, description: When the status last changed.}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: referencegrants.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/3328
    gateway.networking.k8s.io/bundle-version: v1.3.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names:
    kind: ReferenceGrant
    listKind: ReferenceGrantList
    plural: referencegrants
    singular: referencegrant
    shortNames: [refgrant]
    categories: [gateway-api]
  versions:
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: "A ReferenceGrant lets routes and Gateways in other namespaces use Services and Secrets in the grant's namespace."
          type: object
          properties:
            apiVersion: {type: string, description: The API group and version of this object.}
            kind: {type: string, description: The kind of this object.}
            metadata: {type: object}
            spec:
              description: Every entry of from can refer to every entry of to.
              type: object
              required: [from, to]
              properties:
                from:
                  description: The objects that are allowed to refer to this namespace.
                  type: array
                  maxItems: 16
                  minItems: 1
                  items:
                    type: object
                    required: [group, kind, namespace]
                    properties:
                      group: {<<: &group {type: string, maxLength: 253, pattern: '^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}, description: "Their API group, such as gateway.networking.k8s.io."}
                      kind: {<<: &kind {type: string, minLength: 1, maxLength: 63, pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$'}, description: "Their kind, such as HTTPRoute or Gateway."}
                      namespace: {<<: &namespace {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'}, description: Their namespace.}
                to:
                  description: The objects in this namespace that they can refer to.
                  type: array
                  maxItems: 16
                  minItems: 1
                  items:
                    type: object
                    required: [group, kind]
                    properties:
                      group: {<<: *group, description: Their API group. The core group is empty.}
                      kind: {<<: *kind, description: "Their kind, such as Service or Secret."}
                      name: {<<: &name {type: string, minLength: 1, maxLength: 253}, description: The name of one object. The default is every object of the kind.}

openapi: 3.1.0
info:
  title: Folkmoot
  version: 1.1.0
  description: >-
    Replicated state with one API. Any node answers any request: what it cannot answer itself it forwards to the replica
    that can. Every answer bears X-Request-Id, X-Served-By and Access-Control-Allow-Origin.


    A browser names the Origin of a web page's requests. A node without tokens serves only pages of the nodes' own hosts, and origins
    that the setting `folkmoot.gateway.write-origins` names; other pages get 403 `origin_not_allowed` on every route. On the loopback address,
    so does a request whose Host is none of these. With tokens, other pages may read, and write unless that setting names an origin,
    but get 403 for the operations under /v1/faults, /v1/sagas and /v1/cluster.


    Bodies are JSON in UTF-8; UTF-16, UTF-32 and a byte order mark are understood, and stored as UTF-8 without one. The
    Content-Type may be any. If it names another charset, a body with characters beyond ASCII gets 415, since it could be
    misread; so does a body with a Content-Encoding, since none is unpacked.


    A node that has too many connections answers every operation but /health/live, /health/ready and /metrics with 503, the
    code `too_many_connections` and the outcome `not_applied`, and closes the connection.


    In a path a plus sign is itself, and a slash in a key is written %2F. In a query a plus sign is a space, and %2B a plus
    sign.
  license: { name: Apache-2.0, identifier: Apache-2.0 }
servers: [{ url: "/" }]
security: [{ token: [] }, {}]
paths:
  /status:
    get:
      summary: The node about itself.
      operationId: status
      responses:
        "200":
          description: As its engine sees it now.
          content: { application/json: { schema: { $ref: "#/components/schemas/Status" } } }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "504": { $ref: "#/components/responses/Silence" }
  /key/{key}:
    parameters:
      - $ref: "#/components/parameters/key"
      - $ref: "#/components/parameters/consistency"
      - $ref: "#/components/parameters/maxStaleness"
      - $ref: "#/components/parameters/maxLag"
      - $ref: "#/components/parameters/region"
      - $ref: "#/components/parameters/sessionToken"
      - $ref: "#/components/parameters/w"
      - $ref: "#/components/parameters/ttl"
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/bodyDigest"
      - $ref: "#/components/parameters/attemptAge"
      - $ref: "#/components/parameters/callStamp"
      - $ref: "#/components/parameters/ifMatch"
      - $ref: "#/components/parameters/ifNoneMatch"
    get:
      summary: Read a key, by default at the node that is asked.
      description: Without a level, a replica that may be more than 3 s behind reads at `strong`. So a node that is cut off answers 503.
      operationId: readKey
      responses:
        "200": { $ref: "#/components/responses/Value" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKey" }
        "409": { $ref: "#/components/responses/SeenLost" }
        "412": { $ref: "#/components/responses/NotMatched" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Silence" }
    head:
      summary: Read a key without its value.
      operationId: headKey
      responses:
        "200": { description: There is one; its version is in the ETag. }
        "304": { $ref: "#/components/responses/NotModified" }
        "401": { description: The token is not valid. }
        "403": { description: The token may not read the keyspace. }
        "404": { description: There is none. }
        "412": { description: If-Match names another version. }
    put:
      summary: Set a key to any JSON value, stored byte by byte as it is in UTF-8.
      operationId: putKey
      parameters: [{ $ref: "#/components/parameters/prefer" }]
      requestBody:
        required: true
        content: { application/json: { schema: {} } }
      responses:
        "200": { $ref: "#/components/responses/Written" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/NotMatched" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
    delete:
      summary: Remove a key.
      operationId: deleteKey
      responses:
        "200": { $ref: "#/components/responses/Deleted" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKey" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/NotMatched" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
  /v1/keyspaces/{keyspace}/keys/{key}:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/key"
      - $ref: "#/components/parameters/consistency"
      - $ref: "#/components/parameters/maxStaleness"
      - $ref: "#/components/parameters/maxLag"
      - $ref: "#/components/parameters/region"
      - $ref: "#/components/parameters/sessionToken"
      - $ref: "#/components/parameters/w"
      - $ref: "#/components/parameters/ttl"
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/bodyDigest"
      - $ref: "#/components/parameters/attemptAge"
      - $ref: "#/components/parameters/callStamp"
      - $ref: "#/components/parameters/ifMatch"
      - $ref: "#/components/parameters/ifNoneMatch"
      - name: X-Causal-Context
        in: header
        description: >-
          In a quorum keyspace: that of the last read of this key. A write replaces what the read has shown. Empty - it replaces
          nothing. Not sent - it replaces what the node has that takes the write.
        schema: { type: string }
    get:
      summary: Read a key, by default at `strong`.
      description: >-
        In a keyspace of the strategy crdt the answer is that of an update there (see `ops`), and `r` or `consistency` says of how many
        nodes' values it is the merge: local, majority, all, or a number; by default local. What else is done to keys there is done by
        `ops`; PUT, DELETE, batch, txn and increment are a 400 that says so.


        In a quorum keyspace `consistency` or `r` says how many copies answer: one, two, three, quorum, all, local_quorum, each_quorum
        or a number; by default as many as the keyspace says. A key with a conflict has `siblings` instead of a `value`.
      operationId: readKeyOfKeyspace
      responses:
        "200": { $ref: "#/components/responses/ValueOrMerged" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKey" }
        "409": { $ref: "#/components/responses/SeenLost" }
        "412": { $ref: "#/components/responses/NotMatched" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Silence" }
    head:
      summary: Read a key without its value.
      operationId: headKeyOfKeyspace
      responses:
        "200": { description: There is one; its version is in the ETag. }
        "304": { $ref: "#/components/responses/NotModified" }
        "401": { description: The token is not valid. }
        "403": { description: The token may not read the keyspace. }
        "404": { description: There is none. }
        "412": { description: If-Match names another version. }
    put:
      summary: Set a key to any JSON value.
      operationId: putKeyOfKeyspace
      parameters: [{ $ref: "#/components/parameters/prefer" }]
      requestBody:
        required: true
        content: { application/json: { schema: {} } }
      responses:
        "200": { $ref: "#/components/responses/WrittenOrCopied" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/NotMatched" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
    patch:
      summary: Change the named fields of an object, in a quorum keyspace whose conflicts are `merge`.
      description: >-
        As application/merge-patch+json, the body is a JSON Merge Patch (RFC 7396). With any other media type, each of its
        top-level fields replaces the whole field. A null removes a field.
      operationId: patchKeyOfKeyspace
      requestBody:
        required: true
        content:
          application/json: { schema: { type: object } }
          application/merge-patch+json: { schema: { type: object } }
      responses:
        "200":
          description: The change is on the disks of as many copies as were asked for.
          content: { application/json: { schema: { $ref: "#/components/schemas/Copied" } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "409": { $ref: "#/components/responses/NotRun" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
    delete:
      summary: Remove a key.
      operationId: deleteKeyOfKeyspace
      responses:
        "200": { $ref: "#/components/responses/DeletedOrCopied" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKey" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/NotMatched" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
  /v1/keyspaces/{keyspace}/keys:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - name: prefix
        in: query
        description: With which all keys begin; at most 512 bytes.
        schema: { type: string, default: "" }
      - { name: from, in: query, schema: { type: string }, description: "The least key." }
      - { name: to, in: query, schema: { type: string }, description: "The least key that is left out. A deletion refuses an empty one." }
      - $ref: "#/components/parameters/consistency"
      - $ref: "#/components/parameters/maxStaleness"
      - $ref: "#/components/parameters/maxLag"
      - $ref: "#/components/parameters/region"
      - $ref: "#/components/parameters/sessionToken"
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
    get:
      summary: Keys and their values in the order of the keys' bytes, a page at a time.
      description: >-
        All of a page is from one state, that after the entry `index`. A page ends after `limit` keys or 1 MiB, whichever comes first;
        one key that is larger is a page of its own. Several pages are several states - a key that is there all the time is told
        exactly once, none is told twice, and what is written meanwhile is told or not; strong pages never go back, nor do those of one session. Of a keyspace of
        several partitions a page is of one state of each of them. A quorum keyspace is scanned at its own level, unless `consistency` names another.


        In a keyspace of the strategy crdt a page is what the node that is asked has then (of texts, which are put together one after the
        other, while it is read), and each item is as in a read of the key. There `consistency` is local, the order that of the characters in UTF-16,
        as JavaScript compares strings, and `index` null; a region or a bound of staleness is a 400.
      operationId: scan
      parameters:
        - { name: reverse, in: query, schema: { type: boolean, default: false }, description: "Descending order." }
        - { name: values, in: query, schema: { type: boolean, default: true }, description: "False leaves the values out." }
        - name: limit
          in: query
          description: Most keys of the page; at most 1000, unless set otherwise.
          schema: { type: integer, format: int32, minimum: 1, default: 100 }
        - name: cursor
          in: query
          description: What the page before told, to go on behind it with the same prefix.
          schema: { type: string }
      responses:
        "200":
          description: A page.
          headers:
            X-Served-By: { $ref: "#/components/headers/X-Served-By" }
            X-Effective-Consistency: { $ref: "#/components/headers/X-Effective-Consistency" }
            X-Staleness-Ms: { $ref: "#/components/headers/X-Staleness-Ms" }
            X-Served-Region: { $ref: "#/components/headers/X-Served-Region" }
            X-Session-Token: { $ref: "#/components/headers/X-Session-Token" }
          content:
            application/json:
              schema:
                type: object
                required: [items, cursor, index, consistency, servedBy]
                properties:
                  items:
                    type: array
                    items:
                      anyOf:
                        - type: object
                          required: [key, version]
                          properties:
                            key: { type: string }
                            value: {}
                            version: { type: integer, format: int64 }
                            conflict: { type: boolean, description: True if the key has siblings. }
                            siblings: { type: array, minItems: 2, description: "The values of a key with a conflict, instead of `value`." }
                        - { $ref: "#/components/schemas/MergedKey" }
                  cursor: { type: [string, "null"], description: Null if there are no keys behind. }
                  index: { type: [integer, "null"], format: int64, description: "Null of several partitions, each of which has a log of its own, and of what has none." }
                  consistency: { type: string }
                  servedBy: { type: string, description: "Of several partitions, all nodes that served, with commas between." }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "409": { $ref: "#/components/responses/SeenLost" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Silence" }
    delete:
      summary: Delete up to 1000 keys of a range in each partition. It needs prefix, from or to, and a keyspace with a log.
      operationId: deleteRange
      parameters:
        - $ref: "#/components/parameters/w"
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/attemptAge"
        - $ref: "#/components/parameters/callStamp"
      responses:
        "200":
          description: Repeat the request, with a new Idempotency-Key, while `more` is true.
          content:
            application/json:
              schema:
                type: object
                required: [deleted, more]
                properties: { deleted: { type: integer, format: int64 }, more: { type: boolean } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }

  /v1/keyspaces/{keyspace}/keys/{key}/replicas:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/key"
      - name: timeout
        in: query
        description: How long a node may be silent before it counts as not reachable, in milliseconds.
        schema: { type: integer, minimum: 1, maximum: 30000, default: 1000 }
      - $ref: "#/components/parameters/forward"
    get:
      summary: What each replica has of a key, each at its own place of the log.
      description: >-
        In a keyspace of the strategy crdt every node is a replica. There is no log there, and so no `version`; the value is as in a read
        of the key, and the hash is of the whole state, deleted and unseen parts included, so that two nodes that show the same may
        have different ones until they have heard the same.
      operationId: replicasOfKey
      responses:
        "200":
          description: One for each replica, by the name of its node. Equal states have equal hashes.
          content:
            application/json:
              schema:
                type: object
                required: [key, replicas]
                properties:
                  key: { type: string }
                  replicas:
                    type: array
                    items:
                      anyOf:
                        - type: object
                          required: [node, reachable, found, value, version, hash]
                          properties:
                            node: { type: string }
                            reachable: { type: boolean, description: It has told in time. }
                            found: { type: boolean, description: It has such a key. }
                            value: { description: Null if there is none. }
                            version: { type: [integer, "null"], format: int64, description: 0 if there is none. }
                            hash: { type: [string, "null"], description: Of version and value. }
                        - { $ref: "#/components/schemas/MergedReplica" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "429": { $ref: "#/components/responses/Busy" }
        "504": { $ref: "#/components/responses/Silence" }
  /v1/keyspaces/{keyspace}/keys/{key}/increment:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/key"
      - $ref: "#/components/parameters/w"
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/attemptAge"
      - $ref: "#/components/parameters/callStamp"
    post:
      summary: >-
        Add to a key, by default 1. A key that is not there counts as 0; a whole number is one however it is written (1.0, 1e0),
        and is written in digits from then on.
      operationId: increment
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties: { by: { type: integer, format: int64, default: 1, description: "64 bits, signed." } }
      responses:
        "200":
          description: The sum.
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema:
                type: object
                required: [key, value, version]
                properties: { key: { type: string }, value: { type: integer, format: int64 }, version: { type: integer, format: int64 } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/NotAdded" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
  /v1/keyspaces/{keyspace}/keys/{key}/ops:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/key"
      - name: w
        in: query
        description: >-
          How many of the nodes that keep the keyspace have the update before the answer: local (the node asked), majority, all, or a number
          from 1.
        schema: { type: string, default: local }
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
      - $ref: "#/components/parameters/sessionToken"
    post:
      summary: Update a value that merges, in a keyspace of the strategy crdt.
      description: >-
        A key gets its type by its first update. By the type: `g_counter` increment; `pn_counter` increment, decrement; `bounded_counter`
        increment, decrement, grant; `g_set` add; `or_set` add, remove; `flag` enable; `lww_register` set; `mv_register` set, add; `or_map` put,
        remove; `text` insert, delete. Counters take `by`, and grant `to`, a node id; sets and registers take `value`; or_map `field`, and put
        `value`; text takes `position` with `text` or `length`, in Unicode code points. What an operation has no use for is refused.
        Values are kept in one form (RFC 8785, numbers exactly), so that equal values are equal. There is no Idempotency-Key - an update
        whose answer was lost and that is sent again counts twice, where it counts. With the header `Prefer: return=minimal`, the answer
        omits `value`.
      operationId: updateMerging
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [type, op]
              additionalProperties: false
              properties:
                type: { $ref: "#/components/schemas/MergingType" }
                op: { enum: [increment, decrement, grant, add, remove, enable, set, put, insert, delete] }
                by: { type: integer, format: int64, minimum: 0, default: 1, description: "64 bits; needed by grant." }
                to: { type: string, description: "Of grant - the id of the node that gets rights to count down." }
                value: { description: Any JSON value. }
                field: { type: string, minLength: 1, description: Of an or_map; at most 512 bytes. }
                position: { type: integer, format: int32, minimum: 0 }
                text: { type: string }
                length: { type: integer, format: int32, minimum: 0 }
      responses:
        "200": { $ref: "#/components/responses/Merged" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/Forbidden" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
  /v1/keyspaces/{keyspace}/txn:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/w"
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/bodyDigest"
      - $ref: "#/components/parameters/attemptAge"
      - $ref: "#/components/parameters/callStamp"
    post:
      summary: >-
        Do one list of steps if all comparisons hold, else the other; all or none, at one place in the order of all writes.
      description: >-
        The comparisons are of the state before; a step sees those before it. Values are compared as JSON - numbers by value, objects
        without order (what nests deeper than 512, byte by byte). A key that is not there has version 0, equals no value (`ne` holds) and is neither before nor behind one.
        What only reads goes through the log as well. At most 128 comparisons, 128 steps in each list, 256 KiB of values read,
        and a body as large as a batch, unless set otherwise. In a Raft keyspace the keys may be in any partitions;
        the version of the answer is then 0.
      operationId: transaction
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                compare: { $ref: "#/components/schemas/Comparisons" }
                then: { $ref: "#/components/schemas/Steps" }
                else: { $ref: "#/components/schemas/Steps" }
      responses:
        "200":
          description: One of the lists is done.
          content:
            application/json:
              schema:
                type: object
                required: [succeeded, results, version]
                properties:
                  succeeded: { type: boolean, description: All comparisons held. }
                  version: { type: integer, format: int64, description: Index of its entry; of what it put, the version. }
                  results:
                    type: array
                    description: Of each step of the list that was done, in their order.
                    items:
                      type: object
                      properties:
                        put:
                          type: object
                          required: [key, version]
                          properties: { key: { type: string }, version: { type: integer, format: int64 } }
                        extend:
                          type: object
                          required: [key, found]
                          properties: { key: { type: string }, found: { type: boolean }, version: { type: integer, format: int64 } }
                        increment:
                          type: object
                          required: [key, value, version]
                          properties: { key: { type: string }, value: { type: integer, format: int64 }, version: { type: integer, format: int64 } }
                        delete:
                          type: object
                          required: [key, found]
                          properties: { key: { type: string }, found: { type: boolean } }
                        get:
                          type: object
                          required: [key, found]
                          properties:
                            key: { type: string }
                            found: { type: boolean }
                            value: {}
                            version: { type: integer, format: int64 }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/NotRun" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
  /v1/keyspaces/{keyspace}/watch:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - name: prefix
        in: query
        description: Of the keys that are watched; at most 512 bytes.
        schema: { type: string, default: "" }
      - name: deletions
        in: query
        description: With false, a watch of CRDT keys omits the event `delete` (`{"key"}`). All other watches refuse false.
        schema: { type: boolean, default: true }
      - name: entityType
        in: query
        description: >-
          A Raft keyspace of entities needs it. The prefix is then one of ids. `put` has `id`, `state`, `stateVersion` and `version`,
          and `delete` has `id` and `version`.
        schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" }
      - name: from
        in: query
        description: >-
          What the client has seen - the id of an event, or, of a keyspace of one partition, the `index` of a scan or the `version`
          of a write. 0 is before the first change, so it gets 410 `compacted` once that is no longer stored; the answer names the
          `oldest` position. Without `from`, the watch begins with what this node applies next.
        schema: { type: string }
      - name: Last-Event-ID
        in: header
        description: The id of the last event that came; a browser sends it by itself. It counts instead of `from`.
        schema: { type: string }
      - name: timeout
        in: query
        description: How long the node may take to come as far as what the client has seen, in milliseconds.
        schema: { type: integer, minimum: 1, maximum: 30000, default: 5000 }
    get:
      summary: The changes of keys as they come, as Server-Sent Events.
      description: >-
        Whoever comes back with the last id it was told, to whatever node, is told every change of the prefix in the order of the log,
        once; or that something it has not seen is remembered no more. Only what is committed is told, so that a change of leaders is
        not seen. Events are `put` (`{"type","key","value","version"}`), `delete` and `expire` (`{"type","key","version"}`), all of one
        entry after each other; `progress` (`{"id"}`) comes first, and whenever nothing else has for a while, and says up to where all
        is told; `compacted` (`{"error","code","oldest"}`, without an id) ends the stream when what comes next is remembered no more;
        `end` (`{"reason":"slow|stopping|closed|unavailable","id"}`) ends it where the client can go on; `unavailable` has no id. The history is bounded (50000 changes or 16 MiB of a
        group, unless set otherwise): who was away for longer scans again, and watches from the `index` of the first page, or, where
        there are several partitions, begins a watch first and then scans: what comes twice then is known by its version. Of several
        partitions the order is that of each. Who takes nothing for a while is left, and what all hold together is bounded.


        With `Accept: text/event-stream`, which every `EventSource` of a browser sends, a watch that is refused for the time being (429 or
        5xx) gets a 200 instead, since an `EventSource` gives up after any other status. The stream then has the time to wait (`retry`)
        and one event, `refused` (`{"error","code"}`), without an id; the browser comes back by itself. 400, 404 and 410 remain, and are
        final: to continue after a 410, scan the keys and begin a new watch.


        In a keyspace of the strategy crdt there is no log and no order, so what is told is state, as the node that is asked has it.
        First the present value of every key of the prefix, as `value` (`{"key","type","value"}`, and `others` as in a read of the key);
        then `present` (`{}`), once; and from then on each key that has changed, by whomever, as `value` with all that it is by then. A key
        that changes faster than its client reads is told as it is when its turn comes, so that the last value of every key that has
        changed is always told, and those between may not be; a value may be told twice. `progress` (`{}`) comes first and whenever nothing else has for a while, `end`
        (`{"reason":"slow|stopping|closed"}`) last. A deleted key gets `delete`. The only id is `resume`. A client that comes back with it
        gets all values again, and a `delete` for each deleted key. Any other `from` or `Last-Event-ID` is a 400.
      operationId: watch
      responses:
        "200":
          description: The stream.
          headers:
            X-Served-By: { $ref: "#/components/headers/X-Served-By" }
            X-Effective-Consistency: { $ref: "#/components/headers/X-Effective-Consistency" }
          content:
            text/event-stream: {}
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "410":
          description: What comes after the id is remembered no more, or it is not one of this keyspace.
          content:
            application/json:
              schema:
                type: object
                required: [error, code]
                properties:
                  error: { type: string }
                  code: { enum: [compacted, other_keyspace] }
                  oldest:
                    type: string
                    description: What the client has seen, but of what is lost the oldest from which on all is remembered.
        "429": { $ref: "#/components/responses/Busy" }
        "503":
          description: >-
            This node cannot serve it now, or what it reads has not come as far as the id.
          content:
            application/json:
              schema:
                type: object
                required: [error, code]
                properties:
                  error: { type: string }
                  code: { enum: [unavailable, not_reached] }
  /v1/keyspaces/{keyspace}/batch:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/w"
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/bodyDigest"
      - $ref: "#/components/parameters/attemptAge"
      - $ref: "#/components/parameters/callStamp"
    post:
      summary: Set several keys, all or none. At most 10 000 of them and 1 MiB in all, unless set otherwise.
      operationId: batch
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [updates]
              additionalProperties: false
              properties: { updates: { type: object, minProperties: 1, additionalProperties: {} } }
      responses:
        "200":
          description: All are set.
          content:
            application/json:
              schema:
                type: object
                required: [success, count, version]
                properties: { success: { const: true }, count: { type: integer, format: int32 }, version: { type: integer, format: int64, description: It is 0 across partitions. },
                  versions: { type: object, description: "Across partitions, the version of each key.", additionalProperties: { type: integer, format: int64 } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
  /v1/keyspaces/{keyspace}/export:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
      - { name: partition, in: query, schema: { type: integer, format: int32, minimum: 0, default: 0 } }
      - { name: cursor, in: query, description: From the page before., schema: { type: string } }
      - { name: cut, in: query, description: Reads this cut instead of the present state., schema: { type: string } }
      - { name: purpose, in: query, description: "Only a backup counts in the metrics. A salvage skips damaged records. With hash, pages have the hash of their records in place of them.", schema: { enum: [backup, comparison, salvage, hash], default: backup } }
    get:
      summary: A page of one partition, for a backup. The keyspace may be _services.
      operationId: exportPage
      responses:
        "200":
          description: The first line has group, kind, settings, index, absent, gaps and cursor, and for streams that were split formerPartitions and inherited. Each other line is a record.
          content: { application/x-ndjson: { schema: { type: string } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "409": { description: The copy is damaged. }
        "410": { description: The snapshot is gone. Begin again without a cursor. }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { description: No answer before the deadline. }
  /v1/keyspaces/{keyspace}/cuts:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
    post:
      summary: Open snapshots of one instant in all partitions of a Raft keyspace. Its writes pause briefly.
      operationId: takeCut
      responses:
        "201":
          description: The cut is kept for 30 s.
          content:
            application/json:
              schema:
                type: object
                required: [cut, partitions, pausedMs]
                properties: { cut: { type: string }, partitions: { type: integer, format: int32 }, pausedMs: { type: integer, format: int64 } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
  /v1/keyspaces/{keyspace}/cuts/renew:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
    post:
      summary: Keep a cut for another 30 s.
      operationId: renewCut
      requestBody:
        required: true
        content: { application/json: { schema: { type: object, required: [cut], additionalProperties: false, properties: { cut: { type: string } } } } }
      responses:
        "200":
          description: It is done.
          content: { application/json: { schema: { type: object, required: [success], properties: { success: { const: true } } } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "410": { description: A partition has no copy with this cut. }
        "413": { $ref: "#/components/responses/TooLarge" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
  /v1/keyspaces/{keyspace}/cuts/close:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
    post:
      summary: End a cut.
      operationId: closeCut
      requestBody:
        required: true
        content: { application/json: { schema: { type: object, required: [cut], additionalProperties: false, properties: { cut: { type: string } } } } }
      responses:
        "200":
          description: It is done.
          content: { application/json: { schema: { type: object, required: [success], properties: { success: { const: true } } } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "410": { description: A partition has no copy with this cut. }
        "413": { $ref: "#/components/responses/TooLarge" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
  /v1/keyspaces/{keyspace}/bundles/reads:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
      - $ref: "#/components/parameters/done"
    post:
      summary: Read up to 256 keys linearizably.
      description: The body and the answer are binary. The Javadoc of folkmoot.client.transport.BundleCodec has their fields.
      operationId: readBundle
      requestBody:
        required: true
        content: { application/octet-stream: { schema: { type: string, format: binary } } }
      responses:
        "200": { $ref: "#/components/responses/BundleResults" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/NoBundles" }
  /v1/keyspaces/{keyspace}/bundles/writes:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
      - $ref: "#/components/parameters/done"
      - { name: Idempotency-Key, in: header, required: true, schema: { type: string, minLength: 1, maxLength: 255 } }
      - $ref: "#/components/parameters/attemptAge"
      - $ref: "#/components/parameters/callStamp"
    post:
      summary: Run up to 256 independent puts, deletes and increments.
      description: The body and the answer are binary. The Javadoc of folkmoot.client.transport.BundleCodec has their fields.
      operationId: writeBundle
      requestBody:
        required: true
        content: { application/octet-stream: { schema: { type: string, format: binary } } }
      responses:
        "200": { $ref: "#/components/responses/BundleResults" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/NoBundles" }
  /v1/keyspaces/{keyspace}/bundles/appends:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
      - $ref: "#/components/parameters/done"
      - { name: Idempotency-Key, in: header, required: true, schema: { type: string, minLength: 1, maxLength: 255 } }
      - $ref: "#/components/parameters/attemptAge"
      - $ref: "#/components/parameters/callStamp"
    post:
      summary: Run up to 256 independent appends to streams.
      description: The body and the answer are binary. The Javadoc of folkmoot.client.transport.BundleCodec has their fields.
      operationId: appendBundle
      requestBody:
        required: true
        content: { application/octet-stream: { schema: { type: string, format: binary } } }
      responses:
        "200": { $ref: "#/components/responses/BundleResults" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/NoBundles" }
  /v1/keyspaces/{keyspace}/bundles/commands:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
      - $ref: "#/components/parameters/forward"
      - $ref: "#/components/parameters/done"
      - { name: Idempotency-Key, in: header, required: true, schema: { type: string, minLength: 1, maxLength: 255 } }
      - $ref: "#/components/parameters/attemptAge"
      - $ref: "#/components/parameters/callStamp"
      - { name: X-Call-Traces, in: header, description: "The contexts of the commands; see docs/tracing.md.", schema: { type: string } }
    post:
      summary: Run up to 256 independent commands to entities.
      description: The body and the answer are binary. The Javadoc of folkmoot.client.transport.BundleCodec has their fields.
      operationId: commandBundle
      requestBody:
        required: true
        content: { application/octet-stream: { schema: { type: string, format: binary } } }
      responses:
        "200": { $ref: "#/components/responses/BundleResults" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/NoBundles" }
  /v1/multi:
    post:
      summary: Run up to 256 independent requests about data.
      description: >-
        Each line of the body is an object with `id` (a whole number), `method`, `path` with its query, and optionally
        `headers` (an object) and `body` (a string). The lines are not atomic, and have no order.
        An outer X-Session-Token or X-Forward counts for the lines.
      operationId: runMany
      requestBody:
        required: true
        content: { application/x-ndjson: { schema: { type: string } } }
      responses:
        "200":
          description: A line for each request as it ends, with `id`, `status`, `headers` and `body`.
          content: { application/x-ndjson: { schema: { type: string } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
  /v1/keyspaces/{keyspace}/verify:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
    post:
      summary: Compare all copies of a keyspace with a log, and rebuild one that differs from a majority.
      description: The timeout is for each step. The whole request may take minutes.
      operationId: verifyKeyspace
      responses:
        "200":
          description: All partitions were compared.
          content:
            application/json:
              schema:
                type: object
                required: [keyspace, equal, groups]
                properties:
                  keyspace: { type: string }
                  equal: { type: boolean, description: True if all copies have answered and agree. }
                  groups:
                    type: array
                    items:
                      type: object
                      required: [group, index, equal, hashes, rebuilding]
                      properties:
                        group: { type: string }
                        index: { type: integer, format: int64 }
                        equal: { type: boolean }
                        hashes: { type: object, additionalProperties: { type: [string, "null"] }, description: By node; null without an answer. }
                        rebuilding: { type: [string, "null"], description: The node that was told to rebuild its state. }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
  /v1/keyspaces/{keyspace}/stage:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
      - { name: partition, in: query, schema: { type: integer, format: int32, minimum: 0, default: 0 } }
      - { name: step, in: query, required: true, schema: { type: string, enum: [open, page, adopt, abort] } }
      - { name: name, in: query, description: Names the load of an opening., schema: { type: string, pattern: "^[0-9a-f]{16}$" } }
      - { name: load, in: query, description: From the opening. All other steps need it., schema: { type: integer, format: int64, minimum: 1 } }
      - { name: page, in: query, description: The number of a page., schema: { type: integer, format: int64, minimum: 0 } }
      - { name: node, in: query, description: Sends a page to the copy at this node only., schema: { type: string } }
      - { name: records, in: query, description: How many records an adoption expects., schema: { type: integer, format: int64, minimum: 1 } }
      - { name: hash, in: query, description: The hash that an adoption expects., schema: { type: string, pattern: "^[0-9a-f]{16}$" } }
    post:
      summary: Take a step of a load, which fills an empty Raft partition beside its log.
      description: The body of a page is binary. The section "Routes" of docs/backup-reference.md describes the steps.
      operationId: stageRecords
      requestBody:
        required: false
        content: { application/octet-stream: { schema: { type: string, format: binary } } }
      responses:
        "200":
          description: An opening has load and nodes, a page has pages, an adoption has adopted, and an abort has success.
          content:
            application/json:
              schema:
                type: object
                properties:
                  load: { type: integer, format: int64 }
                  nodes: { type: array, items: { type: string } }
                  pages: { type: integer, format: int64 }
                  adopted: { type: boolean }
                  success: { type: boolean }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "409": { description: The partition or a copy refuses the load. }
        "413": { $ref: "#/components/responses/TooLarge" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { description: No answer before the deadline. The step can be repeated. }
  /v1/keyspaces/{keyspace}/import:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
      - { name: partition, in: query, schema: { type: integer, format: int32, minimum: 0, default: 0 } }
      - name: versions
        in: query
        description: With an empty body, gives all keys of the partition versions that no cluster has given before. It also does what stamps=new does. Not for _services.
        schema: { type: string, enum: [new] }
      - name: positions
        in: query
        description: With an empty body, gives the next event of a partition of streams, or of _services, a position that no cluster has given before.
        schema: { type: string, enum: [new] }
      - name: formerPartitions
        in: query
        description: With an empty body, records the earlier numbers of partitions of a keyspace of streams, with commas between them.
        schema: { type: string }
      - { name: inherited, in: query, description: "With formerPartitions: the last position of the parent of this partition.", schema: { type: integer, format: int64, minimum: 0 } }
      - name: stamps
        in: query
        description: With an empty body, makes the partition answer all earlier stamps with stamp_too_old.
        schema: { type: string, enum: [new] }
      - name: mode
        in: query
        description: Loads the records as sorted files, and empties the history of changes, which ends watches. It needs a Raft keyspace of keys.
        schema: { type: string, enum: [bulk] }
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/attemptAge"
      - $ref: "#/components/parameters/callStamp"
    post:
      summary: Write at most 1000 records of an export to a Raft or PBFT partition, all or none.
      operationId: importRecords
      requestBody:
        required: false
        content: { application/x-ndjson: { schema: { type: string } } }
      responses:
        "200":
          description: All records that have not expired are written.
          content:
            application/json:
              schema:
                type: object
                required: [count]
                properties:
                  count: { type: integer, format: int32 }
                  refusesEarlierStamps: { type: boolean, description: "Only after versions=new or stamps=new. It is always true." }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/Unserved" }
        "504": { $ref: "#/components/responses/Unknown" }
  /v1/keyspaces:
    parameters:
      - $ref: "#/components/parameters/timeout"
    get:
      summary: All keyspaces, by name.
      operationId: listKeyspaces
      responses:
        "200":
          description: Every one whose creation was answered before this was asked.
          content:
            application/json:
              schema:
                type: object
                required: [keyspaces]
                properties: { keyspaces: { type: array, items: { $ref: "#/components/schemas/Keyspace" } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "503": { $ref: "#/components/responses/CatalogAway" }
    post:
      summary: Create a keyspace; answered when every partition of it serves.
      operationId: createKeyspace
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              additionalProperties: { description: "A setting of the strategy of a plug-in. Any other field is refused." }
              properties:
                name:
                  type: string
                  pattern: "^[a-z][a-z0-9_-]{0,62}$"
                  description: Not `system`. One that was dropped may be created again, and is empty.
                strategy:
                  type: string
                  examples: [raft, primary_replica, single, crdt, pbft, quorum, multi_master]
                  default: raft
                  description: >-
                    `primary_replica` is `raft` whose writes await one copy if they do not say: answered when the leader has it,
                    and a failover may lose it. `crdt` keeps values that merge on every node, without a log: nothing else may be given
                    with it. `pbft` stays correct while some of its nodes are faulty in any way: it has 4, 7 or 10 replicas, one
                    partition and no `w`. In `quorum` and `multi_master` every copy takes writes, and each request says how many
                    copies must answer.
                replicas:
                  type: integer
                  format: int32
                  minimum: 1
                  description: Copies of each partition, at most as many as there are nodes. Not given, 3, or all of fewer nodes; 1 for `single`; 4 for `pbft`.
                partitions: { type: integer, minimum: 1, maximum: 256, default: 1 }
                partitionBy: { enum: [key, tag], default: key, description: "With tag, only the text in the first braces of a key chooses its partition." }
                content: { enum: [keys, streams, entities], default: keys, description: "What a Raft keyspace holds. One of PBFT holds keys or entities." }
                members:
                  type: array
                  items: { type: string }
                  description: The nodes that may keep it; all, if it is not given.
                w:
                  type: [string, integer]
                  format: int32
                  description: >-
                    What a write awaits that does not say, as the parameter `w` is written. Not given, 1 for `primary_replica`,
                    else what the node that takes the write was told (`WRITE_QUORUM`, else a majority). In a keyspace of the
                    strategy pbft every write awaits a quorum of 2f + 1 of 3f + 1 members.
                r:
                  type: [string, integer]
                  format: int32
                  description: >-
                    Only of `quorum` and `multi_master`: how many copies answer a read that does not say. By default `quorum`, and
                    `one` for `multi_master`.
                conflicts:
                  enum: [siblings, lww, merge]
                  description: >-
                    Only of these two: whether all writes that did not know of each other are kept, or the latest. By default
                    `lww`, and `siblings` for `multi_master`.
      responses:
        "201":
          description: It serves.
          content: { application/json: { schema: { $ref: "#/components/schemas/Keyspace" } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409":
          description: There is a keyspace of this name, or the strategy needs a newer release on some nodes.
          content:
            application/json:
              schema:
                anyOf:
                  - type: object
                    required: [error, code, name, outcome]
                    properties:
                      error: { const: Keyspace exists }
                      code: { const: keyspace_exists }
                      name: { type: string }
                      outcome: { const: not_applied }
                  - type: object
                    required: [error, code, nodes, outcome]
                    properties:
                      error: { type: string }
                      code: { const: not_all_updated }
                      nodes: { type: array, items: { type: string }, description: "The nodes to update first, or those that hold the format." }
                      outcome: { const: not_applied }
                  - type: object
                    required: [error, code, outcome]
                    properties:
                      error: { type: string }
                      code: { const: plugin_missing }
                      outcome: { const: not_applied }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "503": { $ref: "#/components/responses/CatalogAway" }
        "504": { $ref: "#/components/responses/CatalogUnknown" }
  /v1/keyspaces/{keyspace}:
    parameters:
      - $ref: "#/components/parameters/keyspace"
      - $ref: "#/components/parameters/timeout"
    get:
      summary: One keyspace, and who leads its partitions.
      operationId: describeKeyspace
      responses:
        "200":
          description: It, with `groups`.
          content: { application/json: { schema: { $ref: "#/components/schemas/Keyspace" } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "503": { $ref: "#/components/responses/CatalogAway" }
    patch:
      summary: Change the copies, the partitions or the default levels of a keyspace while it serves.
      description: The copies move after the answer; /v1/cluster/nodes lists the moves. A new `w` or `r` is in `next` until they have ended.
      operationId: alterKeyspace
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              minProperties: 1
              additionalProperties: false
              properties:
                replicas: { type: integer, format: int32, minimum: 1 }
                partitions: { type: integer, format: int32, minimum: 1, maximum: 256, description: "Splits a Raft keyspace, and takes no other field. A multiple of the present number, and a power of two for streams. The present number cancels a split." }
                members: { type: array, items: { type: string }, description: Empty for all. }
                w: { type: [string, integer], format: int32 }
                r: { type: [string, integer], format: int32 }
      responses:
        "202":
          description: The change is accepted.
          content: { application/json: { schema: { $ref: "#/components/schemas/Keyspace" } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "409": { $ref: "#/components/responses/NodeRefused" }
        "503": { $ref: "#/components/responses/CatalogAway" }
        "504": { $ref: "#/components/responses/CatalogUnknown" }
    delete:
      summary: Drop a keyspace with all that is in it. Not `default`.
      operationId: dropKeyspace
      responses:
        "200":
          description: It is no more.
          content:
            application/json:
              schema:
                type: object
                required: [success, name]
                properties: { success: { const: true }, name: { type: string } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoKeyspace" }
        "503": { $ref: "#/components/responses/CatalogAway" }
        "504": { $ref: "#/components/responses/CatalogUnknown" }
  /v1/conflicts:
    get:
      summary: How often writes conflict.
      description: Of each quorum keyspace, as one of its nodes has counted since it started.
      operationId: conflicts
      responses:
        "200":
          description: A keyspace of which no node answers is left out.
          content:
            application/json:
              schema:
                type: object
                required: [keyspaces]
                properties:
                  keyspaces:
                    type: array
                    items:
                      type: object
                      required: [keyspace, writes, conflicts, rateOneMinute, rateFiveMinutes, warningAt, alertAt, state, operations, worstKeys, advice]
                      properties:
                        keyspace: { type: string }
                        writes: { type: integer, format: int64 }
                        conflicts: { type: integer, format: int64, description: Writes that did not know of each other. }
                        rateOneMinute: { type: number, minimum: 0, maximum: 1 }
                        rateFiveMinutes: { type: number, minimum: 0, maximum: 1 }
                        warningAt: { type: number }
                        alertAt: { type: number }
                        state: { enum: [ok, warning, alert], description: By the rate of five minutes. }
                        operations:
                          type: array
                          description: The same since the start by operation. A merge is what another copy has told.
                          items:
                            type: object
                            required: [operation, writes, conflicts, rate]
                            properties:
                              operation: { enum: [put, delete, merge] }
                              writes: { type: integer, format: int64 }
                              conflicts: { type: integer, format: int64 }
                              rate: { type: number, minimum: 0, maximum: 1 }
                        worstKeys:
                          type: array
                          maxItems: 5
                          items: { type: object, required: [key, conflicts], properties: { key: { type: string }, conflicts: { type: integer, format: int64 } } }
                        advice: { type: string }
                  lastMinute: { type: array, items: { $ref: "#/components/schemas/ConflictReport" }, description: "Also failed conditions, at all nodes that report. Absent if the monitor is turned off." }
        "401": { $ref: "#/components/responses/Unauthorized" }
  /:
    get:
      summary: The dashboard.
      operationId: dashboard
      security: []
      responses:
        "200":
          description: The page.
          content: { text/html: {} }
  /ui/{file}:
    get:
      summary: A file of the dashboard.
      operationId: dashboardFile
      parameters:
        - { name: file, in: path, required: true, schema: { type: string }, description: "These names may change with any version." }
      security: []
      responses:
        "200":
          description: The file.
          content: { "*/*": {} }
        "404": { $ref: "#/components/responses/NoSuchName" }
  /v1/cluster:
    get:
      summary: The cluster as this node sees it.
      operationId: cluster
      responses:
        "200":
          description: It needs no other node.
          content: { application/json: { schema: { $ref: "#/components/schemas/ClusterView" } } }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "503": { $ref: "#/components/responses/NoMonitor" }
  /v1/events:
    get:
      summary: Stream the view of this node, and what it notices.
      operationId: events
      parameters:
        - { name: Last-Event-ID, in: header, required: false, schema: { type: string }, description: "Without it, the stream begins with the last 1000 events." }
      responses:
        "200":
          description: The event `view` is a ClusterView, at once and then every second. The event `happened` has `id`, `timeMs`, `kind` and `text`.
          content: { text/event-stream: {} }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/NoMonitor" }
  /v1/alerts:
    get:
      summary: The alerts of this node.
      operationId: alerts
      responses:
        "200":
          description: All alerts, the most serious first.
          content: { application/json: { schema: { $ref: "#/components/schemas/AlertList" } } }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "503": { $ref: "#/components/responses/NoMonitor" }
  /v1/cluster/archive:
    get:
      summary: What this node knows of the log archive.
      operationId: archive
      responses:
        "200":
          description: The answer needs no other node.
          content: { application/json: { schema: { $ref: "#/components/schemas/Archive" } } }
        "401": { $ref: "#/components/responses/Unauthorized" }
  /v1/checks:
    get:
      summary: The results of the check of real-time order.
      operationId: checks
      responses:
        "200":
          description: As each node has last reported them.
          content: { application/json: { schema: { $ref: "#/components/schemas/CheckList" } } }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "503": { $ref: "#/components/responses/NoMonitor" }
  /v1/forecast:
    get:
      summary: Predict what the nodes would serve after a partition.
      operationId: forecast
      parameters:
        - { name: cut, in: query, required: true, schema: { type: string }, description: "The nodes of one side, with commas between." }
      responses:
        "200":
          description: Nothing was changed.
          content: { application/json: { schema: { $ref: "#/components/schemas/Forecast" } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "503": { $ref: "#/components/responses/NoMonitor" }
  /v1/runbooks:
    get:
      summary: List the runbooks.
      operationId: listRunbooks
      responses:
        "200":
          description: All of them.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunbookList" } } }
        "401": { $ref: "#/components/responses/Unauthorized" }
  /v1/runbooks/{name}:
    get:
      summary: Run a runbook. It changes nothing, and takes at most 10 s.
      operationId: runRunbook
      parameters:
        - { name: name, in: path, required: true, schema: { enum: [replication-lag, split-brain, consistency, contention, stuck-sagas, entities, capacity, access, archive] }, description: "The runbook." }
        - { name: keyspace, in: query, required: false, schema: { type: string }, description: "Compare the copies of this keyspace only." }
        - { name: deep, in: query, required: false, schema: { type: boolean }, description: "Compare all keys, not the first 100 of each partition." }
      responses:
        "200":
          description: The result of each step.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunbookResult" } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoSuchName" }
        "429": { $ref: "#/components/responses/Busy" }
        "503": { $ref: "#/components/responses/NoMonitor" }
  /v1/advise:
    get:
      summary: List the kinds of data that the advisor knows.
      operationId: listDataTypes
      responses:
        "200":
          description: All of them.
          content: { application/json: { schema: { $ref: "#/components/schemas/DataTypeList" } } }
        "401": { $ref: "#/components/responses/Unauthorized" }
    post:
      summary: Recommend a strategy and levels.
      operationId: advise
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/Needs" } } }
      responses:
        "200":
          description: The advice, with its reason.
          content: { application/json: { schema: { $ref: "#/components/schemas/AdviceResult" } } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "413": { $ref: "#/components/responses/TooLarge" }
  /v1/cluster/nodes:
    parameters:
      - $ref: "#/components/parameters/timeout"
    get:
      summary: Show the members and the moves that are still to be made.
      description: The answer contains all changes that were made before the request. It needs a leader of the group `system`.
      operationId: listNodes
      responses:
        "200": { $ref: "#/components/responses/Members" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "503": { $ref: "#/components/responses/CatalogAway" }
    post:
      summary: Add a node that was started with JOIN.
      description: The node is a member when the answer comes. Its copies follow. The request can be repeated.
      operationId: addNode
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [nodeId]
              properties:
                nodeId: { type: string, minLength: 1 }
      responses:
        "202": { $ref: "#/components/responses/Members" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NodeRefused" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/NodeRefused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "503": { $ref: "#/components/responses/CatalogAway" }
        "504": { $ref: "#/components/responses/CatalogUnknown" }
  /v1/cluster/recovery:
    parameters:
      - $ref: "#/components/parameters/timeout"
    post:
      summary: Let each group that has lost its majority go on from its best surviving copy.
      description: Acknowledged writes that only the lost disks had are gone. The lost nodes are removed. It succeeds when each Raft group that has lost a copy and can go on has answered a majority read; otherwise a 504 names the group. The request can be repeated.
      operationId: recover
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [lost]
              properties:
                lost: { type: array, items: { type: string }, description: The nodes that will never come back. Nodes that run on an empty disk are not named. }
                preview: { type: boolean, default: false, description: Change nothing and answer with 200. }
                keepPositions: { type: boolean, default: false, description: Give new events the positions of lost ones. }
      responses:
        "200": { $ref: "#/components/responses/Recovered" }
        "202": { $ref: "#/components/responses/Recovered" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/NodeRefused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "503": { $ref: "#/components/responses/CatalogAway" }
        "504": { $ref: "#/components/responses/CatalogUnknown" }
  /v1/cluster/nodes/{id}:
    parameters:
      - { name: id, in: path, required: true, schema: { type: string, minLength: 1 } }
      - $ref: "#/components/parameters/timeout"
    delete:
      summary: Remove a node, whether it runs or not.
      description: Its copies move to other nodes. Then it leaves the list of members and stops. The request can be repeated.
      operationId: removeNode
      responses:
        "202": { $ref: "#/components/responses/Members" }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoNode" }
        "409": { $ref: "#/components/responses/NodeRefused" }
        "503": { $ref: "#/components/responses/CatalogAway" }
        "504": { $ref: "#/components/responses/CatalogUnknown" }
  /v1/cluster/nodes/{id}/disk:
    parameters:
      - name: id
        in: path
        required: true
        schema: { type: string, minLength: 1 }
        description: Of the node.
      - $ref: "#/components/parameters/timeout"
    put:
      summary: Say that a node is on the disk on which it is now, and that every other disk it ever had is gone for good.
      description: >-
        For a node whose disk was lost and that has come back on another one. What the lost disks wrote stays, as far as other
        nodes have it. The node is let in on no other disk until this is said again: an empty one waits, a process on any other
        stops, and what such a disk alone had is lost. Say it only of disks that will never run again. Said twice, it is the same.
      operationId: replaceDisk
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                diskId:
                  type: string
                  minLength: 1
                  description: >-
                    Of the disk on which the node is now, so that nothing else is said by mistake. Not given, it is the one on
                    which the node was heard last.
      responses:
        "200":
          description: It is said, and this node knows of it.
          content:
            application/json:
              schema:
                type: object
                required: [nodeId, diskId]
                properties:
                  nodeId: { type: string }
                  diskId: { type: string, description: Of the one disk that the node has from now on. }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/OtherPage" }
        "404": { $ref: "#/components/responses/NoNode" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/OnAnotherDisk" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "503": { $ref: "#/components/responses/CatalogAway" }
        "504":
          description: It may be said, now or later.
          content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
  /v1/faults:
    get:
      summary: The faults that are in force at this node.
      operationId: listFaults
      responses:
        "200":
          description: All of them.
          content:
            application/json:
              schema:
                type: object
                required: [nodeId, faults]
                properties:
                  nodeId: { type: string }
                  faults: { type: array, items: { $ref: "#/components/schemas/Fault" } }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/NoLab" }
        "503": { $ref: "#/components/responses/Silence" }
    post:
      summary: >-
        Let something go wrong between nodes, or let nodes lie, for a time. All nodes are told first, then it begins; each
        ends it by its own timer.
      operationId: injectFault
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/FaultOrder" } } }
      responses:
        "201":
          description: >-
            It has begun, on the nodes of `appliedOn`. The `missing` ones have not said that it begins there: they are away,
            cut off, slow or without a lab. What goes between them and the others is cut by the others; what goes among
            them is not, and what they send is not delayed, lost or duplicated.
          content:
            application/json:
              schema:
                type: object
                required: [id, appliedOn, missing]
                properties:
                  id: { type: string }
                  appliedOn: { type: array, items: { type: string } }
                  missing: { type: array, items: { type: string } }
        "400": { $ref: "#/components/responses/Refused" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/NoLab" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/OtherForm" }
        "429": { $ref: "#/components/responses/Busy" }
        "504": { $ref: "#/components/responses/Silence" }
    delete:
      summary: End all faults, at this node and at all that it reaches.
      operationId: healAll
      responses:
        "200": { $ref: "#/components/responses/Healed" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/NoLab" }
        "504": { $ref: "#/components/responses/Silence" }
  /v1/faults/{id}:
    parameters:
      - name: id
        in: path
        required: true
        schema: { type: string, minLength: 1 }
    get:
      summary: One fault that is in force at this node.
      operationId: showFault
      responses:
        "200":
          description: It.
          content: { application/json: { schema: { $ref: "#/components/schemas/Fault" } } }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/NoLab" }
        "404": { $ref: "#/components/responses/NoFault" }
        "503": { $ref: "#/components/responses/Silence" }
    delete:
      summary: End one fault, at this node and at all that it reaches.
      operationId: healFault
      responses:
        "200": { $ref: "#/components/responses/Healed" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/NoLab" }
        "404": { $ref: "#/components/responses/NoFault" }
        "504": { $ref: "#/components/responses/Silence" }
  /health/live:
    get:
      summary: The process answers.
      operationId: live
      security: []
      responses:
        "200":
          description: It does.
          content: { application/json: { schema: { $ref: "#/components/schemas/Health" } } }
  /health/ready:
    get:
      summary: Whether this node can serve what it is for.
      operationId: ready
      security: []
      responses:
        "200":
          description: It can.
          content: { application/json: { schema: { $ref: "#/components/schemas/Health" } } }
        "503":
          description: It cannot, for `reason`.
          content:
            application/json:
              schema:
                type: object
                required: [error, code, status, reason]
                properties:
                  error: { const: Not ready }
                  code: { const: not_ready }
                  status: { const: not_ready }
                  reason: { type: string }
  /metrics:
    get:
      summary: What the node counts and measures of itself, for Prometheus.
      operationId: metrics
      responses:
        "200":
          description: All metrics as they are now, in the text format 0.0.4.
          content: { text/plain: { schema: { type: string } } }
        "401": { $ref: "#/components/responses/Unauthorized" }
  /openapi.yaml:
    get:
      summary: This document.
      operationId: openapi
      security: []
      responses:
        "200": { description: This document., content: { application/yaml: { schema: { type: string } } } }
  /v1/locks:
    get:
      summary: List the held locks in the order of their names, a page at a time.
      operationId: listLocks
      tags: [services]
      parameters:
        - { name: prefix, in: query, schema: { type: string }, description: "With which all names begin." }
        - { name: cursor, in: query, schema: { type: string }, description: "That of the page before." }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }, description: "The most items of the page." }
        - { $ref: "#/components/parameters/timeout" }
      responses:
        "200":
          description: "Go on until the cursor is null, also after an empty page."
          content:
            application/json:
              schema:
                type: object
                required: [locks, cursor]
                properties:
                  locks: { type: array, items: { $ref: "#/components/schemas/Lock" } }
                  cursor: { type: [string, "null"] }
        default: { $ref: "#/components/responses/ServiceFailure" }

  /v1/streams:
    get:
      summary: List the streams in the order of their names, a page at a time.
      operationId: listStreams
      tags: [services]
      parameters:
        - { name: prefix, in: query, schema: { type: string }, description: "With which all names begin." }
        - { name: cursor, in: query, schema: { type: string }, description: "That of the page before." }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }, description: "The most items of the page." }
        - { $ref: "#/components/parameters/timeout" }
      responses:
        "200":
          description: "Go on until the cursor is null, also after an empty page."
          content:
            application/json:
              schema:
                type: object
                required: [streams, cursor]
                properties:
                  streams: { type: array, items: { type: object, required: [id, version], properties: { id: { type: string }, version: { type: integer, format: int64 } } } }
                  cursor: { type: [string, "null"] }
        default: { $ref: "#/components/responses/ServiceFailure" }

  /v1/consumers:
    get:
      summary: List the consumers in the order of their names, a page at a time.
      operationId: listConsumers
      tags: [services]
      parameters:
        - { name: prefix, in: query, schema: { type: string }, description: "With which all names begin." }
        - { name: cursor, in: query, schema: { type: string }, description: "That of the page before." }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }, description: "The most items of the page." }
        - { $ref: "#/components/parameters/timeout" }
      responses:
        "200":
          description: "Go on until the cursor is null, also after an empty page."
          content:
            application/json:
              schema:
                type: object
                required: [consumers, cursor]
                properties:
                  consumers: { type: array, items: { $ref: "#/components/schemas/StreamConsumer" } }
                  cursor: { type: [string, "null"] }
        default: { $ref: "#/components/responses/ServiceFailure" }

  /v1/locks/{name}/watch:
    parameters:
      - { name: name, in: path, required: true, schema: { $ref: "#/components/schemas/Name" } }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Follow a lock, beginning with its present state.
      operationId: watchLock
      tags: [services]
      responses:
        "200":
          description: Server-Sent Events. `held` has name, owner and data, and `free` the name. `progress` and `end` are as for a subscription.
          content: { text/event-stream: { schema: { type: string } } }
        default: { $ref: "#/components/responses/ServiceFailure" }

  /v1/locks/{name}:
    parameters:
      - { name: name, in: path, required: true, schema: { $ref: "#/components/schemas/Name" } }
      - { $ref: "#/components/parameters/timeout" }
    put:
      summary: Take a lock.
      description: >-
        A repetition with the same Idempotency-Key gets the same token while that token holds the lock. Otherwise it is a new attempt, unless it has the same X-Call-Stamp.
      operationId: acquireLock
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/bodyDigest" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/LockRequest" } } } }
      responses:
        "200":
          description: "The lock is yours."
          content: { application/json: { schema: { $ref: "#/components/schemas/LockGrant" } } }
        "409":
          description: "lock_held, with owner and data. Both are null while the lock is kept for an earlier waiter. lock_lost: another attempt with this stamp has ended the call."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    get:
      summary: Show who holds a lock.
      operationId: showLock
      tags: [services]
      responses:
        "200":
          description: "The holder, without its token."
          content: { application/json: { schema: { $ref: "#/components/schemas/Lock" } } }
        "404":
          description: "lock_not_held"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    delete:
      summary: Release a lock.
      operationId: releaseLock
      tags: [services]
      parameters:
        - { name: fencingToken, in: query, schema: { type: integer, format: int64, minimum: 1 }, description: "The token of the holder." }
        - { name: force, in: query, schema: { type: boolean }, description: "Instead of a token: frees the lock whoever holds it. It needs the role admin." }
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/callStamp" }
      responses:
        "200":
          description: "The lock is free."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "409":
          description: "lock_lost: the token does not hold the lock."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/locks/{name}/renew:
    parameters:
      - { name: name, in: path, required: true, schema: { $ref: "#/components/schemas/Name" } }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Keep a lock for longer.
      operationId: renewLock
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/LockRenewal" } } } }
      responses:
        "200":
          description: "The token stays the same."
          content: { application/json: { schema: { $ref: "#/components/schemas/LockGrant" } } }
        "409":
          description: "lock_lost: the token does not hold the lock."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/streams/{id}/events:
    parameters:
      - { name: id, in: path, required: true, schema: { $ref: "#/components/schemas/Name" } }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Append events, all or none.
      operationId: appendEvents
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/bodyDigest" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/NewEvents" } } } }
      responses:
        "200":
          description: "A majority has the events."
          content: { application/json: { schema: { $ref: "#/components/schemas/Appended" } } }
        "409":
          description: "version_mismatch, with expectedVersion and currentVersion."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    get:
      summary: Read a page of events, by default at `strong`.
      operationId: readEvents
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/firstEvent" }
        - { $ref: "#/components/parameters/gaps" }
        - { name: reverse, in: query, schema: { type: boolean, default: false }, description: "The newest first; from is then the highest version." }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }, description: "The most items of the page." }
        - { $ref: "#/components/parameters/consistency" }
        - { $ref: "#/components/parameters/maxStaleness" }
        - { $ref: "#/components/parameters/maxLag" }
        - { $ref: "#/components/parameters/sessionToken" }
      responses:
        "200":
          description: "A stream that never had an event has version 0."
          content: { application/json: { schema: { $ref: "#/components/schemas/EventPage" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    delete:
      summary: Delete old events. The version of the stream stays.
      operationId: trimEvents
      tags: [services]
      parameters:
        - { name: before, in: query, required: true, schema: { type: integer, format: int64, minimum: 1 }, description: "The first version that stays." }
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/callStamp" }
      responses:
        "200":
          description: "Repeat the request while more is true."
          content: { application/json: { schema: { $ref: "#/components/schemas/Trimmed" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/streams/{id}/subscribe:
    parameters:
      - { name: id, in: path, required: true, schema: { $ref: "#/components/schemas/Name" } }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Follow one stream. Its numbers are versions.
      operationId: subscribeToStream
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/firstEvent" }
        - { $ref: "#/components/parameters/gaps" }
        - { $ref: "#/components/parameters/consumer" }
        - { $ref: "#/components/parameters/eventTypes" }
        - { $ref: "#/components/parameters/lastEvent" }
      responses:
        "200": { $ref: "#/components/responses/Subscription" }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/streams/subscribe:
    parameters:
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Follow all streams. Its numbers are positions.
      operationId: subscribeToAllStreams
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/firstEvent" }
        - { $ref: "#/components/parameters/gaps" }
        - { $ref: "#/components/parameters/since" }
        - { $ref: "#/components/parameters/consumer" }
        - { $ref: "#/components/parameters/eventTypes" }
        - { $ref: "#/components/parameters/lastEvent" }
      responses:
        "200": { $ref: "#/components/responses/Subscription" }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/streams:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: List the streams of all partitions in the order of their names, a page at a time.
      operationId: listStreamsOfKeyspace
      tags: [services]
      parameters:
        - { name: prefix, in: query, schema: { type: string }, description: "With which all names begin." }
        - { name: after, in: query, schema: { type: string }, description: "Only the names after this one." }
        - { name: key, in: query, schema: { type: string }, description: "The streams that have this key, without their versions." }
        - { name: cursor, in: query, schema: { type: string }, description: "That of the page before." }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }, description: "The most items of the page." }
      responses:
        "200":
          description: "Go on until the cursor is null, also after an empty page."
          content:
            application/json:
              schema:
                type: object
                required: [streams, cursor]
                properties:
                  streams: { type: array, items: { type: object, required: [id], properties: { id: { type: string }, version: { type: integer, format: int64 } } } }
                  cursor: { type: [string, "null"] }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/streams/{id}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: id, in: path, required: true, schema: { $ref: "#/components/schemas/StreamName" } }
      - { $ref: "#/components/parameters/timeout" }
    delete:
      summary: Erase a stream with its events and keys. It takes no write until ten minutes after the end.
      operationId: eraseStream
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/callStamp" }
      responses:
        "200":
          description: "Repeat the request while more is true."
          content: { application/json: { schema: { $ref: "#/components/schemas/Trimmed" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/streams/{id}/events:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: id, in: path, required: true, schema: { $ref: "#/components/schemas/StreamName" } }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Append events, all or none.
      operationId: appendEventsOfKeyspace
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/bodyDigest" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/NewEvents" } } } }
      responses:
        "200":
          description: "A majority has the events."
          content: { application/json: { schema: { $ref: "#/components/schemas/Appended" } } }
        "409":
          description: "version_mismatch, with expectedVersion and currentVersion; or stream_erased."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    get:
      summary: Read a page of events, by default at `strong`.
      operationId: readEventsOfKeyspace
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/firstEvent" }
        - { $ref: "#/components/parameters/gaps" }
        - { name: reverse, in: query, schema: { type: boolean, default: false }, description: "The newest first; from is then the highest version." }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }, description: "The most items of the page." }
        - { $ref: "#/components/parameters/consistency" }
        - { $ref: "#/components/parameters/maxStaleness" }
        - { $ref: "#/components/parameters/maxLag" }
        - { $ref: "#/components/parameters/sessionToken" }
      responses:
        "200":
          description: "A stream that never had an event has version 0."
          content: { application/json: { schema: { $ref: "#/components/schemas/EventPage" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    delete:
      summary: Delete old events. The version of the stream stays.
      operationId: trimEventsOfKeyspace
      tags: [services]
      parameters:
        - { name: before, in: query, required: true, schema: { type: integer, format: int64, minimum: 1 }, description: "The first version that stays." }
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/callStamp" }
      responses:
        "200":
          description: "Repeat the request while more is true."
          content: { application/json: { schema: { $ref: "#/components/schemas/Trimmed" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/streams/{id}/subscribe:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: id, in: path, required: true, schema: { $ref: "#/components/schemas/StreamName" } }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Follow one stream. Its numbers are versions.
      operationId: subscribeToStreamOfKeyspace
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/firstEvent" }
        - { $ref: "#/components/parameters/gaps" }
        - { name: follow, in: query, schema: { type: boolean, default: true }, description: "With false it ends after the events that are stored at its beginning." }
        - { $ref: "#/components/parameters/eventTypes" }
        - { $ref: "#/components/parameters/lastEvent" }
      responses:
        "200": { $ref: "#/components/responses/Subscription" }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/streams/subscribe:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Follow the streams of one partition. Its numbers are positions.
      operationId: subscribeToAllStreamsOfKeyspace
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/firstEvent" }
        - { $ref: "#/components/parameters/gaps" }
        - { $ref: "#/components/parameters/since" }
        - { name: follow, in: query, schema: { type: boolean, default: true }, description: "With false it ends after the events that are stored at its beginning." }
        - { name: partition, in: query, schema: { type: integer, minimum: 0, maximum: 255 }, description: "With several partitions, this or slices is needed. After a split, it gets 409 partitions_changed without slices." }
        - { name: slices, in: query, schema: { type: string, pattern: "^[0-9]{1,4}-[0-9]{1,4}$" }, description: "An inclusive range of the slices 0 to 1023, within one partition." }
        - { name: prefix, in: query, schema: { type: string }, description: "Only streams whose names begin so." }
        - { name: tag, in: query, schema: { type: string }, description: "Only events whose data is an object with this text in its list tags." }
        - { name: changes, in: query, schema: { type: boolean, default: false }, description: "The last change of each stream, instead of its events." }
        - { $ref: "#/components/parameters/eventTypes" }
        - { $ref: "#/components/parameters/lastEvent" }
      responses:
        "200": { $ref: "#/components/responses/Subscription" }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/streams/{id}/keys/{key}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: id, in: path, required: true, schema: { $ref: "#/components/schemas/StreamName" } }
      - { $ref: "#/components/parameters/key" }
      - { $ref: "#/components/parameters/consistency" }
      - { $ref: "#/components/parameters/maxStaleness" }
      - { $ref: "#/components/parameters/maxLag" }
      - { $ref: "#/components/parameters/region" }
      - { $ref: "#/components/parameters/sessionToken" }
      - { $ref: "#/components/parameters/ttl" }
      - { $ref: "#/components/parameters/timeout" }
      - { $ref: "#/components/parameters/forward" }
      - { $ref: "#/components/parameters/idempotencyKey" }
      - { $ref: "#/components/parameters/bodyDigest" }
      - { $ref: "#/components/parameters/attemptAge" }
      - { $ref: "#/components/parameters/callStamp" }
      - { $ref: "#/components/parameters/ifMatch" }
      - { $ref: "#/components/parameters/ifNoneMatch" }
    get:
      summary: Read a key at a stream, by default at `strong`.
      operationId: readKeyOfStream
      tags: [services]
      responses:
        "200": { $ref: "#/components/responses/Value" }
        default: { $ref: "#/components/responses/ServiceFailure" }
    put:
      summary: Set a key at a stream.
      operationId: putKeyOfStream
      tags: [services]
      parameters:
        - { name: change, in: query, schema: { type: string, maxLength: 2048 }, description: "JSON that replaces the change of the stream in the same write." }
      requestBody:
        required: true
        content: { application/json: { schema: {} } }
      responses:
        "200": { $ref: "#/components/responses/Written" }
        default: { $ref: "#/components/responses/ServiceFailure" }
    delete:
      summary: Delete a key at a stream.
      operationId: deleteKeyOfStream
      tags: [services]
      responses:
        "200": { $ref: "#/components/responses/Deleted" }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/entities/{type}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: type, in: path, required: true, schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" } }
      - { name: prefix, in: query, schema: { type: string }, description: "Of the ids, or of the values of a sorted index." }
      - { name: from, in: query, schema: { type: string }, description: "The least id, or the least value of a sorted index." }
      - { name: to, in: query, schema: { type: string }, description: "The least id or value that is too high." }
      - { name: reverse, in: query, schema: { type: boolean }, description: "Lists in descending order." }
      - { name: index, in: query, schema: { type: string }, description: "The name of an index of the type." }
      - { name: value, in: query, schema: { type: string }, description: "Of that index; at most 128 bytes. Only a sorted index does without it, and it does not go with a range." }
      - { name: consistency, in: query, schema: { enum: [strong, eventual] }, description: "Without it, strong. It does not go with an index." }
      - { name: limit, in: query, schema: { type: integer, format: int32, minimum: 1 }, description: "As of a scan." }
      - { name: cursor, in: query, schema: { type: string }, description: "From the page before." }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: List the entities of a type that have a state, in the order of their ids or of a sorted index.
      description: An index that is not complete yet gives 503 `index_building`, and one that no node has 400 `unknown_index`. A type that no node has, and of which nothing is stored, gives 404 `entity_type_not_found`.
      operationId: listEntities
      tags: [entities]
      responses:
        "200":
          description: "A page. It may be empty although it has a cursor."
          content: { application/json: { schema: { $ref: "#/components/schemas/EntityPage" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/entities/{type}/{id}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: type, in: path, required: true, schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" } }
      - { name: id, in: path, required: true, schema: { type: string, minLength: 1 }, description: "At most 128 bytes, without control characters." }
    get:
      summary: Read the state of an entity, by default at `strong`.
      operationId: readEntity
      tags: [entities]
      parameters:
        - { $ref: "#/components/parameters/consistency" }
        - { $ref: "#/components/parameters/maxStaleness" }
        - { $ref: "#/components/parameters/maxLag" }
        - { $ref: "#/components/parameters/region" }
        - { $ref: "#/components/parameters/sessionToken" }
        - { $ref: "#/components/parameters/timeout" }
        - { $ref: "#/components/parameters/forward" }
        - { name: details, in: query, schema: { type: boolean }, description: "Adds what the entity waits for, also if it has no state. It reads at strong, and goes with no other query parameter than timeout." }
      responses:
        "200":
          description: "The state."
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
          content: { application/json: { schema: { $ref: "#/components/schemas/EntityState" } } }
        "404":
          description: "entity_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    put:
      summary: Replace the state of an entity, without its handler.
      description: It needs the role admin. A state that does not fit its class gives 400 `invalid_state`.
      operationId: setEntity
      tags: [entities]
      parameters:
        - { name: stateVersion, in: query, schema: { type: integer, format: int32, minimum: 1 }, description: "The version of the body, which the host migrates first. A type with a migration needs it. Otherwise it is that of the host." }
        - { name: If-Match, in: header, schema: { type: string }, description: "The ETag of the entity, or * for any. Either this or If-None-Match is needed." }
        - { name: If-None-Match, in: header, schema: { type: string }, description: "Only *, which holds if the entity has neither a state nor timers." }
        - { name: remember, in: query, schema: { type: integer, minimum: 60000, maximum: 86400000 }, description: "As for a command." }
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
        - { $ref: "#/components/parameters/sessionToken" }
        - { $ref: "#/components/parameters/timeout" }
        - { $ref: "#/components/parameters/forward" }
      requestBody: { required: true, description: "The state, at most 128 KiB.", content: { application/json: { schema: {} } } }
      responses:
        "200":
          description: "The state and its indexes are written."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "412":
          description: "precondition_failed, with the present version."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "428":
          description: "precondition_required"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    delete:
      summary: Delete the state and the timers of an entity, without its handler.
      description: It needs the role admin.
      operationId: deleteEntity
      tags: [entities]
      parameters:
        - { name: erase, in: query, schema: { type: boolean }, description: "Also erases its events, calls, parked items and history." }
        - { name: If-Match, in: header, schema: { type: string }, description: "The ETag of the entity, or * for any. Either this or If-None-Match is needed." }
        - { name: If-None-Match, in: header, schema: { type: string }, description: "Only *, which holds if the entity has neither a state nor timers." }
        - { name: remember, in: query, schema: { type: integer, minimum: 60000, maximum: 86400000 }, description: "As for a command." }
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
        - { $ref: "#/components/parameters/sessionToken" }
        - { $ref: "#/components/parameters/timeout" }
        - { $ref: "#/components/parameters/forward" }
      responses:
        "200":
          description: "They are deleted."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "412":
          description: "precondition_failed, with the present version."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "428":
          description: "precondition_required"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/entities/{type}/{id}/{command}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: type, in: path, required: true, schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" } }
      - { name: id, in: path, required: true, schema: { type: string, minLength: 1 }, description: "At most 128 bytes, without control characters." }
      - { name: command, in: path, required: true, schema: { type: string }, description: "The simple name of its record." }
      - { name: remember, in: query, schema: { type: integer, minimum: 60000, maximum: 86400000, default: 600000 }, description: "Milliseconds for which the answer to an Idempotency-Key is kept." }
      - { $ref: "#/components/parameters/sessionToken" }
      - { $ref: "#/components/parameters/timeout" }
      - { $ref: "#/components/parameters/forward" }
      - { $ref: "#/components/parameters/idempotencyKey" }
      - { $ref: "#/components/parameters/attemptAge" }
      - { $ref: "#/components/parameters/callStamp" }
      - { name: X-Type-Versions, in: header, schema: { type: string }, description: "The versions of entity types that the client has, as in `seat=3:2,show=1`. The number after a colon is the lowest compatible version." }
    post:
      summary: Give a command to an entity.
      operationId: askEntity
      tags: [entities]
      parameters:
        - { name: internal, in: query, schema: { type: boolean }, description: "Allows a command that the type has declared internal. It needs the role admin." }
      requestBody: { description: "The fields of the command, at most 32 KiB.", content: { application/json: { schema: { type: object, additionalProperties: true } } } }
      responses:
        "200":
          description: "The reply."
          content: { application/json: { schema: { $ref: "#/components/schemas/EntityReply" } } }
        "404":
          description: "entity_type_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "409":
          description: "command_rejected with its reason, entity_erased or idempotency_key_reused."
          content: { application/json: { schema: { $ref: "#/components/schemas/EntityRejection" } } }
        "422":
          description: "handler_failed"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/entity-types:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: List the types of entities at the nodes that answer.
      operationId: listEntityTypes
      tags: [entities]
      responses:
        "200":
          description: "The types."
          content: { application/json: { schema: { $ref: "#/components/schemas/EntityTypes" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/entity-types/{type}/pin:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: type, in: path, required: true, schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" } }
      - { $ref: "#/components/parameters/timeout" }
    put:
      summary: Keep a type of entities at one version of its code.
      description: It needs the role admin. PBFT keyspaces have no pins.
      operationId: pinEntityType
      tags: [entities]
      parameters:
        - { name: force, in: query, schema: { type: boolean, default: false }, description: "Sets the pin even if no node has fitting code, as a restore does. The entities then wait for that code." }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/VersionPin" } } } }
      responses:
        "200":
          description: "The catalog has the pin."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "entity_type_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "409":
          description: "not_compatible"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    delete:
      summary: Let the newest code of a type run.
      description: It needs the role admin.
      operationId: unpinEntityType
      tags: [entities]
      responses:
        "200":
          description: "The type has no pin."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "entity_type_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/entity-pause:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Tell whether the entities of a keyspace are paused.
      operationId: readEntityPause
      tags: [entities]
      responses:
        "200":
          description: "The pause."
          content: { application/json: { schema: { $ref: "#/components/schemas/EntityPause" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    post:
      summary: Stop the timers, messages and new attempts of all entities of a keyspace.
      description: It needs the role admin. Commands of clients and repairs still run.
      operationId: pauseEntities
      tags: [entities]
      responses:
        "200":
          description: "All partitions are paused."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    delete:
      summary: End the pause.
      description: It needs the role admin.
      operationId: resumeEntities
      tags: [entities]
      responses:
        "200":
          description: "No partition is paused."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/entities/{type}/{id}/events:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: type, in: path, required: true, schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" } }
      - { name: id, in: path, required: true, schema: { type: string, minLength: 1 } }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Read the events that are left of an entity, also after its deletion.
      description: A POST to this path is a command named events.
      operationId: readEntityEvents
      tags: [entities]
      parameters:
        - { name: after, in: query, schema: { type: integer, format: int64, minimum: 0 }, description: "The number of the last event that is not wanted. Above 0, it gets 410 compacted if the next one has expired." }
        - { name: limit, in: query, schema: { type: integer, format: int32, minimum: 1, maximum: 10000 }, description: "The most events. Without it, as of a scan." }
      responses:
        "200":
          description: "A page. If more follow, it is not empty."
          content: { application/json: { schema: { $ref: "#/components/schemas/EntityEventPage" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/feeds/{type}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: type, in: path, required: true, schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" } }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: List the consumers of the events of a type.
      operationId: listFeedConsumers
      tags: [entities]
      responses:
        "200":
          description: "The consumers."
          content: { application/json: { schema: { $ref: "#/components/schemas/FeedConsumers" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/feeds/{type}/{consumer}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: type, in: path, required: true, schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" } }
      - { name: consumer, in: path, required: true, schema: { type: string, minLength: 1 }, description: "At most 200 bytes, without control characters." }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Read the events of one partition after the position of a consumer.
      operationId: readFeed
      tags: [entities]
      parameters:
        - { name: partition, in: query, schema: { type: integer, format: int32, minimum: 0 }, description: "Without it, the first." }
        - { name: limit, in: query, schema: { type: integer, format: int32, minimum: 1, maximum: 10000 }, description: "The most positions to scan. Messages and the events of other types have positions, too. Without it, as of a scan." }
      responses:
        "200":
          description: "A page. It may be empty although its token advances."
          content: { application/json: { schema: { $ref: "#/components/schemas/FeedPage" } } }
        "404":
          description: "consumer_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    put:
      summary: Create a consumer at the oldest event, or store its position.
      description: Without a token, it creates the consumer in each partition that lacks it. A type has at most 64.
      operationId: putFeedConsumer
      tags: [entities]
      parameters:
        - { name: token, in: query, schema: { type: string }, description: "Instead of the field of the body." }
        - { name: reset, in: query, schema: { enum: [oldest, now] }, description: "Moves the consumer before the oldest event, or behind the newest one. It does not go with a token." }
      requestBody: { content: { application/json: { schema: { $ref: "#/components/schemas/FeedPosition" } } } }
      responses:
        "200":
          description: "It is stored."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "consumer_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "412":
          description: "precondition_failed: read again."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    delete:
      summary: Delete a consumer, so that events no longer wait for it.
      operationId: deleteFeedConsumer
      tags: [entities]
      responses:
        "200":
          description: "It is deleted."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "consumer_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/calls:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: type, in: query, schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" }, description: "Only those of this type of entities." }
      - { name: entity, in: query, schema: { type: string, minLength: 1 }, description: "Only those of entities with this id." }
      - { name: limit, in: query, schema: { type: integer, format: int32, minimum: 1 }, description: "As of a scan." }
      - { name: cursor, in: query, schema: { type: string }, description: "From the page before." }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: List the open calls and activities of entities.
      operationId: listEntityCalls
      tags: [entities]
      responses:
        "200":
          description: "A page. It may be empty although it has a cursor."
          content: { application/json: { schema: { $ref: "#/components/schemas/EntityCallPage" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/calls/{id}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: id, in: path, required: true, schema: { type: string }, description: "As the list of calls has it." }
      - { $ref: "#/components/parameters/timeout" }
    delete:
      summary: End the attempts at a call. Its entity gets the command for a failure, with UNKNOWN.
      operationId: deleteEntityCall
      tags: [entities]
      responses:
        "200":
          description: "It is no longer open."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "call_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/calls/{id}/retry:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: id, in: path, required: true, schema: { type: string }, description: "As the list of calls has it." }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Begin the next attempt at a call at once.
      operationId: retryEntityCall
      tags: [entities]
      responses:
        "200":
          description: "Its host has taken the request."
          content: { application/json: { schema: { $ref: "#/components/schemas/EntityCallRetried" } } }
        "404":
          description: "call_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/parked:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/timeout" }
      - { name: limit, in: query, schema: { type: integer, format: int32, minimum: 1 }, description: "As of a scan." }
      - { name: cursor, in: query, schema: { type: string }, description: "From the page before." }
    get:
      summary: List the messages, timers and activities that have failed.
      operationId: listParked
      tags: [entities]
      responses:
        "200":
          description: "A page."
          content: { application/json: { schema: { $ref: "#/components/schemas/ParkedPage" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/parked/{id}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: id, in: path, required: true, schema: { type: string }, description: "As the list of parked commands has it." }
      - { $ref: "#/components/parameters/timeout" }
    delete:
      summary: Delete a parked command.
      operationId: deleteParked
      tags: [entities]
      responses:
        "200":
          description: "It is no longer parked."
          content: { application/json: { schema: { $ref: "#/components/schemas/ParkedRemoved" } } }
        "404":
          description: "parked_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/parked/{id}/retry:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: id, in: path, required: true, schema: { type: string }, description: "As the list of parked commands has it." }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Give a parked command to its entity again, or run a parked activity again.
      operationId: retryParked
      tags: [entities]
      responses:
        "200":
          description: "It is no longer parked."
          content: { application/json: { schema: { $ref: "#/components/schemas/ParkedRemoved" } } }
        "404":
          description: "parked_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/messages/{type}/{id}/{nonce}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: type, in: path, required: true, schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" } }
      - { name: id, in: path, required: true, schema: { type: string, minLength: 1 }, description: "Of the entity." }
      - { name: nonce, in: path, required: true, schema: { type: string, pattern: "^[0-9a-f]{16}$" }, description: "As the list of parked commands has it." }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Tell what has become of a parked command after its retry.
      operationId: findMessage
      tags: [entities]
      responses:
        "200":
          description: "Where it is now."
          content: { application/json: { schema: { $ref: "#/components/schemas/MessagePlace" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/workflows:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: List the types of workflows at the nodes that answer.
      operationId: listWorkflowTypes
      tags: [workflows]
      responses:
        "200":
          description: "The types."
          content: { application/json: { schema: { $ref: "#/components/schemas/WorkflowTypes" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/workflows/{type}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/workflowType" }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: List the runs of a type, in the order of their ids or of a sorted index of their status.
      operationId: listRuns
      tags: [workflows]
      parameters:
        - { name: phase, in: query, schema: { $ref: "#/components/schemas/RunPhase" }, description: "It does not go with an index." }
        - { name: index, in: query, schema: { type: string }, description: "The name of an index of the status." }
        - { name: value, in: query, schema: { type: string }, description: "Of that index." }
        - { name: prefix, in: query, schema: { type: string }, description: "Of the ids, or of the values of a sorted index." }
        - { name: from, in: query, schema: { type: string }, description: "The least id or value." }
        - { name: to, in: query, schema: { type: string }, description: "The least id or value that is too high." }
        - { name: reverse, in: query, schema: { type: boolean }, description: "Lists in descending order." }
        - { name: limit, in: query, schema: { type: integer, format: int32, minimum: 1 }, description: "As of a scan." }
        - { name: cursor, in: query, schema: { type: string }, description: "From the page before." }
      responses:
        "200":
          description: "A page. It may be empty although it has a cursor."
          content: { application/json: { schema: { $ref: "#/components/schemas/RunPage" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/workflows/{type}/{id}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/workflowType" }
      - { $ref: "#/components/parameters/runId" }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Show a run.
      operationId: showRun
      tags: [workflows]
      parameters:
        - { name: waitMs, in: query, schema: { type: integer, minimum: 0, maximum: 30000, default: 0 }, description: "Waits until the run has ended or is stuck." }
        - { name: details, in: query, schema: { type: boolean }, description: "Adds the journal, and the attempts of open steps." }
      responses:
        "200":
          description: "The run, also if the wait is over."
          content: { application/json: { schema: { $ref: "#/components/schemas/WorkflowRun" } } }
        "404":
          description: "no_run"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    put:
      summary: Start a run. It does nothing if the run exists with an equal input.
      operationId: startRun
      tags: [workflows]
      parameters:
        - { name: waitMs, in: query, schema: { type: integer, minimum: 0, maximum: 30000, default: 0 }, description: "Waits until the run has ended or is stuck." }
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { description: "The input, at most 32000 bytes.", content: { application/json: { schema: {} } } }
      responses:
        "200":
          description: "The run."
          content: { application/json: { schema: { $ref: "#/components/schemas/WorkflowRun" } } }
        "409":
          description: "run_exists"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/workflows/{type}/{id}/history:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/workflowType" }
      - { $ref: "#/components/parameters/runId" }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Read what has happened to a run, the oldest first.
      operationId: readRunHistory
      tags: [workflows]
      parameters:
        - { name: after, in: query, schema: { type: integer, format: int64, minimum: 0 }, description: "The number of the last entry that is not wanted." }
        - { name: limit, in: query, schema: { type: integer, format: int32, minimum: 1 }, description: "As of a scan." }
      responses:
        "200":
          description: "A page. If more follow, it is not empty."
          content: { application/json: { schema: { $ref: "#/components/schemas/RunHistory" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/workflows/{type}/{id}/signals/{name}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/workflowType" }
      - { $ref: "#/components/parameters/runId" }
      - { name: name, in: path, required: true, schema: { type: string }, description: "The simple name of its record." }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Give a signal to a run.
      operationId: signalRun
      tags: [workflows]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { description: "The fields of the signal, at most 32000 bytes.", content: { application/json: { schema: { type: object, additionalProperties: true } } } }
      responses:
        "200":
          description: "It waits in the run until the code receives it."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "no_run"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "409":
          description: "run_ended"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/workflows/{type}/{id}/cancel:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/workflowType" }
      - { $ref: "#/components/parameters/runId" }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Ask a run to end.
      operationId: cancelRun
      tags: [workflows]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
      responses:
        "200":
          description: "Its open steps finish, and then its undos run."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "no_run"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "409":
          description: "run_ended"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/workflows/{type}/{id}/retry:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/workflowType" }
      - { $ref: "#/components/parameters/runId" }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Replay a run, and begin the next attempts of its failing steps.
      description: It needs the role admin.
      operationId: retryRun
      tags: [workflows]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
      responses:
        "200":
          description: "It was replayed, and may be stuck again."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "no_run"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "409":
          description: "run_ended"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/workflows/{type}/{id}/rewind:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/workflowType" }
      - { $ref: "#/components/parameters/runId" }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Drop an entry of the journal, and those that follow from it.
      description: It needs the role admin.
      operationId: rewindRun
      tags: [workflows]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/RunRewind" } } } }
      responses:
        "200":
          description: "The entries that are dropped, or would be."
          content: { application/json: { schema: { $ref: "#/components/schemas/RunRewound" } } }
        "404":
          description: "no_run"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "409":
          description: "no_such_step, step_open, unsafe_rewind or run_ended"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/workflows/{type}/{id}/resolve:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/workflowType" }
      - { $ref: "#/components/parameters/runId" }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: End a step with a result, or as rejected.
      description: It needs the role admin.
      operationId: resolveRunStep
      tags: [workflows]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/StepResolution" } } } }
      responses:
        "200":
          description: "The code goes on."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "no_run"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "409":
          description: "no_such_step or run_ended"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/workflows/{type}/{id}/terminate:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/workflowType" }
      - { $ref: "#/components/parameters/runId" }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: End a run and its awaited children at once, without their code and their undos.
      description: It needs the role admin.
      operationId: terminateRun
      tags: [workflows]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
      responses:
        "200":
          description: "It is cancelled."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "no_run"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "409":
          description: "run_ended"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/schedules:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: List the schedules.
      operationId: listSchedules
      tags: [workflows]
      parameters:
        - { name: limit, in: query, schema: { type: integer, format: int32, minimum: 1 }, description: "As of a scan." }
        - { name: cursor, in: query, schema: { type: string }, description: "From the page before." }
      responses:
        "200":
          description: "A page. It may be empty although it has a cursor."
          content: { application/json: { schema: { $ref: "#/components/schemas/SchedulePage" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/keyspaces/{keyspace}/schedules/{name}:
    parameters:
      - { $ref: "#/components/parameters/keyspace" }
      - { name: name, in: path, required: true, schema: { type: string, minLength: 1 } }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Show a schedule.
      operationId: showSchedule
      tags: [workflows]
      responses:
        "200":
          description: "The schedule."
          content: { application/json: { schema: { $ref: "#/components/schemas/Schedule" } } }
        "404":
          description: "no_schedule"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    put:
      summary: Create or change a schedule.
      operationId: setSchedule
      tags: [workflows]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/ScheduleDefinition" } } } }
      responses:
        "200":
          description: "It is set."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    delete:
      summary: End a schedule. A run that it has started goes on.
      operationId: deleteSchedule
      tags: [workflows]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/attemptAge" }
        - { $ref: "#/components/parameters/callStamp" }
      responses:
        "200":
          description: "It does not exist now."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/consumers/{name}:
    parameters:
      - { name: name, in: path, required: true, schema: { $ref: "#/components/schemas/Name" } }
      - { $ref: "#/components/parameters/timeout" }
    put:
      summary: Store the last number that a consumer has processed.
      description: A number beyond the last event that the consumer follows gets 409 ahead_of_stream, unless it is a reset.
      operationId: storeConsumer
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/ConsumerPosition" } } } }
      responses:
        "200":
          description: "The position afterwards."
          content: { application/json: { schema: { $ref: "#/components/schemas/StreamConsumer" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    get:
      summary: Show the position of a consumer.
      operationId: showConsumer
      tags: [services]
      responses:
        "200":
          description: "The position."
          content: { application/json: { schema: { $ref: "#/components/schemas/StreamConsumer" } } }
        "404":
          description: "consumer_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    delete:
      summary: Forget a consumer.
      operationId: deleteConsumer
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/callStamp" }
      responses:
        "200":
          description: "It is forgotten."
          content: { application/json: { schema: { $ref: "#/components/schemas/Success" } } }
        "404":
          description: "consumer_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/sagas:
    parameters:
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Start a saga.
      description: >-
        The body has at most 64 KiB. The same Idempotency-Key gets the same id for as long as the saga is kept.
      operationId: createSaga
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/bodyDigest" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/SagaDefinition" } } } }
      responses:
        "202":
          description: "A majority has the saga."
          content: { application/json: { schema: { $ref: "#/components/schemas/SagaId" } } }
        "409":
          description: "idempotency_key_reused"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "429":
          description: "too_many_sagas: 10000 are unfinished."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
    get:
      summary: List sagas in the order of their ids.
      operationId: listSagas
      tags: [services]
      parameters:
        - { name: state, in: query, schema: { $ref: "#/components/schemas/SagaState" }, description: "Only sagas in this state." }
        - { name: name, in: query, schema: { $ref: "#/components/schemas/Name" }, description: "Only sagas with this name." }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }, description: "The most items of the page." }
        - { name: cursor, in: query, schema: { type: string }, description: "The cursor of the page before." }
      responses:
        "200":
          description: "A page may be short or empty. The list ends when cursor is null."
          content: { application/json: { schema: { $ref: "#/components/schemas/SagaPage" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/sagas/{id}:
    parameters:
      - { name: id, in: path, required: true, schema: { $ref: "#/components/schemas/Name" } }
      - { $ref: "#/components/parameters/timeout" }
    get:
      summary: Show a saga.
      operationId: showSaga
      tags: [services]
      parameters:
        - { name: waitMs, in: query, schema: { type: integer, minimum: 0, maximum: 30000, default: 0 }, description: "Waits until it is finished or stuck." }
      responses:
        "200":
          description: "The saga, also if the wait is over."
          content: { application/json: { schema: { $ref: "#/components/schemas/Saga" } } }
        "404":
          description: "saga_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/sagas/{id}/cancel:
    parameters:
      - { name: id, in: path, required: true, schema: { $ref: "#/components/schemas/Name" } }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Compensate a running saga.
      description: If its last step has no compensation and has run, the saga is completed instead. If that is unknown, it gets stuck.
      operationId: cancelSaga
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/callStamp" }
      responses:
        "200":
          description: "The saga afterwards."
          content: { application/json: { schema: { $ref: "#/components/schemas/Saga" } } }
        "404":
          description: "saga_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "409":
          description: "saga_state: it is not running."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
  /v1/sagas/{id}/resolve:
    parameters:
      - { name: id, in: path, required: true, schema: { $ref: "#/components/schemas/Name" } }
      - { $ref: "#/components/parameters/timeout" }
    post:
      summary: Let a stuck saga go on.
      operationId: resolveSaga
      tags: [services]
      parameters:
        - { $ref: "#/components/parameters/idempotencyKey" }
        - { $ref: "#/components/parameters/callStamp" }
      requestBody: { required: true, content: { application/json: { schema: { $ref: "#/components/schemas/SagaResolution" } } } }
      responses:
        "200":
          description: "The saga afterwards."
          content: { application/json: { schema: { $ref: "#/components/schemas/Saga" } } }
        "404":
          description: "saga_not_found"
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        "409":
          description: "saga_state: it is not stuck, or not at this step. Or it cannot be completed at its step."
          content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
        default: { $ref: "#/components/responses/ServiceFailure" }
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: >-
        A node with ACCESS_FILE needs it, and other nodes ignore it. `moot token` makes one. A token has the role read, write or admin
        in some keyspaces. A stream whose token loses its right ends with the event `end` and `{"reason":"access_changed"}`.
  parameters:
    firstEvent: { name: from, in: query, schema: { type: integer, format: int64, minimum: 0 }, description: "The number of the first event. Without it, the oldest; with reverse the newest; with a consumer the one after its position." }
    gaps: { name: gaps, in: query, schema: { enum: [refuse, skip] }, description: "With skip, a reader passes over trimmed events. Otherwise it gets 410 compacted, and goes on from the number in oldest." }
    since: { name: since, in: query, schema: { type: integer, format: int64, minimum: 0 }, description: "From the first progress of a subscription that began at the oldest event. The trims before that do not count." }
    consumer: { name: consumer, in: query, schema: { $ref: "#/components/schemas/Name" }, description: "Begins after its position; not with from. One that has followed another stream gets 409 other_stream." }
    eventTypes: { name: types, in: query, schema: { type: string }, description: "Only events of these types, with commas between." }
    lastEvent: { name: Last-Event-ID, in: header, schema: { type: integer, format: int64 }, description: "Begins after this number, in spite of from and consumer." }
    workflowType: { name: type, in: path, required: true, schema: { type: string, pattern: "^[a-z0-9-]{1,64}$" } }
    runId: { name: id, in: path, required: true, schema: { type: string, minLength: 1 }, description: "At most 128 bytes, without control characters." }
    keyspace:
      name: keyspace
      in: path
      required: true
      schema: { type: string, pattern: "^[a-z][a-z0-9_-]{0,62}$" }
    key:
      name: key
      in: path
      required: true
      description: One path segment; at most 512 bytes once percent-decoded; a slash in it is %2F.
      schema: { type: string, minLength: 1 }
    consistency:
      name: consistency
      in: query
      description: >-
        How consistent a read must be. `strong` is linearizable. `sequential`, `causal`, `session`, `monotonic_reads` and `read_your_writes`
        go by the X-Session-Token: what it says is seen, at whichever node; without one a session begins. `bounded_staleness` needs
        max_staleness or max_lag. `consistent_prefix` is one state that the log had, for all keys of a scan; `eventual` is what the node has.
      schema:
        enum:
          [strong, sequential, causal, bounded_staleness, session, monotonic_reads, read_your_writes, consistent_prefix, eventual]
    maxStaleness:
      name: max_staleness
      in: query
      description: >-
        For `bounded_staleness` - the state misses nothing that was committed so many milliseconds before the read was asked for, by the
        clock of the node that serves it. What cannot be vouched for is read strongly.
      schema: { type: integer, minimum: 0, maximum: 86400000 }
    maxLag:
      name: max_lag
      in: query
      description: >-
        For `bounded_staleness` - the state misses at most so many of the entries that are known to be committed, as of no longer ago than
        max_staleness, or else the election timeout.
      schema: { type: integer, minimum: 0, maximum: 1000000000 }
    region:
      name: region
      in: query
      description: >-
        Of a read - replicas in this region are preferred, whatever the level: one that was heard of lately is asked first. If there is
        none, or it does not answer, the read is served as if no region were named, and `X-Served-Region` says where: a preference
        refuses nothing, since a region that is misspelt and one that is down look the same. A write goes to the leader all the same.
      schema: { type: string, pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$" }
    sessionToken:
      name: X-Session-Token
      in: header
      description: >-
        What this client has seen, as the last answer told it; good at every node of the cluster. A write is done after it, or is a 409; so is
        any request if what was seen was lost at a failover, which only happens to what was written with `w` below a majority.
      schema: { type: string, maxLength: 16384 }
    w:
      name: w
      in: query
      description: >-
        How many durable copies a write awaits. Below a majority it is answered before it is committed, and may be lost at a failover: only a
        PUT and a batch may ask for that (a default is raised for the others, and for what bears an Idempotency-Key). `local_majority` is of
        the leader's datacenter. The levels stand for `eventual` one copy, `consistent_prefix` two, `session` local_majority,
        `bounded_staleness` a majority of the voters that are reached, `strong` majority.
      schema:
        type: string
        pattern: "^(majority|local_majority|all|[1-9][0-9]{0,3}|strong|bounded_staleness|session|consistent_prefix|eventual)$"
    timeout:
      name: timeout
      in: query
      description: Deadline in milliseconds.
      schema: { type: integer, minimum: 1, maximum: 30000, default: 5000 }
    ttl:
      name: ttl
      in: query
      description: >-
        Of a PUT - for how many milliseconds the key is there, by the time of the log: the leaders' clocks, made never to go back. From
        then on it is absent for every read of a state of that time. A PUT without one is for ever; an increment leaves it as it is.
        In a quorum keyspace the clocks of the nodes count, and a read shows the end as `expiresAt`.
      schema: { type: integer, format: int64, minimum: 1, maximum: 315360000000 }
    forward:
      name: X-Forward
      in: header
      description: With `never` a node that does not lead answers 503 and does not forward.
      schema: { enum: [never] }
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: >-
        For a write: however often it is sent with the same key, to whichever node, it is applied at most once, and the
        first answer is repeated (with `Idempotent-Replay: true`). The key stands for method, route, key, body and conditions; not
        for `w` and `timeout`. It is the value of the header as it stands - with quotes around it, as a structured field has them
        (RFC 8941), it is another key than without. It is remembered for 10 minutes, unless set otherwise.
        Begin a key that serves only one call with `moot~`: a partition keeps the latest 100 000 of those. With 10 million
        other keys, it answers a new one with 429. Under those, the spaces and the order of fields in a body may differ.
      schema: { type: string, minLength: 1, maxLength: 255, pattern: "^[!-~]+$" }
    done:
      name: done
      in: query
      description: Hexadecimal bytes with a bit for each call of a repeated bundle that has its result.
      schema: { type: string, pattern: "^([0-9a-f]{2}){1,32}$" }
    attemptAge:
      name: X-Attempt-Age
      in: header
      description: >-
        For a repetition with an `Idempotency-Key`: the milliseconds since the first attempt. If the key may have been
        forgotten since, the answer is 504 `idempotency_key_forgotten`, and this attempt is not applied. A first attempt
        that was held up in the cluster can get that answer, too.
      schema: { type: integer, format: int64, minimum: 0 }
    bodyDigest:
      name: X-Body-Digest
      in: header
      description: >-
        For a write with an `Idempotency-Key` that does not begin with `moot~`: a text that is compared in place of the
        body. A client whose arrays are sets sends a digest of the sorted body.
      schema: { type: string, minLength: 1, maxLength: 255, pattern: "^[!-~]+$" }
    callStamp:
      name: X-Call-Stamp
      in: header
      description: >-
        For a write with an `Idempotency-Key`: one time that all attempts of the call carry, in microseconds since 1970.
        An attempt that could be applied a second time gets 409 `stamp_too_old`, and a time from the future
        `stamp_too_new`. Both have the time of the partition in `logTime`, in milliseconds. Without a key, it counts only for an
        append with an expected version, and for an erasure.
      schema: { type: integer, format: int64, minimum: 1 }
    prefer:
      name: Prefer
      in: header
      description: RFC 7240. With `return=minimal` the answer omits `value`. Quorum keyspaces ignore it.
      schema: { type: string }
    ifMatch:
      name: If-Match
      in: header
      description: >-
        RFC 9110 §13.1.1. A list of entity tags or `*`: a write is done only if the key has one of these versions, or is there. It
        is judged where the write is applied, in the order of all writes.
      schema: { type: string }
    ifNoneMatch:
      name: If-None-Match
      in: header
      description: >-
        RFC 9110 §13.1.2. With `*` a write is done only if the key is not there; with a list, only if it has none of these
        versions. A read that finds such a version answers 304.
      schema: { type: string }
  headers:
    ETag: { description: The version in quotes., schema: { type: string } }
    Warning:
      description: 'Says what the client may not expect, as in `299 - "No effect on DELETE: ttl"`. Any success may have it.'
      schema: { type: string }
    X-Served-By: { description: The node that served., schema: { type: string } }
    X-Leader-Id: { description: The leader as that node knows it., schema: { type: string } }
    X-Effective-Consistency:
      description: The level that was really given; of a write `strong`, or `eventual` if it may yet be lost.
      schema: { type: string }
    X-Staleness-Ms:
      description: The state misses nothing that was committed so long before the answer, or before the arrival of a strong or bounded read; left out if the node does not know.
      schema: { type: integer, format: int64, minimum: 0 }
    X-Served-Region:
      description: Where a region was named - that of the node that served; of a page of several partitions, of each.
      schema: { type: string }
    X-Session-Token: { description: What this client has seen by now; opaque; to be sent with the next request., schema: { type: string } }
    X-Causal-Context: { description: "Only of a quorum keyspace: to be sent with the next write of this key.", schema: { type: string } }
    X-Consistency-Scope:
      description: For `read_your_writes` without a session, `gateway` - the writes that this node's gateway has passed on.
      schema: { enum: [gateway] }
  responses:
    Value:
      description: The value as it was put.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
        X-Served-By: { $ref: "#/components/headers/X-Served-By" }
        X-Leader-Id: { $ref: "#/components/headers/X-Leader-Id" }
        X-Effective-Consistency: { $ref: "#/components/headers/X-Effective-Consistency" }
        X-Consistency-Scope: { $ref: "#/components/headers/X-Consistency-Scope" }
        X-Staleness-Ms: { $ref: "#/components/headers/X-Staleness-Ms" }
        X-Served-Region: { $ref: "#/components/headers/X-Served-Region" }
        X-Session-Token: { $ref: "#/components/headers/X-Session-Token" }
        Warning: { $ref: "#/components/headers/Warning" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Found" }
    ValueOrMerged:
      description: >-
        The value as it was put, with the headers that a read of `/key/{key}` has; or, in a keyspace of the strategy crdt, the value as
        it has become; or, in a quorum keyspace, the value or its siblings.
      headers:
        X-Causal-Context: { $ref: "#/components/headers/X-Causal-Context" }
        X-Served-By: { $ref: "#/components/headers/X-Served-By" }
        X-Effective-Consistency: { $ref: "#/components/headers/X-Effective-Consistency" }
        Warning: { $ref: "#/components/headers/Warning" }
      content:
        application/json:
          schema:
            anyOf:
              - { $ref: "#/components/schemas/Found" }
              - { $ref: "#/components/schemas/Merged" }
              - { $ref: "#/components/schemas/Version" }
    Merged:
      description: A value that merges, as the node that served has it now.
      headers:
        X-Served-By: { $ref: "#/components/headers/X-Served-By" }
        X-Effective-Consistency: { $ref: "#/components/headers/X-Effective-Consistency" }
      content: { application/json: { schema: { $ref: "#/components/schemas/Merged" } } }
    BundleResults:
      description: Frames with the result of each call, as the partitions answer.
      content: { application/octet-stream: { schema: { type: string, format: binary } } }
    NoBundles:
      description: The node does not serve bundles now. Nothing was applied, so the calls may be sent alone.
      content: { application/json: { schema: { $ref: "#/components/schemas/ServiceError" } } }
    Forbidden:
      description: >-
        The key has another type as far as this node knows, the bounded counter has not so many rights at this node, or the CRDT values
        have used up their memory and cannot grow; nothing was applied.
      content:
        application/json:
          schema:
            type: object
            required: [error, code, outcome]
            properties:
              error: { type: string }
              code: { enum: [another_type, oversell, crdt_full] }
              outcome: { const: not_applied }
    Written:
      description: Durable on as many voters as were asked for; and committed and applied, unless fewer than a majority were.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
        X-Effective-Consistency: { $ref: "#/components/headers/X-Effective-Consistency" }
        X-Session-Token: { $ref: "#/components/headers/X-Session-Token" }
        Warning: { $ref: "#/components/headers/Warning" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/WriteResult" }
    WrittenOrCopied:
      description: As a write of `/key/{key}`; or, in a quorum keyspace, on the disk of as many copies as were asked for.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
        X-Effective-Consistency: { $ref: "#/components/headers/X-Effective-Consistency" }
        X-Session-Token: { $ref: "#/components/headers/X-Session-Token" }
        X-Causal-Context: { $ref: "#/components/headers/X-Causal-Context" }
        Warning: { $ref: "#/components/headers/Warning" }
      content:
        application/json:
          schema:
            anyOf: [{ $ref: "#/components/schemas/WriteResult" }, { $ref: "#/components/schemas/Copied" }]
    Deleted:
      description: There was one, and it is gone.
      headers:
        Warning: { $ref: "#/components/headers/Warning" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/DeleteResult" }
    DeletedOrCopied:
      description: >-
        There was one, and it is gone; or, in a quorum keyspace, the deletion is on the disk of as many copies as were asked for.
      headers:
        X-Causal-Context: { $ref: "#/components/headers/X-Causal-Context" }
        Warning: { $ref: "#/components/headers/Warning" }
      content:
        application/json:
          schema:
            anyOf:
              - { $ref: "#/components/schemas/DeleteResult" }
              - { $ref: "#/components/schemas/Copied" }
              - type: object
                description: In a CRDT keyspace.
                required: [success, key, nodes]
                properties: { success: { const: true }, key: { type: string }, nodes: { type: integer, format: int32 } }
    NoKey:
      description: There is no such key, or no such keyspace.
      content:
        application/json:
          schema:
            type: object
            required: [error, code]
            properties:
              error: { enum: [Key not found, Keyspace not found] }
              code: { enum: [key_not_found, keyspace_not_found] }
              key: { type: string }
              name: { type: string, description: Of the keyspace. }
    NoKeyspace:
      description: There is no such keyspace.
      content:
        application/json:
          schema:
            type: object
            required: [error, code, name]
            properties:
              error: { const: Keyspace not found }
              code: { const: keyspace_not_found }
              name: { type: string }
              outcome: { const: not_applied, description: On writes. }
    CatalogAway:
      description: The catalog cannot be asked; nothing was changed.
      content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
    CatalogUnknown:
      description: The catalog may be changed, now or later; or it is, and the keyspace does not serve yet.
      content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
    NoNode:
      description: No node of this id founded the cluster, and none was heard. Nothing was applied.
      content:
        application/json:
          schema:
            type: object
            required: [error, code, nodeId, outcome]
            properties:
              error: { const: Node not found }
              code: { const: node_not_found }
              nodeId: { type: string }
              outcome: { const: not_applied }
    Members:
      description: The members, and the moves that are still to be made.
      content:
        application/json:
          schema:
            type: object
            required: [revision, nodes, moves]
            properties:
              revision: { type: integer, format: int64, description: Rises with each change of the members. }
              nodes:
                type: array
                items:
                  type: object
                  required: [id, disk, state, address, region, datacenter]
                  properties:
                    id: { type: string }
                    disk: { type: string }
                    state: { enum: [member, leaving, lost], description: A lost node is leaving and did not answer. }
                    address: { type: string, description: "`host:remotePort`; empty if the node was not heard yet." }
                    region: { type: string }
                    datacenter: { type: string }
              spares:
                type: array
                description: The spares that the asked node hears. A member hears all of them.
                items:
                  type: object
                  required: [id, disk, state, address, region, datacenter]
                  properties:
                    id: { type: string }
                    disk: { type: string }
                    state: { enum: [spare] }
                    address: { type: string }
                    region: { type: string }
                    datacenter: { type: string }
              moves:
                type: array
                items:
                  type: object
                  required: [group, add, remove, phase]
                  properties:
                    group: { type: string }
                    add: { type: array, items: { type: string } }
                    remove: { type: array, items: { type: string }, description: A node in both lists has a new disk. }
                    phase: { enum: [waiting, moving, lost], description: A lost move lacks the copies or nodes to end. }
                    waitsForDiskSpaceAt: { type: array, items: { type: string }, description: The nodes in `add` that have no room for the copy. }
    Recovered:
      description: The groups that have lost their majority.
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [groups]
            properties:
              groups:
                type: array
                items:
                  type: object
                  additionalProperties: false
                  required: [group, survivor, lastIndex]
                  properties:
                    group: { type: string }
                    survivor: { type: [string, "null"], description: The node whose copy goes on. Null if the group cannot be recovered. }
                    lastIndex: { type: integer, format: int64, description: The last entry of that copy. }
                    damagedCopy: { type: string, description: "The node with the most complete copy, if damage to it is why the group cannot be recovered." }
                    olderCopy: { type: [string, "null"], description: "With `damagedCopy`: the node whose sound copy goes on if the other node is named as lost, too." }
                    advice: { type: string, description: "With `damagedCopy`: what an operator can do." }
    NodeRefused:
      description: The node cannot be added or removed, or the keyspace cannot change now; `error` says what to do. Only `node_not_heard` is a 404.
      content:
        application/json:
          schema:
            type: object
            required: [error, code, outcome]
            properties:
              error: { type: string }
              code: { enum: [node_not_heard, another_disk, node_leaving, not_all_updated, last_node, too_few_nodes, would_lose_majority, recovery_refused, plugin_missing, splitting] }
              outcome: { const: not_applied }
    OnAnotherDisk:
      description: >-
        The node was last heard on another disk than was said (`another_disk`), or was not heard by the node answering since that
        started (`node_not_heard`; another node may have heard it). Nothing was applied.
      content:
        application/json:
          schema:
            type: object
            required: [error, code, outcome]
            properties:
              error: { type: string }
              code: { enum: [another_disk, node_not_heard] }
              diskId: { type: string, description: Of `another_disk` - the one on which the node was heard last. }
              outcome: { const: not_applied }
    NotModified:
      description: The key has a version that If-None-Match names.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
    NotMatched:
      description: >-
        If-Match or If-None-Match does not hold of the key as it is; nothing was applied. Its version is in the ETag, too, if there is
        one. A DELETE of a key that is not there is a 404 whatever the condition.
      content:
        application/json:
          schema:
            type: object
            required: [error, code, key, version]
            properties:
              error: { const: Precondition failed }
              code: { const: precondition_failed }
              key: { type: string }
              version: { type: integer, format: int64, description: 0 if there is no such key. }
              outcome: { const: not_applied, description: On writes. }
    NotAdded:
      description: >-
        The value is no whole number, the sum would not be one of 64 bits, or the Idempotency-Key stands for another request; nothing
        was applied.
      content:
        application/json:
          schema:
            type: object
            required: [error, code, outcome]
            properties:
              error: { type: string }
              code: { enum: [not_an_integer, out_of_range, stamp_too_old, stamp_too_new, idempotency_key_reused, session_token_lost] }
              outcome: { const: not_applied }
    Unauthorized:
      description: The token is missing, unknown or expired; nothing was applied.
      headers:
        WWW-Authenticate: { schema: { type: string } }
      content:
        application/json:
          schema:
            type: object
            required: [error, code]
            properties: { error: { type: string }, code: { const: unauthorized }, outcome: { const: not_applied, description: On writes. } }
    OtherPage:
      description: The token lacks a role (`forbidden`), or the request comes from a web page whose origin may not make it; nothing was applied.
      content:
        application/json:
          schema:
            type: object
            required: [error, code]
            properties: { error: { type: string }, code: { enum: [forbidden, origin_not_allowed] }, outcome: { const: not_applied, description: On writes. } }
    NoMonitor:
      description: The monitor is turned off (`monitor_disabled`), or does not answer in time (`unavailable`).
      content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
    NoSuchName:
      description: Nothing has this name.
      content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
    NoLab:
      description: >-
        This node has no fault lab (`faults_disabled`), it takes faults only from its own machine (`faults_local_only`), the
        token lacks a role (`forbidden`), or the
        request comes from a web page whose origin may not make it.
      content:
        application/json:
          schema:
            type: object
            required: [error, code]
            properties: { error: { type: string }, code: { enum: [faults_disabled, faults_local_only, forbidden, origin_not_allowed] }, outcome: { const: not_applied } }
    Healed:
      description: >-
        They have ended on the nodes of `healedOn`; on the `missing` ones, which this node does not reach, they end at
        their time.
      content:
        application/json:
          schema:
            type: object
            required: [healed, healedOn, missing]
            properties:
              healed: { type: array, items: { type: string }, description: Those that were in force here. }
              healedOn: { type: array, items: { type: string } }
              missing: { type: array, items: { type: string } }
    NoFault:
      description: No such fault is in force at this node.
      content:
        application/json:
          schema:
            type: object
            required: [error, code, id]
            properties: { error: { const: Fault not found }, code: { const: fault_not_found }, id: { type: string } }
    SeenLost:
      description: >-
        What this session has seen was lost at a failover. The X-Session-Token of this answer is for who accepts that.
      headers:
        X-Session-Token: { $ref: "#/components/headers/X-Session-Token" }
      content:
        application/json:
          schema:
            type: object
            required: [error, code]
            properties: { error: { type: string }, code: { const: session_token_lost } }
    NotRun:
      description: As for other writes; or an increment is impossible. Nothing was applied.
      content:
        application/json:
          schema:
            type: object
            required: [error, code, outcome]
            properties:
              error: { type: string }
              code: { enum: [stamp_too_old, stamp_too_new, idempotency_key_reused, session_token_lost, not_an_integer, out_of_range] }
              outcome: { const: not_applied }
    Subscription:
      description: >-
        Server-Sent Events. `event` has a StreamEvent, and its number as id. `progress` comes first, after events of other types, and after
        2 s of silence; it has `caughtUp`, and `oldest` if it has passed over deleted numbers. `compacted` has `error`, `code` and `oldest`, and ends a subscription that has missed trimmed events. `end` has the reason `stopping`, `busy` or `unavailable`; connect again with the last id. In a keyspace it may also be `complete` or `dropped`. `refused` is as for a watch.
        If `from` is beyond the next event, the first `progress` has `ahead` and the `last` number. A Last-Event-ID or a consumer beyond
        the last event gets 409 ahead_of_stream, and so does a position that a restore or a recovery has skipped.
        A subscription that waits at such a position ends with `unavailable`.
      content: { text/event-stream: { schema: { type: string } } }
    ServiceFailure:
      description: >-
        400, 401, 403, 408, 409, 413, 415, 429, 503 or 504, as for keys and transactions. A read of events may get 410 compacted, with `oldest`. 429 may also be waiting_requests or subscriptions.
      content:
        application/json:
          schema:
            anyOf:
              - { $ref: "#/components/schemas/ServiceError" }
              - { $ref: "#/components/schemas/UnservedError" }
              - { $ref: "#/components/schemas/UnknownOutcome" }
    KeyReused:
      description: >-
        The Idempotency-Key stands for another request, what this session has seen was lost, or the key has siblings that must be read first; nothing was applied.
      content:
        application/json:
          schema:
            type: object
            required: [error, code, outcome]
            properties:
              error: { type: string }
              code: { enum: [stamp_too_old, stamp_too_new, idempotency_key_reused, session_token_lost, too_many_siblings, unread_siblings] }
              outcome: { const: not_applied }
    Refused:
      description: It cannot be met as asked, however often it is sent.
      content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
    TooSlow:
      description: The body did not arrive in time.
      content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
    TooLarge:
      description: The body is larger than allowed.
      content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
    OtherForm:
      description: >-
        The body is compressed (`unsupported_encoding`; Accept-Encoding says what is taken), or in a charset in which it may be
        misread (`unsupported_charset`); nothing was applied.
      content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
    Busy:
      description: >-
        Past a limit, whose name is the `code` (requests_in_flight, held_bytes, client_rate, uncommitted_bytes, apply_lag,
        waiting_reads, forwarded_operations, link_bytes, watches, too_many_idempotency_keys); nothing was applied; try again after Retry-After seconds.
      headers: { Retry-After: { schema: { type: integer, format: int32 } } }
      content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
    Unserved:
      description: No leader, not the leader, or not able to serve (or to read a session token yet). Nothing was applied.
      content: { application/json: { schema: { $ref: "#/components/schemas/UnservedError" } } }
    Silence:
      description: No answer before the deadline.
      content: { application/json: { schema: { $ref: "#/components/schemas/Error" } } }
    Unknown:
      description: The write may be applied, now or later.
      content: { application/json: { schema: { $ref: "#/components/schemas/UnknownOutcome" } } }
  schemas:
    UnknownOutcome:
      type: object
      required: [error, code, success, achievedQuorum, outcome, reason]
      properties:
        error: { type: string }
        code: { enum: [write_quorum_not_reached, idempotency_key_forgotten] }
        success: { const: false }
        achievedQuorum: { const: false }
        outcome: { const: unknown }
        reason: { type: string }
        copies:
          type: array
          items: { type: string }
          description: If fewer copies came in time than were awaited - the nodes that have it on their disks.
    UnservedError:
      type: object
      required: [error, code, outcome]
      properties:
        error: { type: string }
        code: { enum: [no_leader, not_leader, unavailable, disk_full, damaged, timeout, shutting_down, too_many_connections] }
        currentRole: { $ref: "#/components/schemas/Role" }
        leaderId: { type: [string, "null"] }
        outcome: { const: not_applied }
    Role:
      enum: [leader, follower, candidate, learner, recovering, peer]
      description: Peer - what merges needs no leader, and any node answers for a PBFT group.
    Found:
      type: object
      required: [key, value, nodeRole, consistency, version, servedBy]
      properties:
        key: { type: string }
        value: {}
        nodeRole: { $ref: "#/components/schemas/Role" }
        consistency: { type: string }
        version: { type: integer, format: int64 }
        servedBy: { type: string }
    MergingType: { enum: [bounded_counter, flag, g_counter, g_set, lww_register, mv_register, or_map, or_set, pn_counter, text] }
    Merged:
      type: object
      required: [key, type, durable, nodes]
      properties:
        key: { type: string }
        type: { $ref: "#/components/schemas/MergingType" }
        value:
          description: >-
            A number of any size (counters), a boolean (flag), a list (sets, mv_register), an object (or_map), a string (text), or any
            value, null if there is none (lww_register).
        durable: { type: boolean, description: "Whether it is on the disk of the node that served, all of it." }
        nodes: { type: integer, format: int32, description: "How many nodes have it for certain, or were asked; the one that served counted." }
        others:
          type: array
          description: >-
            What the key is besides, if it got two types on two sides of a partition; in the order of the names of the types, of which
            the first is shown unless an update named another.
          items:
            type: object
            required: [type, value]
            properties: { type: { $ref: "#/components/schemas/MergingType" }, value: {} }
    MergedKey:
      type: object
      required: [key, type]
      description: A value that merges, as in a read of the key. A scan with values=false leaves `value` out.
      properties:
        key: { type: string }
        type: { $ref: "#/components/schemas/MergingType" }
        value: {}
        others: { type: array, items: { type: object, required: [type, value], properties: { type: { $ref: "#/components/schemas/MergingType" }, value: {} } } }
    MergedReplica:
      type: object
      required: [node, reachable, found, type, value, hash]
      description: What one node has of a value that merges.
      properties:
        node: { type: string }
        reachable: { type: boolean, description: It has told in time. }
        found: { type: boolean, description: It has such a key. }
        type: { anyOf: [{ $ref: "#/components/schemas/MergingType" }, { type: "null" }] }
        value: { description: Null if there is none. }
        others: { type: array, items: { type: object, required: [type, value], properties: { type: { $ref: "#/components/schemas/MergingType" }, value: {} } } }
        hash: { type: [string, "null"], description: "Of all that the key is at that node, all types of it." }
    Keyspace:
      type: object
      required: [name, strategy, replicas, partitions, members, w, promises, canLoseNodes, writesSurviveNodes]
      properties:
        name: { type: string }
        strategy: { type: string, examples: [raft, primary_replica, single, crdt, pbft, quorum, multi_master] }
        replicas: { type: integer, format: int32, description: Copies of each partition. }
        partitions: { type: integer, format: int32 }
        members: { type: array, items: { type: string }, description: The nodes that may keep it; empty for all. }
        w: { type: string, description: "What a write awaits that does not say; of a keyspace that has none, what the node answering was told." }
        r: { type: string, description: "Only of a quorum keyspace: how many copies answer a read that does not say." }
        conflicts: { enum: [siblings, lww, merge], description: "Only of a quorum keyspace." }
        partitionBy: { enum: [key, tag], description: "Only of a strategy with partitions." }
        content: { enum: [keys, streams, entities], description: "Only of a Raft or PBFT keyspace." }
        next: { type: object, description: "After a change: the w and r that count when the moves have ended." }
        formerPartitions: { type: array, items: { type: integer, format: int32 }, description: "After a split: its earlier numbers of partitions, oldest first." }
        split: { $ref: "#/components/schemas/Split" }
        splitFailure: { type: string, description: "Why the last split was cancelled, until the next one begins." }
        promises: { type: string, description: "What it promises, and what it does not, in a sentence." }
        canLoseNodes: { type: integer, format: int32, description: How many of the nodes of a partition may be lost while it serves. }
        writesSurviveNodes:
          type: integer
          format: int32
          description: >-
            How many of the nodes of a partition may be lost for ever and every write that was answered (with this w) is still
            there; 0 also where a failover alone may lose one.
        maxFaultyNodes:
          type: integer
          format: int32
          description: How many members of a group may behave in any way while the keyspace stays correct; 0 if it trusts all nodes.
        features: { type: array, items: { type: string }, description: "The kinds of request that the strategy offers, such as read, put and scan." }
        readLevels:
          type: array
          items: { type: string }
          description: What `consistency` may be of a read; empty for crdt, whose reads name a number of nodes.
        groups:
          type: array
          description: >-
            The Raft group of each partition, or the one group of a pbft keyspace, or of a crdt keyspace, which has no leader; only
            where one keyspace is described.
          items:
            type: object
            required: [id, members, leader]
            properties:
              id: { type: string, description: "Never that of another group, also after drop and re-create." }
              members: { type: array, items: { type: string } }
              leader: { type: [string, "null"], description: Null if no member says so at once. }
              term: { type: integer, format: int64, description: Of a pbft group the view. }
              primary: { type: [string, "null"], description: "Only of a pbft group: the leader." }
              view: { type: integer, format: int64, description: "Only of a pbft group: the number of the view, which grows with each change of the primary." }
              commitIndex: { type: integer, format: int64 }
              totalKeys: { type: integer, format: int64, description: "It may be too low during thousands of puts a second, and is exact some seconds after them." }
              copies:
                type: object
                description: Only of a quorum keyspace.
                required: [behind, keys, deletedKeys, isComplete, reportedBy]
                properties:
                  behind:
                    type: object
                    additionalProperties: { type: [integer, "null"], format: int64 }
                    description: How many writes each copy lacks that another one has; null if it has not told.
                  keys: { type: integer, format: int64 }
                  deletedKeys: { type: integer, format: int64, description: Deletions that are kept because a copy may not know of them. }
                  isComplete: { type: boolean, description: False while the copy that reports is being filled after a lost disk. }
                  reportedBy: { type: string }
    Version:
      type: object
      required: [key, conflict, consistency, servedBy]
      description: What a quorum keyspace has of a key. With a conflict there are `siblings` instead of a `value`.
      properties:
        key: { type: string }
        value: {}
        version: { type: integer, format: int64, description: "Microseconds: later than everything that the write has replaced." }
        siblings: { type: array, minItems: 2 }
        versions:
          type: array
          description: Of the siblings, in the same order.
          items:
            type: object
            required: [node, time]
            properties: { node: { type: string }, time: { type: integer, format: int64 } }
        conflict: { type: boolean }
        consistency: { type: string }
        servedBy: { type: string }
    Copied:
      type: object
      required: [success, key, version, conflict, copies]
      description: A write to a quorum keyspace.
      properties:
        success: { const: true }
        key: { type: string }
        version: { type: integer, format: int64, description: Microseconds. }
        conflict: { type: boolean, description: True if other values are left beside this one. }
        copies: { type: array, items: { type: string }, description: The nodes that are known to have it. }
    FaultOrder:
      type: object
      required: [kind]
      additionalProperties: false
      properties:
        kind:
          enum: [partition, delay, loss, duplicate, byzantine, throttle]
          description: >-
            A partition stops everything between nodes. Delay, throttle, loss and duplicate concern what the links carry, which is all
            of consensus, forwarding and Hello. Byzantine nodes lie to the others in PBFT keyspaces.
        groups: { $ref: "#/components/schemas/FaultGroups" }
        oneWay:
          type: boolean
          default: false
          description: >-
            Only what an earlier group says to a later one, or one group alone to the others.
        durationSeconds: { type: number, minimum: 0.1, maximum: 600, default: 30 }
        probability: { type: number, exclusiveMinimum: 0, maximum: 1, description: Of loss and duplicate; needed there. }
        delayMs: { type: integer, minimum: 1, maximum: 10000, description: Of delay; needed there. }
        jitterMs:
          type: integer
          format: int32
          minimum: 0
          maximum: 10000
          default: 0
          description: Of delay - most that is added by chance; the order is kept.
        bitsPerSecond: { type: integer, format: int64, minimum: 100000, maximum: 10000000000, description: Of throttle; needed there. }
        mode: { $ref: "#/components/schemas/FaultMode" }
    Fault:
      type: object
      required: [id, kind, groups, oneWay, durationSeconds, remainingSeconds]
      properties:
        id: { type: string }
        kind: { enum: [partition, delay, loss, duplicate, byzantine, throttle] }
        groups: { $ref: "#/components/schemas/FaultGroups" }
        oneWay: { type: boolean }
        durationSeconds: { type: number }
        remainingSeconds: { type: number, description: After so long this node ends it by itself. }
        probability: { type: number }
        delayMs: { type: integer, format: int32 }
        jitterMs: { type: integer, format: int32 }
        bitsPerSecond: { type: integer, format: int64 }
        mode: { $ref: "#/components/schemas/FaultMode" }
    Name: { type: string, minLength: 1, maxLength: 200, description: "At most 200 bytes, without control characters." }
    StreamName: { type: string, minLength: 1, maxLength: 255, description: "At most 255 bytes, without control characters." }
    Success:
      type: object
      required: [success]
      properties:
        success: { const: true }
    EntityReply:
      type: object
      required: [reply]
      properties:
        reply: { description: "Any JSON value." }
        replyType: { type: string, description: "The simple name of the class of a sealed reply." }
        typeVersion: { type: integer, format: int32, description: "Of the code that has replied, if it is above 1." }
    EntityRejection:
      type: object
      required: [error, code, outcome]
      properties:
        error: { type: string }
        code: { type: string }
        reason: { type: string }
        outcome: { const: not_applied }
    EntityState:
      type: object
      required: [version]
      properties:
        state: { description: "Any JSON value. It and stateVersion are absent only in the details of an entity without a state." }
        stateVersion: { type: integer, format: int32, description: "Of the code that has written it." }
        compatibleWith: { type: integer, format: int32, description: "The oldest version that may run it, if that is below stateVersion." }
        migratedVersion: { type: integer, format: int32, description: "Code below this version would misread the state. It is absent for version 1, and while no node with such code answers, unless the state has compatibleWith." }
        migrations: { type: array, items: { type: integer, format: int32 }, description: "The later versions to which the hosts have had a migration. It is absent if there are none." }
        version: { type: integer, format: int64, description: "Of its last write; 0 if it has neither a state nor timers." }
        timers:
          type: array
          description: "This and the following fields come only with details."
          items: { $ref: "#/components/schemas/EntityTimer" }
        asks:
          type: array
          description: "The open asks that have a deadline."
          items: { type: object, required: [deadline], properties: { deadline: { type: integer, format: int64 } } }
        calls: { type: array, items: { $ref: "#/components/schemas/EntityCall" } }
        parked: { type: array, items: { $ref: "#/components/schemas/ParkedCommand" } }
        more: { type: boolean, description: "There may be more calls or parked commands than these." }
        erased: { type: boolean, description: "The entity is being erased, and takes no command." }
    EntityTimer:
      type: object
      required: [name, time, command, body]
      properties:
        name: { type: string }
        time: { type: integer, format: int64, description: "When it is due, in milliseconds since 1970." }
        command: { type: string }
        body: { description: "The fields of the command." }
    EntityCall:
      type: object
      required: [id, type, entity, since, attempts, waitsFor]
      properties:
        id: { type: string, description: "It ends in the idempotency key of the attempts." }
        type: { type: string }
        entity: { type: string }
        participant: { type: string, description: "A call has this and path." }
        path: { type: string }
        activity: { type: string, description: "An activity has this instead." }
        name: { type: string, description: "Under which its entity can cancel the activity." }
        since: { type: integer, format: int64, description: "Milliseconds since 1970." }
        deadline: { type: integer, format: int64, description: "Milliseconds since 1970." }
        attempts: { type: integer, format: int32, description: "Those that the present host has begun, or that were stored with a pause of a minute or more." }
        nextAttempt: { type: integer, format: int64, description: "Only after such a pause. Milliseconds since 1970." }
        input: { description: "Of an activity, in a list for one entity." }
        lastError: { type: string }
        waitsFor: { type: string, description: "A phrase for people." }
    EntityCallPage:
      type: object
      required: [calls, cursor]
      properties:
        calls: { type: array, items: { $ref: "#/components/schemas/EntityCall" } }
        cursor: { type: [string, "null"] }
    EntityCallRetried:
      type: object
      required: [success]
      properties:
        success: { const: true }
        waitsFor: { type: string, description: "Is present if no attempt could begin, as while one is under way." }
    EntityPage:
      type: object
      required: [entities, cursor]
      properties:
        entities:
          type: array
          items:
            type: object
            required: [id, state, stateVersion, version]
            properties:
              id: { type: string }
              state: { description: "Any JSON value." }
              stateVersion: { type: integer, format: int32 }
              compatibleWith: { type: integer, format: int32 }
              migratedVersion: { type: integer, format: int32 }
              migrations: { type: array, items: { type: integer, format: int32 } }
              version: { type: integer, format: int64 }
        typeVersion: { type: integer, format: int32, description: "Of the code that has computed the values of the index. It is absent without an index, and while no node with the type answers." }
        migratedVersion: { type: integer, format: int32, description: "Code below this version would compute other values." }
        cursor: { type: [string, "null"] }
    EntityTypes:
      type: object
      required: [types]
      properties:
        types:
          type: array
          items:
            type: object
            required: [name, nodes, stuck]
            properties:
              name: { type: string }
              nodes:
                type: array
                items: { type: object, required: [id, version], properties: { id: { type: string }, version: { type: integer, format: int64 }, compatibleWith: { type: integer, format: int32 } } }
              stuck: { type: array, items: { type: string }, description: "The nodes that no longer offer it." }
              pin: { $ref: "#/components/schemas/VersionPin" }
    VersionPin:
      type: object
      required: [version]
      properties:
        version: { type: integer, format: int64, minimum: 1, maximum: 2147483647 }
        except: { type: array, items: { type: integer, format: int32, minimum: 0 }, description: "The partitions that run compatible newer code." }
    EntityPause:
      type: object
      required: [paused, partitions]
      properties:
        paused: { type: boolean, description: "At least one partition is paused." }
        partitions: { type: array, items: { type: integer, format: int32 }, description: "Those that are paused." }
    EntityEvent:
      type: object
      required: [entityId, number, id, at, name, typeVersion, kind]
      properties:
        entityId: { type: string }
        number: { type: integer, format: int64, description: "Counts the events of its entity. A restore may give it again." }
        id: { type: string, description: "A consumer detects a repeated event by it." }
        at: { type: integer, format: int64, description: "Milliseconds since 1970." }
        name: { type: string }
        class: { type: string, description: "The full name of its class, which tells two events of one name apart. Events from before format 21 lack it." }
        typeVersion: { type: integer, format: int32 }
        compatibleWith: { type: integer, format: int32, description: "The lowest version of the type that can read this event, if it is below `typeVersion`." }
        migratedVersion: { type: integer, format: int32, description: "The highest version up to `typeVersion` to which the type has a migration, if the nodes know of one." }
        kind: { enum: [emitted, repaired, erased] }
        body: { description: "The fields of an emitted event." }
    EntityEventPage:
      type: object
      required: [events, more]
      properties:
        events: { type: array, items: { $ref: "#/components/schemas/EntityEvent" } }
        more: { type: boolean }
    FeedPage:
      type: object
      required: [events, more, token, advances, partitions]
      properties:
        events: { type: array, items: { $ref: "#/components/schemas/EntityEvent" } }
        more: { type: boolean }
        token: { type: string, description: "Store it when the events are processed." }
        advances: { type: boolean, description: "It is false if storing the token would change nothing." }
        partitions: { type: integer, format: int32, description: "Of the keyspace." }
    FeedPosition:
      type: object
      properties:
        token: { type: string, description: "From a read of this consumer." }
    FeedConsumers:
      type: object
      required: [consumers]
      properties:
        consumers:
          type: array
          items:
            type: object
            required: [name, lagMillis]
            properties:
              name: { type: string }
              lagMillis: { type: integer, format: int64, description: "The age of its oldest unread event, or 0. If its next 256 positions or 64 KiB have none, it is the age of the last of these." }
    ParkedPage:
      type: object
      required: [parked, cursor]
      properties:
        parked: { type: array, items: { $ref: "#/components/schemas/ParkedCommand" } }
        cursor: { type: [string, "null"] }
    ParkedCommand:
      type: object
      required: [id, type, entity, command, body, error, at]
      properties:
        id: { type: string }
        type: { type: string }
        entity: { type: string }
        command: { type: string, description: "Of an activity, its name after an @." }
        activity: { type: string }
        body: { description: "The fields of the command, or the input of the activity." }
        error: { type: string }
        at: { type: integer, format: int64 }
        nonce: { type: string, description: "Unlike the id, it stays when the command is retried and parked again." }
    MessagePlace:
      type: object
      required: [place]
      properties:
        place:
          enum: [calls, inbox, parked, gone, unknown]
          description: "It is `gone` if it was handled, rejected, dropped or deleted, and `unknown` if 16 MiB of a queue lie before it."
        id: { type: string, description: "Only if it is parked." }
        error: { type: string, description: "Only if it is parked." }
    ParkedRemoved:
      type: object
      required: [success]
      properties:
        success: { const: true }
        dropped: { const: true, description: "It was a timer that its entity has cancelled or replaced, so it does not run." }
    WorkflowTypes:
      type: object
      required: [types]
      properties:
        types: { type: array, items: { $ref: "#/components/schemas/DeployedWorkflow" } }
    DeployedWorkflow:
      type: object
      required: [name, versions]
      properties:
        name: { type: string }
        versions: { type: array, items: { type: integer, format: int32 } }
    RunPhase: { enum: [running, stuck, completed, failed, cancelled] }
    WorkflowRun:
      type: object
      required: [id, phase, startedAt, waits]
      properties:
        id: { type: string }
        phase: { $ref: "#/components/schemas/RunPhase" }
        startedAt: { type: integer, format: int64, description: "Milliseconds since 1970." }
        endedAt: { type: integer, format: int64, description: "Milliseconds since 1970." }
        cancelRequested: { type: boolean }
        status: { description: "Any JSON value." }
        problem: { $ref: "#/components/schemas/RunProblem" }
        oldestVersion: { type: integer, format: int32, description: "Of the code that has written an entry of the journal." }
        waits: { type: array, items: { $ref: "#/components/schemas/RunWait" } }
        input: { description: "Any JSON value. A list lacks it, and the fields that follow." }
        result: { description: "Any JSON value." }
        signals: { type: array, items: { type: string }, description: "The names of those that the code has not received." }
        journal: { type: array, items: { $ref: "#/components/schemas/JournalEntry" } }
    RunProblem:
      type: object
      required: [reason, path, text]
      properties:
        reason: { type: string }
        path: { type: string }
        text: { type: string }
    RunWait:
      type: object
      required: [path, call]
      properties:
        path: { type: string }
        call: { type: string, description: "Its kind and its name, such as run charge." }
        until: { type: integer, format: int64, description: "Milliseconds since 1970." }
        attempts: { type: integer, format: int32 }
        lastError: { type: string }
        nextAttempt: { type: integer, format: int64, description: "Milliseconds since 1970." }
        waitsFor: { type: string }
        input: { description: "Any JSON value." }
    JournalEntry:
      type: object
      required: [path, call, version, hasEffect]
      properties:
        path: { type: string }
        call: { type: string }
        until: { type: integer, format: int64, description: "Milliseconds since 1970." }
        version: { type: integer, format: int64, description: "Of the code that has written it." }
        hasEffect: { type: boolean }
        end: { enum: [succeeded, rejected, unknown, abandoned, timed_out, cancelled] }
        round: { type: integer, format: int64 }
        value: { description: "The result, the text of a failure, or the state of a loop." }
    RunPage:
      type: object
      required: [runs, cursor]
      properties:
        runs: { type: array, items: { $ref: "#/components/schemas/WorkflowRun" } }
        cursor: { type: [string, "null"] }
    RunHistory:
      type: object
      required: [history, more]
      properties:
        history: { type: array, items: { $ref: "#/components/schemas/RunHistoryEntry" } }
        more: { type: boolean }
    RunHistoryEntry:
      type: object
      required: [number, at, kind, path, name, text]
      properties:
        number: { type: integer, format: int64 }
        at: { type: integer, format: int64, description: "Milliseconds since 1970." }
        kind: { enum: [started, signalled, cancel_requested, call_began, call_succeeded, call_rejected, call_unknown, call_timed_out, call_cancelled, stuck, resumed, repaired, completed, failed, cancelled] }
        path: { type: string }
        name: { type: string }
        value: { description: "The input, the signal or the result." }
        text: { type: string }
    RunRewind:
      type: object
      required: [to]
      properties:
        to: { type: string, description: "The path of the first entry to drop." }
        dryRun: { type: boolean }
    RunRewound:
      type: object
      required: [dropped]
      properties:
        dropped: { type: array, items: { $ref: "#/components/schemas/JournalEntry" } }
    StepResolution:
      type: object
      required: [path]
      properties:
        path: { type: string }
        result: { description: "Any JSON value. Either this or rejected is needed." }
        rejected: { type: boolean }
    ScheduleDefinition:
      type: object
      required: [cron, zone, type]
      properties:
        cron: { type: string, description: "Minute, hour, day, month and weekday." }
        zone: { type: string, description: "Such as Europe/Oslo." }
        type: { type: string, description: "Of workflows whose input is an instant." }
    Schedule:
      type: object
      required: [name, cron, zone, type, next]
      properties:
        name: { type: string }
        cron: { type: string }
        zone: { type: string }
        type: { type: string }
        next: { type: integer, format: int64, description: "Milliseconds since 1970." }
        running: { type: string, description: "The id of the run for whose end it waits." }
    SchedulePage:
      type: object
      required: [schedules, cursor]
      properties:
        schedules: { type: array, items: { $ref: "#/components/schemas/Schedule" } }
        cursor: { type: [string, "null"] }
    ServiceError:
      type: object
      required: [error, code]
      properties:
        index: { type: integer, format: int64, description: "With entity_not_found: the entity had no state at this version." }
        version: { type: integer, format: int64, description: "With precondition_failed: the present version of the entity." }
        error: { type: string }
        code: { type: string }
        detail: { type: string }
        offered: { type: array, items: { type: string } }
        header: { type: string, description: "Idempotency-Key, if the request must be sent without it." }
        outcome: { const: not_applied }
        nodes: { type: array, items: { type: string } }
        owner: { $ref: "#/components/schemas/Name" }
        data: {}
        expectedVersion: { type: integer, format: int64 }
        currentVersion: { type: integer, format: int64 }
        state: { $ref: "#/components/schemas/SagaState" }
    LockRequest:
      type: object
      required: [owner, ttlMs]
      additionalProperties: false
      properties:
        owner: { $ref: "#/components/schemas/Name" }
        data: { description: Any JSON of at most 2 KiB. }
        ttlMs: { type: integer, minimum: 1, maximum: 86400000 }
        graceMs: { type: integer, minimum: 0, maximum: 86400000, default: 0, description: "Nobody else gets the lock for so much longer." }
        waitMs: { type: integer, minimum: 0, maximum: 30000, default: 0 }
    LockRenewal:
      type: object
      required: [fencingToken, ttlMs]
      additionalProperties: false
      properties:
        fencingToken: { type: integer, format: int64 }
        ttlMs: { type: integer, minimum: 1, maximum: 86400000 }
        graceMs: { type: integer, minimum: 0, maximum: 86400000, default: 0, description: "Nobody else gets the lock for so much longer." }
    LockGrant:
      type: object
      required: [fencingToken, ttlMs]
      properties:
        fencingToken: { type: integer, format: int64 }
        ttlMs: { type: integer, format: int64 }
    Lock:
      type: object
      required: [name, owner, data, remainingMs, waiters]
      properties:
        remainingMs: { type: [integer, "null"], format: int64, description: "With the grace." }
        waiters: { type: integer, format: int64 }
        name: { $ref: "#/components/schemas/Name" }
        owner: { $ref: "#/components/schemas/Name" }
        data: {}
    NewEvents:
      type: object
      required: [events]
      additionalProperties: false
      properties:
        expectedVersion: { anyOf: [{ type: integer, format: int64, minimum: 0 }, { enum: [any, no_stream] }], description: "Absent means any." }
        firstVersion: { type: integer, format: int64, minimum: 1, maximum: 9007199254740992, description: "The version of the first event, in a stream that has never had one." }
        events: { type: array, minItems: 1, maxItems: 1000, items: { $ref: "#/components/schemas/NewEvent" } }
    NewEvent:
      type: object
      required: [type]
      additionalProperties: false
      properties:
        type: { $ref: "#/components/schemas/Name", description: "It has no comma." }
        id: { $ref: "#/components/schemas/Name" }
        metadata: {}
        data: {}
    Appended:
      type: object
      required: [version, first, position]
      properties:
        version: { type: integer, format: int64, description: "Of the last event." }
        first: { type: integer, format: int64, description: "The version of the first event." }
        position: { type: integer, format: int64, description: "Of the last event." }
    StreamEvent:
      type: object
      required: [stream, version, position, type, data, at]
      properties:
        stream: { $ref: "#/components/schemas/StreamName" }
        version: { type: integer, format: int64, description: "Its number in its stream, from 1." }
        position: { type: integer, format: int64, description: "Its number among all events, from 1." }
        type: { $ref: "#/components/schemas/Name" }
        data: {}
        id: { $ref: "#/components/schemas/Name" }
        metadata: {}
        at: { type: integer, format: int64, description: "Milliseconds since 1970." }
    EventPage:
      type: object
      required: [version, events, next]
      properties:
        version: { type: integer, format: int64, description: "Of the stream." }
        events: { type: array, items: { $ref: "#/components/schemas/StreamEvent" } }
        next: { type: [integer, "null"], format: int64, description: "The from of the next page." }
        erased: { const: true, description: "The stream takes no write, because of its erasure." }
    Trimmed:
      type: object
      required: [deleted, more]
      properties:
        deleted: { type: integer, format: int32 }
        more: { type: boolean }
    ConsumerPosition:
      type: object
      required: [position]
      additionalProperties: false
      properties:
        position: { type: integer, format: int64, minimum: 0 }
        reset: { type: boolean, default: false, description: "Lets the position go back." }
    StreamConsumer:
      type: object
      required: [name, position]
      properties:
        name: { $ref: "#/components/schemas/Name" }
        position: { type: integer, format: int64 }
    SagaDefinition:
      type: object
      required: [name, steps]
      additionalProperties: false
      properties:
        name: { $ref: "#/components/schemas/Name" }
        deadlineMs: { type: integer, minimum: 1, maximum: 86400000, default: 60000 }
        steps: { type: array, minItems: 1, maxItems: 32, items: { $ref: "#/components/schemas/SagaStep" } }
    SagaStep:
      type: object
      description: Action and compensation are both calls, or both transactions on one keyspace.
      required: [name, action]
      additionalProperties: false
      properties:
        name: { $ref: "#/components/schemas/Name" }
        action: { $ref: "#/components/schemas/SagaTask" }
        compensation: { $ref: "#/components/schemas/SagaTask" }
        timeoutMs: { type: integer, minimum: 1, maximum: 86400000, default: 5000 }
        retries: { type: integer, minimum: 0, maximum: 100, default: 3 }
        keepResult: { type: boolean, default: false, description: "Of a call: stores its JSON answer of at most 32 KiB." }
    Comparisons:
      type: array
      items:
        type: object
        required: [key]
        additionalProperties: false
        description: With `version` or `value`; with `exists` and `absent` neither.
        properties:
          key: { type: string }
          op: { enum: [eq, ne, lt, le, gt, ge, exists, absent], default: eq }
          version: { type: integer, format: int64, minimum: 0 }
          value: { description: "With lt, le, gt and ge a number or a string." }
    Steps:
      type: array
      items:
        type: object
        minProperties: 1
        maxProperties: 1
        additionalProperties: false
        properties:
          put:
            type: object
            required: [key, value]
            properties: { key: { type: string }, value: {}, ttl: { type: integer, format: int64, minimum: 1, maximum: 315360000000 } }
          extend:
            type: object
            description: The key lives for ttl milliseconds from now. Its value and version stay, and watchers see nothing.
            required: [key, ttl]
            properties: { key: { type: string }, ttl: { type: integer, format: int64, minimum: 1, maximum: 315360000000 } }
          increment:
            type: object
            required: [key]
            properties: { key: { type: string }, by: { type: integer, format: int64, default: 1 } }
          delete: { type: object, required: [key], properties: { key: { type: string } } }
          get: { type: object, required: [key], properties: { key: { type: string } } }
    WriteResult:
      type: object
      required: [success, key, leaderId, achievedQuorum, writeQuorum, version]
      properties:
        success: { const: true }
        key: { type: string }
        value: {}
        leaderId: { type: [string, "null"] }
        achievedQuorum: { const: true }
        writeQuorum: { type: integer, format: int32 }
        version: { type: integer, format: int64 }
    DeleteResult:
      type: object
      required: [success, key, leaderId, version]
      properties:
        success: { const: true }
        key: { type: string }
        leaderId: { type: [string, "null"] }
        version: { type: integer, format: int64, description: Index of the entry that removed it. }
    FaultGroups:
      type: array
      maxItems: 64
      items: { type: array, minItems: 1, items: { type: string } }
      description: >-
        Nodes by name, `n1` short for `node-1`. What goes from group to group is concerned. A node that no group names
        speaks with all; but one group alone stands against all others, and without groups every two nodes are concerned
        (a partition needs groups). Of byzantine - exactly one group, the nodes that lie. At most f of 3f + 1 nodes may
        lie at a time.
    FaultMode:
      enum: [silent, equivocate, lie, delay]
      description: >-
        Of byzantine; needed there. The nodes send nothing, tell half of the members something else than the others, send
        wrong results and digests, or send everything 500 ms late.
    SagaTask:
      type: object
      minProperties: 1
      maxProperties: 1
      additionalProperties: false
      properties:
        txn: { $ref: "#/components/schemas/SagaTransaction" }
        call: { $ref: "#/components/schemas/SagaCall" }
    SagaTransaction:
      type: object
      description: It has no get.
      required: [keyspace, then]
      additionalProperties: false
      properties:
        keyspace: { type: string }
        compare: { $ref: "#/components/schemas/Comparisons" }
        then: { $ref: "#/components/schemas/Steps" }
    SagaCall:
      type: object
      required: [participant, path]
      additionalProperties: false
      properties:
        participant: { type: string, description: "A name in the setting folkmoot.participants." }
        method: { enum: [POST, PUT, PATCH, DELETE], default: POST }
        path: { type: string, maxLength: 1024 }
        inputs:
          type: object
          maxProperties: 32
          additionalProperties: { type: string }
          description: "JSON Pointers into the results. Each value replaces {name} in the path, and becomes a field of the body."
        body: {}
    SagaResolution:
      type: object
      required: [as, note]
      additionalProperties: false
      properties:
        as: { enum: [retry, done, completed] }
        note: { type: string, minLength: 1, maxLength: 500 }
        step: { type: string, minLength: 1, maxLength: 500, description: "The name of the step at which the saga must be stuck; `done` needs it. If several steps have that name, its number follows, as in `pay#2`." }
    SagaId:
      type: object
      required: [id]
      properties:
        id: { type: string }
    SagaState: { enum: [running, compensating, stuck, completed, compensated] }
    Saga:
      type: object
      required: [id, name, state, step, failures, waitsFor, lastError, cause, createdAt, deadlineAt, notes]
      properties:
        id: { type: string }
        name: { $ref: "#/components/schemas/Name" }
        state: { $ref: "#/components/schemas/SagaState" }
        step: { type: integer, format: int32, description: "The index of the present step, from 0." }
        stepName: { type: string, description: "Not in lists." }
        results: { type: object, description: "The kept answers, by the names of their steps. Not in lists." }
        steps: { type: array, items: { type: string }, description: "Not in lists." }
        failures: { type: integer, format: int32, description: "Of the attempts at this step." }
        waitsFor: { type: [string, "null"], description: "The participant or keyspace that cannot be asked now." }
        lastError: { type: [string, "null"] }
        cause: { type: [string, "null"], description: "Why it is compensated." }
        createdAt: { type: integer, format: int64, description: "Milliseconds since 1970." }
        deadlineAt: { type: integer, format: int64, description: "Milliseconds since 1970." }
        warnings: { type: array, items: { type: string }, description: "Name what its compensation has left undone." }
        notes: { type: array, items: { $ref: "#/components/schemas/SagaNote" } }
    SagaNote:
      type: object
      required: [step, as, note, at]
      properties:
        step: { type: integer, format: int32 }
        as: { enum: [retry, done, completed] }
        note: { type: string }
        at: { type: integer, format: int64, description: "Milliseconds since 1970." }
    SagaPage:
      type: object
      required: [sagas, cursor]
      properties:
        sagas: { type: array, items: { $ref: "#/components/schemas/Saga" } }
        cursor: { type: [string, "null"] }
    Health:
      type: object
      required: [status]
      properties: { status: { enum: [live, ready] } }
    Error:
      type: object
      required: [error, code]
      properties:
        error: { type: string, description: A short sentence. }
        code: { type: string, description: In snake_case. }
        detail: { type: string }
        offered: { type: array, items: { type: string } }
        header: { type: string, description: "Idempotency-Key, if the request must be sent without it." }
        outcome: { enum: [not_applied, unknown], description: On failed writes. }
        share: { type: string, description: "With held_bytes: the share of the heap that is full." }
    Status:
      type: object
      required:
        - nodeId
        - role
        - term
        - leaderId
        - totalKeys
        - keys
        - config
        - region
        - datacenter
        - commitIndex
        - appliedIndex
        - logLength
        - disk
        - security
        - release
        - level
        - format
        - metrics
        - canLoseMoreNodes
      properties:
        keepsDefault: { type: boolean, description: "Only there, and false, if the node has no copy of the keyspace default; term and indices are then those of the catalog." }
        nodeId: { type: string }
        role: { $ref: "#/components/schemas/Role" }
        term: { type: integer, format: int64 }
        leaderId: { type: [string, "null"] }
        totalKeys: { type: integer, format: int64, description: "It may be too low during thousands of puts a second, and is exact some seconds after them." }
        keys: { type: array, maxItems: 100, items: { type: string } }
        config:
          type: object
          required: [writeQuorum, readQuorum, totalNodes]
          properties:
            writeQuorum: { type: integer, format: int32 }
            readQuorum: { type: integer, format: int32 }
            totalNodes: { type: integer, format: int32 }
        region: { type: string }
        datacenter: { type: string }
        commitIndex: { type: integer, format: int64 }
        appliedIndex: { type: integer, format: int64 }
        logLength: { type: integer, format: int64 }
        disk:
          type: [string, "null"]
          enum: [ample, low, none, null]
          description: Room on the disk; with less than ample the node refuses writes. null while it starts.
        security:
          enum: [loopback, tls_and_tokens, none]
          description: >-
            What protects the node: only programs on its machine reach it, TLS and tokens together, or neither of these.
            With none, anybody who reaches it over the
            network can read and change all data.
        release: { type: string, description: The release that the node runs. }
        commit: { type: string, description: "The commit of its build, or `unknown`." }
        level:
          type: integer
          format: int32
          description: >-
            The highest level of messages and formats that this release understands. A feature of a later level can be used once all
            nodes have reached it.
        format:
          type: object
          description: The format of the cluster, as far as this node knows.
          required: [inUse, heldAt, heldBy, wayBackOpen]
          properties:
            inUse: { type: [integer, "null"], format: int32, description: "The highest format that the cluster has used. Null until the node knows the catalog." }
            heldAt: { type: [integer, "null"], format: int32, description: "The lowest MAX_FORMAT of all members. Null if the format is not held." }
            heldBy: { type: array, items: { type: string }, description: The members with that setting. }
            wayBackOpen: { type: [boolean, "null"], description: "Whether a release of the format heldAt can read the data. Null if inUse or heldAt is null." }
        metrics:
          type: object
          required: [operationsCommitted, leadershipChanges, networkErrors, consensusTimeMs, replicationLagMs]
          properties:
            operationsCommitted: { type: integer, format: int64 }
            leadershipChanges: { type: integer, format: int64 }
            networkErrors: { type: integer, format: int64 }
            consensusTimeMs:
              type: object
              required: [p50, p95, p99]
              properties: { p50: { type: number }, p95: { type: number }, p99: { type: number } }
            replicationLagMs:
              type: object
              required: [p50, p99]
              properties: { p50: { type: number }, p99: { type: number } }
        canLoseMoreNodes: { type: integer, format: int32 }
    Split:
      type: object
      required: [partitions, phase]
      properties:
        keyspace: { type: string, description: "Only in the view of the cluster." }
        partitions: { type: integer, format: int32, description: "How many the keyspace will have." }
        phase: { enum: [filling, switching] }
        percent: { type: integer, format: int32, description: "Only in GET of one keyspace: how much its slowest replica has copied." }
        waitsFor: { type: array, items: { type: string }, description: "Only in GET of one keyspace: the nodes for which the next step waits." }
    ClusterView:
      type: object
      required: [clusterId, revision, observer, timeMs, faultsEnabled, summary, nodes, moves, keyspaces, conflicts, alerts]
      properties:
        clusterId: { type: string, description: "Empty while the node belongs to no cluster." }
        revision: { type: integer, format: int64, description: "Rises with each change of the members." }
        observer: { type: string, description: "The node whose view this is." }
        timeMs: { type: integer, format: int64, description: "By its wall clock." }
        faultsEnabled: { type: boolean }
        summary: { $ref: "#/components/schemas/Headline" }
        nodes: { type: array, items: { $ref: "#/components/schemas/NodeView" } }
        moves: { type: array, items: { $ref: "#/components/schemas/MoveView" }, description: "The lost ones first, the waiting ones last." }
        splits: { type: array, items: { $ref: "#/components/schemas/Split" } }
        repairs: { type: array, items: { $ref: "#/components/schemas/Repair" } }
        keyspaces: { type: array, items: { $ref: "#/components/schemas/Availability" }, description: "As the observer serves them." }
        conflicts: { type: array, items: { $ref: "#/components/schemas/ConflictReport" } }
        alerts: { type: array, items: { $ref: "#/components/schemas/Alert" } }
        grants:
          type: array
          description: "The roles of the token of this request. A node without an access file grants admin in `*`."
          items:
            type: object
            required: [role, keyspaces]
            properties:
              role: { enum: [read, write, admin] }
              keyspaces: { type: array, items: { type: string }, description: "Names, or beginnings of names followed by `*`." }
    Repair:
      type: object
      required: [node, volunteer, phase, text]
      properties:
        node: { type: string, description: "The member whose disk is silent." }
        volunteer: { type: string, description: "A spare, or the same node on a new disk." }
        phase: { type: string, description: "`waiting`, `checking`, `blocked` or `moving`." }
        text: { type: string, description: "What happens, or why nothing does." }
    MoveView:
      type: object
      required: [group, add, remove, phase, lag]
      properties:
        group: { type: string }
        add: { type: array, items: { type: string } }
        remove: { type: array, items: { type: string } }
        phase: { type: string, description: "`waiting`, `waiting_for_disk_space`, `lost`, the word of the engine, or `moving` if no copy has reported one." }
        lag: { type: [integer, "null"], format: int64, description: "The entries or writes that the new copy lacks." }
    MoveReport:
      type: object
      required: [group, phase, lag]
      properties:
        group: { type: string }
        phase: { type: string }
        lag: { type: integer, format: int64 }
    Headline:
      type: object
      required: [state, text]
      properties:
        state: { enum: [ok, unknown, warning, critical] }
        text: { type: string }
    NodeView:
      type: object
      required: [id, url, disk, region, datacenter, state, copies, leads, reachable, silentMs, reportAgeMs, report]
      properties:
        id: { type: string, description: "The address of a node that was never heard." }
        url: { type: string }
        disk: { type: string }
        region: { type: string }
        datacenter: { type: string }
        state: { enum: [joining, member, leaving, lost, spare], description: "A joining node waits to be added." }
        copies: { type: integer, format: int32, description: "The groups that it keeps; `system` counts if it votes there." }
        leads: { type: integer, format: int32, description: "The groups that it leads; 0 if it cannot be reached." }
        reachable: { type: boolean, description: "Heartbeats go both ways." }
        silentMs: { type: [integer, "null"], format: int64, description: "The age of its last heartbeat." }
        reportAgeMs: { type: [integer, "null"], format: int64 }
        report: { anyOf: [{ $ref: "#/components/schemas/NodeReport" }, { type: "null" }] }
    NodeReport:
      type: object
      required: [sequence, nextInMs, watched, host, links, groups, traffic, conflicts, checks, acknowledged]
      properties:
        sequence: { type: integer, format: int64, description: "Grows with each report on one disk." }
        nextInMs: { type: integer, format: int64 }
        watched: { type: boolean }
        host: { $ref: "#/components/schemas/HostReport" }
        links: { $ref: "#/components/schemas/LinksReport" }
        groups: { $ref: "#/components/schemas/GroupsReport" }
        traffic: { $ref: "#/components/schemas/Traffic" }
        conflicts: { type: array, items: { $ref: "#/components/schemas/ConflictReport" } }
        checks: { $ref: "#/components/schemas/Checks" }
        acknowledged: { type: object, additionalProperties: { type: integer, format: int64 }, description: "By group, the highest index that a client was told." }
    Archive:
      type: object
      required: [enabled, archiver, latest, problem, leftOut]
      properties:
        enabled: { type: boolean, description: "Whether this node has a target. If not, the other fields are empty." }
        archiver: { type: [string, "null"], description: "The node that writes the archive." }
        latest: { type: [string, "null"], description: "The time of the last point of all Raft keyspaces, in ISO 8601. A keyspace that is not archived yet does not count." }
        problem: { type: [string, "null"], description: "Its text is hidden unless the token reads all keyspaces." }
        leftOut: { type: array, items: { type: string }, description: "The keyspaces of other strategies." }
    HostReport:
      type: object
      required: [uptimeMs, disk, fsync, consensus]
      properties:
        uptimeMs: { type: integer, format: int64 }
        disk: { anyOf: [{ enum: [ample, low, none] }, { type: "null" }] }
        fsync: { $ref: "#/components/schemas/Latencies" }
        consensus: { $ref: "#/components/schemas/Latencies", description: "From proposal to commit." }
        stuckSagas: { type: [integer, "null"], format: int32, description: "0 unless this node coordinates the sagas." }
        crdtPercent: { type: [integer, "null"], format: int32, description: "How much of their memory budget the CRDT values take." }
        repairs: { type: [array, "null"], items: { $ref: "#/components/schemas/Repair" }, description: "Those that this node leads." }
        waitingForRoom: { type: [array, "null"], items: { type: string }, description: "The groups whose copies wait for room on its disk." }
        receivedBytes: { type: [object, "null"], additionalProperties: { type: integer, format: int64 }, description: "By moving group, how much its copy here has received." }
        health:
          anyOf:
            - type: "null"
            - type: object
              required: [slowBecause, hangingCall, stalledGroups]
              properties:
                slowBecause: { type: [string, "null"], description: "Says why the node is slow." }
                hangingCall: { type: [string, "null"], description: "Names the call to its disk that does not return." }
                stalledGroups: { type: array, items: { type: string }, description: "Some of the groups whose states apply nothing." }
                clockSkew: { type: [string, "null"], description: "Says how its clock differs from those of other nodes." }
        incidents:
          type: [array, "null"]
          description: What has happened in the last ten minutes, and what no caller has seen as an error.
          items:
            type: object
            required: [alert, keyspace, text]
            properties:
              alert: { type: string, description: "The alert that it raises." }
              keyspace: { type: string }
              text: { type: string }
        archive:
          anyOf:
            - type: "null"
            - type: object
              required: [latestMs, problem, late]
              properties:
                latestMs: { type: [integer, "null"], format: int64, description: "The time of the latest point." }
                problem: { type: [string, "null"] }
                late: { type: boolean, description: "It raises `archive_lag`." }
        protection:
          anyOf:
            - type: "null"
            - type: object
              required: [tokens, insecure]
              properties:
                tokens: { type: boolean, description: "It asks its clients for tokens." }
                insecure: { type: boolean, description: "It listens on a network without tokens or without TLS." }
        entities:
          anyOf:
            - type: "null"
            - type: object
              required: [parked, stuckTypes]
              properties:
                parked: { type: integer, format: int32, description: "In the partitions that this node leads, up to 100 in each." }
                stuckTypes: { type: array, items: { type: string } }
                waitingTypes: { type: [array, "null"], items: { type: string }, description: "Some whose messages, timers or unsent calls have waited for more than 15 s." }
                stuckActivities: { type: [array, "null"], items: { type: string }, description: "Some with a thread that was interrupted, and does not end." }
                unindexed: { type: [array, "null"], items: { type: string }, description: "Some entities for which the function of an index has failed." }
                paused: { type: [array, "null"], items: { type: object, required: [keyspace, text], properties: { keyspace: { type: string }, text: { type: string } } }, description: "Some keyspaces whose entities are paused." }
                laggingConsumers: { type: [array, "null"], items: { type: object, required: [keyspace, text], properties: { keyspace: { type: string }, text: { type: string } } }, description: "Some that keep old events from being deleted." }
                findings:
                  description: "The keyspaces to which the texts of `waitingTypes` and `unindexed` belong."
                  type: [array, "null"]
                  items:
                    type: object
                    required: [keyspace, text]
                    properties:
                      keyspace: { type: string }
                      text: { type: string }
    LinksReport:
      type: object
      required: [hears, reaches, faults]
      properties:
        hears: { type: array, items: { type: string } }
        reaches: { type: array, items: { type: string }, description: "Those that also hear this node." }
        faults: { type: array, items: { $ref: "#/components/schemas/InjectedFault" } }
        slow: { type: [array, "null"], items: { type: string }, description: "Those for which messages wait, because the link is full." }
    InjectedFault:
      type: object
      required: [id, text, remainingMs]
      properties:
        id: { type: string }
        text: { type: string }
        remainingMs: { type: integer, format: int64 }
    GroupsReport:
      type: object
      required: [replicas, omitted, omittedServe]
      properties:
        replicas: { type: object, additionalProperties: { $ref: "#/components/schemas/ReplicaReport" }, description: "At most 64, those in trouble first." }
        omitted: { type: integer, format: int32 }
        omittedServe: { type: boolean }
        leads: { type: [integer, "null"], format: int32 }
        moving: { anyOf: [{ type: array, items: { $ref: "#/components/schemas/MoveReport" } }, { type: "null" }] }
    ReplicaReport:
      type: object
      required: [group, role, term, leader, stages, terms, peers, refusesWrites]
      properties:
        refusesWrites: { type: boolean, description: "Its disk is full, or its clock is far ahead or has jumped." }
        group: { type: string }
        role: { enum: [leader, follower, candidate, peer, learner, recovering] }
        term: { type: integer, format: int64, description: "The view in a PBFT group." }
        leader: { type: [string, "null"] }
        stages: { type: array, items: { $ref: "#/components/schemas/LogStage" } }
        terms: { type: array, items: { $ref: "#/components/schemas/LogTerm" }, description: "The last five." }
        peers: { type: array, items: { $ref: "#/components/schemas/ReplicaLag" } }
    LogStage:
      type: object
      required: [name, index]
      properties:
        name: { type: string }
        index: { type: integer, format: int64 }
    LogTerm:
      type: object
      required: [term, firstIndex]
      properties:
        term: { type: integer, format: int64 }
        firstIndex: { type: integer, format: int64 }
    ReplicaLag:
      type: object
      required: [node, behind, lagMs, snapshot]
      properties:
        node: { type: string }
        behind: { type: integer, format: int64, description: "The entries that it lacks." }
        lagMs: { type: integer, format: int64, description: "The oldest of them is at least so old." }
        snapshot: { type: boolean }
    Traffic:
      type: object
      required: [intervalMs, operations, hotKeys, largestValueBytes]
      properties:
        intervalMs: { type: integer, format: int64, description: "The time since the report before." }
        operations: { type: array, items: { $ref: "#/components/schemas/TrafficSeries" } }
        hotKeys: { type: array, items: { $ref: "#/components/schemas/HotKey" } }
        largestValueBytes: { type: integer, format: int64 }
    TrafficSeries:
      type: object
      required: [keyspace, write, level, latencies, rejected, unknown, compared, stale]
      properties:
        keyspace: { type: string }
        write: { type: boolean }
        level: { type: string }
        latencies: { $ref: "#/components/schemas/Latencies" }
        rejected: { type: integer, format: int64 }
        unknown: { type: integer, format: int64 }
        compared: { type: integer, format: int64, description: "Weak reads with a known position." }
        stale: { type: integer, format: int64 }
    HotKey:
      type: object
      required: [keyspace, key, writes]
      properties:
        keyspace: { type: string }
        key: { type: string }
        writes: { type: integer, format: int64 }
    Latencies:
      type: object
      required: [micros, counts]
      properties:
        micros: { type: array, items: { type: integer, format: int64 }, description: "Upper bounds of the buckets of a histogram." }
        counts: { type: array, items: { type: integer, format: int64 } }
    ConflictReport:
      type: object
      required: [keyspace, operation, writes, conflicts, worstKeys, advice]
      properties:
        keyspace: { type: string }
        operation: { enum: [conditional, transaction, concurrent] }
        writes: { type: integer, format: int64, description: "In the last minute." }
        conflicts: { type: integer, format: int64 }
        worstKeys: { type: array, items: { $ref: "#/components/schemas/ConflictKey" } }
        advice: { type: string }
    ConflictKey:
      type: object
      required: [key, conflicts]
      properties:
        key: { type: string, description: "A key, or its first part with a star." }
        conflicts: { type: integer, format: int64 }
    Checks:
      type: object
      required: [strongAnswers, violations, firstViolation, provisionalWrites, lostWrite]
      properties:
        strongAnswers: { type: integer, format: int64, description: "Since the node started." }
        violations: { type: integer, format: int64 }
        firstViolation: { type: [string, "null"] }
        provisionalWrites: { type: integer, format: int64 }
        lostWrite: { type: [string, "null"] }
        damage: { type: [string, "null"], description: "A copy that differs or has a wrong checksum, in words." }
    Availability:
      type: object
      required: [keyspace, strategy, replicas, partitions, writes, reads, eventualReads, canLose, problems]
      properties:
        keyspace: { type: string }
        strategy: { type: string }
        content: { enum: [keys, streams, entities] }
        replicas: { type: integer, format: int32 }
        partitions: { type: integer, format: int32 }
        writes: { enum: [available, diverging, unknown, degraded, rejecting] }
        reads: { enum: [available, diverging, unknown, degraded, rejecting], description: "At the default level of the keyspace." }
        eventualReads: { enum: [available, diverging, unknown, degraded, rejecting] }
        canLose: { type: integer, format: int32 }
        problems: { type: array, items: { enum: [no_engine, no_quorum, no_leader, disk_full, replica_refuses, no_redundancy] } }
    Alert:
      type: object
      required: [name, state, critical, stateAgeMs, value, threshold, unit, forSeconds, text, runbook]
      properties:
        name: { type: string }
        state: { enum: [ok, unknown, pending, firing, resolving] }
        critical: { type: boolean }
        stateAgeMs: { type: integer, format: int64 }
        value: { type: number }
        threshold: { type: number }
        unit: { type: string }
        forSeconds: { type: integer, format: int64 }
        text: { type: string }
        runbook: { type: string }
    AlertList:
      type: object
      required: [observer, alerts]
      properties:
        observer: { type: string }
        alerts: { type: array, items: { $ref: "#/components/schemas/Alert" } }
    CheckList:
      type: object
      required: [observer, state, nodes]
      properties:
        observer: { type: string }
        state: { enum: [ok, unknown, pending, firing, resolving], description: "Of the alert order_violation." }
        nodes: { type: array, items: { $ref: "#/components/schemas/NodeChecks" } }
    NodeChecks:
      type: object
      required: [node, reportAgeMs, checks]
      properties:
        node: { type: string }
        reportAgeMs: { type: [integer, "null"], format: int64 }
        checks: { anyOf: [{ $ref: "#/components/schemas/Checks" }, { type: "null" }] }
    Forecast:
      type: object
      required: [observer, sides, absent]
      properties:
        observer: { type: string }
        sides: { type: array, items: { $ref: "#/components/schemas/ForecastSide" } }
        absent: { type: array, items: { type: string }, description: "The forecast counts these nodes as down." }
    ForecastSide:
      type: object
      required: [nodes, keyspaces]
      properties:
        nodes: { type: array, items: { type: string } }
        keyspaces: { type: array, items: { $ref: "#/components/schemas/Availability" } }
    RunbookList:
      type: object
      required: [runbooks]
      properties:
        runbooks: { type: array, items: { $ref: "#/components/schemas/RunbookEntry" } }
    RunbookEntry:
      type: object
      required: [name, purpose]
      properties:
        name: { type: string }
        purpose: { type: string }
    RunbookResult:
      type: object
      required: [runbook, observer, state, steps]
      properties:
        runbook: { type: string }
        observer: { type: string }
        state: { enum: [ok, unknown, found], description: "The worst of all steps." }
        steps: { type: array, items: { $ref: "#/components/schemas/RunbookStep" } }
    RunbookStep:
      type: object
      required: [step, state, text, remedy]
      properties:
        step: { type: string }
        state: { enum: [ok, unknown, found] }
        text: { type: string }
        remedy: { anyOf: [{ $ref: "#/components/schemas/Remedy" }, { type: "null" }] }
    Remedy:
      type: object
      required: [text, method, path, command]
      properties:
        text: { type: string }
        method: { type: [string, "null"] }
        path: { type: [string, "null"] }
        command: { type: [string, "null"] }
    DataTypeList:
      type: object
      required: [dataTypes]
      properties:
        dataTypes: { type: array, items: { type: string } }
    AdviceResult:
      type: object
      required: [advice, measuredReads, measuredWrites]
      properties:
        advice: { $ref: "#/components/schemas/Advice" }
        measuredReads: { anyOf: [{ $ref: "#/components/schemas/MeasuredLatency" }, { type: "null" }] }
        measuredWrites: { anyOf: [{ $ref: "#/components/schemas/MeasuredLatency" }, { type: "null" }] }
    Advice:
      type: object
      required: [strategy, level, w, use, reason, cost, source, commands]
      properties:
        strategy: { type: string }
        level: { type: string }
        w: { type: string }
        use: { type: string }
        reason: { type: string }
        cost: { type: string }
        source: { type: string }
        commands: { type: array, items: { type: string } }
    MeasuredLatency:
      type: object
      required: [operations, p50Ms, p99Ms]
      properties:
        operations: { type: integer, format: int64, description: "With this strategy and level, in the last 10 s." }
        p50Ms: { type: number }
        p99Ms: { type: number }
    Needs:
      type: object
      required: [dataType]
      properties:
        dataType: { type: string, description: "One of those that GET lists." }
        writesDuringPartition: { type: boolean }
        untrustedNodes: { type: boolean }

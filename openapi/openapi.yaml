openapi: 3.0.3
info:
  title: Jofka
  version: 0.1.0
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0.txt
  description: |
    Every node serves every operation. Names are camelCase, offsets are 64-bit integers, and times are RFC 3339 in UTC.
    An absent field means null. Responses may gain fields, so ignore the ones that you do not know.

    * **Logins.** A node that requires a login accepts a user's password (Basic) or a token (bearer). By default, a node
      requires none.
    * **Errors.** Errors are returned as `application/problem+json` (RFC 9457). `code` is stable, `retriable` says
      whether the same request may succeed later, and `errors` lists each invalid field or parameter. `/problems`
      documents every code.
    * **Parameters.** An unknown or repeated query parameter is rejected (400), and so is an unknown field in the body
      of an admin request (422), so a typo never goes unnoticed. Only the health and metrics endpoints ignore unknown
      parameters, because probes and scrapers add their own.
    * **Pagination.** Lists return `items` and, if there are more, a `nextPageToken`. Pass it as `pageToken` to get the
      next page.
    * **Read your writes.** Changes return `Jofka-Metadata-Index`. Send it to any node as `Jofka-Min-Metadata-Index`,
      and the node waits until it has applied the change, or responds with 503 `METADATA_BEHIND`.
    * **Identity.** `Jofka-Node` names the cluster and the node that responds, as `CLUSTER_ID/NODE_ID`.
    * **Tracing.** `X-Request-Id` and W3C `traceparent` are accepted and echoed.
    * **Streaming.** Operations that can stream do so when the `Accept` header asks for `text/event-stream` or
      `application/x-ndjson`. With `application/json` they return pages. Since client generators merge the media types of
      a body into one type, `content` has only JSON, and `x-other-content` lists the other media types in the same form.
    * **Planned operations.** This version responds to operations marked `x-status: planned` with 501 `NOT_IMPLEMENTED`.
servers:
  - url: /
    description: The node that serves this document
# Bearer follows Basic, since the client of Hey API sends a plain token with the last scheme.
security: [{basicAuth: []}, {bearerAuth: []}, {}]
tags:
  - {name: Topics, description: "Topics, their configuration and their partitions"}
  - {name: Records, description: "Produce and read records"}
  - {name: Schemas, description: "The schema registry, with the API of Confluent's. It has its own error format, and ignores unknown parameters and fields. Unless Accept asks for another type, responses are application/vnd.schemaregistry.v1+json"}
  - {name: Offsets, description: Offsets of partitions}
  - {name: Producers, description: "Idempotent producers"}
  - {name: Groups, description: "Consumer groups and their members"}
  - {name: Queues, description: "Queues: workers receive and acknowledge single records"}
  - {name: Nodes, description: "The nodes of the cluster"}
  - {name: Raft, description: The Raft quorum that stores the cluster metadata}
  - {name: Reassignments, description: Moving replicas between nodes}
  - {name: Tiering, description: Records in an object store}
  - {name: Links, description: "Read-only copies of another cluster's topics, with the same offsets"}
  - {name: Security, description: "Access control, users and sessions"}
  - {name: Transactions, description: "Producer transactions"}
  - {name: Streams, description: "Stream-processing applications that run"}
  - {name: Lab, description: Fault injection}
  - {name: Live, description: "Events, metrics and record flow in real time"}
  - {name: Demo, description: Built-in load generator}
  - {name: Operations, description: Long-running operations}
  - {name: Proxy, description: "The API of Confluent's REST Proxy, for programs that were written for it. It has its own error format. `x-internal` keeps it out of the clients of openapi-generator"}
  - {name: Standard, description: "Health, metrics, this document and the list of problems"}
paths:
  # ---------------------------------------------------------------- topics
  /api/v1/topics:
    parameters: [{$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: listTopics
      x-right: inside
      tags: [Topics]
      summary: List topics
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/PageToken'}
        - {name: complete, in: query, description: Fail with 403 instead of leaving out topics that the caller may not describe, schema: {type: boolean, default: false}}
        - {name: namePrefix, in: query, description: Return only topics whose name starts with this prefix, schema: {type: string, maxLength: 249}}
        - {name: nameContains, in: query, description: Return only topics whose name contains this text, schema: {type: string, maxLength: 249}}
        - {name: internal, in: query, description: "Return only internal topics (true) or only other topics (false). By default, returns both", schema: {type: boolean}}
        - {name: figures, in: query, description: Include recent measurements of each topic, schema: {type: boolean}}
      responses:
        '200': {description: "A page of topics, sorted by name", headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}, content: {application/json: {schema: {$ref: '#/components/schemas/TopicPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createTopic
      x-right: inside
      tags: [Topics]
      summary: Create a topic
      description: Returns when the topic is committed and this node serves it.
      parameters: [{$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TopicSpec'}}}}
      responses:
        '200': {description: The topic that would be created (dry run), content: {application/json: {schema: {$ref: '#/components/schemas/TopicPlan'}}}}
        '201':
          description: Created
          headers:
            Location: {$ref: '#/components/headers/Location'}
            ETag: {$ref: '#/components/headers/ETag'}
            Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Topic'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: getTopic
      x-right: describe topic
      tags: [Topics]
      summary: Get a topic
      responses:
        '200': {description: The topic, headers: {ETag: {$ref: '#/components/headers/ETag'}}, content: {application/json: {schema: {$ref: '#/components/schemas/Topic'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateTopic
      x-right: inside
      tags: [Topics]
      summary: Add partitions to a topic or change its configuration
      description: |
        The body is a JSON merge patch (RFC 7396). The number of partitions can only grow. Set a configuration to null
        to reset it to its default. Both changes are validated before either is applied.
      parameters: [{$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      requestBody:
        required: true
        content:
          application/merge-patch+json: {schema: {$ref: '#/components/schemas/TopicPatch'}}
          application/json: {schema: {$ref: '#/components/schemas/TopicPatch'}}
      responses:
        '200':
          description: The updated topic, or the unchanged topic (dry run)
          headers: {ETag: {$ref: '#/components/headers/ETag'}, Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Topic'}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteTopic
      x-right: delete topic or delete cluster
      tags: [Topics]
      summary: Delete a topic and all its records
      parameters: [{$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      responses:
        '200': {description: The topic that would be deleted (dry run), content: {application/json: {schema: {$ref: '#/components/schemas/TopicPlan'}}}}
        '204': {description: Deleted, headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/configs:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: listTopicConfigs
      x-right: describe-configs topic
      tags: [Topics]
      summary: List the configurations of a topic
      responses:
        '200': {description: "The configurations, sorted by name", headers: {ETag: {$ref: '#/components/headers/ETag'}}, content: {application/json: {schema: {$ref: '#/components/schemas/ConfigPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateTopicConfigs
      x-right: alter-configs topic
      tags: [Topics]
      summary: Change the configuration of a topic
      parameters: [{$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      requestBody:
        required: true
        content:
          application/merge-patch+json: {schema: {$ref: '#/components/schemas/ConfigPatch'}}
          application/json: {schema: {$ref: '#/components/schemas/ConfigPatch'}}
      responses:
        '200':
          description: The updated configurations, or the unchanged ones (dry run)
          headers: {ETag: {$ref: '#/components/headers/ETag'}, Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConfigPage'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/partitions:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: listPartitions
      x-right: describe topic
      tags: [Topics]
      summary: List the partitions of a topic
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/PageToken'}
        - {name: offsets, in: query, description: "Whether to ask the leaders for offsets and sizes. With false, the response contains only leaders and replicas, and returns immediately", schema: {type: boolean, default: true}}
      responses:
        '200': {description: "A page of partitions, sorted by number", content: {application/json: {schema: {$ref: '#/components/schemas/PartitionPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/partitions/{partition}:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: getPartition
      x-right: describe topic
      tags: [Topics]
      summary: Get a partition
      responses:
        '200': {description: The partition, content: {application/json: {schema: {$ref: '#/components/schemas/Partition'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/partitions/{partition}/elect-leader:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: electLeader
      x-right: alter cluster
      tags: [Topics]
      summary: Elect a new leader for a partition
      description: |
        Use `acceptLoss` for a partition that has no leader because none of its in-sync replicas is running. The node
        asks every running replica for its log end offset and elects the one with the most records, or `node` if given.
        Acknowledged records that exist only on stopped replicas are lost. A dry run returns the node that would lead
        and the first offset at which records may be lost.
      parameters: [{$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ElectionSpec'}}}}
      responses:
        '200':
          description: The new leader, or the node that would be elected (dry run)
          headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ElectionResult'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/partitions/{partition}/damage:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: getPartitionDamage
      x-right: describe cluster
      tags: [Topics]
      summary: List the damage that has been found in the replicas of a partition
      responses:
        '200': {description: The damage in each replica, content: {application/json: {schema: {$ref: '#/components/schemas/DamageReport'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/partitions/{partition}/damage/repair:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    post:
      operationId: repairPartition
      x-right: alter cluster
      tags: [Topics]
      summary: Check a partition for damage, or accept the loss of damaged records
      description: |
        Damage that is found is repaired from the other replicas without a request. `scrub` reads all replicas in the
        background, in order to find damage now. `acceptLoss` permanently gives up the damaged records that no running
        replica has, so that readers and new replicas get past them. It first aborts the open transactions that include
        the partition.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RepairSpec'}}}}
      responses:
        '200': {description: The damage that remains, content: {application/json: {schema: {$ref: '#/components/schemas/DamageReport'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/partitions/{partition}/producers:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: listPartitionProducers
      x-right: read topic
      tags: [Topics]
      summary: List the producers that a partition tracks
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: "A page of producers, sorted by id", content: {application/json: {schema: {$ref: '#/components/schemas/PartitionProducerPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/partitions/{partition}/segments:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: listSegments
      x-right: describe cluster
      tags: [Topics]
      summary: List the log segments of the replica on this node
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: "A page of segments, sorted by offset", content: {application/json: {schema: {$ref: '#/components/schemas/SegmentPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- records
  /api/v1/topics/{topic}/records:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: produceRecords
      x-right: write topic
      tags: [Records]
      summary: Produce records to a topic
      description: |
        With JSON, the request contains a batch, and the response is sent when the whole batch is acknowledged. With
        NDJSON, each line is a record, and the stream can have any length. The node returns a result line for each
        record while it reads, and a summary line at the end. If only a part of a batch is stored, the response is 504
        `OUTCOME_UNKNOWN`, and the problem has the `results`.

        Records without a partition are assigned by key (murmur2, as in Kafka clients). Records without a key go to one
        partition until it has received a batch, and then to another. JSON CloudEvents, a single event in structured
        mode or a batch, are stored unchanged as one record each, with `partitionkey` as the record key.
      parameters:
        - {$ref: '#/components/parameters/Acks'}
        - {$ref: '#/components/parameters/ProduceTimeoutMs'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/TransactionHeader'}
        - {$ref: '#/components/parameters/Coerce'}
        - {name: dryRun, in: query, description: "Check and encode the records of a JSON body, but store nothing", schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/KeyVersion'}
        - {$ref: '#/components/parameters/ValueVersion'}
        - {$ref: '#/components/parameters/Encode'}
        - {$ref: '#/components/parameters/Original'}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/ProduceRequest'}}
        x-other-content:
          application/x-ndjson: {schema: {type: string, format: binary, description: One record per line}, x-item-schema: {$ref: '#/components/schemas/RecordInput'}}
          application/cloudevents+json: {schema: {$ref: '#/components/schemas/CloudEvent'}}
          application/cloudevents-batch+json: {schema: {type: array, minItems: 1, items: {$ref: '#/components/schemas/CloudEvent'}}}
      responses:
        '200':
          description: All records were appended (JSON), or one result per line (NDJSON)
          headers: {Idempotent-Replayed: {$ref: '#/components/headers/IdempotentReplayed'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/ProduceResult'}}
          x-other-content:
            application/x-ndjson: {schema: {type: string, format: binary, description: One result per line}, x-item-schema: {$ref: '#/components/schemas/ProduceLine'}}
        '202': {description: "Accepted, but not acknowledged (acks=0)", content: {application/json: {schema: {$ref: '#/components/schemas/ProduceResult'}}}}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: readTopic
      x-right: read topic
      tags: [Records]
      summary: Read all partitions of a topic, or tail it
      description: |
        The cursor holds a position for each partition and is valid on every node. Without `cursor` and `from`, pages
        and NDJSON streams start at the earliest record, and the live tail starts at the latest.

        `application/x-ndjson` streams one record per line. The stream ends after `maxRecords` records, or at the end of
        the log when no new record arrives within `waitMs`. The last line is a `StreamEnd` with the cursor to continue
        from. A gap of deleted records is reported as a line `{"lagged": OffsetGap}`.

        `text/plain` streams only the values, each followed by a line feed, and ends like NDJSON. A tombstone is an empty
        line. A read that would leave out a record gets a problem or, once the response has begun, a broken connection.

        `text/event-stream` is the live tail. The id of each event is the cursor after it, so `Last-Event-ID` resumes
        the stream on any node. A comment every 15 seconds keeps the connection open. Events:

        * `record`: a record.
        * `lagged`: either records were deleted before they were read, and the stream continues after them; or the
          client is too slow, and the stream ends. Resume from the cursor.
        * `unavailable`: a partition cannot be read at the moment. Sent once; the other partitions continue.
        * `progress`: a `ProgressEvent` every second, if `progress` is true. NDJSON streams have the same as a line.
        * `problem`: no partition can be read, and the stream ends.
      parameters:
        - {name: cursor, in: query, description: Cursor from a previous response, schema: {type: string, maxLength: 65536}}
        - {name: from, in: query, description: "Where to start without a cursor: earliest, latest or a time (RFC 3339, a date, a time ago such as -5m, or milliseconds since 1970). By default, pages and NDJSON streams start at earliest, the live tail at latest", schema: {type: string, maxLength: 64}}
        - {name: Last-Event-ID, in: header, description: Cursor from which to resume a stream, schema: {type: string, maxLength: 65536}}
        - {$ref: '#/components/parameters/MaxRecords'}
        - {$ref: '#/components/parameters/MaxBytes'}
        - {$ref: '#/components/parameters/WaitMs'}
        - {$ref: '#/components/parameters/SearchIsolation'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/KeyFormat'}
        - {$ref: '#/components/parameters/ValueFormat'}
        - {$ref: '#/components/parameters/Longs'}
        - {$ref: '#/components/parameters/MaxValueBytes'}
        - {$ref: '#/components/parameters/KeyEquals'}
        - {$ref: '#/components/parameters/HeaderEquals'}
        - {$ref: '#/components/parameters/ValueContains'}
        - {$ref: '#/components/parameters/JsonPointer'}
        - {$ref: '#/components/parameters/Equals'}
        - {$ref: '#/components/parameters/Where'}
        - {$ref: '#/components/parameters/Order'}
        - {$ref: '#/components/parameters/SearchTimeoutMs'}
        - {name: to, in: query, description: "Return only records up to this time (RFC 3339, a date, a time ago such as -5m, or milliseconds since 1970); latest for all that exist now. The cursor keeps the current end offsets", schema: {type: string, maxLength: 64}}
        - {name: progress, in: query, description: Whether a stream reports its progress every second, schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/ReaderVersion'}
        - {$ref: '#/components/parameters/Contains'}
        - {$ref: '#/components/parameters/DeadLetterOf'}
        - {$ref: '#/components/parameters/Origin'}
      responses:
        '200':
          description: A page or a stream of records
          content:
            application/json: {schema: {$ref: '#/components/schemas/TopicRecordPage'}}
          x-other-content:
            application/x-ndjson:
              schema: {type: string, format: binary, description: "One record per line, followed by a StreamEnd"}
              x-item-schema: {$ref: '#/components/schemas/LogRecord'}
              x-end-schema: {$ref: '#/components/schemas/StreamEnd'}
            text/plain: {schema: {type: string, description: One value per line}}
            text/event-stream:
              schema: {type: string, description: Events whose id is the cursor after them}
              x-item-schema: {$ref: '#/components/schemas/LogRecord'}
              x-event-schemas:
                record: {$ref: '#/components/schemas/LogRecord'}
                lagged: {$ref: '#/components/schemas/LaggedEvent'}
                progress: {$ref: '#/components/schemas/ProgressEvent'}
                unavailable: {$ref: '#/components/schemas/UnavailablePartition'}
                problem: {$ref: '#/components/schemas/Problem'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/records/latest:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: readLatest
      x-right: read topic
      tags: [Records]
      summary: Read the newest committed record of a key
      description: |
        Scans all partitions backwards. The one to which a growth of the topic has moved the key wins, and otherwise the
        newest timestamp. Responds with 404 `UNKNOWN_KEY` or, for a tombstone,
        `KEY_DELETED`. After `timeoutMs`, or if an open transaction hides a record of the key for five seconds, it responds
        with 503 `SEARCH_INCOMPLETE`; repeat the request with the `cursor` of that problem.
      parameters:
        - {name: key, in: query, description: "The key as text, or as JSON if it has a schema", schema: {type: string, maxLength: 4096}}
        - {name: keyBase64, in: query, description: The bytes of the key. Use instead of key, schema: {type: string, maxLength: 8192}}
        - {name: partition, in: query, description: "The only partition to scan, or all, which is the default", schema: {type: string, pattern: '^(all|[0-9]{1,10})$'}}
        - {name: isolation, in: query, description: "With readCommitted, the lookup ignores all records from the first open transaction of a partition on, and does not wait", schema: {type: string, enum: [readCommitted]}}
        - {name: cursor, in: query, description: Cursor of an incomplete search, schema: {type: string, maxLength: 65536}}
        - {name: timeoutMs, in: query, description: How long to scan, schema: {type: integer, format: int32, minimum: 1, maximum: 60000, default: 15000}}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/KeyFormat'}
        - {$ref: '#/components/parameters/ValueFormat'}
        - {$ref: '#/components/parameters/Longs'}
        - {$ref: '#/components/parameters/MaxValueBytes'}
        - {$ref: '#/components/parameters/ReaderVersion'}
      responses:
        '200': {description: The record, content: {application/json: {schema: {$ref: '#/components/schemas/LogRecord'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/records/copy:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: copyRecords
      x-right: read topic, inside
      tags: [Records]
      summary: Copy selected records, or the result of a search, to a topic
      description: |
        Copies one page of the committed records that existed at the first request. Repeat the request with `cursor` until
        `atEnd` is true. It needs the right to write to the target, which may be the topic itself.

        A copy has the key, value and headers of its original and a new timestamp. A target with a schema encodes plain JSON. If the
        target rejects a record, nothing of that page is stored, and the problem has its `partition` and `offset`.

        Unless `records` names them, it leaves out dead letters whose headers name another topic than the source and the target.
        It also leaves out dead letters that it has sent to this target before.

        Send a new `Idempotency-Key` with each page, so that a retry stores no record twice.
      parameters:
        - {name: cursor, in: query, description: Cursor from the previous response, schema: {type: string, maxLength: 65536}}
        - {name: from, in: query, description: "Copy only records from this time on (RFC 3339, a date, a time ago such as -5m, or milliseconds since 1970)", schema: {type: string, maxLength: 64}}
        - {name: to, in: query, description: Copy only records up to this time, schema: {type: string, maxLength: 64}}
        - {name: keyFormat, in: query, description: "With schema, filters see keys decoded with any schema", schema: {type: string, enum: [auto, json, text, base64, schema]}}
        - {name: valueFormat, in: query, description: The same for values, schema: {type: string, enum: [auto, json, text, base64, schema]}}
        - {$ref: '#/components/parameters/Where'}
        - {$ref: '#/components/parameters/Contains'}
        - {$ref: '#/components/parameters/KeyEquals'}
        - {$ref: '#/components/parameters/HeaderEquals'}
        - {$ref: '#/components/parameters/ValueContains'}
        - {$ref: '#/components/parameters/JsonPointer'}
        - {$ref: '#/components/parameters/Equals'}
        - {$ref: '#/components/parameters/SearchTimeoutMs'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/Encode'}
        - {$ref: '#/components/parameters/DryRun'}
        - {$ref: '#/components/parameters/DeadLetterOf'}
        - {$ref: '#/components/parameters/ReaderVersion'}
        - {name: anyOrigin, in: query, description: "Also copy dead letters that came from other topics than the target. By default only if records names them", schema: {type: boolean}}
        - {name: again, in: query, description: Also copy dead letters that were sent to the target before, schema: {type: boolean, default: false}}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CopySpec'}}}}
      responses:
        '200':
          description: The page was copied, or would be (dry run)
          headers: {Idempotent-Replayed: {$ref: '#/components/headers/IdempotentReplayed'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CopyResult'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/records/file:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: loadFile
      x-right: write topic
      tags: [Records]
      summary: Load a file of lines, rows or JSON
      description: |
        The body is the file, also packed with gzip. The node checks all its records before it stores the first one, so a
        fault stores nothing. The problem then has the `line`, and the `format` and `columns` that were found. Messages name
        a parameter as `?name`.

        If the request fails while it stores, the problem is `OUTCOME_UNKNOWN`, with the number of records that are `stored`
        and an `idempotencyKey`. The same request with that `Idempotency-Key` stores the rest. Send a key of your own to
        continue after a broken connection too.
      parameters:
        - {name: format, in: query, description: "How the file holds records. By default (auto), the media type, the other parameters, the name and the content decide", schema: {type: string, enum: [auto, lines, csv, tsv, values, json, whole]}}
        - {name: name, in: query, description: "Name of the file, as a hint at its format", schema: {type: string, maxLength: 1000}}
        - {name: encoding, in: query, description: "Such as windows-1252. By default UTF-8, or what a byte order mark says", schema: {type: string, maxLength: 64}}
        - {name: keySeparator, in: query, description: "Separates the key from the value in each line", schema: {type: string, maxLength: 1000}}
        - {name: keyField, in: query, description: "The column, or member of each JSON value, that is the key", schema: {type: string, maxLength: 1000}}
        - {name: delimiter, in: query, description: "Separates the cells of CSV. By default a comma, semicolon, tab or |, as found", schema: {type: string, maxLength: 2}}
        - {name: headerLine, in: query, description: "The line with the header of a table. By default it is found", schema: {type: integer, format: int32, minimum: 1}}
        - {name: columns, in: query, description: "Names of the columns of a table without a header, separated by commas", schema: {type: string, maxLength: 8192}}
        - {name: quotes, in: query, description: "Whether quotes enclose cells. Otherwise they are text", schema: {type: boolean}}
        - {name: rename, in: query, description: "COLUMN=FIELD stores a column under another name", style: form, explode: true, schema: {type: array, maxItems: 1000, items: {type: string}}}
        - {name: drop, in: query, description: "A column to leave out", style: form, explode: true, schema: {type: array, maxItems: 1000, items: {type: string}}}
        - {name: 'null', in: query, description: "The text of cells that have no value", style: form, explode: true, schema: {type: array, maxItems: 1000, items: {type: string}}}
        - {name: decimalSeparator, in: query, description: "Whether 1.250 or 1,250 is 1.25. By default, the other numbers decide", schema: {type: string, enum: [point, comma]}}
        - {name: dateOrder, in: query, description: "What 01/02/2026 means. By default, the other dates decide", schema: {type: string, enum: [dmy, mdy, ymd]}}
        - {name: timeZone, in: query, description: "The zone of times without an offset, such as UTC or Europe/Berlin", schema: {type: string, maxLength: 64}}
        - {name: key, in: query, description: "Key for records that have none", schema: {type: string, maxLength: 65536}}
        - {name: partition, in: query, description: "Partition of all records", schema: {type: integer, format: int32, minimum: 0}}
        - {name: repartition, in: query, description: "Whether the keys of saved records choose their partitions. By default they do, unless the file shows that their topic had as many partitions", schema: {type: boolean}}
        - {name: acceptDoubtful, in: query, description: "Load what looks damaged or like no record, such as short rows, totals, rounded ids, a table without rows, or a dump that ends early", schema: {type: boolean}}
        - {name: header, in: query, description: "NAME=VALUE adds a header to all records", style: form, explode: true, schema: {type: array, maxItems: 1000, items: {type: string}}}
        - {name: tombstones, in: query, description: "Store empty values as tombstones. In a table, these are the empty cells of _value without quotes", schema: {type: boolean}}
        - {name: valueSchemaId, in: query, description: "Encode the values with this schema", schema: {type: integer, format: int32, minimum: 0}}
        - {name: valueMessage, in: query, description: "Protobuf message of the values. Required if a value fits several", schema: {type: string, minLength: 1, maxLength: 1000}}
        - {name: encode, in: query, description: "Encode keys and values if the topic has a subject, although it requires no schema", schema: {type: boolean, default: true}}
        - {$ref: '#/components/parameters/Original'}
        - {$ref: '#/components/parameters/KeyVersion'}
        - {$ref: '#/components/parameters/ValueVersion'}
        - {name: compression, in: query, description: "Of the batches. By default that of the topic", schema: {type: string, enum: [none, gzip, snappy, lz4, zstd]}}
        - {$ref: '#/components/parameters/Acks'}
        - {$ref: '#/components/parameters/ProduceTimeoutMs'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/DryRun'}
        - {name: maxRecords, in: query, description: "Ends a dry run after so many records, for the preview of a large file", schema: {type: integer, format: int64, minimum: 1}}
        - {name: part, in: query, description: "For a stream that is sent in parts, of which the records before a fault are stored, as the member stored of the problem says. With more, the node takes only the whole records at the start of the body", schema: {type: string, enum: [whole, more, last]}}
        - {name: firstLine, in: query, description: "The number of the first line of a part", schema: {type: integer, format: int64, minimum: 1, maximum: 4611686018427387903}}
      requestBody: {required: true, content: {application/octet-stream: {schema: {type: string, format: binary}}}, x-other-content: {'*/*': {schema: {type: string, format: binary}}}}
      responses:
        '200':
          description: All records were stored, or would be (dry run)
          headers: {Idempotent-Replayed: {$ref: '#/components/headers/IdempotentReplayed'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LoadResult'}}}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: saveFile
      x-right: read topic
      tags: [Records]
      summary: Save a topic, a search or selected records as CSV or JSON lines
      description: |
        Streams the committed records that exist now, decoded unless `raw` is true. The response is complete or fails: with a
        problem or, once it has begun, with a broken connection. To get pages, use `readTopic`.
      parameters:
        - {name: type, in: query, description: "By default CSV, or what Accept asks for", schema: {type: string, enum: [csv, json]}}
        - {name: raw, in: query, description: "Save the stored bytes, as a dump that loads again", schema: {type: boolean, default: false}}
        - {name: columns, in: query, description: "Of CSV, separated by commas: members of the values such as customer.id, and _timestamp, _partition, _offset, _key, _value, _headers, _partitionCount, _keySchema, _valueSchema, _tombstone and _topic. By default all of these but _topic, which load as the same records", schema: {type: string, maxLength: 8192}}
        - {name: heading, in: query, description: "Whether CSV has a row with the names of its columns", schema: {type: boolean}}
        - {name: spreadsheet, in: query, description: "Write CSV with a byte order mark, and so that a spreadsheet keeps cells such as 007 as text", schema: {type: boolean}}
        - {name: records, in: query, description: "Save these records instead of a search, as PARTITION:OFFSET or PARTITION:FIRST-LAST, separated by commas", schema: {type: string, maxLength: 8192}}
        - {name: from, in: query, description: "Save only records from this time on (RFC 3339, a date, a time ago such as -5m, or milliseconds since 1970)", schema: {type: string, maxLength: 64}}
        - {name: to, in: query, description: "Save only records up to this time", schema: {type: string, maxLength: 64}}
        - {name: maxRecords, in: query, description: "Save at most so many records", schema: {type: integer, format: int64, minimum: 1}}
        - {name: skipFailed, in: query, description: "Leave out the records on which a filter fails. Otherwise the request fails", schema: {type: boolean}}
        - {name: isolation, in: query, description: "Without it, the request fails if an open transaction hides records for five seconds", schema: {type: string, enum: [readCommitted, readUncommitted]}}
        - {name: keyFormat, in: query, description: "With schema, keys that may be numbers are decoded too", schema: {type: string, enum: [auto, schema]}}
        - {name: valueFormat, in: query, description: "The same for values", schema: {type: string, enum: [auto, schema]}}
        - {$ref: '#/components/parameters/ReaderVersion'}
        - {$ref: '#/components/parameters/Where'}
        - {$ref: '#/components/parameters/Contains'}
        - {$ref: '#/components/parameters/KeyEquals'}
        - {$ref: '#/components/parameters/HeaderEquals'}
        - {$ref: '#/components/parameters/ValueContains'}
        - {$ref: '#/components/parameters/JsonPointer'}
        - {$ref: '#/components/parameters/Equals'}
        - {$ref: '#/components/parameters/DeadLetterOf'}
      responses:
        '200':
          description: The file
          headers: {Jofka-Missing-Columns: {description: "Indexes of the columns that some of the first values lack, from 0", schema: {type: string}}}
          content: {text/csv: {schema: {type: string, format: binary}}}
          x-other-content: {application/x-ndjson: {schema: {type: string, format: binary}, x-item-schema: {$ref: '#/components/schemas/LogRecord'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/schemas:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: getTopicSchemas
      x-right: describe topic
      tags: [Topics]
      summary: Get the newest schemas of a topic, with examples
      responses:
        '200': {description: The schemas of keys and values, content: {application/json: {schema: {$ref: '#/components/schemas/TopicSchemas'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/schemas/encode:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: encodeRecords
      x-right: write topic
      tags: [Topics]
      summary: Encode plain JSON with the schemas of a topic
      description: For clients that build record batches themselves. Nothing is stored. Without the fields of a class, a key gets the oldest version that it fits, and a value the version that a post would get.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/EncodeRequest'}}}}
      responses:
        '200': {description: The converted records, content: {application/json: {schema: {$ref: '#/components/schemas/ConvertedRecords'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/schemas/decode:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: decodeRecords
      x-right: read topic
      tags: [Topics]
      summary: Decode stored keys and values to plain JSON
      description: For clients that fetch record batches. Decodes what `format=auto` decodes.
      parameters: [{$ref: '#/components/parameters/ReaderVersion'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/DecodeRequest'}}}}
      responses:
        '200': {description: The converted records, content: {application/json: {schema: {$ref: '#/components/schemas/ConvertedRecords'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/records/raw:
    parameters: [{$ref: '#/components/parameters/Topic'}]
    post:
      operationId: produceBytes
      x-right: write topic
      tags: [Records]
      summary: Produce the request body as a single record
      description: |
        The body becomes the record value, whatever its content type. `Content-Type` is stored as the record header
        `content-type`, and `Jofka-Header-*` headers become record headers.

        CloudEvents in binary mode (`ce-*` headers) keep their attributes as `ce_*` record headers. Events in structured
        mode (`application/cloudevents+json`) and in batches (`application/cloudevents-batch+json`) become one record
        each.

        This operation is designed for webhooks and curl. Generated clients use `produceRecords` with `valueBase64`.
      parameters:
        - {name: key, in: query, description: Record key as text, schema: {type: string, maxLength: 65536}}
        - {name: partition, in: query, description: Partition to append to, schema: {type: integer, format: int32, minimum: 0}}
        - {name: timestampMs, in: query, description: Record timestamp in milliseconds since 1970. Defaults to the current time, schema: {type: integer, format: int64, minimum: 0, maximum: 253402300799999}}
        - {$ref: '#/components/parameters/Acks'}
        - {$ref: '#/components/parameters/ProduceTimeoutMs'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/TransactionHeader'}
        - {name: valueSchemaId, in: query, description: Encode the JSON body with this schema, schema: {type: integer, format: int32, minimum: 0}}
        - {name: valueMessage, in: query, description: Protobuf message of the value. Defaults to the first, schema: {type: string, minLength: 1, maxLength: 1000}}
        - {$ref: '#/components/parameters/Encode'}
      requestBody: {required: true, content: {application/octet-stream: {schema: {type: string, format: binary}}}, x-other-content: {'*/*': {schema: {type: string, format: binary}}}}
      responses:
        '200':
          description: Appended
          headers: {Idempotent-Replayed: {$ref: '#/components/headers/IdempotentReplayed'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ProduceResult'}}}
        '202': {description: "Accepted, but not acknowledged (acks=0)", content: {application/json: {schema: {$ref: '#/components/schemas/ProduceResult'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/partitions/{partition}/records:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: producePartitionRecords
      x-right: write topic
      tags: [Records]
      summary: Produce records to a partition
      description: |
        With the three producer headers, a retry does not append the records again. It returns their original offsets
        and `duplicate`.
      parameters:
        - {$ref: '#/components/parameters/Acks'}
        - {$ref: '#/components/parameters/ProduceTimeoutMs'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/TransactionHeader'}
        - {$ref: '#/components/parameters/Coerce'}
        - {name: dryRun, in: query, description: "Check and encode the records of a JSON body, but store nothing", schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/ProducerId'}
        - {$ref: '#/components/parameters/ProducerEpoch'}
        - {$ref: '#/components/parameters/ProducerSeq'}
        - {$ref: '#/components/parameters/KeyVersion'}
        - {$ref: '#/components/parameters/ValueVersion'}
        - {$ref: '#/components/parameters/Encode'}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/ProduceRequest'}}
        x-other-content:
          application/x-ndjson: {schema: {type: string, format: binary, description: One record per line}, x-item-schema: {$ref: '#/components/schemas/RecordInput'}}
          application/cloudevents+json: {schema: {$ref: '#/components/schemas/CloudEvent'}}
          application/cloudevents-batch+json: {schema: {type: array, minItems: 1, items: {$ref: '#/components/schemas/CloudEvent'}}}
      responses:
        '200':
          description: All records were appended (JSON), or one result per line (NDJSON)
          headers: {Idempotent-Replayed: {$ref: '#/components/headers/IdempotentReplayed'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/ProduceResult'}}
          x-other-content:
            application/x-ndjson: {schema: {type: string, format: binary, description: One result per line}, x-item-schema: {$ref: '#/components/schemas/ProduceLine'}}
        '202': {description: "Accepted, but not acknowledged (acks=0)", content: {application/json: {schema: {$ref: '#/components/schemas/ProduceResult'}}}}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: readPartition
      x-right: read topic
      tags: [Records]
      summary: Read records from a partition by offset or time
      description: |
        Returns as soon as records are available, or an empty page after `waitMs`. With `order=newest`, it returns the
        records before `offset` (by default the latest), and `at` is the earliest time.
      parameters:
        - {name: offset, in: query, description: "An offset, earliest (the default), latest, or -K for the last K records", schema: {type: string, pattern: '^(earliest|latest|-?[0-9]{1,19})$'}}
        - {name: at, in: query, description: "Start at the first record with this timestamp or a later one (RFC 3339, a date, a time ago such as -5m, or milliseconds since 1970). Use instead of offset", schema: {type: string, maxLength: 64}}
        - {$ref: '#/components/parameters/MaxRecords'}
        - {$ref: '#/components/parameters/MaxBytes'}
        - {$ref: '#/components/parameters/WaitMs'}
        - {$ref: '#/components/parameters/SearchIsolation'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/KeyFormat'}
        - {$ref: '#/components/parameters/ValueFormat'}
        - {$ref: '#/components/parameters/Longs'}
        - {$ref: '#/components/parameters/MaxValueBytes'}
        - {$ref: '#/components/parameters/KeyEquals'}
        - {$ref: '#/components/parameters/HeaderEquals'}
        - {$ref: '#/components/parameters/ValueContains'}
        - {$ref: '#/components/parameters/JsonPointer'}
        - {$ref: '#/components/parameters/Equals'}
        - {$ref: '#/components/parameters/Where'}
        - {$ref: '#/components/parameters/Order'}
        - {$ref: '#/components/parameters/SearchTimeoutMs'}
        - {name: to, in: query, description: "Last offset to return, or last time (RFC 3339, a date, or a time ago such as -5m)", schema: {type: string, maxLength: 64}}
        - {$ref: '#/components/parameters/ReaderVersion'}
        - {$ref: '#/components/parameters/Contains'}
        - {$ref: '#/components/parameters/DeadLetterOf'}
        - {$ref: '#/components/parameters/Origin'}
      responses:
        '200': {description: A page of records, content: {application/json: {schema: {$ref: '#/components/schemas/RecordPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/partitions/{partition}/batches:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    post:
      operationId: produceBatches
      x-right: write topic, inside
      tags: [Records]
      summary: Produce Kafka v2 record batches
      description: |
        The body contains one or more complete batches from one producer. The node checks their CRC and limits and
        assigns offsets.
      parameters:
        - {$ref: '#/components/parameters/Acks'}
        - {$ref: '#/components/parameters/ProduceTimeoutMs'}
        - {$ref: '#/components/parameters/TransactionHeader'}
      requestBody: {required: true, content: {application/vnd.jofka.record-batches: {schema: {type: string, format: binary}}}}
      responses:
        '200': {description: Appended, content: {application/json: {schema: {$ref: '#/components/schemas/BatchResult'}}}}
        '202': {description: "Accepted, but not acknowledged (acks=0)", content: {application/json: {schema: {$ref: '#/components/schemas/BatchResult'}}}}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: readBatches
      x-right: read topic
      tags: [Records]
      summary: Read Kafka v2 record batches as stored
      description: |
        As in Kafka, the first batch may start before the requested offset. Returns an empty body if no record arrives
        within `waitMs`. Use `readPartition` to get the records as JSON.
      parameters:
        - {name: offset, in: query, description: "An offset, earliest (the default), latest, or -K for the last K records", schema: {type: string, pattern: '^(earliest|latest|-?[0-9]{1,19})$'}}
        - {name: at, in: query, description: "Start at the first record with this timestamp or a later one (RFC 3339, a date, a time ago such as -5m, or milliseconds since 1970). Use instead of offset", schema: {type: string, maxLength: 64}}
        - {$ref: '#/components/parameters/MaxBytes'}
        - {$ref: '#/components/parameters/WaitMs'}
        - {$ref: '#/components/parameters/Isolation'}
      responses:
        '200':
          description: Complete record batches
          headers:
            Jofka-Next-Offset: {description: Offset to continue from, schema: {type: integer, format: int64}}
            Jofka-High-Watermark: {description: High watermark. Records before this offset are replicated, schema: {type: integer, format: int64}}
            Jofka-Last-Stable-Offset: {description: Last stable offset. readCommitted returns records before this offset, schema: {type: integer, format: int64}}
            Jofka-Log-Start-Offset: {description: First offset in the partition, schema: {type: integer, format: int64}}
          content: {application/vnd.jofka.record-batches: {schema: {type: string, format: binary}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/records/fetch:
    post:
      operationId: fetchRecords
      x-right: inside
      tags: [Records]
      summary: Read from multiple partitions and topics
      description: |
        With `application/vnd.jofka.partition-batches`, the response contains Kafka v2 record batches, for clients that
        decode them themselves. It has one part for each position, in request order. All integers are big-endian:

        * kind (1 byte): 0 for batches, 1 for a problem; 2 more if a topic id follows
        * topic id (16 bytes), if the partition exists and the request has the header `Jofka-Topic-Ids: true`
        * next offset, log start offset, last stable offset and high watermark (8 bytes each), -1 if unknown
        * size of the payload (4 bytes)
        * payload: complete batches, or a Problem as JSON

        The first batch may start before the requested offset. Control batches are included. Batches of aborted
        transactions are included only with `readUncommitted`. Of the options in the request, only `maxBytes`, `waitMs`
        and `isolation` apply.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/FetchRequest'}}}}
      responses:
        '200':
          description: A page of records, or record batches
          content:
            application/json: {schema: {$ref: '#/components/schemas/TopicRecordPage'}}
          x-other-content:
            application/vnd.jofka.partition-batches: {schema: {type: string, format: binary}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- offsets
  /api/v1/topics/{topic}/offsets:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: listOffsets
      x-right: describe topic
      tags: [Offsets]
      summary: List the offsets of all partitions at a position or time
      parameters:
        - {name: at, in: query, description: "earliest, latest, maxTimestamp, or a time (RFC 3339, a date, a time ago such as -5m, or milliseconds since 1970)", schema: {type: string, maxLength: 64, default: latest}}
        - {$ref: '#/components/parameters/Isolation'}
      responses:
        '200': {description: One entry per partition, content: {application/json: {schema: {$ref: '#/components/schemas/TopicOffsets'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/truncate:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: emptyTopic
      x-right: delete topic
      tags: [Offsets]
      summary: Delete all records of a topic
      description: The topic keeps its configuration and its groups, and new records continue its offsets.
      parameters: [{$ref: '#/components/parameters/DryRun'}]
      responses:
        '200': {description: "What was deleted, or would be (dry run)", content: {application/json: {schema: {$ref: '#/components/schemas/EmptiedTopic'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/topics/{topic}/partitions/{partition}/truncate:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    post:
      operationId: truncatePartition
      x-right: delete topic
      tags: [Offsets]
      summary: Delete records before an offset
      parameters: [{$ref: '#/components/parameters/DryRun'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TruncateSpec'}}}}
      responses:
        '200': {description: "The new log start offset, or what it would be (dry run)", content: {application/json: {schema: {$ref: '#/components/schemas/TruncateResult'}}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- producers
  /api/v1/producers:
    post:
      operationId: createProducer
      x-right: write any topic or idempotent-write cluster
      tags: [Producers]
      summary: Allocate a producer id for idempotent produce requests
      responses:
        '201': {description: "A new, unique producer id", content: {application/json: {schema: {$ref: '#/components/schemas/Producer'}}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- groups
  /api/v1/groups:
    get:
      operationId: listGroups
      x-right: inside
      tags: [Groups]
      summary: List consumer groups
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/PageToken'}
        - {name: complete, in: query, description: Fail with 403 instead of leaving out groups that the caller may not describe, schema: {type: boolean, default: false}}
        - {name: namePrefix, in: query, description: Return only groups whose name starts with this prefix, schema: {type: string, maxLength: 249}}
        - {name: nameContains, in: query, description: Return only groups whose name contains this text, schema: {type: string, maxLength: 249}}
        - {name: state, in: query, description: "Return only groups in one of these states: empty, preparingRebalance, completingRebalance, reconciling, stable, notReady", style: form, explode: false, schema: {type: array, maxItems: 8, items: {type: string}}}
        - {name: figures, in: query, description: Include the recent lag of each group, schema: {type: boolean}}
        - {name: lag, in: query, description: "Include the current lag of each group in its figures, also in seconds. This reads the logs", schema: {type: boolean, default: false}}
      responses:
        '200': {description: "A page of groups, sorted by name", content: {application/json: {schema: {$ref: '#/components/schemas/GroupPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}:
    parameters: [{$ref: '#/components/parameters/Group'}]
    get:
      operationId: getGroup
      x-right: describe group
      tags: [Groups]
      summary: Get a group
      responses:
        '200': {description: The group, content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteGroup
      x-right: delete group
      tags: [Groups]
      summary: Delete an empty group and its committed offsets
      parameters: [{$ref: '#/components/parameters/DryRun'}]
      responses:
        '200': {description: The committed offsets that would be deleted (dry run), content: {application/json: {schema: {$ref: '#/components/schemas/GroupOffsetPage'}}}}
        '204': {description: Deleted}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}/lag:
    parameters: [{$ref: '#/components/parameters/Group'}]
    get:
      operationId: getGroupLag
      x-right: describe group
      tags: [Groups]
      summary: Get the lag of a group by partition, in records and seconds
      responses:
        '200': {description: The lag, content: {application/json: {schema: {$ref: '#/components/schemas/GroupLag'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}/lag/history:
    parameters: [{$ref: '#/components/parameters/Group'}]
    get:
      operationId: getGroupLagHistory
      x-right: describe group
      tags: [Groups]
      summary: Get the lag of a group over the last ten minutes
      description: |
        The lag is sampled every 5 seconds. The history covers the time since this node started, and has no sample for
        times at which the lag was unknown.
      responses:
        '200': {description: "The samples, oldest first", content: {application/json: {schema: {$ref: '#/components/schemas/LagHistory'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}/offsets:
    parameters: [{$ref: '#/components/parameters/Group'}]
    get:
      operationId: listGroupOffsets
      x-right: describe group
      tags: [Groups]
      summary: List the committed offsets of a group
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: A page of offsets, content: {application/json: {schema: {$ref: '#/components/schemas/GroupOffsetPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: resetGroupOffsets
      x-right: read group, inside
      tags: [Groups]
      summary: Reset the committed offsets of an empty group
      description: |
        Set exactly one of `to`, `shiftBy` and `offsets`. Without `topics`, `to` and `shiftBy` apply to every partition
        with a committed offset. An offset outside the range of a partition is set to the start or end of that
        partition. If `to` is a number that is not an offset in any partition, it is interpreted as a time in
        milliseconds if possible, and rejected otherwise.
      parameters: [{$ref: '#/components/parameters/DryRun'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/OffsetReset'}}}}
      responses:
        '200': {description: The planned changes (dry run) or the applied changes, content: {application/json: {schema: {$ref: '#/components/schemas/OffsetResetResult'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteGroupOffsets
      x-right: delete group, inside
      tags: [Groups]
      summary: Delete committed offsets of topics that no member subscribes to
      parameters:
        - {name: topics, in: query, description: Delete only the offsets of these topics, style: form, explode: false, schema: {type: array, maxItems: 1000, items: {type: string}}}
        - {$ref: '#/components/parameters/DryRun'}
      responses:
        '200': {description: The committed offsets that would be deleted (dry run), content: {application/json: {schema: {$ref: '#/components/schemas/GroupOffsetPage'}}}}
        '204': {description: Deleted}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}/members:
    parameters: [{$ref: '#/components/parameters/Group'}]
    get:
      operationId: listMembers
      x-right: describe group
      tags: [Groups]
      summary: List the members of a group and their assignments
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: A page of members, content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}/members/{member}:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Member'}]
    get:
      operationId: getMember
      x-right: describe group
      tags: [Groups]
      summary: Get a group member
      responses:
        '200': {description: The member, content: {application/json: {schema: {$ref: '#/components/schemas/Member'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: joinGroup
      x-right: read group, inside
      tags: [Groups]
      summary: Join or rejoin a group
      description: |
        The caller chooses the member name, so the request can be repeated on every node. It fences the member's earlier
        cursors, and returns one that starts at the committed offsets. The response is sent when partitions are assigned, when the assignment has none
        for this member, or after `waitMs`.
      parameters:
        - {name: waitMs, in: query, description: How long to wait for partitions that another member has not released yet, schema: {type: integer, format: int32, minimum: 0, maximum: 60000, default: 3000}}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MemberSpec'}}}}
      responses:
        '200': {description: The membership, content: {application/json: {schema: {$ref: '#/components/schemas/Membership'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: leaveGroup
      x-right: read group
      tags: [Groups]
      summary: Leave a group
      description: |
        Leaving does not commit offsets, so first commit the records that you have processed since the last poll. Works
        for members of every protocol.
      responses:
        '204': {description: The member has left}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}/members/{member}/poll:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Member'}]
    post:
      operationId: pollRecords
      x-right: read group, inside
      tags: [Groups]
      summary: Read the next records of a member and send a heartbeat
      description: |
        A poll commits the position of the cursor in the request, then reads on. The records in a response are therefore
        committed by the next poll, which gives at-least-once delivery. Repeating a poll on any node returns the same
        records.

        Errors:

        * 404 `UNKNOWN_MEMBER_ID`: the session of the member has expired. Rejoin the group.
        * 409 `FENCED_MEMBER_EPOCH`: the cursor is outdated. The response contains the current `memberEpoch` and
          `assignment`. Rejoin the group to get a new cursor.
        * 409 `FENCED_INSTANCE_ID`: a later join has taken over the member. Stop, unless that join was your own.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PollRequest'}}}}
      responses:
        '200': {description: Records and the cursor after them, content: {application/json: {schema: {$ref: '#/components/schemas/PollResult'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}/members/{member}/records:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Member'}]
    get:
      operationId: streamMemberRecords
      x-right: read group, inside
      tags: [Groups]
      summary: Stream the records of a member
      description: |
        The id of each event is the cursor after it. As with a poll, the position of `cursor` is committed; that of `Last-Event-ID` is not.
        While the stream is open, commit with the id of the last event that you have processed. The events are those of
        `readTopic`, plus `assignment` when the partitions of the member change.

        To get pages, use `pollRecords`.
      parameters:
        - {name: cursor, in: query, description: Cursor from a previous response or event, schema: {type: string, maxLength: 65536}}
        - {name: Last-Event-ID, in: header, description: Cursor from which to resume a stream. Takes precedence over cursor, schema: {type: string, maxLength: 65536}}
        - {$ref: '#/components/parameters/Isolation'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/KeyFormat'}
        - {$ref: '#/components/parameters/ValueFormat'}
        - {$ref: '#/components/parameters/Longs'}
        - {$ref: '#/components/parameters/MaxValueBytes'}
        - {$ref: '#/components/parameters/ReaderVersion'}
      responses:
        '200':
          description: A stream of records
          content:
            text/event-stream:
              schema: {type: string, description: Events whose id is the cursor after them}
              x-item-schema: {$ref: '#/components/schemas/LogRecord'}
              x-event-schemas:
                record: {$ref: '#/components/schemas/LogRecord'}
                assignment: {$ref: '#/components/schemas/Membership'}
                lagged: {$ref: '#/components/schemas/LaggedEvent'}
                unavailable: {$ref: '#/components/schemas/UnavailablePartition'}
                problem: {$ref: '#/components/schemas/Problem'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}/members/{member}/heartbeat:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Member'}]
    post:
      operationId: sendHeartbeat
      x-right: read group
      tags: [Groups]
      summary: Send a heartbeat without reading records
      description: |
        Does not commit offsets. With `waitMs`, the response is sent when the partitions of the member change, or after
        that time.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/HeartbeatRequest'}}}}
      responses:
        '200': {description: The membership, content: {application/json: {schema: {$ref: '#/components/schemas/Membership'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}/members/{member}/commit:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Member'}]
    post:
      operationId: commitOffsets
      x-right: read group, inside
      tags: [Groups]
      summary: Commit the position of a cursor, or given offsets, and send a heartbeat
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CommitRequest'}}}}
      responses:
        '200': {description: The membership, content: {application/json: {schema: {$ref: '#/components/schemas/Membership'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/groups/{group}/members/{member}/seek:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Member'}]
    post:
      operationId: seekOffsets
      x-right: read group, inside
      tags: [Groups]
      summary: Change the positions of a member and send a heartbeat
      description: The next poll with the returned cursor commits the new positions and reads from them.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SeekRequest'}}}}
      responses:
        '200': {description: The membership with a new cursor, content: {application/json: {schema: {$ref: '#/components/schemas/Membership'}}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- queues
  /api/v1/queues:
    get:
      operationId: listQueues
      x-right: inside
      tags: [Queues]
      summary: List queues
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/PageToken'}
        - {name: complete, in: query, description: Fail with 403 instead of leaving out queues that the caller may not describe, schema: {type: boolean, default: false}}
        - {name: namePrefix, in: query, description: Return only queues whose name starts with this prefix, schema: {type: string, maxLength: 249}}
      responses:
        '200': {description: "A page of queues, sorted by name", content: {application/json: {schema: {$ref: '#/components/schemas/QueuePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    get:
      operationId: getQueue
      x-right: describe group
      tags: [Queues]
      summary: Get a queue and count its records
      responses:
        '200': {description: "The queue", content: {application/json: {schema: {$ref: '#/components/schemas/QueueInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setQueue
      x-right: alter-configs group, inside
      tags: [Queues]
      summary: Create or change a queue
      description: |
        A new queue starts at the earliest records, reads only committed ones, honours delays, backs off after failures and
        keeps dead records. The caller must be allowed to read its topics, and to write to its dead-letter topic. If a deleted queue
        of this name has finished jobs of one of the topics, or a standby link has copied one,
        the request must set `share.auto.offset.reset`.
      parameters:
        - {name: force, in: query, description: Also remove topics that have unfinished or dead jobs, schema: {type: boolean, default: false}}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/QueueSpec'}}}}
      responses:
        '200': {description: "Changed", content: {application/json: {schema: {$ref: '#/components/schemas/QueueInfo'}}}}
        '201': {description: "Created", content: {application/json: {schema: {$ref: '#/components/schemas/QueueInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteQueue
      x-right: delete group
      tags: [Queues]
      summary: Delete a queue with its configuration and push
      responses:
        '204': {description: "Deleted. The topics and their records stay"}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/receive:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    post:
      operationId: receiveRecords
      x-right: read group, inside
      tags: [Queues]
      summary: Lock and return the next records
      description: |
        The acknowledgements in the request apply first. If one fails, the response is 409 `LOCK_LOST` with their `results`, and no
        records are locked. A record that is not acknowledged before its lock ends is delivered again.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ReceiveRequest'}}}}
      responses:
        '200': {description: "The records, which may be none", content: {application/json: {schema: {$ref: '#/components/schemas/ReceiveResult'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/acknowledge:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    post:
      operationId: acknowledgeRecords
      x-right: read group, inside
      tags: [Queues]
      summary: Accept, release or reject records, or extend their locks
      description: |
        A receipt is valid until its record is delivered again, redriven or reset. The request can be repeated.
        If an acknowledgement fails, the others still apply, and the response is 409 `LOCK_LOST` with the `results` of all.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AcknowledgeRequest'}}}}
      responses:
        '200': {description: "All acknowledgements applied", content: {application/json: {schema: {$ref: '#/components/schemas/AcknowledgeResult'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/records:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    get:
      operationId: listQueueRecords
      x-right: read group, inside
      tags: [Queues]
      summary: List the records in one state or with one key, without locking them
      description: |
        A page can be short or empty. The list ends with the page that has no `nextPageToken`.
      parameters:
        - {name: state, in: query, description: "The state of the records. By default ready, with a reason dead, and with a key all of these. The delayed ones are scheduled before their first attempt; retrying ones wait for another", schema: {type: string, enum: [ready, locked, delayed, dying, dead, scheduled, retrying]}}
        - {name: key, in: query, description: Only the records with this key, schema: {type: string, maxLength: 4096}}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/PageToken'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/KeyFormat'}
        - {$ref: '#/components/parameters/ValueFormat'}
        - {$ref: '#/components/parameters/Longs'}
        - {$ref: '#/components/parameters/MaxValueBytes'}
        - {$ref: '#/components/parameters/ReaderVersion'}
        - {name: reason, in: query, description: "Only the records with this text in the reason of their last failure, in any case", schema: {type: string, maxLength: 256}}
      responses:
        '200': {description: "A page of records", content: {application/json: {schema: {$ref: '#/components/schemas/QueueRecordPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/redrive:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    post:
      operationId: redriveRecords
      x-right: read group, inside
      tags: [Queues]
      summary: Requeue dead or done records, or run waiting ones now
      description: |
        The records keep their offsets. The delivery count of dead ones starts at zero.
      parameters:
        - {$ref: '#/components/parameters/DryRun'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/DeadRecords'}}}}
      responses:
        '200': {description: "The number of records", content: {application/json: {schema: {$ref: '#/components/schemas/RecordCount'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/discard:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    post:
      operationId: discardRecords
      x-right: read group, inside
      tags: [Queues]
      summary: Cancel records, or purge all dead ones or the repeats
      parameters:
        - {$ref: '#/components/parameters/DryRun'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/DeadRecords'}}}}
      responses:
        '200': {description: "The number of records", content: {application/json: {schema: {$ref: '#/components/schemas/RecordCount'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/reset:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    post:
      operationId: resetQueue
      x-right: read group, inside
      tags: [Queues]
      summary: Continue at other offsets
      description: |
        Going back delivers the finished and dead records from there on again, except cancelled ones, and leaves waiting records as they are. Going forward skips all earlier records. A reset to a time only goes back. The queue must have no share consumers and no locked records.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/QueueReset'}}}}
      responses:
        '200': {description: "The queue", content: {application/json: {schema: {$ref: '#/components/schemas/QueueInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/jobs/{topic}/{partition}/{offset}:
    parameters: [{$ref: '#/components/parameters/Queue'}, {$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}, {name: offset, in: path, required: true, description: Offset of the record, schema: {type: integer, format: int64, minimum: 0}}]
    get:
      operationId: getJob
      x-right: read group, inside
      tags: [Queues]
      summary: Look up what has become of one record
      responses:
        '200': {description: Its state, content: {application/json: {schema: {$ref: '#/components/schemas/JobStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/schedules:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    get:
      operationId: listSchedules
      x-right: read group, inside
      tags: [Queues]
      summary: List the schedules of a queue
      parameters:
        - {$ref: '#/components/parameters/PageToken'}
      responses:
        '200': {description: The schedules, content: {application/json: {schema: {$ref: '#/components/schemas/ScheduleList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/schedules/{schedule}:
    parameters: [{$ref: '#/components/parameters/Queue'}, {name: schedule, in: path, required: true, description: Schedule name, schema: {type: string, minLength: 1, maxLength: 249}}]
    put:
      operationId: setSchedule
      x-right: alter-configs group, inside
      tags: [Queues]
      summary: Produce a record at the times of a cron expression
      description: "Creates or replaces a schedule. It runs with the rights of the caller, who must be allowed to write to the topic."
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ScheduleSpec'}}}}
      responses:
        '200': {description: The schedule, content: {application/json: {schema: {$ref: '#/components/schemas/ScheduleInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateSchedule
      x-right: alter-configs group, inside
      tags: [Queues]
      summary: Pause, resume or rewind a schedule
      description: "To resume or rewind it, the caller must be allowed to write to its topic."
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SchedulePatch'}}}}
      responses:
        '200': {description: The schedule, content: {application/json: {schema: {$ref: '#/components/schemas/ScheduleInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteSchedule
      x-right: alter-configs group
      tags: [Queues]
      summary: Delete a schedule
      responses:
        '204': {description: Deleted}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/push/attempts:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    get:
      operationId: listPushAttempts
      x-right: read group, inside
      tags: [Queues]
      summary: List the recent requests to a webhook
      description: "At most 100, since the current coordinator took over the queue."
      responses:
        '200': {description: The attempts, content: {application/json: {schema: {$ref: '#/components/schemas/PushAttemptList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/push/test:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    post:
      operationId: testQueuePush
      x-right: alter-configs group
      tags: [Queues]
      summary: Post a signed test message to a webhook
      description: "Its result changes nothing in the queue."
      responses:
        '200': {description: What the endpoint has answered, content: {application/json: {schema: {$ref: '#/components/schemas/PushAttempt'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/push:
    parameters: [{$ref: '#/components/parameters/Queue'}]
    put:
      operationId: setQueuePush
      x-right: alter-configs group, inside
      tags: [Queues]
      summary: Post the records of a queue to a webhook
      description: |
        The URL must be in `jofka.push.allow`. Requests are signed as Standard Webhooks 1.0 describes. The push runs with the
        rights of the caller, who must be allowed to read the queue and its topics.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PushSpec'}}}}
      responses:
        '200': {description: "The push. A new secret is shown only in this response", content: {application/json: {schema: {$ref: '#/components/schemas/Push'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteQueuePush
      x-right: alter-configs group
      tags: [Queues]
      summary: Stop posting records
      responses:
        '204': {description: "Deleted"}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- nodes
  /api/v1/nodes:
    parameters: [{$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: listNodes
      x-right: login
      tags: [Nodes]
      summary: List nodes
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: "A page of nodes, sorted by id", content: {application/json: {schema: {$ref: '#/components/schemas/NodePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/resilience:
    parameters: [{$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: getResilience
      x-right: describe cluster
      tags: [Nodes]
      summary: Check whether the cluster survives the loss of each node and rack
      description: |
        The cluster survives a loss if a majority of its voters remains, and every partition keeps enough in-sync replicas
        to take writes. A node without contact to the quorum answers too, and says so.
      responses:
        '200': {description: The result, content: {application/json: {schema: {$ref: '#/components/schemas/Resilience'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/nodes/{node}:
    parameters: [{$ref: '#/components/parameters/Node'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: getNode
      x-right: login
      tags: [Nodes]
      summary: Get a node
      responses:
        '200': {description: The node, content: {application/json: {schema: {$ref: '#/components/schemas/Node'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/nodes/{node}/configs:
    parameters: [{$ref: '#/components/parameters/NodeOrDefault'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: listNodeConfigs
      x-right: describe-configs cluster
      tags: [Nodes]
      summary: List the dynamic configurations of a node, or the defaults for all nodes
      description: Only a node knows the values with which it was started, so the response is 503 if it does not answer.
      responses:
        '200': {description: "The configurations, sorted by name", content: {application/json: {schema: {$ref: '#/components/schemas/ConfigPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateNodeConfigs
      x-right: alter-configs cluster
      tags: [Nodes]
      summary: Change the dynamic configurations of a node, or the defaults for all nodes
      parameters: [{$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      requestBody:
        required: true
        content:
          application/merge-patch+json: {schema: {$ref: '#/components/schemas/ConfigPatch'}}
          application/json: {schema: {$ref: '#/components/schemas/ConfigPatch'}}
      responses:
        '200':
          description: The updated configurations, or the unchanged ones (dry run)
          headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConfigPage'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/nodes/{node}/drain:
    parameters: [{$ref: '#/components/parameters/Node'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: drainNode
      x-right: alter cluster
      tags: [Nodes]
      summary: Move partition leadership away from a node
      description: |
        When the response is sent, the leaders have moved. The node keeps its replicas in sync, but gets no new replicas
        until it is resumed. It still leads the partitions that no other node can lead (`leaders` in the response).
      parameters: [{$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      responses:
        '200':
          description: The updated node, or the unchanged node (dry run)
          headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Node'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/nodes/{node}/resume:
    parameters: [{$ref: '#/components/parameters/Node'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: resumeNode
      x-right: alter cluster
      tags: [Nodes]
      summary: Resume a drained node, or cancel its decommissioning
      description: |
        The node becomes a leader again in the next round of preferred leader elections. Replica moves that have already
        started continue.
      parameters: [{$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      responses:
        '200':
          description: The updated node, or the unchanged node (dry run)
          headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Node'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/nodes/{node}/decommission:
    parameters: [{$ref: '#/components/parameters/Node'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    post:
      operationId: decommissionNode
      x-right: alter cluster
      tags: [Nodes]
      summary: Move all replicas away from a node permanently
      description: |
        The node is drained, and the controller moves its replicas to other nodes in batches. The process survives node
        failures. Stop the node when it holds no more replicas, and the cluster removes its registration, unless the
        node is a voter. The request is rejected if no other node can take a replica of some partition. Use `resume` to
        cancel.
      parameters: [{$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      responses:
        '200': {description: The planned work (dry run), content: {application/json: {schema: {$ref: '#/components/schemas/Decommission'}}}}
        '202':
          description: Started. Location is the address of the progress
          headers: {Location: {$ref: '#/components/headers/Location'}, Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Decommission'}}}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: getDecommission
      x-right: describe cluster
      tags: [Nodes]
      summary: Get the progress of a decommission
      description: Responds with 404 `UNKNOWN_NODE` once the node is removed.
      responses:
        '200': {description: The progress, content: {application/json: {schema: {$ref: '#/components/schemas/Decommission'}}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- raft
  /api/v1/tier:
    get:
      operationId: getTier
      x-right: describe cluster
      tags: [Tiering]
      summary: Get the state of tiered storage
      responses:
        '200': {description: The state, content: {application/json: {schema: {$ref: '#/components/schemas/TierStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/tier/generations:
    get:
      operationId: listGenerations
      x-right: describe cluster
      tags: [Tiering]
      summary: List the clusters that have backups in the object store
      responses:
        '200': {description: "The generations, newest first", content: {application/json: {schema: {$ref: '#/components/schemas/TierGenerations'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/tier/adopt:
    post:
      operationId: adoptGenerations
      x-right: alter cluster
      tags: [Tiering]
      summary: Check that a restored cluster no longer needs its source
      description: Needs a super user, and changes nothing. Waits up to 20 seconds for tiered records to be copied.
      responses:
        '204': {description: The source is not needed}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/links:
    get:
      operationId: listLinks
      x-right: describe cluster
      tags: [Links]
      summary: List the links
      description: "Does not ask the sources, so topics have no lag and links no notes."
      responses:
        '200': {description: The links, content: {application/json: {schema: {$ref: '#/components/schemas/LinkList'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createLink
      x-right: alter cluster
      tags: [Links]
      summary: Create a link
      description: "Every broker needs the file NAME.properties in jofka.links.dir, with the settings of a Kafka client for the source."
      parameters: [{$ref: '#/components/parameters/DryRun'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/LinkSpec'}}}}
      responses:
        '200': {description: What the link would copy (dry run), content: {application/json: {schema: {$ref: '#/components/schemas/LinkInfo'}}}}
        '201': {description: Created, content: {application/json: {schema: {$ref: '#/components/schemas/LinkInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/links/{link}:
    parameters: [{$ref: '#/components/parameters/Link'}]
    get:
      operationId: getLink
      x-right: describe cluster
      tags: [Links]
      summary: Get a link with the lag of its topics
      responses:
        '200': {description: The link, content: {application/json: {schema: {$ref: '#/components/schemas/LinkInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateLink
      x-right: alter cluster
      tags: [Links]
      summary: Pause, resume or change a link
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/LinkPatch'}}}}
      responses:
        '200': {description: The link, content: {application/json: {schema: {$ref: '#/components/schemas/LinkInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteLink
      x-right: alter cluster
      tags: [Links]
      summary: Delete a link
      description: "Its topics must be promoted or deleted."
      responses:
        '204': {description: Deleted}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/links/{link}/promote:
    parameters: [{$ref: '#/components/parameters/Link'}]
    post:
      operationId: promoteLink
      x-right: alter cluster
      tags: [Links]
      summary: Make copies writable
      description: "Waits until the copies equal the source, whose clients must be stopped, and promotes all of them or none. Responds when they accept records."
      parameters: [{$ref: '#/components/parameters/DryRun'}, {name: waitMs, in: query, description: How long to wait for the copies, schema: {type: integer, format: int32, minimum: 0, maximum: 600000, default: 30000}}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PromotionSpec'}}}}
      responses:
        '200': {description: The promoted topics, content: {application/json: {schema: {$ref: '#/components/schemas/Promotion'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/links/{link}/reset:
    parameters: [{$ref: '#/components/parameters/Link'}]
    post:
      operationId: resetLink
      x-right: alter cluster
      tags: [Links]
      summary: Delete copies and copy them again
      description: "The records of the copies and the offsets of groups in them are deleted. The source must have the topics. It also ends a rehearsal."
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/LinkReset'}}}}
      responses:
        '200': {description: The link, content: {application/json: {schema: {$ref: '#/components/schemas/LinkInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/backups:
    get:
      operationId: listBackups
      x-right: describe cluster
      tags: [Tiering]
      summary: List the backups in a store
      parameters: [{name: url, in: query, description: "jofka.backup.url, which is the default, jofka.tier.url or jofka.restore.url", schema: {type: string}}]
      responses:
        '200': {description: The backups of all clusters, content: {application/json: {schema: {$ref: '#/components/schemas/BackupList'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createBackup
      x-right: alter cluster
      tags: [Tiering]
      summary: Back up the cluster to its store
      description: "Responds when the backup is complete."
      responses:
        '200': {description: The backup, content: {application/json: {schema: {$ref: '#/components/schemas/BackupInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteBackups
      x-right: alter cluster
      tags: [Tiering]
      summary: Delete backups of this cluster, with the records that only they have
      description: "Give either `at` or `before`."
      parameters:
        - {name: at, in: query, description: The backup of exactly this time, schema: {type: string, maxLength: 64}}
        - {name: before, in: query, description: "All backups before this time: RFC 3339, or a time ago such as 2d", schema: {type: string, maxLength: 64}}
        - {$ref: '#/components/parameters/DryRun'}
      responses:
        '200': {description: The deleted backups, content: {application/json: {schema: {$ref: '#/components/schemas/BackupList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/backups/content:
    get:
      operationId: getBackupContent
      x-right: describe cluster, inside
      tags: [Tiering]
      summary: Get the topics, groups and queues in a backup
      description: "Has those whose configurations the caller may describe."
      parameters:
        - {name: url, in: query, description: "jofka.backup.url, which is the default, jofka.tier.url or jofka.restore.url", schema: {type: string}}
        - {name: generation, in: query, description: "The cluster, if the store has several", schema: {type: string, maxLength: 64}}
        - {name: at, in: query, description: "The newest backup up to this time: RFC 3339, or a time ago such as 1h", schema: {type: string, maxLength: 64}}
      responses:
        '200': {description: The content, content: {application/json: {schema: {$ref: '#/components/schemas/BackupContent'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/backups/transfers:
    post:
      operationId: startTransfer
      x-right: inside
      tags: [Tiering]
      summary: Begin a backup into a folder of the client, or a restore from one
      description: "Needs the rights to what is saved or restored. Answer the calls of the transfer until it has a result."
      parameters: [{$ref: '#/components/parameters/DryRun'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BackupTransferSpec'}}}}
      responses:
        '200': {description: The transfer, content: {application/json: {schema: {$ref: '#/components/schemas/BackupTransfer'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/backups/transfers/{transfer}:
    parameters: [{name: transfer, in: path, required: true, description: The id of the transfer, schema: {type: string, maxLength: 60}}]
    post:
      operationId: continueTransfer
      x-right: inside
      tags: [Tiering]
      summary: Answer a call of a transfer, and wait a few seconds for the next one
      description: "Only for the user who has begun it. It ends after 20 seconds without a request. If it has failed, the response is its problem."
      parameters: [{name: call, in: query, description: The number of the call that the body answers; 0 for none, schema: {type: integer, format: int32, minimum: 0, default: 0}}]
      requestBody: {content: {application/octet-stream: {schema: {type: string, format: binary}}}}
      responses:
        '200': {description: The transfer, content: {application/json: {schema: {$ref: '#/components/schemas/BackupTransfer'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/backups/transfers/{transfer}/content:
    parameters: [{name: transfer, in: path, required: true, description: The id of the transfer, schema: {type: string, maxLength: 60}}]
    get:
      operationId: getTransferContent
      x-right: inside
      tags: [Tiering]
      summary: Get the bytes that a call of a transfer wants written
      parameters: [{name: call, in: query, description: The number of the call, schema: {type: integer, format: int32, minimum: 0, default: 0}}]
      responses:
        '200': {description: The content of the file, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/backups/status:
    get:
      operationId: getBackupStatus
      x-right: describe cluster
      tags: [Tiering]
      summary: Get the time of the last backup and the progress of a restore
      responses:
        '200': {description: The state, content: {application/json: {schema: {$ref: '#/components/schemas/BackupStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/backups/verify:
    post:
      operationId: verifyBackup
      x-right: alter cluster
      tags: [Tiering]
      summary: Read everything that a restore would need
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BackupChoice'}}}}
      responses:
        '200': {description: The backup with its damage, content: {application/json: {schema: {$ref: '#/components/schemas/BackupInfo'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/backups/restore:
    post:
      operationId: restoreBackup
      x-right: alter cluster
      tags: [Tiering]
      summary: Restore topics, queues, groups, users and ACLs, or the cluster from a store
      description: "Needs a super user, and only reads its source. If the request fails, repeat it: it continues where it stopped."
      parameters: [{$ref: '#/components/parameters/DryRun'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BackupRestoreSpec'}}}}
      responses:
        '200': {description: What is restored, content: {application/json: {schema: {$ref: '#/components/schemas/RestoreReport'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/raft:
    get:
      operationId: getRaft
      x-right: describe cluster
      tags: [Raft]
      summary: Get the state of the quorum as seen by this node
      responses:
        '200': {description: The quorum, content: {application/json: {schema: {$ref: '#/components/schemas/RaftStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/raft/log:
    get:
      operationId: listMetadataRecords
      x-right: describe cluster
      tags: [Raft]
      summary: List committed records of the metadata log
      description: |
        A node keeps the last 10,000 records that it has applied since it started. Without `from`, returns the newest
        records. Records are always sorted by index.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {name: from, in: query, description: Return only records with this index or a higher one, schema: {type: integer, format: int64, minimum: 0}}
        - {name: type, in: query, description: "Return only records of these types, for example topic, partitionChange", style: form, explode: false, schema: {type: array, maxItems: 32, items: {type: string, maxLength: 32}}}
      responses:
        '200': {description: A page of records, content: {application/json: {schema: {$ref: '#/components/schemas/MetadataRecordPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/raft/snapshots:
    get:
      operationId: listRaftSnapshots
      x-right: describe cluster
      tags: [Raft]
      summary: List the metadata snapshots on this node, newest first
      responses:
        '200': {description: The snapshots, content: {application/json: {schema: {$ref: '#/components/schemas/RaftSnapshotPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createRaftSnapshot
      x-right: alter cluster
      tags: [Raft]
      summary: Write a metadata snapshot
      responses:
        '201':
          description: Written
          headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/RaftSnapshot'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/raft/transfer-leadership:
    post:
      operationId: transferLeadership
      x-right: alter cluster
      tags: [Raft]
      summary: Transfer leadership of the quorum to another voter
      description: |
        Returns when the voter is the leader. Metadata cannot change during the transfer. Partition leaders are not
        affected.
      parameters: [{$ref: '#/components/parameters/TimeoutMs'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TransferSpec'}}}}
      responses:
        '200': {description: The quorum, content: {application/json: {schema: {$ref: '#/components/schemas/RaftStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/raft/finish-upgrade:
    post:
      operationId: finishUpgrade
      x-right: alter cluster
      tags: [Raft]
      summary: Let the cluster use the metadata formats of this version
      description: |
        Call this when all nodes have been upgraded and will not go back. Afterwards, nodes of earlier versions cannot join.
      parameters: [{$ref: '#/components/parameters/TimeoutMs'}]
      responses:
        '200': {description: The new level, headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}, content: {application/json: {schema: {$ref: '#/components/schemas/MetadataLevel'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/raft/voters/{node}:
    parameters: [{$ref: '#/components/parameters/Node'}]
    post:
      operationId: addVoter
      x-right: alter cluster
      tags: [Raft]
      summary: Add a voter to the quorum
      description: |
        Controllers in `server.cluster.peers` become voters by themselves, unless they were removed.
        The node must be a running controller that has the metadata. Returns when the change is committed.
        Adding a node that is already a voter succeeds.
      parameters: [{$ref: '#/components/parameters/DryRun'}]
      responses:
        '200': {description: The quorum, content: {application/json: {schema: {$ref: '#/components/schemas/RaftStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeVoter
      x-right: alter cluster
      tags: [Raft]
      summary: Remove a voter from the quorum
      description: |
        The node does not vote again until it is added, even if `server.cluster.peers` lists it.
        A leader first hands over its leadership, and a majority of the remaining voters must be
        running. Removing a node that is not a voter succeeds.
      parameters: [{$ref: '#/components/parameters/DryRun'}]
      responses:
        '200': {description: The quorum, content: {application/json: {schema: {$ref: '#/components/schemas/RaftStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- reassignments
  /api/v1/reassignments:
    parameters: [{$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: listReassignments
      x-right: describe cluster
      tags: [Reassignments]
      summary: List ongoing reassignments
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: A page of reassignments, content: {application/json: {schema: {$ref: '#/components/schemas/ReassignmentPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createReassignment
      x-right: alter cluster
      tags: [Reassignments]
      summary: Move replicas to given nodes, or balance them
      description: |
        All moves are validated before any of them starts. A partition keeps its current replicas until the new ones are
        in sync, then the old ones are removed. Reassignments are stored in the cluster metadata and survive node
        failures.
      parameters: [{$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ReassignmentSpec'}}}}
      responses:
        '200': {description: The planned reassignments (dry run), content: {application/json: {schema: {$ref: '#/components/schemas/ReassignmentPage'}}}}
        '202':
          description: Started. Location is the address of the ongoing reassignments
          headers: {Location: {$ref: '#/components/headers/Location'}, Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ReassignmentPage'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/reassignments/{topic}/{partition}:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    delete:
      operationId: cancelReassignment
      x-right: alter cluster
      tags: [Reassignments]
      summary: Cancel an ongoing reassignment
      parameters: [{$ref: '#/components/parameters/TimeoutMs'}]
      responses:
        '204': {description: Cancelled, headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/balance:
    parameters: [{$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: getBalance
      x-right: describe cluster
      tags: [Reassignments]
      summary: Get the balancer's state and its proposed moves
      responses:
        '200': {description: The state on the active controller, content: {application/json: {schema: {$ref: '#/components/schemas/BalanceStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setBalanceMode
      x-right: alter cluster
      tags: [Reassignments]
      summary: Set the balancer's mode
      description: The mode is stored in the cluster metadata and overrides jofka.balance.mode. Ongoing moves continue.
      parameters: [{$ref: '#/components/parameters/TimeoutMs'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BalanceSpec'}}}}
      responses:
        '204': {description: Set, headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/balance/pins:
    parameters: [{$ref: '#/components/parameters/MinMetadataIndex'}]
    get:
      operationId: listPins
      x-right: describe cluster
      tags: [Reassignments]
      summary: List pinned partitions
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: A page of topics with pinned partitions, content: {application/json: {schema: {$ref: '#/components/schemas/TopicPinsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/balance/pins/{topic}:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/MinMetadataIndex'}]
    put:
      operationId: pinPartitions
      x-right: alter cluster
      tags: [Reassignments]
      summary: Pin partitions, so that the balancer does not move them
      description: An explicit assignment, a move to given nodes and a cancellation also pin their partition.
      parameters:
        - {name: partition, in: query, description: Only this partition. Defaults to all current partitions, schema: {type: integer, format: int32, minimum: 0}}
        - {$ref: '#/components/parameters/TimeoutMs'}
      responses:
        '204': {description: Pinned, headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: releasePins
      x-right: alter cluster
      tags: [Reassignments]
      summary: Release pinned partitions to the balancer
      parameters:
        - {name: partition, in: query, description: Only this partition. Defaults to all current partitions, schema: {type: integer, format: int32, minimum: 0}}
        - {$ref: '#/components/parameters/TimeoutMs'}
      responses:
        '204': {description: Released, headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- security
  /api/v1/acls:
    get:
      operationId: listAcls
      x-right: describe cluster
      tags: [Security]
      summary: List ACLs
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/PageToken'}
        - {name: principal, in: query, description: "Return only ACLs for this principal, such as User:ann", schema: {type: string, maxLength: 1000}}
        - {name: resourceType, in: query, description: Return only ACLs for this resource type, schema: {$ref: '#/components/schemas/AclResourceType'}}
        - {name: resourceName, in: query, description: Return only ACLs that match a resource with this name, schema: {type: string, maxLength: 1000}}
      responses:
        '200': {description: A page of ACLs, content: {application/json: {schema: {$ref: '#/components/schemas/AclPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createAcls
      x-right: alter cluster
      tags: [Security]
      summary: Create ACLs
      description: ACLs that exist already are no error. If one of them is invalid, none is created.
      parameters: [{$ref: '#/components/parameters/TimeoutMs'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AclList'}}}}
      responses:
        '201': {description: Created, headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}, content: {application/json: {schema: {$ref: '#/components/schemas/AclList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/acls/delete:
    post:
      operationId: deleteAcls
      x-right: alter cluster
      tags: [Security]
      summary: Delete the ACLs that match a filter
      parameters: [{$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AclFilter'}}}}
      responses:
        '200': {description: The deleted ACLs, content: {application/json: {schema: {$ref: '#/components/schemas/AclList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/acls/check:
    post:
      operationId: checkAcl
      x-right: inside
      tags: [Security]
      summary: Check whether a principal is authorized, and by which ACL
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AccessQuestion'}}}}
      responses:
        '200': {description: The result, content: {application/json: {schema: {$ref: '#/components/schemas/AccessAnswer'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/denials:
    get:
      operationId: listDenials
      x-right: describe cluster
      tags: [Security]
      summary: List the last requests that ACLs denied
      description: |
        The most recent ones first. Each node that answers remembers 1,000; equal ones count as one. In the mode
        `observe`, they show what `enforce` would deny.
      parameters: [{$ref: '#/components/parameters/Limit'}]
      responses:
        '200': {description: The denials, content: {application/json: {schema: {$ref: '#/components/schemas/DenialPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/quotas:
    get:
      operationId: listQuotas
      x-right: describe-configs cluster
      tags: [Security]
      summary: List quotas
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: A page of quotas, content: {application/json: {schema: {$ref: '#/components/schemas/QuotaPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: alterQuotas
      x-right: alter-configs cluster
      tags: [Security]
      summary: Set or remove the limits of a group of clients
      description: Limits that the request does not name stay as they are.
      parameters: [{$ref: '#/components/parameters/DryRun'}, {$ref: '#/components/parameters/TimeoutMs'}]
      requestBody:
        required: true
        content:
          application/merge-patch+json: {schema: {$ref: '#/components/schemas/Quota'}}
          application/json: {schema: {$ref: '#/components/schemas/Quota'}}
      responses:
        '200': {description: 'The limits of this group, or the unchanged ones (dry run)', headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}, content: {application/json: {schema: {$ref: '#/components/schemas/Quota'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/users:
    get:
      operationId: listUsers
      x-right: describe cluster
      tags: [Security]
      summary: List users
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: A page of users, content: {application/json: {schema: {$ref: '#/components/schemas/UserPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/users/{user}:
    parameters: [{$ref: '#/components/parameters/User'}]
    get:
      operationId: getUser
      x-right: inside
      tags: [Security]
      summary: Get a user
      responses:
        '200': {description: The user, content: {application/json: {schema: {$ref: '#/components/schemas/User'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setUser
      x-right: inside
      tags: [Security]
      summary: Create a user or set their password
      description: Sets the password for all mechanisms. Without a password, the response contains a new one, which is not stored and cannot be read again. Logins with an earlier password end immediately.
      parameters: [{$ref: '#/components/parameters/TimeoutMs'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UserSpec'}}}}
      responses:
        '200': {description: The user, headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}, content: {application/json: {schema: {$ref: '#/components/schemas/User'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteUser
      x-right: alter cluster
      tags: [Security]
      summary: Delete a user
      parameters: [{$ref: '#/components/parameters/TimeoutMs'}]
      responses:
        '204': {description: Deleted, headers: {Jofka-Metadata-Index: {$ref: '#/components/headers/MetadataIndex'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/whoami:
    get:
      operationId: getWhoami
      x-right: login
      tags: [Security]
      summary: Get the authenticated principal
      responses:
        '200': {description: The principal, content: {application/json: {schema: {$ref: '#/components/schemas/Principal'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/session:
    post:
      operationId: createSession
      x-right: none
      security: []
      tags: [Security]
      summary: Log in with a cookie
      description: |
        For browsers; programs send their credentials with each request. Every node of the cluster accepts the cookie. It
        expires after 15 minutes without a request and 12 hours after the login, and when the password changes.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Credentials'}}}}
      responses:
        '200': {description: Logged in, headers: {Set-Cookie: {description: The session, schema: {type: string}}}, content: {application/json: {schema: {$ref: '#/components/schemas/Principal'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteSession
      x-right: none
      security: []
      tags: [Security]
      summary: Log out
      description: Removes the cookie. Succeeds without a session, too.
      responses:
        '204': {description: Logged out, headers: {Set-Cookie: {description: Removes the session, schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- transactions
  /api/v1/transactions:
    get:
      operationId: listTransactions
      x-right: inside
      tags: [Transactions]
      summary: List transactional ids and their newest transactions
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/PageToken'}
        - {name: state, in: query, description: Return only transactional ids in one of these states, style: form, explode: false, schema: {type: array, maxItems: 16, items: {$ref: '#/components/schemas/TransactionState'}}}
        - {name: idPrefix, in: query, description: Return only transactional ids that start with this text, schema: {type: string, maxLength: 1000}}
        - {name: olderThanMs, in: query, description: Return only transactions that have been open for at least this long, schema: {type: integer, format: int64, minimum: 0}}
      responses:
        '200': {description: A page of transactions, content: {application/json: {schema: {$ref: '#/components/schemas/TransactionPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: produceInTransaction
      x-right: inside
      tags: [Transactions]
      summary: Store records in several topics, all or nothing
      description: |
        The records and `offsets` become visible together. With an `Idempotency-Key`, the request may be repeated for 24
        hours, at any node. The caller needs the right to write each topic, and to read the group and its topics.
      parameters:
        - {$ref: '#/components/parameters/ProduceTimeoutMs'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/Encode'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TransactionRequest'}}}}
      responses:
        '200':
          description: Everything is committed
          headers: {Idempotent-Replayed: {$ref: '#/components/headers/IdempotentReplayed'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ProduceResult'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/transactions/{transaction}:
    parameters: [{$ref: '#/components/parameters/Transaction'}]
    get:
      operationId: getTransaction
      x-right: describe transaction
      tags: [Transactions]
      summary: Get the newest transaction of a transactional id
      responses:
        '200': {description: The transaction, content: {application/json: {schema: {$ref: '#/components/schemas/Transaction'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: ownTransaction
      x-right: write transaction
      tags: [Transactions]
      summary: Take over a transactional id
      description: |
        Fences the producer that had it, and aborts what it left open. The response has the first cursor. Send the cursor
        of the last response with each request of the transaction, to any node: a repeated request changes nothing.
      requestBody: {required: false, content: {application/json: {schema: {$ref: '#/components/schemas/TransactionSpec'}}}}
      responses:
        '200': {description: The transactional id with a cursor, content: {application/json: {schema: {$ref: '#/components/schemas/Transaction'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/transactions/{transaction}/offsets:
    parameters: [{$ref: '#/components/parameters/Transaction'}]
    post:
      operationId: addOffsetsToTransaction
      x-right: write transaction, inside
      tags: [Transactions]
      summary: Commit offsets of a group if the transaction is committed
      description: Send what a group member has read, as `member` and `memberCursor`, or `offsets`. Its polls must have `ack=none`. The cursor of the transaction stays the same.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TransactionOffsets'}}}}
      responses:
        '204': {description: The offsets are part of the transaction}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/transactions/{transaction}/commit:
    parameters: [{$ref: '#/components/parameters/Transaction'}]
    post:
      operationId: commitTransaction
      x-right: write transaction
      tags: [Transactions]
      summary: Commit a transaction
      description: With the response, the outcome is final and readers see the records, unless an earlier transaction is still open in a partition or a partition is unavailable. The next transaction can begin at once.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TransactionEnd'}}}}
      responses:
        '200': {description: The transactional id with the cursor for the next transaction, content: {application/json: {schema: {$ref: '#/components/schemas/Transaction'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/transactions/{transaction}/abort:
    parameters: [{$ref: '#/components/parameters/Transaction'}]
    post:
      operationId: abortTransaction
      x-right: inside
      tags: [Transactions]
      summary: Abort a transaction
      description: |
        With a cursor, aborts the transaction of the caller, who needs the right to write the transactional id. This also
        works after a timeout; the next transaction can begin at once.

        Without a cursor, aborts the open transaction of a producer that is gone, and fences it. The caller needs the right
        to alter the cluster.
      parameters: [{$ref: '#/components/parameters/DryRun'}]
      requestBody: {required: false, content: {application/json: {schema: {$ref: '#/components/schemas/TransactionEnd'}}}}
      responses:
        '200': {description: The transaction, content: {application/json: {schema: {$ref: '#/components/schemas/Transaction'}}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- lab
  /api/v1/streams:
    get:
      operationId: listStreams
      x-right: inside
      tags: [Streams]
      summary: List the stream-processing applications that run
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: "A page of applications, sorted by name", content: {application/json: {schema: {$ref: '#/components/schemas/StreamsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/streams/{group}:
    parameters: [{$ref: '#/components/parameters/Group'}]
    get:
      operationId: getStreams
      x-right: read group, inside
      tags: [Streams]
      summary: Get the topology, members and tasks of an application
      description: |
        An application has the name of its group. The figures are those of the last seconds. Also needs the right to read
        the state topic of the application.
      responses:
        '200': {description: The application, content: {application/json: {schema: {$ref: '#/components/schemas/StreamsApplication'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/streams/{group}/tables/{table}/rows:
    parameters:
      - {$ref: '#/components/parameters/Group'}
      - {name: table, in: path, required: true, description: "Name of a table, such as that of a count", schema: {type: string, minLength: 1, maxLength: 1000}}
    get:
      operationId: listStreamsRows
      x-right: read group, inside
      tags: [Streams]
      summary: Read rows of a table
      description: |
        Asks the members of the application, wherever they run. Rows are as they were at the last commit. A page may have
        fewer rows than `limit`, even none, and still not be the last one. Also needs the right to read the state topic of
        the application.
      parameters:
        - {name: key, in: query, description: "Return only the row of this key. As text, a number or JSON finds its key, too", schema: {type: string, maxLength: 65536}}
        - {name: format, in: query, description: "How keys and values are written: readable text, or their bytes in Base64", schema: {type: string, enum: [text, base64], default: text}}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/PageToken'}
      responses:
        '200': {description: Some rows, content: {application/json: {schema: {$ref: '#/components/schemas/StreamsRowPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/streams/{group}/members/{member}/exchange:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Member'}]
    post:
      operationId: exchangeStreamsReport
      x-right: read group, inside
      tags: [Streams]
      summary: Report the metrics of a member, and fetch queries for it
      description: |
        Used by the library for stream processing. The response is sent when there are questions, or after `waitMs`. A
        member that does not report for 5 seconds is forgotten. Also needs the right to write the state topic of the
        application.
      parameters:
        - {name: waitMs, in: query, description: How long to wait for questions, schema: {type: integer, format: int32, minimum: 0, maximum: 2000, default: 0}}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/StreamsReport'}}}}
      responses:
        '200': {description: "Questions, to be answered with the next report", content: {application/json: {schema: {$ref: '#/components/schemas/StreamsQuestions'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/lab:
    get:
      operationId: getLab
      x-right: describe cluster
      tags: [Lab]
      summary: List the active faults
      description: |
        The failure lab injects faults into nodes and the network between them. Enable it with `jofka.lab.enabled=true`.
        It accepts requests only from the machine on which the node runs. Every fault ends automatically.
      responses:
        '200': {description: The state of the lab, content: {application/json: {schema: {$ref: '#/components/schemas/Lab'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/lab/heal:
    post:
      operationId: healAll
      x-right: alter cluster
      tags: [Lab]
      summary: End all faults on all nodes
      description: Paused processes are resumed. Killed nodes stay down.
      responses:
        '200': {description: The state of the lab, content: {application/json: {schema: {$ref: '#/components/schemas/Lab'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/lab/nodes/{node}/{verb}:
    parameters:
      - {$ref: '#/components/parameters/Node'}
      - {name: verb, in: path, required: true, description: "The fault to inject, or the action that ends it", schema: {type: string, enum: [isolate, slow-disk, heal, kill, pause, resume, restart, flip-bit]}}
    post:
      operationId: disturbNode
      x-right: alter cluster
      tags: [Lab]
      summary: Inject a fault into a node, or end it
      description: |
        * `isolate`: drops all messages between this node and the others.
        * `slow-disk`: delays every write and flush by `delayMs` (1 to 10,000, default 100).
        * `heal`: ends all faults that affect the node.
        * `kill`: ends the process like `kill -9`. The node stays down until `restart`.
        * `pause`, `resume`: suspends the process, and continues it.
        * `restart`: stops the node if it is running, and starts it.
        * `flip-bit`: flips one bit of a committed batch in a segment file of the node, which then finds and repairs the
          damage. It is refused with `POLICY_VIOLATION` unless another in-sync replica has an intact copy.

        `isolate`, `slow-disk` and `pause` last for `ttlSeconds`. `resume` and `restart` need a supervisor
        (`jofka.lab.supervisor`). A body field that does not apply to the verb is rejected.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/FaultSpec'}}}}
      responses:
        '200': {description: The state of the lab, content: {application/json: {schema: {$ref: '#/components/schemas/Lab'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/lab/links/{from}/{to}:
    parameters:
      - {name: from, in: path, required: true, description: Id of the sending node, schema: {type: integer, format: int32, minimum: 0}}
      - {name: to, in: path, required: true, description: Id of the receiving node, schema: {type: integer, format: int32, minimum: 0}}
    put:
      operationId: disturbLink
      x-right: alter cluster
      tags: [Lab]
      summary: Cut the link between two nodes, or make it slow or lossy
      description: |
        Drops all messages in this direction. With `delayMs` and `lossPercent`, messages are delayed or dropped at
        random instead. `bothWays` applies the fault to both directions. A second request replaces the first.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/FaultSpec'}}}}
      responses:
        '200': {description: The state of the lab, content: {application/json: {schema: {$ref: '#/components/schemas/Lab'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: healLink
      x-right: alter cluster
      tags: [Lab]
      summary: Heal the link in this direction
      responses:
        '204': {description: Healed}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- live
  /api/v1/events:
    get:
      operationId: listEvents
      x-right: describe cluster
      tags: [Live]
      summary: List or stream the events of the cluster
      description: |
        Returns events from the whole cluster in the order in which this node received them. A node keeps the last
        10,000. Event ids are local to a node, so start over when you switch to another node.

        With JSON, returns a page of the events after `after`. With `text/event-stream`, replays the stored events after
        `after` or `Last-Event-ID`, then streams new ones. If the client is too slow or requests events that are no
        longer stored, it receives a `lagged` event with the number of missed events.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {name: after, in: query, description: Return only events with a higher id, schema: {type: integer, format: int64, minimum: 0}}
        - {name: typePrefix, in: query, description: "Return only events whose type starts with this prefix, for example topic.", schema: {type: string, maxLength: 64}}
        - {name: Last-Event-ID, in: header, description: Id after which to resume a stream, schema: {type: string, maxLength: 20}}
      responses:
        '200':
          description: A page or a stream of events
          content:
            application/json: {schema: {$ref: '#/components/schemas/EventPage'}}
          x-other-content:
            text/event-stream: {schema: {type: string}, x-item-schema: {$ref: '#/components/schemas/Event'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/live:
    get:
      operationId: streamLive
      x-right: describe cluster
      tags: [Live]
      summary: Stream events, metrics and record flow over one connection
      description: |
        Browsers limit the number of connections to a server, so one stream carries everything. The name of each
        server-sent event is `event`, `metrics`, `flow`, or `lagged` if items of one kind were missed. `Last-Event-ID`
        resumes all kinds. Without it, the stream starts with new items.

        To get pages, use `listEvents`, `listLiveMetrics` and `listFlow`.
      parameters:
        - {name: include, in: query, description: Kinds of items to include. Defaults to all, style: form, explode: false, schema: {type: array, maxItems: 3, items: {type: string, enum: [events, metrics, flow]}}}
        - {name: Last-Event-ID, in: header, description: Id after which to resume a stream, schema: {type: string, maxLength: 64}}
      responses:
        '200':
          description: A stream of items
          content:
            text/event-stream:
              schema: {type: string}
              x-item-schema: {$ref: '#/components/schemas/Event'}
              x-event-schemas:
                event: {$ref: '#/components/schemas/Event'}
                metrics: {$ref: '#/components/schemas/MetricSample'}
                flow: {$ref: '#/components/schemas/FlowSample'}
                lagged: {$ref: '#/components/schemas/MissedItems'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/incidents:
    get:
      operationId: listIncidents
      x-right: describe cluster
      tags: [Live]
      summary: List node failures and their recovery times, newest first
      description: |
        An incident begins when a node is killed, paused, isolated or stops responding. This node keeps the last 100
        incidents. Each step is also published as an event (`incident.begun`, `incident.detected`, `incident.led`,
        `incident.recovered`).
      responses:
        '200': {description: The incidents, content: {application/json: {schema: {$ref: '#/components/schemas/IncidentPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/metrics/live:
    get:
      operationId: listLiveMetrics
      x-right: describe cluster
      tags: [Live]
      summary: List or stream cluster metrics
      description: |
        Every node returns the metrics of the whole cluster and keeps the samples of at least the last 10 minutes. There
        is one sample per second, or one every 5 seconds if nobody has read them for a minute. With JSON, returns the
        samples after `after`, or only the newest one. With `text/event-stream`, replays the stored samples after
        `after` or `Last-Event-ID`, then streams new ones. A client that is too slow receives a `lagged` event.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {name: after, in: query, description: Return only samples with a higher id. Use 0 for all stored samples, schema: {type: integer, format: int64, minimum: 0}}
        - {name: Last-Event-ID, in: header, description: Id after which to resume a stream, schema: {type: string, maxLength: 20}}
      responses:
        '200':
          description: A page or a stream of samples, sorted by id
          content:
            application/json: {schema: {$ref: '#/components/schemas/MetricPage'}}
          x-other-content:
            text/event-stream: {schema: {type: string}, x-item-schema: {$ref: '#/components/schemas/MetricSample'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/flow:
    get:
      operationId: listFlow
      x-right: describe cluster
      tags: [Live]
      summary: List or stream the record flow between clients and nodes, four samples per second
      description: |
        Returns record counts for the whole cluster, never single messages. Internal topics are excluded. The first call
        starts the counting on the other nodes, which stops one minute after the last call. This node keeps the samples
        of that period. Intervals without any traffic have no sample. Parameters and streaming work as in
        `listLiveMetrics`.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {name: after, in: query, description: Return only samples with a higher id. Use 0 for all stored samples, schema: {type: integer, format: int64, minimum: 0}}
        - {name: Last-Event-ID, in: header, description: Id after which to resume a stream, schema: {type: string, maxLength: 20}}
      responses:
        '200':
          description: A page or a stream of samples, sorted by id
          content:
            application/json: {schema: {$ref: '#/components/schemas/FlowPage'}}
          x-other-content:
            text/event-stream: {schema: {type: string}, x-item-schema: {$ref: '#/components/schemas/FlowSample'}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- demo
  /api/v1/demo:
    get:
      operationId: listDemoLoads
      x-right: describe cluster
      tags: [Demo]
      summary: List the running and recent demo loads
      responses:
        '200': {description: "The demo loads, sorted by start time", content: {application/json: {schema: {$ref: '#/components/schemas/DemoLoadPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: startDemoLoad
      x-right: alter cluster
      tags: [Demo]
      summary: Start a demo load with producers and a consumer group
      description: |
        The producers and consumers run inside this node, use the same code path as any other client, and stop after
        `ttlSeconds`. The topic is created if it does not exist. An empty body is valid.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DemoSpec'}}}}
      responses:
        '201':
          description: Started
          headers: {Location: {$ref: '#/components/headers/Location'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DemoLoad'}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/demo/{load}:
    parameters: [{name: load, in: path, required: true, description: Demo load id, schema: {type: string, minLength: 1, maxLength: 64}}]
    get:
      operationId: getDemoLoad
      x-right: describe cluster
      tags: [Demo]
      summary: Get the state of a demo load
      responses:
        '200': {description: The demo load, content: {application/json: {schema: {$ref: '#/components/schemas/DemoLoad'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: stopDemoLoad
      x-right: alter cluster
      tags: [Demo]
      summary: Stop a demo load and keep its topic
      responses:
        '200': {description: The final state of the demo load, content: {application/json: {schema: {$ref: '#/components/schemas/DemoLoad'}}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- operations
  /api/v1/operations:
    get:
      operationId: listOperations
      x-right: describe cluster
      tags: [Operations]
      x-status: planned
      summary: List long-running operations
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/PageToken'}]
      responses:
        '200': {description: A page of operations, content: {application/json: {schema: {$ref: '#/components/schemas/OperationPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/operations/{operation}:
    parameters: [{name: operation, in: path, required: true, description: Operation id, schema: {type: string, maxLength: 64}}]
    get:
      operationId: getOperation
      x-right: describe cluster
      tags: [Operations]
      x-status: planned
      summary: Get the progress of an operation
      responses:
        '200': {description: The operation, content: {application/json: {schema: {$ref: '#/components/schemas/Operation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  # ---------------------------------------------------------------- schemas
  /subjects:
    get:
      operationId: listSubjects
      x-right: inside
      tags: [Schemas]
      summary: List subjects
      parameters: [{$ref: '#/components/parameters/SubjectPrefix'}, {$ref: '#/components/parameters/Deleted'}, {$ref: '#/components/parameters/DeletedOnly'}, {$ref: '#/components/parameters/AllSubjects'}, {name: configured, in: query, description: "Instead, list the subjects that have their own configuration or mode, with or without versions", schema: {type: boolean, default: false}}, {$ref: '#/components/parameters/ListOffset'}, {$ref: '#/components/parameters/ListLimit'}]
      responses:
        '200': {description: "The names, sorted", content: {application/json: {schema: {type: array, items: {type: string}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /subjects/{subject}:
    parameters: [{$ref: '#/components/parameters/Subject'}]
    post:
      operationId: lookUpSchema
      x-right: describe subject, inside
      tags: [Schemas]
      summary: Find the version of a subject that has a schema
      parameters: [{$ref: '#/components/parameters/Deleted'}, {$ref: '#/components/parameters/SchemaFormat'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SchemaSpec'}}}}
      responses:
        '200': {description: "The version", content: {application/json: {schema: {$ref: '#/components/schemas/RegisteredSchema'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    delete:
      operationId: deleteSubject
      x-right: delete subject
      tags: [Schemas]
      summary: Delete all versions of a subject
      parameters: [{$ref: '#/components/parameters/Permanent'}]
      responses:
        '200': {description: "The deleted versions", content: {application/json: {schema: {type: array, items: {type: integer, format: int32}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /subjects/{subject}/versions:
    parameters: [{$ref: '#/components/parameters/Subject'}]
    get:
      operationId: listSchemaVersions
      x-right: describe subject
      tags: [Schemas]
      summary: List the versions of a subject
      parameters: [{$ref: '#/components/parameters/Deleted'}, {$ref: '#/components/parameters/DeletedOnly'}, {$ref: '#/components/parameters/ListOffset'}, {$ref: '#/components/parameters/ListLimit'}]
      responses:
        '200': {description: "The versions, oldest first", content: {application/json: {schema: {type: array, items: {type: integer, format: int32}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    post:
      operationId: registerSchema
      x-right: write subject or describe subject, inside
      tags: [Schemas]
      summary: Register a schema
      description: "An incompatible schema is rejected with 409. A new version needs the right to write, and for a protected typed topic also to alter its configuration. References need the right to describe their subjects, and imports the right to alter the configuration of the cluster."
      parameters: [{$ref: '#/components/parameters/SchemaFormat'}, {$ref: '#/components/parameters/AsImport'}, {name: dryRun, in: query, description: "Check, but store nothing. With import, a schema whose references are missing is only checked for conflicts", schema: {type: boolean, default: false}}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SchemaSpec'}}}}
      responses:
        '200': {description: "The new version, or the one that already has this schema", content: {application/json: {schema: {$ref: '#/components/schemas/RegisteredSchema'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /subjects/{subject}/versions/{version}:
    parameters: [{$ref: '#/components/parameters/Subject'}, {$ref: '#/components/parameters/SchemaVersion'}]
    get:
      operationId: getSchemaVersion
      x-right: inside
      tags: [Schemas]
      summary: Get a version of a subject
      parameters: [{$ref: '#/components/parameters/Deleted'}, {$ref: '#/components/parameters/SchemaFormat'}]
      responses:
        '200': {description: "The version", content: {application/json: {schema: {$ref: '#/components/schemas/RegisteredSchema'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    delete:
      operationId: deleteSchemaVersion
      x-right: delete subject
      tags: [Schemas]
      summary: Delete a version of a subject
      parameters:
        - {$ref: '#/components/parameters/Permanent'}
        - {name: withdraw, in: query, description: "Its defaults and aliases were a mistake, and no longer apply to other versions. It may be soft-deleted already", schema: {type: boolean}}
      responses:
        '200': {description: "The deleted version", content: {application/json: {schema: {type: integer, format: int32}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /subjects/{subject}/versions/{version}/schema:
    parameters: [{$ref: '#/components/parameters/Subject'}, {$ref: '#/components/parameters/SchemaVersion'}]
    get:
      operationId: getSchemaVersionText
      x-right: inside
      tags: [Schemas]
      summary: Get only the schema text of a version
      description: For curl. Generated clients use `getSchemaVersion`.
      parameters: [{$ref: '#/components/parameters/Deleted'}, {$ref: '#/components/parameters/SchemaFormat'}]
      responses:
        '200': {description: "The text", content: {text/plain: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /subjects/{subject}/versions/{version}/referencedby:
    parameters: [{$ref: '#/components/parameters/Subject'}, {$ref: '#/components/parameters/SchemaVersion'}]
    get:
      operationId: listSchemaReferrers
      x-right: describe subject
      tags: [Schemas]
      summary: List the schemas that reference a version
      parameters: [{$ref: '#/components/parameters/Deleted'}, {$ref: '#/components/parameters/ListOffset'}, {$ref: '#/components/parameters/ListLimit'}]
      responses:
        '200': {description: "Their ids", content: {application/json: {schema: {type: array, items: {type: integer, format: int32}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /subjects/{subject}/metadata:
    parameters: [{$ref: '#/components/parameters/Subject'}]
    get:
      operationId: findSchemaByMetadata
      x-right: describe subject
      tags: [Schemas]
      summary: Get the newest version that has certain metadata properties
      parameters: [{name: key, in: query, description: "Name of a property. May be repeated", schema: {type: string}}, {name: value, in: query, description: "Its value; one for each key", schema: {type: string}}, {$ref: '#/components/parameters/Deleted'}, {$ref: '#/components/parameters/SchemaFormat'}]
      responses:
        '200': {description: "The version", content: {application/json: {schema: {$ref: '#/components/schemas/RegisteredSchema'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /schemas:
    get:
      operationId: listSchemas
      x-right: inside
      tags: [Schemas]
      summary: List the versions of all subjects with their schemas
      parameters: [{$ref: '#/components/parameters/SubjectPrefix'}, {$ref: '#/components/parameters/Deleted'}, {name: ruleType, in: query, description: "Return only versions with a rule of this type", schema: {type: string}}, {name: latestOnly, in: query, description: "Return only the newest version of each subject", schema: {type: boolean, default: false}}, {$ref: '#/components/parameters/AllSubjects'}, {$ref: '#/components/parameters/ListOffset'}, {$ref: '#/components/parameters/ListLimit'}]
      responses:
        '200': {description: "The versions, sorted by subject and version", content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/RegisteredSchema'}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /schemas/types:
    get:
      operationId: listSchemaTypes
      x-right: none
      tags: [Schemas]
      summary: List the schema types
      responses:
        '200': {description: "The types", content: {application/json: {schema: {type: array, items: {type: string}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /schemas/max-id:
    get:
      operationId: getMaxSchemaId
      x-right: describe any topic
      tags: [Schemas]
      summary: Get the highest schema id that was ever issued
      parameters: [{name: deleted, in: query, description: Also list the permanently deleted ids, schema: {type: boolean, default: false}}]
      responses:
        '200': {description: "The id; 0 if there is none", content: {application/json: {schema: {$ref: '#/components/schemas/MaxSchemaId'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    put:
      operationId: raiseMaxSchemaId
      x-right: alter-configs cluster
      tags: [Schemas]
      summary: Reserve all schema ids up to a number
      description: "For restores, so that the ids of permanently deleted schemas are not issued again. Needs the global mode IMPORT, unless the number is already reached."
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MaxSchemaId'}}}}
      parameters: [{$ref: '#/components/parameters/AsImport'}, {name: dryRun, in: query, description: "Check, but store nothing", schema: {type: boolean, default: false}}]
      responses:
        '200': {description: "The highest id afterwards", content: {application/json: {schema: {$ref: '#/components/schemas/MaxSchemaId'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /schemas/imports:
    post:
      operationId: importSchemas
      x-right: alter-configs cluster, inside
      tags: [Schemas]
      summary: Import a subject, the settings or the ids of another registry
      description: "For `jofka import registry`. Adds what is missing, with its ids, and can be repeated. If a finding is an error, nothing is stored. The body may have 16 MiB."
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SchemaImport'}}}}
      parameters: [{name: dryRun, in: query, description: "Return the plan, but store nothing", schema: {type: boolean, default: false}}]
      responses:
        '200': {description: "The plan", content: {application/json: {schema: {$ref: '#/components/schemas/SchemaImportPlan'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /schemas/ids/{id}:
    parameters: [{$ref: '#/components/parameters/SchemaId'}]
    get:
      operationId: getSchemaById
      x-right: inside
      tags: [Schemas]
      summary: Get a schema by its id
      parameters: [{$ref: '#/components/parameters/InSubject'}, {$ref: '#/components/parameters/SchemaFormat'}, {name: fetchMaxId, in: query, description: "Also return maxId", schema: {type: boolean, default: false}}]
      responses:
        '200': {description: "The schema", content: {application/json: {schema: {$ref: '#/components/schemas/SchemaContent'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /schemas/ids/{id}/schema:
    parameters: [{$ref: '#/components/parameters/SchemaId'}]
    get:
      operationId: getSchemaText
      x-right: inside
      tags: [Schemas]
      summary: Get only the text of a schema
      description: For curl. Generated clients use `getSchemaById`.
      parameters: [{$ref: '#/components/parameters/InSubject'}, {$ref: '#/components/parameters/SchemaFormat'}]
      responses:
        '200': {description: "The text", content: {text/plain: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /schemas/ids/{id}/subjects:
    parameters: [{$ref: '#/components/parameters/SchemaId'}]
    get:
      operationId: listSchemaSubjects
      x-right: inside
      tags: [Schemas]
      summary: List the subjects that have a schema
      parameters: [{$ref: '#/components/parameters/Deleted'}, {$ref: '#/components/parameters/ListOffset'}, {$ref: '#/components/parameters/ListLimit'}]
      responses:
        '200': {description: "The names", content: {application/json: {schema: {type: array, items: {type: string}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /schemas/ids/{id}/versions:
    parameters: [{$ref: '#/components/parameters/SchemaId'}]
    get:
      operationId: listSchemaUsages
      x-right: inside
      tags: [Schemas]
      summary: List the versions that have a schema
      parameters: [{$ref: '#/components/parameters/Deleted'}, {$ref: '#/components/parameters/ListOffset'}, {$ref: '#/components/parameters/ListLimit'}]
      responses:
        '200': {description: "The versions", content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/SubjectVersion'}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /schemas/guids/{guid}:
    parameters: [{name: guid, in: path, required: true, description: "GUID of the schema", schema: {type: string}}]
    get:
      operationId: getSchemaByGuid
      x-right: inside
      tags: [Schemas]
      summary: Get a schema by its GUID
      parameters: [{$ref: '#/components/parameters/SchemaFormat'}]
      responses:
        '200': {description: "The schema", content: {application/json: {schema: {$ref: '#/components/schemas/SchemaContent'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /compatibility/subjects/{subject}/versions:
    parameters: [{$ref: '#/components/parameters/Subject'}]
    post:
      operationId: checkCompatibility
      x-right: describe subject, inside
      tags: [Schemas]
      summary: Check a schema as a registration would
      parameters: [{$ref: '#/components/parameters/Verbose'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SchemaSpec'}}}}
      responses:
        '200': {description: "The result", content: {application/json: {schema: {$ref: '#/components/schemas/CompatibilityResult'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /compatibility/subjects/{subject}/versions/{version}:
    parameters: [{$ref: '#/components/parameters/Subject'}, {$ref: '#/components/parameters/SchemaVersion'}]
    post:
      operationId: checkCompatibilityWithVersion
      x-right: describe subject, inside
      tags: [Schemas]
      summary: Check a schema against one version
      parameters: [{$ref: '#/components/parameters/Verbose'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SchemaSpec'}}}}
      responses:
        '200': {description: "The result", content: {application/json: {schema: {$ref: '#/components/schemas/CompatibilityResult'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /config:
    get:
      operationId: getRegistryConfig
      x-right: describe any topic
      tags: [Schemas]
      summary: Get the compatibility settings of the schema registry
      responses:
        '200': {description: "The compatibility settings", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    put:
      operationId: updateRegistryConfig
      x-right: alter-configs cluster
      tags: [Schemas]
      summary: Change the compatibility settings of the schema registry
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RegistryConfigChange'}}}}
      parameters: [{$ref: '#/components/parameters/AsImport'}]
      responses:
        '200': {description: "The change", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryConfigChange'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    delete:
      operationId: resetRegistryConfig
      x-right: alter-configs cluster
      tags: [Schemas]
      summary: Reset the compatibility settings of the schema registry
      parameters: [{$ref: '#/components/parameters/AsImport'}]
      responses:
        '200': {description: "The previous compatibility settings", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /config/{subject}:
    parameters: [{$ref: '#/components/parameters/Subject'}]
    get:
      operationId: getSubjectConfig
      x-right: describe subject
      tags: [Schemas]
      summary: Get the compatibility settings of a subject
      parameters: [{$ref: '#/components/parameters/DefaultToGlobal'}]
      responses:
        '200': {description: "The compatibility settings", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    put:
      operationId: updateSubjectConfig
      x-right: alter-configs subject
      tags: [Schemas]
      summary: Change the compatibility settings of a subject
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RegistryConfigChange'}}}}
      parameters: [{$ref: '#/components/parameters/AsImport'}]
      responses:
        '200': {description: "The change", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryConfigChange'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    delete:
      operationId: resetSubjectConfig
      x-right: alter-configs subject
      tags: [Schemas]
      summary: Reset the compatibility settings of a subject
      parameters: [{$ref: '#/components/parameters/AsImport'}]
      responses:
        '200': {description: "The previous compatibility settings", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /mode:
    get:
      operationId: getRegistryMode
      x-right: describe any topic
      tags: [Schemas]
      summary: Get the mode of the schema registry
      responses:
        '200': {description: "The mode", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    put:
      operationId: updateRegistryMode
      x-right: alter-configs cluster
      tags: [Schemas]
      summary: Change the mode of the schema registry
      parameters: [{$ref: '#/components/parameters/ForceImport'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}}}
      responses:
        '200': {description: "The change", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    delete:
      operationId: resetRegistryMode
      x-right: alter-configs cluster
      tags: [Schemas]
      summary: Reset the mode of the schema registry
      responses:
        '200': {description: "The previous mode", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /mode/{subject}:
    parameters: [{$ref: '#/components/parameters/Subject'}]
    get:
      operationId: getSubjectMode
      x-right: describe subject
      tags: [Schemas]
      summary: Get the mode of a subject
      parameters: [{$ref: '#/components/parameters/DefaultToGlobal'}]
      responses:
        '200': {description: "The mode", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    put:
      operationId: updateSubjectMode
      x-right: alter-configs subject, inside
      tags: [Schemas]
      summary: Change the mode of a subject
      parameters: [{$ref: '#/components/parameters/ForceImport'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}}}
      responses:
        '200': {description: "The change", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
    delete:
      operationId: resetSubjectMode
      x-right: alter-configs subject
      tags: [Schemas]
      summary: Reset the mode of a subject
      responses:
        '200': {description: "The previous mode", content: {application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /contexts:
    get:
      operationId: listSchemaContexts
      x-right: none
      tags: [Schemas]
      summary: List the schema contexts
      responses:
        '200': {description: "Only the default context, a dot", content: {application/json: {schema: {type: array, items: {type: string}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /associations/resources/{resource}:
    parameters: [{name: resource, in: path, required: true, description: "Id of a resource", schema: {type: string}}]
    get:
      operationId: listAssociationsById
      x-right: none
      tags: [Schemas]
      summary: List the subjects associated with a resource id
      responses:
        '200': {description: "Always empty, so serializers name subjects after topics", content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/SubjectVersion'}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  /associations/resources/{resource}/{name}:
    parameters: [{name: resource, in: path, required: true, description: "Namespace of a resource", schema: {type: string}}, {name: name, in: path, required: true, description: "Name of the resource", schema: {type: string}}]
    get:
      operationId: listAssociationsByName
      x-right: none
      tags: [Schemas]
      summary: List the subjects associated with a resource name
      responses:
        '200': {description: "Always empty, so serializers name subjects after topics", content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/SubjectVersion'}}}}}
        default: {$ref: '#/components/responses/RegistryError'}
  # ---------------------------------------------------------------- REST Proxy
  /brokers:
    get:
      operationId: listProxyBrokers
      x-right: login
      x-internal: true
      tags: [Proxy]
      summary: List the brokers that are online
      responses:
        '200': {description: "Their ids", content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyBrokers'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /topics:
    get:
      operationId: listProxyTopics
      x-right: inside
      x-internal: true
      tags: [Proxy]
      summary: List the names of topics
      responses:
        '200': {description: "Those that the caller may describe", content: {application/vnd.kafka.v2+json: {schema: {type: array, items: {type: string}}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /topics/{topic}:
    parameters: [{$ref: '#/components/parameters/Topic'}]
    get:
      operationId: getProxyTopic
      x-right: describe topic, describe-configs topic
      x-internal: true
      tags: [Proxy]
      summary: Get a topic with its configuration and partitions
      responses:
        '200': {description: "The topic", content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyTopic'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
    post:
      operationId: produceProxyRecords
      x-right: write topic
      x-internal: true
      tags: [Proxy]
      summary: Produce records
      description: "The Content-Type names the format of keys and values. An invalid record rejects the whole request. A missing topic is created as for a Kafka producer. A schema that its subject lacks is registered with the rights of the caller."
      requestBody: {required: true, content: {application/vnd.kafka.json.v2+json: {schema: {$ref: '#/components/schemas/ProxyRecords'}}, application/vnd.kafka.binary.v2+json: {schema: {$ref: '#/components/schemas/ProxyRecords'}}, application/vnd.kafka.avro.v2+json: {schema: {$ref: '#/components/schemas/ProxyRecords'}}, application/vnd.kafka.protobuf.v2+json: {schema: {$ref: '#/components/schemas/ProxyRecords'}}, application/vnd.kafka.jsonschema.v2+json: {schema: {$ref: '#/components/schemas/ProxyRecords'}}}}
      responses:
        '200': {description: "At least one record is stored. Those of a partition that has failed have an error", content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceResult'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /topics/{topic}/partitions:
    parameters: [{$ref: '#/components/parameters/Topic'}]
    get:
      operationId: listProxyPartitions
      x-right: describe topic
      x-internal: true
      tags: [Proxy]
      summary: List the partitions of a topic
      responses:
        '200': {description: "All partitions", content: {application/vnd.kafka.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/ProxyPartition'}}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /topics/{topic}/partitions/{partition}:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: getProxyPartition
      x-right: describe topic
      x-internal: true
      tags: [Proxy]
      summary: Get a partition
      responses:
        '200': {description: "The partition", content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyPartition'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
    post:
      operationId: produceProxyPartitionRecords
      x-right: write topic
      x-internal: true
      tags: [Proxy]
      summary: Produce records to a partition
      requestBody: {required: true, content: {application/vnd.kafka.json.v2+json: {schema: {$ref: '#/components/schemas/ProxyRecords'}}, application/vnd.kafka.binary.v2+json: {schema: {$ref: '#/components/schemas/ProxyRecords'}}, application/vnd.kafka.avro.v2+json: {schema: {$ref: '#/components/schemas/ProxyRecords'}}, application/vnd.kafka.protobuf.v2+json: {schema: {$ref: '#/components/schemas/ProxyRecords'}}, application/vnd.kafka.jsonschema.v2+json: {schema: {$ref: '#/components/schemas/ProxyRecords'}}}}
      responses:
        '200': {description: "At least one record is stored. Those of a partition that has failed have an error", content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceResult'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /topics/{topic}/partitions/{partition}/offsets:
    parameters: [{$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: getProxyOffsets
      x-right: describe topic
      x-internal: true
      tags: [Proxy]
      summary: Get the start and the end of a partition
      responses:
        '200': {description: "The offsets", content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyLogOffsets'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /consumers/{group}:
    parameters: [{$ref: '#/components/parameters/Group'}]
    post:
      operationId: createConsumer
      x-right: read group
      x-internal: true
      tags: [Proxy]
      summary: Create a consumer instance
      description: "The instance lives on this node and belongs to the caller. Send its requests to its base_uri."
      requestBody: {required: false, content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyConsumerSpec'}}}}
      responses:
        '200': {description: "The instance", content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyConsumer'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /consumers/{group}/instances/{instance}:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Instance'}]
    delete:
      operationId: deleteConsumer
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Delete a consumer instance
      description: "With automatic commits, it first commits what it has returned. It is deleted even if that fails."
      responses:
        '204': {description: "Done"}
        default: {$ref: '#/components/responses/ProxyError'}
  /consumers/{group}/instances/{instance}/subscription:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Instance'}]
    post:
      operationId: subscribeConsumer
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Subscribe a consumer instance to topics
      description: "Waits up to 3 seconds for the first partitions. Needs the right to read the topics."
      requestBody: {required: true, content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxySubscriptionSpec'}}}}
      responses:
        '204': {description: "Done"}
        default: {$ref: '#/components/responses/ProxyError'}
    get:
      operationId: getConsumerSubscription
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Get the topics of a consumer instance
      responses:
        '200': {description: "The topics; for a pattern, those that match now", content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxySubscription'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
    delete:
      operationId: unsubscribeConsumer
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Remove the subscription or the assignment of a consumer instance
      responses:
        '204': {description: "Done"}
        default: {$ref: '#/components/responses/ProxyError'}
  /consumers/{group}/instances/{instance}/assignments:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Instance'}]
    post:
      operationId: assignConsumer
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Assign partitions to a consumer instance without a subscription
      requestBody: {required: true, content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyPartitionRefs'}}}}
      responses:
        '204': {description: "Done"}
        default: {$ref: '#/components/responses/ProxyError'}
    get:
      operationId: getConsumerAssignment
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Get the partitions of a consumer instance
      responses:
        '200': {description: "The partitions", content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyPartitionRefs'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /consumers/{group}/instances/{instance}/records:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Instance'}]
    get:
      operationId: readConsumerRecords
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Read the next records of a consumer instance
      description: "An automatic commit first covers the earlier responses. A record that cannot be decoded ends the response, and the next read fails with 42206."
      parameters: [{name: timeout, in: query, description: "Milliseconds to wait for a record, at most consumer.request.timeout.ms", schema: {type: integer, format: int64, minimum: -1}}, {name: max_bytes, in: query, description: "The response ends with the record that reaches this size; by default 4 MiB, and at most 16 MiB", schema: {type: integer, format: int64, minimum: -1}}]
      responses:
        '200': {description: "Committed records, in the format of the instance", content: {application/vnd.kafka.json.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/ProxyConsumedRecord'}}}, application/vnd.kafka.binary.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/ProxyConsumedRecord'}}}, application/vnd.kafka.avro.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/ProxyConsumedRecord'}}}, application/vnd.kafka.protobuf.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/ProxyConsumedRecord'}}}, application/vnd.kafka.jsonschema.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/ProxyConsumedRecord'}}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /consumers/{group}/instances/{instance}/offsets:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Instance'}]
    post:
      operationId: commitConsumerOffsets
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Commit offsets of a consumer instance
      description: "Each offset is that of the last record that was processed, and the group stores the next one. Without a body, all that was returned is committed; with an empty list, nothing."
      parameters: [{name: async, in: query, description: "Has no effect: the response always follows the commit", schema: {type: string}}]
      requestBody: {required: false, content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyOffsets'}}}}
      responses:
        '200': {description: "An empty array", content: {application/vnd.kafka.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/ProxyOffset'}}}}}
        default: {$ref: '#/components/responses/ProxyError'}
    get:
      operationId: getConsumerOffsets
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Get committed offsets through a consumer instance
      requestBody: {required: true, content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyPartitionRefs'}}}}
      responses:
        '200': {description: "The next offset of each partition that has one", content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyOffsets'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /consumers/{group}/instances/{instance}/positions:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Instance'}]
    post:
      operationId: seekConsumer
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Set the offsets that a consumer instance reads next
      requestBody: {required: true, content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyPositions'}}}}
      responses:
        '204': {description: "Done"}
        default: {$ref: '#/components/responses/ProxyError'}
  /consumers/{group}/instances/{instance}/positions/beginning:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Instance'}]
    post:
      operationId: seekConsumerToBeginning
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Move a consumer instance to the start of partitions
      requestBody: {required: true, content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyPartitionRefs'}}}}
      responses:
        '204': {description: "Done"}
        default: {$ref: '#/components/responses/ProxyError'}
  /consumers/{group}/instances/{instance}/positions/end:
    parameters: [{$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Instance'}]
    post:
      operationId: seekConsumerToEnd
      x-right: read group, inside
      x-internal: true
      tags: [Proxy]
      summary: Move a consumer instance to the end of partitions
      requestBody: {required: true, content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyPartitionRefs'}}}}
      responses:
        '204': {description: "Done"}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters:
    get:
      operationId: listV3Clusters
      x-right: login
      x-internal: true
      tags: [Proxy]
      summary: List clusters (v3)
      responses:
        '200': {description: "This cluster", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyClusterList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: getV3Cluster
      x-right: login
      x-internal: true
      tags: [Proxy]
      summary: Get the cluster (v3)
      responses:
        '200': {description: "The cluster", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyCluster'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listV3Topics
      x-right: inside
      x-internal: true
      tags: [Proxy]
      summary: List topics (v3)
      parameters: [{name: include_authorized_operations, in: query, description: "With true, list the operations that the caller may use", schema: {type: string, maxLength: 65536}}]
      responses:
        '200': {description: "Those that the caller may describe", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyTopicList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
    post:
      operationId: createV3Topic
      x-right: inside
      x-internal: true
      tags: [Proxy]
      summary: Create a topic (v3)
      description: "Needs the right to create the topic, or to create in the cluster."
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ProxyTopicSpec'}}}}
      responses:
        '200': {description: "With validate_only, the topic that would be created", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyTopicResource'}}}}
        '201': {description: "The topic", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyTopicResource'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}]
    get:
      operationId: getV3Topic
      x-right: describe topic
      x-internal: true
      tags: [Proxy]
      summary: Get a topic (v3)
      parameters: [{name: include_authorized_operations, in: query, description: "With true, list the operations that the caller may use", schema: {type: string, maxLength: 65536}}]
      responses:
        '200': {description: "The topic", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyTopicResource'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
    delete:
      operationId: deleteV3Topic
      x-right: delete topic or delete cluster
      x-internal: true
      tags: [Proxy]
      summary: Delete a topic (v3)
      responses:
        '204': {description: "Done"}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}/records:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}]
    post:
      operationId: produceV3Records
      x-right: write topic
      x-internal: true
      tags: [Proxy]
      summary: Produce a record or a stream of records (v3)
      description: "The body may have any number of records, one after the other. Invalid JSON ends the stream."
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ProxyStreamRecord'}}}}
      responses:
        '200': {description: "One line for each record, in order. Its error_code is 200 if the record is stored", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyDelivery'}, x-item-schema: {$ref: '#/components/schemas/ProxyDelivery'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/brokers:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listV3Brokers
      x-right: login
      x-internal: true
      tags: [Proxy]
      summary: List the online brokers (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyBrokerList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/brokers/{node}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Node'}]
    get:
      operationId: getV3Broker
      x-right: login
      x-internal: true
      tags: [Proxy]
      summary: Get an online broker (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyBroker'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/brokers/{node}/partition-replicas:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Node'}]
    get:
      operationId: listV3BrokerReplicas
      x-right: inside
      x-internal: true
      tags: [Proxy]
      summary: List the replicas of a broker (v3)
      responses:
        '200': {description: "Those that the caller may describe", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyReplicaResourceList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/brokers/-/configs:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listV3AllBrokerConfigs
      x-right: describe-configs cluster
      x-internal: true
      tags: [Proxy]
      summary: List the settings of all brokers (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxySettingList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/brokers/{node}/configs:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Node'}]
    get:
      operationId: listV3BrokerConfigs
      x-right: describe-configs cluster
      x-internal: true
      tags: [Proxy]
      summary: List the settings of a broker (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxySettingList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/brokers/{node}/configs/{name}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Node'}, {$ref: '#/components/parameters/SettingName'}]
    get:
      operationId: getV3BrokerConfig
      x-right: describe-configs cluster
      x-internal: true
      tags: [Proxy]
      summary: Get a setting of a broker (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxySetting'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/broker-configs:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listV3ClusterConfigs
      x-right: describe-configs cluster
      x-internal: true
      tags: [Proxy]
      summary: List the defaults that are set for all brokers (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxySettingList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/broker-configs/{name}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/SettingName'}]
    get:
      operationId: getV3ClusterConfig
      x-right: describe-configs cluster
      x-internal: true
      tags: [Proxy]
      summary: Get a default that is set for all brokers (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxySetting'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/-/configs:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listV3AllTopicConfigs
      x-right: inside
      x-internal: true
      tags: [Proxy]
      summary: List the settings of all topics (v3)
      responses:
        '200': {description: "Those that the caller may describe", content: {application/json: {schema: {$ref: '#/components/schemas/ProxySettingList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}/configs:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}]
    get:
      operationId: listV3TopicConfigs
      x-right: describe-configs topic
      x-internal: true
      tags: [Proxy]
      summary: List the settings of a topic (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxySettingList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}/configs/{name}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/SettingName'}]
    get:
      operationId: getV3TopicConfig
      x-right: describe-configs topic
      x-internal: true
      tags: [Proxy]
      summary: Get a setting of a topic (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxySetting'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}/partitions:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}]
    get:
      operationId: listV3Partitions
      x-right: describe topic
      x-internal: true
      tags: [Proxy]
      summary: List partitions (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyPartitionResourceList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: getV3Partition
      x-right: describe topic
      x-internal: true
      tags: [Proxy]
      summary: Get a partition (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyPartitionResource'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/offset:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: getV3Offsets
      x-right: describe topic
      x-internal: true
      tags: [Proxy]
      summary: Get the start and end of a partition (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyPartitionOffsets'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/replicas:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: listV3Replicas
      x-right: describe topic
      x-internal: true
      tags: [Proxy]
      summary: List the replicas of a partition (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyReplicaResourceList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/replicas/{node}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}, {$ref: '#/components/parameters/Node'}]
    get:
      operationId: getV3Replica
      x-right: describe topic
      x-internal: true
      tags: [Proxy]
      summary: Get a replica (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyReplicaResource'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/-/partitions/-/reassignment:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listV3Reassignments
      x-right: describe cluster
      x-internal: true
      tags: [Proxy]
      summary: List reassignments (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyReassignmentList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}/partitions/-/reassignment:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}]
    get:
      operationId: listV3TopicReassignments
      x-right: describe cluster
      x-internal: true
      tags: [Proxy]
      summary: List the reassignments of a topic (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyReassignmentList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/reassignment:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: getV3Reassignment
      x-right: describe cluster
      x-internal: true
      tags: [Proxy]
      summary: Get the replicas that a partition is adding and removing (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyReassignment'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/consumer-groups:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listV3Groups
      x-right: inside
      x-internal: true
      tags: [Proxy]
      summary: List consumer groups (v3)
      responses:
        '200': {description: "Those that the caller may describe", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyGroupList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/consumer-groups/{group}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Group'}]
    get:
      operationId: getV3Group
      x-right: describe group
      x-internal: true
      tags: [Proxy]
      summary: Get a consumer group (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyGroup'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/consumer-groups/{group}/consumers:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Group'}]
    get:
      operationId: listV3Consumers
      x-right: describe group
      x-internal: true
      tags: [Proxy]
      summary: List the consumers of a group (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyMemberList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/consumer-groups/{group}/consumers/{member}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Member'}]
    get:
      operationId: getV3Consumer
      x-right: describe group
      x-internal: true
      tags: [Proxy]
      summary: Get a consumer (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyMember'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/consumer-groups/{group}/consumers/{member}/assignments:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Member'}]
    get:
      operationId: listV3Assignments
      x-right: describe group
      x-internal: true
      tags: [Proxy]
      summary: List the partitions of a consumer (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyMemberAssignmentList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/consumer-groups/{group}/consumers/{member}/assignments/{topic}/partitions/{partition}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Member'}, {$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: getV3Assignment
      x-right: describe group
      x-internal: true
      tags: [Proxy]
      summary: Get a partition of a consumer (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyMemberAssignment'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/consumer-groups/{group}/lags:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Group'}]
    get:
      operationId: listV3Lags
      x-right: describe group
      x-internal: true
      tags: [Proxy]
      summary: List the lags of a group (v3)
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyLagList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/consumer-groups/{group}/lags/{topic}/partitions/{partition}:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Group'}, {$ref: '#/components/parameters/Topic'}, {$ref: '#/components/parameters/Partition'}]
    get:
      operationId: getV3Lag
      x-right: describe group
      x-internal: true
      tags: [Proxy]
      summary: Get the lag of a group in a partition (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyLag'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/consumer-groups/{group}/lag-summary:
    parameters: [{$ref: '#/components/parameters/Cluster'}, {$ref: '#/components/parameters/Group'}]
    get:
      operationId: getV3LagSummary
      x-right: describe group
      x-internal: true
      tags: [Proxy]
      summary: Get the total and the highest lag of a group (v3)
      responses:
        '200': {description: "The resource", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyLagSummary'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  /v3/clusters/{cluster}/acls:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listV3Acls
      x-right: describe cluster
      x-internal: true
      tags: [Proxy]
      summary: Search ACLs (v3)
      parameters:
        - {name: resource_type, in: query, description: Type of the resource, schema: {type: string, enum: [ANY, TOPIC, GROUP, CLUSTER, TRANSACTIONAL_ID, DELEGATION_TOKEN, USER]}}
        - {name: resource_name, in: query, description: Name or prefix of the resource, schema: {type: string, maxLength: 65536}}
        - {name: pattern_type, in: query, description: MATCH selects all patterns that apply to the name, schema: {type: string, enum: [ANY, MATCH, LITERAL, PREFIXED]}}
        - {name: principal, in: query, description: Principal of the ACL, schema: {type: string, maxLength: 65536}}
        - {name: host, in: query, description: Host of the ACL, schema: {type: string, maxLength: 65536}}
        - {name: operation, in: query, description: Operation of the ACL, schema: {type: string, enum: [ANY, ALL, READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE, CREATE_TOKENS, DESCRIBE_TOKENS, TWO_PHASE_COMMIT]}}
        - {name: permission, in: query, description: Permission of the ACL, schema: {type: string, enum: [ANY, ALLOW, DENY]}}
      responses:
        '200': {description: "The list", content: {application/json: {schema: {$ref: '#/components/schemas/ProxyAclList'}}}}
        default: {$ref: '#/components/responses/ProxyError'}
  # ---------------------------------------------------------------- standard
  /problems:
    get:
      operationId: listProblems
      x-right: none
      security: []
      tags: [Standard]
      summary: List all problem types, as JSON or HTML
      responses:
        '200': {description: All problem types, content: {application/json: {schema: {$ref: '#/components/schemas/ProblemTypePage'}}}, x-other-content: {text/html: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /problems/{slug}:
    parameters: [{name: slug, in: path, required: true, description: Last segment of the problem type, schema: {type: string, minLength: 1, maxLength: 64}}]
    get:
      operationId: getProblem
      x-right: none
      security: []
      tags: [Standard]
      summary: Get the cause and solution of a problem, as JSON or HTML
      responses:
        '200': {description: The problem type, content: {application/json: {schema: {$ref: '#/components/schemas/ProblemType'}}}, x-other-content: {text/html: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /health:
    get:
      operationId: getHealth
      x-right: none
      security: []
      tags: [Standard]
      summary: Run all health checks
      responses:
        '200': {description: All checks are up, content: {application/json: {schema: {$ref: '#/components/schemas/HealthReport'}}}}
        '503': {description: At least one check is down, content: {application/json: {schema: {$ref: '#/components/schemas/HealthReport'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /health/started:
    get:
      operationId: getStarted
      x-right: none
      security: []
      tags: [Standard]
      summary: Startup probe
      responses:
        '200': {description: The node has started, content: {application/json: {schema: {$ref: '#/components/schemas/HealthReport'}}}}
        '503': {description: The node is still starting, content: {application/json: {schema: {$ref: '#/components/schemas/HealthReport'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /health/ready:
    get:
      operationId: getReady
      x-right: none
      security: []
      tags: [Standard]
      summary: Readiness probe
      responses:
        '200': {description: The node accepts requests, content: {application/json: {schema: {$ref: '#/components/schemas/HealthReport'}}}}
        '503': {description: The node does not accept requests, content: {application/json: {schema: {$ref: '#/components/schemas/HealthReport'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /health/live:
    get:
      operationId: getLive
      x-right: none
      security: []
      tags: [Standard]
      summary: Liveness probe
      responses:
        '200': {description: The node is alive, content: {application/json: {schema: {$ref: '#/components/schemas/HealthReport'}}}}
        '503': {description: The node must be restarted, content: {application/json: {schema: {$ref: '#/components/schemas/HealthReport'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /health/stoppable:
    get:
      operationId: getStoppable
      x-right: none
      security: []
      tags: [Standard]
      summary: Check before a planned restart
      responses:
        '200': {description: A restart need not wait for other nodes, content: {application/json: {schema: {$ref: '#/components/schemas/HealthReport'}}}}
        '503': {description: The cluster needs this node until others have started or caught up, content: {application/json: {schema: {$ref: '#/components/schemas/HealthReport'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /metrics:
    get:
      operationId: getMetrics
      x-right: describe cluster
      tags: [Standard]
      summary: Get metrics in Prometheus text format
      responses:
        '200': {description: The metrics, content: {text/plain: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /openapi:
    get:
      operationId: getDocument
      x-right: none
      security: []
      tags: [Standard]
      summary: Get this OpenAPI document
      parameters: [{name: format, in: query, description: json or yaml. Defaults to the format in the Accept header, schema: {type: string, enum: [json, yaml]}}]
      responses:
        '200': {description: The document, content: {application/json: {schema: {$ref: '#/components/schemas/OpenApiDocument'}}}, x-other-content: {application/vnd.oai.openapi: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    basicAuth: {type: http, scheme: basic, description: The name and password of a user}
    bearerAuth: {type: http, scheme: bearer, bearerFormat: JWT, description: A token of an identity provider that the settings jofka.oauth.* name}
  responses:
    Problem:
      description: The request failed. The problem says why and what was done
      headers:
        X-Request-Id: {$ref: '#/components/headers/RequestId'}
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    RegistryError:
      description: The request failed
      content: {application/json: {schema: {$ref: '#/components/schemas/RegistryError'}}}
    ProxyError:
      description: The request failed
      content: {application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyError'}}, application/json: {schema: {$ref: '#/components/schemas/ProxyError'}}}
  headers:
    RequestId: {description: "The request id of the caller if it is valid, otherwise a generated one", schema: {type: string}}
    RetryAfter: {description: Seconds to wait before retrying, schema: {type: integer, format: int32}}
    Location: {description: Address of the new resource, schema: {type: string}}
    ETag: {description: "Version of the resource, for If-Match", schema: {type: string}}
    MetadataIndex: {description: Metadata index that contains the change, schema: {type: integer, format: int64}}
    IdempotentReplayed: {description: Whether this is the stored response to the first request with this key, schema: {type: boolean}}
  parameters:
    Topic: {name: topic, in: path, required: true, description: Topic name, schema: {type: string, pattern: '^[a-zA-Z0-9._-]{1,249}$', minLength: 1, maxLength: 249}}
    Partition: {name: partition, in: path, required: true, description: Partition number, schema: {type: integer, format: int32, minimum: 0}}
    Group: {name: group, in: path, required: true, description: Group name, schema: {type: string, minLength: 1, maxLength: 249}}
    Queue: {name: queue, in: path, required: true, description: Queue name, schema: {type: string, minLength: 1, maxLength: 249}}
    Link: {name: link, in: path, required: true, description: Link name, schema: {type: string, pattern: '^[a-z0-9][a-z0-9-]{0,62}$', minLength: 1, maxLength: 63}}
    Member: {name: member, in: path, required: true, description: "Member name, chosen by the client", schema: {type: string, minLength: 1, maxLength: 249}}
    Node: {name: node, in: path, required: true, description: Node id, schema: {type: integer, format: int32, minimum: 0}}
    NodeOrDefault: {name: node, in: path, required: true, description: "Node id, or default for all nodes", schema: {type: string, pattern: '^(default|[0-9]{1,10})$'}}
    User: {name: user, in: path, required: true, description: User name, schema: {type: string, minLength: 1, maxLength: 249}}
    Transaction: {name: transaction, in: path, required: true, description: Transactional id, schema: {type: string, minLength: 1, maxLength: 1000}}
    Limit: {name: limit, in: query, description: Maximum number of items to return, schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 100}}
    PageToken: {name: pageToken, in: query, description: The nextPageToken of the previous page, schema: {type: string, maxLength: 1024}}
    DryRun: {name: dryRun, in: query, description: Validate the request and return the result without changing anything, schema: {type: boolean, default: false}}
    TimeoutMs: {name: timeoutMs, in: query, description: How long to wait for the change to be committed, schema: {type: integer, format: int32, minimum: 1, maximum: 60000, default: 15000}}
    ProduceTimeoutMs: {name: timeoutMs, in: query, description: How long to wait for the acknowledgement, schema: {type: integer, format: int32, minimum: 1, maximum: 60000, default: 30000}}
    IfMatch: {name: If-Match, in: header, description: Apply the change only if the ETag still has this value, schema: {type: string, maxLength: 256}}
    TransactionHeader: {name: Jofka-Transaction, in: header, description: "Cursor of a transaction: the records become part of it, and the response has the cursor for the next request. Not for NDJSON", schema: {type: string, minLength: 1, maxLength: 12288}}
    IdempotencyKey: {name: Idempotency-Key, in: header, description: A retry by the same user with the same key returns the first result and appends nothing; keys are kept for 24 hours by default, schema: {type: string, minLength: 1, maxLength: 255}}
    MinMetadataIndex: {name: Jofka-Min-Metadata-Index, in: header, description: Wait until this node has applied this metadata index, schema: {type: integer, format: int64, minimum: 0}}
    ProducerId: {name: Producer-Id, in: header, description: Producer id, schema: {type: integer, format: int64, minimum: 0}}
    ProducerEpoch: {name: Producer-Epoch, in: header, description: Producer epoch, schema: {type: integer, format: int32, minimum: 0, maximum: 32767}}
    ProducerSeq: {name: Producer-Seq, in: header, description: Sequence number of the first record, schema: {type: integer, format: int32, minimum: 0}}
    Acks: {name: acks, in: query, description: "When to acknowledge records. all: on every in-sync replica, with the durability that the topic requires; 1: on the leader; 0: without waiting", schema: {type: string, enum: [all, '1', '0'], default: all}}
    MaxRecords: {name: maxRecords, in: query, description: Maximum number of records to return, schema: {type: integer, format: int32, minimum: 1, maximum: 10000, default: 500}}
    MaxBytes: {name: maxBytes, in: query, description: Approximate maximum number of stored bytes to read, schema: {type: integer, format: int32, minimum: 1, maximum: 16777216, default: 4194304}}
    WaitMs: {name: waitMs, in: query, description: How long to wait for records if none are available, schema: {type: integer, format: int32, minimum: 0, maximum: 60000, default: 0}}
    SearchIsolation: {name: isolation, in: query, description: "Whether to return records of open transactions. Without it, only committed records are returned, and a search fails if an open transaction hides a match for five seconds", schema: {type: string, enum: [readCommitted, readUncommitted]}}
    Isolation: {name: isolation, in: query, description: Whether to return records of open transactions, schema: {type: string, enum: [readCommitted, readUncommitted], default: readCommitted}}
    KeyFormat: {name: keyFormat, in: query, description: Encoding of keys. Defaults to format, schema: {type: string, enum: [auto, json, text, base64, schema]}}
    ValueFormat: {name: valueFormat, in: query, description: Encoding of values. Defaults to format, schema: {type: string, enum: [auto, json, text, base64, schema]}}
    Format: {name: format, in: query, description: "Encoding of keys and values. auto returns JSON objects and arrays as JSON, other UTF-8 as text, and everything else as base64; it decodes data with the schema that its id names, if the caller may read that. schema also decodes what may be a number of eight bytes, and always says why data does not decode. Data that does not fit the format is returned as text or base64", schema: {type: string, enum: [auto, json, text, base64, schema], default: auto}}
    Encode: {name: encode, in: query, description: "Encode keys and values if the topic has a subject, although it requires no schema", schema: {type: boolean, default: true}}
    Longs: {name: longs, in: query, description: "How longs and decimals of keys and values are written. With auto, those of a schema are strings if JavaScript would round them. With schema, all those of Avro are. With string, such numbers of any JSON are too", schema: {type: string, enum: [auto, number, string, schema], default: auto}}
    MaxValueBytes: {name: maxValueBytes, in: query, description: Truncate longer values to this size and set valueTruncated, schema: {type: integer, format: int32, minimum: 0}}
    KeyEquals: {name: keyEquals, in: query, description: Return only records with this key (text), schema: {type: string, maxLength: 65536}}
    HeaderEquals: {name: headerEquals, in: query, description: "Return only records with this header, as name:value", schema: {type: string, maxLength: 4096}}
    ValueContains: {name: valueContains, in: query, description: Return only records whose value contains this text, schema: {type: string, maxLength: 4096}}
    JsonPointer: {name: jsonPointer, in: query, description: Return only records whose JSON value has the value of equals at this JSON pointer, schema: {type: string, maxLength: 1024}}
    Equals: {name: equals, in: query, description: Value to compare with at jsonPointer, schema: {type: string, maxLength: 4096}}
    Where: {name: where, in: query, description: "Return only records for which this CEL expression is true. It can use key, value, headers, partition, offset and timestamp", schema: {type: string, minLength: 1, maxLength: 2048}}
    Order: {name: order, in: query, description: Whether the oldest or the newest records come first. Live tails accept only oldest, schema: {type: string, enum: [oldest, newest], default: oldest}}
    SearchTimeoutMs: {name: timeoutMs, in: query, description: How long a filtered page may scan, schema: {type: integer, format: int32, minimum: 1, maximum: 60000, default: 1000}}
    KeyVersion: {name: keyVersion, in: query, description: "The version that encodes keys: a number, latest or auto. Defaults to schema.key.version of the topic", schema: {type: string, pattern: '^(auto|latest|[1-9][0-9]{0,8})$'}}
    ValueVersion: {name: valueVersion, in: query, description: "The version that encodes values: a number, latest or auto. Defaults to schema.value.version of the topic", schema: {type: string, pattern: '^(auto|latest|[1-9][0-9]{0,8})$'}}
    ReaderVersion: {name: readerVersion, in: query, description: "Show and filter values with the field names and defaults of this version of their subject: a number or latest. By default, each has its own", schema: {type: string, pattern: '^(auto|latest|[1-9][0-9]{0,8})$'}}
    Contains: {name: contains, in: query, description: "Return only records whose key, value or headers contain this text, in any case", schema: {type: string, maxLength: 4096}}
    DeadLetterOf: {name: deadLetterOf, in: query, description: Return only dead letters whose headers name this topic as their origin, schema: {type: string, maxLength: 249}}
    Origin: {name: origin, in: query, description: Add origin to dead letters, schema: {type: boolean, default: false}}
    Original: {name: original, in: query, description: "The stored record of which the records are edits, as PARTITION:OFFSET or TOPIC:PARTITION:OFFSET. They keep its schemas, messages, key, value, headers and partition unless they give others. Needs the right to read it", schema: {type: string, maxLength: 300}}
    Coerce: {name: coerce, in: query, description: "For CSV cells: convert strings in top-level fields to the types of the schema", schema: {type: boolean, default: false}}
    Instance: {name: instance, in: path, required: true, description: Name of the consumer instance, schema: {type: string}}
    Cluster: {name: cluster, in: path, required: true, description: The id of this cluster. A produce request may have any id, schema: {type: string}}
    SettingName: {name: name, in: path, required: true, description: Name of a setting, schema: {type: string}}
    Subject: {name: subject, in: path, required: true, description: "Name of the subject. Encode a slash as %2F", schema: {type: string, minLength: 1, maxLength: 1000}}
    SchemaVersion: {name: version, in: path, required: true, description: "A version number, or latest", schema: {type: string}}
    SchemaId: {name: id, in: path, required: true, description: "Id of the schema", schema: {type: integer, format: int32}}
    SubjectPrefix: {name: subjectPrefix, in: query, description: "Return only subjects whose name starts with this prefix", schema: {type: string}}
    InSubject: {name: subject, in: query, description: "The subject in which the caller uses the schema. Ids are unique across subjects", schema: {type: string}}
    Deleted: {name: deleted, in: query, description: "Include soft-deleted versions", schema: {type: boolean, default: false}}
    DeletedOnly: {name: deletedOnly, in: query, description: "Return only what is soft-deleted", schema: {type: boolean, default: false}}
    AllSubjects: {name: complete, in: query, description: "Fail instead of leaving out subjects that the caller may not describe (403) or that the node may not know yet (503)", schema: {type: boolean, default: false}}
    ListOffset: {name: offset, in: query, description: "Number of items to skip", schema: {type: integer, format: int32, default: 0}}
    ListLimit: {name: limit, in: query, description: "Maximum number of items; -1 for all", schema: {type: integer, format: int32, default: -1}}
    SchemaFormat: {name: format, in: query, description: "With serialized, a Protobuf schema is returned as a FileDescriptorProto in base64", schema: {type: string}}
    Permanent: {name: permanent, in: query, description: "Remove what is already soft-deleted. Records with its ids can no longer be decoded", schema: {type: boolean, default: false}}
    Verbose: {name: verbose, in: query, description: "Return the reasons", schema: {type: boolean, default: false}}
    DefaultToGlobal: {name: defaultToGlobal, in: query, description: "Return the global setting if the subject has none", schema: {type: boolean, default: false}}
    AsImport: {name: import, in: query, description: "Act as in the mode IMPORT, whatever the mode is. Needs the right to alter the configuration of the cluster", schema: {type: boolean, default: false}}
    ForceImport: {name: force, in: query, description: "Allow IMPORT although there are schemas. They are kept", schema: {type: boolean, default: false}}
  schemas:
    # -------------------------------------------------------------- problems
    Problem:
      type: object
      description: An error (RFC 9457). Some problems have additional fields, for example logStartOffset.
      required: [type, title, status, detail, instance, code, kafkaErrorCode, retriable, requestId, node]
      properties:
        type: {type: string, description: Address of the documentation of this problem type}
        title: {type: string}
        status: {type: integer, format: int32}
        detail: {type: string}
        instance: {type: string, description: Path of the request}
        code: {type: string, description: Stable error code}
        kafkaErrorCode: {type: integer, format: int32, description: "Kafka error code, or -1 if Kafka has none"}
        retriable: {type: boolean, description: Whether the same request may succeed later}
        requestId: {type: string}
        node: {type: integer, format: int32, description: The node that responded}
        errors: {type: array, items: {$ref: '#/components/schemas/ProblemPointer'}}
        suggestions: {type: array, items: {type: string}, description: "The parameters or members of the body that may solve the problem, each as name or name=value"}
        cursor: {type: string, description: "With SEARCH_INCOMPLETE, the cursor to continue from"}
        nextOffset: {type: integer, format: int64, description: "With RECORDS_LOST from a read, the first offset after the lost records"}
        line: {type: integer, format: int64, description: The line of a file at which its fault begins}
        format: {type: string, description: The format in which that file was read}
        columns: {type: array, items: {type: string}, description: The columns that were found in that file}
        stored: {type: integer, format: int64, description: So many records of a file are stored at least}
        results: {type: array, items: {$ref: '#/components/schemas/RecordResult'}, description: "If only a part of the records or acknowledgements has succeeded, the result of each, in request order"}
        failed: {type: integer, format: int32, description: The number of those records that have a problem}
        idempotencyKey: {type: string, description: With which a repeated request stores the rest of that file}
      example:
        type: /problems/unknown-topic-or-partition
        title: Topic or partition does not exist
        status: 404
        detail: Topic 'ordres' does not exist.
        instance: /api/v1/topics/ordres
        code: UNKNOWN_TOPIC_OR_PARTITION
        kafkaErrorCode: 3
        retriable: false
        requestId: 5d2f0c1e9a7b4436
        node: 1
    ProblemPointer:
      type: object
      required: [pointer, code, detail]
      properties:
        pointer: {type: string, description: "JSON pointer into the body, or ?name for a query parameter"}
        code: {type: string}
        detail: {type: string}
    ProblemType:
      type: object
      required: [slug, code, title, status, kafkaErrorCode, retriable, cause, cure]
      properties:
        slug: {type: string}
        code: {type: string}
        title: {type: string}
        status: {type: integer, format: int32}
        kafkaErrorCode: {type: integer, format: int32}
        retriable: {type: boolean}
        cause: {type: string, description: What causes the problem}
        cure: {type: string, description: How to solve the problem}
    ProblemTypePage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ProblemType'}}
        total: {type: integer, format: int32}
    # -------------------------------------------------------------- topics
    StringValues: {type: object, description: Strings by name, additionalProperties: {type: string}}
    ConfigValues:
      type: object
      description: |
        Values by name. A value is a string, number, boolean, or list of strings. In a patch, null resets it to the
        default
      additionalProperties: {description: "A string, number, boolean, or list of strings"}
      example: {retention.ms: 604800000, cleanup.policy: [compact, delete], durability: forced}
    Topic:
      type: object
      required: [name, id, internal, partitions, replicationFactor, underReplicatedPartitions, offlinePartitions, configs, createdIndex, changedIndex]
      properties:
        name: {type: string}
        id: {type: string, format: uuid}
        internal: {type: boolean}
        partitions: {type: integer, format: int32}
        replicationFactor: {type: integer, format: int32}
        underReplicatedPartitions: {type: integer, format: int32}
        offlinePartitions: {type: integer, format: int32, description: Partitions without a leader}
        configs: {$ref: '#/components/schemas/StringValues'}
        createdIndex: {type: integer, format: int64, description: Metadata index at which the topic was created}
        changedIndex: {type: integer, format: int64, description: Metadata index of the last change. Also the ETag}
        figures: {$ref: '#/components/schemas/TopicFigures'}
      example:
        name: orders
        id: 6f2f3d0e-8f0b-4c8e-9c39-0d7b3c1b2a11
        internal: false
        partitions: 6
        replicationFactor: 1
        underReplicatedPartitions: 0
        offlinePartitions: 0
        configs: {retention.ms: '604800000'}
        createdIndex: 41
        changedIndex: 44
    TopicFigures:
      type: object
      description: |
        Measured every 5 seconds and returned in lists on request. Unknown values are absent, for example if a node does
        not respond.
      properties:
        sizeBytes: {type: integer, format: int64, description: Size of the log files of all partitions on their leaders}
        recordsPerSecond: {type: number, format: double, description: Records written per second}
        groups: {type: integer, format: int32, description: Number of groups with committed offsets in the topic}
        lagRecords: {type: integer, format: int64, description: Lag of the group that is furthest behind. Absent if there is none or the lag is unknown}
        lagGroup: {type: string, description: "The group that is furthest behind, if the caller may describe it"}
        records: {type: integer, format: int64, description: "Offsets in use. This includes transaction markers and records that compaction has removed"}
      example: {sizeBytes: 1048576, recordsPerSecond: 120.4, groups: 2, lagRecords: 37, lagGroup: billing}
    TopicPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Topic'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32, description: Total number of matches}
    TopicSpec:
      type: object
      required: [name]
      properties:
        name: {type: string, pattern: '^[a-zA-Z0-9._-]{1,249}$', minLength: 1, maxLength: 249, description: Must not be . or ..}
        partitions: {type: integer, format: int32, minimum: 1, maximum: 10000, description: Defaults to the setting of the node}
        replicationFactor: {type: integer, format: int32, minimum: 1, maximum: 100, description: Defaults to the setting of the node}
        assignment: {type: array, maxItems: 10000, items: {$ref: '#/components/schemas/PartitionAssignment'}}
        configs: {$ref: '#/components/schemas/ConfigValues'}
      example: {name: orders, partitions: 6, configs: {retention.ms: 604800000}}
    PartitionAssignment:
      type: object
      required: [partition, replicas]
      properties:
        partition: {type: integer, format: int32, minimum: 0}
        replicas: {type: array, minItems: 1, maxItems: 100, items: {type: integer, format: int32}, description: "Node ids, preferred leader first"}
    TopicPlan:
      type: object
      required: [name, partitions, replicationFactor, configs]
      properties:
        name: {type: string}
        partitions: {type: integer, format: int32}
        replicationFactor: {type: integer, format: int32}
        configs: {$ref: '#/components/schemas/StringValues'}
        records: {type: integer, format: int64, description: Number of records that would be deleted}
        sizeBytes: {type: integer, format: int64, description: Number of bytes that would be freed on this node}
    TopicPatch:
      type: object
      properties:
        partitions: {type: integer, format: int32, minimum: 1, maximum: 10000, description: New total number of partitions}
        configs: {$ref: '#/components/schemas/ConfigValues'}
      example: {partitions: 12, configs: {retention.ms: 86400000}}
    ConfigEntry:
      type: object
      required: [name, value, type, source, isDefault, readOnly, sensitive, documentation]
      properties:
        name: {type: string}
        value: {type: string, description: "The value as a string, so that no digits are lost. Empty if sensitive"}
        type: {type: string, description: "boolean, int, long, double, string or list"}
        source: {type: string, description: "Where the value is set: default, topic, node or cluster"}
        isDefault: {type: boolean}
        defaultValue: {type: string, description: The value that applies if it is not set here}
        readOnly: {type: boolean}
        sensitive: {type: boolean}
        documentation: {type: string}
        unit: {type: string, description: "milliseconds, minutes, hours or bytes. Absent if the value has none"}
        validValues: {type: string, description: "The values that it takes, in words"}
    ConfigPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ConfigEntry'}}
        total: {type: integer, format: int32}
        effect: {$ref: '#/components/schemas/RetentionEffect'}
    RetentionEffect:
      type: object
      description: |
        In a dry run: the stored records that the change lets the cluster delete. The numbers are upper bounds, since
        retention deletes whole segments and waits for queues.
      required: [topics, records, expiredRecords, compactedRecords, unavailablePartitions]
      properties:
        topics: {type: integer, format: int32, description: "Topics whose retention becomes shorter, or that become compacted"}
        records: {type: integer, format: int64, description: All records of those topics}
        expiredRecords: {type: integer, format: int64, description: Records beyond the new limits of age or size}
        compactedRecords: {type: integer, format: int64, description: Records of which compaction will keep only the newest for each key}
        unavailablePartitions: {type: integer, format: int32, description: Partitions that the numbers do not include}
    ConfigPatch:
      type: object
      required: [configs]
      properties:
        configs: {$ref: '#/components/schemas/ConfigValues'}
    Partition:
      type: object
      required: [topic, partition, leaderEpoch, partitionEpoch, replicas, isr]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        leader: {type: integer, format: int32, description: Absent if there is none}
        leaderEpoch: {type: integer, format: int32}
        partitionEpoch: {type: integer, format: int32}
        replicas: {type: array, items: {$ref: '#/components/schemas/Replica'}}
        isr: {type: array, items: {type: integer, format: int32}}
        eligible: {type: array, items: {type: integer, format: int32}, description: Eligible leader replicas outside the ISR}
        adding: {type: array, items: {type: integer, format: int32}, description: Replicas that are being added. Absent if no reassignment is ongoing}
        removing: {type: array, items: {type: integer, format: int32}, description: Replicas that are removed when the new ones are in sync}
        logStartOffset: {type: integer, format: int64, description: "Offsets and size come from the leader. If it does not respond, they come from the replica on this node or are absent"}
        lastStableOffset: {type: integer, format: int64}
        highWatermark: {type: integer, format: int64}
        logEndOffset: {type: integer, format: int64}
        sizeBytes: {type: integer, format: int64}
        offlineReason: {type: string, description: Why the replica on this node is offline}
        localStartOffset: {type: integer, format: int64, description: First offset on the leader's disk. Absent unless the topic is tiered}
        remoteEndOffset: {type: integer, format: int64, description: Offset after the last record in the object store. Absent unless the topic is tiered}
        remoteBytes: {type: integer, format: int64, description: Size of the records in the object store. Absent unless the topic is tiered}
        skippedOffsets: {type: integer, format: int64, description: Offsets below the high watermark that a recovery or restore has left unused. Absent if there are none}
    Replica:
      type: object
      required: [node, inSync]
      properties:
        node: {type: integer, format: int32}
        inSync: {type: boolean}
        logEndOffset: {type: integer, format: int64, description: Log end offset known to the leader (exclusive). Absent if unknown}
        lagRecords: {type: integer, format: int64, description: Number of records by which the replica is behind the leader}
        lastFetchMsAgo: {type: integer, format: int64, description: Time since the last fetch from the leader. Absent for the leader itself}
    PartitionPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Partition'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    RepairSpec:
      type: object
      description: Set exactly one of scrub and acceptLoss.
      properties:
        scrub: {type: boolean, description: Read all replicas in the background to find damage}
        acceptLoss: {type: boolean, description: Give up the damaged records that no running replica has}
      example: {scrub: true}
    DamageReport:
      type: object
      required: [topic, partition, replicas, givenUp]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        replicas: {type: array, items: {$ref: '#/components/schemas/ReplicaDamage'}}
        givenUp: {type: array, items: {$ref: '#/components/schemas/DamagedOffsets'}, description: The offsets whose loss this request has accepted}
      example: {topic: orders, partition: 3, replicas: [{node: 1, damaged: [], scrubbing: false, scrubbedMs: 1760000000000}], givenUp: []}
    ReplicaDamage:
      type: object
      required: [node, damaged, scrubbing]
      properties:
        node: {type: integer, format: int32}
        damaged: {type: array, items: {$ref: '#/components/schemas/DamagedOffsets'}, description: At most the first 1000 ranges}
        scrubbing: {type: boolean, description: Whether the scrubber is reading the replica}
        scrubbedMs: {type: integer, format: int64, description: "When the scrubber last finished the replica, or when it was created"}
        error: {type: string, description: Why nothing is known about the replica}
      example: {node: 1, damaged: [], scrubbing: false, scrubbedMs: 1760000000000}
    DamagedOffsets:
      type: object
      required: [startOffset, endOffset, file, cause, lost]
      properties:
        startOffset: {type: integer, format: int64}
        endOffset: {type: integer, format: int64, description: Exclusive}
        file: {type: string, description: The segment file in the folder of the partition}
        cause: {type: string}
        lost: {type: boolean, description: Whether all other replicas have answered that they cannot repair the file}
      example: {startOffset: 1500, endOffset: 1550, file: 00000000000000001000.log, cause: the CRC of a batch is wrong, lost: false}
    ElectionSpec:
      type: object
      description: Set exactly one of preferred, node and acceptLoss. acceptLoss can be combined with node.
      properties:
        preferred: {type: boolean, description: Elect the preferred leader if it is in sync}
        acceptLoss: {type: boolean, description: "If no in-sync replica is running, elect another replica and lose the records that it does not have and the transactions that are open in it. New records start recovery.offset.gap offsets later"}
        node: {type: integer, format: int32, minimum: 0, description: "Elect the replica on this node. It must be in sync, or with acceptLoss, running"}
      example: {preferred: true}
    ElectionResult:
      type: object
      required: [topic, partition, leader, unclean, candidates]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        leader: {type: integer, format: int32}
        leaderEpoch: {type: integer, format: int32, description: Absent on a dry run}
        unclean: {type: boolean, description: Whether the new leader may lack acknowledged records}
        lostFromOffset: {type: integer, format: int64, description: "If unclean, records from this offset on are lost if only stopped replicas have them or the end of their transaction. 0 if the leader cannot read its log"}
        candidates: {type: array, items: {$ref: '#/components/schemas/ElectionCandidate'}, description: "The running replicas, if acceptLoss is set"}
      example: {topic: orders, partition: 3, leader: 2, leaderEpoch: 8, unclean: true, lostFromOffset: 4711, candidates: [{node: 2, lastEpoch: 6, logStartOffset: 0, logEndOffset: 4711, highWatermark: 4700}]}
    ElectionCandidate:
      type: object
      description: A running replica. Unknown values are absent.
      required: [node]
      properties:
        node: {type: integer, format: int32}
        lastEpoch: {type: integer, format: int32, description: Leader epoch of the last record}
        logStartOffset: {type: integer, format: int64}
        logEndOffset: {type: integer, format: int64, description: Exclusive}
        highWatermark: {type: integer, format: int64, description: High watermark known to this replica}
    PartitionProducer:
      type: object
      required: [producerId, producerEpoch, lastSequence, lastTimestamp]
      properties:
        producerId: {type: integer, format: int64}
        producerEpoch: {type: integer, format: int32}
        lastSequence: {type: integer, format: int32}
        lastTimestamp: {type: string, format: date-time}
        openTransactionStartOffset: {type: integer, format: int64}
    PartitionProducerPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PartitionProducer'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    Segment:
      type: object
      required: [baseOffset, endOffset, sizeBytes, active]
      properties:
        baseOffset: {type: integer, format: int64}
        endOffset: {type: integer, format: int64, description: Offset after the last record}
        sizeBytes: {type: integer, format: int64}
        maxTimestamp: {type: string, format: date-time, description: Absent if the segment is empty}
        active: {type: boolean}
    SegmentPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Segment'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    # -------------------------------------------------------------- records
    HeaderInput:
      type: object
      required: [name]
      properties:
        name: {type: string}
        value: {description: "Strings are stored as UTF-8, other JSON exactly as sent"}
        valueBase64: {type: string, format: byte}
    RecordInput:
      type: object
      description: |
        A string key or value is stored as UTF-8 text, any other JSON exactly as sent. A record needs `value`, `valueBase64`
        or `tombstone`.
      properties:
        key: {description: A string or any other JSON}
        keyBase64: {type: string, format: byte}
        value: {description: A string or any other JSON. null is a tombstone}
        valueBase64: {type: string, format: byte}
        tombstone: {type: boolean, description: "True for a record without a value, which deletes its key in a compacted topic"}
        keySchemaId: {type: integer, format: int32, minimum: 0, description: "Encode the key with this schema. On a typed topic, the node selects a version of its subject by default"}
        keyMessage: {type: string, description: Protobuf message of the key. Defaults to the first}
        valueSchemaId: {type: integer, format: int32, minimum: 0, description: "Encode the value with this schema. On a typed topic, the node selects a version of its subject by default"}
        valueMessage: {type: string, description: Protobuf message of the value. Defaults to the first}
        headers: {type: array, items: {$ref: '#/components/schemas/HeaderInput'}}
        partition: {type: integer, format: int32, minimum: 0}
        timestamp: {type: string, format: date-time, description: Defaults to the current time}
        timestampMs: {type: integer, format: int64, minimum: 0, maximum: 253402300799999, description: Milliseconds since 1970. Use instead of timestamp}
        delayMs: {type: integer, format: int64, minimum: 0, maximum: 31622400000, description: "Queues deliver the record after this time. At most a year, and less than retention.ms unless a queue holds the topic"}
        deliverAt: {type: string, format: date-time, description: "Use instead of delayMs"}
        topic: {type: string, description: "Ignored, so that records that were read can be sent again"}
        offset: {type: integer, format: int64, description: Ignored for the same reason}
      example: {key: o-17, value: {total: 12.5}, headers: [{name: src, value: web}]}
    CloudEvent:
      type: object
      description: An event in structured mode (CloudEvents 1.0). Additional fields are extension attributes.
      required: [id, source, specversion, type]
      properties:
        id: {type: string, minLength: 1}
        source: {type: string, minLength: 1}
        specversion: {type: string, enum: ['1.0']}
        type: {type: string, minLength: 1}
        subject: {type: string}
        time: {type: string, description: RFC 3339. Stored unchanged}
        datacontenttype: {type: string}
        dataschema: {type: string}
        data: {description: Any JSON}
        data_base64: {type: string, format: byte}
        partitionkey: {type: string, description: Record key}
      additionalProperties: {description: Extension attribute}
      example: {specversion: '1.0', id: a-1, source: /shop, type: order.paid, partitionkey: o-17, data: {total: 12.5}}
    ProduceRequest:
      type: object
      required: [records]
      properties:
        records: {type: array, minItems: 1, items: {$ref: '#/components/schemas/RecordInput'}}
      example:
        records: [{key: o-17, value: {total: 12.5}}, {key: o-18, value: plain text}, {valueBase64: AAE=, partition: 2}]
    RecordResult:
      type: object
      properties:
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        timestampMs: {type: integer, format: int64}
        problem: {$ref: '#/components/schemas/Problem'}
    ProduceResult:
      type: object
      required: [results, failed]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/RecordResult'}, description: "One result per record, in request order"}
        failed: {type: integer, format: int32}
        duplicate: {type: boolean, description: The records were already appended by an earlier request. The results contain their original offsets}
        cursor: {type: string, description: "For the next request of the transaction, if there is one"}
        partitions: {type: array, items: {type: integer, format: int32}, description: "In a dry run, the partition that each record would get"}
        olderSchemaId: {type: integer, format: int32, description: "In a dry run, a schema that encodes some of the values because a newer version would change their meaning"}
      example: {results: [{partition: 2, offset: 41, timestampMs: 1767225600000}], failed: 0}
    ProduceLine:
      type: object
      description: |
        The result of a line, the summary after the last line, or a problem without a line number that ended the stream
        early
      properties:
        line: {type: integer, format: int64, description: "Line number, starting at 1"}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        timestampMs: {type: integer, format: int64}
        problem: {$ref: '#/components/schemas/Problem'}
        summary: {$ref: '#/components/schemas/ProduceSummary'}
    ProduceSummary:
      type: object
      required: [lines, stored, failed]
      properties:
        lines: {type: integer, format: int64}
        stored: {type: integer, format: int64}
        failed: {type: integer, format: int64}
    BatchResult:
      type: object
      required: [partition]
      properties:
        partition: {type: integer, format: int32}
        baseOffset: {type: integer, format: int64}
        lastOffset: {type: integer, format: int64}
        logStartOffset: {type: integer, format: int64}
        logAppendTimeMs: {type: integer, format: int64}
        duplicate: {type: boolean}
    RecordHeader:
      type: object
      required: [name]
      properties:
        name: {type: string}
        value: {type: string, description: Absent if null or not valid UTF-8}
        valueBase64: {type: string, format: byte}
    LogRecord:
      type: object
      description: A record, or with `unreadable`, a range of records that cannot be read.
      required: [partition, offset]
      properties:
        topic: {type: string, description: Present in responses that can span topics}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        timestampMs: {type: integer, format: int64, description: Milliseconds since 1970}
        key: {description: A string or other JSON. Absent if null}
        keyBase64: {type: string, format: byte}
        value: {description: A string or other JSON. null for a tombstone}
        valueBase64: {type: string, format: byte}
        tombstone: {type: boolean, description: True if the record has no value}
        keySchemaId: {type: integer, format: int32, description: Schema with which the key was decoded}
        keyMessage: {type: string, description: "Protobuf message of the key, unless it is the first of its schema"}
        keyError: {type: string, description: Why the key could not be decoded}
        valueSchemaId: {type: integer, format: int32, description: Schema with which the value was decoded}
        valueMessage: {type: string, description: "Protobuf message of the value, unless it is the first of its schema"}
        valueError: {type: string, description: Why the value could not be decoded}
        keySchemaGuid: {type: string, description: "In a saved file, what identifies the schema of the key in all clusters"}
        valueSchemaGuid: {type: string, description: The same for the value}
        partitionCount: {type: integer, format: int32, description: "In a saved file, the partitions that the topic had. Present if the record has a key"}
        headers: {type: array, items: {$ref: '#/components/schemas/RecordHeader'}}
        origin: {$ref: '#/components/schemas/DeadLetterOrigin'}
        valueTruncated: {type: boolean, description: Whether the value was truncated to maxValueBytes}
        valueSizeBytes: {type: integer, format: int32, description: Size of the complete value}
        unreadable: {type: string, description: "Why the records from offset to lastOffset cannot be read. Key, value and timestamp are absent"}
        lastOffset: {type: integer, format: int64, description: Present only with unreadable}
      example: {partition: 2, offset: 41, timestampMs: 1767225600000, key: o-17, value: {total: 12.5}}
    DeadLetterOrigin:
      type: object
      description: Where a dead letter came from, according to the headers of Jofka, Kafka Connect or Spring Kafka.
      required: [topic, error]
      properties:
        topic: {type: string}
        error: {type: string, description: The start of the reason for its failure. Empty if no header has one}
    RecordPage:
      type: object
      required: [records, nextOffset, highWatermark, logStartOffset, lastStableOffset]
      properties:
        records: {type: array, items: {$ref: '#/components/schemas/LogRecord'}}
        nextOffset: {type: integer, format: int64, description: Offset to continue from}
        atEnd: {type: boolean, description: Whether a search has scanned everything}
        progress: {$ref: '#/components/schemas/SearchProgress'}
        highWatermark: {type: integer, format: int64}
        logStartOffset: {type: integer, format: int64}
        lastStableOffset: {type: integer, format: int64}
        scanned: {type: integer, format: int64, description: Number of records scanned by the filters}
    OffsetGap:
      type: object
      description: Records from fromOffset up to, but not including, toOffset were deleted before they were read.
      required: [partition, fromOffset, toOffset]
      properties:
        topic: {type: string, description: Present in responses that can span topics}
        partition: {type: integer, format: int32}
        fromOffset: {type: integer, format: int64}
        toOffset: {type: integer, format: int64}
    UnavailablePartition:
      type: object
      required: [partition, problem]
      properties:
        topic: {type: string, description: Present in responses that can span topics}
        partition: {type: integer, format: int32}
        problem: {$ref: '#/components/schemas/Problem'}
    LaggedEvent:
      type: object
      required: [reason, cursor]
      properties:
        reason: {type: string, description: "deleted: the records in the gap were deleted, and the stream continues after it; slow: the client is too slow, and the stream ends"}
        gap: {$ref: '#/components/schemas/OffsetGap'}
        cursor: {type: string, description: Cursor to continue from}
      example: {reason: deleted, gap: {partition: 0, fromOffset: 1, toOffset: 2}, cursor: AQAB}
    SearchProgress:
      type: object
      description: The progress of a search in this request.
      required: [scanned, remaining, failed]
      properties:
        scanned: {type: integer, format: int64, description: Number of records scanned}
        remaining: {type: integer, format: int64, description: Number of offsets that are not scanned yet}
        failed: {type: integer, format: int64, description: Number of records on which a filter could not be evaluated}
        firstFailure: {type: string, description: Position of the first such record and the reason}
    ProgressEvent:
      type: object
      required: [progress, resumeCursor]
      properties:
        progress: {$ref: '#/components/schemas/SearchProgress'}
        resumeCursor: {type: string, description: Cursor to continue from if the stream breaks}
    EncodeRequest:
      type: object
      required: [records]
      properties:
        records: {type: array, minItems: 1, maxItems: 1000, items: {$ref: '#/components/schemas/PlainRecord'}}
        keyFields: {$ref: '#/components/schemas/ClassFields'}
        valueFields: {$ref: '#/components/schemas/ClassFields'}
    PlainRecord:
      type: object
      description: Give at most one of keyText and keyJson.
      properties:
        keyText: {type: string, description: "A string or, if the schema allows none, JSON"}
        keyJson: {type: string, description: The key as JSON text}
        valueJson: {type: string, description: The value as JSON text}
    DecodeRequest:
      type: object
      required: [records]
      properties:
        records: {type: array, minItems: 1, maxItems: 1000, items: {$ref: '#/components/schemas/EncodedRecord'}}
        keyFields: {$ref: '#/components/schemas/ClassFields'}
        valueFields: {$ref: '#/components/schemas/ClassFields'}
    ClassFields:
      type: array
      maxItems: 1000
      items: {type: string, minLength: 1, maxLength: 100000}
      description: |
        The fields of the client's class, such as `address.city:text?`. Arrays, maps and unions add no name to a path. The types are
        boolean, int, long, float, double, decimal, text, bytes, time, object, any, `enum=A,B` with sorted symbols, and optional for
        a field of some subclasses; `[]` marks a list, and `?` allows null. `qty:=quantity` is an alias, `@:Name` the name of the class, and `#:3` its version. Without one, Avro and Protobuf records are
        written as the oldest version that has all these fields, the fewest with another type, and the fewest others, and are read as that version
        if the class cannot hold their own. If there is none, the request is rejected.
    EncodedRecord:
      type: object
      properties:
        keyBase64: {type: string, format: byte}
        valueBase64: {type: string, format: byte}
        headers: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/RecordHeader'}, description: "Those with a schema id, and the original topic of a dead letter"}
    ConvertedRecords:
      type: object
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/ConvertedRecord'}, description: "In the order of the request. The list ends after 2 MiB; send the remaining records again"}
    ConvertedRecord:
      type: object
      description: A key or value without a schema is absent, and stays as it is.
      properties:
        keyBase64: {type: string, format: byte}
        valueBase64: {type: string, format: byte}
        keyJson: {type: string}
        valueJson: {type: string}
        keyFit: {type: string, description: Like valueFit}
        valueFit: {type: string, description: "If the value was read for a class: exact if the class has all its fields, otherwise partial"}
        error: {type: string, description: Why the record does not fit its schema. The other members are absent then}
    TopicSchemas:
      type: object
      required: [key, value]
      properties:
        key: {$ref: '#/components/schemas/TopicSchema'}
        value: {$ref: '#/components/schemas/TopicSchema'}
    TopicSchema:
      type: object
      description: The newest schema for the keys or values of a topic. Without one, id and the members after it are absent.
      required: [validation]
      properties:
        validation: {type: string, enum: ['off', id, full], description: The topic setting schema.key or schema.value}
        subject: {type: string, description: Absent if subjects are named after records}
        id: {type: integer, format: int32}
        version: {type: integer, format: int32}
        schemaType: {type: string, enum: [AVRO, PROTOBUF, JSON]}
        messages: {type: array, items: {type: string}, description: The messages of a Protobuf schema}
        exampleJson: {type: string, description: Plain JSON with all fields}
    StreamEnd:
      type: object
      description: The last line of a stream.
      required: [cursor]
      properties:
        cursor: {type: string, description: Opaque cursor to continue from}
        atEnd: {type: boolean, description: Whether the end of the log was reached}
        progress: {$ref: '#/components/schemas/SearchProgress'}
        unavailable: {type: array, items: {$ref: '#/components/schemas/UnavailablePartition'}, description: Partitions that could not be read}
        problem: {$ref: '#/components/schemas/Problem'}
    TopicRecordPage:
      type: object
      required: [records, cursor, atEnd]
      properties:
        records: {type: array, items: {$ref: '#/components/schemas/LogRecord'}}
        cursor: {type: string, description: Opaque cursor to continue from}
        atEnd: {type: boolean, description: Whether the end of the log was reached}
        progress: {$ref: '#/components/schemas/SearchProgress'}
        scanned: {type: integer, format: int64, description: Number of records scanned by the filters}
        lagged: {type: array, items: {$ref: '#/components/schemas/OffsetGap'}, description: Ranges of deleted records that were skipped}
        unavailable: {type: array, items: {$ref: '#/components/schemas/UnavailablePartition'}, description: Partitions that cannot be read at the moment}
    FetchPosition:
      type: object
      required: [topic, partition, offset]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32, minimum: 0}
        offset: {type: integer, format: int64, minimum: 0}
        topicId: {type: string, description: "Only for commits: the id of the topic that was read. If that topic is deleted, a commit leaves the offset out, and a transaction gets REBALANCE_IN_PROGRESS"}
    FetchRequest:
      type: object
      description: Set either positions or cursor.
      properties:
        positions: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/FetchPosition'}}
        cursor: {type: string, maxLength: 65536}
        maxRecords: {type: integer, format: int32, minimum: 1, maximum: 10000}
        maxBytes: {type: integer, format: int32, minimum: 1, maximum: 16777216}
        waitMs: {type: integer, format: int32, minimum: 0, maximum: 60000}
        isolation: {type: string, enum: [readCommitted, readUncommitted]}
        format: {type: string, enum: [auto, json, text, base64, schema]}
        keyFormat: {type: string, enum: [auto, json, text, base64, schema]}
        valueFormat: {type: string, enum: [auto, json, text, base64, schema]}
        longs: {type: string, enum: [auto, number, string, schema], description: "How longs and decimals of keys and values are written. With auto, those of a schema are strings if JavaScript would round them. With schema, all those of Avro are. With string, such numbers of any JSON are too. Defaults to auto"}
        readerVersion: {type: string, pattern: '^(auto|latest|[1-9][0-9]{0,8})$', description: "Show values with the field names and defaults of this version of their subject: a number or latest"}
        maxValueBytes: {type: integer, format: int32, minimum: 0}
      example: {positions: [{topic: orders, partition: 0, offset: 0}], maxRecords: 10}
    # -------------------------------------------------------------- offsets
    PartitionOffset:
      type: object
      required: [partition]
      properties:
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64, description: Absent if no record matches}
        timestampMs: {type: integer, format: int64}
        leaderEpoch: {type: integer, format: int32}
        problem: {$ref: '#/components/schemas/Problem'}
    TopicOffsets:
      type: object
      required: [topic, at, offsets]
      properties:
        topic: {type: string}
        at: {type: string}
        offsets: {type: array, items: {$ref: '#/components/schemas/PartitionOffset'}}
    TruncateSpec:
      type: object
      required: [beforeOffset]
      properties:
        beforeOffset: {type: integer, format: int64, minimum: -1, description: "First offset to keep, or -1 for the high watermark"}
      example: {beforeOffset: 1000}
    CopySpec:
      type: object
      required: [target]
      properties:
        target: {type: string, description: The topic that gets the copies}
        records: {type: array, maxItems: 10000, items: {$ref: '#/components/schemas/PartitionRecord'}, description: "The records to copy, in this order. Use instead of filters"}
        keepPartitions: {type: boolean, description: "Whether copies go to the partitions of their originals. By default they do within one topic, and otherwise their keys choose, except for dead letters that name their partition of the target"}
      example: {target: orders}
    PartitionRecord:
      type: object
      required: [partition, offset]
      properties:
        partition: {type: integer, format: int32, minimum: 0}
        offset: {type: integer, format: int64, minimum: 0}
    CopyResult:
      type: object
      required: [copied, cursor, atEnd, progress, missedOffsets, heldBackOffsets]
      properties:
        copied: {type: integer, format: int32, description: Number of records that this request has copied}
        cursor: {type: string, description: Continues the copy}
        atEnd: {type: boolean, description: Whether the copy is complete}
        progress: {$ref: '#/components/schemas/SearchProgress'}
        missedOffsets: {type: integer, format: int64, description: Offsets whose records were deleted before the copy reached them}
        heldBackOffsets: {type: integer, format: int64, description: "In the first page: offsets that the copy leaves out because they wait for open transactions"}
        otherOrigins: {type: integer, format: int32, description: Dead letters that this request has left out because they came from another topic than the target}
        sentBefore: {type: integer, format: int32, description: Dead letters that this request has left out because they were sent to the target before}
    LoadResult:
      type: object
      required: [records, format, columns, notes, noteSuggestions]
      properties:
        records: {type: integer, format: int64, description: "Number of records that were stored, or would be"}
        format: {type: string, description: As it was given or found}
        columns: {type: array, items: {type: string}, description: "The columns of a table, or the members of the first JSON value"}
        notes: {type: array, items: {type: string}, description: What may not be as expected}
        noteSuggestions: {type: array, items: {type: array, items: {type: string}}, description: "For each note, the parameters that may help, each as name or name=value"}
        preview: {type: array, items: {$ref: '#/components/schemas/LoadSample'}, description: "In a dry run, the first ten records"}
        bytes: {type: integer, format: int64, description: "With part=more, the bytes that the node has taken. Send the others again"}
        lines: {type: integer, format: int64, description: The lines in these bytes}
      example: {records: 2500, format: csv, columns: [id, total], notes: [], noteSuggestions: []}
    LoadSample:
      type: object
      description: A record before a schema encodes it. Key and value are cut off after 4 KiB.
      required: [line]
      properties:
        line: {type: integer, format: int64}
        key: {type: string}
        value: {type: string}
    EmptiedTopic:
      type: object
      required: [deletedOffsets, partitions, dryRun]
      properties:
        deletedOffsets: {type: integer, format: int64, description: Total of all partitions}
        partitions: {type: array, items: {$ref: '#/components/schemas/TruncateResult'}}
        dryRun: {type: boolean, description: "Whether this was a dry run, which deletes nothing"}
    TruncateResult:
      type: object
      required: [partition, logStartOffset, deletedOffsets, highWatermark, dryRun]
      properties:
        partition: {type: integer, format: int32}
        logStartOffset: {type: integer, format: int64, description: "First remaining offset, or what it would be (dry run)"}
        deletedOffsets: {type: integer, format: int64, description: Number of offsets by which the log start moves}
        highWatermark: {type: integer, format: int64}
        dryRun: {type: boolean, description: "Whether this was a dry run, which deletes nothing"}
    Producer:
      type: object
      required: [producerId, epoch]
      properties:
        producerId: {type: integer, format: int64}
        epoch: {type: integer, format: int32}
    # -------------------------------------------------------------- groups
    TopicPartitions:
      type: object
      required: [topic, partitions]
      properties:
        topic: {type: string}
        partitions: {type: array, items: {type: integer, format: int32}}
    GroupOffset:
      type: object
      required: [topic, partition, offset]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64, description: Offset of the first unprocessed record}
        leaderEpoch: {type: integer, format: int32}
        metadata: {type: string, description: Metadata that the member stored with the offset}
        committedAt: {type: string, format: date-time}
    GroupOffsetPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/GroupOffset'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
        pending: {type: array, items: {$ref: '#/components/schemas/TopicPartitions'}, description: The partitions whose offsets a transaction may still change}
    Group:
      type: object
      required: [name, type, state]
      properties:
        name: {type: string}
        type: {type: string, description: "consumer: the coordinator assigns partitions; streams: it assigns the tasks of Kafka Streams; classic: one of the members assigns, if there are any"}
        state: {type: string, description: "empty, preparingRebalance, completingRebalance, reconciling, stable or notReady (topics of a streams group are missing)"}
        protocolType: {type: string, description: For example consumer or connect. Absent if the group only stores offsets}
        coordinator: {type: integer, format: int32, description: The node that currently coordinates the group}
        groupEpoch: {type: integer, format: int32}
        assignor: {type: string}
        members: {type: integer, format: int32}
        figures: {$ref: '#/components/schemas/GroupFigures'}
      example: {name: billing, type: consumer, state: stable, protocolType: consumer, coordinator: 2, groupEpoch: 4, assignor: uniform, members: 3}
    GroupFigures:
      type: object
      description: Measured every 5 seconds and returned in lists on request. Unknown values are absent.
      properties:
        lagRecords: {type: integer, format: int64, description: Total of all partitions}
        lagChange: {type: integer, format: int64, description: Change over the last minute. Positive if the lag has grown}
        lagSeconds: {type: integer, format: int64, description: Age of the oldest unread record. Only in a list with lag=true}
      example: {lagRecords: 37, lagChange: -1200}
    GroupPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Group'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    PartitionLag:
      type: object
      required: [topic, partition]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        committedOffset: {type: integer, format: int64, description: Absent if nothing is committed}
        endOffset: {type: integer, format: int64, description: Absent if the partition has no leader}
        lagRecords: {type: integer, format: int64}
        lagSeconds: {type: integer, format: int64, description: Age of the oldest unprocessed record}
        member: {type: string, description: The member to which the partition is assigned}
        deletedRecords: {type: integer, format: int64, description: The part of the lag that was deleted before the group read it. Absent if there is none}
    GroupLag:
      type: object
      required: [group, lagRecords, lagSeconds, partitions]
      properties:
        group: {type: string}
        lagRecords: {type: integer, format: int64, description: Total of the partitions whose lag is known}
        unavailablePartitions: {type: integer, format: int32, description: Partitions that the totals lack because no leader answers. Absent if there are none}
        lagSeconds: {type: integer, format: int64, description: Lag of the partition that is furthest behind}
        partitions: {type: array, items: {$ref: '#/components/schemas/PartitionLag'}}
    LagSample:
      type: object
      required: [at, lagRecords]
      properties:
        at: {type: string, format: date-time}
        lagRecords: {type: integer, format: int64, description: Total of all partitions}
    LagHistory:
      type: object
      required: [group, samples]
      properties:
        group: {type: string}
        samples: {type: array, maxItems: 120, items: {$ref: '#/components/schemas/LagSample'}}
    OffsetReset:
      type: object
      properties:
        to: {type: string, maxLength: 64, description: "earliest, latest, an offset, or a time (RFC 3339, a date, a time ago such as -5m, or milliseconds since 1970)"}
        shiftBy: {type: integer, format: int64, description: Number of offsets to skip. Negative values go back}
        topics: {type: array, maxItems: 1000, items: {type: string}, description: Reset all partitions of these topics}
        offsets: {type: array, maxItems: 10000, items: {$ref: '#/components/schemas/FetchPosition'}, description: New offset of each partition}
        partitions: {type: array, minItems: 1, items: {type: integer, format: int32, minimum: 0}, description: Reset only these partitions of the one topic in topics}
        allowSkip: {type: boolean, description: "Whether the reset may skip unread records. By default it may, unless it goes to a time"}
      example: {to: earliest, topics: [orders]}
    OffsetMove:
      type: object
      required: [topic, partition, to]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        from: {type: integer, format: int64, description: Absent if nothing is committed}
        to: {type: integer, format: int64}
        skipped: {type: integer, format: int64, description: "Number of offsets that will be skipped. Like the lag, it includes transaction markers and compacted records"}
        repeated: {type: integer, format: int64, description: Number of offsets that will be read again}
    OffsetResetResult:
      type: object
      required: [moves, dryRun]
      properties:
        moves: {type: array, items: {$ref: '#/components/schemas/OffsetMove'}}
        dryRun: {type: boolean}
    Member:
      type: object
      required: [member, protocol, memberEpoch, assignment]
      properties:
        member: {type: string}
        protocol: {type: string, description: "consumer (REST members, KIP-848), streams or classic"}
        instanceId: {type: string}
        clientId: {type: string}
        host: {type: string}
        memberEpoch: {type: integer, format: int32, description: Member epoch or generation that the member has reached}
        subscription: {type: array, items: {type: string}}
        topicsMatch: {type: string}
        assignment: {type: array, items: {$ref: '#/components/schemas/TopicPartitions'}, description: Partitions that the member currently has}
        target: {type: array, items: {$ref: '#/components/schemas/TopicPartitions'}, description: "Target assignment, if it differs from the current one"}
    MemberPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Member'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    MemberSpec:
      type: object
      description: Set topics, topicsMatch, or both.
      properties:
        topics: {type: array, maxItems: 1000, items: {type: string, maxLength: 249}}
        topicsMatch: {type: string, maxLength: 1024, description: Regular expression (RE2) that must match the whole topic name}
        instanceId: {type: string, maxLength: 249, description: Makes the member static}
        sessionTimeoutMs: {type: integer, format: int32, minimum: 1, description: "Time without a heartbeat after which the partitions are assigned to other members. Defaults to 45,000. The node limits the range"}
        autoOffsetReset: {type: string, enum: [earliest, latest, none], description: "Where to start without a committed offset. Defaults to earliest. With none, the member reads nothing until it seeks"}
        assignor: {type: string, maxLength: 64, description: uniform (default) or range}
      example: {topics: [orders], sessionTimeoutMs: 30000}
    Membership:
      type: object
      required: [memberEpoch, assignment, cursor]
      properties:
        memberEpoch: {type: integer, format: int32}
        assignment: {type: array, items: {$ref: '#/components/schemas/TopicPartitions'}}
        revoked: {type: array, items: {$ref: '#/components/schemas/TopicPartitions'}, description: Partitions in the request cursor that the member no longer has}
        positions: {type: array, items: {$ref: '#/components/schemas/FetchPosition'}, description: "Position of each partition, if requested"}
        cursor: {type: string, description: Opaque cursor for the next request of this member}
        unavailable: {type: array, items: {$ref: '#/components/schemas/UnavailablePartition'}, description: Partitions whose start position cannot be determined at the moment}
    PollRequest:
      type: object
      required: [cursor]
      properties:
        cursor: {type: string, maxLength: 65536, description: Cursor from the last response}
        ack: {type: string, enum: [auto, none], description: "auto (default): commit the position of the cursor; none: do not commit"}
        offsets: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/FetchPosition'}, description: "Commit these offsets, regardless of ack"}
        maxRecords: {type: integer, format: int32, minimum: 1, maximum: 10000}
        maxBytes: {type: integer, format: int32, minimum: 1, maximum: 16777216}
        waitMs: {type: integer, format: int32, minimum: 0, maximum: 60000, description: How long to wait for a record or a new assignment}
        isolation: {type: string, enum: [readCommitted, readUncommitted]}
        format: {type: string, enum: [auto, json, text, base64, schema]}
        keyFormat: {type: string, enum: [auto, json, text, base64, schema]}
        valueFormat: {type: string, enum: [auto, json, text, base64, schema]}
        longs: {type: string, enum: [auto, number, string, schema], description: "How longs and decimals of keys and values are written. With auto, those of a schema are strings if JavaScript would round them. With schema, all those of Avro are. With string, such numbers of any JSON are too. Defaults to auto"}
        readerVersion: {type: string, pattern: '^(auto|latest|[1-9][0-9]{0,8})$', description: "Show values with the field names and defaults of this version of their subject: a number or latest"}
        maxValueBytes: {type: integer, format: int32, minimum: 0}
    PollResult:
      type: object
      required: [records, cursor, memberEpoch, assignment, atEnd]
      properties:
        records: {type: array, items: {$ref: '#/components/schemas/LogRecord'}}
        cursor: {type: string, description: Opaque cursor for the next request of this member}
        atEnd: {type: boolean, description: Whether the end of the log was reached}
        memberEpoch: {type: integer, format: int32}
        assignment: {type: array, items: {$ref: '#/components/schemas/TopicPartitions'}}
        revoked: {type: array, items: {$ref: '#/components/schemas/TopicPartitions'}, description: Partitions in the request cursor that the member no longer has}
        lagged: {type: array, items: {$ref: '#/components/schemas/OffsetGap'}, description: "Positions that were moved because records were deleted, or because the log ends before them"}
        unavailable: {type: array, items: {$ref: '#/components/schemas/UnavailablePartition'}, description: Partitions that cannot be read at the moment}
    HeartbeatRequest:
      type: object
      description: With `settled` and `positions`, a member can read from the leaders itself and commit `offsets`.
      required: [cursor]
      properties:
        cursor: {type: string, maxLength: 65536}
        waitMs: {type: integer, format: int32, minimum: 0, maximum: 60000}
        settled: {type: boolean, description: "The member is not processing any records, so revoked partitions can be released, as with a poll"}
        released: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/TopicPartitions'}, description: "Revoked partitions that the member has finished, while it still processes records of others"}
        positions: {type: boolean, description: Whether to return the position of each partition}
    CommitRequest:
      type: object
      required: [cursor]
      properties:
        cursor: {type: string, maxLength: 65536}
        offsets: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/FetchPosition'}, description: Commit these offsets instead of the position of the cursor. Each is the offset of the first unprocessed record}
    SeekRequest:
      type: object
      required: [cursor, to]
      properties:
        cursor: {type: string, maxLength: 65536}
        to: {type: string, maxLength: 64, description: "earliest, latest, an offset or a time (RFC 3339)"}
        partitions: {type: array, minItems: 1, maxItems: 1000, items: {$ref: '#/components/schemas/TopicPartitions'}, description: Defaults to all partitions of the member}
    # -------------------------------------------------------------- queues
    QueueSpec:
      type: object
      properties:
        topics: {type: array, minItems: 1, maxItems: 1000, items: {type: string}, description: "All topics of the queue. Required for a new one. The queue forgets the delayed and dead records of other topics"}
        configs: {$ref: '#/components/schemas/ConfigValues'}
      example: {topics: [mails], configs: {share.delivery.count.limit: 3}}
    QueueInfo:
      type: object
      required: [name, topics, ready, waitingForKey, locked, delayed, dying, dead, expired, oldestSeconds, paused, members, coordinator, configs]
      properties:
        name: {type: string}
        topics: {type: array, items: {type: string}}
        ready: {type: integer, format: int64, description: "See `estimated`"}
        estimated: {type: boolean, description: "True if `ready` includes offsets that were not read, which may be delayed or aborted records or transaction markers"}
        removed: {type: integer, format: int64, description: "In the response to a reset: the unfinished and dead records that it has skipped, if any"}
        waitingForKey: {type: integer, format: int64, description: "Ready records that an earlier one with the same key holds up"}
        locked: {type: integer, format: int64}
        delayed: {type: integer, format: int64}
        dying: {type: integer, format: int64, description: "Records that wait for their copy in the dead-letter topic"}
        dead: {type: integer, format: int64}
        expired: {type: integer, format: int64, description: "Records that were deleted, or whose topic was removed, before they were done. Far behind the next record, this also counts aborted records and transaction markers"}
        oldestSeconds: {type: integer, format: int64, description: "How long the next record has been ready"}
        blocked: {type: string, description: "Why the queue cannot go on. Absent if it can"}
        paused: {type: boolean}
        members: {type: integer, format: int32, description: "Share consumers of the Kafka protocol"}
        coordinator: {type: integer, format: int32, description: "The node that currently coordinates the queue"}
        configs: {$ref: '#/components/schemas/StringValues'}
        units: {$ref: '#/components/schemas/ConfigUnits'}
        partitions: {type: array, items: {$ref: '#/components/schemas/QueuePartition'}, description: "Absent in lists"}
        push: {$ref: '#/components/schemas/Push'}
    ConfigUnits: {type: object, description: "The unit of each configuration that has one, as in ConfigEntry. Absent in lists", additionalProperties: {type: string}}
    QueuePartition:
      type: object
      required: [topic, partition, startOffset, lag]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        startOffset: {type: integer, format: int64, description: "The lowest offset that is neither done nor dead"}
        lag: {type: integer, format: int64, description: "The records from there on that are neither done nor dead"}
        horizon: {type: integer, format: int64, description: "Before this offset, the queue may no longer know how and when a job has ended"}
    QueuePage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/QueueInfo'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    ReceiveRequest:
      type: object
      properties:
        maxRecords: {type: integer, format: int32, minimum: 1, maximum: 1000, description: "Defaults to 1"}
        waitMs: {type: integer, format: int32, minimum: 0, maximum: 60000, description: "How long to wait for the first record. Defaults to 0"}
        lockMs: {type: integer, format: int32, minimum: 1000, maximum: 43200000, description: "Defaults to share.record.lock.duration.ms"}
        acks: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/Acknowledgement'}}
        format: {type: string, enum: [auto, json, text, base64, schema]}
        keyFormat: {type: string, enum: [auto, json, text, base64, schema]}
        valueFormat: {type: string, enum: [auto, json, text, base64, schema]}
        longs: {type: string, enum: [auto, number, string, schema], description: "How longs and decimals of keys and values are written. With auto, those of a schema are strings if JavaScript would round them. With schema, all those of Avro are. With string, such numbers of any JSON are too. Defaults to auto"}
        readerVersion: {type: string, pattern: '^(auto|latest|[1-9][0-9]{0,8})$', description: "Show values with the field names and defaults of this version of their subject: a number or latest"}
      example: {maxRecords: 10, waitMs: 20000}
    ReceiveResult:
      type: object
      required: [records, results]
      properties:
        records: {type: array, items: {$ref: '#/components/schemas/ReceivedRecord'}}
        results: {type: array, items: {$ref: '#/components/schemas/AcknowledgementResult'}, description: "One for each acknowledgement"}
    ReceivedRecord:
      type: object
      required: [topic, partition, offset, receipt, deliveryCount, lockedUntil]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        timestampMs: {type: integer, format: int64, description: "Milliseconds since 1970"}
        key: {description: A string or other JSON. Absent if null}
        keyBase64: {type: string, format: byte}
        value: {description: A string or other JSON}
        valueBase64: {type: string, format: byte}
        tombstone: {type: boolean, description: True if the record has no value}
        keySchemaId: {type: integer, format: int32, description: Schema with which the key was decoded}
        keyMessage: {type: string, description: "Protobuf message of the key, unless it is the first of its schema"}
        keyError: {type: string, description: Why the key could not be decoded}
        valueSchemaId: {type: integer, format: int32, description: Schema with which the value was decoded}
        valueMessage: {type: string, description: "Protobuf message of the value, unless it is the first of its schema"}
        valueError: {type: string, description: Why the value could not be decoded}
        headers: {type: array, items: {$ref: '#/components/schemas/RecordHeader'}}
        receipt: {type: string, description: "Names this delivery in acknowledgements"}
        deliveryCount: {type: integer, format: int32, description: "1 for the first delivery"}
        runAlone: {type: boolean, description: "True for a last attempt after an expired lock. The record may have crashed a worker, so run no other job beside it"}
        lockedUntil: {type: string, format: date-time}
    Acknowledgement:
      type: object
      required: [receipt]
      properties:
        receipt: {type: string}
        action: {type: string, enum: [accept, release, reject, extend], description: "Defaults to accept"}
        delayMs: {type: integer, format: int64, minimum: 0, maximum: 31622400000, description: "With release: the delay, less than retention.ms unless a queue holds the topic. Defaults to the back-off of the queue, or to 0 if the delivery does not count"}
        count: {type: boolean, description: "With release: false if the delivery does not count"}
        lockMs: {type: integer, format: int32, minimum: 1000, maximum: 43200000, description: "With extend: the time from now"}
        reason: {type: string, description: "With release and reject. Cut to 256 characters"}
    AcknowledgeRequest:
      type: object
      required: [acks]
      properties:
        acks: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/Acknowledgement'}}
    AcknowledgeResult:
      type: object
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/AcknowledgementResult'}, description: "In the order of the request"}
    AcknowledgementResult:
      type: object
      properties:
        problem: {$ref: '#/components/schemas/Problem'}
    QueueRecord:
      type: object
      required: [topic, partition, offset, deliveryCount]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        timestampMs: {type: integer, format: int64, description: "Milliseconds since 1970"}
        key: {description: A string or other JSON. Absent if null}
        keyBase64: {type: string, format: byte}
        value: {description: A string or other JSON}
        valueBase64: {type: string, format: byte}
        tombstone: {type: boolean, description: True if the record has no value}
        keySchemaId: {type: integer, format: int32, description: Schema with which the key was decoded}
        keyMessage: {type: string, description: "Protobuf message of the key, unless it is the first of its schema"}
        keyError: {type: string, description: Why the key could not be decoded}
        valueSchemaId: {type: integer, format: int32, description: Schema with which the value was decoded}
        valueMessage: {type: string, description: "Protobuf message of the value, unless it is the first of its schema"}
        valueError: {type: string, description: Why the value could not be decoded}
        headers: {type: array, items: {$ref: '#/components/schemas/RecordHeader'}}
        valueTruncated: {type: boolean, description: "Whether the value was truncated to maxValueBytes"}
        valueSizeBytes: {type: integer, format: int32, description: "Size of the complete value"}
        unreadable: {type: string, description: "Why key and value cannot be shown"}
        deliveryCount: {type: integer, format: int32}
        state: {type: string, description: "ready, locked, delayed, dying or dead; in a list by key also uncommitted, if it is in or behind an open transaction"}
        reason: {type: string, description: "Why the last delivery failed"}
        lockedUntil: {type: string, format: date-time, description: "Of a locked record"}
        deliverAt: {type: string, format: date-time, description: "Of a delayed record"}
        since: {type: string, format: date-time, description: "When any other record entered its state"}
    QueueRecordPage:
      type: object
      required: [records]
      properties:
        records: {type: array, items: {$ref: '#/components/schemas/QueueRecord'}}
        nextPageToken: {type: string}
    RecordAddress:
      type: object
      required: [topic, partition, offset]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32, minimum: 0}
        offset: {type: integer, format: int64, minimum: 0}
    DeadRecords:
      type: object
      properties:
        all: {type: boolean, description: "All dead records"}
        records: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/RecordAddress'}, description: "These records instead. If one is locked or done, nothing changes"}
        state: {type: string, description: "All in this state instead: ready, delayed, dying or dead; scheduled or retrying for the delayed ones without or with a delivery; or resent for those that were done and are open again. A redrive also takes done, with a key or the start of a period"}
        key: {type: string, maxLength: 4096, description: "All with this key instead. Without a state, the dead ones, and for a discard also those that wait"}
        resend: {type: boolean, description: "A redrive also delivers listed records again that are done"}
        includeCancelled: {type: boolean, description: "A resend also takes records that were cancelled"}
        dueSince: {type: string, description: "Only those that are due at or after this time, in RFC 3339 or such as -1h. A record without a delay or schedule is due at its timestamp"}
        dueBefore: {type: string, description: "Only those that are due before this time"}
        finishedSince: {type: string, description: "Only those that were accepted or removed since this time: a whole minute, or a time ago, which is rounded down"}
        finishedBefore: {type: string, description: "The end of that period"}
        reason: {type: string, maxLength: 256, description: "Only those with this text in the reason of their last failure, in any case. Without a state, the dead ones"}
      example: {all: true}
    JobStatus:
      type: object
      required: [state]
      properties:
        state: {type: string, description: "ready, delayed, locked, dying, dead, done, excluded (by the filter of a push), cancelled, discarded, skipped, expired, or finished if the queue does not know how it has ended"}
        deliveryCount: {type: integer, format: int32, description: "Absent if it is not known"}
        reason: {type: string, description: "Why the last delivery failed"}
        time: {type: string, format: date-time, description: "When its lock or delay ends, when it entered another state, or the minute in which it has ended"}
    PushAttempt:
      type: object
      required: [time, deliveryCount, durationMs]
      properties:
        time: {type: string, format: date-time}
        record: {$ref: '#/components/schemas/RecordAddress'}
        deliveryCount: {type: integer, format: int32}
        status: {type: integer, format: int32, description: "Absent without a response"}
        durationMs: {type: integer, format: int32}
        error: {type: string, description: "Absent if the request has succeeded"}
    PushAttemptList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PushAttempt'}, description: "Newest first"}
    ScheduleSpec:
      type: object
      required: [cron]
      properties:
        cron: {type: string, maxLength: 500, description: "Five fields, or six with the seconds first"}
        timeZone: {type: string, description: "Defaults to UTC"}
        since: {type: string, description: "In RFC 3339. The times after it fire. Defaults to now. A schedule that has begun keeps its start"}
        paused: {type: boolean, description: "Without it, a schedule stays paused or running"}
        missed: {type: string, description: "Which of the times of an outage get a record: all (default) or latest"}
        overlap: {type: string, description: "allow (default), or skip to skip a time while the last job is unfinished"}
        topic: {type: string, description: "Required if the queue has several"}
        key: {type: string}
        value: {description: A string or other JSON}
        headers: {$ref: '#/components/schemas/StringValues'}
      example: {cron: '30 2 * * *', timeZone: Europe/Berlin, value: digest}
    SchedulePatch:
      type: object
      properties:
        paused: {type: boolean, description: "The times of a pause are skipped"}
        rewindTo: {type: string, description: "A past time in RFC 3339. The times of the present expression after it fire again"}
      example: {paused: true}
    ScheduleInfo:
      type: object
      required: [name, spec]
      properties:
        name: {type: string}
        spec: {$ref: '#/components/schemas/ScheduleSpec'}
        lastTime: {type: string, format: date-time, description: "The due time of its last record"}
        nextTime: {type: string, format: date-time}
        error: {type: string, description: "Why it cannot produce the next record. It keeps trying"}
        rewindLimit: {type: string, format: date-time, description: "Its start"}
    ScheduleList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ScheduleInfo'}, description: "Sorted by name"}
        nextPageToken: {type: string, description: "Present if there are more. A page has up to 1,000"}
    RecordCount:
      type: object
      required: [records]
      properties:
        locked: {type: integer, format: int64, description: "Selected records that were left alone, because workers have them"}
        failed: {type: integer, format: int64, description: "Records that were left alone, because they have failed: dying ones by a request for all, and repeats by a withdrawal"}
        uncommitted: {type: integer, format: int64, description: "Selected records that were left alone, because they are in or behind an open transaction"}
        waiting: {type: integer, format: int64, description: "Ready and delayed records that a redrive by key or due time has left alone, because it names no state"}
        verb: {type: string, description: "Of a dry run: what the request does to the records, which is cancel, run-now, requeue or purge"}
        incomplete: {type: boolean, description: "Present if retention or compaction may have removed records that finished after finishedSince"}
        records: {type: integer, format: int64}
    QueueReset:
      type: object
      properties:
        to: {type: string, description: "For all partitions: earliest, latest or a time in RFC 3339"}
        offsets: {type: array, maxItems: 10000, items: {$ref: '#/components/schemas/RecordAddress'}, description: "For single partitions instead. An offset outside of the log becomes its start or end"}
        includeCancelled: {type: boolean, description: "Going back also delivers cancelled records"}
        force: {type: boolean, description: "With offsets: forgets the states of all records of those partitions, as a restore needs it"}
      example: {to: earliest}
    PushSpec:
      type: object
      description: Members that are absent keep their values. The defaults apply to a new push. `headers` replaces all that requests get in addition
      properties:
        url: {type: string, maxLength: 2000, description: "Required for a new push"}
        concurrency: {type: integer, format: int32, minimum: 1, maximum: 256, description: "Requests at the same time. Defaults to 16"}
        timeoutMs: {type: integer, format: int32, minimum: 100, maximum: 120000, description: "Defaults to 15000"}
        body: {type: string, enum: [value, record], x-enum-varnames: [VALUE, RECORD], description: "value (default): the value of the record; record: the whole record as JSON"}
        rotateSecret: {type: boolean, description: "Replace the secret. The old one goes on signing for a day"}
        secret: {type: string, description: "One that the endpoint already has: whsec_ and Base64. It is never shown"}
        headers: {$ref: '#/components/schemas/StringValues'}
        where: {type: string, description: "Post only the records that match this condition of searches. Empty for all"}
        disableAfterMs: {type: integer, format: int64, minimum: 0, description: "The time without a success after which the push is disabled and stops holding its topics. Defaults to five days; 0 for never"}
        headerPrefix: {type: string, maxLength: 50, description: "Of the headers with the id, timestamp and signature. Defaults to webhook; svix suits receivers of Svix"}
      example: {url: 'https://hooks.example.com/mail'}
    Push:
      type: object
      required: [url, concurrency, timeoutMs, body, state, failures]
      properties:
        url: {type: string, description: "Without path and query unless the caller may configure the queue"}
        concurrency: {type: integer, format: int32}
        timeoutMs: {type: integer, format: int32}
        body: {type: string}
        secret: {type: string, description: "Only in the response that creates it"}
        state: {type: string, description: "active, probing (the endpoint keeps failing), failing (it rejects all records), throttled (it has asked for a pause), stopped, or disabled (it has had no success for too long)"}
        failingSince: {type: string, format: date-time, description: "The first failure after the last success"}
        disableAfterMs: {type: integer, format: int64}
        headerPrefix: {type: string}
        throttledUntil: {type: string, format: date-time}
        headerNames: {type: array, items: {type: string}}
        where: {type: string}
        failures: {type: integer, format: int32, description: "Requests that have failed in a row"}
        lastError: {type: string, description: "Of the last request that failed, or why the push is stopped"}
        lastSuccess: {type: string, format: date-time}
    # -------------------------------------------------------------- nodes
    Endpoint:
      type: object
      required: [listener, host, port]
      properties:
        listener: {type: string, description: "rest, kafka, peer, or the name of another Kafka listener"}
        host: {type: string}
        port: {type: integer, format: int32}
    LogDirectory:
      type: object
      required: [path, online, totalBytes, usableBytes]
      properties:
        path: {type: string}
        online: {type: boolean}
        offlineReason: {type: string}
        totalBytes: {type: integer, format: int64}
        usableBytes: {type: integer, format: int64}
    Node:
      type: object
      required: [id, incarnation, roles, fenced, draining, decommissioning, rack, endpoints, leaders, replicas]
      properties:
        id: {type: integer, format: int32}
        incarnation: {type: string, format: uuid, description: Changes with every start of the node}
        roles: {type: array, items: {type: string}, description: "broker, controller or both"}
        fenced: {type: boolean, description: Whether the node is fenced and serves no requests}
        draining: {type: boolean, description: Whether the node is drained and leads only partitions that no other node can lead}
        decommissioning: {type: boolean, description: Whether all replicas are being moved away permanently}
        rack: {type: string, description: Empty if not set}
        endpoints: {type: array, items: {$ref: '#/components/schemas/Endpoint'}}
        leaders: {type: integer, format: int32, description: Number of partitions that the node leads}
        replicas: {type: integer, format: int32, description: Number of partitions of which the node has a replica}
        logDirectories: {type: array, items: {$ref: '#/components/schemas/LogDirectory'}, description: "Absent if the node does not respond. In lists, present only for the node that responds"}
        version: {type: string, description: Present only for the node that responds}
    Decommission:
      type: object
      required: [node, state, replicas, moving, stuck, voter]
      properties:
        node: {type: integer, format: int32}
        state: {type: string, enum: [planned, moving, stuck, empty], description: "stuck: no other node can take some of the partitions; empty: the node can be stopped, and its registration is removed unless it is a voter"}
        replicas: {type: integer, format: int32, description: Number of partitions that the node still has}
        moving: {type: integer, format: int32, description: Number of partitions that are being moved}
        stuck: {type: integer, format: int32, description: Number of partitions that no other node can take}
        firstStuck: {type: string, description: "First stuck partition, as topic-partition"}
        voter: {type: boolean, description: Whether the node is a voter of the quorum and therefore stays registered}
        waitsFor: {type: string, description: "What blocks the decommission, as a sentence. Either a node must come back, or a partition has no leader"}
      example: {node: 4, state: moving, replicas: 120, moving: 100, stuck: 0, voter: false}
    NodePage:
      type: object
      required: [items, total, clusterId]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Node'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
        clusterId: {type: string}
        controller: {type: integer, format: int32, description: Leader of the quorum. Absent if unknown}
    # -------------------------------------------------------------- raft
    TierStatus:
      type: object
      required: [remoteBytes, nodes, waitingTopics]
      properties:
        url: {type: string, description: The object store of the node that responds; absent if it has none}
        generation: {type: string, description: The name of the cluster's folder in the store; absent until a node has started with a store}
        remoteBytes: {type: integer, format: int64, description: Size of all record batches in the store}
        nodes: {type: array, items: {$ref: '#/components/schemas/TierNode'}}
        waitingTopics: {type: array, items: {type: string}, description: Topics that got remote.storage.enable=true before the cluster had a store. They are tiered once it is set again}
        unknownPrefixes: {type: array, items: {type: string}, description: "Up to 1,000 folders in the store that this cluster neither uses nor deletes; absent if the store could not be listed"}
    LinkSpec:
      type: object
      description: A new link
      required: [name, topics]
      properties:
        name: {type: string, pattern: '^[a-z0-9][a-z0-9-]{0,62}$', minLength: 1, maxLength: 63, description: "Also names the file with the connection to the source"}
        topics: {type: array, minItems: 1, maxItems: 1000, items: {type: string, minLength: 1, maxLength: 249}, description: "* stands for any text. A name that begins with two underscores needs a pattern that begins so"}
        groups: {type: array, maxItems: 1000, items: {type: string, minLength: 1, maxLength: 249}, description: "The groups whose offsets are copied. Default: all"}
        registry: {type: boolean, description: "Copy all schemas of the registry that the file names in schema.registry.url. By default true if it names one, unless the source copies schemas from this cluster"}
        acls: {type: boolean, description: "Copy all ACLs of the source. Rejected if the source copies ACLs from this cluster"}
        adopt: {type: boolean, description: "Also follow topics that have records here. They become read-only"}
        bytesPerSecond: {type: integer, format: int64, minimum: 0, description: "What each broker may copy. By default, or with 0, there is no limit"}
        replicationFactor: {type: integer, format: int32, minimum: 1, maximum: 127, description: "Of new copies"}
        configs: {$ref: '#/components/schemas/StringValues'}
        purpose: {type: string, enum: [migration, standby], description: "A standby copies queues, and follows all changes of ACLs and schemas while it has copies. A migration, the default, holds some back after its first promotion"}
        exclude: {type: array, maxItems: 1000, items: {type: string, minLength: 1, maxLength: 249}, description: "Topics that are left out, although they match"}
        discard: {type: boolean, description: "With adopt: delete the topics here that have records which the source lacks, and copy them again"}
      example: {name: old, topics: [orders, "pay-*"]}
    LinkPatch:
      type: object
      description: A change of a link
      properties:
        paused: {type: boolean, description: "False also checks the stopped copies again"}
        topics: {type: array, minItems: 1, maxItems: 1000, items: {type: string, minLength: 1, maxLength: 249}, description: "Selects further topics. Copies that exist go on"}
        groups: {type: array, maxItems: 1000, items: {type: string, minLength: 1, maxLength: 249}, description: "The groups whose offsets are copied"}
        registry: {type: boolean, description: "Whether schemas are copied"}
        acls: {type: boolean, description: "Whether ACLs are copied"}
        bytesPerSecond: {type: integer, format: int64, minimum: 0, description: "0 removes the limit"}
        purpose: {type: string, enum: [migration, standby], description: "A standby copies queues, and follows all changes of ACLs and schemas while it has copies. A migration, the default, holds some back after its first promotion"}
        exclude: {type: array, maxItems: 1000, items: {type: string, minLength: 1, maxLength: 249}, description: "Topics that are left out, although they match"}
      example: {paused: true}
    Finding:
      type: object
      description: Something that a link, a backup or a restore has found
      required: [severity, code, subject, message, remedy, suggestions]
      properties:
        severity: {type: string, description: "error if it keeps something from being copied, promoted, saved or restored, otherwise note"}
        code: {type: string, description: "The kind of finding, such as group-has-members"}
        subject: {type: string, description: "The names of what it is about. Empty if it is about the whole link or backup"}
        message: {type: string}
        remedy: {type: string, description: "What to do. Empty if there is nothing to do"}
        suggestions: {type: array, items: {type: string}, description: "The members of a request that the remedy needs, each as name or name=value"}
    LinkInfo:
      type: object
      description: A link and the state of its topics
      required: [spec, sourceClusterId, paused, topics, finished, changes, findings]
      properties:
        spec: {$ref: '#/components/schemas/LinkSpec'}
        sourceClusterId: {type: string}
        paused: {type: boolean}
        topics: {type: array, items: {$ref: '#/components/schemas/LinkedTopic'}}
        finished: {type: boolean, description: "Whether a promotion has left no copy, so that the link only watches its source"}
        changes: {type: array, items: {type: string}, description: "What its creation changes, or would change"}
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}, description: "Errors keep the link from copying. Notes say what it does not carry, or what will behave differently"}
    LinkList:
      type: object
      description: The links of a cluster, by name
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/LinkInfo'}}
    LinkedTopic:
      type: object
      description: A topic that a link selects
      required: [name, state, partitions]
      properties:
        name: {type: string}
        state: {type: string, description: "planned, skipped, following, promoted or rehearsal; stopped copies are diverged, source-gone, stale or unsupported"}
        partitions: {type: integer, format: int32}
        lag: {type: integer, format: int64, description: "Offsets that the source has and the copy lacks; after a promotion, those that the source has got since. Missing if the source was not asked, or did not respond"}
        completeUntil: {type: string, format: date-time, description: "The copy has all that the source had at this time"}
        detail: {type: string, description: "Why the topic is skipped or stopped, or from where a promoted topic lacks records of the source"}
        sourceOnly: {type: string, description: "After a promotion, the offsets that only the source has, such as 0:17-29,1:20-25. The parameter records of a file takes this form"}
    PromotionSpec:
      type: object
      description: Which copies become writable
      properties:
        topics: {type: array, minItems: 1, maxItems: 1000, items: {type: string, minLength: 1, maxLength: 249}, description: "* stands for any text. Default: all copies of the link"}
        groups: {type: array, minItems: 1, maxItems: 1000, items: {type: string, minLength: 1, maxLength: 249}, description: "Moves only these groups, and leaves the topics as they are. Not with topics or acceptLoss"}
        acceptLoss: {type: boolean, description: "Do not ask the source, and abort the open transactions"}
        rehearsal: {type: boolean, description: "Like acceptLoss, but a reset makes the topics copies again"}
      example: {topics: [orders]}
    Promotion:
      type: object
      description: The result of a promotion
      required: [topics, changes, findings]
      properties:
        topics: {type: array, items: {$ref: '#/components/schemas/LinkedTopic'}}
        changes: {type: array, items: {type: string}, description: "What it has changed, or would change"}
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}, description: "Errors, which only a dry run has, say what a promotion would wait for. Notes say what does not move, or is lost"}
    LinkReset:
      type: object
      description: Which copies are deleted and copied again
      required: [topics]
      properties:
        topics: {type: array, minItems: 1, maxItems: 1000, items: {type: string, minLength: 1, maxLength: 249}, description: "Their names. * stands for any text in the names of the topics of a rehearsal"}
      example: {topics: [orders]}
    BackupInfo:
      type: object
      description: One backup in an object store
      required: [generation, createdAt, scheduled, state, topics, bytes, addedBytes, damage, notes, findings]
      properties:
        generation: {type: string, description: "The folder of its cluster"}
        createdAt: {type: string, format: date-time, description: "It has everything that was acknowledged before this time"}
        scheduled: {type: boolean, description: "False if somebody has asked for it"}
        state: {type: string, description: "complete, verified or damaged"}
        topics: {type: integer, format: int32}
        bytes: {type: integer, format: int64, description: "Size of its records"}
        addedBytes: {type: integer, format: int64, description: "Size of the records that it had to upload"}
        damage: {type: array, items: {type: string}, description: "What is missing or damaged"}
        notes: {type: array, items: {type: string}, description: "What it leaves out"}
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}, description: "The damage as errors, and the notes, with their codes"}
        cluster: {type: string, description: "The id of its cluster"}
        records: {type: integer, format: int64, description: "In tiered objects, markers and aborted records count too"}
    BackupList:
      type: object
      description: The backups in a store, newest first
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/BackupInfo'}}
    BackupStatus:
      type: object
      description: The state of backups and restores
      required: [intervalMs, restoringTopics, restorePercent, copyingPartitions, overdue]
      properties:
        lastBackupAt: {type: string, format: date-time, description: "Of the last backup to the store"}
        intervalMs: {type: integer, format: int64, description: "0 without scheduled backups"}
        problem: {type: string, description: "Why the last backup has failed or is incomplete, or old ones are not deleted"}
        restoringTopics: {type: integer, format: int32, description: "Topics that take no records, since their restore is unfinished"}
        restorePercent: {type: integer, format: int32, description: "How much of their records is restored"}
        copyingPartitions: {type: integer, format: int32, description: "Restored partitions whose tiered records are still read from the source"}
        overdue: {type: boolean, description: "Whether backups are scheduled, and the last complete one is older than two intervals and an hour"}
    BackupContent:
      type: object
      description: What a backup has, or a restore brings back
      required: [format, createdAt, topics, groups]
      properties:
        format: {type: integer, format: int32, description: The version of the format of folders}
        createdAt: {type: string, format: date-time, description: It has everything that was acknowledged before this time}
        topics: {type: array, items: {$ref: '#/components/schemas/BackupTopic'}}
        groups: {type: array, items: {$ref: '#/components/schemas/BackupGroup'}}
        queues: {type: array, items: {$ref: '#/components/schemas/BackupGroup'}}
        schemaVersions: {type: integer, format: int32}
        users: {type: integer, format: int32}
        acls: {type: integer, format: int32}
        quotas: {type: integer, format: int32}
        damage: {type: array, items: {type: string}, description: What it lacks}
        notes: {type: array, items: {type: string}, description: What it leaves out on purpose}
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}, description: "The damage as errors, and the notes, with their codes"}
    BackupTopic:
      type: object
      description: A topic in a backup, with its own configurations and its partitions in order
      required: [name, replicationFactor, configs, partitions]
      properties:
        name: {type: string}
        replicationFactor: {type: integer, format: int32}
        configs: {$ref: '#/components/schemas/StringValues'}
        partitions: {type: array, items: {$ref: '#/components/schemas/BackupPartition'}}
    BackupPartition:
      type: object
      description: A partition in a backup, with the offsets from `startOffset` to before `endOffset`
      required: [startOffset, endOffset, records]
      properties:
        startOffset: {type: integer, format: int64}
        endOffset: {type: integer, format: int64}
        records: {type: integer, format: int64, description: "In tiered objects, markers and aborted records count too"}
    BackupGroup:
      type: object
      description: A group with its committed offsets, or a queue with the first offsets that it has not taken
      required: [name, offsets]
      properties:
        name: {type: string}
        offsets: {type: array, items: {$ref: '#/components/schemas/RecordAddress'}}
        configs: {$ref: '#/components/schemas/StringValues'}
    FolderBackupSpec:
      type: object
      description: What a backup into a folder has
      properties:
        topics: {type: array, items: {type: string}, description: "Only these, with the groups and queues that read them; * stands for any text"}
        withoutAccess: {type: boolean, description: "Leave out users, ACLs and quotas"}
    BackupTransferSpec:
      type: object
      description: Either a backup into a folder of the client, or a restore from one
      properties:
        backup: {$ref: '#/components/schemas/FolderBackupSpec'}
        restore: {$ref: '#/components/schemas/BackupRestoreSpec'}
      example: {backup: {topics: [orders]}}
    BackupTransfer:
      type: object
      description: A backup or restore with a folder of the client. It has ended when it has `saved` or `restored`
      required: [id]
      properties:
        id: {type: string}
        call: {$ref: '#/components/schemas/BackupTransferCall'}
        saved: {$ref: '#/components/schemas/BackupContent'}
        restored: {$ref: '#/components/schemas/RestoreReport'}
    BackupTransferCall:
      type: object
      description: What the client must do with its folder next
      required: [number, operation, key, from, length]
      properties:
        number: {type: integer, format: int32}
        operation: {type: string, description: "list: answer with a line of size, space and key for the next files after the key, sorted. check: answer with any text if the file is known to be damaged. read: answer with the bytes of the range. write: get the content and store it"}
        key: {type: string, description: "The path of a file in the folder, with slashes"}
        from: {type: integer, format: int64, description: The first byte to read}
        length: {type: integer, format: int32, description: "How many bytes the answer may have, or the content has"}
    BackupChoice:
      type: object
      description: Selects a backup
      properties:
        url: {type: string, description: "jofka.backup.url, which is the default, jofka.tier.url or jofka.restore.url"}
        generation: {type: string, description: "The cluster, if the store has several"}
        at: {type: string, description: "The newest backup up to this time: RFC 3339, or a time ago such as 1h"}
      example: {at: "2026-03-01T12:00:00Z"}
    BackupRestoreSpec:
      type: object
      description: What to restore. Without topics, queues, groups and access, it is the whole cluster; a selection of only empty lists is rejected. `configs` replace those of the topics
      properties:
        backup: {$ref: '#/components/schemas/BackupChoice'}
        topics: {type: array, items: {type: string}, description: "Only these, into a cluster that may be in use; * stands for any text"}
        newName: {type: string, description: "For a single topic, which then gets no groups and queues"}
        configs: {$ref: '#/components/schemas/StringValues'}
        withoutGroups: {type: boolean, description: "Leave out queues and the offsets of groups"}
        offsetGap: {type: integer, format: int64, description: "Offsets to leave unused after the restored records. Default: recovery.offset.gap, or none under another name"}
        acceptLoss: {type: boolean, description: "Restore although objects are missing or damaged"}
        laterRecords: {type: boolean, description: "With newName: instead of the saved records, those that tiering has uploaded after the backup"}
        queues: {type: array, items: {type: string}, description: "These, on the topics that the cluster has"}
        groups: {type: array, items: {type: string}, description: "The offsets of these, in the topics that the cluster has"}
        access: {type: boolean, description: "Add the users, ACLs and quotas that the cluster lacks"}
        prefix: {type: string, description: "For the names of the topics and of their subjects, groups and queues"}
        replicas: {type: integer, format: int32, description: "The replication factor of new topics. Default: as in the backup, if there are enough brokers"}
        withoutSchemas: {type: boolean, description: "Leave the schema registry as it is"}
        resumeQueues: {type: boolean, description: "Let the queues run that the restore creates, unless they have a webhook"}
      example: {topics: [orders], newName: orders-old}
    TierGenerations:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/TierGeneration'}}
    TierGeneration:
      type: object
      description: The folder of one cluster in the object store
      required: [id, role, savedAt, ancestors]
      properties:
        id: {type: string}
        role: {type: string, description: "For this cluster: own, restoring, restored, adopted or other"}
        savedAt: {type: string, format: date-time, description: Time of its last backup}
        cluster: {type: string, description: The name of the cluster; absent without an intact snapshot}
        topics: {type: integer, format: int32, description: Absent without an intact snapshot}
        ancestors: {type: array, items: {type: string}, description: "The generations from which it was restored, directly or not"}
    RestoreReport:
      type: object
      required: [generation, metadataSavedAt, users, groups, partitions, damage, notes, findings]
      properties:
        generation: {type: string}
        metadataSavedAt: {type: string, format: date-time, description: "Later changes of topics, settings, rights and schemas are lost"}
        offsetsSavedAt: {type: string, format: date-time, description: Later progress of groups and queues is lost; absent if all is}
        users: {type: integer, format: int32}
        groups: {type: integer, format: int32}
        partitions: {type: array, items: {$ref: '#/components/schemas/RestoredPartition'}}
        damage: {type: array, items: {type: string}, description: What is missing or damaged in the store}
        notes: {type: array, items: {type: string}, description: What else differs from the lost cluster}
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}, description: "The damage as errors, and the notes, with their codes"}
        content: {$ref: '#/components/schemas/BackupContent'}
    RestoredPartition:
      type: object
      required: [topic, partition, tiered, startOffset, endOffset, knownEndOffset, cutTransactions]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        tiered: {type: boolean, description: "If not, all its records are lost"}
        startOffset: {type: integer, format: int64}
        endOffset: {type: integer, format: int64, description: The records from here on are lost}
        knownEndOffset: {type: integer, format: int64, description: The partition had reached at least this offset}
        cutTransactions: {type: integer, format: int32, description: Committed transactions that may have had records from endOffset on}
    TierNode:
      type: object
      description: A node's access to the object store
      required: [node, state, pendingBytes]
      properties:
        node: {type: integer, format: int32}
        state: {type: string, description: "ready, checking, failing, unconfigured (the node has no store) or unknown (it did not answer)"}
        problem: {type: string, description: "Why the node cannot use the store, or why an upload fails"}
        pendingBytes: {type: integer, format: int64, description: "Size of the records that are not uploaded yet, in the partitions that the node leads"}
    RaftVoter:
      type: object
      description: A voter or observer as seen by the leader of the quorum. Unknown values are absent.
      required: [node, directoryId]
      properties:
        node: {type: integer, format: int32}
        directoryId: {type: string}
        logEndOffset: {type: integer, format: int64, description: Exclusive}
        lagRecords: {type: integer, format: int64}
        lastFetchMsAgo: {type: integer, format: int64}
        lastCaughtUpMsAgo: {type: integer, format: int64, description: Time since the node last had all records of the leader}
    RaftSnapshot:
      type: object
      required: [index, term, sizeBytes, store]
      properties:
        index: {type: integer, format: int64}
        term: {type: integer, format: int32}
        sizeBytes: {type: integer, format: int64}
        store: {type: string, description: Where the snapshot is stored}
        takenAt: {type: string, format: date-time}
    RaftSnapshotPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RaftSnapshot'}}
        total: {type: integer, format: int32}
    MetadataRecord:
      type: object
      required: [index, term, type, sentence, details]
      properties:
        index: {type: integer, format: int64, description: Position in the metadata log}
        term: {type: integer, format: int32}
        type: {type: string, description: "topic, removeTopic, partition, partitionChange, topicConfig, nodeConfig, nodeRegistered, nodeChange, removeNode, producerIdBlock, feature or cluster"}
        sentence: {type: string, description: Human-readable description}
        details: {$ref: '#/components/schemas/DetailValues'}
      example: {index: 41, term: 3, type: topic, sentence: Topic orders was created, details: {name: orders, id: 6f2f3d0e-8f0b-4c8e-9c39-0d7b3c1b2a11}}
    MetadataRecordPage:
      type: object
      required: [items, firstIndex, endIndex]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/MetadataRecord'}}
        firstIndex: {type: integer, format: int64, description: Index of the oldest record that this node keeps}
        endIndex: {type: integer, format: int64, description: Index after the last record that is committed and applied on this node}
        nextFrom: {type: integer, format: int64, description: Value of from for the next page. Absent on the last page}
    RaftStatus:
      type: object
      required: [node, term, role, logEndOffset, committedOffset, appliedIndex, voters, observers]
      properties:
        node: {type: integer, format: int32, description: The node that responded}
        term: {type: integer, format: int32}
        leader: {type: integer, format: int32, description: Absent if unknown}
        role: {type: string, description: Role of the node that responded}
        logEndOffset: {type: integer, format: int64, description: Exclusive}
        committedOffset: {type: integer, format: int64, description: Exclusive}
        appliedIndex: {type: integer, format: int64}
        voters: {type: array, items: {$ref: '#/components/schemas/RaftVoter'}}
        observers: {type: array, items: {$ref: '#/components/schemas/RaftVoter'}, description: Nodes that replicate the log without voting}
        snapshot: {$ref: '#/components/schemas/RaftSnapshot'}
    MetadataLevel:
      type: object
      required: [level]
      properties:
        level: {type: integer, format: int32, description: Determines which formats the metadata may use}
    TransferSpec:
      type: object
      required: [node]
      properties:
        node: {type: integer, format: int32, minimum: 0}
    # -------------------------------------------------------------- reassignments and operations
    Reassignment:
      type: object
      required: [topic, partition, replicas, adding, removing]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        replicas: {type: array, items: {type: integer, format: int32}, description: "Nodes after the reassignment, preferred leader first"}
        adding: {type: array, items: {type: integer, format: int32}}
        removing: {type: array, items: {type: integer, format: int32}}
        progress: {type: array, items: {$ref: '#/components/schemas/Replica'}, description: Progress of the replicas that are being added. Absent in plans and if the leader does not respond}
        remainingRecords: {type: integer, format: int64, description: Total number of records that the new replicas still have to fetch}
        remainingBytes: {type: integer, format: int64, description: Estimated from the offsets}
      example: {topic: orders, partition: 3, replicas: [4, 2], adding: [4], removing: [1], progress: [{node: 4, inSync: false, logEndOffset: 900, lagRecords: 100, lastFetchMsAgo: 12}], remainingRecords: 100, remainingBytes: 10240}
    ReassignmentPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Reassignment'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
        throttleBytesPerSecond: {type: integer, format: int64, description: Maximum rate at which each node fetches data for new replicas. Absent if there is no limit}
    BalanceStatus:
      type: object
      required: [mode, state, moving, pinned, proposed, proposals]
      properties:
        mode: {type: string, enum: [auto, propose, 'off']}
        state: {type: string, enum: [balanced, moving, waiting, proposed, 'off'], description: "waiting: see waitsFor. proposed: there are moves that the mode propose does not start"}
        waitsFor: {type: string, description: "What holds moves back, as a sentence. Absent if nothing does"}
        moving: {type: integer, format: int32, description: "Number of ongoing reassignments, including those of operators"}
        pinned: {type: integer, format: int32, description: Number of pinned partitions}
        proposed: {type: integer, format: int32, description: Number of planned moves that have not started}
        proposals: {type: array, items: {$ref: '#/components/schemas/ProposedMove'}, description: "The first 100 planned moves, the most urgent first"}
      example: {mode: propose, state: proposed, moving: 0, pinned: 0, proposed: 1, proposals: [{topic: orders, partition: 3, replicas: [4, 2], adding: [4], removing: [1], reason: spread}]}
    ProposedMove:
      type: object
      required: [topic, partition, replicas, adding, removing, reason]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        replicas: {type: array, items: {type: integer, format: int32}, description: "Nodes after the move, preferred leader first"}
        adding: {type: array, items: {type: integer, format: int32}}
        removing: {type: array, items: {type: integer, format: int32}}
        reason: {type: string, enum: [replace, rack, spread, leader], description: "replace: a node is gone. rack: the partition can span more racks, or an internal one can have more replicas. spread: replicas are uneven. leader: only the preferred leader changes"}
    Resilience:
      type: object
      required: [hasQuorum, survivesAnyNode, summary, domains, risks, totalRisks]
      properties:
        hasQuorum: {type: boolean, description: "Whether a majority of the voters follows an active controller. If not, the rest may be out of date"}
        survivesAnyNode: {type: boolean}
        summary: {type: string, description: The answer as a sentence}
        domains: {type: array, items: {$ref: '#/components/schemas/FailureDomain'}, description: "Each node, then each rack"}
        risks: {type: array, items: {$ref: '#/components/schemas/ResilienceRisk'}, description: "The first 100, those of the controllers first"}
        totalRisks: {type: integer, format: int32}
    FailureDomain:
      type: object
      required: [nodes, survivable]
      properties:
        rack: {type: string, description: Absent for a single node}
        nodes: {type: array, items: {type: integer, format: int32}}
        survivable: {type: boolean, description: Whether the cluster survives the loss of these nodes}
    ResilienceRisk:
      type: object
      required: [cause, nodes, racks, detail]
      properties:
        cause: {type: string, description: "voters, settings, replicas, min-insync, out-of-sync, offline or racks"}
        topic: {type: string}
        nodes: {type: array, items: {type: integer, format: int32}, description: The nodes whose loss it would not survive}
        racks: {type: array, items: {type: string}, description: The racks whose loss it would not survive}
        detail: {type: string, description: What is wrong and what to do}
        command: {type: string, description: "Repairs it, if a command can"}
    BalanceSpec:
      type: object
      required: [mode]
      properties:
        mode: {type: string, enum: [auto, propose, 'off', default], description: "auto: plans and starts moves. propose: only plans them. default: jofka.balance.mode applies again"}
      example: {mode: propose}
    TopicPins:
      type: object
      required: [topic, partitions]
      properties:
        topic: {type: string}
        partitions: {type: array, items: {type: integer, format: int32}}
      example: {topic: orders, partitions: [0, 3]}
    TopicPinsPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/TopicPins'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    ReassignmentSpec:
      type: object
      description: Set either moves or strategy.
      properties:
        strategy: {type: string, enum: [balance], description: "balance: spreads the replicas and preferred leaders of each topic, and then the totals, evenly over the nodes. Explicitly pinned partitions stay"}
        topics: {type: array, minItems: 1, maxItems: 1000, items: {type: string}, description: Move only these topics. Defaults to all topics}
        maxMoves: {type: integer, format: int32, minimum: 1, maximum: 10000, default: 1000, description: Maximum number of partitions that the strategy changes}
        moves: {type: array, minItems: 1, maxItems: 10000, items: {$ref: '#/components/schemas/ReplicaMove'}}
        throttleBytesPerSecond: {type: integer, format: int64, minimum: 0, description: "Maximum rate at which each node fetches data for new replicas until they are in sync. Also applies to ongoing reassignments. 0 removes the limit. If absent, the limit does not change"}
      example: {moves: [{topic: orders, partition: 3, replicas: [4, 2]}], throttleBytesPerSecond: 50000000}
    ReplicaMove:
      type: object
      required: [topic, partition, replicas]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32, minimum: 0}
        replicas: {type: array, minItems: 1, maxItems: 100, items: {type: integer, format: int32}}
    Operation:
      type: object
      required: [id, kind, state, startedAt]
      properties:
        id: {type: string}
        kind: {type: string}
        state: {type: string}
        startedAt: {type: string, format: date-time}
        endedAt: {type: string, format: date-time}
        done: {type: integer, format: int64}
        total: {type: integer, format: int64}
        problem: {$ref: '#/components/schemas/Problem'}
    OperationPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Operation'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    # -------------------------------------------------------------- security
    AclResourceType: {type: string, enum: [topic, group, cluster, transactionalId, delegationToken, user]}
    AclOperation:
      type: string
      enum: [all, read, write, create, delete, alter, describe, clusterAction, describeConfigs, alterConfigs, idempotentWrite, createTokens, describeTokens, twoPhaseCommit]
    Acl:
      type: object
      description: Allows or denies a principal an operation on resources.
      required: [principal, resourceType, resourceName, operation]
      properties:
        principal: {type: string, maxLength: 1000, description: "User:NAME or Group:NAME; User:* for everyone. A name without a type, such as ann or system:serviceaccount:shop:billing, is that of a user"}
        host: {type: string, maxLength: 1000, default: "*", description: "IP address of the caller, or *"}
        resourceType: {$ref: '#/components/schemas/AclResourceType'}
        resourceName: {type: string, maxLength: 1000, description: "* for all resources of the type; kafka-cluster is the only resource of type cluster"}
        patternType: {type: string, enum: [literal, prefixed], default: literal, description: "prefixed: all resources whose names start with resourceName"}
        operation: {$ref: '#/components/schemas/AclOperation'}
        permission: {type: string, enum: [allow, deny], default: allow}
    AclFilter:
      type: object
      description: Absent fields match everything.
      properties:
        principal: {type: string, maxLength: 1000}
        host: {type: string, maxLength: 1000}
        resourceType: {$ref: '#/components/schemas/AclResourceType'}
        resourceName: {type: string, maxLength: 1000}
        patternType: {type: string, enum: [literal, prefixed, any, match], default: any, description: "match: all patterns that match a resource of this name"}
        operation: {$ref: '#/components/schemas/AclOperation'}
        permission: {type: string, enum: [allow, deny]}
    AclList:
      type: object
      required: [items]
      properties:
        items: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/Acl'}}
    AclPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Acl'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    StreamsPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StreamsSummary'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    StreamsSummary:
      type: object
      required: [application, members, tasks, running, errors, lag]
      properties:
        application: {type: string}
        members: {type: integer, format: int32}
        tasks: {type: integer, format: int32}
        running: {type: integer, format: int32, description: "Number of tasks that have their rows and tables, and handle records"}
        recordsPerSecond: {type: number, format: double, description: Records that are read from topics which others write}
        errors: {type: integer, format: int64, description: Records that failed since the members began}
        lag: {type: integer, format: int64, description: Records that are not handled yet}
    StreamsApplication:
      type: object
      required: [summary, steps, arrows, members, tasks]
      properties:
        summary: {$ref: '#/components/schemas/StreamsSummary'}
        steps: {type: array, items: {$ref: '#/components/schemas/StreamsStep'}}
        arrows: {type: array, items: {$ref: '#/components/schemas/StreamsArrow'}}
        members: {type: array, items: {$ref: '#/components/schemas/StreamsMember'}}
        tasks: {type: array, items: {$ref: '#/components/schemas/StreamsTask'}}
        leftOut: {type: string, description: What is missing because it was too much for a report}
    StreamsStep:
      type: object
      description: A topic, step or table
      required: [kind, name, errors]
      properties:
        kind: {type: string, description: "topic, step or table"}
        name: {type: string, description: "For a table, the name to read its rows"}
        operation: {type: string, description: "What made a table, for example count"}
        inPerSecond: {type: number, format: double}
        outPerSecond: {type: number, format: double}
        errors: {type: integer, format: int64}
        lag: {type: integer, format: int64, description: Records of a topic that are not handled yet}
    StreamsArrow:
      type: object
      description: "Events go from one step to another. Steps are numbered as they are listed, from 0"
      required: [from, to, lookup]
      properties:
        from: {type: integer, format: int32}
        to: {type: integer, format: int32}
        lookup: {type: boolean, description: "Instead of events: the second step looks up rows in the first one"}
    StreamsMember:
      type: object
      required: [member, node, tasks]
      properties:
        member: {type: string}
        node: {type: integer, format: int32, description: The node that it is connected to}
        tasks: {type: integer, format: int32}
    StreamsTask:
      type: object
      description: "A task has the partitions of one number, of all topics"
      required: [task, state, restoredPercent, lag, rows, stateBytes, errors, late]
      properties:
        task: {type: integer, format: int32}
        member: {type: string, description: Where it runs}
        state: {type: string, description: "restoring, loading (its tables) or running"}
        restoredPercent: {type: integer, format: int32}
        lag: {type: integer, format: int64}
        rows: {type: integer, format: int64}
        stateBytes: {type: integer, format: int64}
        eventTimeMs: {type: integer, format: int64, description: The time that its events have reached}
        errors: {type: integer, format: int64}
        late: {type: integer, format: int64, description: Events that came too late}
    StreamsRowPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StreamsRow'}}
        nextPageToken: {type: string}
    StreamsRow:
      type: object
      required: [task, key, value]
      properties:
        task: {type: integer, format: int32}
        key: {type: string}
        value: {type: string}
        number: {type: integer, format: int64, description: "Between members and nodes: the place of the row"}
    StreamsReport:
      type: object
      required: [tasks, ownTasks, steps, arrows, taskFigures, answers]
      properties:
        tasks: {type: integer, format: int32, description: Number of tasks of the application}
        ownTasks: {type: integer, format: int32, description: Number of tasks of the member}
        steps: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/StreamsPoint'}}
        arrows: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/StreamsArrow'}}
        taskFigures: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/StreamsTask'}}
        leftOut: {type: string}
        answers: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/StreamsAnswer'}}
    StreamsPoint:
      type: object
      description: A topic, step or table in a report, with what it did since the member began
      required: [kind, name, in, out, errors]
      properties:
        kind: {type: string}
        name: {type: string, maxLength: 1000}
        operation: {type: string, maxLength: 1000}
        in: {type: integer, format: int64}
        out: {type: integer, format: int64}
        errors: {type: integer, format: int64}
        lag: {type: integer, format: int64}
    StreamsQuestions:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StreamsQuestion'}}
    StreamsQuestion:
      type: object
      required: [id, table, format, after, limit]
      properties:
        id: {type: integer, format: int64}
        table: {type: string}
        key: {type: string}
        format: {type: string}
        after: {type: integer, format: int64, description: "Number of the last known row, or -1"}
        limit: {type: integer, format: int32}
    StreamsAnswer:
      type: object
      required: [id, tasks, rows]
      properties:
        id: {type: integer, format: int64}
        tasks: {type: array, description: The tasks that answer, items: {type: integer, format: int32}}
        rows: {type: array, items: {$ref: '#/components/schemas/StreamsRow'}}
        end: {type: integer, format: int64, description: "No row up to this number is missing; absent if there are no more"}
        problem: {type: string}
    Denial:
      type: object
      description: Equal requests that a node denied, with the ACL that denied them (`rule`) or one that would have allowed them (`missing`)
      required: [lastAt, node, count, rejected, principal, address, request]
      properties:
        lastAt: {type: string, format: date-time}
        node: {type: integer, format: int32}
        count: {type: integer, format: int32}
        rejected: {type: boolean, description: "false: the node only observes what it would deny"}
        principal: {type: string}
        address: {type: string, description: IP address of the caller}
        request: {type: string, description: "Operation of the REST API, or name of the Kafka API"}
        rule: {$ref: '#/components/schemas/Acl'}
        missing: {$ref: '#/components/schemas/Acl'}
    DenialPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Denial'}}
        total: {type: integer, format: int32}
    Quota:
      type: object
      description: |
        Limits of a group of clients on each node. The group has the same user, client id or both, or else the same IP
        address. `*` selects each user, client id or address without limits of its own.
      required: [limits]
      properties:
        user: {type: string, minLength: 1, maxLength: 1000}
        clientId: {type: string, minLength: 1, maxLength: 1000}
        ip: {type: string, minLength: 1, maxLength: 1000}
        limits: {$ref: '#/components/schemas/QuotaLimits'}
      example: {user: ann, limits: {producer_byte_rate: 1000000}}
    QuotaLimits:
      type: object
      description: In a patch, null removes a limit
      properties:
        producer_byte_rate: {type: number, format: double, nullable: true, minimum: 0, exclusiveMinimum: true, description: Bytes per second that the clients may produce}
        consumer_byte_rate: {type: number, format: double, nullable: true, minimum: 0, exclusiveMinimum: true, description: Bytes per second that the clients may consume}
        request_percentage: {type: number, format: double, nullable: true, minimum: 0, exclusiveMinimum: true, description: Processing time of requests in percent of a thread}
        controller_mutation_rate: {type: number, format: double, nullable: true, minimum: 0, exclusiveMinimum: true, description: Partitions per second that the clients may create or delete}
        connection_creation_rate: {type: number, format: double, nullable: true, minimum: 0, exclusiveMinimum: true, description: Connections per second; only for IP addresses}
    QuotaPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Quota'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    AccessQuestion:
      type: object
      required: [principal, resourceType, resourceName, operation]
      properties:
        principal: {type: string, maxLength: 1000}
        host: {type: string, maxLength: 1000, description: "Without it, ACLs for single hosts do not count"}
        resourceType: {$ref: '#/components/schemas/AclResourceType'}
        resourceName: {type: string, maxLength: 1000}
        operation: {$ref: '#/components/schemas/AclOperation'}
    AccessAnswer:
      type: object
      description: A decision, with the ACL that decides (`rule`) or one that would allow it (`missing`)
      required: [allowed, reason, enforced]
      properties:
        allowed: {type: boolean}
        enforced: {type: boolean, description: Whether the cluster rejects what is not allowed}
        reason: {type: string}
        rule: {$ref: '#/components/schemas/Acl'}
        missing: {$ref: '#/components/schemas/Acl'}
    User:
      type: object
      required: [name, mechanisms]
      properties:
        name: {type: string}
        mechanisms: {type: array, items: {type: string}, description: SASL mechanisms that the user can log in with}
        password: {type: string, description: "The new password, if the request had none"}
    UserPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/User'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    UserSpec:
      type: object
      properties:
        password: {type: string, format: password, minLength: 8, maxLength: 1024, description: Absent to have one created}
        iterations: {type: integer, format: int32, minimum: 4096, maximum: 16384, default: 8192, description: More iterations make guessing the password slower}
    Principal:
      type: object
      required: [name, mechanism]
      properties:
        name: {type: string, description: User name; ANONYMOUS if the caller has not logged in}
        mechanism: {type: string, description: "How the caller has logged in, for example Basic; empty if not at all"}
    Credentials:
      type: object
      required: [user, password]
      properties:
        user: {type: string, maxLength: 249}
        password: {type: string, format: password, maxLength: 1024}
    # -------------------------------------------------------------- transactions
    TransactionState: {type: string, enum: [empty, ongoing, prepareCommit, prepareAbort, completeCommit, completeAbort], description: "empty: no transaction yet; prepareCommit and prepareAbort: the outcome is final, but not all partitions and groups know it"}
    Transaction:
      type: object
      required: [transaction, state, producerId, producerEpoch]
      properties:
        transaction: {type: string, description: Transactional id}
        state: {$ref: '#/components/schemas/TransactionState'}
        producerId: {type: integer, format: int64}
        producerEpoch: {type: integer, format: int32}
        coordinator: {type: integer, format: int32, description: Node that coordinates the transaction}
        timeoutMs: {type: integer, format: int32, description: Longest duration of a transaction of this producer}
        startedAt: {type: string, format: date-time, description: Absent if no transaction is open}
        timesOutAt: {type: string, format: date-time, description: When the open transaction is aborted}
        partitions: {type: array, description: Partitions with records of the transaction; absent in lists, items: {$ref: '#/components/schemas/TopicPartitions'}}
        groups: {type: array, description: Groups whose offsets are part of the transaction; absent in lists, items: {type: string}}
        cursor: {type: string, description: For the next request of the owner}
    TransactionRequest:
      type: object
      required: [records]
      properties:
        records: {type: array, minItems: 1, items: {$ref: '#/components/schemas/TopicRecordInput'}}
        offsets: {$ref: '#/components/schemas/GroupOffsetsInput'}
      example: {records: [{topic: orders, key: o-17, value: paid}, {topic: invoices, key: o-17, value: {total: 12.5}}]}
    TopicRecordInput:
      type: object
      required: [topic]
      properties:
        topic: {type: string}
        key: {description: A string or any other JSON}
        keyBase64: {type: string, format: byte}
        value: {description: A string or any other JSON. null is a tombstone}
        valueBase64: {type: string, format: byte}
        tombstone: {type: boolean, description: "True for a record without a value, which deletes its key in a compacted topic"}
        keySchemaId: {type: integer, format: int32, minimum: 0, description: "Encode the key with this schema. On a typed topic, the node selects a version of its subject by default"}
        keyMessage: {type: string, description: Protobuf message of the key. Defaults to the first}
        valueSchemaId: {type: integer, format: int32, minimum: 0, description: "Encode the value with this schema. On a typed topic, the node selects a version of its subject by default"}
        valueMessage: {type: string, description: Protobuf message of the value. Defaults to the first}
        headers: {type: array, items: {$ref: '#/components/schemas/HeaderInput'}}
        partition: {type: integer, format: int32, minimum: 0}
        timestamp: {type: string, format: date-time, description: Defaults to the current time}
        timestampMs: {type: integer, format: int64, minimum: 0, maximum: 253402300799999, description: Milliseconds since 1970. Use instead of timestamp}
        delayMs: {type: integer, format: int64, minimum: 0, maximum: 31622400000, description: "Queues deliver the record after this time. At most a year, and less than retention.ms unless a queue holds the topic"}
        deliverAt: {type: string, format: date-time, description: "Use instead of delayMs"}
    GroupOffsetsInput:
      type: object
      description: Offsets of a group, as in TransactionOffsets
      required: [group]
      properties:
        group: {type: string, minLength: 1, maxLength: 249}
        member: {type: string, minLength: 1, maxLength: 249}
        memberCursor: {type: string, maxLength: 65536}
        offsets: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/FetchPosition'}}
    TransactionSpec:
      type: object
      properties:
        timeoutMs: {type: integer, format: int32, minimum: 1, description: "Longest duration of a transaction; after it, the transaction is aborted. Defaults to 60000"}
    TransactionEnd:
      type: object
      properties:
        cursor: {type: string, maxLength: 65536, description: Cursor of the last response}
    TransactionOffsets:
      type: object
      required: [cursor, group]
      properties:
        cursor: {type: string, maxLength: 65536, description: Cursor of the transaction}
        group: {type: string, minLength: 1, maxLength: 249}
        member: {type: string, minLength: 1, maxLength: 249, description: Member that has read the records; it must still be in the group}
        memberCursor: {type: string, maxLength: 65536, description: Cursor of the last poll of the member}
        offsets: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/FetchPosition'}, description: Offsets instead of the position of the member cursor. Each is the offset of the first unprocessed record}
    TransactionPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Transaction'}}
        nextPageToken: {type: string}
        total: {type: integer, format: int32}
    # -------------------------------------------------------------- lab and live
    FaultSpec:
      type: object
      properties:
        ttlSeconds: {type: integer, format: int32, minimum: 1, maximum: 3600, description: Duration of the fault. Defaults to 30}
        delayMs: {type: integer, format: int32, minimum: 0, maximum: 60000, description: Additional delay of each message or disk write}
        lossPercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: "Percentage of messages to drop. If neither this nor delayMs is set, all messages are dropped"}
        bothWays: {type: boolean, description: Whether to apply the fault to both directions of the link}
      example: {ttlSeconds: 60, delayMs: 200, lossPercent: 10, bothWays: true}
    LabFault:
      type: object
      required: [verb, secondsLeft]
      properties:
        verb: {type: string, description: "isolate, slow-disk, pause or link"}
        node: {type: integer, format: int32, description: The affected node. Absent for a link}
        from: {type: integer, format: int32, description: Sending node of a link}
        to: {type: integer, format: int32, description: Receiving node of a link}
        delayMs: {type: integer, format: int32}
        lossPercent: {type: integer, format: int32}
        secondsLeft: {type: integer, format: int32, description: Time until the fault ends automatically}
    Lab:
      type: object
      required: [enabled, verbs, faults, silent]
      properties:
        enabled: {type: boolean, description: Whether the lab is enabled on this node}
        verbs: {type: array, items: {type: string}, description: Faults and actions that are available for nodes}
        faults: {type: array, items: {$ref: '#/components/schemas/LabFault'}}
        silent: {type: array, items: {type: integer, format: int32}, description: Nodes that did not respond because they are paused or not running}
        note: {type: string, description: "What is missing to use the lab, and how to get it"}
      example: {enabled: true, verbs: [isolate, slow-disk, heal, kill, pause, resume, restart, flip-bit], faults: [{verb: isolate, node: 2, secondsLeft: 27}, {verb: link, from: 1, to: 3, delayMs: 200, secondsLeft: 9}], silent: []}
    DetailValues: {type: object, description: "Strings, numbers and booleans by name", additionalProperties: {description: "A string, number or boolean"}}
    Event:
      type: object
      required: [id, at, type, sentence, node]
      properties:
        id: {type: integer, format: int64, description: Sequence number. Local to the node that responds}
        at: {type: string, format: date-time}
        type: {type: string, description: "Noun and past participle, for example topic.created"}
        sentence: {type: string, description: Human-readable description}
        node: {type: integer, format: int32, description: The node that reports the event}
        details: {$ref: '#/components/schemas/DetailValues'}
      example: {id: 17, at: '2026-01-01T00:00:00Z', type: topic.created, sentence: Topic orders was created with 6 partitions, node: 1, details: {topic: orders, partitions: 6}}
    EventPage:
      type: object
      required: [items, lastId]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Event'}}
        lastId: {type: integer, format: int64, description: Value of after for the next request. Never lower than the one in this request}
        missed: {type: integer, format: int64, description: Number of requested events that are no longer stored}
    MissedItems:
      type: object
      required: [missed, after]
      properties:
        kind: {type: string, description: "events, metrics or flow. Present in streams with several kinds"}
        missed: {type: integer, format: int64, description: Number of items that the client missed}
        after: {type: integer, format: int64, description: The stream continues after this id}
    Incident:
      type: object
      description: Times in ms are relative to the start of the incident. Times that have not been reached are absent.
      required: [id, cause, at, done]
      properties:
        id: {type: string, description: Unique on the node that responds}
        cause: {type: string, description: "kill, pause, isolate, link, slow-disk, flip-bit or silence. With silence, the node stopped responding without an injected fault"}
        node: {type: integer, format: int32, description: The affected node}
        at: {type: string, format: date-time, description: Start of the incident}
        sentence: {type: string, description: Human-readable description}
        leaders: {type: integer, format: int32, description: Number of partitions that the node led at the start of the incident}
        wasController: {type: boolean, description: Whether the node was the active controller}
        detectedMs: {type: integer, format: int64, description: When the cluster detected the failure}
        controllerMs: {type: integer, format: int64, description: "When a new active controller was elected, if the old one was lost"}
        ledMs: {type: integer, format: int64, description: When every partition had a leader again}
        inSyncMs: {type: integer, format: int64, description: When all replicas were in sync again}
        repairedMs: {type: integer, format: int64, description: When the log with the flipped bit was repaired}
        done: {type: boolean, description: "Whether the cluster has recovered completely, or no further step is expected"}
      example: {id: 2-mj9xk2vc, cause: kill, node: 2, at: '2026-01-01T00:00:00Z', sentence: Node 2 was killed, leaders: 4, wasController: false, detectedMs: 310, ledMs: 420, inSyncMs: 9200, done: true}
    IncidentPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Incident'}}
        total: {type: integer, format: int32}
    LoadFigures:
      type: object
      description: |
        Client traffic and resource usage during one second. Cluster values are sums, except cpuPercent, which is the
        mean.
      required: [producedRecords, producedBytes, fetchedRecords, fetchedBytes, failedProduces, clients, heapUsedBytes, heapMaxBytes, cpuPercent, diskUsedBytes, diskTotalBytes]
      properties:
        producedRecords: {type: integer, format: int64}
        producedBytes: {type: integer, format: int64}
        fetchedRecords: {type: integer, format: int64, description: "Records read by clients, without replication"}
        fetchedBytes: {type: integer, format: int64}
        failedProduces: {type: integer, format: int64, description: Produce requests per partition that were rejected or have an unknown outcome}
        produceP50Ms: {type: number, format: double, description: Median time from a produce request to its acknowledgement. Absent if nothing was produced}
        produceP99Ms: {type: number, format: double}
        clients: {type: integer, format: int32, description: Open client connections of all protocols}
        heapUsedBytes: {type: integer, format: int64}
        heapMaxBytes: {type: integer, format: int64}
        cpuPercent: {type: number, format: double, description: "Usage of all processors of the machine, from 0 to 100"}
        diskUsedBytes: {type: integer, format: int64, description: Used space of the file system that contains the log}
        diskTotalBytes: {type: integer, format: int64}
    RaftFigures:
      type: object
      description: The quorum as seen by one controller.
      required: [term, role, committedOffset, logEndOffset]
      properties:
        term: {type: integer, format: int32}
        role: {type: string, description: "leader, candidate, follower or observer"}
        leader: {type: integer, format: int32, description: Absent if unknown}
        votedFor: {type: integer, format: int32, description: Node for which the controller voted in this term. Absent if it has not voted}
        committedOffset: {type: integer, format: int64, description: Exclusive}
        logEndOffset: {type: integer, format: int64, description: Exclusive}
    NodeSample:
      type: object
      required: [node, answers, fenced, leaders]
      properties:
        node: {type: integer, format: int32}
        answers: {type: boolean, description: "Whether the node responds to the reporting node. If not, load and raft are absent"}
        fenced: {type: boolean, description: Whether the node is fenced}
        leaders: {type: integer, format: int32, description: Number of partitions that the node leads}
        load: {$ref: '#/components/schemas/LoadFigures'}
        disk: {type: string, description: "ok, low with less than 15 % of free space, critical with less than 5 %, or unknown. Absent without load"}
        raft: {$ref: '#/components/schemas/RaftFigures'}
    MetricSample:
      type: object
      required: [id, at, total, partitions, underReplicated, offline, nodes]
      properties:
        id: {type: integer, format: int64, description: Sequence number. Local to the node that responds}
        at: {type: string, format: date-time}
        total: {$ref: '#/components/schemas/LoadFigures'}
        partitions: {type: integer, format: int32}
        underReplicated: {type: integer, format: int32, description: Number of partitions with replicas that are not in sync}
        offline: {type: integer, format: int32, description: Partitions without a leader}
        controller: {type: integer, format: int32, description: Absent if there is none}
        nodes: {type: array, items: {$ref: '#/components/schemas/NodeSample'}, description: "All registered nodes, sorted by id"}
    MetricPage:
      type: object
      required: [items, lastId]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/MetricSample'}}
        lastId: {type: integer, format: int64, description: Value of after for the next request}
        missed: {type: integer, format: int64, description: Number of requested samples that are no longer stored}
    FlowCount:
      type: object
      required: [kind, node, topic, records, sizeBytes]
      properties:
        kind: {type: string, description: "produce: from clients to node; fetch: from node to clients; replicate: from node, the leader, to peer, the follower"}
        node: {type: integer, format: int32, description: "The node to which clients are connected. For replicate, the leader"}
        peer: {type: integer, format: int32, description: "For replicate, the follower. Otherwise the leader, if it is a different node"}
        topic: {type: string}
        client: {type: string, description: Client id. Absent if the client has none}
        group: {type: string, description: "Consumer group, if known"}
        records: {type: integer, format: int64}
        sizeBytes: {type: integer, format: int64}
    FlowSample:
      type: object
      required: [id, at, counts]
      properties:
        id: {type: integer, format: int64, description: Sequence number. Local to the node that responds}
        at: {type: string, format: date-time, description: End of the 250 ms interval}
        counts: {type: array, items: {$ref: '#/components/schemas/FlowCount'}, description: "The highest counts, up to 200 per node"}
        leftOut: {type: integer, format: int64, description: Number of records in smaller counts that were left out}
      example: {id: 90, at: '2026-01-01T00:00:00.250Z', counts: [{kind: produce, node: 1, peer: 2, topic: orders, records: 25, sizeBytes: 5200}, {kind: replicate, node: 2, peer: 3, topic: orders, records: 25, sizeBytes: 5200}]}
    FlowPage:
      type: object
      required: [items, lastId]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/FlowSample'}}
        lastId: {type: integer, format: int64, description: Value of after for the next request}
        missed: {type: integer, format: int64, description: Number of requested samples that are no longer stored}
    DemoSpec:
      type: object
      properties:
        topic: {type: string, pattern: '^[a-zA-Z0-9._-]{1,249}$', minLength: 1, maxLength: 249, description: Defaults to demo}
        partitions: {type: integer, format: int32, minimum: 1, maximum: 100, default: 6, description: Number of partitions if the topic has to be created}
        recordsPerSecond: {type: integer, format: int32, minimum: 1, maximum: 20000, default: 100, description: Total rate of all producers}
        valueBytes: {type: integer, format: int32, minimum: 50, maximum: 100000, default: 200}
        keys: {type: integer, format: int32, minimum: 0, maximum: 1000000, default: 100, description: Number of different keys. 0 for records without a key}
        producers: {type: integer, format: int32, minimum: 1, maximum: 10, default: 2}
        consumers: {type: integer, format: int32, minimum: 0, maximum: 10, default: 2, description: Number of group members. 0 for no group}
        group: {type: string, minLength: 1, maxLength: 249, description: Defaults to demo}
        ttlSeconds: {type: integer, format: int32, minimum: 1, maximum: 3600, default: 600, description: Duration of the demo load}
      example: {topic: orders, recordsPerSecond: 500, consumers: 3}
    DemoLoad:
      type: object
      required: [id, node, running, spec, startedAt, secondsLeft, acknowledged, failed, consumed, longestPauseMs]
      properties:
        id: {type: string}
        node: {type: integer, format: int32, description: The node that runs the demo load}
        running: {type: boolean}
        spec: {$ref: '#/components/schemas/DemoSpec'}
        startedAt: {type: string, format: date-time}
        secondsLeft: {type: integer, format: int32}
        acknowledged: {type: integer, format: int64, description: Number of acknowledged records}
        failed: {type: integer, format: int64, description: Number of records that were rejected or not acknowledged in time}
        consumed: {type: integer, format: int64, description: "Number of records that the group has read, including repeated reads"}
        longestPauseMs: {type: integer, format: int64, description: Longest time without an acknowledgement}
        checked: {type: integer, format: int64, description: Number of acknowledged records that were verified in the log}
        lost: {type: integer, format: int64, description: Number of verified records that were missing}
        problem: {type: string, description: The most recent error}
    DemoLoadPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/DemoLoad'}}
        total: {type: integer, format: int32}
    # -------------------------------------------------------------- schemas
    RegistryError:
      type: object
      required: [error_code, message]
      properties:
        error_code: {type: integer, format: int32, description: "Its first three digits are the HTTP status"}
        message: {type: string}
    SchemaReference:
      type: object
      required: [name, subject, version]
      properties:
        name: {type: string, description: "A full name (Avro), a file name (Protobuf) or a URI (JSON Schema)"}
        subject: {type: string}
        version: {type: integer, format: int32, description: "-1 for the newest version at the time of the registration"}
    SchemaAttachment: {type: object, description: "Metadata or rules, which the registry stores for clients", additionalProperties: {description: Any JSON value}}
    SchemaSpec:
      type: object
      required: [schema]
      properties:
        schema: {type: string, description: "The text of the schema"}
        schemaType: {type: string, description: "AVRO (default), PROTOBUF or JSON"}
        references: {type: array, items: {$ref: '#/components/schemas/SchemaReference'}}
        metadata: {$ref: '#/components/schemas/SchemaAttachment'}
        ruleSet: {$ref: '#/components/schemas/SchemaAttachment'}
        id: {type: integer, format: int32, description: "The id to keep, in the mode IMPORT"}
        guid: {type: string, description: "The GUID to keep, in the mode IMPORT"}
        version: {type: integer, format: int32, description: "The version to keep, in the mode IMPORT. Otherwise it must be the next version"}
        deleted: {type: boolean, description: "Whether an imported version is soft-deleted"}
        withdrawn: {type: boolean, description: "Whether an imported version is withdrawn"}
        parentVersion: {type: integer, format: int32, description: "The version that was the newest when this one was registered, or 0. Absent if that is the one before"}
      example: {schema: '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}'}
    SchemaContent:
      type: object
      required: [guid, schema, schemaType]
      properties:
        id: {type: integer, format: int32, description: "Present if the schema was requested by its GUID"}
        guid: {type: string}
        schema: {type: string, description: "The text of the schema"}
        schemaType: {type: string, description: "AVRO (default), PROTOBUF or JSON"}
        references: {type: array, items: {$ref: '#/components/schemas/SchemaReference'}}
        metadata: {$ref: '#/components/schemas/SchemaAttachment'}
        ruleSet: {$ref: '#/components/schemas/SchemaAttachment'}
        maxId: {type: integer, format: int32}
    RegisteredSchema:
      type: object
      required: [subject, version, id, guid, schema, schemaType]
      properties:
        subject: {type: string}
        version: {type: integer, format: int32}
        id: {type: integer, format: int32}
        guid: {type: string}
        schema: {type: string, description: "The text of the schema"}
        schemaType: {type: string, description: "AVRO (default), PROTOBUF or JSON"}
        references: {type: array, items: {$ref: '#/components/schemas/SchemaReference'}}
        metadata: {$ref: '#/components/schemas/SchemaAttachment'}
        ruleSet: {$ref: '#/components/schemas/SchemaAttachment'}
        deleted: {type: boolean, description: "Present if the version is soft-deleted"}
        withdrawn: {type: boolean, description: "Present if it was rolled back or withdrawn. Its defaults and aliases then do not apply to other versions"}
        parentVersion: {type: integer, format: int32, description: "The version that was the newest when this one was registered, or 0. Absent if that is the one before"}
        warnings: {type: array, items: {type: string}, description: "Present after a registration if plain JSON in a typed topic will not use this version for some or all records"}
    SubjectVersion:
      type: object
      required: [subject, version]
      properties:
        subject: {type: string}
        version: {type: integer, format: int32}
    MaxSchemaId:
      type: object
      required: [maxId]
      properties:
        maxId: {type: integer, format: int32}
        deleted: {type: array, items: {type: string}, description: "Permanently deleted ids, each with hashes of its GUID and its schema. At most 100 in a request"}
    SchemaImport:
      type: object
      properties:
        subject: {type: string, description: "The subject to import. Empty for the global settings"}
        versions: {type: array, items: {$ref: '#/components/schemas/SchemaAttachment'}, description: "Versions of the subject and all that they reference, each as its registry returns it, with subject and deleted"}
        settings: {type: array, items: {$ref: '#/components/schemas/SchemaAttachment'}, description: "Objects with a subject and its values, which are the members of its configuration and its mode"}
        maxId: {type: integer, format: int32, description: "The highest id that the other registry has issued"}
        deletedIds: {type: array, items: {type: string}, description: "As in deleted of MaxSchemaId"}
        revive: {type: boolean, description: "Whether versions that are soft-deleted only here come back, also if the subject has live ones"}
    SchemaImportPlan:
      type: object
      required: [changes, versions, findings, revive]
      properties:
        changes: {type: array, items: {type: string}, description: "A sentence for each change"}
        versions: {type: array, items: {$ref: '#/components/schemas/SubjectVersion'}, description: "Those that are added"}
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}}
        revive: {type: boolean, description: "The value for further parts of the same subject"}
    CompatibilityResult:
      type: object
      required: [is_compatible]
      properties:
        is_compatible: {type: boolean}
        messages: {type: array, items: {type: string}}
        warnings: {type: array, items: {type: string}, description: "With verbose, the warnings that a registration would return, if any"}
    RegistryConfig:
      type: object
      properties:
        compatibilityLevel: {type: string, description: "BACKWARD (default), FORWARD or FULL, each also with _TRANSITIVE, or NONE"}
        compatibilityPolicy: {type: string, description: "STRICT (default), or LENIENT to let optional properties of JSON schemas be added and removed"}
        compatibilityGroup: {type: string, description: "A metadata property. Only versions with the same value are compared"}
        normalize: {type: boolean, description: "No effect: schemas are always compared by meaning"}
        defaultMetadata: {$ref: '#/components/schemas/SchemaAttachment'}
        overrideMetadata: {$ref: '#/components/schemas/SchemaAttachment'}
        defaultRuleSet: {$ref: '#/components/schemas/SchemaAttachment'}
        overrideRuleSet: {$ref: '#/components/schemas/SchemaAttachment'}
    RegistryConfigChange:
      type: object
      properties:
        compatibility: {type: string, description: "BACKWARD (default), FORWARD or FULL, each also with _TRANSITIVE, or NONE"}
        compatibilityPolicy: {type: string, description: "STRICT (default), or LENIENT to let optional properties of JSON schemas be added and removed"}
        compatibilityGroup: {type: string, description: "A metadata property. Only versions with the same value are compared"}
        normalize: {type: boolean, description: "No effect: schemas are always compared by meaning"}
        defaultMetadata: {$ref: '#/components/schemas/SchemaAttachment'}
        overrideMetadata: {$ref: '#/components/schemas/SchemaAttachment'}
        defaultRuleSet: {$ref: '#/components/schemas/SchemaAttachment'}
        overrideRuleSet: {$ref: '#/components/schemas/SchemaAttachment'}
      example: {compatibility: FULL}
    RegistryMode:
      type: object
      required: [mode]
      properties:
        mode: {type: string, description: "READWRITE (default), READONLY, READONLY_OVERRIDE or IMPORT"}
      example: {mode: READWRITE}
    # -------------------------------------------------------------- REST Proxy
    ProxyError:
      type: object
      x-internal: true
      required: [error_code, message]
      properties:
        error_code: {type: integer, format: int32, description: "The HTTP status, or the status followed by two digits"}
        message: {type: string}
    ProxyBrokers:
      type: object
      x-internal: true
      required: [brokers]
      properties:
        brokers: {type: array, items: {type: integer, format: int32}}
    ProxyConfigs: {type: object, x-internal: true, description: Effective values by key, additionalProperties: {type: string}}
    ProxyTopic:
      type: object
      x-internal: true
      required: [name, configs, partitions]
      properties:
        name: {type: string}
        configs: {$ref: '#/components/schemas/ProxyConfigs'}
        partitions: {type: array, items: {$ref: '#/components/schemas/ProxyPartition'}}
    ProxyPartition:
      type: object
      x-internal: true
      required: [partition, leader, replicas]
      properties:
        partition: {type: integer, format: int32}
        leader: {type: integer, format: int32, description: "-1 if there is none"}
        replicas: {type: array, items: {$ref: '#/components/schemas/ProxyReplica'}}
    ProxyReplica:
      type: object
      x-internal: true
      required: [broker, leader, in_sync]
      properties:
        broker: {type: integer, format: int32}
        leader: {type: boolean}
        in_sync: {type: boolean}
    ProxyLogOffsets:
      type: object
      x-internal: true
      required: [beginning_offset, end_offset]
      properties:
        beginning_offset: {type: integer, format: int64}
        end_offset: {type: integer, format: int64, description: "The high watermark"}
    ProxyRecords:
      type: object
      x-internal: true
      required: [records]
      properties:
        records: {type: array, minItems: 1, items: {$ref: '#/components/schemas/ProxyRecord'}}
        key_schema: {type: string}
        key_schema_id: {type: integer, format: int32, minimum: 0, description: "A version of the subject TOPIC-key; takes precedence over key_schema"}
        value_schema: {type: string}
        value_schema_id: {type: integer, format: int32, minimum: 0, description: "Likewise, of TOPIC-value"}
    ProxyRecord:
      type: object
      x-internal: true
      properties:
        key: {description: "Base64 in the format binary, otherwise JSON"}
        value: {description: "Base64 in the format binary, otherwise JSON"}
        partition: {type: integer, format: int32, minimum: 0}
    ProxyProduceResult:
      type: object
      x-internal: true
      required: [offsets]
      properties:
        offsets: {type: array, items: {$ref: '#/components/schemas/ProxyRecordResult'}}
        key_schema_id: {type: integer, format: int32, nullable: true}
        value_schema_id: {type: integer, format: int32, nullable: true}
    ProxyRecordResult:
      type: object
      x-internal: true
      properties:
        partition: {type: integer, format: int32, nullable: true}
        offset: {type: integer, format: int64, nullable: true}
        error_code: {type: integer, format: int32, nullable: true, description: "2 if a retry may succeed, otherwise 1"}
        error: {type: string, nullable: true}
    ProxyConsumerSpec:
      type: object
      x-internal: true
      properties:
        name: {type: string, minLength: 1, maxLength: 200}
        format: {type: string, description: "binary (default), json, avro, protobuf or jsonschema"}
        auto.offset.reset: {type: string, description: "earliest, latest (default) or none"}
        auto.commit.enable: {description: "true (default) or false, with or without quotes"}
        consumer.request.timeout.ms: {description: "How long a read waits: by default 1000, and at most 60000"}
        fetch.min.bytes: {description: "Has no effect"}
        id: {type: string, description: "An older name of name, which takes precedence"}
        requestWaitMs: {description: "An older name of consumer.request.timeout.ms"}
        responseMinBytes: {description: "An older name of fetch.min.bytes"}
        topic.metadata.refresh.interval.ms: {description: "Has no effect"}
    ProxyConsumer:
      type: object
      x-internal: true
      required: [instance_id, base_uri]
      properties:
        instance_id: {type: string}
        base_uri: {type: string}
    ProxySubscriptionSpec:
      type: object
      x-internal: true
      properties:
        topics: {type: array, items: {type: string}}
        topic_pattern: {type: string, description: "Instead of topics, an RE2 expression that matches whole names"}
    ProxySubscription:
      type: object
      x-internal: true
      required: [topics]
      properties:
        topics: {type: array, items: {type: string}}
    ProxyPartitionRefs:
      type: object
      x-internal: true
      required: [partitions]
      properties:
        partitions: {type: array, items: {$ref: '#/components/schemas/ProxyPartitionRef'}}
    ProxyPartitionRef:
      type: object
      x-internal: true
      required: [topic, partition]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32, minimum: 0}
    ProxyOffsets:
      type: object
      x-internal: true
      properties:
        offsets: {type: array, items: {$ref: '#/components/schemas/ProxyOffset'}}
    ProxyPositions:
      type: object
      x-internal: true
      properties:
        offsets: {type: array, items: {$ref: '#/components/schemas/ProxyOffset'}}
        timestamps: {type: array, items: {$ref: '#/components/schemas/ProxyTimestamp'}}
    ProxyTimestamp:
      type: object
      x-internal: true
      required: [topic, partition, timestamp]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32, minimum: 0}
        timestamp: {type: string, description: "In RFC 3339. The next record is the first from this time on"}
        metadata: {type: string, description: "Has no effect"}
    ProxyOffset:
      type: object
      x-internal: true
      required: [topic, partition, offset]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32, minimum: 0}
        offset: {type: integer, format: int64, minimum: 0}
        metadata: {type: string, description: "Stored with a commit"}
    ProxyConsumedRecord:
      type: object
      x-internal: true
      required: [topic, partition, offset]
      properties:
        topic: {type: string}
        key: {description: "Base64 in the format binary, otherwise JSON"}
        value: {description: "Base64 in the format binary, otherwise JSON"}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
    ProxyMetadata:
      type: object
      x-internal: true
      required: [self]
      properties:
        self: {type: string}
        resource_name: {type: string}
        next: {type: string, nullable: true, description: "Always null: lists are complete"}
    ProxyLink:
      type: object
      x-internal: true
      required: [related]
      properties:
        related: {type: string}
    ProxyClusterList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyCluster'}}
    ProxyCluster:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        controller: {$ref: '#/components/schemas/ProxyLink'}
        acls: {$ref: '#/components/schemas/ProxyLink'}
        brokers: {$ref: '#/components/schemas/ProxyLink'}
        broker_configs: {$ref: '#/components/schemas/ProxyLink'}
        consumer_groups: {$ref: '#/components/schemas/ProxyLink'}
        topics: {$ref: '#/components/schemas/ProxyLink'}
        partition_reassignments: {$ref: '#/components/schemas/ProxyLink'}
    ProxyTopicList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyTopicResource'}}
    ProxyTopicResource:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, topic_name, is_internal, replication_factor, partitions_count]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        topic_name: {type: string}
        is_internal: {type: boolean}
        replication_factor: {type: integer, format: int32}
        partitions_count: {type: integer, format: int32}
        partitions: {$ref: '#/components/schemas/ProxyLink'}
        configs: {$ref: '#/components/schemas/ProxyLink'}
        partition_reassignments: {$ref: '#/components/schemas/ProxyLink'}
        authorized_operations: {type: array, items: {type: string}}
    ProxyBrokerList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyBroker'}}
    ProxyBroker:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, broker_id, configs, partition_replicas]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        broker_id: {type: integer, format: int32}
        host: {type: string, nullable: true}
        port: {type: integer, format: int32, nullable: true}
        rack: {type: string, nullable: true}
        configs: {$ref: '#/components/schemas/ProxyLink'}
        partition_replicas: {$ref: '#/components/schemas/ProxyLink'}
    ProxySettingList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxySetting'}}
    ProxySetting:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, name, source, is_default, is_read_only, is_sensitive, synonyms]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        topic_name: {type: string}
        broker_id: {type: integer, format: int32}
        config_type: {type: string}
        name: {type: string}
        value: {type: string, nullable: true}
        source: {type: string}
        is_default: {type: boolean}
        is_read_only: {type: boolean}
        is_sensitive: {type: boolean}
        synonyms: {type: array, items: {$ref: '#/components/schemas/ProxySynonym'}}
    ProxyPartitionResourceList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyPartitionResource'}}
    ProxyPartitionResource:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, topic_name, partition_id, replicas, reassignment]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        topic_name: {type: string}
        partition_id: {type: integer, format: int32}
        leader: {$ref: '#/components/schemas/ProxyLink'}
        replicas: {$ref: '#/components/schemas/ProxyLink'}
        reassignment: {$ref: '#/components/schemas/ProxyLink'}
    ProxyPartitionOffsets:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, topic_name, partition_id, earliest_offset, latest_offset]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        topic_name: {type: string}
        partition_id: {type: integer, format: int32}
        earliest_offset: {type: integer, format: int64}
        latest_offset: {type: integer, format: int64}
    ProxyReplicaResourceList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyReplicaResource'}}
    ProxyReplicaResource:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, topic_name, partition_id, broker_id, is_leader, is_in_sync, broker]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        topic_name: {type: string}
        partition_id: {type: integer, format: int32}
        broker_id: {type: integer, format: int32}
        is_leader: {type: boolean}
        is_in_sync: {type: boolean}
        broker: {$ref: '#/components/schemas/ProxyLink'}
    ProxyReassignmentList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyReassignment'}}
    ProxyReassignment:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, topic_name, partition_id, adding_replicas, removing_replicas, replicas]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        topic_name: {type: string}
        partition_id: {type: integer, format: int32}
        adding_replicas: {type: array, items: {type: integer, format: int32}}
        removing_replicas: {type: array, items: {type: integer, format: int32}}
        replicas: {$ref: '#/components/schemas/ProxyLink'}
    ProxyGroupList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyGroup'}}
    ProxyGroup:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, consumer_group_id, is_simple, partition_assignor, state, type, is_mixed_consumer_group, consumers, lag_summary]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        consumer_group_id: {type: string}
        is_simple: {type: boolean}
        partition_assignor: {type: string}
        state: {type: string}
        type: {type: string}
        is_mixed_consumer_group: {type: boolean}
        coordinator: {$ref: '#/components/schemas/ProxyLink'}
        consumers: {$ref: '#/components/schemas/ProxyLink'}
        lag_summary: {$ref: '#/components/schemas/ProxyLink'}
    ProxyMemberList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyMember'}}
    ProxyMember:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, consumer_group_id, consumer_id, client_id, assignments]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        consumer_group_id: {type: string}
        consumer_id: {type: string}
        instance_id: {type: string, nullable: true}
        client_id: {type: string}
        assignments: {$ref: '#/components/schemas/ProxyLink'}
    ProxyMemberAssignmentList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyMemberAssignment'}}
    ProxyMemberAssignment:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, consumer_group_id, consumer_id, topic_name, partition_id, partition, lag]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        consumer_group_id: {type: string}
        consumer_id: {type: string}
        topic_name: {type: string}
        partition_id: {type: integer, format: int32}
        partition: {$ref: '#/components/schemas/ProxyLink'}
        lag: {$ref: '#/components/schemas/ProxyLink'}
    ProxyLagList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyLag'}}
    ProxyLag:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, consumer_group_id, topic_name, partition_id, current_offset, log_end_offset, lag, consumer_id, client_id]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        consumer_group_id: {type: string}
        topic_name: {type: string}
        partition_id: {type: integer, format: int32}
        current_offset: {type: integer, format: int64}
        log_end_offset: {type: integer, format: int64}
        lag: {type: integer, format: int64}
        consumer_id: {type: string}
        instance_id: {type: string, nullable: true}
        client_id: {type: string}
    ProxyLagSummary:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, consumer_group_id, max_lag_consumer_id, max_lag_client_id, max_lag_topic_name, max_lag_partition_id, max_lag, total_lag]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        consumer_group_id: {type: string}
        max_lag_consumer_id: {type: string}
        max_lag_instance_id: {type: string, nullable: true}
        max_lag_client_id: {type: string}
        max_lag_topic_name: {type: string}
        max_lag_partition_id: {type: integer, format: int32}
        max_lag: {type: integer, format: int64}
        total_lag: {type: integer, format: int64}
        max_lag_consumer: {$ref: '#/components/schemas/ProxyLink'}
        max_lag_partition: {$ref: '#/components/schemas/ProxyLink'}
    ProxyAclList:
      type: object
      x-internal: true
      required: [kind, metadata, data]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        data: {type: array, items: {$ref: '#/components/schemas/ProxyAcl'}}
    ProxyAcl:
      type: object
      x-internal: true
      required: [kind, metadata, cluster_id, resource_type, resource_name, pattern_type, principal, host, operation, permission]
      properties:
        kind: {type: string}
        metadata: {$ref: '#/components/schemas/ProxyMetadata'}
        cluster_id: {type: string}
        resource_type: {type: string}
        resource_name: {type: string}
        pattern_type: {type: string}
        principal: {type: string}
        host: {type: string}
        operation: {type: string}
        permission: {type: string}
    ProxySynonym:
      type: object
      x-internal: true
      required: [name, source]
      properties:
        name: {type: string}
        value: {type: string, nullable: true}
        source: {type: string}
    ProxyTopicSpec:
      type: object
      x-internal: true
      required: [topic_name]
      properties:
        topic_name: {type: string}
        partitions_count: {type: integer, format: int32, minimum: -1, description: "-1 for the default"}
        replication_factor: {type: integer, format: int32, minimum: -1, description: "-1 for the default"}
        replicas_assignments: {$ref: '#/components/schemas/ProxyAssignment'}
        configs: {type: array, items: {$ref: '#/components/schemas/ProxyNamedValue'}}
        validate_only: {type: boolean}
    ProxyAssignment: {type: object, x-internal: true, description: Node ids by partition number, additionalProperties: {type: array, items: {type: integer, format: int32}}}
    ProxyNamedValue:
      type: object
      x-internal: true
      required: [name]
      properties:
        name: {type: string}
        value: {type: string, nullable: true, description: "In a header, base64"}
    ProxyStreamRecord:
      type: object
      x-internal: true
      properties:
        key: {$ref: '#/components/schemas/ProxyData'}
        value: {$ref: '#/components/schemas/ProxyData'}
        partition_id: {type: integer, format: int32, minimum: 0}
        headers: {type: array, items: {$ref: '#/components/schemas/ProxyNamedValue'}}
        timestamp: {type: string, format: date-time}
    ProxyData:
      type: object
      x-internal: true
      description: "A key or value. Without a type and a schema, the latest version of the subject applies"
      properties:
        type: {type: string, enum: [BINARY, JSON, STRING, AVRO, PROTOBUF, JSONSCHEMA]}
        data: {description: "Base64 in the format binary, otherwise JSON"}
        schema: {type: string, description: "Needs a type"}
        schema_id: {type: integer, format: int32, minimum: 0}
        schema_version: {type: integer, format: int32, minimum: 0}
        subject: {type: string}
        subject_name_strategy: {type: string, enum: [TOPIC_NAME, RECORD_NAME, TOPIC_RECORD_NAME]}
    ProxyDelivery:
      type: object
      x-internal: true
      required: [error_code]
      properties:
        error_code: {type: integer, format: int32}
        message: {type: string}
        cluster_id: {type: string}
        topic_name: {type: string}
        partition_id: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        timestamp: {type: string, format: date-time}
        key: {$ref: '#/components/schemas/ProxyStoredData'}
        value: {$ref: '#/components/schemas/ProxyStoredData'}
    ProxyStoredData:
      type: object
      x-internal: true
      required: [type, size]
      properties:
        type: {type: string}
        subject: {type: string}
        schema_id: {type: integer, format: int32}
        schema_version: {type: integer, format: int32}
        size: {type: integer, format: int64}
    # -------------------------------------------------------------- standard
    HealthCheck:
      type: object
      required: [name, status]
      properties:
        name: {type: string}
        status: {type: string, description: UP or DOWN}
        data: {$ref: '#/components/schemas/DetailValues'}
    HealthReport:
      type: object
      required: [status, checks]
      properties:
        status: {type: string, description: UP or DOWN}
        checks: {type: array, items: {$ref: '#/components/schemas/HealthCheck'}}
    OpenApiDocument: {type: object, description: An OpenAPI document, additionalProperties: {description: See the OpenAPI specification}}

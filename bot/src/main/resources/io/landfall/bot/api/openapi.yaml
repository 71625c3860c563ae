openapi: 3.1.0
info:
  title: Landfall
  version: "1"
  description: |
    A token is for one dataset, and either reads its rows or sends files to it. Make one on the dataset's page, under "Excel and scripts".
    Texts are English, or Russian with `Accept-Language: ru`. Later releases may add fields.

    Limits:
    - 4 requests of a token at a time, and 16 of all tokens
    - 4 downloads at a time, with those of the page; any number of rows
    - 1024 MB a file, and 600 files an hour for a token
    - the result of an upload is kept for 7 days
security:
  - bearer: []
  - basic: []
paths:
  /api/openapi.yaml:
    get:
      operationId: describe
      summary: This description
      security: []
      responses:
        "200": {description: OpenAPI as YAML.}
  /api/datasets/{dataset}/rows.{format}:
    get:
      operationId: readRows
      summary: The rows that count, or a selection of them
      description: Needs a token that reads. A download that fails midway ends its connection before the last chunk.
      parameters:
        - $ref: "#/components/parameters/Dataset"
        - {name: format, in: path, required: true, schema: {type: string, enum: [xlsx, csv, parquet, json]}}
        - name: from
          in: query
          description: The first day.
          schema: {type: string, format: date}
        - name: to
          in: query
          description: The last day.
          schema: {type: string, format: date}
        - name: time
          in: query
          description: The column that dates the rows, if the contract names none.
          schema: {type: string}
        - name: sender
          in: query
          description: The name or id of a sender.
          schema: {type: string}
        - name: version
          in: query
          description: The id of one version of a file.
          schema: {type: string}
        - name: total
          in: query
          description: Only the rows that count in the total of this column, such as the last snapshots.
          schema: {type: string}
        - name: unit
          in: query
          description: The currency, unit or line of that total.
          schema: {type: string}
        - name: show
          in: query
          description: Rejected rows instead, or only those without a date.
          schema: {type: string, enum: [rejected, undated]}
        - name: q
          in: query
          description: Words to search for.
          schema: {type: string}
        - name: sort
          in: query
          description: A column, after a minus if the largest value comes first.
          schema: {type: string}
        - name: where
          in: query
          description: "`column:operator:value`, such as `amount:ge:100.5`. Operators are eq, ne, ge, le, has, empty and filled."
          schema: {type: array, maxItems: 30, items: {type: string}}
        - name: partial
          in: query
          description: Take the rows that PostgreSQL has, although it lacks some.
          schema: {type: boolean}
      responses:
        "200":
          description: XLSX and CSV have people's headers, JSON and Parquet the columns' names. Sender, file and row follow.
          content:
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {}
            text/csv: {}
            application/octet-stream: {}
            application/json:
              schema: {type: array, items: {type: object}}
        "400": {$ref: "#/components/responses/Refusal", description: "A parameter is wrong."}
        "401": {$ref: "#/components/responses/Refusal", description: "The token is missing or no longer works."}
        "403": {$ref: "#/components/responses/Refusal", description: "The token is for another dataset or action."}
        "404": {$ref: "#/components/responses/Refusal", description: "There is no such dataset or format."}
        "409": {$ref: "#/components/responses/Refusal", description: "PostgreSQL lacks rows of the selection, and will not get them."}
        "429": {$ref: "#/components/responses/Refusal", description: "A limit is reached; see Retry-After."}
        "503": {$ref: "#/components/responses/Refusal", description: "Try again; see Retry-After."}
        "505": {$ref: "#/components/responses/Refusal", description: "The file is too large for HTTP/1.0, which a proxy may use."}
  /api/datasets/{dataset}/files/{name}:
    put:
      operationId: sendFile
      summary: Put a file into the dataset's folder, whole or not at all
      description: Needs a token that sends.
      parameters:
        - $ref: "#/components/parameters/Dataset"
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 120}}
        - name: sender
          in: query
          description: The sender whose folder gets the file.
          schema: {type: string}
        - name: folder
          in: query
          description: Folders before the name, such as 2026/03.
          schema: {type: string}
        - name: same
          in: query
          description: If the name is in use, refuse (ask), send a new version (replace), or give the file a number (keep).
          schema: {type: string, enum: [ask, replace, keep], default: ask}
      requestBody:
        required: true
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: The file has arrived.
          headers:
            Location: {description: Where to ask for its result., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Upload"}
        "400": {$ref: "#/components/responses/Refusal", description: "The file is empty, the dataset does not take its name, or a parameter is wrong."}
        "401": {$ref: "#/components/responses/Refusal", description: "The token is missing or no longer works."}
        "403": {$ref: "#/components/responses/Refusal", description: "The token is for another dataset or action."}
        "404": {$ref: "#/components/responses/Refusal", description: "There is no such dataset."}
        "409": {$ref: "#/components/responses/Refusal", description: "The name is in use."}
        "413": {$ref: "#/components/responses/Refusal", description: "The file is too large."}
        "429": {$ref: "#/components/responses/Refusal", description: "A limit is reached; see Retry-After."}
        "503": {$ref: "#/components/responses/Refusal", description: "Try again; see Retry-After."}
        "507": {$ref: "#/components/responses/Refusal", description: "The server has too little free space."}
  /api/datasets/{dataset}/uploads/{id}:
    get:
      operationId: readResult
      summary: What became of a file
      description: Needs the token that sent it. Ask about once a second while the status is processing.
      parameters:
        - $ref: "#/components/parameters/Dataset"
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: Its state now. People and later files can change it.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Upload"}
        "401": {$ref: "#/components/responses/Refusal", description: "The token is missing or no longer works."}
        "403": {$ref: "#/components/responses/Refusal", description: "The token is for another dataset or action."}
        "404": {$ref: "#/components/responses/Refusal", description: "This token has no such upload."}
        "429": {$ref: "#/components/responses/Refusal", description: "A limit is reached; see Retry-After."}
        "503": {$ref: "#/components/responses/Refusal", description: "Try again; see Retry-After."}
components:
  securitySchemes:
    bearer: {type: http, scheme: bearer}
    basic: {type: http, scheme: basic, description: The token is the password; the user name is ignored.}
  parameters:
    Dataset: {name: dataset, in: path, required: true, schema: {type: string}}
  responses:
    Refusal:
      description: What is wrong, and what to do.
      headers:
        Retry-After: {description: Seconds after which the same request may succeed., schema: {type: integer}}
      content:
        application/json:
          schema: {type: object, required: [error], properties: {error: {type: string}}}
  schemas:
    Upload:
      type: object
      required: [id, name, sha256, status, message]
      properties:
        id: {type: string}
        name: {type: string, description: The path that the file got in the dataset's folder.}
        sha256: {type: string}
        status:
          type: string
          enum: [processing, stored, question, failed, duplicate, replaced, left-out, correction, companion]
          description: Only the rows of a stored file count, and some of them may be rejected. A question waits for a person.
        message: {type: string}
        remarks: {type: array, items: {type: string}}
        rows:
          type: object
          required: [read, stored, rejected, skipped]
          properties: {read: {type: integer}, stored: {type: integer}, rejected: {type: integer}, skipped: {type: integer}}
        statement:
          type: object
          description: What became of the lines and amounts of a stored file. Absent if the file was not audited.
          required: [columns, lines, amounts, items]
          properties:
            columns: {type: array, items: {type: string}, description: The titles of the columns of amounts.}
            lines: {type: integer}
            amounts: {type: array, items: {type: string}, description: "What the file has in each column, as a decimal."}
            items:
              type: array
              items:
                type: object
                required: [kind, lines, amounts, places, excerpts]
                properties:
                  kind:
                    type: string
                    description: unproven, differing-sums, answered, marked, proven, rejected, changed, counted, headings or other-tables. Later releases may add kinds.
                  lines: {type: integer}
                  amounts: {type: array, items: {type: string}}
                  places: {type: array, items: {type: object}, description: Always empty here.}
                  excerpts:
                    type: array
                    description: The first ten lines.
                    items:
                      type: object
                      required: [sheet, line, cells]
                      properties: {sheet: {type: string}, line: {type: integer}, cells: {type: array, items: {type: string}}}
        firstRejected:
          type: array
          items: {type: object, required: [line, reason], properties: {line: {type: integer}, reason: {type: string}}}

# A made-up API in the style of Cloudflare's, with the irregularities of its document.
openapi: 3.0.3
info: {title: Gadgets, version: "1"}
paths:
  /accounts/{account_identifier}/gadgets:
    parameters:
    - {name: account_identifier, in: path, required: true, schema: {type: string}}
    get:
      parameters:
      - {name: page, in: query, schema: {type: number}}
      - {$ref: "#/components/parameters/per_page"}
      - {name: gadget_name, in: query, schema: {type: string}}
      responses:
        4XX: {description: Failure}
        200:
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/envelope"
                - properties: {result: {type: array, items: {$ref: "#/components/schemas/summary"}}}
    post:
      requestBody:
        content:
          application/json:
            schema:
              required: [gadget_name, hosts]
              allOf: [{$ref: "#/components/schemas/changeable"}]
              properties:
                gadget_name: {$ref: "#/components/schemas/name"}
                regionHint: {type: string, enum: [east, west], description: Where to start.}
                password: {type: string, writeOnly: true, required: true, pattern: "^(?!admin)"}
                legacy: {type: boolean, deprecated: true}
                port: {oneOf: [{type: string}, {type: integer}]}
      responses: {200: {$ref: "#/components/responses/gadget"}}
  /accounts/{account_id}/gadgets/{gadget_id}:
    get:
      responses: {200: {$ref: "#/components/responses/gadget"}}
    patch:
      requestBody:
        content:
          application/json:
            schema:
              allOf:
              - $ref: "#/components/schemas/changeable"
              - properties: {settings: {$ref: "#/components/schemas/settings"}}
      responses: {200: {$ref: "#/components/responses/gadget"}}
    delete: {responses: {}}
  /zones/{zone_id}/boxes:
    post:
      requestBody: {content: {application/json: {schema: {example: {name: tools, storageClass: cold}}}}}
      responses: {}
  /zones/{zone_id}/boxes/{box_name}:
    get:
      responses:
        200:
          content:
            application/json:
              schema:
                properties:
                  result:
                    properties:
                      name: {type: string, minLength: 3, maxLength: 20, description: Name of the box.}
                      storage_class: {type: string, enum: [warm, cold], description: How it is stored.}
    delete: {responses: {}}
  /accounts/{account_id}/gadgets/{gadget_id}/parts:
    post: {responses: {}}
  /accounts/{account_id}/purges:
    post: {responses: {}}
  /accounts/{account_id}/broken:
    post:
      requestBody: {$ref: "#/components/requestBodies/missing"}
components:
  parameters:
    per_page: {name: per_page, in: query, schema: {type: number, maximum: 200}}
  responses:
    gadget:
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/envelope"
            - properties: {result: {$ref: "#/components/schemas/gadget"}}
  schemas:
    envelope:
      type: object
      properties:
        success: {type: boolean}
        result: {anyOf: [{type: object}, {type: string}], nullable: true}
    name: {type: string, description: Name of the "gadget"., maxLength: 63, pattern: '^\w+$', example: first}
    settings:
      type: object
      properties:
        delay: {type: number, description: Seconds to wait., minimum: 0, exclusiveMinimum: true, maximum: 60, default: 5}
    rule:
      type: object
      required: [match_on]
      properties:
        match_on: {type: string, description: What to match., enum: [path, host]}
        otherwise: {$ref: "#/components/schemas/rule"}
    changeable:
      properties:
        mode: {type: string, description: Whether it runs., enum: [on, off, auto, null], nullable: true}
        hosts:
          type: array
          description: Its hosts.
          uniqueItems: true
          maxLength: 10
          items: {type: string, maxLength: 253, example: example.com}
        rules: {type: array, description: Its rules., maxItems: 5, items: {$ref: "#/components/schemas/rule"}}
    summary:
      allOf: [{$ref: "#/components/schemas/changeable"}]
      properties:
        gadget_id: {type: string, format: uuid, readOnly: true}
        gadget_name: {$ref: "#/components/schemas/name"}
        state: {type: string, description: Its health., readOnly: true}
        client_secret: {type: string, readOnly: true}
        created_at: {type: string, description: When it was created., readOnly: true}
        modified_at: {type: string, readOnly: true}
    gadget:
      allOf:
      - $ref: "#/components/schemas/summary"
      - properties: {settings: {$ref: "#/components/schemas/settings"}}

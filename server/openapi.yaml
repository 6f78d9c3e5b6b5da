openapi: 3.1.1
info:
  title: Quorum Lab
  version: "1"
  summary: The HTTP API of a Quorum Lab server.
  description: |
    `quorumlab serve` provides these endpoints. The workshop endpoints require `--data`. A static site has no API.

    Errors are JSON objects with a machine-readable `code` and a human-readable `message`. If `definite` is true, retrying the same request will fail again.
    Existing fields keep their names and meanings. Later releases may add fields, so ignore unknown ones.
paths:
  /healthz:
    get:
      summary: Check liveness
      operationId: health
      tags: [server]
      responses:
        "200":
          description: The process is running.
          content:
            text/plain: { schema: { const: "ok\n" } }
  /readyz:
    get:
      summary: Check readiness
      operationId: readiness
      tags: [server]
      responses:
        "200":
          description: The server can grade and store recordings.
          content:
            text/plain: { schema: { const: "ready\n" } }
        "503":
          description: The server is not ready, for example because it is compiling the lab or the disk is full.
          content:
            text/plain:
              schema: { type: string, pattern: "^not ready: " }
              example: "not ready: the lab is being compiled\n"
  /api/v1/openapi.yaml:
    get:
      summary: Get this OpenAPI description
      operationId: description
      tags: [server]
      responses:
        "200":
          description: OpenAPI 3.1.
          content:
            application/yaml: { schema: { type: string } }
  /api/v1/verdicts:
    post:
      summary: Grade a recording
      description: |
        Replays the recording and returns the result, without storing anything. Runs are queued and clients get equal CPU shares, so the response can take minutes.

        The recording may be gzip-compressed, encoded as UTF-16, or followed by its events, as in files that the site saves.
      operationId: judge
      tags: [verdicts]
      requestBody:
        required: true
        description: At most 4 MB.
        content:
          application/json: { schema: { $ref: "#/components/schemas/Recording" } }
      responses:
        "200":
          description: The result, whether or not the run passed.
          content:
            application/json: { schema: { $ref: "#/components/schemas/Verdict" } }
        "400": { description: "`bad-recording`: the recording is invalid or incomplete.", $ref: "#/components/responses/Error" }
        "409": { description: "`wrong-lab`: this server does not have the lab build that made the recording.", $ref: "#/components/responses/Error" }
        "413": { description: "`too-large`", $ref: "#/components/responses/Error" }
        "415": { description: "`not-json`", $ref: "#/components/responses/Error" }
        "422": { description: "`no-exercise`, `unknown-exercise` or `crash`: the run cannot be graded.", $ref: "#/components/responses/Error" }
        "429": { description: "`busy`: the grading queue is full.", $ref: "#/components/responses/Later" }
        "501": { description: "`not-here`: this server does not support grading.", $ref: "#/components/responses/Error" }
        "503": { description: "`time-limit`: the replay took too long. `stopping`: the server is shutting down.", $ref: "#/components/responses/Error" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/runs:
    get:
      summary: Get the learner's progress
      operationId: standings
      tags: [workshops]
      security: [{ session: [] }]
      responses:
        "200":
          description: The workshop's settings and the status of each item.
          content:
            application/json: { schema: { $ref: "#/components/schemas/Standings" } }
        "401": { $ref: "#/components/responses/SignedOut" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/runs/{exercise}:
    parameters: [{ $ref: "#/components/parameters/Exercise" }]
    post:
      summary: Submit a run
      description: The server stores the run before it responds, and grades it later. Duplicates are stored once. The limit is 500 runs per learner and exercise.
      operationId: handIn
      tags: [workshops]
      security: [{ session: [] }]
      parameters:
        - name: attempt
          in: query
          schema: { type: string }
          description: The exam attempt that the run belongs to. If a restore has lost that attempt, the run is stored for staff to approve.
      requestBody:
        required: true
        description: A recording with the learner's assigned variant and seed. At most 4 MB.
        content:
          application/json: { schema: { $ref: "#/components/schemas/Recording" } }
      responses:
        "202":
          description: The submission is stored.
          content:
            application/json: { schema: { $ref: "#/components/schemas/HandedIn" } }
        "401": { $ref: "#/components/responses/SignedOut" }
        "403": { $ref: "#/components/responses/OtherSite" }
        "404": { $ref: "#/components/responses/NotInWorkshop" }
        "413": { description: The request body is too large., $ref: "#/components/responses/Error" }
        "422": { description: "The recording is invalid or does not match the assignment, or the exercise is a runbook.", $ref: "#/components/responses/Error" }
        "429": { description: The limit of 500 submissions has been reached., $ref: "#/components/responses/Error" }
        "503": { description: The request body was incomplete. Send it again., $ref: "#/components/responses/Error" }
        "507": { $ref: "#/components/responses/NoSpace" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/scripts/{exercise}:
    parameters: [{ $ref: "#/components/parameters/Exercise" }]
    post:
      summary: Submit a runbook
      description: The server stores the script before it responds, and grades it later. The limit is 500 scripts per learner and exercise.
      operationId: handInScript
      tags: [workshops]
      security: [{ session: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [script]
              properties:
                script: { type: string, minLength: 1, maxLength: 100000, description: "At most 100,000 bytes." }
            example: { script: "etcdctl endpoint health --cluster" }
      responses:
        "202":
          description: The submission is stored.
          content:
            application/json: { schema: { $ref: "#/components/schemas/HandedIn" } }
        "401": { $ref: "#/components/responses/SignedOut" }
        "403": { $ref: "#/components/responses/OtherSite" }
        "404": { $ref: "#/components/responses/NotInWorkshop" }
        "413": { description: The request body is too large., $ref: "#/components/responses/Error" }
        "422": { description: "The script is invalid, or the exercise is not a runbook.", $ref: "#/components/responses/Error" }
        "429": { description: The limit of 500 submissions has been reached., $ref: "#/components/responses/Error" }
        "503": { description: The request body was incomplete. Send it again., $ref: "#/components/responses/Error" }
        "507": { $ref: "#/components/responses/NoSpace" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/exercises/{exercise}:
    parameters: [{ $ref: "#/components/parameters/Exercise" }, { $ref: "#/components/parameters/Incident" }]
    get:
      summary: Get the learner's variant of an exercise
      description: >-
        For an on-call item, this is a new incident once the learner has submitted a run of the last one, or a saved run has
        reached its debrief. Runs of an incident that arrive after its debrief do not count.
      operationId: exercise
      tags: [workshops]
      security: [{ session: [] }]
      responses:
        "200":
          description: The exercise as it was when it was added to the workshop, with any corrections.
          content:
            application/json: { schema: { $ref: "#/components/schemas/Assigned" } }
        "401": { $ref: "#/components/responses/SignedOut" }
        "403": { description: "It is a task of a sealed exam, and the learner's attempt is not running.", $ref: "#/components/responses/Error" }
        "404": { $ref: "#/components/responses/NotInWorkshop" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/solutions/{exercise}:
    parameters: [{ $ref: "#/components/parameters/Exercise" }, { $ref: "#/components/parameters/Incident" }]
    post:
      summary: View a solution
      description: >-
        By default, an exercise's solution is available once the learner has passed it or it is due. Work that arrives after
        the view loses `solutionCost` percent of its points.
      operationId: solution
      tags: [workshops]
      security: [{ session: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { type: object }
      responses:
        "200":
          description: The server has recorded the view.
          content:
            application/json: { schema: { type: object, properties: { solution: { type: string } } } }
        "422": { description: "The solution is not available.", $ref: "#/components/responses/Error" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/drafts/{exercise}:
    parameters: [{ $ref: "#/components/parameters/Exercise" }]
    get:
      summary: Get a runbook's draft or a lesson's progress
      operationId: draft
      tags: [workshops]
      security: [{ session: [] }]
      responses:
        "200":
          description: The text is empty if nothing was saved.
          content:
            application/json: { schema: { type: object, properties: { text: { type: string } } } }
        default: { $ref: "#/components/responses/Error" }
    post:
      summary: Save a runbook's draft or a lesson's progress
      description: For a lesson, `text` is `opened` or `read`. `age` is the number of seconds since the edit.
      operationId: saveDraft
      tags: [workshops]
      security: [{ session: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { type: object, properties: { text: { type: string, maxLength: 100000 }, age: { type: integer } } }
      responses:
        "200":
          description: This draft or a newer one is stored.
          content:
            application/json: { schema: { type: object, properties: { saved: { const: true } } } }
        "422": { description: "The text is not valid for this item.", $ref: "#/components/responses/Error" }
        "507": { description: "The disk or a quota is full.", $ref: "#/components/responses/Error" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/answers/{exercise}:
    parameters: [{ $ref: "#/components/parameters/Exercise" }]
    post:
      summary: Report an answer to a question of a lesson
      description: >-
        The item is `lesson:` and a lesson's ID. Only the learner's first answer to each question is stored, and none is graded.
        A written question needs `choice`, which the server marks. A generated puzzle needs `right`.
      operationId: saveAnswer
      tags: [workshops]
      security: [{ session: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [question]
              properties:
                question: { type: string, description: "The question's ID, without the lesson and the dot." }
                choice: { type: integer, description: "Counted from 0, in the order of the lesson's source." }
                right: { type: boolean }
      responses:
        "200":
          description: This answer or an earlier one is stored.
          content:
            application/json: { schema: { type: object, properties: { saved: { const: true } } } }
        "422": { description: "The lesson has no such question or choice.", $ref: "#/components/responses/Error" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/corrections:
    get:
      summary: List the learner's tasks that staff have corrected
      description: >-
        Has the current text of each task that was ever corrected, even if that is undone. Exam tasks are listed only during
        the learner's attempt.
      operationId: corrections
      tags: [workshops]
      security: [{ session: [] }]
      responses:
        "200":
          description: The tasks, in the order of the workshop.
          content:
            application/json:
              schema:
                type: object
                required: [tasks]
                properties:
                  tasks:
                    type: array
                    items:
                      type: object
                      required: [exercise, title, specs, spec, task, notices, withdrawn]
                      properties:
                        exercise: { type: string }
                        title: { type: string }
                        specs:
                          type: array
                          items: { type: string }
                          description: The SHA-256 of the learner's variant in each version of the task, the oldest first.
                        spec: { type: string, description: The one of the current version. }
                        task: { type: string, description: HTML. }
                        notices:
                          type: array
                          description: The corrections in effect. In an exam, new checks have none unless the text changed too.
                          items: { $ref: "#/components/schemas/CorrectionNotice" }
                        withdrawn:
                          type: array
                          description: >-
                            The corrections that staff have undone, under the same rules, and in an exam only since the attempt
                            began. Each has a different ID than its original notice, and no reason.
                          items: { $ref: "#/components/schemas/CorrectionNotice" }
        "401": { $ref: "#/components/responses/SignedOut" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/exam:
    post:
      summary: Start or end an exam attempt
      description: |
        Ends the attempt whose ID is `finish`, unless staff have reopened it more often than `reopenings` says.
        Without `finish`, starts an attempt unless one is running or paused.
      operationId: exam
      tags: [workshops]
      security: [{ session: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { type: object, properties: { finish: { type: string }, reopenings: { type: integer } } }
      responses:
        "200":
          description: The updated status.
          content:
            application/json: { schema: { $ref: "#/components/schemas/Standings" } }
        "404": { description: "There is no such attempt, or no exam, or it is a draft.", $ref: "#/components/responses/Error" }
        "422": { description: "The exam is not open or is paused, the learner is not admitted, or no attempts are left.", $ref: "#/components/responses/Error" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/receipts:
    post:
      summary: Find the uploads that the server has lost
      description: >-
        When the server stores new inputs, a submission, a draft or the end of an exam attempt, its response has an opaque
        receipt in the `X-Quorumlab-Receipt` header. After a backup is restored, receipts show what to send again.
      operationId: checkReceipts
      tags: [workshops]
      security: [{ session: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { type: object, properties: { receipts: { type: array, maxItems: 500, items: { type: string } } } }
      responses:
        "200":
          description: The uploads of all other receipts are stored.
          content:
            application/json:
              schema:
                type: object
                required: [lost, obsolete]
                properties:
                  lost: { type: array, items: { type: string }, description: Send these uploads again. }
                  obsolete: { type: array, items: { type: string }, description: "Do not send these again. They were erased on purpose, or no longer apply." }
        "401": { $ref: "#/components/responses/SignedOut" }
        "410": { description: "The learner in the `X-Quorumlab-Learner` header does not exist.", $ref: "#/components/responses/Error" }
        "422": { description: "The request is invalid.", $ref: "#/components/responses/Error" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/labs:
    get:
      summary: List the lab builds that are stored for workshops
      operationId: labs
      tags: [workshops]
      responses:
        "200":
          description: No session is required.
          content:
            application/json:
              schema:
                type: object
                required: [labs, missing]
                properties:
                  labs:
                    type: array
                    items:
                      type: object
                      required: [sha256, url, bytes, epoch, made]
                      properties:
                        sha256: { type: string, description: SHA-256 of the uncompressed lab.wasm. }
                        url: { type: string, description: "Download path, relative to the site's root." }
                        bytes: { type: integer, description: Uncompressed size. }
                        epoch: { type: string, description: "Default start time of its simulations, in RFC 3339." }
                        made: { type: string, description: The date on which this server stored it. }
                  missing:
                    type: array
                    description: SHA-256 of each lab that the learner's workshop uses and the server does not have.
                    items: { type: string }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/class/work/{exercise}:
    parameters: [{ $ref: "#/components/parameters/Exercise" }]
    get:
      summary: Get the learner's latest run
      operationId: work
      tags: [workshops]
      security: [{ session: [] }]
      responses:
        "200":
          description: The run, with all inputs that the server has received.
          content:
            application/json: { schema: { $ref: "#/components/schemas/Work" } }
        "204": { description: The learner has not started a run. }
        "401": { $ref: "#/components/responses/SignedOut" }
        "403": { description: "It is a task of a sealed exam, and the learner's attempt is not running.", $ref: "#/components/responses/Error" }
        "404": { $ref: "#/components/responses/NotInWorkshop" }
        default: { $ref: "#/components/responses/Error" }
    post:
      summary: Save a run in progress
      description: |
        Resending stored inputs is safe. One session owns a run at a time, and another can take over with `take`. `passed`, `steps` and
        `hints` appear on the board; grades come only from replays.
      operationId: tell
      tags: [workshops]
      security: [{ session: [] }]
      requestBody:
        required: true
        description: At most 4 MB. The same limit applies to the total of a run's inputs.
        content:
          application/json: { schema: { $ref: "#/components/schemas/News" } }
      responses:
        "200":
          description: The inputs are stored.
          content:
            application/json:
              schema:
                type: object
                required: [have]
                properties:
                  have: { $ref: "#/components/schemas/Have" }
                  relation:
                    enum: [main, behind, held, fork]
                    description: >-
                      Only for a task of a sealed exam: the run is the one that counts, is only its start, continues it
                      after the attempt, or contradicts it. After `behind` or `fork`, get the latest run and continue that.
              example: { have: 12 }
        "401": { $ref: "#/components/responses/SignedOut" }
        "403": { $ref: "#/components/responses/OtherSite" }
        "404": { $ref: "#/components/responses/NotInWorkshop" }
        "409":
          description: "`device`: another session owns this run. `gap`: earlier inputs are missing; resend from index `have`. `diverged`: the inputs conflict with the stored ones; send the whole run under a new ID."
          content:
            application/json:
              schema:
                type: object
                required: [code, message, definite]
                properties:
                  code: { enum: [device, gap, diverged] }
                  message: { type: string }
                  definite: { type: boolean }
                  have: { $ref: "#/components/schemas/Have" }
              example: { code: gap, message: Inputs before these are missing., definite: false, have: 12 }
        "413": { description: The request body is too large., $ref: "#/components/responses/Error" }
        "422": { description: "The update is invalid, the run exceeds its limits, or the learner has started the exercise 1,000 times.", $ref: "#/components/responses/Error" }
        "503": { description: The request body was incomplete. Send it again., $ref: "#/components/responses/Error" }
        "507": { $ref: "#/components/responses/NoSpace" }
        default: { $ref: "#/components/responses/Error" }
  /class/w/{workshop}/grades.json:
    parameters:
      - { name: workshop, in: path, required: true, description: "The workshop's ID, as in the URL of its board.", schema: { type: string } }
    get:
      summary: Export the gradebook
      operationId: gradebook
      parameters:
        - { name: group, in: query, description: Only the people in this group., schema: { type: string } }
        - { name: subtotals, in: query, description: "`1` adds groups, subtotals and the weighted total.", schema: { type: string } }
      tags: [workshops]
      security: [{ session: [] }]
      responses:
        "200":
          description: The grades of all learners.
          content:
            application/json: { schema: { $ref: "#/components/schemas/Gradebook" } }
        "303": { description: Redirects to the sign-in page if no staff member is signed in., headers: { Location: { schema: { const: /class/ } } } }
        "404": { description: "The workshop does not exist, or you are not on its staff.", $ref: "#/components/responses/Error" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/workshop/grades:
    get:
      summary: Get the grades of the token's workshop
      operationId: workshopGrades
      parameters:
        - { name: group, in: query, description: Only the people in this group., schema: { type: string } }
        - { name: subtotals, in: query, description: "`1` adds groups, subtotals and the weighted total.", schema: { type: string } }
      tags: [scripts]
      security: [{ token: [] }]
      responses:
        "200":
          description: The same gradebook that staff export, including withheld results.
          content:
            application/json: { schema: { $ref: "#/components/schemas/Gradebook" } }
        "401": { $ref: "#/components/responses/BadToken" }
        "429": { description: Too many wrong tokens or passwords came from this address., $ref: "#/components/responses/Later" }
        default: { $ref: "#/components/responses/Error" }
  /api/v1/workshop/roster:
    get:
      summary: Get the people in the token's workshop
      operationId: workshopRoster
      parameters:
        - { name: group, in: query, description: Only the people in this group., schema: { type: string } }
      tags: [scripts]
      security: [{ token: [] }]
      responses:
        "200":
          description: Everyone who has joined or is on the roster, sorted by name. Deleted people are omitted.
          content:
            application/json: { schema: { $ref: "#/components/schemas/Roster" } }
        "401": { $ref: "#/components/responses/BadToken" }
        "429": { description: Too many wrong tokens or passwords came from this address., $ref: "#/components/responses/Later" }
        default: { $ref: "#/components/responses/Error" }
tags:
  - name: server
  - name: verdicts
  - name: workshops
    description: |
      Used by the site's pages. A session starts with a code, a personal link or a password, and can be in several workshops.
      The header `X-Quorumlab-Learner` or the query parameter `learner` selects one by its learner ID; the default is the
      one joined last. Uploads are stored even after the workshop has closed.
  - name: scripts
    description: Read-only. An instructor creates a token for one workshop under Settings → API tokens. A session is not accepted.
components:
  securitySchemes:
    token: { type: http, scheme: bearer }
    session: { type: apiKey, in: cookie, name: quorumlab_class }
  parameters:
    Incident:
      name: incident
      in: query
      description: The seed of one of the learner's incidents. It selects that incident instead of the next one.
      schema: { type: integer }
    Exercise: { name: exercise, in: path, required: true, description: "The exercise's ID. Work, drafts and answers also accept `lesson:` and a lesson's ID.", schema: { type: string }, example: kill-the-leader }
  responses:
    Error:
      description: The request failed.
      content:
        application/json: { schema: { $ref: "#/components/schemas/Error" } }
    Later:
      description: Try again later.
      headers:
        Retry-After: { description: The number of seconds to wait., schema: { type: integer } }
      content:
        application/json: { schema: { $ref: "#/components/schemas/Error" } }
    NoSpace:
      description: "`insufficient-storage`: the disk or a quota is full. Keep the work and send it again later."
      content:
        application/json: { schema: { $ref: "#/components/schemas/Error" } }
    SignedOut:
      description: "`unauthorized`: no learner is signed in."
      content:
        application/json: { schema: { $ref: "#/components/schemas/Error" } }
    BadToken:
      description: "`unauthorized`: the token is missing, wrong or revoked, or its creator is no longer an instructor of the workshop."
      headers:
        WWW-Authenticate: { schema: { const: Bearer } }
      content:
        application/json: { schema: { $ref: "#/components/schemas/Error" } }
    OtherSite:
      description: "`forbidden`: cross-origin requests are not allowed."
      content:
        application/json: { schema: { $ref: "#/components/schemas/Error" } }
    NotInWorkshop:
      description: "`not-found`: the exercise is not in the learner's workshop, or the run belongs to another learner."
      content:
        application/json: { schema: { $ref: "#/components/schemas/Error" } }
  schemas:
    CorrectionNotice:
      type: object
      properties:
        id: { type: string }
        kind: { enum: [text, version, credit, omit] }
        step: { type: boolean, description: It is about one step instead of the whole task. }
        stepTitle: { type: string, description: Absent for a sealed task. }
        pool: { type: boolean, description: Not everyone drew the task. }
        mayLower: { type: boolean, description: "If false, leaving out a step or a task of a pool lowers no grade." }
        reason: { type: string }
        pointsChanged: { type: boolean, description: Present if the withdrawal changed this learner's points. Absent during an exam attempt. }
        sent: { type: string, format: date-time, description: When staff applied or undid the correction. }
        recent: { type: boolean, description: "It is less than 12 hours old and, during an attempt, about the exam." }
    Error:
      type: object
      required: [code, message, definite]
      properties:
        code: { type: string, pattern: "^[a-z-]+$" }
        message: { type: string }
        definite: { type: boolean, description: "The same request will be refused again. Otherwise it may succeed later or elsewhere." }
        unassigned: { type: boolean, description: The item is not part of the learner's workshop. }
      example: { code: not-found, message: This item is not part of your workshop., definite: true, unassigned: true }
    HandedIn:
      type: object
      required: [state]
      properties:
        state: { enum: [waiting, judged, refused], description: "`refused`: an earlier replay showed that the run is not valid for this exercise." }
      example: { state: waiting }
    SHA256: { type: string, pattern: "^[0-9a-f]{64}$" }
    Have: { type: integer, minimum: 0, description: The number of inputs that the server has stored for the run. }
    Input:
      description: A tick number and the input that was delivered at that tick. A tick is 10 ms of virtual time.
      type: array
      minItems: 2
      maxItems: 2
      prefixItems:
        - { type: integer, minimum: 0, maximum: 720000 }
        - { type: object, required: [type], properties: { type: { type: string } }, additionalProperties: true }
      example: [412, { type: line, session: 1, text: etcdctl put greeting hello }]
    Recording:
      description: The configuration, seed and inputs that reproduce a run exactly.
      type: object
      required: [format, lab, world, seed, inputs, ticks]
      properties:
        format: { const: 1 }
        lab: { $ref: "#/components/schemas/SHA256", description: The hash of the lab.wasm that made the recording. }
        world: { $ref: "#/components/schemas/World" }
        exercise:
          type: object
          required: [id, sha256]
          properties:
            id: { type: string }
            sha256: { $ref: "#/components/schemas/SHA256" }
        seed: { type: integer, minimum: 0, maximum: 9007199254740991 }
        inputs: { type: array, maxItems: 20000, items: { $ref: "#/components/schemas/Input" } }
        ticks: { type: integer, minimum: 0, maximum: 720000, description: "The length of the run, in ticks of 10 ms." }
      example:
        format: 1
        lab: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
        world: { members: 3 }
        exercise: { id: kill-the-leader, sha256: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb }
        seed: 7
        inputs: [[412, { type: line, session: 1, text: lab kill leader }]]
        ticks: 900
    World:
      description: The initial cluster configuration. Omitted fields have default values.
      type: object
      properties:
        members: { type: integer, minimum: 0, maximum: 9, description: "The number of etcd members. 0 means three, or the number in the topology." }
        seed: { type: integer, minimum: 0, maximum: 9007199254740991, description: The recording's seed takes precedence over this field. }
        epoch: { type: string, format: date-time, description: The wall clock at boot. }
        shell: { type: string, description: "`workstation`, or the machine that the shell is on." }
        token: { type: string }
        latencyMicros: { type: integer, minimum: 0, maximum: 10000000, description: The one-way latency between members. }
        fsyncMicros: { type: integer, minimum: 0, maximum: 60000000 }
        snapshotCount: { type: integer, minimum: 0 }
        machines:
          type: array
          maxItems: 9
          items:
            type: object
            required: [client, peer]
            properties:
              name: { type: string }
              client: { type: string, example: "http://10.0.0.11:2379" }
              peer: { type: string, example: "http://10.0.0.11:2380" }
        tls:
          type: object
          properties:
            server: { type: string }
            peer: { type: string }
        secret: { type: string, pattern: "^[0-9a-f]{64}$", description: "Replaces the seed as the source of keys and tokens, in a session of `quorumlab up`." }
        data: { enum: ["", kubernetes] }
        topology: { enum: ["", kubeadm, stacked, external, bare] }
        workers: { type: integer, minimum: 0, maximum: 4 }
        computers:
          type: array
          description: An explicit list of machines, as an alternative to `topology`.
          items:
            type: object
            required: [name, ip, role]
            properties:
              name: { type: string }
              ip: { type: string }
              role: { enum: [control-plane, etcd, worker, load-balancer] }
              member: { type: integer, minimum: 0, maximum: 9 }
        sites:
          type: array
          maxItems: 9
          description: Failure domains. A machine is in at most one.
          items:
            type: object
            required: [name, machines]
            properties:
              name: { type: string }
              machines: { type: array, minItems: 1, items: { type: string } }
        roundTrips:
          type: array
          description: Round trips between two sites, or within one. An entry without `between` applies to the other pairs.
          items:
            type: object
            required: [micros]
            properties:
              between: { type: array, minItems: 2, maxItems: 2, items: { type: string } }
              micros: { type: integer, minimum: 100, maximum: 20000000 }
        heartbeatMillis: { type: integer, minimum: 0, maximum: 10000, description: Every member's --heartbeat-interval. }
        electionMillis: { type: integer, minimum: 0, maximum: 50000, description: Every member's --election-timeout. }
        etcd: { type: string, description: "The minor version of the members and tools, such as 3.7. Absent means 3.6." }
    Verdict:
      type: object
      required: [exercise, title, passed, complete, points, of, seconds, commands, unavailableMs, revealed, steps, exerciseSha256, lab, ticks, events, eventsSha256]
      properties:
        exercise: { type: string }
        title: { type: string }
        passed: { type: boolean }
        complete: { type: boolean, description: Every step has passed or failed. }
        points: { type: integer }
        of: { type: integer, description: The maximum score. }
        seconds: { type: integer, description: The virtual time since the first prompt. }
        commands: { type: integer }
        unavailableMs: { type: integer, description: The time during which no leader had a quorum. }
        revealed: { type: boolean, description: "The learner viewed the solution, so this run earns no points in a workshop." }
        par:
          description: The figures for a good solution, if the exercise defines them.
          type: object
          properties:
            commands: { type: integer }
            unavailableMs: { type: integer }
        steps:
          type: [array, "null"]
          items: { $ref: "#/components/schemas/Step" }
        violations:
          description: The rules that the run broke.
          type: array
          items:
            type: object
            required: [atMicros, text]
            properties:
              atMicros: { type: integer }
              step: { type: string }
              text: { type: string }
              seen: { type: string }
              points: { type: integer, description: "The deduction, if there is one." }
        explanation:
          description: What was wrong with the cluster at a check after the last command.
          type: string
        debrief:
          description: The debrief of an incident that has ended.
          type: array
          items:
            type: object
            required: [kind, atMicros, text]
            properties:
              kind: { type: string }
              atMicros: { type: integer }
              text: { type: string }
        exerciseSha256: { $ref: "#/components/schemas/SHA256" }
        lab: { $ref: "#/components/schemas/SHA256", description: The hash of the lab.wasm that graded the run. }
        ticks: { type: integer, description: The number of 10 ms ticks that were replayed. }
        events: { type: integer, description: The number of events in the replay. }
        eventsSha256: { $ref: "#/components/schemas/SHA256" }
    Step:
      type: object
      required: [id, title, points, of, state]
      properties:
        id: { type: string }
        title: { type: string }
        points: { type: integer }
        of: { type: integer }
        state: { enum: [passed, failed, active, holding, ""], description: Empty if the step never became active. }
        expected: { type: string }
        seen: { type: string }
        atMicros: { type: integer, description: The virtual time at which the step passed or failed. }
        explain: { type: string }
        try: { type: string, description: "The first hint of the step at which the run stopped, in Markdown. Absent if the feedback has changed since that step began." }
      example: { id: elected, title: A new leader is elected, points: 2, of: 2, state: passed, seen: m2 leads, atMicros: 9120000 }
    Standings:
      type: object
      required: [workshop, name, exercises, hints, solutions]
      properties:
        workshop: { type: string }
        name: { type: string, description: The learner's name. }
        exercises:
          type: object
          additionalProperties: { enum: [none, open, waiting, passed], description: "`open`: submitted but not passed. `waiting`: being graded." }
        hints: { type: boolean, description: Hints are allowed. }
        solutions: { type: boolean, description: Solutions are allowed. }
        hintCost: { type: integer, description: "Percent of the earned points, per hint." }
        solutionCost: { type: integer, description: Percent of the earned points. }
        partialCredit: { type: boolean }
        items:
          description: Lessons and exercises in the workshop's order.
          type: array
          items:
            type: object
            properties:
              key: { type: string, description: "An exercise's ID, or `lesson:` and a lesson's ID." }
              kind: { enum: [lesson, exercise, exam] }
              title: { type: string }
              url: { type: string, description: Relative to the site's root. }
              page: { type: string, description: "Where `url` leads. For an exercise, that is its own page." }
              open: { type: boolean, description: Its opening date has passed. }
              status: { type: string, description: A description of the result. Empty if the learner has no work for this item. }
              state: { enum: [none, saved, verifying, review, verified] }
              points: { type: number, description: As in the gradebook. }
              most: { type: integer }
              done: { type: boolean, description: "The exercise is passed, or the lesson is done." }
              minutes: { type: integer }
              report: { type: string, description: "The address of an exam task's report, once the learner may see it." }
              setAside: { type: boolean, description: "While results are withheld: a run of this sealed task waits for staff." }
              late: { type: boolean, description: The points would be higher if all work had been on time. }
              lateCredit: { type: integer, description: "Once the item is due: the percentage that new work earns, unless that is 100." }
              solutionWithheld: { type: boolean, description: The solution is not available until the learner has passed or it is due. }
              solutionDue: { type: string, format: date-time, description: "When a withheld solution becomes available without a pass, if ever." }
              queue:
                description: Present while a submitted run waits for its result, unless results are withheld or the run is postponed.
                type: object
                required: [position, text]
                properties:
                  position: { type: integer, description: "From 1, among the runs of all workshops that wait or are being graded." }
                  seconds: { type: integer, description: An estimate of the remaining wait. Missing if the graders' speed is unknown. }
                  text: { type: string, description: The same in words. }
        exam:
          description: Present if the workshop includes the exam.
          type: object
          required: [minutes]
          properties:
            minutes: { type: integer, description: Includes the learner's extra time. }
            attemptsLeft: { type: integer, description: Missing if attempts are unlimited. }
            blocked: { type: string, description: Why no new attempt can start. }
            waiting: { type: boolean, description: "With `blocked`: the reason is that staff have yet to admit the learner." }
            dueInMs: { type: integer, description: "Until the learner's due date, if any. Negative once it has passed." }
            closesInMs: { type: integer, description: The same for the closing date. }
            latePercent: { type: integer, description: What work after the due date keeps of its points. }
            withheld: { type: boolean, description: "Staff have not released the results, so exam tasks show no points." }
            sealed: { type: boolean, description: "Present if the exam is sealed. Its tasks then have random keys and numbers as titles." }
            attempt:
              description: The latest attempt.
              type: object
              properties:
                id: { type: string }
                elapsedMs: { type: integer }
                leftMs: { type: integer, description: "Constant during a pause, and zero or negative once it has ended." }
                stopped: { enum: ["", paused, time, learner, staff, closing], description: "Why its clock stopped, if it has." }
                number: { type: integer, description: "Its place among the stored attempts, from 1." }
                overLimit: { type: boolean, description: "It is beyond the allowed attempts, so its work needs approval." }
                reopenings: { type: integer, description: How often staff have reopened it. }
                breaks: { type: integer, description: How often it has been resumed or reopened. }
                opened: { type: array, items: { type: string }, description: The tasks that have saved work. }
      example: { workshop: "etcd for operators", name: Ada, exercises: { kill-the-leader: passed, put-and-get: none }, hints: true, solutions: false }
    Assigned:
      type: object
      required: [id, lab, seed, sha256, spec, task, explain, hints, solutions]
      properties:
        id: { type: string }
        lab: { type: string, description: The SHA-256 of the lab.wasm that this exercise must run in. }
        seed: { type: integer, minimum: 0, maximum: 9007199254740991 }
        sha256: { $ref: "#/components/schemas/SHA256", description: "The hash of `spec`." }
        spec: { type: object, additionalProperties: true, description: The compiled exercise. }
        task: { type: string, description: "The task, in HTML." }
        explain: { type: string, description: "The explanation, in HTML. If solutions are turned off, it is empty until the exercise is passed." }
        hints: { type: boolean }
        solutions: { type: boolean, description: "The learner may view the solution now, with `/api/v1/class/solutions/{exercise}`." }
        variants:
          type: array
          description: Only for a runbook, whose script must work in all of them.
          items:
            type: object
            required: [sha256, spec]
            properties:
              sha256: { $ref: "#/components/schemas/SHA256" }
              spec: { type: object, additionalProperties: true }
        title: { type: string, description: Only for a task of a sealed exam. }
        attempt: { type: string, description: The ID of the attempt that a task of a sealed exam is for. }
    Work:
      type: object
      required: [run, here, over, age, recording]
      properties:
        run: { $ref: "#/components/schemas/Run" }
        here: { type: boolean, description: The current session owns the run. }
        over: { type: boolean, description: "The exercise is passed, or a run of it is being replayed." }
        age: { type: number, description: Seconds since the last update. }
        recording: { $ref: "#/components/schemas/Recording" }
    Run: { type: string, pattern: "^[0-9a-z]{16,64}$", description: "A random ID, generated by the client that starts the run." }
    News:
      type: object
      required: [run]
      properties:
        run: { $ref: "#/components/schemas/Run" }
        begun: { $ref: "#/components/schemas/Recording", description: The recording without its inputs. Send it with the first update. }
        from: { type: integer, minimum: 0, description: "The index in the run of the first element of `inputs`." }
        inputs: { type: array, items: { $ref: "#/components/schemas/Input" } }
        ticks: { type: integer, minimum: 0, maximum: 720000 }
        passed: { type: integer, minimum: 0, maximum: 1000 }
        steps: { type: integer, minimum: 0, maximum: 1000 }
        hints: { type: integer, minimum: 0, maximum: 1000 }
        take: { type: boolean, description: Transfers ownership of the run to this session. }
        superseded: { type: boolean, description: "Another device continued instead. The run is stored and graded, but not resumed." }
        breaks: { type: integer, description: "In a sealed exam, the attempt's `breaks` when the first of these inputs was entered. If that is too low, the work is flagged." }
      example: { run: 0f3k9d1m7q5w2e8r, from: 1, inputs: [[430, { type: line, session: 1, text: etcdctl member list }]], ticks: 500, passed: 1, steps: 3, hints: 0 }
    Roster:
      type: object
      required: [title, people]
      properties:
        title: { type: string }
        people:
          type: array
          items:
            type: object
            required: [id, name, joined]
            properties:
              id: { type: string, description: As in the gradebook. }
              name: { type: string }
              key: { type: string, description: As in the gradebook. It is absent if the person is not on the roster. }
              email: { type: string }
              lms: { type: object, additionalProperties: { type: string }, description: As in the gradebook. }
              group: { type: string }
              joined: { type: boolean, description: False for a person on the roster who has not signed in yet. }
              enrollment: { enum: [left, test], description: "Present if the person has left their LMS course, or is its test user." }
    Gradebook:
      type: object
      required: [title, exercises, people]
      properties:
        title: { type: string }
        exercises:
          type: array
          items:
            type: object
            required: [id, title, most]
            properties:
              id: { type: string }
              title: { type: string }
              most: { type: integer, description: The maximum score. }
        people:
          type: array
          items:
            type: object
            required: [name, marks, total]
            properties:
              id: { type: string, description: Assigned by the server. It does not change when the person is renamed. }
              name: { type: string }
              key: { type: string, description: "The ID, login or email address from the roster, or the name if the roster has none of these." }
              email: { type: string }
              lms: { type: object, additionalProperties: { type: string }, description: "Other roster columns, such as `SIS User ID`." }
              marks:
                description: The grades, in the same order as `exercises`.
                type: array
                items:
                  type: object
                  required: [exercise, points]
                  properties:
                    exercise: { type: string, description: The exercise's ID. }
                    points: { type: [number, "null"], description: Null if there is no grade. }
                    state: { enum: [none, open, waiting, passed] }
                    reason: { type: string, description: The reason for a manual override. }
                    afterSolution: { type: boolean, description: Present if the points are from work that followed a view of the solution. }
              total: { type: number }
              group: { type: string }
              subtotals: { type: array, items: { type: number }, description: "In the same order as `parts`." }
              weighted: { type: number, description: "In percent, if the workshop has weights." }
              enrollment: { enum: [left, test], description: "Present if the person has left their LMS course, or is its test user." }
        parts:
          description: Sections and the exam, if the request asks for subtotals.
          type: array
          items:
            type: object
            properties:
              id: { type: string, description: "A section's ID, `exam:`, or empty for the exercises outside sections." }
              title: { type: string }
              most: { type: integer }
              weight: { type: integer, description: In percent. }
        withheld:
          description: The IDs of the exam tasks whose results are not released. Their grades are included, also in the totals.
          type: array
          items: { type: string }
      example:
        title: etcd for operators
        exercises: [{ id: kill-the-leader, title: Kill the leader, most: 6 }]
        people: [{ name: Ada, key: "4711", marks: [{ exercise: kill-the-leader, points: 4.5, state: passed }], total: 4.5 }]

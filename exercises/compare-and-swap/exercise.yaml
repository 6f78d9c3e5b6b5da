title: Update a key with compare-and-swap
summary: Use transactions so that only one of two buyers gets the last item.
lesson: transactions
minutes: 7
level: 2
vary:
  item: [lamp, chair, kettle]
cluster: {members: 3}
start: etcdctl put /stock/{{item}} 1
allow: {delete: "/stock/{{item}}"}

steps:
  - id: anna
    title: Make Anna the owner with a conditional transaction
    until: any([r.done and r.compares and r.value == "anna" for r in asked("put", "/owner/{{item}}")])
    points: 2
    hints:
      - >-
        `etcdctl txn` reads three sections from standard input: the comparisons, the requests to run on success, and the
        requests to run on failure. End each section with an empty line.
      - "`printf 'value(\"/stock/{{item}}\") = \"1\"\\n\\nput /stock/{{item}} 0\\nput /owner/{{item}} anna\\n\\nget /owner/{{item}}\\n\\n' | etcdctl txn`"
    explain: >
      The comparison and the writes form one log entry, so they are applied atomically.

  - id: same-step
    title: Write the stock and the owner in the same transaction
    until: committed("/stock/{{item}}") == "0" and mod("/stock/{{item}}") == mod("/owner/{{item}}")
    hints:
      - Put both writes into one transaction. Then they share one revision.
    explain: >
      A transaction creates one revision, so no client can see one write without the other.

  - id: bert
    title: Have Bert's transaction fail its comparison, so that Anna stays the owner
    until: >
      any([r.compares and r.value == "bert" and r.outcome == "acknowledged" and not r.done for r in asked("put", "/owner/{{item}}")]) and
      committed("/owner/{{item}}") == "anna" and version("/owner/{{item}}") == 1 and
      (any([r.repeats and r.value == "bert" for r in asked("put", "/owner/{{item}}")]) or
      unmet("Bert's transaction must have the same comparison as Anna's"))
    points: 2
    hints:
      - Run the same transaction with the name `bert`. Its comparison fails, so etcd runs the failure branch.
    explain: >
      `FAILURE` is not an error. A `get` in the failure branch can tell Bert who owns the item.

never:
  - when: all([m.wiped for m in machines])
    say: Every disk was wiped, which the task forbids. Start over.
    fatal: true

par: {commands: 2}

explain: >
  Kubernetes updates every object this way: the write succeeds only if the mod revision has not changed since the read.
  The second of two concurrent writers gets a conflict.

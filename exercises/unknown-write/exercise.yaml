title: Retry a timed-out write safely
summary: Write a key exactly once when you cannot tell whether the first attempt succeeded.
lesson: no-split-brain
minutes: 7
level: 3
cluster: {members: 3}
start: etcdctl put /accounts/anna 100

steps:
  - id: unknown
    title: Make a guarded write to `/payments/1` time out with an unknown outcome
    until: any([r.guarded and r.outcome == "unknown" for r in asked("put", "/payments/1")])
    points: 2
    hints:
      - >-
        The write must reach a member that cannot complete it. A leader that has just been isolated accepts a write but
        cannot commit it.
      - >-
        Prepare a [transaction](/lessons/transactions/), which writes the key only if it does not exist:
        `printf 'create("/payments/1") = "0"\n\nput /payments/1 paid\n\n\n' > pay.txn`. Run
        `lab partition leader`, immediately followed by `etcdctl txn < pay.txn` with `ETCDCTL_ENDPOINTS` set to that
        member's address.
    explain: >
      A timeout means that the outcome is unknown. A client that treats it as a failure and retries
      can pay twice.

  - id: asked
    title: Repair the cluster, and read `/payments/1`
    until: not partitioned and leader and any([r.done and not r.serializable for r in asked("get", "/payments/1")])
    hints:
      - Run `lab heal`, wait a few seconds, and run `etcdctl get /payments/1`.
    explain: >
      A linearizable read returns the latest committed state. If the key does not exist, the write has not been applied
      so far, but it may still be on its way.

  - id: once
    title: Finish with `/payments/1` set to `paid` by exactly one write, and all members healthy
    until: >
      str(committed("/payments/1")).strip() == "paid" and version("/payments/1") == 1 and
      all([m.healthy for m in members]) and len(voters) == 3
    hold: 2s
    points: 2
    hints:
      - >-
        Write the key only if it does not exist. A [transaction](/lessons/transactions/) checks and writes atomically, so
        at most one such attempt succeeds.
      - "`printf 'create(\"/payments/1\") = \"0\"\\n\\nput /payments/1 paid\\n\\n\\n' | etcdctl txn`"
    explain: >
      A write that is safe to repeat is called idempotent. A comparison in a transaction can make any write idempotent.

never:
  - when: any([not r.guarded for r in asked("put", "/payments/1")])
    say: >-
      You sent a write to `/payments/1` without comparing that key. If any attempt arrives late, that can pay twice. Start over,
      and use the transaction for every attempt.
    fatal: true
  - when: times_written("/payments/1") > 1
    say: You paid twice.
    fatal: true

par: {commands: 7, unavailable: 8s}

explain: >
  A write can succeed, fail or have an unknown outcome. Reading before a retry is not enough, because the first write
  can arrive later. Put the same comparison into every attempt.

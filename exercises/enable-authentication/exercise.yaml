title: Enable authentication without an outage
summary: Limit two running applications to the keys that they need, and make etcd enforce it.
lesson: users-and-roles
minutes: 12
level: 3
cluster: {members: 3}
start: |
  etcdctl put /config/currency EUR
  etcdctl put /shop/pulse ok
  etcdctl put /shopfloor/door-code 4711
  echo root:walnut-71 > root.login
  echo shop:apples-38 > shop.login
  echo report:quince-52 > report.login
  etcdctl role add shop
  etcdctl role grant-permission shop readwrite /shop --prefix
  etcdctl user add shop:apples-38
  etcdctl user grant-role shop shop
  etcdctl user add report:changeme
  etcdctl user add demo:demo
  etcdctl user grant-role demo root
  # A failed login is not a failed request for a key, so the applications report their own failures.
  (while sleep 3; do
    etcdctl --user "$(cat shop.login)" get /config/currency &&
      etcdctl --user "$(cat shop.login)" put /shop/pulse ok &&
      etcdctl --user "$(cat report.login)" get /shop/ --prefix ||
      etcdctl put /alerts/outage yes
  done) > /dev/null 2>&1 &

allow:
  change: [/shop/pulse]

steps:
  - id: applications
    title: Give `shop` and `report` exactly the access that they need
    # Checks cannot write, and sample keys would miss part of a wide range. So this merges the ranges of all of a user's
    # roles, as etcd does. The last step tests the logins, and the applications test their own requests.
    check: |
      ranges() {
        for role in $roles; do etcdctl role get "$role" -w json; done | jq -rs --argjson without "$1" '
          [.[].perm[]? | select((.permType // 0) != $without) | (.key | @base64d) as $key
            | (.range_end // "" | @base64d) as $to
            | [$key, if $to == "" then $key + "\u0000" elif $to == "\u0000" then "\uffff" else $to end]]
          | reduce sort[] as $next ([];
              if length > 0 and $next[0] <= .[-1][1] then .[-1][1] |= ([., $next[1]] | max) else . + [$next] end)
          | map(if .[1] == .[0] + "\u0000" then "the key " + .[0]
              elif .[1] == "\uffff" then "an open-ended range"
              elif .[1] == (.[0] | explode | .[-1] += 1 | implode) then .[0] + "*"
              else "[" + .[0] + ", " + .[1] + ")" end)
          | if length == 0 then "nothing" else join(" and ") end'
      }
      access() {
        user=$(etcdctl user get "$1" -w json) || fail "The user $1 does not exist"
        if echo "$user" | jq -e 'any(.roles[]?; . == "root")'; then fail "$1 has the root role"; fi
        roles=$(echo "$user" | jq -r '.roles[]?')
        expect "What $1 can read" "$2" "$(ranges 1)"
        expect "What $1 can write" "$3" "$(ranges 0)"
      }
      access shop '/config/* and /shop/*' '/shop/*'
      access report '/shop/*' nothing
    points: 3
    hints:
      - "`etcdctl user get shop` lists a user's roles, and `etcdctl role get shop` shows a role's key ranges."
      - The prefix `/shop` also covers `/shopfloor/door-code`. Grant `/shop/` and `/config/`, and then run `etcdctl role revoke-permission shop /shop --prefix`.
      - "`report` needs its own role: `etcdctl role add report`, `etcdctl role grant-permission report read /shop/ --prefix` and `etcdctl user grant-role report report`."
    explain: >
      Permissions add up, so a narrow grant limits nothing until the wide one is revoked.

  - id: others
    title: Remove the access of all other users except `root`
    check: |
      users=$(etcdctl user list)
      for user in $users; do
        case $user in root | shop | report) continue ;; esac
        for role in $(etcdctl user get "$user" -w json | jq -r '.roles[]?'); do
          [ "$role" != root ] || fail "The user $user has the root role"
          expect "Permissions of the user $user" 0 "$(etcdctl role get "$role" -w json | jq '.perm | length')"
        done
      done
    hints:
      - Run `etcdctl user list`, and then `etcdctl user get NAME` for each user that the task does not name.
      - "`etcdctl user delete demo` deletes the leftover user."
    explain: >
      Any user with the `root` role can read every key and disable authentication.

  - id: enabled
    title: Enable authentication, and keep both applications working
    until: >
      (succeeded("put", "/shop/pulse") or unmet("the shop has not written yet. Wait a few seconds"))
    check: |
      etcdctl auth status | grep -q 'Status: true' || fail "Authentication is not enabled"
      for user in root shop report; do
        login=$(cat $user.login)
        expect "The user in $user.login" $user "${login%%:*}"
        etcdctl --user "$login" get /shop/pulse || fail "$user cannot read /shop/pulse with $user.login"
      done
    hold: 7s
    points: 3
    hints:
      - etcd checks no password until authentication is enabled, so a working application may still have the wrong one.
      - Set the password from the application's file, with `sed 's/.*://' report.login | etcdctl user passwd report --interactive=false`.
      - Run `etcdctl user add "$(cat root.login)"`, `etcdctl user grant-role root root` and `etcdctl auth enable`.
    explain: >
      The password of `report` in etcd differed from its file, and nothing could show that while authentication was off.

never:
  - when: len(asked("put", "/alerts/outage")) > 0
    say: An application's request failed. The cluster must stay available, and each user needs its permissions and the password in its file before you enable authentication.
    fatal: true

par: {commands: 20}

explain: >
  Prepare the roles, users and passwords first, and enable authentication last. Then test what each user can and cannot do.

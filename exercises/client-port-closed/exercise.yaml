title: Test a blocked client port
summary: Find out what still works when a firewall blocks one member's client port.
lesson: ports
minutes: 5
level: 1
cluster: {members: 3}
start: |
  etcdctl put name John
  sleep 1
fault: lab firewall m2 2379 drop

steps:
  - id: seen
    title: Make a write to `/through/m2` through m2 fail
    until: not m2.client_port and unserved("put", "/through/m2", m2)
    final: false
    hints:
      - "`ETCDCTL_ENDPOINTS=http://10.0.0.12:2379 etcdctl put /through/m2 1`"
    explain: >
      The request timed out because a firewall that drops packets sends no response. If the process were down, you would
      immediately get `connection refused`.

  - id: alive
    title: While the port is blocked, write `/through/m1` through m1 and let it replicate to m2
    while: not m2.client_port
    until: succeeded("put", "/through/m1", m1) and m2.healthy
    hints:
      - Use m1 (http://10.0.0.11:2379) as the only endpoint. The write replicates to m2 over port 2380.
    explain: >
      m2 still communicates with its peers normally. It can even be the leader.

  - id: open
    title: Open the port, and write `/through/m2` through m2
    until: m2.client_port and succeeded("put", "/through/m2", m2) and committed("/through/m2") != None
    hints:
      - "`lab firewall m2 2379 accept`, and write through m2 again."

par: {commands: 5, unavailable: 1s}

explain: >
  The client and peer ports can fail independently. A timeout suggests a firewall or a machine that is off.
  `connection refused` means that no process is listening.

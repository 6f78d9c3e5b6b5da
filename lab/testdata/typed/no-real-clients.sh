# flags="--members 1" want: ^lab clients: this cluster has no real clients; run one with `quorumlab up`
lab clients hold request /orders/
lab clients paws
# want: ^lab clients: unknown action "paws"
lab clients hold /orders/
# want: ^lab clients: expected hold request .PREFIX. or hold response .PREFIX.
lab clients pause now
# want: ^lab clients: unexpected "now"

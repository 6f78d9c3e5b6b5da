# stops at: rolled-out
lab stop all
lab start all --heartbeat-interval=120 --election-timeout=3600

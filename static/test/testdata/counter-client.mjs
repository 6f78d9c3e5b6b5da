// A solution of the exercise exact-counter, through etcd's JSON gateway.

const endpoints = process.env.ETCDCTL_ENDPOINTS.split(",");
const key = btoa("/visits");

async function call(endpoint, method, request) {
  const options = { method: "POST", body: JSON.stringify(request), signal: AbortSignal.timeout(2000) };
  const response = await fetch(`${endpoint}/v3/kv/${method}`, options);
  if (!response.ok) {
    throw new Error(await response.text());
  }
  return response.json();
}

/** Reports whether the increment with this marker has been applied, now or earlier. */
async function increment(endpoint, marker) {
  const [current] = (await call(endpoint, "range", { key })).kvs;
  const value = btoa(String(Number(atob(current.value)) + 1));
  const result = await call(endpoint, "txn", {
    compare: [
      { key, target: "MOD", mod_revision: current.mod_revision },
      { key: marker, target: "CREATE", create_revision: 0 },
    ],
    success: [{ request_put: { key, value } }, { request_put: { key: marker } }],
    failure: [{ request_range: { key: marker } }],
  });
  return result.succeeded || result.responses[0].response_range.count > 0;
}

for (let done = 0, failures = 0; done < 20;) {
  try {
    done += (await increment(endpoints[failures % endpoints.length], btoa(`/applied/${done}`))) ? 1 : 0;
  } catch {
    failures++;
    await new Promise((retry) => setTimeout(retry, 100));
  }
}

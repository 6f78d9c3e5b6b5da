import assert from "node:assert/strict";
import { test } from "node:test";

import { readLink } from "../src/page/sandbox/link.ts";

const offered = {
  machines: ["alone", "kubeadm", "stacked"],
  members: ["1", "3", "5"],
  etcd: ["3.6", "3.7"],
  data: ["none", "shop"],
  transport: ["plain", "tls"],
};

const links: [query: string, used: string, refused: RegExp][] = [
  ["", "", /^$/],
  ["members=5&transport=TLS&etcd=v3.7.4", "members=5&transport=tls&etcd=3.7&machines=alone", /^$/],
  ["machines=stacked&members=3&class=abc&utm_source=mail", "machines=stacked&members=3", /^$/],
  ["members=12", "", /^members: The choices are 1, 3, 5/],
  ["member=5", "", /^member: The settings of a link are/],
  ["machines=kubeadm&members=5", "machines=kubeadm", /^members: The link’s machines/],
  ["data=shop&machines=stacked", "machines=stacked", /^data: The link’s machines/],
  ["members=3&members=5", "members=3&machines=alone", /^members: .* twice/],
  ["members=3&down=m1&transport=tls", "members=3&machines=alone", /^transport: A link with “down”/],
  ["log=no-leader&members=5", "", /^members: A link with “log”/],
];
for (const [query, used, refused] of links) {
  test(`each setting of ?${query} is used or refused`, () => {
    const link = readLink(new URLSearchParams(query), offered);
    assert.equal(link.settings.toString(), used);
    assert.match(link.refused.map(({ name, why }) => `${name}: ${why}`).join(), refused);
  });
}

test("settings after # are refused, and a shared run is not", () => {
  const refused = (fragment: string) =>
    readLink(new URLSearchParams(), offered, fragment).refused.map(({ name }) => name);
  assert.deepEqual(refused("#site=east=2&rtt=80ms&members=5"), ["site", "rtt", "members"]);
  assert.deepEqual(["", "#run=abc&go", "#members"].flatMap(refused), []);
});

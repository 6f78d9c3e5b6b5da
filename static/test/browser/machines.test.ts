// Worlds whose members run on machines: a restore by keyboard alone, vi included, and what the page shows of machines.

import assert from "node:assert/strict";
import test from "node:test";
import { hasOutput, site, Visit } from "./visit.ts";

const visit = new Visit();
const keys = "--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key";

async function node(machines: string): Promise<void> {
  const page = await visit.open();
  await page.goto(`${site}/lab/?machines=${machines}`);
  await visit.until("a prompt of the node", async () => /^controlplane(-1)?:~#$/.test((await visit.lines()).at(-1) ?? ""));
}

const box = (name: string) => visit.page.locator(".machine", { has: visit.page.getByRole("button", { name, exact: true }) });

test("a learner saves, restores and edits the manifest in vi, and the kubelet brings etcd back", async () => {
  await node("kubeadm");
  const { page } = visit;
  const { keyboard } = page;
  await visit.type(`etcdctl put exam passed ${keys}; etcdctl snapshot save /opt/etcd.db ${keys} 2> /dev/null; etcdctl del exam ${keys}`);
  await visit.shows("Snapshot saved at /opt/etcd.db");
  await visit.type("etcdutl snapshot restore /opt/etcd.db --data-dir /var/lib/etcd-new 2> /dev/null; echo res''tored");
  await visit.shows("restored");
  await visit.type("vi /etc/kubernetes/manifests/etcd.yaml");
  const editor = page.getByRole("region", { name: "Editor: /etc/kubernetes/manifests/etcd.yaml" });
  await editor.waitFor();
  assert.deepEqual(await visit.violations(), []);
  await keyboard.type("/ path: .var.lib.etcd$"); // a slash would end the pattern; the first must not open the site's search
  await keyboard.press("Enter");
  await keyboard.type("A-new");
  await keyboard.press("Escape");
  await keyboard.type(":q");
  await keyboard.press("Enter");
  await editor.getByText("E37: No write since last change").waitFor();
  await keyboard.type(":wq");
  await keyboard.press("Enter");
  await editor.waitFor({ state: "detached" });
  // The keyboard is back in the terminal.
  await visit.shows("written");
  await keyboard.type("grep -e -new /etc/kubernetes/manifests/etcd.yaml\n");
  await visit.shows("path: /var/lib/etcd-new");
  assert.equal(await hasOutput(page, "passed"), false, "the value has only been typed so far");
  await visit.type(`sleep 15; etcdctl get exam ${keys}`);
  await visit.shows("passed");
});

test("nano saves with ^O and leaves with ^X; what is not saved is asked for", async () => {
  await node("kubeadm");
  const { keyboard } = visit.page;
  await visit.type("nano note.txt");
  const editor = visit.page.getByRole("region", { name: "Editor: note.txt" });
  await editor.waitFor();
  await keyboard.type("first");
  await keyboard.press("Control+o");
  await editor.getByText("Saved", { exact: true }).waitFor();
  await keyboard.type(" second");
  await keyboard.press("Control+x");
  await editor.getByText("You have unsaved changes.").waitFor();
  await keyboard.press("Control+x");
  await editor.waitFor({ state: "detached" });
  await keyboard.type("cat note.txt; echo e''nd\n");
  await visit.shows("end");
  assert.ok((await visit.lines()).includes("first"));
});

test("a machine without power runs nothing, in the picture and in words", async () => {
  await node("stacked");
  const { page } = visit;
  const plane = box("controlplane-2");
  const name = plane.getByRole("button", { name: "controlplane-2", exact: true });
  await name.click();
  await page.getByRole("menuitem", { name: "Power off" }).click();
  await plane.getByText("powered off").waitFor();
  assert.equal(await plane.locator(".machine-programs li").count(), 0);
  await page.getByRole("button", { name: "Table" }).click();
  await page.getByRole("row", { name: /^controlplane-2 off Ready 5 pods: 5 running – .*kube-apiserver/ }).waitFor();
  await page.getByRole("button", { name: "Table" }).click();
  assert.deepEqual(await visit.inBothThemes(), []);
  await name.click();
  await page.getByRole("menuitem", { name: "Power on" }).click();
  await visit.runFor(30_000);
  await visit.until("it runs again", async () => (await plane.locator(".machine-programs li:not(.is-down)").count()) === 4);
});

test("pods, leases and the load balancer have names; pods lead to their objects, and an object's history back in time", async () => {
  await node("stacked");
  const { page } = visit;
  await visit.type("kubectl create deployment api --image=nginx --replicas=3; kubectl cordon node02; kubectl create deployment big --image=nginx; kubectl set resources deployment big --requests=cpu=99; echo cor''doned");
  await visit.shows("cordoned");
  await box("lb").getByText("routes to controlplane-1, controlplane-2, controlplane-3", { exact: true }).waitFor({ state: "attached" });
  await page.locator(".machine-programs .is-leading", { hasText: "kube-scheduler" }).waitFor(); // exactly one, a moment after the prompt
  await page.getByRole("button", { name: "1 unscheduled pod" }).waitFor();
  assert.match((await box("node02").locator(".pods").getAttribute("aria-label")) ?? "", /^node02, cordoned, \d+ pods: \d+ running/);
  assert.deepEqual(await visit.inBothThemes(), []);

  await box("node02").locator(".pods").click();
  const panel = page.locator("#dock-panel");
  assert.equal(await panel.getByLabel("Contains").inputValue(), "node02");
  await panel.getByRole("button", { name: "node02", exact: true }).click();
  const history = panel.getByRole("region", { name: "History of node02" });
  assert.deepEqual(await history.locator("li > span").allTextContents(), ["Ready,SchedulingDisabled", "Ready"]);
  assert.deepEqual(await visit.inBothThemes(), []);
  await history.getByRole("button").last().click();
  await visit.until("the node is not cordoned yet", async () => (await box("node02").locator(".standing").count()) === 0);
  await panel.getByLabel("Show").selectOption("Pods");
  await panel.getByLabel("Contains").fill("no such pod");
  await panel.getByText("No objects here contain no such pod.").waitFor();
});

test("members alone have no objects, also if these were looked at last", async () => {
  const page = await visit.open();
  await page.addInitScript(() => localStorage.setItem("quorumlab.dock", "objects"));
  await page.goto(`${site}/lab/?members=3`);
  await visit.prompt();
  assert.equal(await page.getByRole("tab", { name: "Objects" }).count(), 0);
  assert.equal(await page.getByRole("tab", { name: "Terminal", selected: true }).count(), 1);
  await page.getByLabel("Machines").selectOption("one control plane node");
  await page.getByRole("tab", { name: "Objects", selected: true }).waitFor();
});

test("etcd that is downloaded and started on a bare machine becomes the leader in the diagram", async () => {
  const page = await visit.open();
  await page.goto(`${site}/lab/?machines=bare`);
  await visit.prompt();
  assert.deepEqual(await page.locator(".machine-name").allTextContents(), ["server-1", "server-2", "server-3"]);
  const release = "https://github.com/etcd-io/etcd/releases/download/v3.6.6/etcd-v3.6.6-linux-amd64.tar.gz";
  await visit.type(`curl -sL ${release} | tar xz; etcd-*/etcd 2> log &`);
  await page.getByRole("button", { name: "Table" }).click();
  await page.getByRole("row", { name: /^server-1 .*leader/i }).waitFor();
});

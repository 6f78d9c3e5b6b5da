/** Opens the browser storage and the layout link that release e017a490 produced. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { press, sees } from "./classroom.ts";
import { Samples } from "./samples.ts";
import { inBothThemes, site, Visit } from "./visit.ts";
import { ignoreComplaints, verified, WorkshopServer } from "./workshop.ts";

const DATABASE = "server/workshop/upgradetest/testdata/e017a490/class.sqlite";
const LEARNER_BETA = "/join/u66e7fjitq5rjh2s3vyzscw5he";
const LEARNER_GAMMA = "/join/j66j7or64snd23uxk74pxco4zz";
const WORKSHOP = "/class/w/76ne4g7exbu6sdrv";
const PROFILE = "browser-storage-offline.json";
const { SCREENSHOTS } = process.env;
const visit = new Visit();
const samples = new Samples(visit, "e017a490");

test("a profile sends only the run in its outbox and keeps its review's dates, and its class is corrected", async (t) => {
  const server = new WorkshopServer(t);
  server.admin("restore", DATABASE);
  await server.start();
  const total = async (): Promise<number | undefined> => {
    const headers = { Authorization: "Bearer quorumlab_geeax42m6svfytteadcu6hnwmy" };
    const response = await fetch(`http://127.0.0.1:${server.port}/api/v1/workshop/grades`, { headers });
    const { people } = (await response.json()) as { people: { name: string; total: number }[] };
    return people.find(({ name }) => name === "Learner Beta")?.total;
  };
  assert.equal(await total(), 6);

  const page = await samples.openProfile(PROFILE, server.url);
  await page.goto(server.url + LEARNER_BETA);
  const waiting = () => Object.keys(localStorage).some((name) => name.startsWith("quorumlab.class.outbox."));
  await visit.until("an empty outbox", async () => !(await page.evaluate(waiting)));
  await verified(page);
  await visit.until("a new total", async () => (await total()) !== 6);
  assert.equal(await total(), 10);

  for (const [day, due] of [
    ["2027-01-04", /^1 question is due/],
    ["2027-01-06", /^2 questions are due/],
  ] as const) {
    await page.clock.setFixedTime(`${day}T12:00:00Z`);
    await page.goto(server.url);
    await page.getByText(due).waitFor();
  }
  await page.close();
  await correctTheSample(server);
  ignoreComplaints(visit, "status of 409"); // the run belongs to a session that the sample has no cookie for
});

/** Staff fix the sample's wrong check and regrade, and a corrected text reaches an open exam. */
async function correctTheSample(server: WorkshopServer): Promise<void> {
  const staff = await visit.open({}, server.url);
  const inspect = async (name: string, page = staff): Promise<void> => {
    assert.deepEqual(await inBothThemes(page), [], name);
    if (SCREENSHOTS) {
      await page.screenshot({ path: `${SCREENSHOTS}/correction-${name}.png`, fullPage: true });
    }
  };
  const propose = async (name: string, find: string, replacement: string, reason: string): Promise<void> => {
    const form = staff.getByRole("form", { name });
    await form.getByLabel(/, replace/).fill(find);
    await form.getByLabel("With").fill(replacement);
    await form.getByLabel("Reason").fill(reason);
    await staff.keyboard.press("Enter");
    await staff.getByRole("button", { name: "Apply the correction" }).waitFor();
  };
  await staff.goto(`${server.url}/class/`);
  await staff.getByLabel("Name").fill("instructor");
  await staff.getByLabel("Password").fill("fixture open password");
  await press(staff, "Sign in");
  await sees(staff, "Sample exam");

  await staff.goto(`${server.url}${WORKSHOP}/statistics`);
  await inspect("statistics");
  await sees(staff, 'Seen for 2 learners: "/config/payments" is "disabled"');
  await staff.getByRole("link", { name: "Corrections" }).click();
  await staff.getByRole("link", { name: "Checkout outage" }).click();
  await staff.getByLabel("Step").selectOption("Close the ticket");
  await inspect("forms");
  await propose("Fix a check and regrade", "Resolved", "resolved", "The check expected a capital R.");
  await inspect("preview");
  await staff.setViewportSize({ width: 375, height: 800 });
  const grades = staff.getByRole("region", { name: "Grades before and after" });
  assert.ok(await grades.evaluate((box) => box.scrollWidth <= box.clientWidth), "the grades fit a phone");
  await staff.setViewportSize({ width: 1280, height: 800 });
  await press(staff, "Apply the correction");
  await sees(staff, "It lowers no grade.");
  await staff.goto(`${server.url}${WORKSHOP}/grades/7jikx4fgnwssi3ul/checkout-outage`);
  await staff.getByLabel("Points").fill("");
  await press(staff, "Save");
  await sees(staff, "4 of 4 points. Corrected by staff: The check expected a capital R.");

  await staff.goto(`${server.url}${WORKSHOP}/exam`);
  await press(staff, "Resume");
  await staff.locator("[data-confirmation]").getByRole("button", { name: "Resume" }).click();
  await staff.getByLabel("Message to everyone").fill("Welcome back");
  await press(staff, "Send announcement");
  const gamma = await visit.openDevice(server.url);
  await gamma.goto(server.url + LEARNER_GAMMA);
  await gamma.getByRole("link", { name: "Exam: Task 1" }).click();
  await sees(gamma, "switched off the payments page");
  await staff.goto(`${server.url}${WORKSHOP}/corrections`);
  await staff.getByRole("link", { name: "Payments outage (Exam" }).click();
  await propose("Correct the text", "switched off", "disabled", "The key says disabled.");
  await press(staff, "Apply the correction");
  await sees(gamma, "disabled the payments page");
  await sees(gamma, "Correction: Task 1");
  await inspect("learner", gamma);
  await gamma.setViewportSize({ width: 375, height: 800 });
  const notices = gamma.locator(".callout.corrections");
  const height = await notices.evaluate((box) => box.getBoundingClientRect().height);
  assert.ok(height > 0 && height < 48, `the notices take ${height} px, not one line`);
  await notices.getByText("1 correction by staff").click();
  await notices.getByText("The key says disabled.").waitFor();
  await inspect("phone", gamma);
  const newest = gamma.locator(".live-messages > div").first();
  assert.match(await newest.innerText(), /^Correction: Task 1/);
  await newest.getByRole("button", { name: "Dismiss" }).press("Enter");
  await gamma.locator(".live-messages > :focus", { hasText: "Welcome back" }).waitFor();
  await gamma.getByRole("button", { name: "Dismiss" }).press("Enter");
  await gamma.locator("#text:focus").waitFor();

  await press(staff, "Undo the correction");
  await staff.locator("[data-confirmation]").getByRole("button", { name: "Undo the correction" }).click();
  await sees(staff, "Undone");
  await sees(gamma, "Correction withdrawn: Task 1");
  await notices.getByText("1 correction withdrawn by staff").click();
  await notices.getByText("Staff have withdrawn a correction of the text.").waitFor();
  await staff.goBack();
  await sees(staff, "Undone");
}

test("a layout link opens both of its layouts", async () => {
  const page = await visit.open();
  await visit.context.route(/\/assets\/lab-\w+\.wasm/, (route) => route.abort()); // the forms need no simulation
  await page.goto(site + samples.read("layout-link.txt").toString().trim());
  await page.locator('[data-status="failed"]').waitFor();
  for (const [label, expected] of Object.entries({
    "Members in east": ["2", "2"],
    "Members in west": ["2", "1"],
    "Members in cloud": ["1"],
    "east to west": ["4", "20"],
    "east to cloud": ["80"],
    "west to cloud": ["80"],
  })) {
    const fields = await page.getByLabel(label, { exact: true }).all();
    assert.deepEqual(await Promise.all(fields.map((field) => field.inputValue())), expected, label);
  }
  ignoreComplaints(visit, "net::ERR_FAILED");
});

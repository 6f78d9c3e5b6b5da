/** The pages of a workshop. Set SCREENSHOTS to a directory to save a picture of each state. */

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { Visit } from "./visit.ts";
import { ignoreComplaints, SERVER_KILLED, joinWorkshop, type Scope, WorkshopServer } from "./workshop.ts";

const visit = new Visit();
const { SCREENSHOTS } = process.env;
const WORKSHOP = "/class/w/bsavo2kuf4cprmtd";
const CODE = "2FSY9W";

const press = (name: string) => visit.page.getByRole("button", { name, exact: true }).click();
const follow = (name: string | RegExp) => visit.page.getByRole("link", { name, exact: true }).first().click();
const fill = (label: string, text: string) => visit.page.getByLabel(label).last().fill(text);

/** Starts a server with the workshop that release c7c4cfd saved. */
async function startServer(scope: Scope): Promise<WorkshopServer> {
  const server = new WorkshopServer(scope);
  server.admin("restore", "server/workshop/upgradetest/testdata/c7c4cfd/class.sqlite");
  await server.start();
  return server;
}

/** Tests share this server unless they add, remove or rename the workshop's people. */
let shared: Promise<WorkshopServer> | undefined;
const cleanUps: (() => unknown)[] = [];
after(() => Promise.all(cleanUps.map((cleanUp) => cleanUp())));

function sharedServer(): Promise<WorkshopServer> {
  shared ??= startServer({ after: (cleanUp) => cleanUps.push(cleanUp) });
  return shared;
}

async function signIn(server: WorkshopServer, beforehand = async () => {}) {
  const page = await visit.open({ timezoneId: "America/New_York", locale: "en-US" }, server.url);
  await page.goto(`${server.url}/class/`);
  await beforehand();
  await fill("Name", "instructor");
  await fill("Password", "fixture open password");
  await press("Sign in");
  await page.getByText("Signed in as").waitFor();
  return { server, page };
}

/** Checks the page with its menus open, on a phone in the dark theme and on a laptop in the light one. */
async function inspect(name: string): Promise<void> {
  const { page } = visit;
  await page.waitForLoadState();
  await page.locator("details").evaluateAll((all) => all.map((menu) => menu.setAttribute("open", "")));
  const states = [
    [375, "light"],
    [1280, "dark"],
    [375, "dark"],
    [1280, "light"],
  ] as const;
  for (const [width, colorScheme] of SCREENSHOTS ? states : states.slice(2)) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    const state = `${name}-${width}-${colorScheme}`;
    const overflows = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
    const problems = [...(await visit.violations()), ...(overflows ? ["scrolls sideways"] : [])];
    visit.complaints.push(...problems.map((problem) => `${state}: ${problem}`));
    if (SCREENSHOTS) {
      await page.screenshot({ path: `${SCREENSHOTS}/${state}.png`, fullPage: true });
    }
  }
}

test("every workshop page is accessible and fits a phone", async (t) => {
  const { server, page } = await signIn(await startServer(t), () => inspect("sign-in"));
  const open = async (path: string, name: string) => {
    await page.goto(server.url + path);
    await inspect(name);
  };
  await inspect("workshops");
  await open("/class/new", "new");
  await open("/class/plans/90-minutes", "notes");
  await open("/class/preview/kill-the-leader", "preview");

  await page.goto(`${server.url}${WORKSHOP}/items`);
  await page.getByText("Add a section").click();
  await fill("Section name", "Week 1");
  await fill("Due", "2040-01-10T17:00");
  await press("Add section");
  await page.locator('time[datetime="2040-01-10T22:00:00Z"]', { hasText: /5:00.PM EST/ }).waitFor();
  await follow("Add lessons and exercises");
  await fill("Search lessons and exercises", "transactions");
  await press("Select all shown");
  await page.getByLabel("Add to").selectOption("Week 1");
  await inspect("add-items");
  await press("Add selected");
  await page.locator('[id="item-lesson:transactions"]').waitFor();
  await inspect("items");

  await open(`${WORKSHOP}/people`, "people");
  await fill("Or paste", "Who,Badge\nKai,K7");
  await press("Preview import");
  await inspect("roster-columns");
  await page.getByRole("combobox", { name: "Who" }).selectOption("Full name");
  await page.getByRole("combobox", { name: "Badge" }).selectOption("ID number");
  await press("Update preview");
  await page.getByRole("row", { name: "Kai K7 New" }).waitFor();
  await follow("Cancel");
  const buffer = Buffer.from("Name\r\nAy\xfee Y\xfdlmaz\r\n", "latin1");
  await page.getByLabel("Excel or CSV file").setInputFiles({ name: "turkish.csv", mimeType: "text/csv", buffer });
  await press("Preview import");
  await inspect("roster-encoding");
  await page.getByRole("radio", { name: /Western European .Windows-1252. Ayþe Yýlmaz/ }).focus();
  for (const key of ["ArrowDown", "ArrowDown", "Tab", "Enter"]) {
    await page.keyboard.press(key);
  }
  await page.getByRole("row", { name: "Ayşe Yılmaz New" }).waitFor();
  await inspect("roster-decoded");
  await follow("Cancel");
  await page.getByLabel("Excel or CSV file").setInputFiles("server/workshop/sheet/testdata/list.xlsx");
  await press("Preview import");
  await inspect("roster");
  await press("Import");
  await follow("Learner Two");
  await inspect("person");
  await press("Delete person");
  await inspect("confirm");
  await press("Delete");
  await inspect("deleted");
  await press("Restore");
  await press("New personal link");
  await press("Replace the link");
  await inspect("link");

  await follow("Staff");
  await fill("Name", " ");
  await press("Create invitation link");
  await inspect("form-error");
  await fill("Name", "Kim");
  await press("Create invitation link");
  await inspect("staff");
  await open(new URL(await page.getByLabel("Invitation link").inputValue()).pathname, "invitation");

  await open(`/join?code=${CODE}`, "join");
  await fill("Your name", "Example Áda");
  await press("Join");
  await inspect("similar-name");
  await press("Yes, I am Ada Example");
  await fill("Email address or student ID", "a@example.org");
  await inspect("proof");
  await press("Join");
  await inspect("mine");
  await press("Saved");
  await inspect("work-state");

  // Move the closing date before Learner Two's runs, and withdraw the acceptance that the migration gave one.
  await open(`${WORKSHOP}/settings`, "settings");
  await fill("Closes", await page.getByLabel("Due").inputValue());
  await press("Save");
  await page.goto(`${server.url}${WORKSHOP}/grades/pjbvbumidzgc5u5h/kill-the-leader`);
  await press("Undo");
  await inspect("grade");
  const run = await page.locator('[name="run"]').inputValue();
  await open(`${WORKSHOP}/compare?runs=${run},${run}`, "compare");
  await open(WORKSHOP, "board");
  for (const name of ["wall", "questions", "grades", "statistics", "corrections", "storage", "history", "review"]) {
    await open(`${WORKSHOP}/${name}`, name);
  }
  await press("Select all");
  await press("Accept as on time");
  await page.getByText("There is nothing to review.").waitFor();
  ignoreComplaints(visit, "status of 422");
});

test("the pages of API tokens and certificates are accessible, and a certificate prints on one page", async (t) => {
  const { server, page } = await signIn(await startServer(t));
  await page.goto(`${server.url}${WORKSHOP}/settings`);
  await follow("API tokens");
  await inspect("no-tokens");
  await fill("Name", "Nightly export");
  await press("Create token");
  await inspect("tokens");
  const headers = { Authorization: `Bearer ${await page.getByLabel("New API token").inputValue()}` };
  const readGrades = () =>
    page.evaluate(async (headers) => (await fetch("/api/v1/workshop/grades", { headers })).status, headers);
  assert.equal(await readGrades(), 200);
  await press("Revoke Nightly export");
  await press("Revoke");
  await page.getByText("This workshop has no API tokens.").waitFor();
  assert.equal(await readGrades(), 401);

  await follow("Certificates");
  await page.getByLabel("Offer certificates").check();
  await fill("Required score", "1");
  await press("Save");
  await inspect("certificates");
  await page.goto(`${server.url}/join/ect2t5chlzihbrpnf4wlzi5fd5`); // Learner Two
  await page.getByText("You have earned a certificate.").waitFor();
  await inspect("certificate-earned");
  await press("Create a public link");
  await inspect("certificate-link");
  await follow(/\/certificate\//);
  await page.getByRole("heading", { name: "Certificate of completion" }).waitFor();
  await inspect("certificate");

  const address = page.url();
  await page.emulateMedia({ colorScheme: "dark" });
  const expectOnePage = async (name: string) => {
    for (const [format, landscape] of [
      ["A4", false],
      ["Letter", true],
    ] as const) {
      const margin = { top: "1cm", right: "1cm", bottom: "1cm", left: "1cm" };
      const path = SCREENSHOTS ? { path: `${SCREENSHOTS}/${name}-${format}.pdf` } : {};
      const pdf = await page.pdf({ format, landscape, margin, ...path });
      assert.equal(pdf.toString("latin1").match(/\/Type \/Page\b/g)?.length, 1, `pages of ${name} on ${format}`);
    }
  };
  await expectOnePage("certificate");
  await page.goto(`${server.url}${WORKSHOP}/people/pjbvbumidzgc5u5h`);
  const rename = page.locator('form[action$="/rename"] [name="name"]');
  await rename.fill("W".repeat(80));
  await rename.press("Enter");
  await page.getByText("Your change was saved.").waitFor();
  await page.goto(address);
  await page.getByRole("article").getByText("W".repeat(80)).waitFor();
  await expectOnePage("long-name");
  await inspect("long-name");

  await page.goto(`${server.url}/my/`);
  await press("Remove the public link");
  await press("Remove the link");
  await page.getByRole("button", { name: "Create a public link" }).waitFor();
  assert.equal((await page.goto(address))?.status(), 404);
  await inspect("no-certificate");
  ignoreComplaints(visit, "status of 401", "status of 404");
});

test("a form error has the focus, and keeps the input and the page's address", async () => {
  const { server, page } = await signIn(await sharedServer());
  const address = `${server.url}${WORKSHOP}/items`;
  await page.goto(address);
  await page.getByText("Add a section").click();
  await fill("Section name", "Week 1");
  await fill("Opens", "2040-01-10T17:00");
  await fill("Due", "2040-01-09T17:00");
  await press("Add section");
  const invalid = page.locator('[aria-invalid="true"]:focus');
  await invalid.waitFor();
  await page.waitForURL(address);
  await page.waitForLoadState();
  assert.equal(await invalid.inputValue(), "2040-01-09T17:00");
  assert.equal(await page.getByRole("alert").innerText(), "The due date must be after the opening date.");
  await fill("Due", "2040-01-11T17:00");
  await press("Add section");
  await page.locator("summary", { hasText: "Week 1" }).locator('time[datetime="2040-01-10T22:00:00Z"]').waitFor();
  ignoreComplaints(visit, "status of 422");
});

test("filters apply as they change, and keep the focus and the address current", async () => {
  const { server, page } = await signIn(await sharedServer());
  const rows = page.locator("tbody tr");
  const shows = (count: number) => visit.until(`${count} rows`, async () => (await rows.count()) === count);
  for (const path of ["", "/grades", "/people"]) {
    await page.goto(`${server.url}${WORKSHOP}${path}?saved=1`);
    await page.evaluate(() => document.body.setAttribute("data-not-reloaded", ""));
    const search = page.getByLabel("Find a person");
    await search.pressSequentially("two");
    await shows(1);
    await page.keyboard.type("x");
    await page.getByText("No one matches this filter.").waitFor();
    assert.equal(page.url(), `${server.url}${WORKSHOP}${path}?q=twox`);
    await search.fill("");
    await shows(6);
    assert.equal(await page.locator("[data-not-reloaded] input:focus").count(), 1);
  }
  await page.getByLabel("Show").selectOption("deleted");
  await shows(0);
  assert.equal(new URL(page.url()).search, "?show=deleted");

  const plain = await visit.openDevice(server.url, {
    javaScriptEnabled: false,
    storageState: await page.context().storageState(),
  });
  await plain.goto(server.url + WORKSHOP);
  await plain.getByLabel("Find a person").fill("two");
  await plain.getByRole("button", { name: "Filter" }).click();
  await plain.waitForURL(/q=two/);
  assert.equal(await plain.locator("tbody tr").count(), 1);
  ignoreComplaints(visit);
});

test("the board of a full day fits the screen", async () => {
  const { server, page } = await signIn(await sharedServer());
  await page.goto(`${server.url}/class/new?plan=full-day`);
  const checkboxes = page.getByRole("checkbox");
  assert.equal(await checkboxes.count(), 0);
  await page.getByLabel("No plan").check();
  assert.ok((await checkboxes.count()) > 100);
  await page.locator('[value="full-day"]').check();
  assert.equal(await checkboxes.count(), 0);
  await page.getByLabel("Name", { exact: true }).fill("A full day");
  await press("Create workshop");
  await follow("People");
  await fill("Or paste", Array.from({ length: 40 }, (_, i) => `Learner with a rather long name ${i}`).join("\n"));
  await press("Preview import");
  await press("Import");
  await follow("Board");
  const table = page.getByRole("region", { name: "Progress" });
  for (const viewport of [
    { width: 1366, height: 650 },
    { width: 1920, height: 1080 },
  ]) {
    await page.setViewportSize(viewport);
    const overflow = await table.evaluate((box) => {
      const { scrollWidth, scrollHeight } = document.documentElement;
      return [box.scrollWidth - box.clientWidth, scrollWidth - innerWidth, scrollHeight - innerHeight];
    });
    assert.deepEqual(overflow, [0, 0, 0]);
    assert.deepEqual(await visit.violations(), []);
  }
  ignoreComplaints(visit);
});

test("the board updates in place and reports a lost connection", async (t) => {
  const { server, page } = await signIn(await startServer(t));
  await page.setViewportSize({ width: 320, height: 800 }); // the table scrolls
  await page.goto(server.url + WORKSHOP);
  await page.getByText("Who counts as stuck?").click();
  const table = page.getByRole("region", { name: "Progress" });
  await table.evaluate((box) => box.scrollTo(20, 0));
  await table.focus();
  await joinWorkshop(await visit.openDevice(server.url), server.url, CODE, "Learner Seven");
  await table.getByRole("link", { name: "Learner Seven", exact: true }).waitFor();
  assert.deepEqual(await table.evaluate((box) => [box.scrollLeft, box === document.activeElement]), [20, true]);
  assert.equal((await page.getByRole("rowheader").first().boundingBox())?.x, (await table.boundingBox())?.x);
  assert.equal(await page.getByRole("rowheader").count(), 7);
  assert.equal(await page.locator("details[open]").count(), 1);

  await server.kill();
  const lost = page.getByRole("alert").filter({ hasText: "Connection to the server lost" });
  await lost.waitFor();
  await server.start();
  await lost.waitFor({ state: "detached" });
  ignoreComplaints(visit, ...SERVER_KILLED);
});

/** Tests LTI 1.3 against the fake LMS and oidc-provider, over https and with third-party cookies blocked. */

import assert from "node:assert/strict";
import { after, type TestContext, test } from "node:test";
import type { Frame, Page } from "playwright-core";
import { FakeLms, type Mode, Tool } from "./lti.ts";
import { REGISTRATION_TOKEN, startIdentityProvider, startOidcProvider } from "./oidc-provider.ts";
import { requires, waitUntil } from "./programs.ts";
import { inBothThemes, Visit } from "./visit.ts";
import { ignoreComplaints, KILL_THE_LEADER, submitted, typeLines, verified } from "./workshop.ts";

const visit = new Visit([
  "--ignore-certificate-errors",
  "--test-third-party-cookie-phaseout",
  // As in a user's browser. Without it, blocking third-party cookies also denies sessionStorage to frames.
  "--enable-features=ThirdPartyStoragePartitioning",
  "--site-per-process",
]);
const installed = requires("openssl");

const EXERCISE = "Kill the leader";
const LESSON = "Lesson: Leaders, followers and failover";
/** A cookie of the tool's site that frames would get, if third-party cookies were allowed. */
const THIRD_PARTY = { name: "third_party", value: "1", domain: "127.0.0.1", path: "/", secure: true };

const cleanUps: (() => unknown)[] = [];
after(() => Promise.all(cleanUps.map((cleanUp) => cleanUp())));
let shared: Tool | undefined;

/** A server takes seconds to start, so tests share one. Each registers a platform with another issuer. */
async function sharedTool(): Promise<Tool> {
  shared ??= await Tool.start({ after: (cleanUp) => cleanUps.push(cleanUp) });
  return shared.reset();
}

interface Setting {
  t: TestContext;
  tool: Tool;
  lms: FakeLms;
}

async function setUp(t: TestContext, mode: Mode, subpath = ""): Promise<Setting> {
  const tool = await (subpath === "" ? sharedTool() : Tool.start(t, subpath));
  return { t, tool, lms: await FakeLms.start(t, mode, tool.certificate) };
}

/** Opens a page of the LMS in a fresh profile. */
async function openLms(url: string): Promise<Page> {
  const page = await visit.openDevice("https://");
  await page.context().addCookies([{ ...THIRD_PARTY, sameSite: "None" }]);
  await page.goto(url);
  return page;
}

const button = (place: Page | Frame, name: string) => place.getByRole("button", { name, exact: true });
const link = (place: Page | Frame, name: string) => place.getByRole("link", { name, exact: true });

async function toolFrame(page: Page): Promise<Frame> {
  return (await (await page.waitForSelector("iframe")).contentFrame()) ?? assert.fail("no frame");
}

const audited = new Set<string>();

/** Waits for a page's heading. The first test to get there also checks the page's accessibility. */
async function arriveAt(place: Page | Frame, heading: string): Promise<void> {
  await place.getByRole("heading", { name: heading }).waitFor();
  await place.waitForLoadState();
  if (!audited.has(heading)) {
    audited.add(heading);
    assert.deepEqual(await inBothThemes(place), [], heading);
  }
}

async function newWindow(page: Page, click: Promise<void>): Promise<Page> {
  const [opened] = await Promise.all([page.context().waitForEvent("page"), click]);
  return opened;
}

async function register(setting: Setting): Promise<void> {
  const page = await openLms(`${setting.lms.url}/admin`);
  await page.getByLabel("Registration URL").fill(setting.tool.registrationLink());
  await button(page, "Register").click();
  const frame = await toolFrame(page);
  await arriveAt(frame, "Register https://");
  await button(frame, "Register").click();
  await arriveAt(frame, "localhost is registered");
  await button(frame, "Finish").click();
  await page.getByText("Registration closed").waitFor();
  await page.close();
}

/** Starts Deep Linking, and returns the frame. */
async function addActivity(page: Page): Promise<Frame> {
  await link(page, "Add activity").click();
  return toolFrame(page);
}

/** The instructor's first visit: creates an account and a workshop, and adds an exercise and a lesson. */
async function connectCourse(page: Page): Promise<void> {
  const frame = await addActivity(page);
  await arriveAt(frame, "Welcome, Instructor One");
  await button(frame, "Continue with a new account").click();
  await arriveAt(frame, "Connect Course One");
  await button(frame, "Connect").click();
  await arriveAt(frame, "Choose activities");
  await frame.locator('[value="kill-the-leader"]').check();
  await frame.locator('[value*="leader-and-followers"]').check();
  await frame.locator('[value="exam:"]').check();
  await button(frame, "Add to the course").click();
  await link(page, EXERCISE).waitFor();
}

/** Opens an activity in the LMS's frame, which offers a window. */
async function launchFromFrame(page: Page, title: string): Promise<Page> {
  await link(page, title).click();
  const frame = await toolFrame(page);
  await arriveAt(frame, "This activity opens in its own window");
  return newWindow(page, link(frame, "Open the activity").click());
}

function launchInWindow(page: Page, title: string): Promise<Page> {
  return newWindow(page, link(page, `${title} in a new window`).click());
}

/** Checks that a launch has opened the lesson, at an anchor, and has signed in a learner. */
async function expectItem({ tool }: Setting, page: Page, path: string, name: string): Promise<void> {
  await page.waitForURL((url) => url.href.startsWith(`${tool.url}${path}`));
  const list = await page.evaluate(async (url) => (await fetch(url)).text(), `${tool.url}/my/`);
  assert.ok(list.includes(name), `signed in as ${name}`);
}

async function overrideGrade(page: Page, name: string, points: string): Promise<void> {
  await link(page, "Grades").click();
  await page.getByRole("row", { name }).getByRole("link", { name: "no grade" }).first().click();
  await page.getByLabel("Points").fill(points);
  await page.getByLabel("Reason").fill("Shown in class");
  await button(page, "Save").click();
  await page.getByRole("heading", { name: "Overrides" }).waitFor();
}

async function expectGradebook({ lms }: Setting, ...expected: string[]): Promise<void> {
  await waitUntil(
    `${expected.length} grades in the LMS`,
    async () => (await lms.gradebook()).length >= expected.length,
  );
  assert.deepEqual(await lms.gradebook(), expected);
}

function assertThirdPartyCookiesBlocked({ pages }: Tool): void {
  const withCookie = pages.filter(({ cookies }) => cookies.includes(THIRD_PARTY.name));
  assert.ok(withCookie.length > 0, "windows send the cookie");
  assert.deepEqual(
    withCookie.filter(({ framed }) => framed),
    [],
  );
}

/** Returns the cookies of each request that completed a launch in a frame. */
function framedEntries({ pages }: Tool): string[] {
  return pages.filter(({ path, framed }) => framed && path.endsWith("/lti/enter")).map(({ cookies }) => cookies);
}

/** Registers the tool, and opens the course for an instructor whose frames get no cookie. */
async function withoutCookies(setting: Setting): Promise<Page> {
  setting.tool.dropsLoginCookie = true;
  await register(setting);
  return openLms(setting.lms.coursePage("instructor-1"));
}

function blockSessionStorage(): void {
  Object.defineProperty(window, "sessionStorage", {
    get() {
      throw new DOMException("Access is denied for this document.", "SecurityError");
    },
  });
}

function postToFrame({ action, body }: { action: string; body: string }): void {
  const form = Object.assign(document.createElement("form"), { method: "post", action, target: "tool" });
  for (const [name, value] of new URLSearchParams(body)) {
    form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
  }
  document.body.appendChild(form).submit();
}

async function expectRefusal({ tool }: Setting, frame: Frame, reason: string, advice: RegExp): Promise<void> {
  await arriveAt(frame, "You are not signed in");
  assert.match(await frame.getByRole("alert").innerText(), advice);
  const entry = await tool.server.logged("sign-in refused");
  assert.deepEqual([entry?.reason, entry?.reference], [reason, await frame.locator("main code").innerText()]);
  ignoreComplaints(visit, "status of 403");
}

/** Registers the tool and connects the course. Returns the instructor's board, and a learner's exercise. */
async function launchBothRoles(setting: Setting): Promise<{ instructor: Page; learner: Page }> {
  const { tool, lms } = setting;
  await register(setting);
  const course = await openLms(lms.coursePage("instructor-1"));
  await connectCourse(course);
  const instructor = await launchInWindow(course, EXERCISE);
  await instructor.getByRole("heading", { name: "Course One" }).waitFor();
  assert.ok(instructor.url().startsWith(`${tool.url}/class/w/`), instructor.url());

  const learner = await launchFromFrame(await openLms(lms.coursePage("learner-1")), EXERCISE);
  await expectItem(setting, learner, "/exercises/kill-the-leader/", "Learner One");
  await learner.locator("#goals .steps").waitFor();
  assertThirdPartyCookiesBlocked(tool);
  assert.match(framedEntries(tool)[0] ?? "", /quorumlab_sign_in_/, "the frame has the partitioned cookie");
  return { instructor, learner };
}

test("moodle: a course goes from registration to grades in the LMS, across an outage", installed, async (t) => {
  const setting = await setUp(t, "moodle");
  const { tool, lms } = setting;
  const { instructor, learner } = await launchBothRoles(setting);
  await typeLines(learner, ...KILL_THE_LEADER);
  await submitted(learner, tool.url);
  await verified(learner);
  await learner.close();
  await expectGradebook(setting, `learner-1, ${EXERCISE}: 4 of 4`);

  await lms.setOutage(true);
  await overrideGrade(instructor, "Learner Two", "2.5"); // the roster has this learner before their first launch
  const second = await launchInWindow(await openLms(lms.coursePage("learner-2")), LESSON);
  await expectItem(setting, second, "/lessons/leader-and-followers/", "Learner Two");
  await second.close();

  await link(instructor, "LMS").click();
  await instructor.getByText(/Grades are waiting: .*503/).waitFor();
  await instructor.getByRole("row", { name: /Learner Two.*2\.5 of 4.*Waiting/ }).waitFor();
  await arriveAt(instructor, "Course One localhost");
  const tab = instructor.url();
  await instructor.goto("about:blank");
  await tool.restart(() => lms.setOutage(false));
  await expectGradebook(setting, `learner-1, ${EXERCISE}: 4 of 4`, `learner-2, ${EXERCISE}: 2.5 of 4`);
  await instructor.goto(tab);
  await instructor.getByRole("row", { name: /Learner Two.*Sent/ }).waitFor();
  assert.equal(await instructor.getByText("Grades are waiting").count(), 0);
});

/** Grading and outages look the same in a browser for both LMSs. server/workshop/lms tests them on each. */
test("canvas: under a subpath, a course goes from registration to a grade in the LMS", installed, async (t) => {
  const setting = await setUp(t, "canvas", "/labs/etcd");
  const { instructor, learner } = await launchBothRoles(setting);
  await learner.close();
  await overrideGrade(instructor, "Learner Two", "2.5");
  await expectGradebook(setting, `learner-2, ${EXERCISE}: 2.5 of 4`);
});

test("canvas: without cookies and sessionStorage, Deep Linking uses the LMS's storage", installed, async (t) => {
  const setting = await setUp(t, "canvas");
  const course = await withoutCookies(setting);
  await course.context().addInitScript(blockSessionStorage);
  await connectCourse(course);
  assert.deepEqual(framedEntries(setting.tool), [""]);
});

test("moodle: without cookies, Deep Linking uses sessionStorage, and is refused without it", installed, async (t) => {
  const setting = await setUp(t, "moodle");
  const course = await withoutCookies(setting);
  await connectCourse(course);

  await course.context().addInitScript(blockSessionStorage);
  await expectRefusal(setting, await addActivity(course), "other-browser", /allow cookies for this site/);
  assert.deepEqual(framedEntries(setting.tool), ["", ""]);
});

test("a replayed launch is refused, with advice on the page and the reason in the log", installed, async (t) => {
  const setting = await setUp(t, "moodle");
  await register(setting);
  const course = await openLms(setting.lms.coursePage("instructor-1"));
  const [launch, frame] = await Promise.all([course.waitForRequest(/\/lti\/launch$/), addActivity(course)]);
  await arriveAt(frame, "Welcome, Instructor One");

  await course.evaluate(postToFrame, { action: launch.url(), body: launch.postData() ?? "" });
  await expectRefusal(setting, frame, "replayed", /already used.*course/);
});

test("oidc-provider registers the tool, launches it, and gives it a roster token", installed, async (t) => {
  const tool = await sharedTool();
  const { issuer, rosterReaders } = await startOidcProvider(t, tool);
  const page = await visit.open({}, "https://");
  const open = (url: string, query: Record<string, string>) => page.goto(`${url}?${new URLSearchParams(query)}`);

  await open(tool.registrationLink(), {
    openid_configuration: `${issuer}/.well-known/openid-configuration`,
    registration_token: REGISTRATION_TOKEN,
  });
  await page.getByRole("button", { name: "Register" }).click();
  await page.getByRole("heading", { name: "localhost is registered" }).waitFor();
  const listed = new RegExp(`issuer +"${issuer}"\\s+client ID +"(.+)"`);
  const [, client = ""] = listed.exec(tool.server.admin("lti", "list")) ?? [];

  await open(`${issuer}/auth`, { client_id: "lms", response_type: "none", scope: "openid" });
  await open(`${tool.url}/lti/login`, {
    iss: issuer,
    client_id: client,
    login_hint: "instructor-1",
    target_link_uri: `${tool.url}/lti/launch`,
  });
  await page.getByRole("heading", { name: "Welcome, Instructor One" }).waitFor();
  await page.getByRole("button", { name: "Continue with a new account" }).click();
  await page.getByRole("button", { name: "Connect" }).click();

  await page.getByRole("link", { name: "Grades", exact: true }).click();
  await waitUntil("a roster request with a valid token", () => rosterReaders.length > 0);
  await page.getByRole("link", { name: "LMS", exact: true }).click();
  await page.getByText("The roster was read").waitFor();
  assert.deepEqual(new Set(rosterReaders), new Set([client]));
  await page.getByRole("link", { name: "People", exact: true }).click();
  await page.waitForURL(/\/people$/);
  const learners = page.getByRole("link", { name: /^Learner (One|Two)$/ });
  assert.deepEqual(await learners.allInnerTexts(), ["Learner One", "Learner Two"]);
});

test("a sign-in with oidc-provider's defaults is explained by a test, and then works", installed, async (t) => {
  const tool = await sharedTool();
  const client = { id: "lab", secret: "a secret" };
  const issuer = await startIdentityProvider(t, tool, client);
  tool.server.env = { ...tool.server.env, QUORUMLAB_OIDC_CLIENT_SECRET: client.secret };
  const flags = ["--oidc-issuer", issuer, "--oidc-client-id", client.id, "--oidc-instructor", "@example.edu"];
  await tool.restart(() => Promise.resolve(), ...flags);
  const page = await visit.open({}, "https://");
  await page.goto(tool.server.admin("test-sign-in").trim());
  await arriveAt(page, "Test a sign-in");
  await button(page, "Test signing in with localhost").click();
  await arriveAt(page, "Test result");
  await page.getByRole("row", { name: 'email UserInfo "teacher@example.edu"' }).waitFor();

  await page.goto(`${tool.url}/class/`);
  await page.getByRole("button", { name: /^Sign in with/ }).click();
  await page.getByText("Signed in as Teacher One").waitFor();
});

/**
 * Runs before the first paint: a learner who has chosen light or dark must not
 * see the other one flash, and nothing jumps: borders that were moved
 * (dividers.ts), the sandbox's choices (sandbox/bar.ts), hidden controls (panels/visibility.ts),
 * finished prerequisites.
 * A script of its own, since the rest comes later, and in the words of ES5, as needs.ts.
 * It also receives the input that can arrive before any other script.
 */

import type { Progress } from "./progress.ts";

try {
  var theme = localStorage.getItem("quorumlab.theme");
  if (theme === "light" || theme === "dark") {
    document.documentElement.dataset["theme"] = theme;
  }
  var shares = ["text-share", "stage-share"];
  for (var i = 0; i < shares.length; i++) {
    var percent = Number(localStorage.getItem("quorumlab.divider." + shares[i]));
    if (percent > 0) {
      document.documentElement.style.setProperty("--" + shares[i], percent + "%");
    }
  }
  if (localStorage.getItem("quorumlab.controls") === "all") {
    document.documentElement.classList.add("all-controls");
  }
  var asked = /[?&]machines=(\w+)/.exec(location.search);
  var machines = asked ? asked[1] : localStorage.getItem("quorumlab.sandbox.machines");
  if (machines && machines !== "alone") {
    document.documentElement.classList.add("machines-chosen");
  }
  // A workshop's exam has other rules than the mock exam, whose text is in the page (exam/bind.ts).
  if (/[?&]class=/.test(location.search) || localStorage.getItem("quorumlab.class.member")) {
    document.documentElement.classList.add("in-workshop");
  }
} catch {
  // No storage: the system's own preference stands.
}
document.documentElement.classList.add("js");

/** Hides the prerequisites that count as done (see course/standing.ts), and their list if none is left. */
function hideFinishedPrerequisites(): void {
  var list = document.getElementById("assumes");
  if (list === null) {
    return;
  }
  try {
    var progress: Progress = JSON.parse(localStorage.getItem("quorumlab.progress") || "");
    list.querySelectorAll("a").forEach(function (link) {
      var passed = (link.getAttribute("data-exercises") || "").split(" ").some(function (id) {
        return progress.exercises[id]?.passed === true;
      });
      link.hidden = passed || progress.lessons[link.getAttribute("data-assumed") || ""] === "read";
    });
    list.hidden = list.querySelector("a:not([hidden])") === null;
  } catch {
    // Without readable progress, the whole list stays.
  }
}

// An observer runs before the parser's work is painted. The Back button can return from a prerequisite.
var parsed = new MutationObserver(hideFinishedPrerequisites);
parsed.observe(document, { childList: true, subtree: true });
addEventListener("DOMContentLoaded", function () {
  parsed.disconnect();
});
addEventListener("pageshow", function (event) {
  if (event.persisted) {
    hideFinishedPrerequisites();
  }
});

// A shortcut cannot be shown as disabled, so it is remembered until controls.ts enables its button.
addEventListener("keydown", function (event) {
  if (event.ctrlKey || event.metaKey || event.altKey || (event.target as Element).closest("input, textarea, select")) {
    return;
  }
  document.querySelectorAll("button:disabled[aria-keyshortcuts]").forEach(function (button) {
    if (button.getAttribute("aria-keyshortcuts") === event.key) {
      event.preventDefault();
      button.setAttribute("data-shortcut-pressed", "");
    }
  });
});

// Following a link in a track's card selects that track, and a link in the full course selects none. Links work
// before any module has loaded, so this cannot wait for one.
["click", "auxclick", "contextmenu"].forEach(function (type) {
  addEventListener(type, function (event) {
    var card = (event.target as Element).closest("a")?.closest("[data-track]");
    try {
      if (card) {
        localStorage.setItem("quorumlab.track", card.getAttribute("data-track") || "");
      }
    } catch {
      // Without storage, lessons follow the full course.
    }
  });
});

/**
 * Runs before the first paint: a learner who has chosen light or dark must not
 * see the other one flash, and nothing jumps: borders that were moved
 * (dividers.ts), the sandbox's choices (sandbox/bar.ts), hidden controls (panels/visibility.ts).
 * A script of its own, since the rest comes later, and in the words of ES5, as needs.ts.
 * It also receives the input that can arrive before any other script.
 */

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

export {};

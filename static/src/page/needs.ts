/**
 * Tells a browser that cannot run the lab, before the modules load: an older
 * one may not even parse them. So this is a classic script in the words of
 * ES5 (the build refuses others), without an import. Its texts stand in the
 * page, hidden (templates/layout.html). The class no-lab makes a lesson a page
 * to read, and keeps lesson.ts from fetching the lab.
 */

(function () {
  function holds(test: () => unknown): boolean {
    try {
      return Boolean(test());
    } catch (error) {
      return false;
    }
  }

  /** Whatever lacks one of these is older than what server/site/build/browsers.go names. */
  var current =
    holds(function () {
      return "noModule" in HTMLScriptElement.prototype && CSS.supports("color", "color-mix(in srgb, red, blue)");
    }) &&
    holds(function () {
      return new CSSStyleSheet() && "adoptedStyleSheets" in document;
    });
  var runs = holds(function () {
    return typeof WebAssembly.instantiate === "function" && typeof Worker === "function";
  });

  if (!current || !runs) {
    document.documentElement.className += " no-lab";
    var words = document.getElementById(current ? "needs-wasm" : "needs-newer");
    if (words !== null) {
      words.removeAttribute("hidden");
    }
  }
})();

export {};

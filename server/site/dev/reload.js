// Reloads the page when there is another version than the one it was made of.
// A page that nobody looks at asks when somebody does: a browser has six
// connections to a server.
const source = new URL(document.currentScript.src);
const mine = source.search.slice(1);
let events;

function look() {
  events?.close();
  if (document.hidden) {
    return;
  }
  events = new EventSource(new URL("events", source));
  events.addEventListener("message", (event) => {
    if (event.data !== mine) {
      events.close();
      location.reload();
    }
  });
}

document.addEventListener("visibilitychange", look);
look();

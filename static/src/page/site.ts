/** Where this site begins: it may lie below any path of its host. */

const root = new URL(document.documentElement.getAttribute("data-root") ?? "/", document.baseURI);

/** Whether the site is a SCORM package. Its origin then belongs to an LMS, which serves no directory index. */
export const packaged = document.documentElement.getAttribute("data-packaged") !== null;

/** In a package, makes a link to a directory name its index.html. server/site/build/packaged.go does so for pages. */
function withIndex(link: string): string {
  const [, path = "", rest = ""] = /^([^?#]*)(.*)$/s.exec(link) ?? [];
  const isDirectory = path !== "" && !/:|^\/\/|\.\w+$/.test(path);
  return packaged && isDirectory ? `${path.replace(/\/$/, "")}/index.html${rest}` : link;
}

/** at gives the address of something that the build names from the site's root, such as "/lab/". */
export function at(address: string): string {
  const { pathname, search, hash } = new URL(address.replace(/^\//, "./"), root);
  return withIndex(pathname + search + hash);
}

/** linked is HTML of the build whose links lead where they should. */
export function linked(html: string): string {
  return html
    .replaceAll(' href="/', ` href="${root.pathname}`)
    .replaceAll(/ href="([^"]*)"/g, (_, link: string) => ` href="${withIndex(link)}"`);
}

// Checks the links and anchors of the site in the given directory. Files of the repository that a page
// links to are added as plain text, and directories as a list of their files.

import { existsSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path/posix";

const site = process.argv[2];

/**
 * Returns the address of a link on the site, or nothing if it is broken.
 * @param {string} page
 * @param {string} link
 */
function resolve(page, link) {
  const [file, anchor] = link.replace(/\?[^#]*/, "").split("#").map(decodeURIComponent);
  const path = file ? join(dirname(page), file).replace(/\/$/, "") : page;
  if (file.startsWith("/") || path.startsWith("..")) return undefined;

  const built = join(site, path);
  if (existsSync(built) && statSync(built).isFile()) {
    return !anchor || readFileSync(built, "utf8").includes(` id="${anchor}"`) ? link : undefined;
  }

  const source = path.replace(/\.html$/, ".md");
  if (anchor || !existsSync(source)) return undefined;
  const content = statSync(source).isFile() ? readFileSync(source) : readdirSync(source).join("\n");
  const copy = /\.(png|svg)$/.test(source) ? source : `${source}.txt`;
  mkdirSync(dirname(built), { recursive: true });
  writeFileSync(join(site, copy), content);
  return relative(dirname(page), copy);
}

for (const page of readdirSync(site, { recursive: true, encoding: "utf8" })) {
  if (!page.endsWith(".html")) continue;
  const html = readFileSync(join(site, page), "utf8");
  const checked = html.replace(/(<(\w+)[^<>]* (?:href|src)=")([^"]*)/g, (whole, start, tag, link) => {
    const isExternal = /^(\w+:|\/\/)/.test(link);
    if (isExternal && tag === "a") return whole;
    const address = isExternal ? undefined : resolve(page, link);
    if (address) return start + address;
    console.error(`${page}: ${isExternal ? "resource on another host" : "broken link"}: ${link}`);
    process.exitCode = 1;
    return whole;
  });
  writeFileSync(join(site, page), checked);
}

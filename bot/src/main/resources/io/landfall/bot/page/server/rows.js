// The page of a dataset's rows. The server selects, sorts and pages them; each cell and header is a link.
import { Grid } from "./grid.js";

/**
 * @typedef {{name: string, title: string, href: string, sorted: "none" | "ascending" | "descending", spellings: string}} Head
 * @typedef {{number: number, cells: string[], href: string, faulty: string}} Line
 */

const ARROWS = { none: "", ascending: "▲", descending: "▼" };

const page = /** @type {HTMLElement} */ (document.getElementById("rows"));
const grid = new Grid(/** @type {HTMLElement} */ (document.getElementById("rows-grid")));
let shown = "";

/** It has the grid's columns in their order, without sender and file. */
const columnChoice = () => /** @type {HTMLSelectElement} */ (page.querySelector("#filters [name=column]"));

/** Offers to merge the spellings of the filter's column, if it is one of texts. */
function offerSpellings() {
  const href = JSON.parse(shown).columns[columnChoice().selectedIndex]?.spellings ?? "";
  Object.assign(/** @type {HTMLElement} */ (document.getElementById("spellings")), { href, hidden: !href });
}

/** @param {number} index of a column */
function openFilter(index) {
  document.getElementById("filters")?.setAttribute("open", "");
  columnChoice().selectedIndex = index;
  offerSpellings();
  /** @type {HTMLElement} */ (page.querySelector("#filters [name=value]")).focus();
}

async function show() {
  const content = page.dataset.content ?? "";
  if (content === shown) {
    return;
  }
  shown = content;
  offerSpellings();
  /** @type {{columns: Head[], rows: Line[]}} */
  const { columns, rows } = JSON.parse(content);
  /** @param {Line} row @param {string} column */
  const address = (row, column) => (column ? `${row.href}?${new URLSearchParams({ column })}` : row.href);
  await grid.show(
    columns.map(({ title, href, sorted, spellings }, index) => ({
      title,
      href,
      note: ARROWS[sorted],
      action: index < columnChoice().length ? { name: `${spellings ? page.dataset.filterOrMerge : page.dataset.filter}: ${title}`, run: () => openFilter(index) } : undefined,
    })),
    rows.map((row) => ({ ...row, href: address(row, row.faulty), links: columns.map(({ name }) => address(row, name || row.faulty)) })),
    true,
  );
  page.querySelectorAll("[role=columnheader]:not(.row-number)").forEach((header, index) => {
    header.ariaSort = columns[index].sorted;
  });
}

page.addEventListener("change", offerSpellings);
document.addEventListener("renewed", show);
show();

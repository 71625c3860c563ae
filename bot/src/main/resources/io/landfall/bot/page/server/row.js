// The page of one row: shows its sheet, and keeps the selected cell and its field together.
import { columnName } from "./cell-address.js";
import { Grid } from "./grid.js";

/** @typedef {{titles: string[], names: string[], rows: import("./grid.js").Row[], line: number, isOriginal: boolean}} Sheet */

/** @param {string} column */
function choose(column) {
  for (const field of document.querySelectorAll("#row-cells [name^='cell.']")) {
    field.closest("div")?.classList.toggle("chosen", field.getAttribute("name") === `cell.${column}`);
  }
}

/** The sheet arrives with the page, or with an update if the file takes long. */
async function show() {
  const place = document.getElementById("original");
  if (!place?.dataset.sheet) {
    return;
  }
  /** @type {Sheet} */
  const { titles, names, rows, line, isOriginal } = JSON.parse(place.dataset.sheet);
  delete place.dataset.sheet;
  const element = /** @type {HTMLElement} */ (place.firstElementChild);
  const grid = new Grid(element, (area) => choose(area.rows[0] === line ? names[area.columns[0]] : ""));
  await grid.show(titles.map((title, index) => (isOriginal ? { title: columnName(index), note: title } : { title })), rows);
  await grid.reveal(line);
  const index = place.dataset.column ? names.indexOf(place.dataset.column) : -1;
  grid.select({ rows: [line, line], columns: index < 0 ? [] : [index, index] });
  element.querySelectorAll("[data-kind=OWN] .tabulator-cell")[index + 1]?.scrollIntoView({ block: "nearest", inline: "center" });
}

document.addEventListener("renewed", show);
show();

// A grid of texts, which Tabulator draws. No other script uses the library. A page with a grid needs tabulator/style.css and grid.css.
// @ts-expect-error: the server has this module, without types
import { TabulatorFull as Tabulator } from "/assets/tabulator/script.js";

/**
 * @typedef {object} Column
 * @property {string} title
 * @property {string} [note] follows the title
 * @property {string} [kind] a class of its cells
 * @property {string} [href] makes its title a link
 * @property {{name: string, run: () => void}} [action] a button in its header, which the page gives its icon
 *
 * @typedef {object} Row
 * @property {number} number
 * @property {string[]} cells there may be fewer than columns
 * @property {string} [note] follows the number
 * @property {string} [kind] its attribute data-kind
 * @property {number} [indent] of its first text
 * @property {boolean} [bold]
 * @property {string} [href] makes its number a link
 * @property {string[]} [links] make its cells links, which Tab skips
 *
 * @typedef {object} Area
 * @property {number[]} rows the first and last number; none if whole columns are meant
 * @property {number[]} columns the first and last index; none if whole rows are meant
 */

const ROW_HEIGHT = 28;
const INDENT = 8;
const PADDING = 18;
const MIN_WIDTH = 44;
const MAX_WIDTH = 260;
const MEASURED_TEXTS = 10;
const NUMBER = /^[-−+(]?\d[\d\s.,']*[)%]?$/;

/** Tabulator takes strings as markup, so every text gets an element. @param {string} text @param {string} [note] @param {string} [href] */
function label(text, note, href) {
  const element = Object.assign(document.createElement(href ? "a" : "span"), { textContent: text, title: note ? `${text} ${note}` : text });
  if (href) {
    element.setAttribute("href", href);
  }
  if (note) {
    element.append(" ", Object.assign(document.createElement("small"), { textContent: note }));
  }
  return element;
}

/** @param {Column} column */
function header({ title, note, href, action }) {
  const element = document.createElement("span");
  element.append(label(title, note, href));
  if (action) {
    element.append(Object.assign(document.createElement("button"), { title: action.name, ariaLabel: action.name, onclick: action.run }));
  }
  return element;
}

/** A text may run over the empty cells to its right, as in a spreadsheet. @param {Row} row @param {number} index */
const runsOver = (row, index) => Boolean(row.cells[index]) && !NUMBER.test(row.cells[index]) && row.cells.slice(index + 1).every((text) => !text);

const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));

/** Tabulator would measure only the rows that are in sight. @param {string[]} texts */
function widthFor(texts, font = "600 14px") {
  ruler.font = `${font} system-ui, sans-serif`;
  const longest = [...new Set(texts)].sort((one, other) => other.length - one.length).slice(0, MEASURED_TEXTS);
  return Math.ceil(Math.max(MIN_WIDTH, ...longest.map((text) => ruler.measureText(text).width + PADDING)));
}

/** @param {Column} column @param {number} index @param {Column[]} columns @param {Row[]} rows */
function define(column, index, columns, rows) {
  const isLast = index === columns.length - 1;
  const texts = rows.filter((row) => isLast || !runsOver(row, index)).map((row) => "0".repeat(index ? 0 : row.indent ?? 0) + (row.cells[index] ?? ""));
  return {
    field: `cells.${index}`,
    cssClass: column.kind || undefined,
    width: Math.min(MAX_WIDTH * (columns.length === 1 ? 3 : 1), widthFor([...texts, `${column.title} ${column.note ?? ""}${column.action ? "000" : ""}`])),
    titleFormatter: () => header(column),
    formatter: (/** @type {any} */ cell) => {
      /** @type {Row} */
      const row = cell.getData();
      const text = label(row.cells[index] ?? "", "", row.links?.[index]);
      if (row.links) {
        Object.assign(text, { tabIndex: -1, title: text.title.trim() || column.title });
      }
      cell.getElement().classList.toggle("number", NUMBER.test(row.cells[index] ?? ""));
      cell.getElement().classList.toggle("runs-over", !isLast && runsOver(row, index));
      if (row.indent && row.cells.findIndex(Boolean) === index) {
        text.style.marginInlineStart = `${row.indent * INDENT}px`;
      }
      return text;
    },
  };
}

export class Grid {
  /** @type {any} */
  #table;
  #element;
  #onSelect;
  #built;

  /**
   * @param {HTMLElement} element has the grid's name as data-name, and the title of the row numbers as data-numbers
   * @param {(area: Area) => void} [onSelect] lets people select cells, with mouse and keyboard
   */
  constructor(element, onSelect) {
    this.#element = element;
    this.#onSelect = onSelect;
    this.#table = new Tabulator(element, {
      index: "number",
      height: "100%",
      rowHeight: ROW_HEIGHT,
      columnDefaults: { headerSort: false, resizable: "header" },
      // Tab leaves the grid.
      keybindings: { navNext: false, navPrev: false },
      selectableRows: false,
      selectableRange: onSelect ? 1 : false,
      selectableRangeRows: true,
      selectableRangeColumns: true,
      selectableRangeAutoFocus: false,
      rowFormatter: (/** @type {any} */ row) => {
        const { number, kind, bold } = row.getData();
        Object.assign(row.getElement().dataset, { number, kind: kind ?? "" });
        row.getElement().classList.toggle("bold", Boolean(bold));
      },
    });
    this.#built = new Promise((built) => this.#table.on("tableBuilt", built)).then(() => this.#listen());
  }

  /** @param {string} name */
  #part(name) {
    return /** @type {HTMLElement} */ (this.#element.querySelector(`.tabulator-${name}`));
  }

  #listen() {
    // Tabulator nests its row groups, and gives the focus to an element without a role. ARIA allows neither.
    this.#part("header-contents").removeAttribute("role");
    this.#part("table").removeAttribute("role");
    this.#part("tableholder").setAttribute("role", "rowgroup");
    this.#part("header").tabIndex = -1;
    this.#element.ariaLabel = this.#element.dataset.name ?? "";
    if (this.#onSelect) {
      // Its own events omit selections in the first row or column.
      this.#element.addEventListener("mousedown", () => document.addEventListener("mouseup", () => this.#report(), { once: true }));
      this.#element.addEventListener("keyup", ({ key }) => key.startsWith("Arrow") && this.#report());
      // Enter would start an editor.
      this.#element.addEventListener("keydown", (event) => event.key === "Enter" && event.stopPropagation(), true);
    }
  }

  #report() {
    const [range] = this.#table.getRanges();
    const rows = range.getRows().map((/** @type {any} */ row) => row.getIndex());
    const { selecting } = this.#table.modules.selectRange;
    if (rows.length) {
      this.#onSelect?.({
        rows: ["column", "all"].includes(selecting) ? [] : [rows[0], rows.at(-1)],
        columns: selecting === "row" ? [] : [range.getLeftEdge(), range.getRightEdge()].map((edge) => Math.max(0, edge - 1)),
      });
    }
  }

  /** Replaces the content. @param {Column[]} columns @param {Row[]} rows @param {boolean} [staysScrolled] */
  async show(columns, rows, staysScrolled) {
    await this.#built;
    const { scrollTop, scrollLeft } = this.#part("tableholder");
    const title = this.#element.dataset.numbers ?? "";
    const numbers = {
      field: "number",
      frozen: true,
      resizable: false,
      cssClass: "row-number",
      width: widthFor([`${title}  `, ...rows.map((row) => `${row.number} ${row.note ?? ""}`)], "14px"),
      titleFormatter: () => label(title),
      formatter: (/** @type {any} */ cell) => label(`${cell.getValue()}`, cell.getData().note, cell.getData().href),
    };
    this.#element.parentElement?.style.setProperty("--rows", `${rows.length}`);
    await this.#table.setData([]);
    this.#table.setColumns([numbers, ...columns.map((column, index) => define(column, index, columns, rows))]);
    await this.#table.setData(rows);
    this.#part("tableholder").scrollTo(staysScrolled ? scrollLeft : 0, staysScrolled ? scrollTop : 0);
  }

  /** Selects what the grid has of an area, without reporting it. @param {Area} area */
  select({ rows: [top = 0, bottom = Infinity], columns: [left = 0, right = Infinity] }) {
    const rows = this.#table.getRows().filter((/** @type {any} */ row) => row.getIndex() >= top && row.getIndex() <= bottom);
    const cells = (/** @type {any} */ row) => row?.getCells().slice(left + 1, right + 2) ?? [];
    if (cells(rows[0]).length) {
      this.#table.modules.selectRange.selecting = "cell";
      this.#table.getRanges()[0].setBounds(cells(rows[0])[0], cells(rows.at(-1)).at(-1));
    }
  }

  /** Scrolls to a row, or to the nearest one above it. @param {number} number */
  async reveal(number) {
    await this.#table.getRows().findLast((/** @type {any} */ row) => row.getIndex() <= number)?.scrollTo("center", false);
  }
}

"use strict";
// Fills sheet/page.jte. It keeps the pointings that are not saved yet, and asks for sheet/view.jte after each change.
(async () => {
  const [{ Grid }, { addressOf, areaOf, columnName }] = await Promise.all([import("./grid.js"), import("./cell-address.js")]);

  /**
   * @typedef {{kind: string, sheet: string, lines?: number[], columns?: number[], value?: string}} Pointing
   * @typedef {{pointings: Pointing[], sheet: string, from: number}} Choice as in SheetPages.java
   * @typedef {{columns: import("./grid.js").Column[], rows: import("./grid.js").Row[]}} Content
   */

  const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
  const field = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (byId(id));
  const section = byId("sheet");
  const changes = () => field("changes")?.value;

  /** @type {Choice} */
  let shown = { pointings: [], sheet: "", from: 1 };
  /** @type {Content} */
  let lines = { columns: [], rows: [] };
  /** @type {Record<"lines" | "result", import("./grid.js").Grid>} */
  let grids;

  /** Steps wait for each other, so that each starts from what the one before it gave. */
  let steps = Promise.resolve();
  let waiting = 0;

  /** @param {() => Promise<unknown>} step */
  function queue(step) {
    const focused = document.activeElement;
    waiting++;
    section.ariaBusy = "true";
    steps = steps.then(step).catch((error) => tell(`${error}`, true)).then(() => {
      field("undo")?.toggleAttribute("disabled", !shown.pointings.length);
      if (focused && (!focused.isConnected || focused.matches(":disabled")) && !section.querySelector(":focus:not(:disabled)")) {
        byId("selected").focus({ preventScroll: true }); // the keyboard goes on between the buttons and the grid
      }
      section.ariaBusy = `${--waiting > 0}`;
    });
  }

  /** Asks for another view. If that fails, the last one stays. @param {Partial<Choice>} change */
  async function show(change) {
    const choice = { ...shown, ...change };
    const answer = await request(`${location.pathname}/view`, { method: "POST", body: JSON.stringify(choice) });
    const text = await answer.text();
    const page = new DOMParser().parseFromString(text, "text/html");
    byId("failure").hidden = answer.ok;
    if (answer.ok) {
      renew(byId("view"), page.body);
      const staysScrolled = choice.sheet === shown.sheet && choice.from === shown.from;
      shown = { ...choice, sheet: byId("lines").dataset.sheet ?? "" };
      await draw(staysScrolled);
    } else {
      byId("cause").textContent = text;
      byId("failure").scrollIntoView({ block: "nearest" });
    }
    section.querySelectorAll("select").forEach((select) => { select.value = select.parentElement?.dataset.chosen ?? ""; });
  }

  /** @param {boolean} staysScrolled */
  async function draw(staysScrolled) {
    /** @returns {Content} */
    const content = (/** @type {string} */ id) => JSON.parse(byId(id).dataset.content ?? "");
    grids ??= { lines: new Grid(byId("lines-grid"), describe), result: new Grid(byId("result-grid")) };
    lines = content("lines");
    const result = content("result");
    await grids.lines.show(lines.columns.map((column, index) => ({ ...column, title: columnName(index) })), lines.rows, staysScrolled);
    await grids.result.show(result.columns, result.rows);
    const first = lines.rows[0]?.number ?? 1;
    const area = (staysScrolled && areaOf(field("selection").value)) || { rows: [first, first], columns: [0, 0] };
    grids.lines.select(area);
    describe(area);
  }

  /** Names the selection and shows its first cell in full, which screen readers announce. @param {import("./grid.js").Area} area */
  function describe(area) {
    const line = lines.rows.find((row) => row.number === area.rows[0]);
    field("selection").value = addressOf(area);
    byId("cell-place").textContent = `${addressOf(area)} ${line?.note ?? ""}`;
    byId("cell-text").textContent = (area.columns.length ? line?.cells[area.columns[0]] : line?.cells.filter(Boolean).join(" · ")) ?? "";
  }

  /** The selection, unless it lacks what a button needs. @param {string} needs area, lines or cell */
  function selected(needs) {
    const area = areaOf(field("selection").value);
    const isOne = (/** @type {number[]} */ ends) => ends.length > 0 && ends[0] === ends[1];
    const isCell = area && isOne(area.rows) && isOne(area.columns);
    if (!area || !{ area: !isCell, lines: area.rows.length > 0, cell: isCell }[needs]) {
      tell(field("selection").dataset[area ? needs : "unknown"] ?? "", true);
      return undefined;
    }
    const between = lines.rows.map((row) => row.number).filter((number) => number > area.rows[0] && number < area.rows[1]);
    return { lines: [...area.rows, ...between], columns: needs === "lines" ? [] : area.columns };
  }

  /** @param {HTMLButtonElement | HTMLSelectElement} control */
  function point({ dataset: { point: kind = "", needs }, value }) {
    tell("", false);
    const place = needs ? selected(needs) : {};
    if (place) {
      const pointing = { kind, sheet: shown.sheet, value: kind === "DELIMITER" ? decodeURIComponent(value) : value, ...place };
      queue(async () => {
        const [before, { pointings }] = [changes(), shown];
        await show({ pointings: [...pointings, pointing] });
        if (changes() === before) {
          shown.pointings = pointings; // it has no effect, and the view says why only once
        }
        byId("problems").scrollIntoView({ block: "nearest" });
      });
    }
  }

  section.addEventListener("click", ({ target }) => {
    const button = /** @type {Element} */ (target).closest("button");
    if (!button) {
      return;
    }
    const { sheet, from, reveal } = button.dataset;
    if (button.dataset.point) {
      point(button);
    } else if (button.id === "undo") {
      queue(() => show({ pointings: shown.pointings.slice(0, -1) }));
    } else if (button.id === "retry") {
      queue(() => show({}));
    } else if (from) {
      queue(() => show({ sheet: sheet ?? shown.sheet, from: Number(from) }).then(() => grids.lines.reveal(Number(reveal ?? 0))));
    }
  });

  section.addEventListener("change", ({ target }) => target instanceof HTMLSelectElement && point(target));

  section.addEventListener("input", ({ target }) => {
    const area = target === field("selection") && areaOf(field("selection").value);
    if (area) {
      grids.lines.select(area);
      grids.lines.reveal(area.rows[0] ?? 0);
    }
  });

  // Enter in the field goes to its line, also in another part of a long sheet. In the grid it goes to the buttons.
  section.addEventListener("keydown", (event) => {
    const area = event.key === "Enter" && event.target === field("selection") && areaOf(field("selection").value);
    if (area) {
      queue(async () => {
        if (area.rows[0] < shown.from || area.rows[0] > (lines.rows.at(-1)?.number ?? 0)) {
          await show({ from: Math.min(area.rows[0], Number(byId("lines").dataset.lastFrom)) });
        }
        await grids.lines.reveal(area.rows[0] ?? 0);
        grids.lines.select(area);
        describe(area);
      });
    } else if (event.key === "Enter" && byId("lines-grid")?.contains(/** @type {Node} */ (event.target))) {
      event.preventDefault();
      byId("tools").querySelector("button")?.focus();
    }
  }, true);

  // Saving waits for the marks that are still being tried.
  section.addEventListener("submit", (event) => {
    if (waiting) {
      event.preventDefault();
      event.stopPropagation();
      steps.then(() => byId("save").click());
    }
  });
  section.addEventListener("done", () => { shown.pointings = []; });
  window.addEventListener("beforeunload", (event) => shown.pointings.length && event.preventDefault());

  queue(() => show({}));
})();

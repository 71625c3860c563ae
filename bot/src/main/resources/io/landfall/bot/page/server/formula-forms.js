// What some of the small forms do while they are filled in.
import { copyOf, dataOf, find } from "./elements.js";
import { conversion, unitOf, unitsIn } from "./formula-units.js";

/** @typedef {(form: HTMLFormElement, vocabulary: import("./formula-completion.js").Vocabulary, fields: import("./formula-dialog.js").Fields) => void} Assistant */

const UNIT_IN_TITLE = /\s*(?:,\s*([^,]+)|\(([^()]+)\)|\[([^[\]]+)])$/;

/** @param {string} title */
export const withoutUnit = (title) => title.replace(UNIT_IN_TITLE, "");

/** @param {HTMLFormElement} form */
const changed = (form) => form.dispatchEvent(new Event("input"));

/** Writes name, unit and formula of a converted column. A name that was typed stays. @type {Assistant} */
function convertUnit(form, vocabulary) {
  const [column, from, to] = ["column", "from", "to"].map((name) => find(form, `[name=${name}]`, HTMLSelectElement));
  const [title, unit] = ["title", "unit"].map((name) => find(form, `[name=${name}]`, HTMLInputElement));
  const formula = find(form, "[name=formula]", HTMLTextAreaElement);
  const units = unitsIn(dataOf(from).units);
  const option = (/** @type {import("./formula-units.js").Unit} */ each) => new Option(each.symbol, each.id);
  const chosen = (/** @type {HTMLSelectElement} */ select) => units.find((each) => each.id === select.value);
  dataOf(from).quantities.split(", ").forEach((label, quantity) => {
    from.appendChild(Object.assign(document.createElement("optgroup"), { label }))
      .append(...units.filter((each) => each.quantity === quantity).map(option));
  });
  let proposed = "";
  form.addEventListener("change", ({ target }) => {
    const source = vocabulary.columns.find((each) => each.name === column.value);
    if (!source || ![column, from, to].some((each) => each === target)) {
      return;
    }
    const suffix = UNIT_IN_TITLE.exec(source.label)?.slice(1).join("") ?? "";
    if (target === column) {
      from.value = unitOf(units, source.about || suffix)?.id ?? "";
    }
    if (target !== to) {
      to.replaceChildren(...units.filter((each) => each.quantity === chosen(from)?.quantity && each !== chosen(from)).map(option));
    }
    const [given, wanted] = [from, to].map(chosen);
    unit.value = wanted?.symbol ?? "";
    formula.value = given && wanted ? conversion(source.text, given, wanted) : "";
    if (title.value === proposed) {
      const bare = suffix === source.about || unitOf(units, suffix) ? withoutUnit(source.label) : source.label;
      title.value = proposed = to.value && `${bare} ${to.dataset.word} ${unit.value}`; // with a comma, the bare name would mean two columns
    }
    changed(form);
  });
}

/** Writes name, unit and formula of a channel less its mean in a phase or at the start. A name that was typed stays. @type {Assistant} */
function zeroChannel(form, vocabulary) {
  const [column, zero] = ["column", "zero"].map((name) => find(form, `[name=${name}]`, HTMLSelectElement));
  const [title, unit, first] = ["title", "unit", "first"].map((name) => find(form, `[name=${name}]`, HTMLInputElement));
  const formula = find(form, "[name=formula]", HTMLTextAreaElement);
  const [average, min] = ["AVERAGE", "MIN"].map((name) => vocabulary.functions.find((each) => each.name === name)?.text);
  let proposed = "";
  form.addEventListener("change", ({ target }) => {
    first.disabled = zero.value !== "";
    const source = vocabulary.columns.find((each) => each.name === column.value);
    if (!source || ![column, zero, first].some((each) => each === target)) {
      return;
    }
    const rows = zero.value ? `"${zero.value.replaceAll('"', '""')}"` : `SECONDS() <= ${min}SECONDS()) + ${first.value}`;
    formula.value = `${source.text} - ${average}${source.text}; ${rows})`;
    unit.value = source.about;
    if (title.value === proposed) {
      title.value = proposed = `${source.about && source.label.includes(source.about) ? withoutUnit(source.label) : source.label} ${zero.dataset.word}`;
    }
    changed(form);
  });
}

/** Writes the rule that a value is in a column of another dataset. @type {Assistant} */
function requireInList(form) {
  const [column, list] = ["column", "list"].map((name) => find(form, `[name=${name}]`, HTMLSelectElement));
  const formula = find(form, "[name=formula]", HTMLTextAreaElement);
  form.addEventListener("change", ({ target }) => {
    if ([column, list].some((each) => each === target) && column.value && list.value) {
      formula.value = `${column.value} IN ${list.value}`;
      changed(form);
    }
  });
}

/** Adds, moves and removes the lines of phases. @type {Assistant} */
function listPhases(form, vocabulary, fields) {
  const lines = find(form, ".phase-lines", HTMLElement);
  const add = () => lines.appendChild(copyOf(form, "template"));
  (Array.isArray(fields.phase) ? fields.phase : ["", ""]).forEach(add);
  form.addEventListener("click", (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    const line = target.closest("li");
    switch (target.dataset.line) {
      case "add":
        find(add(), "[name=phase]", HTMLElement).focus();
        break;
      case "up":
        line?.after(line.previousElementSibling ?? "");
        break;
      case "remove":
        find(form, "[data-line=add]", HTMLElement).focus();
        line?.remove();
        break;
      default:
        return;
    }
    changed(form);
  });
}

/**
 * Shows the channels that have all words of the search. Hidden ones keep their ticks. A form without its own channel gets the first that is ticked.
 * @param {HTMLFormElement} form
 */
export function searchChannels(form) {
  const column = form.querySelector("[name=column]");
  const search = find(form, "[type=search]", HTMLInputElement);
  const count = find(form, "output", HTMLOutputElement);
  const labels = [...form.querySelectorAll(".ticks label")].filter((label) => label instanceof HTMLLabelElement);
  const found = () => labels.filter((label) => !label.hidden);
  let proposed = "";
  form.addEventListener("input", () => {
    const ticked = labels.map((label) => find(label, "input", HTMLInputElement)).filter((box) => box.checked).map((box) => box.value);
    const words = search.value.toLowerCase().split(/\s+/);
    labels.forEach((label) => { label.hidden = !words.every((word) => label.textContent.toLowerCase().includes(word)); });
    count.value = dataOf(count).text.replace("{0}", String(found().length)).replace("{1}", String(ticked.length));
    if (column instanceof HTMLSelectElement && column.value === proposed && !ticked.includes(proposed) && (proposed || ticked.length > 0)) {
      column.value = proposed = ticked[0] ?? "";
      column.dispatchEvent(new Event("change", { bubbles: true }));
    }
  });
  form.addEventListener("click", ({ target }) => {
    if (target instanceof HTMLElement && target.dataset.tick) {
      found().forEach((label) => { find(label, "input", HTMLInputElement).checked = target.dataset.tick === "true"; });
      changed(form);
    }
  });
  search.addEventListener("keydown", (event) => {
    if (event.key === "Enter") {
      event.preventDefault();
      found()[0]?.control?.focus();
    }
  });
}

/** By the names of the forms. @type {Record<string, Assistant | undefined>} */
export const ASSISTANTS = { conversion: convertUnit, zeroing: zeroChannel, list: requireInList, phases: listPhases };

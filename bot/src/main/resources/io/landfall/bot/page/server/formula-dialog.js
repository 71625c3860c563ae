// The dialog in which one item is added or changed, with a preview that follows the typing.
import { copyOf, dataOf, fieldsOf, find } from "./elements.js";
import { completeIn } from "./formula-completion.js";
import { ASSISTANTS, searchChannels } from "./formula-forms.js";
import { applyLines } from "./formula-lines.js";
import { PreviewPane } from "./formula-preview.js";

/**
 * @typedef {Record<string, string | number | string[]>} Fields the values of a form; a list is for several fields of one name
 * @typedef {object} Surroundings
 * @property {HTMLElement} page
 * @property {import("./formula-completion.js").Vocabulary} vocabulary
 * @property {import("./formula-preview.js").Previews} previews
 * @property {(fields: URLSearchParams) => Promise<string | undefined>} step applies the form, or returns why not
 */

const TYPING_PAUSE_MS = 400;

/** @param {HTMLFormElement} form @param {Fields} fields */
function fill(form, fields) {
  for (const [name, value] of Object.entries(fields)) {
    form.querySelectorAll(`[name=${name}]`).forEach((control, place) => {
      if (control instanceof HTMLInputElement && control.type === "checkbox") {
        control.checked = (Array.isArray(value) ? value : String(value)).includes(control.value);
        return;
      }
      // The document may have a value that the page does not offer.
      if (control instanceof HTMLSelectElement && ![...control.options].some((option) => option.value === value)) {
        control.add(new Option(String(value)));
      }
      if ("value" in control) {
        control.value = Array.isArray(value) ? value[place] : value;
      }
    });
  }
}

/**
 * Resolves when the dialog is closed.
 * @param {string} name of the form
 * @param {Fields} fields
 * @param {Surroundings} surroundings
 * @returns {Promise<void>}
 */
export function openForm(name, fields, { page, vocabulary, previews, step }) {
  const dialog = page.appendChild(/** @type {HTMLDialogElement} */ (copyOf(document, `#form-${name}`)));
  const form = find(dialog, "form", HTMLFormElement);
  const [apply, refusal] = [".bar .main", "#refusal"].map((css) => find(form, css, HTMLElement));
  const values = () => fieldsOf(form);
  const pane = form.querySelector(".trial") && new PreviewPane(form, previews);
  ASSISTANTS[name]?.(form, vocabulary, fields);
  if (form.querySelector(".ticks")) {
    searchChannels(form);
  }
  fill(form, fields);
  const initial = String(values());

  if (form.querySelector(".formula")) {
    const columns = vocabulary.columns.filter((column) => column.name !== fields.key);
    const own = form.querySelector("[data-vocabulary]")?.getAttribute("data-vocabulary"); // a figure has other names and functions
    const finish = name === "lines" ? undefined : () => form.requestSubmit();
    completeIn(form, own ? JSON.parse(own) : { ...vocabulary, columns }, () => previews.parameters ?? {}, dataOf(page), finish);
    previews.findParameters();
  }

  let timer = 0;
  form.addEventListener("input", () => {
    refusal.textContent = "";
    pane?.markOutdated();
    clearTimeout(timer);
    timer = setTimeout(() => pane?.update(), TYPING_PAUSE_MS);
  });

  async function submit() {
    const sent = values();
    const preview = await pane?.update();
    if (!dialog.open || String(sent) !== String(values())) {
      return;
    }
    if (preview?.mistake?.isOwn) {
      pane?.selectMistake(preview.mistake);
      return;
    }
    sent.set("inferred", preview?.type ?? "");
    const reason = await (name === "lines" ? applyLines(form, { page, vocabulary, previews, step }) : step(sent));
    if (reason === undefined) {
      dialog.close();
    } else {
      refusal.textContent = reason;
      refusal.scrollIntoView({ block: "center" });
    }
  }

  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (!apply.ariaDisabled) {
      apply.ariaDisabled = "true"; // "disabled" would take the focus away
      submit().finally(() => { apply.ariaDisabled = null; });
    }
  });
  find(form, "[data-cancel]", HTMLElement).addEventListener("click", () => dialog.close());
  dialog.addEventListener("cancel", (event) => {
    if (event.cancelable && String(values()) !== initial && !confirm(page.dataset.discard)) {
      event.preventDefault();
    }
  });

  dialog.showModal();
  form.dispatchEvent(new Event("input"));
  return new Promise((closed) => dialog.addEventListener("close", () => {
    clearTimeout(timer);
    pane?.close();
    dialog.remove();
    closed();
  }));
}

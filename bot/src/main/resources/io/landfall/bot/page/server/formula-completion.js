// Completes columns, parameters and functions in formulas. A name needs no bracket to start with: a Russian keyboard has none.

/**
 * @typedef {{name?: string, text: string, label: string, about: string}} Term see Vocabulary.java
 * @typedef {{columns: Term[], functions: Term[], lists: {title: string, columns: Term[]}[]}} Vocabulary
 * @typedef {{start: number, end: number, typed: string, isName: boolean}} Place the part of a formula that a term replaces
 */

const MAX_SHOWN = 8;

/** Only such a formula can use the columns of other datasets. */
const LOOKS_UP = /\bIN[\s[]|LOOKUP|ПРОСМОТР|ВПР|\]!/i;

/** Texts, names (the group is the closing bracket), numbers and words. Each may be unfinished. */
const TOKEN = /"[^"]*"?|'[^']*'?|(?:\[[^[\]]*\]!)?\[(?:[^\]]|\]\])*(\])?|\d[\w.]*|[\p{L}_][\p{L}\d_]*/gu;

/** @param {string} formula @param {number} caret @returns {Place | undefined} */
function placeAt(formula, caret) {
  const last = [...formula.slice(0, caret).matchAll(TOKEN)].at(-1);
  if (!last || last.index + last[0].length < caret || last[1] || /^["'\d]/.test(last[0])) {
    return undefined;
  }
  const isName = last[0].startsWith("[");
  const rest = (isName ? /^[^[\]]*\]/ : /^[\p{L}\d_]*\(?/u).exec(formula.slice(caret))?.[0] ?? "";
  return { start: last.index, end: caret + rest.length, typed: last[0].slice(isName ? 1 : 0).toLowerCase(), isName };
}

/** Those that start with the text go first. A function is also found by its English name. @param {Term[]} terms @param {string} typed */
function matching(terms, typed) {
  const offset = (/** @type {Term} */ term) => term.text.toLowerCase().replace(/^\[/, "").indexOf(typed);
  const isLike = (/** @type {Term} */ term) =>
    (term.text.startsWith("[") ? offset(term) > 0 : offset(term) !== 0 && term.name?.toLowerCase().startsWith(typed));
  return [...terms.filter((term) => offset(term) === 0), ...terms.filter(isLike)];
}

/** @param {string} name @param {Partial<HTMLElement>} properties */
const element = (name, properties) => Object.assign(document.createElement(name), properties);

/**
 * Serves all formulas of a form, also those that are added later.
 * @param {HTMLFormElement} form
 * @param {Vocabulary} vocabulary
 * @param {() => Record<string, string>} parameters those of the last file, as far as they are known
 * @param {Record<string, string>} words "parameter" and "suggestions" in the reader's language
 * @param {(() => void) | undefined} finish what Enter does while nothing is offered, instead of beginning a line
 */
export function completeIn(form, vocabulary, parameters, words, finish) {
  const box = element("ul", { id: "suggestions", role: "listbox", ariaLabel: words.suggestions });
  const foreign = vocabulary.lists.flatMap((list) => list.columns.map((term) => ({ ...term, about: list.title })));
  /** @type {{field: HTMLTextAreaElement, place: Place, terms: Term[], active: number} | undefined} */
  let open;

  function close() {
    ["aria-controls", "aria-activedescendant"].forEach((name) => open?.field.removeAttribute(name));
    open = undefined;
    box.remove();
  }

  /** Shows the terms around the active one. @param {number} step from the one that was active */
  function activate(step) {
    if (!open) {
      return;
    }
    const active = open.active = (open.active + step + open.terms.length) % open.terms.length;
    const first = Math.max(0, open.active - MAX_SHOWN + 1);
    box.replaceChildren(...open.terms.slice(first, first + MAX_SHOWN).map((term, place) => {
      const option = element("li", { id: `suggestion-${first + place}`, role: "option", ariaSelected: String(first + place === active) });
      option.append(element("code", { textContent: term.text.startsWith("[") ? term.text : term.label }), element("small", { textContent: term.about }));
      option.addEventListener("click", () => accept(term));
      return option;
    }));
    open.field.setAttribute("aria-activedescendant", `suggestion-${open.active}`);
  }

  /** @param {HTMLTextAreaElement} field @param {Place | undefined} place */
  function offer(field, place) {
    close();
    const ofRun = Object.entries(parameters())
      .map(([label, value]) => ({ text: `[${label.replaceAll("]", "]]")}]`, label, about: `${words.parameter}: ${value}` }));
    const terms = place
      ? matching([...vocabulary.columns, ...ofRun, ...place.isName ? [] : vocabulary.functions], place.typed)
        .concat(matching(LOOKS_UP.test(field.value) ? foreign : [], place.typed))
      : [];
    if (place && terms.length > 0) {
      open = { field, place, terms, active: 0 };
      field.parentElement?.after(box);
      field.setAttribute("aria-controls", box.id);
      activate(0);
      box.scrollIntoView({ block: "nearest" });
    }
  }

  /** @param {Term} term */
  function accept(term) {
    open?.field.setRangeText(term.text, open.place.start, open.place.end, "end");
    open?.field.dispatchEvent(new Event("input", { bubbles: true }));
  }

  box.addEventListener("mousedown", (event) => event.preventDefault()); // the field keeps the cursor
  form.addEventListener("focusout", close);
  form.addEventListener("click", close);
  form.addEventListener("input", ({ target }) =>
    target instanceof HTMLTextAreaElement && offer(target, placeAt(target.value, target.selectionStart)));
  form.addEventListener("keydown", (event) => {
    if (!(event.target instanceof HTMLTextAreaElement) || event.isComposing || event.shiftKey) {
      return;
    }
    const choose = () => open && accept(open.terms[open.active]);
    /** @type {Record<string, (() => void) | undefined>} */
    const actions = open
      ? { ArrowDown: () => activate(1), ArrowUp: () => activate(-1), Enter: choose, Tab: choose, Escape: close }
      : { Enter: finish };
    const action = actions[event.key];
    if (action) {
      event.preventDefault();
      action();
    } else if (/^(Arrow|Home|End)/.test(event.key)) {
      close();
    }
  });
}

"use strict";
// The page of formulas, rules, steps and limits. The bot turns each small form into edits, and answers with the list that they give.
// The list holds all unsaved edits, which one command saves.
(async () => {
  const [{ openForm }, { Previews }, { dataOf, find }] =
    await Promise.all([import("./formula-dialog.js"), import("./formula-preview.js"), import("./elements.js")]);
  const page = find(document, "#formulas", HTMLElement);
  const { address, contract } = dataOf(page);
  const list = () => find(document, "#items", HTMLElement);
  const previews = new Previews((fields) => post("formulas/preview", fields));

  // The builder of reports leads here with the name of its report, which is empty for a new one.
  const report = new URLSearchParams(location.search).get("report");
  const builder = report ? `${address}/forms/${encodeURIComponent(report)}` : `${address}/builder`;
  find(document, "#to-builder", HTMLElement).hidden = report === null;
  find(document, "#to-builder a", HTMLAnchorElement).href = `${builder}?resume`;

  /** The list before each step. @type {HTMLElement[]} */
  const earlier = [];
  let isBusy = false;
  let isSaved = false;

  /** @param {string} path @param {URLSearchParams} fields @returns {Promise<import("./formula-preview.js").Answer>} */
  async function post(path, fields) {
    const body = new URLSearchParams([...fields, ["changes", dataOf(list()).changes]]);
    const answer = await request(`${address}/${path}`, { method: "POST", body });
    const text = await answer.text();
    const element = answer.status === 200 ? find(new DOMParser().parseFromString(text, "text/html"), "body > *", HTMLElement) : undefined;
    return { status: answer.status, text, element };
  }

  /** @param {HTMLElement} items */
  function show(items) {
    list().replaceWith(items);
    find(document, "#unsaved", HTMLElement).hidden = items.dataset.changes === "[]";
  }

  /** Returns the reason if the step is refused. @param {URLSearchParams} fields @returns {Promise<string | undefined>} */
  async function step(fields) {
    const { element, text } = await post("formulas", fields);
    if (!element) {
      return text;
    }
    earlier.push(list());
    show(element);
    return undefined;
  }

  /** @param {HTMLButtonElement} button */
  async function press(button) {
    const { key = "", fields = "{}" } = button.closest("li")?.dataset ?? {};
    if (button.dataset.open) {
      const vocabulary = JSON.parse(dataOf(list()).vocabulary);
      await openForm(button.dataset.open, { ...JSON.parse(fields), key }, { page, vocabulary, previews, step });
    } else if (button.dataset.remove) {
      tell(await step(new URLSearchParams({ kind: button.dataset.remove, key, remove: "true" })) ?? "", true);
    } else if (button.id === "undo") {
      show(earlier.pop() ?? list());
    } else {
      button.disabled = true;
      isSaved = await command(`${address}/edit`, new URLSearchParams({ changes: dataOf(list()).changes, contractSha256: contract }));
      button.disabled = false;
      if (isSaved) {
        location.assign(`${report === null ? address : builder}?saved=true`);
      }
    }
  }

  page.addEventListener("click", async ({ target }) => {
    if (isBusy || !(target instanceof HTMLButtonElement) || !target.matches("[data-open], [data-remove], #unsaved button")) {
      return;
    }
    const section = target.closest("section")?.id;
    tell("");
    isBusy = true;
    await press(target).finally(() => { isBusy = false; });
    [target, document.getElementById(target.id), page.querySelector(`#${section} button`), page.querySelector("button")]
      .filter((button) => button instanceof HTMLElement).find((button) => button.offsetParent)?.focus();
  });

  window.addEventListener("beforeunload", (event) => {
    if (!isSaved && dataOf(list()).changes !== "[]") {
      event.preventDefault();
    }
  });
  // The job reads the last file and starts its process for this, so the first formula need not wait for either.
  previews.findParameters();
  page.toggleAttribute("data-ready");
})();

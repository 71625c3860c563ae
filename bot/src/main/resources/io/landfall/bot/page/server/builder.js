"use strict";
// The builder of reports: shows the fields that apply, and a preview after each change.
{
  const form = document.getElementById("builder");
  const sheet = document.getElementById("sheet");

  /** data-if names a field, and an expression that its value must match. One empty figure and one empty value are offered. */
  function showFields() {
    for (const element of form.querySelectorAll("[data-if]")) {
      const [name, values] = element.dataset.if.split("=");
      element.hidden = !form.elements[name].value.match(values);
    }
    form.querySelectorAll("[name=figure]").forEach((figure, index, all) => {
      figure.parentElement.hidden = index > 0 && !figure.value && !all[index - 1].value;
      figure.parentElement.nextElementSibling.hidden = figure.value !== "=";
      form.elements.sort.options[index + 1].hidden = !figure.value;
      if (!figure.value && form.elements.sort.selectedIndex === index + 1) {
        form.elements.sort.value = "";
        showFields();
      }
    });
    form.querySelectorAll("[name=value]").forEach((field, index, all) => {
      field.parentElement.hidden ||= index > 0 && !field.value && !all[index - 1].value;
    });
  }

  const isResumed = /[?&](saved|resume)\b/.test(location.search);

  /** The choices outlast a visit to the page of formulas. */
  function keepChoices() {
    sessionStorage.setItem(location.pathname, new URLSearchParams(new FormData(form)));
  }

  function resume() {
    const kept = isResumed && sessionStorage.getItem(location.pathname);
    for (const field of kept ? form.querySelectorAll("[name]") : []) {
      const values = new URLSearchParams(kept).getAll(field.name);
      const value = values[[...form.querySelectorAll(`[name=${field.name}]`)].indexOf(field)] ?? field.value;
      if (field.type === "checkbox") {
        field.checked = values.includes(field.value);
      } else if (!field.options || [...field.options].some((option) => option.value === value)) {
        field.value = value;
      }
    }
  }

  let running;
  async function preview() {
    running?.abort();
    const { signal } = running = new AbortController();
    const query = new URLSearchParams([...form.querySelectorAll("#plan [name]:not([type=checkbox]), #plan [name]:checked, [name=zone]")].map((field) => [field.name, field.value]));
    sheet.ariaBusy = "true";
    const answer = await request(`${sheet.dataset.address}?${query}`, { signal });
    const text = await answer.text().catch((error) => error.message);
    if (!signal.aborted) {
      sheet.replaceChildren(...(answer.ok ? new DOMParser().parseFromString(text, "text/html").body.childNodes : [text]));
      sheet.ariaBusy = "false";
      form.elements.title.placeholder = sheet.querySelector("h3")?.textContent ?? "";
    }
  }

  const zone = form.elements.zone;
  const zones = new Set([zone.value || new Intl.DateTimeFormat().resolvedOptions().timeZone, ...Intl.supportedValuesOf("timeZone")]);
  zone.replaceChildren(...[...zones].map((name) => new Option(name)));
  form.addEventListener("change", showFields, true); // before the preview reads the fields
  form.addEventListener("submit", () => tell(form.dataset.wait));
  resume();
  showFields();
  if (sheet) {
    document.getElementById("add-column").addEventListener("click", keepChoices);
    form.addEventListener("change", keepChoices);
    document.addEventListener("renewed", () => isResumed && sheet.ariaBusy !== "true" && preview()); // files get the new column
    const plan = document.getElementById("plan");
    plan.addEventListener("change", preview);
    import("./formula-completion.js").then(({ completeIn }) => completeIn(form, JSON.parse(plan.dataset.vocabulary), () => ({}), plan.dataset, preview));
    preview();
  }
}

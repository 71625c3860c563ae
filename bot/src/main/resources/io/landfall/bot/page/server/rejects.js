"use strict";
// The pages of rejected rows, with a form for each file. Only cells that someone changed are sent.
{
  const CHANGED_FORMS = "[data-etag]:not([inert]) [data-cells]:has(.changed)";
  let isSaving = false;

  const markChanges = () => {
    document.querySelectorAll("[data-cells] [data-column]").forEach((field) => field.classList.toggle("changed", field.value !== field.defaultValue));
    document.getElementById("correct")?.toggleAttribute("disabled", isSaving || !document.querySelector(CHANGED_FORMS));
  };
  document.addEventListener("input", () => {
    tell(""); // it would cover the button
    markChanges();
  });
  document.addEventListener("renewed", markChanges);

  document.addEventListener("formdata", (event) => {
    if (event.target.matches("[data-cells]")) {
      const cells = [...event.target.querySelectorAll(".changed")].map((field) => {
        const { line, row } = field.closest("[data-row]").dataset;
        const text = field.dataset.crlf === "true" ? field.value.replaceAll("\n", "\r\n") : field.value;
        return { line: Number(line), row: Number(row), column: field.dataset.column, text };
      });
      event.formData.set("cells", JSON.stringify(cells));
    }
  });

  /** Sends a command for each file. A refusal ends that, so that its reason stays in sight; what was typed is kept. */
  const saveAll = async () => {
    isSaving = true;
    markChanges();
    const results = [];
    for (const form of document.querySelectorAll(CHANGED_FORMS)) {
      if (!await send(form, [...form.elements], form.dataset.send, new URLSearchParams(new FormData(form)))) {
        form.querySelector(".changed")?.focus();
        break;
      }
      results.push(document.getElementById("notice").textContent);
      tell(results.join("\n"));
    }
    isSaving = false;
    markChanges();
  };
  document.addEventListener("click", ({ target }) => target.matches("#save button") && saveAll());
  document.addEventListener("keydown", (event) => {
    if (event.key === "Enter" && event.target.matches("[data-load] [data-cells] input")) {
      event.preventDefault();
      document.getElementById("correct").click();
    }
  });

  // The file takes no further correction while it is processed. The update that follows removes "inert".
  document.addEventListener("done", ({ target }) => { target.closest("[data-etag]").inert = true; });
}

"use strict";
// The page of rejected rows. Only cells that someone changed are sent.
{
  const markChanges = () => {
    const form = document.getElementById("cells");
    if (form) {
      form.querySelectorAll("[data-column]").forEach((field) => field.classList.toggle("changed", field.value !== field.defaultValue));
      document.getElementById("correct").disabled = !form.querySelector(".changed");
    }
  };
  document.addEventListener("input", () => {
    tell(""); // it would cover the button
    markChanges();
  });
  document.addEventListener("renewed", markChanges);

  document.addEventListener("formdata", (event) => {
    if (event.target.id === "cells") {
      const cells = [...event.target.querySelectorAll(".changed")].map((field) => {
        const { line, row } = field.closest("[data-row]").dataset;
        const text = field.dataset.crlf === "true" ? field.value.replaceAll("\n", "\r\n") : field.value;
        return { line: Number(line), row: Number(row), column: field.dataset.column, text };
      });
      event.formData.set("cells", JSON.stringify(cells));
    }
  });

  // The file takes no further correction while it is processed. The update that follows removes "inert".
  document.addEventListener("done", () => { document.getElementById("rejects").inert = true; });
}

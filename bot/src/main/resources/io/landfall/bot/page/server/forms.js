"use strict";
// Uploads a template or a whole form, and shows what its check found.
document.addEventListener("change", async ({ target }) => {
  const file = target.dataset.form && target.files[0];
  if (file) {
    tell(target.dataset.wait);
    const query = new URLSearchParams({ file: file.name });
    if (target.id === "own-form") {
      query.set("place", document.getElementById("own-place").value);
    }
    if (!target.accept.includes(".zip")) { // the check of a form with queries may have warnings to read
      target.dataset.then = `${target.dataset.form}/pages?${query}`;
    }
    await send(target, [target], `${target.dataset.form}/upload?${query}`, file);
    target.value = ""; // the same file may be chosen again
  }
});

// An upload leads to the form's pages. What its check found goes along, since a notice would leave with this page.
const CHECKED = "checked-form";
document.addEventListener("done", ({ target }) => {
  if (target.dataset.form && target.dataset.then) {
    sessionStorage.setItem(CHECKED, notice.textContent);
  }
});

const checked = document.getElementById("checked");
if (checked) {
  checked.textContent = sessionStorage.getItem(CHECKED);
  checked.hidden = !checked.textContent;
  sessionStorage.removeItem(CHECKED);
}

// A click copies a mark as plain text, so that it takes the font of the form. navigator.clipboard needs HTTPS.
document.addEventListener("click", ({ target }) => {
  if (target.matches(".form-marks button")) {
    getSelection().selectAllChildren(target);
    document.addEventListener("copy", (event) => {
      event.clipboardData.setData("text/plain", target.textContent);
      event.preventDefault();
      tell(target.dataset.copied);
    }, { once: true });
    document.execCommand("copy");
  }
});

document.addEventListener("submit", ({ target }) => {
  if (target.hasAttribute("data-wait")) {
    tell(target.getAttribute("data-wait")); // a field with the name "dataset" hides the property of that name
  }
});

if (document.getElementById("fill") && !document.getElementById("filled")) {
  document.getElementById("fill").requestSubmit();
}
